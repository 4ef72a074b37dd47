package dev.apiarist.controller.health;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.ScheduledEvents;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Asks EC2 for scheduled events once an hour, because it usually announces them days ahead. If it
 * does not answer, the known events stay.
 */
public record ScheduledEventCheck(Instances ec2, JournalWriter.Factory journals) {
  /** The next check is due when this fact expires. */
  private static final Kind<Boolean> EVENTS_CHECKED =
      Kind.present("EVENTS_CHECKED", Duration.ofHours(1));

  public void run(ClusterState state) {
    ControllerMemory memory = state.memory();
    if (memory.has(EVENTS_CHECKED, ControllerMemory.CLUSTER)) {
      return;
    }
    // Before the call, so that one that fails or hangs is not repeated each minute.
    memory.put(EVENTS_CHECKED, ControllerMemory.CLUSTER, true);
    List<InstanceId> instances =
        state.groups().stream()
            .flatMap(group -> group.members().stream())
            .map(Group.Member::instance)
            .toList();
    try {
      new ScheduledEvents(memory).replace(ec2.scheduledEvents(instances));
    } catch (DependencyException failed) {
      journals
          .writer(DecisionKind.CONTROLLER, Duration.ofDays(1))
          .recordOnce(
              Subject.other("scheduled events"),
              Outcome.FAILED,
              "they cannot be read, so AWS may replace an instance without an alarm",
              Map.of("error", failed.reason()));
    }
  }
}
