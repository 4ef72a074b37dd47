package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which classes {@code test --machines} and {@code --week} run, and how a void run ends. */
class MachinesLauncherTest extends LauncherCheckout {
  @BeforeEach
  void becomeRootOnDebian() throws IOException {
    setUserId(0);
    fakeProgram("bin/uname", "echo x86_64");
    fakeProgram("dev/compile.sh", "echo classes");
    Files.writeString(
        checkout.resolve("local/docker.sh"), "on_debian() { :; }\n", StandardOpenOption.APPEND);
    write("local/src/test/java/NodeSurvivalIT.java", "");
    write("local/src/test/java/DefaultNetworkingIT.java", "");
    write("local/src/test/java/ManagerRestoreIT.java", "");
    write("target/machines/void", "of an earlier run\n");
  }

  @Test
  void runsAllTestsWithTheProperties() {
    Command.Result result = launch("test", "--machines", "-Da=b");

    assertThat(result.succeeded()).as(result.error()).isTrue();
    assertThat(result.output())
        .containsSubsequence(
            "-Da=b", "NodeSurvivalIT", "-Da=b", "DefaultNetworkingIT", "-Da=b", "ManagerRestoreIT");
  }

  @Test
  void runsOnlyANamedMethod() {
    assertThat(launch("test", "--machines", "-Da=b", "NodeSurvivalIT#leak").output())
        .contains("NodeSurvivalIT --include-methodname .*#leak")
        .doesNotContain("DefaultNetworkingIT");
  }

  @Test
  void runsTheWeekOrOneOfItsEvents() throws IOException {
    write("local/src/test/java/WeekIT.java", "");

    assertThat(launch("test", "--week").output()).endsWith("--select-class WeekIT");
    assertThat(launch("test", "--week", "WeekIT#dump").output())
        .containsOnlyOnce("--select-class")
        .endsWith("WeekIT --include-methodname .*#dump");
  }

  @Test
  void failsWithATest() throws IOException {
    fakeProgram("jdk/bin/java", "exit 1");

    Command.Result result = launch("test", "--machines");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).contains("DefaultNetworkingIT").doesNotContain("void");
  }

  @Test
  void neverPassesAVoidRun() throws IOException {
    fakeProgram("jdk/bin/java", "echo 'it waited' >../target/machines/void");

    Command.Result result = launch("test", "--machines");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.error()).contains("This run is void", "it waited");
  }

  @Test
  void needsRoot() throws IOException {
    setUserId(1000);

    assertThat(launch("test", "--machines").error()).contains("Real machines need root");
  }
}
