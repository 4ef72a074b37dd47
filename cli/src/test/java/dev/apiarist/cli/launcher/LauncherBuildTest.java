package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when the launcher builds the project, and how it runs the tests. */
class LauncherBuildTest extends LauncherCheckout {
  @Test
  void buildsOnceAndPassesTheArgumentsToJava() throws IOException {
    Command.Result first = launch("up", "--fast");
    Command.Result second = launch("up");

    assertThat(first.output())
        .as(first.error())
        .contains(
            "-cp " + checkout + "/cli/target/classes:some.jar dev.apiarist.cli.Main up --fast");
    assertThat(second.succeeded()).isTrue();
    assertThat(
            Files.readString(checkout.resolve("mvn.log")).lines().filter(LauncherBuildTest::builds))
        .hasSize(1);
  }

  @Test
  void removesColoursFromTheOutputOfTheBuild() throws IOException {
    fakeProgram("bin/mvn", "echo 'Apache Maven 3.10.3'; printf '\\033[1;31mprogress\\033[0m\\n'");

    assertThat(launch("up").error()).contains("progress\n").doesNotContain("\033");
  }

  @Test
  void stopsWhenTheBuildFails() throws IOException {
    fakeProgram("bin/mvn", "echo 'Apache Maven 3.10.3'; [ \"$1\" = --version ]");

    Command.Result up = launch("up");

    assertThat(up.succeeded()).isFalse();
    assertThat(up.error()).contains("The build failed.");
    assertThat(up.output()).doesNotContain("Main up");
  }

  @Test
  void buildsAgainAfterASourceHasChanged() throws IOException {
    launch("up");
    Path built = checkout.resolve("cli/target/.built");
    Files.setLastModifiedTime(built, FileTime.fromMillis(0));

    launch("up");

    assertThat(
            Files.readString(checkout.resolve("mvn.log")).lines().filter(LauncherBuildTest::builds))
        .hasSize(2);
  }

  @Test
  void buildsAgainAfterASourceWasSavedDuringTheBuild() throws IOException {
    write("local/src/main/Saved.java", "");
    fakeProgram(
        "bin/mvn",
        "echo 'Apache Maven 3.10.3'; [ \"$1\" = --version ] ||"
            + " { sleep 0.1; touch local/src/main/Saved.java; }");
    launch("up");

    assertThat(launch("up").error()).contains("apiarist: building");
  }

  @Test
  void namesTheLibraryThatNodeJsLacksOnAMinimalSystem() throws IOException {
    fakeProgram("bin/node", "echo 'libatomic.so.1: cannot open shared object file' >&2; exit 127");

    assertThat(launch("synth").error()).contains("cannot open", "apt-get install libatomic1");
  }

  @Test
  void reportsAnOldNodeJsWithTheRequiredVersion() throws IOException {
    fakeProgram("bin/node", "echo v16.20.0");

    assertThat(launch("up").error()).contains("Node.js v16.20.0 is too old: 26 or newer");
  }

  @Test
  void usesTheMavenWrapperInsteadOfAnOldMaven() throws IOException {
    fakeProgram("bin/mvn", "echo 'Apache Maven 3.6.3'; echo \"mvn $*\" >>\"$CHECKOUT/mvn.log\"");
    fakeProgram("mvnw", "echo \"mvnw $*\" >>\"$CHECKOUT/mvn.log\"");

    launch("up");

    assertThat(checkout.resolve("mvn.log")).content().contains("mvnw -B").contains(" package");
  }

  @Test
  void testRunsTheLintersAndPassesItsArgumentsToMaven() throws IOException {
    fakeProgram("bin/shellcheck", "echo \"shellcheck $*\" >>\"$CHECKOUT/shellcheck.log\"");

    Command.Result tests = launch("test", "--lint", "-pl", "local");

    assertThat(tests.succeeded()).as(tests.error()).isTrue();
    assertThat(checkout.resolve("mvn.log")).content().contains("-B verify -pl local");
    assertThat(Files.readString(checkout.resolve("shellcheck.log"))).contains("./apiarist");
  }

  @Test
  void testNamesTheSuccessorOfTheShares() {
    assertThat(launch("test", "--share", "3").error()).contains("--only integration");
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
  }

  @Test
  void buildsOnlyTheCliAndHidesItsClassesFromBuildsWithLinters() throws IOException {
    String compiled = "cli/target/maven-status/maven-compiler-plugin/compile/it/inputFiles.lst";
    write(compiled, "Main.java");

    launch("demo");

    assertThat(checkout.resolve("mvn.log")).content().contains("-Dquick", "--projects cli");
    assertThat(checkout.resolve(compiled)).doesNotExist();

    fakeProgram("bin/mvn", "echo 'Apache Maven 3.10.3'; cat " + compiled);

    assertThat(launch("test", "-pl", "cli").output()).endsWith("Main.java");
  }

  @Test
  void testFailsWhenShellcheckFindsAProblem() throws IOException {
    fakeProgram("bin/shellcheck", "exit 1");

    assertThat(launch("test", "--lint").succeeded()).isFalse();
  }

  @Test
  void testUsesTheEmulatorOfTheUserButNeverTheLocalCloud() throws IOException {
    fakeProgram(
        "bin/mvn",
        "echo 'Apache Maven 3.10.3'; echo \"mvn $4 at ${AWS_ENDPOINT_URL:-}.\""
            + " >>\"$CHECKOUT/mvn.log\"");
    String certificates = checkout.resolve(".apiarist/certificates").toString();
    Map<String, String> sourced =
        Map.of("DOCKER_CERT_PATH", certificates, "AWS_ENDPOINT_URL", "http://127.0.0.1:4566");

    launch(sourced, "test", "-Plocalstack");
    launch(Map.of("AWS_ENDPOINT_URL", "http://emulator"), "test", "-Plocalstack");

    assertThat(Files.readString(checkout.resolve("mvn.log")).lines())
        .contains("mvn verify at .", "mvn verify at http://emulator.")
        .doesNotContain("mvn verify at http://127.0.0.1:4566.");
  }

  @Test
  void printsTheCommandThatInstallsMissingPackages() throws IOException {
    fakeProgram("bin/dpkg-query", "[ \"$3\" = shellcheck ] || echo installed");
    fakeProgram("bin/apt-get", "exit 1");
    fakeProgram("bin/shellcheck", "exit 0");

    Command.Result tests = launch("test", "--only", "slow");

    if (Files.isReadable(Path.of("/etc/debian_version"))) {
      assertThat(tests.error()).contains("sudo apt-get install --no-install-recommends shellcheck");
    } else {
      assertThat(tests.succeeded()).as(tests.error()).isTrue();
    }
  }

  private static boolean builds(String maven) {
    return maven.endsWith(" package");
  }
}
