package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher of a release without Java, and what it refuses on macOS. */
class PortableLauncherTest extends LauncherCheckout {
  private static final Map<String, String> MACOS = Map.of("OSTYPE", "darwin24");

  @BeforeEach
  void createRelease() throws IOException {
    write("lib/apiarist.jar", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "--help", "console", "deploy", "stack", "trial"})
  void findsTheJavaOfTheMachineAndBuildsNothing(String command) throws IOException {
    Files.createSymbolicLink(checkout.resolve("bin/javac"), checkout.resolve("jdk/bin/javac"));

    assertThat(launch(Map.of("OSTYPE", "darwin24", "JAVA_HOME", ""), command).output())
        .contains("/lib/apiarist.jar ")
        .endsWith(" dev.apiarist.cli.Main " + command);
    assertThat(checkout.resolve("mvn.log")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "demo", "trial --local"})
  void offersTheSnapshotInPlaceOfTheLocalCloud(String command) {
    Command.Result refused = launch(MACOS, command.split(" ", -1));

    assertThat(refused.succeeded()).isFalse();
    assertThat(refused.error()).contains("needs Linux", checkout + "/examples/snapshot.json");
  }

  @Test
  void hasNoLocalCloudToRemove() {
    Command.Result down = launch(MACOS, "down");

    assertThat(down.succeeded()).isTrue();
    assertThat(down.error()).contains("none to remove");
  }

  @Test
  void namesTheRightArchiveInTheOneForLinux() throws IOException {
    fakeProgram("jre/bin/java", "echo included");

    assertThat(launch("--version").output()).isEqualTo("included");
    assertThat(launch(MACOS, "--version").error()).contains("Use the portable archive");
  }

  @Test
  void runsNoTestsInAClone() throws IOException {
    Files.delete(checkout.resolve("lib/apiarist.jar"));

    assertThat(launch(MACOS, "test").error()).contains("test needs Linux");
  }
}
