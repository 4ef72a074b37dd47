package dev.apiarist.cli.stack.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvFileTest {
  @TempDir private Path folder;

  private Map<String, String> read(String text) throws IOException {
    Map<String, String> values = new TreeMap<>();
    Variables.expand(EnvFile.read(Files.writeString(folder.resolve("env"), text)), Map.of())
        .forEach((name, it) -> values.put(name, it.text()));
    return values;
  }

  @Test
  void readsQuotesAndComments() throws IOException {
    assertThat(
            read(
                "# note\r\n\nexport A = a#b=c # note\r\nB='x\n\\n #'\nC=\"\\\"\\n\\$\\\\\" # note\nD\nE= # note"))
        .isEqualTo(Map.of("A", "a#b=c", "B", "x\n\\n #", "C", "\"\n$\\", "E", "# note"));
  }

  @Test
  void skipsAByteOrderMark() throws IOException {
    assertThat(read("\ufeffA=ä\r\n")).isEqualTo(Map.of("A", "ä"));
  }

  @Test
  void refusesBytesThatAreNoText() throws IOException {
    Path file = Files.write(folder.resolve("env"), new byte[] {'A', '=', (byte) 0xE4});

    assertThatThrownBy(() -> EnvFile.read(file)).hasMessageContaining("env: is not UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"B='hunter2", "B: hunter2", "B=\"a\"hunter2", "B=hunter2\0"})
  void namesAWrongLineWithoutItsValue(String line) {
    assertThatThrownBy(() -> read("A=1\n" + line))
        .hasMessageContaining("env, line 2")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void expandsEarlierEntriesExceptInSingleQuotes() throws IOException {
    assertThat(read("A=1\nB=\"${A}\\$A\"\nC='$A'\nD=$A$$A 5$ # or $MORE"))
        .isEqualTo(Map.of("A", "1", "B", "1$A", "C", "$A", "D", "1$A 5$"));
  }
}
