package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallCommandTest {
  @Test
  void switchesToAnotherVersion(@TempDir Path folder) throws IOException {
    Path bin = folder.resolve("bin");
    Path next = Files.createFile(folder.resolve("next"));

    assertThat(InstallCommand.install(Files.createFile(folder.resolve("old")), bin, "/nowhere"))
        .contains("export PATH=");
    assertThat(InstallCommand.install(next, bin, "/nowhere:" + bin)).doesNotContain("export PATH=");

    assertThat(Files.readSymbolicLink(bin.resolve("apiarist"))).isEqualTo(next);
  }

  @Test
  void keepsTheLauncherItself(@TempDir Path folder) throws IOException {
    Path launcher = Files.writeString(folder.resolve("apiarist"), "script");

    assertThatThrownBy(() -> InstallCommand.install(launcher, folder, ""))
        .hasMessageContaining("is not a link");
    assertThat(launcher).hasContent("script");
  }

  @Test
  void adviceNamesTheInstalledCommand() {
    assertThat(
            InstalledName.shorten(
                "./apiarist up, ./apiarist.yaml, ../apiarist x, (./apiarist down)"))
        .isEqualTo("apiarist up, ./apiarist.yaml, ../apiarist x, (apiarist down)");
  }
}
