package dev.apiarist.cli;

import dev.apiarist.RecordedInterface;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Lists the commands with their options. */
class InterfaceTest {
  /** Some commands leave their options to another program, and name them only in their help. */
  private static final Pattern OPTION = Pattern.compile("--[a-z-]+");

  @Test
  void keepsWhatUsersWriteAgainst() throws IOException {
    Set<String> found = new TreeSet<>();
    Main.commands()
        .getSubcommands()
        .forEach(
            (name, command) -> {
              found.add(name);
              command
                  .getCommandSpec()
                  .options()
                  .forEach(option -> found.add(name + " " + option.longestName()));
              command.getSubcommands().values().stream()
                  .map(CommandLine::getCommandSpec)
                  .forEach(
                      nested -> {
                        found.add(name + " " + nested.name());
                        nested
                            .options()
                            .forEach(
                                it ->
                                    found.add(name + " " + nested.name() + " " + it.longestName()));
                      });
              for (String synopsis : command.getCommandSpec().usageMessage().customSynopsis()) {
                OPTION
                    .matcher(synopsis)
                    .results()
                    .forEach(option -> found.add(name + " " + option.group()));
              }
            });
    RecordedInterface.check("commands", found);
  }
}
