package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.ChosenSwarm;
import dev.apiarist.cli.destination.SwarmOptions;
import dev.apiarist.cli.stack.engine.ContextOptions;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.files.AwsSecrets;
import dev.apiarist.cli.stack.files.StackFile;
import dev.apiarist.cli.stack.files.StackReader;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The arguments and the help of the commands under {@code stack}. */
@Command(
    name = "stack",
    header = "Deploy an application from its stack files, or roll it back.",
    description = "See docs/releases.md.",
    synopsisSubcommandLabel = "COMMAND",
    preprocessor = DockerSubcommands.class,
    subcommands = {
      StackCommands.Deploy.class,
      StackCommands.RollBack.class,
      StackCommands.ListReleases.class
    })
public final class StackCommands {
  /** A stack that has been deployed, and its swarm. */
  static final class Target {
    @Parameters(
        paramLabel = "DESTINATION|STACK",
        description = "A destination of your project, or a stack in your Docker context.")
    String stack = "";

    @Mixin SwarmOptions swarm = new SwarmOptions();

    ChosenSwarm connect() {
      ChosenSwarm chosen = swarm.forStack(requireValid(stack));
      chosen.announce();
      return chosen;
    }
  }

  private static String requireValid(String stack) {
    if (!stack.matches("[a-zA-Z0-9][\\w.-]*")) {
      throw new CommandException("not a valid stack name: " + stack);
    }
    return stack;
  }

  private static int run(ChosenSwarm chosen, WaitFlags flags, Consumer<Session> command) {
    flags.run(
        Swarm.connect(chosen.docker(), chosen.name(), Time.REAL),
        new ContextFacts(chosen.clusterContext()),
        ShellCaller.of(System.getenv()),
        new Terminal(System.out, Time.REAL),
        command);
    return 0;
  }

  public static final class TimeText implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Quantities.DURATION
          .read(text)
          .filter(it -> !it.isNegative() && it.toDays() < 30)
          .orElseThrow(
              () -> new TypeConversionException(text + " is not a time such as 90s or 10m"));
    }
  }

  @Command(
      name = "deploy",
      aliases = "up",
      header = "Deploy a stack, wait until it works, and roll it back if it fails.",
      description =
          "Like `docker stack deploy` in your Docker context, but it keeps the replicas of services with scaling bounds, and updates configs and secrets. See docs/releases.md.")
  static final class Deploy implements Callable<Integer> {
    @Parameters(paramLabel = "STACK", description = "The stack's name.")
    String stack = "";

    @Mixin ContextOptions context = new ContextOptions();
    @Mixin DeployFlags flags = new DeployFlags();

    @Option(
        names = {"-c", "--compose-file"},
        paramLabel = "FILE",
        required = true,
        split = ",",
        hideParamSyntax = true,
        description = "A stack file, or `-` for standard input. Can be repeated.")
    List<String> files = new ArrayList<>();

    @Option(
        names = "--resolve-image",
        paramLabel = "WHEN",
        description = "Ask the registry for digests: `always` (default), `changed` or `never`.")
    String resolveImage = "always";

    @Option(
        names = {"-d", "--detach"},
        description = "Do not wait for the tasks.")
    boolean detaches;

    @Override
    public Integer call() {
      if (detaches && flags.check.isPresent()) {
        throw new CommandException("--check runs after the wait that --detach skips: choose one");
      }
      String name = requireValid(stack);
      try (ChosenSwarm chosen = new ChosenSwarm(context.open(), Optional.empty(), name)) {
        chosen.announce();
        return run(chosen, flags.waiting, session -> deploy(session, chosen.docker()));
      }
    }

    private void deploy(Session session, DockerContext docker) {
      StackReader reader =
          new StackReader(
              files.stream().map(StackFile::new).toList(),
              Variables.read(flags.envFiles()),
              flags.dockerFlags(resolveImage),
              new AwsSecrets(System.getenv(), docker.host()),
              flags.isDryRun(),
              session.out()::line);
      flags.deploy(
          session, new DeployFlags.Request(reader::read, resolveImage, detaches, Optional.empty()));
    }
  }

  @Command(
      name = "rollback",
      header = "Restore the previous release of a stack.",
      description =
          "Skips jobs without a schedule, new services, and servers with data whose versions cannot run side by side. Exits with 1 if it skips a changed server. See docs/releases.md#roll-back.")
  static final class RollBack implements Callable<Integer> {
    @Mixin Target target = new Target();
    @Mixin WaitFlags flags = new WaitFlags();

    @Option(
        names = "--service",
        paramLabel = "NAME",
        description = "Restore only this service, even if it would be skipped. Can be repeated.")
    List<String> services = new ArrayList<>();

    @Option(
        names = "--to",
        paramLabel = "NUMBER",
        description = "Restore this release. `stack releases` lists the numbers.")
    Optional<Long> to = Optional.empty();

    @Option(
        names = "--yes",
        description = "Go on even if a good release would be undone, or files left behind.")
    boolean isConfirmed;

    @Override
    public Integer call() {
      Rollback.Request request = new Rollback.Request(services, to, this::confirm);
      try (ChosenSwarm chosen = target.connect()) {
        return run(chosen, flags, session -> Rollback.run(session, request));
      }
    }

    private void confirm(String question) {
      if (!isConfirmed) {
        Prompt.standard().confirm(question, Terminal.isAttached());
      }
    }
  }

  @Command(
      name = "releases",
      header = "List the last ten releases of a stack.",
      description = "See docs/releases.md#list-the-releases.")
  static final class ListReleases implements Callable<Integer> {
    @Mixin Target target = new Target();

    @Override
    public Integer call() {
      try (ChosenSwarm chosen = target.connect()) {
        History history =
            new Releases(Swarm.connect(chosen.docker(), chosen.name(), Time.REAL)).read();
        if (history.releases().isEmpty()) {
          String remedy =
              chosen.destination().isPresent()
                  ? "./apiarist release DESTINATION"
                  : "./apiarist stack deploy -c FILE " + target.stack;
          throw new CommandException(
              "no release of %s is saved. %s saves them".formatted(target.stack, remedy));
        }
        ReleaseList list = new ReleaseList(history);
        System.out.println(list.table());
        list.notes().forEach(Advice.err()::println);
        return 0;
      }
    }
  }
}
