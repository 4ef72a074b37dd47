package dev.apiarist.cli.exec;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.HostPattern;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.InstantSource;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A mixin with which a command reaches a container. Only the engine of its own node can do so. */
public final class NodeAccess {
  private static final String OPTION = "--node-host";

  static final String USE_PATTERN =
      "add " + OPTION + " 'ssh://USER@{address}'. See docs/access.md#other-nodes";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private Optional<HostPattern> pattern = Optional.empty();

  @Option(
      names = OPTION,
      paramLabel = "HOST",
      description =
          "For nodes without Session Manager: a Docker host or context with {address} or {name},"
              + " such as 'ssh://admin@{address}'.")
  void pattern(String text) {
    try {
      pattern = Optional.of(new HostPattern(OPTION, text));
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
  }

  /**
   * Connects to a node, and checks that the container runs there.
   *
   * @throws CommandException with the user's next step
   */
  public TaskContainer open(DockerContext manager, Node node, String container) {
    try {
      NodeEngine engine = engineOf(node, manager);
      if (!isRunning(container, engine)) {
        throw new CommandException(
            "the task's container does not run on %s\n  -> it may have just ended: try again%s"
                .formatted(node.name(), pattern.isPresent() ? ", or check " + OPTION : ""));
      }
      return new TaskContainer(engine, container);
    } catch (ProgramException failed) {
      throw new CommandException(
          "cannot reach the node %s: %s".formatted(node.name(), failed.getMessage()), failed);
    }
  }

  /** The errors of {@code docker exec} have the status 1, like those of many programs. */
  private static boolean isRunning(String container, NodeEngine engine) {
    Command.Result state =
        engine.run("container", "inspect", "--format={{.State.Running}}", "--", container);
    return !state.error().contains("No such container") && state.required("docker").equals("true");
  }

  private NodeEngine engineOf(Node node, DockerContext manager) {
    if (pattern.isPresent()) {
      return NodeEngine.of("docker", pattern.get().dockerOption(node));
    }
    // An engine can claim any instance, but only managers can bind a node.
    Optional<InstanceId> instance = node.instance().filter(node::isBoundTo);
    Optional<SessionManager> aws = SessionManager.of(manager);
    if (aws.isPresent() && instance.isPresent()) {
      return aws.get().connect(node, instance.get());
    }
    if (Swarm.connect(manager, "", InstantSource.system()).isConnectedTo(node)) {
      return _ -> manager.command();
    }
    return instance
        .filter(_ -> manager.host().startsWith("tcp://"))
        .flatMap(LocalMachine::find)
        .orElseThrow(() -> unreachable(node, instance.isPresent()));
  }

  private static CommandException unreachable(Node node, boolean isOurs) {
    return new CommandException(
        "the task runs on %s, which this Docker context does not reach\n  -> %s%s"
            .formatted(
                node.name(),
                isOurs ? "use the context of ./apiarist connect, or " : "",
                USE_PATTERN));
  }
}
