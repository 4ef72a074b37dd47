package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.engine.ContextOptions;
import dev.apiarist.program.ShellWord;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A mixin for the commands that work on a service or a stack. Their arguments name it through a
 * destination, or by its full name in the swarm of a Docker context.
 */
public final class SwarmOptions implements SwarmChoice {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(names = "--local", description = ProjectOptions.LOCAL)
  private boolean local;

  @Mixin private ProjectOptions files = new ProjectOptions();
  @Mixin private ContextOptions context = new ContextOptions();

  /** Connects for the arguments {@code [DESTINATION] SERVICE}. */
  public ChosenSwarm forService(List<String> words) {
    if (words.size() == 1 && !namesDestination()) {
      return new ChosenSwarm(context.open(), Optional.empty(), words.getFirst());
    }
    if (words.size() != 2) {
      throw wrong(
          "name a destination and one service, such as: %s production web"
              .formatted(command.name()));
    }
    ResolvedDestination target = resolve(words.getFirst());
    return ChosenSwarm.of(target, target.fullName(words.getLast()));
  }

  /** Connects for an argument that is a destination or a stack, and never guesses which. */
  public ChosenSwarm forStack(String word) {
    if (namesDestination()) {
      return forStack(resolve(word));
    }
    Optional<Destination> destination = context.isGiven() ? Optional.empty() : files.find(word);
    if (destination.isEmpty()) {
      return new ChosenSwarm(context.open(), Optional.empty(), word);
    }
    ShellSwarm shell = ShellSwarm.read();
    if (!shell.isUnknown() && !shell.hasStack(word)) {
      return forStack(resolve(word));
    }
    if (destination.get().stack().equals(word)) {
      ResolvedDestination target = resolve(word);
      if (target.hasManagerAt(shell.host())) {
        return forStack(target);
      }
    }
    throw new CommandException(
        """
        %1$s is a destination, but %2$s
          For the destination, add: -c %3$s
          For a stack in that context, add: --context %4$s\
        """
            .formatted(
                word,
                shell.isUnknown()
                    ? "your Docker context does not answer, and may have a stack of that name"
                    : "also a stack in your Docker context",
                ProjectFiles.DEFAULT_FILE,
                ShellWord.quoteIfNeeded(shell.context())));
  }

  private static ChosenSwarm forStack(ResolvedDestination target) {
    return ChosenSwarm.of(target, target.stack());
  }

  private boolean namesDestination() {
    return local || files.isGiven();
  }

  private ResolvedDestination resolve(String destination) {
    if (context.isGiven()) {
      throw wrong("use either a destination or --context");
    }
    return files.resolve(destination, local, context.awsOptions());
  }

  private ParameterException wrong(String message) {
    return new ParameterException(command.commandLine(), "apiarist: " + message);
  }

  @Override
  public String putInto(String advice) {
    return files.knowsCluster() ? files.putInto(advice) : context.putInto(advice);
  }
}
