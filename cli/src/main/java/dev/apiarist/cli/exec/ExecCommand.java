package dev.apiarist.cli.exec;

import static dev.apiarist.cli.exec.TaskCommands.say;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.ContextOptions;
import dev.apiarist.cli.stack.engine.DockerContext;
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
      "                       SERVICE[.SLOT] -- COMMAND..."
    },
    description = {
      "Like `docker exec`, for any node in the swarm of your Docker context."
          + " The exit status is the command's, or 125 if Apiarist has not seen its end.",
      "See docs/access.md#a-command-in-a-running-task."
    },
    exitCodeOnExecutionException = 125)
public final class ExecCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "SERVICE[.SLOT]",
      description = "A service, or one of its tasks, such as `shop_web.2`.")
  private String target = "";

  @Mixin private CommandWords command = new CommandWords();
  @Mixin private NodeAccess nodes = new NodeAccess();
  @Mixin private ContextOptions context = new ContextOptions();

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
    try (DockerContext manager = context.open()) {
      RunningTask task = RunningTask.find(TaskCommands.connect(manager), target);
      say(
          "using %s on %s, in the Docker context %s"
              .formatted(task.name(), task.node().name(), manager.name()));
      return nodes.open(manager, task.node(), task.container());
    }
  }
}
