package dev.apiarist.cli.exec;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.files.CallerEnvironment;
import dev.apiarist.json.Json;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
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
   * @throws CommandException if the output may be incomplete
   */
  public int exec(List<String> words, boolean hasTerminal) {
    return hasTerminal ? withTerminal(new DirectCommand(words)) : withPipes(piped(words));
  }

  private int withTerminal(DirectCommand command) {
    Process client = start(command.arguments(id), true);
    try (var _ = new ShutdownHook(client::destroy)) {
      return client.onExit().join().exitValue();
    }
  }

  /** Avoids {@code System.out}, which hides a full disk. */
  private int withPipes(PipedCommand command) {
    Process client = start(command.arguments(id), false);
    try (var _ = new ShutdownHook(client::destroy)) {
      return command.finish(client, new FileOutputStream(FileDescriptor.out));
    } catch (IOException failed) {
      client.destroy();
      throw new CommandException(
          "cannot write the command's output: " + failed.getMessage(), failed);
    }
  }

  private PipedCommand piped(List<String> words) {
    boolean looksLikeAnOption = words.getFirst().startsWith("-");
    return !looksLikeAnOption && hasShell() && hasOnlyShellVariables()
        ? new MarkedCommand(words, new EndMarker())
        : new DirectCommand(words);
  }

  private boolean hasShell() {
    return engine.run("exec", "--", id, "sh", "-c", "printf ''").succeeded();
  }

  /** Debian's shell would hide a variable such as {@code discovery.type} from the command. */
  private boolean hasOnlyShellVariables() {
    String config = docker("container", "inspect", "--format={{json .Config}}", "--", id);
    return Json.textsAt(Json.parse(config), "Env").stream()
        .allMatch(it -> it.split("=", 2)[0].matches("[A-Za-z_]\\w*"));
  }

  private Process start(List<String> arguments, boolean hasTerminal) {
    List<String> words = new ArrayList<>(engine.docker(hasTerminal));
    words.addAll(List.of("exec", NodeEngine.streams(hasTerminal)));
    words.addAll(arguments);
    try {
      return CallerEnvironment.program(words)
          .inheritIO()
          .redirectOutput(hasTerminal ? Redirect.INHERIT : Redirect.PIPE)
          .start();
    } catch (IOException impossible) {
      throw new CommandException("cannot run docker: " + impossible.getMessage(), impossible);
    }
  }
}
