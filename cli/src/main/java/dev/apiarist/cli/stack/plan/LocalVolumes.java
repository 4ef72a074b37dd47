package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.data.NodeData;
import dev.apiarist.scheduler.Constraint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a service from losing sight of its data. Swarm places each new task anew, and the engine
 * silently creates a local volume that its node lacks.
 */
public record LocalVolumes(StackState state, boolean mayBeEmpty) {
  public static final String FLAG = "--allow-empty-volumes";

  /**
   * Says why a task with this specification could start on a node without its data.
   *
   * @param owner the service that has had the volumes until now
   * @param restarts whether tasks restart even if their nodes meet the new constraints
   */
  Optional<String> risk(Spec next, LiveService owner, boolean restarts) {
    Service service = next.service();
    if (!isGuarded(service) || !DataHomes.hasDataOf(owner.service(), service)) {
      return Optional.empty();
    }
    List<Node> homes = homes().usedBy(owner);
    if (state.find(next.name()).isEmpty() && getsPin(service)) {
      return Optional.empty();
    }
    if (homes.isEmpty()) {
      return DataHomes.pinnedNode(owner.service()).isPresent()
          ? Optional.empty()
          : riskOfStart(service, homes().noted(owner.service()));
    }
    boolean mustLeave = homes.stream().anyMatch(it -> !admits(service, it));
    boolean mayLeave = restarts && !service.isGlobal() && !homes.containsAll(candidates(service));
    if (mustLeave || mayLeave) {
      return Optional.of(describe(service, homes));
    }
    return restarts ? riskOfSwap(next, homes) : Optional.empty();
  }

  /**
   * Says why replicas whose files are named by their slots could change places. Swarm prefers the
   * node with the fewest tasks of the service, which is the old one only if it alone is empty
   * (moby/swarmkit {@code manager/scheduler/scheduler.go}: {@code scheduleTaskGroup}).
   */
  private static Optional<String> riskOfSwap(Spec next, List<Node> homes) {
    Service service = next.service();
    boolean sharesNodes = service.replicas().orElse(0) > homes.size();
    if (homes.size() == 1
        || service.isGlobal()
        || service.localData().stream().noneMatch(it -> it.source().contains(".Task.Slot"))
        || (next.parallelism() == 1 && !sharesNodes)) {
      return Optional.empty();
    }
    String remedy =
        sharesNodes
            ? "Give each replica a service of its own, or a block volume"
            : "Add under deploy: update_config: {parallelism: 1}";
    return Optional.of(
        "its replicas could swap their nodes, and each has its files only on its present one. %s. If the data is not needed, add %s"
            .formatted(remedy, FLAG));
  }

  private boolean getsPin(Service service) {
    return DataPin.isNeededBy(service) && homes().onlyHome(service).isPresent();
  }

  /** Says why a service could miss data that no service of the stack has now. */
  Optional<String> riskOfReturn(Spec next) {
    Service service = next.service();
    return isGuarded(service) && homes().owners(service).isEmpty()
        ? riskOfStart(service, homes().noted(service))
        : Optional.empty();
  }

  /**
   * Swarm forgets the tasks of a stopped or removed service, so any node with a note may be the
   * right one.
   */
  private Optional<String> riskOfStart(Service next, List<Node> noted) {
    List<Node> candidates = candidates(next);
    boolean isSafe =
        noted.stream().anyMatch(it -> admits(next, it))
            && (next.isGlobal() || noted.containsAll(candidates))
            && (candidates.size() <= 1 || !DataPin.isNeededBy(next));
    return noted.isEmpty() || isSafe ? Optional.empty() : Optional.of(describe(next, noted));
  }

  /** A migration is removed after its run, so no task of its own shows where its volume is. */
  Optional<String> riskOfMigration(Spec next) {
    Service service = next.service();
    if (mayBeEmpty || service.isGlobal() || DataHomes.localVolumes(service).isEmpty()) {
      return Optional.empty();
    }
    if (candidates(service).size() > 1) {
      return Optional.of(
          "it has a local volume, and could run on several nodes. Give it a constraint for the node that has the data. If the data is not needed, add "
              + FLAG);
    }
    return riskOfStart(service, homes().of(service));
  }

  private boolean isGuarded(Service service) {
    boolean hasTasks =
        service.replicas().orElse(0) > 0
            || service.mode() == Service.Mode.GLOBAL
            || Workload.isMigration(service);
    return !mayBeEmpty && hasTasks && !service.isScheduled() && NodeData.isWrittenBy(service);
  }

  private DataHomes homes() {
    return new DataHomes(state);
  }

  private static boolean admits(Service service, Node node) {
    return Constraint.areMet(node, service.constraints());
  }

  List<Node> candidates(Service service) {
    return state.nodes().stream().filter(it -> Constraint.mayRun(service, it)).toList();
  }

  String names(List<Node> nodes) {
    return Hostnames.of(state.nodes())
        .in(nodes.stream().map(Node::name).sorted().collect(Collectors.joining(", ")));
  }

  private String describe(Service service, List<Node> homes) {
    String constraint =
        homes.size() == 1
            ? "the constraint " + DataPin.to(homes.getFirst()).constraint()
            : "a constraint that admits only the nodes with its data";
    return "its local data (%s) is on %s, but it could start on another node, without that data. Deploy it with %s. If the data is not needed, add %s. For a cache, add the label %s"
        .formatted(
            service.localData().stream()
                .map(Mount::source)
                .distinct()
                .collect(Collectors.joining(", ")),
            names(homes),
            constraint,
            FLAG,
            Disposable.LABEL);
  }
}
