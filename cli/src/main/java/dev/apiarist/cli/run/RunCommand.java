package dev.apiarist.cli.run;

import static dev.apiarist.cli.exec.TaskCommands.say;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.ChosenSwarm;
import dev.apiarist.cli.destination.SwarmOptions;
import dev.apiarist.cli.exec.CommandWords;
import dev.apiarist.cli.exec.NodeAccess;
import dev.apiarist.cli.exec.TaskCommands;
import dev.apiarist.cli.exec.TaskContainer;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.StackCommands;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.files.RegistryLogins;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments and the help of {@code run}. */
@Command(
    name = "run",
    header = "Run a command once, in a new task of a service.",
    customSynopsis = {
      "./apiarist run [-i] [-t] [--node-host HOST] [OPTIONS]",
      "                      [DESTINATION] SERVICE -- COMMAND..."
    },
    description = {
      "The task has the service's image, variables, secrets, networks and role, but gets no requests. Ctrl-C stops it.",
      "Returns the command's exit status, or 125 if there is none. See docs/access.md#a-command-in-a-new-task."
    },
    exitCodeOnExecutionException = 125)
public final class RunCommand implements Callable<Integer> {
  private static final TaskLog.Limits LOG_LIMITS = new TaskLog.Limits(Duration.ofSeconds(30), 3);

  /** The exit status after {@code SIGKILL}. */
  private static final int KILLED = 137;

  /** Only for the help: {@link CommandWords} has all words. */
  @Parameters(index = "0", paramLabel = "SERVICE", description = TaskCommands.SERVICE_HELP)
  String firstWord = "";

  @Mixin CommandWords command = new CommandWords();

  @Option(
      names = {"-i", "--interactive"},
      description = "Connect your terminal or your pipes. Needs the same access as `exec`.")
  boolean isInteractive;

  @Option(
      names = {"-t", "--tty"},
      description = "The same as `-i`, so that Docker's `-it` works.")
  boolean asksForTerminal;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = StackCommands.TimeText.class,
      description = "When to stop the task (default: 12h).")
  Duration timeout = Duration.ofHours(12);

  @Option(
      names = "--no-entrypoint",
      description =
          "Skip the entrypoint, except for a project's `start.sh`. The default with a destination.")
  boolean skipsEntrypoint;

  @Option(
      names = "--with-entrypoint",
      description = "Pass the command to the entrypoint. The default without a destination.")
  boolean usesEntrypoint;

  @Option(names = "--with-registry-auth", description = "Send your registry login to the node.")
  boolean sendsLogin;

  @Mixin NodeAccess nodes = new NodeAccess();
  @Mixin private SwarmOptions swarmOptions = new SwarmOptions();

  @Override
  public Integer call() {
    List<String> words = command.words();
    if (timeout.toSeconds() == 0) {
      throw new CommandException("--timeout must be at least 1s: every task has a time limit");
    }
    if (skipsEntrypoint && usesEntrypoint) {
      throw new CommandException("use either --no-entrypoint or --with-entrypoint");
    }
    if (!hasSession() && !Terminal.isAttached() && hasInput()) {
      throw new CommandException(
          "the command would not get your input. To pass it on, add -i. If the input is not for this command, add </dev/null");
    }
    try (ChosenSwarm chosen = swarmOptions.forService(command.service())) {
      chosen.announce();
      int status = run(chosen, TaskCommands.connect(chosen), words);
      if (status == KILLED) {
        say("the command was killed. The usual cause is the service's memory limit");
      }
      if (System.out.checkError()) {
        throw new CommandException(
            "the command has ended with status %d, but the output is incomplete, because its disk is full or its pipe is closed"
                .formatted(status));
      }
      return status;
    }
  }

  private int run(ChosenSwarm chosen, Swarm swarm, List<String> words) {
    DockerContext docker = chosen.docker();
    ServiceCopy copy = ServiceCopy.of(swarm, chosen.name());
    Optional<List<String>> program = withoutEntrypoint(chosen, copy, words);
    String login = login(chosen, copy.original());
    Spec spec =
        spec(copy, program, words, swarm.now().plus(timeout).truncatedTo(ChronoUnit.SECONDS));
    say("starting %s from %s".formatted(spec.name(), spec.image().brief()));
    TemporaryService temporary = new TemporaryService(swarm, Time.REAL, spec, TaskCommands::say);
    Run run = new Run(temporary, login, Time.REAL, TaskCommands::say);
    try (TaskLog log = printedLog(docker);
        var _ = new ShutdownHook(() -> interrupt(temporary, log))) {
      return hasSession()
          ? run.withSession(task -> enter(open(docker, swarm, task), copy, program, words))
          : run.withLog(log);
    }
  }

  /** Returns all that the task runs; empty if the words go to the entrypoint. */
  private Optional<List<String>> withoutEntrypoint(
      ChosenSwarm chosen, ServiceCopy copy, List<String> words) {
    Entrypoint entrypoint = new Entrypoint(copy.original());
    if (!skipsEntrypoint) {
      if (usesEntrypoint || chosen.destination().isEmpty()) {
        return Optional.empty();
      }
      entrypoint.requireKnown();
    }
    return Optional.of(concat(entrypoint.startScript(), words));
  }

  /** Swarm does not show the service's own login, so a destination on AWS gets a new one. */
  private String login(ChosenSwarm chosen, Spec service) {
    if (sendsLogin) {
      return new RegistryLogins(Map.of()).of(service.image());
    }
    if (chosen.destination().isEmpty() || !service.service().isImageInEcr()) {
      return "";
    }
    try {
      return chosen.destination().get().registry().headerFor(service.image());
    } catch (DependencyException failed) {
      say(
          "warning: the node must have the image, because ECR gives you no login: "
              + failed.getMessage());
      return "";
    }
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static TaskLog printedLog(DockerContext docker) {
    return docker.openLog(LOG_LIMITS, System.out, System.err);
  }

  private static boolean hasInput() {
    try {
      return System.in.available() > 0;
    } catch (IOException closed) {
      return false;
    }
  }

  private boolean hasSession() {
    return isInteractive || asksForTerminal;
  }

  /** The task of a session only waits, so that a console's output stays out of the logs. */
  private Spec spec(
      ServiceCopy copy, Optional<List<String>> program, List<String> words, Instant until) {
    if (hasSession()) {
      return copy.running(List.of("sleep"), List.of(Long.toString(timeout.toSeconds())), until);
    }
    return program.isPresent()
        ? copy.running(program.get(), List.of(), until)
        : copy.running(copy.entrypoint(), words, until);
  }

  private TaskContainer open(DockerContext docker, Swarm swarm, Task task) {
    return nodes.open(
        docker, swarm.node(task.node().orElseThrow()), task.container().orElseThrow());
  }

  private int enter(
      TaskContainer container,
      ServiceCopy copy,
      Optional<List<String>> program,
      List<String> words) {
    return container.exec(
        program.orElseGet(() -> concat(entrypoint(container, copy), words)), Terminal.isAttached());
  }

  /** An entrypoint often turns secrets into variables. */
  private static List<String> entrypoint(TaskContainer container, ServiceCopy copy) {
    if (!copy.entrypoint().isEmpty()) {
      return copy.entrypoint();
    }
    String image = copy.original().image().reference();
    return Json.textsAt(
        Json.parse(container.docker("image", "inspect", "--format={{json .Config}}", image)),
        "Entrypoint");
  }

  /** Prints last, because a full pipe would block it. */
  private static void interrupt(TemporaryService service, TaskLog log) {
    log.close();
    service.remove();
    say("interrupted. The command may have done a part of its work");
  }
}
