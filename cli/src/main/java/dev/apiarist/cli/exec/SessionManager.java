package dev.apiarist.cli.exec;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConnectScript;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.program.Command;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SSH through Session Manager to the instances of a cluster on AWS.
 *
 * @param host the name under which ssh reaches any of its managers
 */
record SessionManager(String host, String cluster) {
  private static final Pattern CONTEXT =
      Pattern.compile("ssh://(([a-z0-9-]+)\\.[a-z0-9-]+\\.\\d+\\.apiarist)");

  /** Tells ssh's proxy command the instance. */
  private static final String VARIABLE = "APIARIST_INSTANCE";

  /** Empty unless {@code ./apiarist connect} has made the context for a cluster on AWS. */
  static Optional<SessionManager> of(DockerContext context) {
    return Optional.of(CONTEXT.matcher(context.host()))
        .filter(Matcher::matches)
        .map(it -> new SessionManager(it.group(1), it.group(2)));
  }

  /** Opens the connection that the engine's clients share. */
  NodeEngine connect(Node node, InstanceId instance) {
    Map<String, String> variables = Map.of(VARIABLE, instance.value());
    Command.Result result =
        ConnectScript.run(it -> Command.run(NodeEngine.LIMIT, variables, it), host, "node");
    if (!result.succeeded()) {
      throw new CommandException(
          "cannot reach the node %s (%s)\n%s  -> %s"
              .formatted(
                  node.name(), instance, result.error().indent(2), remedy(result.error(), node)));
    }
    return NodeEngine.of(
        "env", VARIABLE + "=" + instance, "docker", "--host=ssh://" + instance + "." + host);
  }

  private String remedy(String error, Node node) {
    if (error.contains("AccessDenied")) {
      return "ask an administrator for the IAM policy apiarist-%s-%s. See docs/access.md#permissions"
          .formatted(cluster, node.role() == Node.Role.MANAGER ? "deploy" : "exec");
    }
    if (error.contains("Permission denied (")) {
      return "the node refuses the user swarm. Its image needs the package ec2-instance-connect. If an earlier version of Apiarist has set it up: ./apiarist deploy, then ./apiarist upgrade "
          + cluster;
    }
    if (error.contains("TargetNotConnected")) {
      return "if the node has just started, try again. If it has no Systems Manager agent, as on Debian, "
          + NodeAccess.USE_PATTERN;
    }
    return "check your access with ./apiarist connect %1$s, and the node with ./apiarist status %1$s"
        .formatted(cluster);
  }
}
