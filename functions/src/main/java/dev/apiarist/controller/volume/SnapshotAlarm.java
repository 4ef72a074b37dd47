package dev.apiarist.controller.volume;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.BlockVolumes.Snapshot;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises an alarm for a service's volume whose daily snapshot is overdue. */
record SnapshotAlarm(
    BlockVolumes ec2, JournalWriter.Factory journals, ControllerMemory memory, Instant now) {
  private static final String TOPIC = "snapshot";

  /**
   * A snapshot starts within an hour of its time:
   * https://docs.aws.amazon.com/dlm/latest/APIReference/API_CreateRule.html
   */
  private static final Duration OVERDUE = Duration.ofHours(26);

  /** The snapshot of a large volume can take many hours. */
  private static final Duration TIME_TO_COMPLETE = Duration.ofDays(1);

  /** The next check is due when this fact expires. */
  private static final Kind<Boolean> SNAPSHOTS_CHECKED =
      Kind.present("SNAPSHOTS_CHECKED", Duration.ofHours(1)).in("volumes");

  void check(List<Volume> all) {
    Alarms alarms = new Alarms(journals, memory, now);
    List<Volume> due =
        all.stream()
            .filter(it -> memory.has(VolumeNote.VOLUME, subject(it)))
            .filter(it -> it.createdAt().plus(OVERDUE).isBefore(now))
            .toList();
    if (due.isEmpty()) {
      alarms.report(TOPIC, Map.of());
    } else if (!memory.has(SNAPSHOTS_CHECKED, ControllerMemory.CLUSTER)) {
      memory.put(SNAPSHOTS_CHECKED, ControllerMemory.CLUSTER, true);
      readIfAllowed().ifPresent(snapshots -> alarms.report(TOPIC, causes(due, snapshots)));
    }
  }

  private Optional<List<Snapshot>> readIfAllowed() {
    try {
      return Optional.of(ec2.snapshots());
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.ACCESS_DENIED) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  private Map<Subject, String> causes(List<Volume> volumes, List<Snapshot> snapshots) {
    Map<Subject, String> causes = new HashMap<>();
    for (Volume volume : volumes) {
      Optional<Snapshot> newest = volume.newestOf(snapshots);
      Instant deadline = newest.map(Snapshot::startedAt).orElse(volume.createdAt()).plus(OVERDUE);
      if (snapshots.stream().anyMatch(it -> it.volume().equals(volume.id()) && !it.isComplete())) {
        deadline = deadline.plus(TIME_TO_COMPLETE);
      }
      if (deadline.isBefore(now)) {
        causes.put(
            Subject.other(subject(volume)),
            "the daily snapshot of %s is overdue: %s"
                .formatted(
                    volume.id(),
                    newest.map(it -> "its newest is " + it.describe()).orElse("it has none")));
      }
    }
    return causes;
  }

  private static String subject(Volume volume) {
    return VolumeNote.subject(volume.zone(), volume.name());
  }
}
