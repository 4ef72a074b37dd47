package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.data.NodeData;
import dev.apiarist.scheduler.Constraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the {@link DataPin} that a deployment or a rollback writes with a specification. */
record DataPins(Situation situation) {
  /** What the user can do about data whose node is gone. */
  static final String WAYS_OUT =
      "Get the files back: docs/runbook.md#files-from-a-kept-disk. Or add %s to start without them"
          .formatted(LocalVolumes.FLAG);

  /**
   * Returns the specification with the pin to write. The merger keeps a present pin.
   *
   * @param wanted has no pin
   * @param mayAdd whether a new constraint restarts no task that would keep running otherwise
   */
  Spec place(Spec wanted, boolean mayAdd) {
    Service next = situation.complete(wanted).service();
    if (Workload.isMigration(next)) {
      return besideItsData(wanted, next);
    }
    if (!DataPin.isNeededBy(next)) {
      return wanted;
    }
    if (DataHomes.pinnedNode(next).isPresent()) {
      return mayStartEmpty(next) && !canRunOnPinnedNode(next) ? wanted.with(DataPin.NONE) : wanted;
    }
    if (!mayAdd) {
      return wanted;
    }
    return home(next).map(DataPin::to).or(() -> lostPin(next)).map(wanted::with).orElse(wanted);
  }

  /** A renamed service inherits the pin to a node that is gone, or it would start empty. */
  private Optional<DataPin> lostPin(Service next) {
    return new DataHomes(situation.state())
        .owners(next).stream()
            .map(LiveService::service)
            .filter(it -> hasLostNode(it) && !mayStartEmpty(it))
            .flatMap(it -> DataPin.of(it).stream())
            .findFirst();
  }

  /** A migration gets no label, because the controller would lift that pin and so run it again. */
  private Spec besideItsData(Spec migration, Service service) {
    Optional<Node> home = service.isGlobal() ? Optional.empty() : home(service);
    if (home.isEmpty()) {
      return migration;
    }
    List<String> constraints = new ArrayList<>(service.constraints());
    constraints.add(DataPin.to(home.get()).constraint());
    return migration.withConstraints(constraints.stream().distinct().toList());
  }

  private Optional<Node> home(Service next) {
    return new DataHomes(situation.state())
        .onlyHome(next)
        .filter(it -> it.isSchedulable() || !mayStartEmpty(next));
  }

  /**
   * Whether an unchanged service is written all the same, to start without its data. Its node must
   * have left the swarm, because the flag may be meant for another service.
   */
  boolean givesUpData(LiveService live) {
    return hasLostNode(live.service()) && mayStartEmpty(live.service());
  }

  /** Whether {@link #obstacle} refuses a service with the {@link #WAYS_OUT} for its own pin. */
  boolean waitsForLostNode(Service next) {
    return hasLostNode(next) && next.replicas().orElse(0) > 0;
  }

  private boolean hasLostNode(Service service) {
    return DataHomes.pinnedNode(service).isPresent() && pinnedNode(service).isEmpty();
  }

  /** Says why a new task could not start on the node of its pin, or of a pin that it drops. */
  Optional<String> obstacle(Service next, boolean needsNewTask) {
    Optional<NodeId> id = DataHomes.pinnedNode(next);
    if (id.isEmpty()) {
      return NodeData.isWrittenBy(next)
          ? lostPin(next).flatMap(DataPin::node).map(DataPins::describeLoss)
          : Optional.empty();
    }
    Optional<Node> node = pinnedNode(next);
    if (next.isScheduled()
        && node.filter(it -> !Constraint.areMet(it, next.constraints())).isPresent()) {
      return Optional.of(
          "its data is on %s, which its constraints exclude. To run without the data, add %s"
              .formatted(situation.volumes().names(List.of(node.get())), LocalVolumes.FLAG));
    }
    if (waitsForLostNode(next)) {
      return id.map(DataPins::describeLoss);
    }
    if (next.replicas().orElse(0) == 0 || node.orElseThrow().isSchedulable() || !needsNewTask) {
      return Optional.empty();
    }
    return Optional.of(
        "it could not start on %s, which has its data: %s. Deploy again when the node is back. Or add %s to start without the data"
            .formatted(
                situation.volumes().names(List.of(node.get())),
                DataHomes.describeState(node.get()),
                LocalVolumes.FLAG));
  }

  private static String describeLoss(NodeId node) {
    return "its data was on the node %s, which is gone. %s".formatted(node, WAYS_OUT);
  }

  private boolean mayStartEmpty(Service service) {
    return situation.allowsEmptyVolumes()
        || (DataPin.startsEmptyWithoutNode(service) && hasLostNode(service));
  }

  private boolean canRunOnPinnedNode(Service next) {
    return pinnedNode(next)
        .filter(it -> it.isSchedulable() && Constraint.areMet(it, next.constraints()))
        .isPresent();
  }

  private Optional<Node> pinnedNode(Service service) {
    return DataPin.of(service).flatMap(it -> it.nodeAmong(situation.state().nodes()));
  }
}
