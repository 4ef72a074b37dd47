package dev.apiarist.cli.release.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ImageTagTest {
  private static final Instant NOW = Instant.parse("2027-01-04T09:30:00Z");

  @Test
  void namesTheCommitAndMarksChanges(@TempDir Path folder) throws IOException {
    assertThat(ImageTag.of(folder, List.of(), NOW).text()).matches("20270104-093000\\.\\d{6}");

    String commit =
        "cd \"$0\" && git init -q && git -c user.name=a -c user.email=a@example.com commit -qm a --allow-empty";
    Command.run(Wait.QUICK.limit(), Map.of(), List.of("sh", "-c", commit, folder.toString()))
        .required("git");
    assertThat(ImageTag.of(folder, List.of(), NOW).text())
        .matches("20270104-093000\\.\\d{6}-\\p{XDigit}{7}");

    Files.createFile(folder.resolve("new.py"));
    assertThat(ImageTag.of(folder, List.of(), NOW).text())
        .matches("20270104-093000\\.\\d{6}-\\p{XDigit}{7}-dirty");

    Path sibling = Files.createDirectory(folder.resolve("shop"));
    assertThat(ImageTag.of(sibling, List.of(), NOW).isDirty()).isFalse();
    assertThat(ImageTag.of(sibling, List.of(folder), NOW).isDirty()).isTrue();
  }
}
