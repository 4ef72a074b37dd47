package dev.apiarist.cli.exec;

import static dev.apiarist.cli.exec.TaskCommands.say;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.ChosenSwarm;
import dev.apiarist.cli.destination.SwarmOptions;
import dev.apiarist.cli.stack.ShutdownHook;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command in a running task, on any node. */
@Command(
    name = "exec",
    header = "Run a command or a shell in a running task.",
    customSynopsis = {
      "./apiarist exec [-i] [-t] [-T] [--node-host HOST] [OPTIONS]",
      "                       [DESTINATION] SERVICE[.SLOT] -- COMMAND..."
    },
    description = {
      "Like `docker exec`, for any node of the swarm."
          + " The exit status is the command's, or 125 if Apiarist has not seen its end.",
      "See docs/access.md#a-command-in-a-running-task."
    },
    exitCodeOnExecutionException = 125)
public final class ExecCommand implements Callable<Integer> {
  /** Only for the help: {@link CommandWords} has all words. */
  @Parameters(
      index = "0",
      paramLabel = "SERVICE[.SLOT]",
      description = TaskCommands.SERVICE_HELP + " `web.2` is one of its tasks.")
  String firstWord = "";

  @Mixin private CommandWords command = new CommandWords();
  @Mixin private NodeAccess nodes = new NodeAccess();
  @Mixin private SwarmOptions swarm = new SwarmOptions();

  @Option(
      names = {"-T", "--no-tty"},
      description = "Give the command no terminal, even if your input and output are one.")
  private boolean refusesTerminal;

  @Option(
      names = {"-i", "--interactive"},
      description = "No effect: the command always gets your input.")
  boolean isInteractive;

  /** A terminal would corrupt redirected output. */
  @Option(
      names = {"-t", "--tty"},
      description = "No effect: the command gets a terminal if your input and output are one.")
  boolean asksForTerminal;

  @Override
  public Integer call() {
    List<String> words = command.words();
    TaskContainer container = open();
    try (var _ =
        new ShutdownHook(() -> say("interrupted. The command may still run in the task"))) {
      return container.exec(words, !refusesTerminal && Terminal.isAttached());
    }
  }

  private TaskContainer open() {
    try (ChosenSwarm chosen = swarm.forService(command.service())) {
      RunningTask task = RunningTask.find(TaskCommands.connect(chosen), chosen.name());
      say("using %s on %s, in %s".formatted(task.name(), task.node().name(), chosen.place()));
      return nodes.open(chosen.docker(), task.node(), task.container());
    }
  }
}
