package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.Purchases;
import dev.apiarist.pass.Purchases.Purpose;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets a group give up the capacity of lost instances, so that the next plan buys it in another
 * pool. If no other pool can take the work, short-lived nodes are better than none. An object
 * serves one pass.
 */
final class HandOver {
  /**
   * The desired capacity that a group had before. It outlasts the join of the other pool's nodes.
   */
  private static final Kind<String> HANDED_OVER =
      Kind.text("HANDED_OVER", Duration.ofMinutes(30), "desired").in("capacity");

  private final ClusterClients clients;
  private final ClusterState state;
  private final ClusterSnapshot snapshot;
  private boolean hasChangedCapacity;

  HandOver(ClusterClients clients, ClusterState state, ClusterSnapshot snapshot) {
    this.clients = clients;
    this.state = state;
    this.snapshot = snapshot;
  }

  boolean hasChangedCapacity() {
    return hasChangedCapacity;
  }

  void giveUp(Group group, int lost, String why) {
    int desired = Math.max(group.min(), group.desired() + group.surplus() - lost);
    if (desired < group.desired() && canHandOver(group.pool())) {
      clients
          .capacity()
          .change(
              group,
              locked -> {
                state
                    .memory()
                    .renew(HANDED_OVER, group.shortName(), Integer.toString(group.desired()));
                record(
                    group,
                    desired,
                    "it shrinks from %d to %d, so that another group gets the work: %s"
                        .formatted(group.desired(), desired, why));
                locked.lowerDesiredCapacity(desired);
              });
    }
  }

  /** Plans would keep waiting for the other pool's next attempt. */
  void undoIfFailed(Group group) {
    Optional<String> before = state.memory().get(HANDED_OVER, group.shortName());
    if (before.isEmpty() || !hasFailed(group)) {
      return;
    }
    Pool pool = state.pool(group);
    Purchases purchases = state.purchases();
    int count =
        Math.min(
            Integer.parseInt(before.get()) - group.desired(),
            purchases.room(pool, group, Purpose.UNDO_HAND_OVER));
    if (count > 0 && purchases.whyNot(pool, group, count, Purpose.UNDO_HAND_OVER).isEmpty()) {
      int desired = group.desired() + count;
      clients
          .capacity()
          .change(
              group,
              locked -> {
                record(
                    group,
                    desired,
                    "it grows from %d to %d again: the launches of another group fail"
                        .formatted(group.desired(), desired));
                purchases.buy(locked, count, Purpose.UNDO_HAND_OVER);
                state.memory().forget(HANDED_OVER, group.shortName());
              });
    }
  }

  private boolean hasFailed(Group group) {
    return snapshot.swarm().tasks().stream().anyMatch(Task::isPending)
        && snapshot.groups().stream()
            .filter(it -> !it.pool().equals(group.pool()) && it.awaitsWorkers())
            .anyMatch(it -> Doubt.find(state.memory(), it.pool(), Doubt.Cause.LAUNCH).isPresent());
  }

  /** Only tasks with reservations make a plan buy the lost capacity again. */
  private boolean canHandOver(String pool) {
    PlanningContext context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    GroupCompatibility fit = new GroupCompatibility(context);
    List<Task> work = workOf(pool, context);
    long movable =
        work.stream()
            .filter(it -> !it.reservation().equals(Resources.NONE))
            .filter(
                task ->
                    fit.compatibleGroups(task.revision()).stream()
                        .anyMatch(it -> !it.pool().equals(pool) && canGrow(it, context)))
            .count();
    return context.capacity.of(pool).scaleUp() && 2 * movable > work.size();
  }

  /** Its lost nodes may be gone already, so pending tasks count too. */
  private List<Task> workOf(String pool, PlanningContext context) {
    Set<NodeId> nodes =
        Pool.named(pool, snapshot.groups()).orElseThrow().members().stream()
            .flatMap(it -> it.node().stream())
            .collect(Collectors.toSet());
    return context.swarm.tasks().stream()
        .filter(it -> it.isDesired() && it.node().map(nodes::contains).orElse(true))
        .filter(task -> context.service(task.service()).filter(it -> !it.isGlobal()).isPresent())
        .toList();
  }

  /** More work follows only when the nodes for the last have joined. */
  private static boolean canGrow(GroupForecast group, PlanningContext context) {
    return context.mayGrow(group)
        && context.pool(group).room(group) > 0
        && context.caution(group).doubt().isEmpty()
        && context.pool(group).facts().sizes().stream().noneMatch(Group::awaitsWorkers);
  }

  private void record(Group group, int desired, String why) {
    clients
        .journalWriter(DecisionKind.CAPACITY)
        .record(
            Subject.of(group), Outcome.DONE, why, Map.of("from", group.desired(), "to", desired));
    hasChangedCapacity = true;
  }
}
