package dev.apiarist.pass;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Changes the desired capacity of groups, for the controller and for requests. Nothing else changes
 * it. New nodes come only through {@link Purchases}.
 *
 * <p>Each change locks the pool of the group and reads the group under the lock. Changes that
 * remove nodes also take a lock for the whole cluster, always before the group's lock, so that two
 * removals cannot rely on the same free resources.
 *
 * <p>The controller never waits for a lock, because its next pass plans again. A request waits for
 * up to 3 seconds.
 *
 * <p>Auto Scaling may answer a read with the state before the last change. So each change is noted
 * for some seconds, and a read that contradicts the note is not used: the controller waits for its
 * next pass, and a request reads again.
 */
public record GroupCapacity(AutoScalingGroups groups, MutualExclusion exclusion) {
  private static final String REMOVALS = "#removals";

  /** Why a read that contradicts the last change is not used. */
  public static final String LAGGING = "Auto Scaling does not show the last change yet";

  /**
   * Waiting does not help: a refresh replaces no instance that is protected from scale-in, and by
   * default fails after an hour
   * (https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_RefreshPreferences.html).
   */
  private static final String REFRESHING =
      "an instance refresh is in progress. Cancel it, and use ./apiarist upgrade to replace nodes."
          + " To cancel it, run aws autoscaling cancel-instance-refresh --auto-scaling-group-name ";

  private static final Duration FIRST_PAUSE = Duration.ofMillis(350);

  /** How old the state in an answer of Auto Scaling is assumed to be at most. */
  public static final Duration LONGEST_LAG = Duration.ofSeconds(5);

  /** The desired capacity that an Auto Scaling group was just given. */
  private static final Kind<String> DESIRED =
      Kind.text("DESIRED", LONGEST_LAG, "desired").in("capacity");

  /** The desired capacity that Apiarist last gave a group. A higher one is somebody else's. */
  public static final Kind<Integer> LAST_WRITTEN =
      Kind.<Integer>of(
              "LAST_DESIRED",
              Duration.ofDays(365),
              tree -> (int) Json.longAt(tree, 0, "desired"),
              desired -> Map.of("desired", desired))
          .in("capacity");

  public GroupCapacity(ClusterClients clients) {
    this(clients, (lock, failed) -> {});
  }

  /** Passes failures to release a lock to {@code notReleased}. */
  public GroupCapacity(
      ClusterClients clients, BiConsumer<String, DependencyException> notReleased) {
    this(
        clients.groups(),
        new MutualExclusion(clients.leases(), clients.locks(), clients.clock(), notReleased));
  }

  /** Why a group cannot change now; the process is {@code Launch} or {@code Terminate}. */
  public static Optional<String> suspension(AutoScalingGroups groups, Group group, String process) {
    if (group.suspendedProcesses().contains(process)) {
      return Optional.of("its process " + process + " is suspended");
    }
    return groups.refreshInProgress(group.name())
        ? Optional.of(REFRESHING + group.name())
        : Optional.empty();
  }

  /** All sizes of a pool, for a request. */
  public final class LockedPool {
    private Pool pool;
    private List<LockedGroup> sizes;
    private final MutualExclusion.LockHandle lock;

    private LockedPool(Pool pool, MutualExclusion.LockHandle lock) {
      this.pool = pool;
      this.sizes = pool.sizes().stream().map(LockedGroup::new).toList();
      this.lock = lock;
    }

    /** Returns the pool's lock. Its note describes earlier changes. */
    public MutualExclusion.LockHandle lock() {
      return lock;
    }

    public Pool pool() {
      return pool;
    }

    /** Reads the pool again, for example after a failed call. */
    public Pool read() {
      pool =
          new Pool(
              pool.name(), requireCurrent(() -> pool.sizes().stream().map(this::read).toList()));
      sizes = pool.sizes().stream().map(LockedGroup::new).toList();
      return pool;
    }

    private Group read(Group size) {
      return groups
          .group(size.name())
          .orElseThrow(
              () -> new DependencyException(ErrorCode.NOT_FOUND, "the group does not exist"));
    }

    /** Returns the group of the pool's own instance type. */
    public LockedGroup own() {
      return sizes.getFirst();
    }

    public void remove(InstanceId member) {
      sizes.stream()
          .filter(it -> it.group.member(member).isPresent())
          .findFirst()
          .orElseThrow()
          .remove(member);
    }
  }

  /** One Auto Scaling group, while its pool is locked. */
  public final class LockedGroup {
    private final Group group;
    private int written;
    private int removedSurplus;

    private LockedGroup(Group group) {
      this.group = group;
      this.written = group.desired();
    }

    public Group group() {
      return group;
    }

    /** A request may have changed another size since the pass began. */
    public Pool readPool() {
      if (!group.hasSizes()) {
        return new Pool(group.pool(), List.of(group));
      }
      return Pool.named(group.pool(), groups.groups()).orElseThrow();
    }

    /** Never raises it. */
    public void lowerDesiredCapacity(int desired) {
      setDesiredCapacity(Math.min(desired, written));
    }

    /** Includes up to so many surplus instances in the desired capacity, which launches nothing. */
    public void keepSurplus(int count) {
      setDesiredCapacity(group.desired() + Math.min(count, group.surplus()));
    }

    void setDesiredCapacity(int desired) {
      groups.setDesiredCapacity(group.name(), desired);
      note(desired, "");
    }

    public void remove(InstanceId instance) {
      groups.terminateAndDecrement(instance);
      note(written - 1, " " + instance);
    }

    /** Instances beyond the desired capacity are already subtracted from it. */
    public void removeSurplusFirst(InstanceId instance) {
      if (removedSurplus < group.surplus()) {
        groups.terminate(instance);
        removedSurplus++;
        note(written, " " + instance);
      } else {
        remove(instance);
      }
    }

    /** The note has the desired capacity, followed by the instance that was just terminated. */
    private void note(int desired, String terminated) {
      written = desired;
      try {
        exclusion.memory().renew(DESIRED, group.name().value(), desired + terminated);
        exclusion.memory().renew(LAST_WRITTEN, group.shortName(), desired);
      } catch (DependencyException failed) {
        // The change has happened, and the caller must report it.
        exclusion
            .notReleased()
            .accept("the capacity of " + group.name() + " was not noted", failed);
      }
    }
  }

  /** Does nothing if the group is locked or its desired capacity has changed since the plan. */
  public void change(Group seen, Consumer<LockedGroup> change) {
    exclusion.tryRun(
        seen.pool(),
        _ ->
            groups
                .group(seen.name())
                .filter(now -> now.desired() == seen.desired() && areCurrent(List.of(now)))
                .ifPresent(now -> change.accept(new LockedGroup(now))));
  }

  /** Performs a planned change that removes nodes. Otherwise like {@link #change}. */
  public void remove(Group seen, Consumer<LockedGroup> removal) {
    exclusion.tryRun(REMOVALS, ignored -> change(seen, removal));
  }

  /**
   * Performs a change that a client requested.
   *
   * @param pool the name of a group of workers in {@code apiarist.yaml}
   * @param removal whether the change may remove nodes
   * @return the result of the change; empty when there is no such group
   * @throws DependencyException {@link ErrorCode#BUSY} when another function keeps the lock
   */
  public <T> Optional<T> request(String pool, boolean removal, Function<LockedPool, T> change) {
    return removal
        ? exclusion.run(REMOVALS, "removing nodes", _ -> request(pool, false, change))
        : exclusion.run(
            pool,
            "changing group " + pool,
            lock ->
                Optional.of(requireCurrent(() -> workerGroups(pool)))
                    .filter(sizes -> !sizes.isEmpty())
                    .map(sizes -> change.apply(new LockedPool(new Pool(pool, sizes), lock))));
  }

  /** Whether groups that were just read show the last change. */
  public static boolean areCurrent(List<Group> read, ControllerMemory memory) {
    return read.stream()
        .allMatch(
            group ->
                memory.get(DESIRED, group.name().value()).stream()
                    .allMatch(note -> shows(group, List.of(note.split(" ", -1)))));
  }

  private static boolean shows(Group group, List<String> note) {
    return note.getFirst().equals(String.valueOf(group.desired()))
        && group.members().stream()
            .noneMatch(it -> it.countsInDesiredCapacity() && note.contains(it.instance().value()));
  }

  private boolean areCurrent(List<Group> read) {
    return areCurrent(read, exclusion.memory());
  }

  /** Reads groups until they show the last change. The pauses outlast the note of that change. */
  private List<Group> requireCurrent(Supplier<List<Group>> read) {
    for (Duration pause = FIRST_PAUSE; ; pause = pause.multipliedBy(2)) {
      List<Group> found = read.get();
      if (areCurrent(found)) {
        return found;
      }
      if (pause.compareTo(LONGEST_LAG) > 0) {
        throw new DependencyException(ErrorCode.BUSY, LAGGING);
      }
      exclusion.locks().pause(pause);
    }
  }

  private List<Group> workerGroups(String pool) {
    return groups.groups().stream()
        .filter(it -> it.role() == Node.Role.WORKER && it.pool().equals(pool))
        .toList();
  }
}
