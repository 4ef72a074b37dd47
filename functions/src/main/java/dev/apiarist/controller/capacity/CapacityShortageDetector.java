package dev.apiarist.controller.capacity;

import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.PastIncrease;
import dev.apiarist.pass.Shortage;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Detects that AWS has no instances for a group: instances are missing for two minutes and the
 * latest launch failed. Auto Scaling uses this time to try all zones and instance types.
 *
 * <p>The desired capacity that Apiarist added is then lowered again. Capacity that somebody else
 * added stays, but plans do not count on it, so another group can get the nodes.
 *
 * <p>The group gets no more nodes during a backoff of 5, 10, 20 and then 30 minutes. The backoff
 * ends early when its instance types change, and starts again at 5 minutes after 3 hours without a
 * shortage.
 */
public record CapacityShortageDetector(
    AutoScalingGroups groups,
    GroupCapacity capacity,
    InstantSource clock,
    JournalWriter journalWriter) {
  private static final List<Duration> BACKOFF =
      List.of(
          Duration.ofMinutes(5),
          Duration.ofMinutes(10),
          Duration.ofMinutes(20),
          Duration.ofMinutes(30));
  private static final Duration LAUNCH_TIMEOUT = Duration.ofMinutes(2);

  /** The launch may have failed up to one pass before the instance was first seen missing. */
  private static final Duration PASS_INTERVAL = Duration.ofMinutes(1);

  /** Since when a group has had fewer instances than its desired capacity. */
  public static final Kind<Instant> MISSING =
      Kind.since("MISSING", Duration.ofDays(1)).in("capacity");

  /** Returns whether a new shortage was detected. The cluster must then be observed again. */
  boolean detect(ClusterObserver.Observation observation, Guard guard) {
    AtomicBoolean detected = new AtomicBoolean();
    for (Group group : observation.snapshot().groups()) {
      guard.run(Subject.of(group), () -> check(group, observation.memory(), detected));
    }
    return detected.get();
  }

  private void check(Group group, ControllerMemory memory, AtomicBoolean detected) {
    Instant now = clock.instant();
    if (group.instancesInDesiredCapacity() >= group.desired()) {
      memory.forget(MISSING, group.shortName());
      return;
    }
    Instant since = memory.since(MISSING, group.shortName(), now);
    if (Shortage.backOff(group, memory, now).isPresent()) {
      // An earlier invocation may have been killed after it recorded the shortage.
      if (capacityWithoutMissing(group, memory) < group.desired()) {
        capacity.change(group, locked -> lowerDesiredCapacity(locked, memory));
      }
    } else if (!since.plus(LAUNCH_TIMEOUT).isAfter(now)) {
      groups
          .launchFailure(group.name(), since.minus(PASS_INTERVAL))
          .ifPresent(
              failure ->
                  capacity.change(
                      group,
                      locked -> {
                        if (locked.group().instancesInDesiredCapacity()
                            < locked.group().desired()) {
                          backOffUntil(locked.group(), failure, memory);
                          lowerDesiredCapacity(locked, memory);
                          detected.set(true);
                        }
                      }));
    }
  }

  /** Returns the desired capacity without the missing instances that Apiarist requested last. */
  private static int capacityWithoutMissing(Group group, ControllerMemory memory) {
    return memory
        .get(PastIncrease.LAST, group.shortName())
        .filter(increase -> increase.to() == group.desired())
        .map(increase -> Math.max(increase.from(), group.instancesInDesiredCapacity()))
        .map(lowered -> Math.max(lowered, group.min()))
        .orElse(group.desired());
  }

  private void lowerDesiredCapacity(GroupCapacity.LockedGroup locked, ControllerMemory memory) {
    Group group = locked.group();
    int to = capacityWithoutMissing(group, memory);
    if (to < group.desired()) {
      locked.lowerDesiredCapacity(to);
    }
    memory.forget(PastIncrease.LAST, group.shortName());
    memory.forget(MISSING, group.shortName());
  }

  private void backOffUntil(Group group, String why, ControllerMemory memory) {
    int consecutive = Shortage.of(group, memory).map(Shortage::inARow).orElse(0);
    Duration backoff = BACKOFF.get(Math.min(consecutive, BACKOFF.size() - 1));
    Instant until = clock.instant().plus(backoff).truncatedTo(ChronoUnit.SECONDS);
    String name = group.shortName();
    int from = group.desired();
    int to = capacityWithoutMissing(group, memory);
    Map<String, Integer> inputs = Map.of("from", from, "to", to);
    String what = "AWS has no instances for this group: ";
    if (to < from) {
      what += "desired capacity is lowered from %d to %d, next attempt after %s: %s";
      journalWriter.record(
          Subject.of(group), Outcome.FAILED, what.formatted(from, to, until, why), inputs);
    } else {
      what += "planning ignores the missing instances: " + why;
      journalWriter.recordOnce(Subject.of(group), Outcome.FAILED, what, inputs);
    }
    Doubt.raise(
        memory,
        group.pool(),
        Doubt.Cause.LAUNCH,
        "an instance did not launch: " + why,
        clock.instant());
    memory.put(Shortage.KIND, name, new Shortage(until, consecutive + 1, group.instanceTypes()));
  }
}
