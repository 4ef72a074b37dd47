package dev.apiarist.controller.upgrade;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.node.removal.WorkerChooser;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.PastIncrease;
import dev.apiarist.pass.Purchases;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Shrinks pools of workers that are above their maximum. A deployment may have lowered it, or the
 * nodes that a cheaper one was to replace were needed after all.
 *
 * <p>The desired capacity falls with each termination, except for {@link #sizeOfReplacedNode}. So
 * no size is chosen before its nodes can leave, and CloudFormation finds no surplus to wait for.
 */
record PoolMaximum(ClusterClients clients, ClusterState state) {
  /** Since when a pool has been above its maximum while no node came or left, by its name. */
  private static final Kind<Instant> ABOVE_MAXIMUM =
      Kind.since("ABOVE_MAXIMUM", Duration.ofDays(1));

  private static final Duration TIME_TO_CHOOSE = Duration.ofMinutes(5);

  void enforce() {
    for (Pool pool : Pool.of(state.groups())) {
      // A pool with a maximum of 0 is being deleted.
      boolean isAbove =
          pool.role() == Node.Role.WORKER && pool.max() > 0 && pool.desired() > pool.max();
      if (!isAbove || isChanging(pool)) {
        state.memory().forget(ABOVE_MAXIMUM, pool.name());
      }
      if (isAbove && excess(pool) > 0) {
        shrink(pool, excess(pool));
      }
    }
  }

  /** Whether a pool that is above its maximum has found no node that can leave. */
  boolean isStuck(Pool pool) {
    return !isChanging(pool)
        && state.memory().hasLasted(TIME_TO_CHOOSE, ABOVE_MAXIMUM, pool.name());
  }

  private boolean isChanging(Pool pool) {
    return hasReplacement(pool) || !pool.leaving(state.nodes()).isEmpty() || isLaunching(pool);
  }

  /** Nodes that are leaving count as gone. They use up a surplus before the desired capacity. */
  private int excess(Pool pool) {
    int leaving =
        pool.sizes().stream()
            .mapToInt(it -> Math.max(0, it.leaving(state.nodes()).size() - it.surplus()))
            .sum();
    return pool.desired()
        - leaving
        - pool.max()
        - (hasReplacement(pool) || hasReplacedFailingNode(pool) ? Group.REPLACEMENTS : 0);
  }

  private void shrink(Pool pool, int excess) {
    String why = "it shrinks as soon as nodes can leave: its maximum is " + pool.max();
    clients
        .journals()
        .writer(DecisionKind.CAPACITY, Duration.ofDays(1))
        .recordOnce(Subject.of(pool), Outcome.WAITING, why, Map.of());
    for (Group size : pool.sizes()) {
      int unlaunched = size.desired() - Math.max(size.min(), size.instancesInDesiredCapacity());
      if (unlaunched > 0) {
        int desired = size.desired() - Math.min(excess, unlaunched);
        clients.capacity().change(size, locked -> locked.lowerDesiredCapacity(desired));
        return;
      }
    }
    Optional<Group> replaced = sizeOfReplacedNode(pool).filter(_ -> isStuck(pool));
    if (replaced.isPresent()) {
      clients
          .capacity()
          .change(replaced.get(), it -> it.lowerDesiredCapacity(it.group().desired() - 1));
    } else if (!isLaunching(pool) && !state.mustWait(Activity.SURPLUS)) {
      new WorkerChooser(clients).removeAboveMaximum(state, pool, excess);
    }
  }

  /**
   * A replaced node that is still needed becomes a surplus, so that Auto Scaling does not renew it.
   * With one size, that also works after the table was lost.
   */
  private Optional<Group> sizeOfReplacedNode(Pool pool) {
    if (!pool.hasSizes()) {
      return Optional.of(pool.own()).filter(it -> it.desired() == it.max() + Group.REPLACEMENTS);
    }
    return state.nodes().stream()
        .filter(node -> state.memory().has(ClusterObserver.REPLACED, node.id().value()))
        .flatMap(node -> pool.sizes().stream().filter(it -> it.hasInService(node)))
        .filter(it -> it.surplus() == 0 && it.desired() > it.min())
        .findFirst();
  }

  private static boolean isLaunching(Pool pool) {
    return pool.members().stream().anyMatch(Group.Member::isLaunching);
  }

  private boolean hasReplacement(Pool pool) {
    return hasGrownForUpgrade(pool) || isReplacing(pool);
  }

  private boolean hasReplacedFailingNode(Pool pool) {
    return state.nodes().stream()
        .filter(it -> FailingNode.of(it).filter(FailingNode::isReplaced).isPresent())
        .anyMatch(pool::hasInService);
  }

  private boolean hasGrownForUpgrade(Pool pool) {
    return pool.sizes().stream()
        .anyMatch(it -> state.memory().has(PastIncrease.FOR_UPGRADE, it.shortName()));
  }

  private boolean isReplacing(Pool pool) {
    return pool.desired() <= pool.max() + Group.REPLACEMENTS
        && (state.memory().has(Purchases.REPLACEMENT, pool.name())
            || pool.members().stream()
                .flatMap(it -> state.nodeOf(it.instance()).stream())
                .map(it -> it.id().value())
                .filter(it -> state.memory().has(ClusterObserver.REPLACED, it))
                .anyMatch(it -> state.memory().has(ClusterObserver.UNNEEDED, it)));
  }
}
