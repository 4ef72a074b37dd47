package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
  void editsAFormattedTextAsAWhole() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    new EditedOutput(screen, text -> text.replace("upgrade shop", "upgrade shop --profile me"))
        .printf("upgrade %s", "shop");

    assertThat(screen.toString(UTF_8)).isEqualTo("upgrade shop --profile me");
  }

  @Test
  void adviceNamesTheInstalledCommand() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    new EditedOutput(screen, InstalledName::shorten)
        .printf("./apiarist up, %s", "./apiarist.yaml, ../apiarist x, ")
        .println("(./apiarist down)");

    assertThat(screen.toString(UTF_8))
        .isEqualTo("apiarist up, ./apiarist.yaml, ../apiarist x, (apiarist down)\n");
    assertThat(InstalledName.isWanted(Map.of("APIARIST_ON_PATH", "true"), List.of("exec", "db")))
        .isFalse();
  }
}
