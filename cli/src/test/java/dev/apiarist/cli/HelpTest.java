package dev.apiarist.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the list of commands, and completion in a real bash. */
class HelpTest {
  /** Does what bash does for the Tab key at the end of a line. */
  private static final String TAB =
      """
      source "$1"
      compopt() { :; } # needs a terminal
      COMP_LINE="$2" COMP_POINT="${#2}"
      read -ra COMP_WORDS <<<"$2"
      COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
      "$(complete -p apiarist | sed 's/.*-F \\([^ ]*\\).*/\\1/')"
      echo "${COMPREPLY[*]}"
      """;

  @TempDir private Path folder;

  @Test
  void groupsTheCommandsWithOneLineEach() {
    String help = Main.commands(new Checkout(folder)).getUsageMessage();

    assertThat(help)
        .containsSubsequence("\nLook at a cluster:\n  status ", "\nDevelop", "\n  simulate ")
        .doesNotContain("  serve ");
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @CsvSource({
    "./apiarist stat, status",
    "./apiarist stack dep, deploy",
    "./apiarist stack deploy --no, --no-rollback",
    "apiarist prep, prepare",
    "./apiarist he, help",
    "./apiarist ser, ''",
    "./apiarist upgrade shop --m, --max-unavailable",
    "./apiarist status demo --w, --watch",
    "./apiarist status test --w, --watch",
    "./apiarist simulate --f, --first-seed"
  })
  void completes(String line, String expected) throws IOException {
    assertThat(complete(line)).isEqualTo(expected);
  }

  @Test
  void offersOnlyWhatAReleaseCanRun() throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve("lib")).resolve("apiarist.jar"));

    assertThat(Main.commands(new Checkout(folder)).getUsageMessage())
        .contains("\n  plan ")
        .doesNotContain("Develop", "prepare", "package");
    assertThat(complete("./apiarist p")).isEqualTo("plan preflight pause");
  }

  private String complete(String line) throws IOException {
    Path script = folder.resolve("completion");
    try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(script))) {
      assertThat(Main.commands(new Checkout(folder)).setOut(out).execute("completion")).isZero();
    }
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", TAB, "bash", script.toString(), line);
    Command.Result result = Command.run(Wait.QUICK.limit(), List.of(bash));
    assertThat(result.error()).isEmpty();
    return result.output();
  }
}
