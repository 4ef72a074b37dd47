package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A setting of a service that does not suit its block volume. A new task mounts its volumes when
 * its container is created, while the old task still has them (moby/moby {@code
 * daemon/create_unix.go}, {@code populateVolume}). It fails after 100 seconds.
 *
 * @param isCertain whether a task is sure to fail, so that a deployment refuses the setting
 */
public record BlockVolumeFault(String problem, String remedy, boolean isCertain) {
  /** How long a task may take to stop, so that the next one gets the volume in time. */
  private static final Duration LONGEST_STOP = Duration.ofSeconds(90);

  public static List<BlockVolumeFault> of(Service service) {
    if (service.currentRevision().template().blockMounts().isEmpty()) {
      return List.of();
    }
    List<BlockVolumeFault> faults = new ArrayList<>();
    Optional<String> oneTask = ScalingLabels.whyOneTask(service);
    if (oneTask.isPresent() && service.replicas().orElse(1) > 1) {
      faults.add(
          new BlockVolumeFault(
              "it has %d replicas, but %s".formatted(service.replicas().getAsInt(), oneTask.get()),
              "set replicas to 1, share the files through docs/data.md#the-file-system, or "
                  + ScalingLabels.VOLUME_PER_REPLICA,
              true));
    }
    if (service.startsFirst() && !service.runsToCompletion()) {
      faults.add(
          new BlockVolumeFault(
              "its updates will fail: with start-first, the new task cannot get its block volume",
              "set update_config.order to stop-first",
              true));
    }
    if (service.stopGracePeriod().compareTo(LONGEST_STOP) > 0) {
      faults.add(
          new BlockVolumeFault(
              "its updates can fail: a new task waits 100 seconds for its block volume, but the old one may take %d seconds to stop"
                  .formatted(service.stopGracePeriod().toSeconds()),
              "set stop_grace_period to 90s or less",
              false));
    }
    if (service.restartPolicy() == Service.RestartPolicy.LIMITED) {
      faults.add(
          new BlockVolumeFault(
              "it can stop permanently: each long wait for its block volume uses one of its restart attempts",
              "remove restart_policy.max_attempts",
              false));
    }
    return faults;
  }

  public String text() {
    return problem + ". To fix that, " + remedy;
  }
}
