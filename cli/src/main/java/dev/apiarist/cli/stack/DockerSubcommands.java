package dev.apiarist.cli.stack;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Points to Docker for the subcommands of {@code stack} that only Docker has. */
final class DockerSubcommands implements IParameterPreprocessor {
  @Override
  public boolean preprocess(
      Stack<String> arguments, CommandSpec stack, ArgSpec option, Map<String, Object> info) {
    String advice =
        "apiarist: use Docker for this: docker stack " + String.join(" ", arguments.reversed());
    return switch (arguments.isEmpty() ? "" : arguments.peek()) {
      case "rm", "remove", "down" ->
          throw new ParameterException(
              stack.commandLine(),
              advice
                  + "\n  That also removes the saved releases. Volumes stay, and EBS volumes keep costing money: see ./apiarist volumes"
                  + "\n  For a destination of your project, use ./apiarist remove DESTINATION");
      case "config", "list", "ls", "ps", "services" ->
          throw new ParameterException(stack.commandLine(), advice);
      default -> false;
    };
  }
}
