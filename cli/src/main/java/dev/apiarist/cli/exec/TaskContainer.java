package dev.apiarist.cli.exec;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.files.CallerEnvironment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The running container of a task, on any node. {@link NodeAccess} opens it. */
public final class TaskContainer {
  private final NodeEngine engine;
  private final String id;

  TaskContainer(NodeEngine engine, String id) {
    this.engine = engine;
    this.id = id;
  }

  /** Runs {@code docker} for the container's node, and returns its output. It must succeed. */
  public String docker(String... arguments) {
    return engine.run(arguments).required("docker " + arguments[0]);
  }

  /**
   * Runs a command in the container, with the standard streams of this process. A signal ends
   * Docker's client, but not the command, and this method then never returns.
   *
   * @return the exit status of the command, or of the client if that has failed
   */
  public int exec(List<String> command, boolean hasTerminal) {
    List<String> words = new ArrayList<>(engine.docker(hasTerminal));
    words.addAll(List.of("exec", NodeEngine.streams(hasTerminal), "--", id));
    words.addAll(command);
    try {
      Process client = CallerEnvironment.program(words).inheritIO().start();
      try (var _ = new ShutdownHook(client::destroy)) {
        return client.onExit().join().exitValue();
      }
    } catch (IOException impossible) {
      throw new CommandException("cannot run docker: " + impossible.getMessage(), impossible);
    }
  }
}
