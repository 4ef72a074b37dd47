package dev.apiarist.cli;

import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.store.Remedies;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Finds the name of a command's cluster: the chosen one, or else that among its arguments. */
final class CommandCluster {
  private CommandCluster() {}

  /** Returns a text whose remedies reach the command's cluster. */
  static String putInto(String text, CommandLine commands) {
    ParseResult parsed = commands.getParseResult();
    if (parsed == null) {
      return text;
    }
    CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
    SwarmChoice swarm = swarmChoices(command).findFirst().orElse(advice -> advice);
    if (swarm.knowsCluster()) {
      return swarm.putInto(text);
    }
    String options = options(commands).map(ClusterOptions::remedyOptions).orElse("");
    return swarm.putInto(Remedies.forCluster(name(commands), options, text));
  }

  private static Stream<SwarmChoice> swarmChoices(CommandSpec command) {
    return command.userObject() instanceof SwarmChoice choice
        ? Stream.of(choice)
        : command.mixins().values().stream().flatMap(CommandCluster::swarmChoices);
  }

  /** Empty before the arguments are parsed, and if they do not clearly name a cluster. */
  static String name(CommandLine commands) {
    return options(commands).map(it -> name(it, commands.getParseResult().subcommand())).orElse("");
  }

  private static String name(ClusterOptions options, ParseResult command) {
    boolean isTyped = options.chosenName().isEmpty() && !mayNamePart(command);
    return isTyped ? options.name() : options.chosenName();
  }

  private static Optional<ClusterOptions> options(CommandLine commands) {
    ParseResult parsed = commands.getParseResult();
    if (parsed == null || !parsed.hasSubcommand()) {
      return Optional.empty();
    }
    for (Object mixin : parsed.subcommand().commandSpec().commandLine().getMixins().values()) {
      if (mixin instanceof ClusterOptions options) {
        return Optional.of(options);
      }
    }
    return Optional.empty();
  }

  /** In {@code status [CLUSTER] [NAME]}, a single word may be either. */
  private static boolean mayNamePart(ParseResult command) {
    return command.matchedPositionals().size() == 1
        && command.commandSpec().positionalParameters().stream()
            .anyMatch(it -> it.paramLabel().equals("NAME"));
  }
}
