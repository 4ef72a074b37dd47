package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.change.Backoff;
import dev.apiarist.cluster.change.Caution;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Doubt;
import dev.apiarist.request.LastingRequest;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the purchases that slow a pool down, and gives plans the {@link Caution} of each pool.
 */
record Cautions(ControllerMemory memory, Instant now) {
  private static final Duration FIRST_RETURN_DELAY = Duration.ofHours(1);
  private static final Duration LONGEST_RETURN_DELAY = Duration.ofDays(1);

  /** A pool has bought a node back for tasks that keep failing. */
  private static final Kind<Attempts> IDLE_PURCHASES =
      Attempts.kind("IDLE_PURCHASES", Duration.ofHours(14));

  /** A pool has bought a node for the work of one with a lower priority. */
  private static final Kind<Attempts> RETURNS = Attempts.kind("RETURNS", Duration.ofDays(3));

  /** The node that the last of these was to replace. */
  private static final Kind<String> RETURN_FROM =
      Kind.text("RETURN_FROM", Duration.ofDays(3), "node").in("capacity");

  /** Leaves out the pools that need none. */
  Map<String, Caution> of(List<Group> groups, List<Node> nodes) {
    Map<String, Caution> cautions = new HashMap<>();
    groups.forEach(group -> cautions.computeIfAbsent(group.pool(), pool -> of(pool, nodes)));
    cautions.values().removeIf(Caution.NONE::equals);
    return cautions;
  }

  private Caution of(String pool, List<Node> nodes) {
    Attempts returns = failedReturns(pool, nodes);
    Instant nextReturn =
        returns
            .last()
            .plus(Backoff.after(returns.count(), FIRST_RETURN_DELAY, LONGEST_RETURN_DELAY));
    return new Caution(
        Doubt.about(memory, pool).map(Doubt::describe),
        ShortLives.areRecent(memory, pool, now),
        attempts(IDLE_PURCHASES, pool).count(),
        now.isBefore(nextReturn),
        LastingRequest.find(memory, LastingRequest.ofPool(pool), now)
            .map(it -> "it keeps its nodes, because " + it.describe()));
  }

  /**
   * Tasks that keep failing hold their room only now and then, so plans would buy and remove by
   * turns.
   */
  void notePurchase(CapacityPlan.CapacityIncrease increase, ClusterState state) {
    String pool = increase.group().pool();
    Attempts earlier = attempts(IDLE_PURCHASES, pool);
    if (memory.get(GroupScaleDown.SHRINKING, pool).filter(earlier.last()::isBefore).isEmpty()) {
      return;
    }
    List<Service> services =
        state.services().stream().filter(it -> increase.services().contains(it.name())).toList();
    if (!services.isEmpty()
        && services.stream()
            .allMatch(
                it ->
                    new TaskFailures(it, state.swarm().tasksOf(it.id()), state.usePolicy(), now)
                        .areRepeated())) {
      memory.put(IDLE_PURCHASES, pool, earlier.andOne(now));
    } else {
      memory.forget(IDLE_PURCHASES, pool);
    }
  }

  void noteReturn(CapacityPlan.NodeReplacement replacement, List<Node> nodes) {
    String pool = replacement.by().pool();
    memory.put(RETURNS, pool, failedReturns(pool, nodes).andOne(now));
    memory.renew(RETURN_FROM, pool, replacement.nodes().getFirst().value());
  }

  /** An attempt has succeeded when the old node has left, and the pool is not in doubt. */
  private Attempts failedReturns(String pool, List<Node> nodes) {
    boolean hasSucceeded =
        memory
            .get(RETURN_FROM, pool)
            .filter(old -> nodes.stream().noneMatch(it -> it.id().value().equals(old)))
            .filter(_ -> Doubt.about(memory, pool).isEmpty())
            .isPresent();
    return hasSucceeded ? Attempts.NONE : attempts(RETURNS, pool);
  }

  private Attempts attempts(Kind<Attempts> kind, String pool) {
    return memory.get(kind, pool).orElse(Attempts.NONE);
  }
}
