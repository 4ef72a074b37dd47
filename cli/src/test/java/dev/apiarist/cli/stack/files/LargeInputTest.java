package dev.apiarist.cli.stack.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.Snapshots;
import dev.apiarist.cli.release.settings.ProjectFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeInputTest {
  @TempDir private Path folder;

  private Path file(long bytes) throws IOException {
    Path path = folder.resolve("large");
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(bytes);
    }
    return path;
  }

  @Test
  void aStackFileHasAtMost16Mib() throws IOException {
    assertThat(new StackFile(file(16 << 20).toString()).text().length()).isEqualTo(16 << 20);

    String large = file((16 << 20) + 1).toString();
    assertThatThrownBy(() -> new StackFile(large))
        .hasMessage(large + ": is too large: a stack file has at most 16 MiB");
    assertThatThrownBy(() -> ProjectFiles.read(List.of(large))).hasMessageContaining("16 MiB");
  }

  @Test
  void anEndlessEnvironmentFileIsRefused() {
    assertThatThrownBy(() -> EnvFile.read(Path.of("/dev/zero")))
        .hasMessageContaining("an environment file has at most 4 MiB");
  }

  @Test
  void aLargeSnapshotIsNotRead() throws IOException {
    Path large = file((256 << 20) + 1);

    assertThatThrownBy(() -> Snapshots.read(large, _ -> "read"))
        .hasMessageContaining("a snapshot has at most 256 MiB");
  }

  @Test
  @Tag("slow") // It needs the docker command.
  void saysThatAVariableIsTooLargeForDocker() throws IOException {
    Path variables = Files.writeString(folder.resolve("env"), "UNUSED=" + "x".repeat(3 << 20));
    StackFiles files =
        new StackFiles(
            List.of(new StackFile(file(0).toString())), Variables.read(List.of(variables)));

    assertThatThrownBy(files::merge)
        .hasMessageContaining("cannot run docker: ")
        .hasMessageContaining("Remove large values");
  }
}
