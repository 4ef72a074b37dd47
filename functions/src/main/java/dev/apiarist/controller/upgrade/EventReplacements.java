package dev.apiarist.controller.upgrade;

import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.ScheduledEvents;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the nodes that an automatic upgrade replaces before their scheduled event. It takes the
 * last window before the event, because AWS may cancel the event. A node with data is left to the
 * operator.
 */
public record EventReplacements(ClusterClients clients, ClusterState state) {
  /** A window that opens later than this before the event is too late. */
  private static final Duration TIME_TO_REPLACE = Duration.ofHours(1);

  /** How long before its event a node is replaced if its group has no windows. */
  private static final Duration WITHOUT_WINDOWS = Duration.ofDays(1);

  /** Windows repeat each week, so two of them come before an event that is further away. */
  private static final Duration HORIZON = Duration.ofDays(15);

  /** Whether an automatic upgrade is going to try to replace a node before its event. */
  public boolean isPlanned(Group group, Group.Member member, ScheduledEvent event) {
    return state.gate().settings().autoUpgrade() && chances(group, event) > 0 && mayReplace(member);
  }

  /**
   * Returns the events whose nodes count as out of date now. That begins when the last window but
   * one has ended, so that the upgrade can start as the last one opens.
   */
  Map<InstanceId, ScheduledEvent> due() {
    if (!state.gate().settings().autoUpgrade()) {
      return Map.of();
    }
    Map<InstanceId, ScheduledEvent> events = new ScheduledEvents(state.memory()).all();
    Map<InstanceId, ScheduledEvent> due = new HashMap<>();
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        ScheduledEvent event = events.get(member.instance());
        if (event != null && isDue(group, event) && mayReplace(member)) {
          due.put(member.instance(), event);
        }
      }
    }
    return due;
  }

  private boolean isDue(Group group, ScheduledEvent event) {
    long chances = chances(group, event);
    // If the last window ends after a successor was launched, this node is still the one to leave.
    return chances == 1
        || (chances == 0 && group.desired() > new UpgradeCapacity(clients, state).before(group));
  }

  /** Counts the windows before the event in which an upgrade can begin, up to two. */
  private long chances(Group group, ScheduledEvent event) {
    Instant now = clients.now();
    CapacitySettings settings = state.gate().settings();
    List<Schedule> windows = settings.of(group.pool()).windows();
    if (windows.isEmpty()) {
      return now.plus(WITHOUT_WINDOWS).isBefore(event.notBefore()) ? 2 : 1;
    }
    Instant latest = event.notBefore().minus(TIME_TO_REPLACE);
    Instant end = latest.isAfter(now.plus(HORIZON)) ? now.plus(HORIZON) : latest;
    Stream<Instant> starts =
        windows.stream()
            .flatMap(it -> Stream.iterate(it.nextStart(now), end::isAfter, it::nextStart));
    Duration lead = settings.use().scaled(Gate.TIME_TO_JOIN);
    return Stream.concat(Stream.of(now), starts)
        .distinct()
        .map(at -> new Gate(Optional.empty(), settings, at))
        .filter(gate -> gate.whyWait(List.of(group.pool()), lead).isEmpty())
        .limit(2)
        .count();
  }

  /** An instance without a node is left alone, because nothing is known about its data. */
  private boolean mayReplace(Group.Member member) {
    if (member.isTerminating()) {
      return true;
    }
    return member.countsInDesiredCapacity()
        && state.nodeOf(member.instance()).stream()
            .map(
                it ->
                    NodeFaults.rules(state, clients.now())
                        .reasonsToStay(it, RemovalPurpose.UPGRADE))
            .anyMatch(reasons -> reasons.stream().noneMatch(it -> it.kind() == Blocker.Kind.DATA));
  }
}
