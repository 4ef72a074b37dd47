package dev.apiarist.cli.secrets;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.DestinationOptions;
import dev.apiarist.cli.destination.EnvFileOption;
import dev.apiarist.cli.destination.ResolvedDestination;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** The arguments and the help of the commands under {@code secrets}. */
@Command(
    name = "secrets",
    header = "Set, list or remove the secrets of a destination.",
    description = "No command prints a value. See docs/secrets.md.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      SecretsCommands.SetSecret.class,
      SecretsCommands.ListSecrets.class,
      SecretsCommands.RemoveSecret.class
    })
public final class SecretsCommands {
  private static final String NAME = "A key under `secrets` in the stack file.";

  /** The destination and its stack files. */
  static final class Target {
    @Mixin private DestinationOptions destination = new DestinationOptions();
    @Mixin private EnvFileOption envFiles = new EnvFileOption();

    DestinationSecrets open() {
      ResolvedDestination target = destination.resolve();
      System.err.println("apiarist: " + target.describe());
      return new DestinationSecrets(target, envFiles.variables(destination.project(), target));
    }
  }

  @Command(
      name = "set",
      header = "Store a secret's value for the next release.",
      description =
          "Asks for the value, or reads it from standard input. A single line loses its line end.")
  static final class SetSecret implements Callable<Integer> {
    @Mixin private Target target = new Target();

    @Parameters(index = "1", paramLabel = "NAME", description = NAME)
    private String name = "";

    @Option(names = "--yes", description = "Also replace a generated or shared value.")
    private boolean isConfirmed;

    /** picocli would print them, and one may be the value. */
    @Unmatched private List<String> others = new ArrayList<>();

    @Override
    public Integer call() {
      if (!others.isEmpty() || name.contains("=")) {
        throw new CommandException(
            "an argument is unknown, so nothing was stored. The value is no argument, because other programs could read it\n  Type it at the prompt, or pass it as standard input");
      }
      Advice.out().println(target.open().set(name, isConfirmed, () -> SecretInput.read(name)));
      return 0;
    }
  }

  @Command(
      name = "list",
      header = "List the secrets of a destination, and show which are missing.",
      description = "Lists the secrets of the stack file that have the label `apiarist.from`.")
  static final class ListSecrets implements Callable<Integer> {
    @Mixin private Target target = new Target();

    @Override
    public Integer call() {
      System.out.println(target.open().table());
      return 0;
    }
  }

  @Command(
      name = "remove",
      header = "Delete a secret's value.",
      description = "For a name that the stack file no longer has, deletes `/STACK/NAME`.")
  static final class RemoveSecret implements Callable<Integer> {
    @Mixin private Target target = new Target();

    @Parameters(index = "1", paramLabel = "NAME", description = NAME)
    private String name = "";

    @Option(names = "--yes", description = "Do not ask.")
    private boolean isConfirmed;

    @Override
    public Integer call() {
      Advice.out().println(target.open().remove(name, isConfirmed));
      return 0;
    }
  }
}
