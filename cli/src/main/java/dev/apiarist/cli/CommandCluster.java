package dev.apiarist.cli;

import dev.apiarist.cli.access.ClusterOptions;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Finds the name of a command's cluster: the chosen one, or else that among its arguments. */
final class CommandCluster {
  private CommandCluster() {}

  /** Empty before the arguments are parsed, and if they do not clearly name a cluster. */
  static String name(CommandLine commands) {
    ParseResult parsed = commands.getParseResult();
    if (parsed == null || !parsed.hasSubcommand()) {
      return "";
    }
    for (Object mixin : parsed.subcommand().commandSpec().commandLine().getMixins().values()) {
      if (mixin instanceof ClusterOptions options) {
        boolean isTyped = options.chosenName().isEmpty() && !mayNamePart(parsed.subcommand());
        return isTyped ? options.name() : options.chosenName();
      }
    }
    return "";
  }

  /** In {@code status [CLUSTER] [NAME]}, a single word may be either. */
  private static boolean mayNamePart(ParseResult command) {
    return command.matchedPositionals().size() == 1
        && command.commandSpec().positionalParameters().stream()
            .anyMatch(it -> it.paramLabel().equals("NAME"));
  }
}
