package dev.apiarist.pass;

import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.pass.GroupCapacity.LockedGroup;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.LeaseKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether a group may grow, and raises its desired capacity ("buys" nodes). No other class
 * does.
 *
 * <p>A caller asks {@link #whyNot}, and then calls {@link #buy}. Each {@link Purpose} is exempt
 * from some {@link Limit}s. Plans get the same facts in their snapshot, so that they choose a group
 * that may grow.
 *
 * <p>A parameter {@code size} is the Auto Scaling group that would launch the nodes: see {@link
 * Pool}.
 */
public record Purchases(ClusterClients clients, ControllerMemory memory) {
  /** Marks a pool that got a node in place of an expensive or failing node within the last hour. */
  public static final Kind<Boolean> REPLACEMENT =
      Kind.present("REPLACEMENT", Duration.ofHours(1)).in("unneeded");

  /** Marks a pool that got a node in place of a failing node within the last hour. */
  private static final Kind<Boolean> REPAIR_PURCHASE =
      Kind.present("REPAIR_PURCHASE", REPLACEMENT.lifetime()).in("unneeded");

  /** What can keep a group from growing, in the order of the checks. */
  public enum Limit {
    /** The pool's {@code max}. An exempt purpose may exceed it by {@link Group#REPLACEMENTS}. */
    MAXIMUM,
    /** The pool's cost ceiling, {@code maxDollarsPerMonth}. */
    CEILING,
    /** The pool got a replacement within the last hour: see {@link #recentReplacement}. */
    RECENT_REPLACEMENT,
    /** AWS recently had no instances for the group, so Apiarist backs off. */
    SHORTAGE,
    /** Launches are suspended, or an instance refresh is running. */
    SUSPENSION,
    /** Several instances in a row have failed to join. */
    COOL_DOWN
  }

  /** What the nodes are for. */
  public enum Purpose {
    /** Pending tasks, headroom, a relief or a takeover. */
    WORK,
    /** An alarm, an alert or a call of the API. */
    REQUEST,
    /** A cheaper node, or a node of the preferred group. */
    SAVING,
    /** A node in place of one that fails its tasks. */
    REPAIR,
    /**
     * An upgrade that an operator has started. It ignores the cool-down, because the operator may
     * have fixed the failed joins, for example by rolling back the image.
     */
    UPGRADE,
    /** An upgrade that Apiarist has started by itself. */
    AUTOMATIC_UPGRADE,
    /** A group gets back the capacity that it gave up for another group. */
    UNDO_HAND_OVER;

    /**
     * Returns the limits that do not apply. A replacement may exceed the maximum and the ceiling,
     * because the old node leaves afterwards.
     */
    private Set<Limit> ignoredLimits() {
      return switch (this) {
        case SAVING, REPAIR -> Set.of(Limit.MAXIMUM, Limit.CEILING);
        case WORK -> Set.of(Limit.RECENT_REPLACEMENT);
        case REQUEST -> Set.of(Limit.RECENT_REPLACEMENT, Limit.SHORTAGE);
        case UNDO_HAND_OVER -> Set.of(Limit.RECENT_REPLACEMENT, Limit.CEILING);
        case AUTOMATIC_UPGRADE -> Set.of(Limit.RECENT_REPLACEMENT, Limit.MAXIMUM, Limit.CEILING);
        case UPGRADE ->
            Set.of(Limit.RECENT_REPLACEMENT, Limit.MAXIMUM, Limit.CEILING, Limit.COOL_DOWN);
      };
    }

    /** Checks a limit, unless this purpose is exempt from it. */
    private Optional<Refusal> check(Limit limit, Supplier<Optional<Refusal>> refusal) {
      return isSubjectTo(limit) ? refusal.get() : Optional.empty();
    }

    private boolean isSubjectTo(Limit limit) {
      return !ignoredLimits().contains(limit);
    }
  }

  /**
   * Why a group does not grow.
   *
   * @param until the end of a backoff or a cool-down
   */
  public record Refusal(Limit limit, String why, Optional<Instant> until) {
    private Refusal(Limit limit, String why) {
      this(limit, why, Optional.empty());
    }
  }

  /** Returns how many more nodes of a size the maximum and the ceiling allow. */
  public int room(Pool pool, Group size, Purpose purpose) {
    return Math.min(roomBelowMaximum(pool, purpose), roomBelowCeiling(pool, size, purpose));
  }

  /** Whether the maximum or the ceiling allows a pool no further node for work. */
  public boolean isFull(Pool pool) {
    return room(pool, pool.own(), Purpose.WORK) == 0;
  }

  /** Returns why a pool may not get {@code count} more nodes of a size now; empty if it may. */
  public Optional<Refusal> whyNot(Pool pool, Group size, int count, Purpose purpose) {
    return whyNoRoom(pool, size, count, purpose)
        .or(() -> recentReplacement(pool.name(), purpose))
        .or(() -> purpose.check(Limit.SHORTAGE, () -> shortage(size)))
        .or(() -> purpose.check(Limit.SUSPENSION, () -> suspension(size)))
        .or(() -> purpose.check(Limit.COOL_DOWN, () -> coolDown(size)));
  }

  /**
   * Raises the desired capacity by {@code count}. First ask {@link #whyNot}, and write the journal.
   * The purchase is stored before the change, so that a killed controller does not buy twice.
   */
  public void buy(LockedGroup locked, int count, Purpose purpose) {
    Group group = locked.group();
    PastIncrease increase =
        new PastIncrease(group.desired(), group.desired() + count, clients.now());
    if (purpose == Purpose.SAVING || purpose == Purpose.REPAIR) {
      memory.renew(REPLACEMENT, group.pool(), true);
    }
    if (purpose == Purpose.REPAIR) {
      memory.put(REPAIR_PURCHASE, group.pool(), true);
    }
    // If AWS then has no instances, Apiarist undoes only an increase that is stored here.
    if (purpose != Purpose.REQUEST && purpose != Purpose.UNDO_HAND_OVER) {
      memory.put(PastIncrease.LAST, group.shortName(), increase);
    }
    if (purpose == Purpose.UPGRADE || purpose == Purpose.AUTOMATIC_UPGRADE) {
      memory.put(PastIncrease.FOR_UPGRADE, group.shortName(), increase);
    }
    locked.setDesiredCapacity(increase.to());
  }

  /** Returns why {@code count} more nodes exceed the maximum or the ceiling; empty if they fit. */
  public Optional<Refusal> whyNoRoom(Pool pool, Group size, int count, Purpose purpose) {
    if (count > roomBelowMaximum(pool, purpose)) {
      return Optional.of(new Refusal(Limit.MAXIMUM, "its maximum is " + pool.max()));
    }
    if (count > roomBelowCeiling(pool, size, purpose)) {
      String why = StoredPrice.ceiling(pool, memory).whyNoRoom(size, Group::desired);
      return Optional.of(new Refusal(Limit.CEILING, why));
    }
    return Optional.empty();
  }

  private static int roomBelowMaximum(Pool pool, Purpose purpose) {
    int beyond = purpose.isSubjectTo(Limit.MAXIMUM) ? 0 : Group.REPLACEMENTS;
    return Math.max(0, pool.max() + beyond - pool.desired());
  }

  private int roomBelowCeiling(Pool pool, Group size, Purpose purpose) {
    return purpose.isSubjectTo(Limit.CEILING)
        ? StoredPrice.ceiling(pool, memory).room(size, Group::desired)
        : Integer.MAX_VALUE;
  }

  /**
   * Refuses a second replacement within an hour. A saving waits after a saving or a repair. A
   * repair waits only after another repair.
   */
  public Optional<Refusal> recentReplacement(String pool, Purpose purpose) {
    Kind<Boolean> earlier = purpose == Purpose.REPAIR ? REPAIR_PURCHASE : REPLACEMENT;
    if (purpose.isSubjectTo(Limit.RECENT_REPLACEMENT) && memory.has(earlier, pool)) {
      return Optional.of(
          new Refusal(Limit.RECENT_REPLACEMENT, "it got a replacement within the last hour"));
    }
    return Optional.empty();
  }

  private Optional<Refusal> shortage(Group size) {
    String why = "AWS has no instances for group " + size.shortName();
    return Shortage.backOff(size, memory, clients.now())
        .map(until -> new Refusal(Limit.SHORTAGE, why, Optional.of(until)));
  }

  private Optional<Refusal> suspension(Group size) {
    return GroupCapacity.suspension(clients.groups(), size, "Launch")
        .map(why -> new Refusal(Limit.SUSPENSION, why));
  }

  private Optional<Refusal> coolDown(Group size) {
    return coolsDownUntil(size)
        .map(
            until ->
                new Refusal(
                    Limit.COOL_DOWN, "it cools down after failed joins", Optional.of(until)));
  }

  /** Returns the end of a group's {@link Limit#COOL_DOWN}. */
  public Optional<Instant> coolsDownUntil(Group size) {
    return clients.leases().claimedUntil(LeaseKeys.coolDown(size.name()), clients.now());
  }
}
