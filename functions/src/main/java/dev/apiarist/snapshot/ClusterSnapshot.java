package dev.apiarist.snapshot;

import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.settings.CapacitySettings;
import java.time.Instant;
import java.util.List;

/** The state of a swarm and its Auto Scaling groups at one moment. */
public record ClusterSnapshot(
    Instant takenAt,
    SwarmState swarm,
    List<Group> groups,
    CapacitySettings capacity,
    ScalingRestrictions restrictions,
    Usage usage) {
  public ClusterSnapshot {
    groups = List.copyOf(groups);
  }

  /** Creates a snapshot in which all use is unknown. */
  public ClusterSnapshot(
      Instant takenAt,
      SwarmState swarm,
      List<Group> groups,
      CapacitySettings capacity,
      ScalingRestrictions restrictions) {
    this(takenAt, swarm, groups, capacity, restrictions, Usage.NONE);
  }

  public ClusterSnapshot with(Usage measured) {
    return new ClusterSnapshot(takenAt, swarm, groups, capacity, restrictions, measured);
  }

  public ClusterSnapshot with(ScalingRestrictions other) {
    return new ClusterSnapshot(takenAt, swarm, groups, capacity, other, usage);
  }

  public ClusterSnapshot with(SwarmState other) {
    return new ClusterSnapshot(takenAt, other, groups, capacity, restrictions, usage);
  }

  /** Returns whether changes may begin at the time of the snapshot. */
  public Gate gate() {
    return new Gate(restrictions.pause(), capacity, takenAt);
  }
}
