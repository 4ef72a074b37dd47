package dev.apiarist.controller.upgrade;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.removal.GroupReconciler;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.PastIncrease;
import dev.apiarist.pass.Purchases.Purpose;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.util.Map;
import java.util.Optional;

/** The additional capacity of a group for the nodes that replace out-of-date ones. */
record UpgradeCapacity(ClusterClients clients, ClusterState state) {
  /** Returns the desired capacity without the instances that replace others, or have done so. */
  int before(Group group) {
    if (group.role() == Node.Role.MANAGER) {
      return group.min();
    }
    Optional<PastIncrease> increase =
        state.memory().get(PastIncrease.FOR_UPGRADE, group.shortName());
    if (increase.isEmpty()) {
      return group.desired();
    }
    int from = increase.get().from();
    int added = group.desired() - increase.get().to();
    if (added > 0) {
      // The group has also grown for another reason. These nodes stay.
      from += added;
      state
          .memory()
          .put(
              PastIncrease.FOR_UPGRADE,
              group.shortName(),
              new PastIncrease(from, group.desired(), clients.now()));
    }
    // A deployment may have raised the minimum since.
    if (Math.max(from, group.min()) < group.desired()) {
      return Math.max(from, group.min());
    }
    state.memory().forget(PastIncrease.FOR_UPGRADE, group.shortName());
    return group.desired();
  }

  /**
   * Launches the next replacements: one manager, or a tenth of the workers.
   *
   * @param requested the operator's limit for workers; 0 for the default
   */
  void add(Group group, int old, int requested, Purpose purpose) {
    // The maximum and a tenth count all sizes of a group together.
    int pool = state.pool(group).desired();
    int step =
        group.role() == Node.Role.MANAGER ? 1 : requested > 0 ? requested : Math.max(1, pool / 10);
    int room = state.purchases().room(state.pool(group), group, purpose);
    int count = Math.min(room, Math.min(old, step));
    int to = group.desired() + count;
    clients
        .capacity()
        .change(
            group,
            locked -> {
              clients
                  .journalWriter(DecisionKind.UPGRADE)
                  .record(
                      Subject.of(group),
                      Outcome.DONE,
                      "it gets new nodes that replace out-of-date ones",
                      Map.of("from", group.desired(), "to", to, "outOfDate", old));
              state.purchases().buy(locked, count, purpose);
            });
  }

  /** Gives up the additional capacity. Its instances then leave as a surplus. */
  void restore(Group group, int before) {
    state.memory().restart(GroupReconciler.OWN_SURPLUS, group.shortName());
    clients.capacity().change(group, locked -> locked.lowerDesiredCapacity(before));
  }
}
