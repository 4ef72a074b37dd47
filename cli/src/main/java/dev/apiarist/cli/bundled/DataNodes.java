package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.plan.DataHomes;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.scheduler.Constraint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a service on the node with its data during a deployment, which replaces all constraints.
 *
 * @param constraint where the user wants the service to run
 */
record DataNodes(
    StackState state, Optional<ClusterTemplate> template, String constraint, Settings settings) {
  private static final String ABANDON = "ABANDON_DATA";

  DataPin pinFor(DeployedService service) {
    requireNode(service);
    return service
        .live()
        .filter(it -> DataPin.isNeededBy(it.service()))
        .flatMap(
            live ->
                new DataHomes(state)
                    .of(live).stream().findFirst().map(node -> pin(live.name(), node)))
        .orElse(DataPin.NONE);
  }

  /** Refuses a new constraint that would stop a running task, and let no other one start. */
  private void requireNode(DeployedService service) {
    if (service.runningTasks() == 0 || service.constraints().contains(constraint)) {
      return;
    }
    if (!namesGroup()
        && state.nodes().stream().noneMatch(it -> Constraint.areMet(it, List.of(constraint)))) {
      throw new CommandException(
          "%s would stop, because no node meets %s. Correct the constraint, or first add such a node"
              .formatted(service.live().orElseThrow().name(), constraint));
    }
  }

  /** A group of the cluster may be empty now, and get a node for the waiting task. */
  private boolean namesGroup() {
    Set<String> groups = template.map(ClusterTemplate::groups).orElse(Set.of());
    return Constraint.parseAll(List.of(constraint)).orElse(List.of()).stream()
        .filter(it -> it.isEqual() && it.label().startsWith(LabelKeys.PREFIX))
        .anyMatch(it -> groups.stream().anyMatch(it.value()::equalsIgnoreCase));
  }

  private DataPin pin(String service, Node node) {
    if (!Constraint.areMet(node, List.of(constraint))) {
      String loss =
          "its data behind on %s, which does not meet %s".formatted(node.name(), constraint);
      if (!settings.fromCaller(ABANDON).equals(Optional.of("true"))) {
        throw new CommandException(
            "%s would leave %s. Correct the constraint. To start without the data, run the command with %s=true"
                .formatted(service, loss, ABANDON));
      }
      settings.warn(service + " leaves " + loss);
      return DataPin.NONE;
    }
    if (!node.isSchedulable()) {
      throw new CommandException(
          "%s could not start on %s, which has its data: %s. Try again when the node is back. To give up the data, terminate its instance"
              .formatted(service, node.name(), DataHomes.describeState(node)));
    }
    return DataPin.to(node);
  }
}
