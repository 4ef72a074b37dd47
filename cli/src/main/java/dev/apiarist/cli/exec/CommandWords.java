package dev.apiarist.cli.exec;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A mixin for the user's program and its arguments, which follow the service and {@code --}. */
public final class CommandWords {
  /** Java puts it in place of bytes that it cannot decode. */
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  /**
   * Begins with the destination or the service, because the positions of a mixin must begin at 0.
   */
  @Parameters(
      index = "0..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments, after `--`. They arrive unchanged.")
  private List<String> parsed = new ArrayList<>();

  /** Returns the one or two words before {@code --}. */
  public List<String> service() {
    return parsed.subList(0, parsed.size() - words().size());
  }

  /**
   * Returns them as they were typed.
   *
   * @throws ParameterException if they could not reach the program unchanged
   */
  public List<String> words() {
    CommandLine line = command.commandLine();
    List<String> all = line.getParseResult().originalArgs();
    List<String> words = all.stream().dropWhile(it -> !it.equals("--")).skip(1).toList();
    if (words.isEmpty() || !List.of(1, 2).contains(parsed.size() - words.size())) {
      // Otherwise `ls -t` would lose its option to this command.
      throw new ParameterException(
          line,
          "apiarist: put -- between the service and the command: ./apiarist %s [DESTINATION] SERVICE -- COMMAND"
              .formatted(command.name()));
    }
    if (words.stream().anyMatch(it -> it.indexOf(REPLACEMENT_CHARACTER) >= 0)) {
      throw new ParameterException(
          line,
          "apiarist: an argument is not UTF-8 text, which Docker needs. Send it as standard input");
    }
    return words;
  }
}
