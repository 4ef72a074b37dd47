package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code ./apiarist test} chooses suites, and reports their results. */
class SuitesTest extends LauncherCheckout {
  @BeforeEach
  void createTwoModules() throws IOException {
    write("pom.xml", "<module>local</module>\n<module>e2e</module>\n");
    for (String module : List.of("local", "e2e")) {
      write(module + "/target/suite-classpath", "some.jar");
    }
    write("local/src/test/java/LocalTest.java", "");
    write("e2e/src/test/java/UnlistedTest.java", "");
    write("e2e/src/test/java/dev/apiarist/a/TwoTest.java", "@Tag(\"integration\") @Tag(\"daily\")");
    fakeJunit("rows passed passed end");
  }

  private void fakeJunit(String script) throws IOException {
    fakeProgram(
        "jdk/bin/java",
        """
        for argument; do case "$argument" in -Dapiarist.report=*) report="${argument#*=}" ;; esac; done
        rows() { printf '%s\\ta.Test\\t0\\tthe reason\\n' "$@" >"$report.tsv"; }
        echo "noise $*"
        """
            + script);
  }

  @Test
  void theQuickTestsUseNoDockerAndInstallNothing() throws IOException {
    setUserId(0);
    for (String program : List.of("docker", "apt-get", "dpkg-query")) {
      fakeProgram("bin/" + program, "touch \"$CHECKOUT/called\"");
    }

    Command.Result result = launch("test");

    assertThat(result.succeeded()).as(result.error()).isTrue();
    assertThat(result.output())
        .contains("Left out", "--only slow")
        .doesNotContain("noise")
        .endsWith("\n4 passed, 0 failed");
    assertThat(checkout.resolve("called")).doesNotExist();
  }

  @Test
  void goesOnAfterAFailureAndPrintsIt() throws IOException {
    fakeJunit("rows passed failed skipped end; echo 'the trace' >\"$report.failures\"; exit 1");

    Command.Result result = launch("test");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output())
        .contains("the trace", "skipped a.Test: the reason")
        .endsWith("\n2 passed, 2 failed, 2 skipped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rows passed", "rows end; exit 2", "kill -KILL $$"})
  void failsIfJavaStopsEarlyOrFindsNoTest(String script) throws IOException {
    fakeJunit(script);

    Command.Result result = launch("test");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("of e2e stopped", "noise").endsWith(", 2 failed");
  }

  @Test
  void aDailyClassRunsOnlyInItsOwnSuite() throws IOException {
    write(
        "local/docker.sh",
        "find_docker() { :; }; on_debian() { :; }; need_packages() { :; }; has_package() { :; }");

    launch("test", "--only", "integration", "daily");

    assertThat(checkout.resolve("target/reports/integration/e2e.log"))
        .content()
        .contains("--include-tag integration & !daily --select-class");
    assertThat(checkout.resolve("target/reports/daily/e2e.log"))
        .content()
        .contains("--include-tag integration & daily --select-class");
  }

  @Test
  void buildsAgainOnlyAfterAnotherBuildHasTouchedTheClasses() throws IOException {
    launch("test");
    assertThat(launch("test").error()).doesNotContain("building");

    write("local/target/test-classes/Half.class", "");

    assertThat(launch("test").error()).contains("building");
  }

  @Test
  void doesNotBuildWhileOtherStepsOfCiUseTheBuild() {
    assertThat(launch(Map.of("APIARIST_BUILD_IN_USE", checkout.toString()), "test").error())
        .contains("has changed during .ci/run");
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
  }

  @Test
  void aNamedClassFailsIfItEndsItsJvm() throws IOException {
    fakeProgram("dev/compile.sh", "mkdir -p target");
    fakeJunit("rows passed");

    Command.Result result = launch("test", "LocalTest");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).contains("stopped before the end");
  }

  @Test
  void refusesASecondRunOfASuite() throws IOException {
    fakeJunit("[ \"$SECOND\" ] || SECOND=1 ../apiarist test; rows passed end");

    assertThat(launch("test").output()).endsWith("2 passed, 0 failed");
    assertThat(checkout.resolve("target/reports/quick/e2e.log"))
        .content()
        .contains("already running");
  }

  @Test
  void failsIfNoModuleHasATestOfTheSuite() {
    Command.Result result = launch("test", "--only", "simulation");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).contains("No module has a test");
  }

  @Test
  void killsAJobThatDoesNotStop() throws IOException {
    write(
        "stubborn.sh",
        """
        source dev/jobs.sh
        set -m
        trap '' TERM
        sleep 30 &
        stop_jobs 0
        wait $!
        echo "status $?"
        """);
    fakeProgram("stop", "cd \"$CHECKOUT\"; bash stubborn.sh");

    assertThat(run("stop", Map.of()).output()).isEqualTo("status 137");
  }

  @Test
  void stopsItsForegroundCommandWhenItIsKilled() throws IOException {
    write(
        "waiting.sh",
        """
        source dev/jobs.sh
        trap stop_foreground EXIT
        (echo started && kill $$ && sleep 5 && echo survived)
        """);
    fakeProgram("stop", "cd \"$CHECKOUT\"; echo \"$(bash waiting.sh)\"");

    assertThat(run("stop", Map.of()).output()).isEqualTo("started");
  }

  @Test
  void refusesAnUnknownSuiteBeforeItBuilds() {
    assertThat(launch("test", "--only", "fast").error()).contains("no suite 'fast'", "integration");
    assertThat(launch("test", "--only").succeeded()).isFalse();
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
  }
}
