package dev.apiarist.cli.stack.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    EnvFile.read(Files.writeString(folder.resolve("env"), text))
        .forEach((name, it) -> values.put(name, it.text()));
    return values;
  }

  @Test
  void readsQuotesAndCommentsAndExpandsNothing() throws IOException {
    assertThat(
            read(
                "# note\r\n\nexport A = a#b=$c # note\r\nB='x\n\\n #'\nC=\"\\\"\\n\\$\\\\\" # note\nD\nE= # note"))
        .isEqualTo(Map.of("A", "a#b=$c", "B", "x\n\\n #", "C", "\"\n$\\", "E", ""));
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

  @Test
  void anEscapedNameOrADefaultIsNoVariable() throws IOException {
    String yaml = "a: $$V_ESCAPED ${V_DEFAULT:-$V_WORD} ${V_NEEDED:?} ${V_BARE}";
    StackFile file = new StackFile(Files.writeString(folder.resolve("stack.yml"), yaml).toString());

    assertThat(file.requiredVariables()).containsExactly("V_BARE");
    assertThat(List.of("V_ESCAPED", "V_DEFAULT", "V_WORD", "V_NEEDED", "V_BARE"))
        .filteredOn(file::mentions)
        .containsExactly("V_DEFAULT", "V_NEEDED", "V_BARE");
  }

  @Test
  void warnsOfUnsetVariablesInValuesAlone() throws IOException {
    String yaml = "\ufeff$V_KEY:\t$V_A # $V_COMMENT\r\nb: &b [{c: $V_B}, null]\r\nd: *b\r\n";
    Path stack = Files.writeString(folder.resolve("stack.yml"), yaml);

    assertThat(new StackFile(stack.toString()).requiredVariables()).containsOnly("V_A", "V_B");
  }

  @Test
  void warnsOfUnsetVariablesInAFileThatOnlyDockerAccepts() throws IOException {
    Path stack = Files.writeString(folder.resolve("stack.yml"), "a: ${V_A}\nb: [cat, -]\n---\n");

    assertThat(new StackFile(stack.toString()).requiredVariables()).containsOnly("V_A");
  }

  @ParameterizedTest
  @ValueSource(strings = {"B='hunter2", "B: hunter2", "B=\"a\"hunter2", "B=hunter2\0"})
  void namesAWrongLineWithoutItsValue(String line) {
    assertThatThrownBy(() -> read("A=1\n" + line))
        .hasMessageContaining("env, line 2")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void warnsOfUsedValuesThatComposeWouldExpand() throws IOException {
    Path first =
        Files.writeString(
            folder.resolve("first"),
            """
            V_URL="postgres://${HOST}/hunter2"
            V_PASSWORD=pa$$hunter2
            V_PATH=$HOME/hunter2
            V_SINGLE='$HOME'
            V_ESCAPED="\\$HOME"
            V_PRICE=5$ # or $MORE
            V_UNUSED=$HOME
            V_REPLACED=$HOME
            PATH=$HOME
            """);
    Path second = Files.writeString(folder.resolve("second"), "V_REPLACED=a");
    Path stack =
        Files.writeString(
            folder.resolve("stack.yml"),
            "a: $V_URL $V_PASSWORD $V_PATH $V_SINGLE $V_ESCAPED $V_PRICE $V_REPLACED $PATH");

    assertThat(
            Variables.read(List.of(first, second))
                .warnings(List.of(new StackFile(stack.toString()))))
        .noneMatch(it -> it.contains("hunter2"))
        .map(it -> it.replaceFirst("the variable (\\w+) .*", "$1"))
        .containsExactly("V_PASSWORD", "V_PATH", "V_URL");
  }
}
