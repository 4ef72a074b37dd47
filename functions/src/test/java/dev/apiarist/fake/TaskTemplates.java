package dev.apiarist.fake;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.TaskTemplate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates task templates with a single requirement. */
public final class TaskTemplates {
  private TaskTemplates() {}

  public static TaskTemplate withHostPorts(TaskTemplate.HostPort... ports) {
    return template(Resources.NONE, Set.of(ports), 0);
  }

  public static TaskTemplate withMaxReplicas(long replicas) {
    return template(Resources.NONE, Set.of(), replicas);
  }

  /** Reserves an amount of a generic resource. */
  public static TaskTemplate withResource(String kind, long amount) {
    return TaskTemplate.PLAIN.withReservation(
        new Resources(0, 0, List.of(new Resources.Generic(kind, amount, false))));
  }

  public static TaskTemplate withPlatforms(Platform... platforms) {
    return TaskTemplate.PLAIN.withRequirements(
        new TaskTemplate.NodeRequirements(
            List.of(), List.of(platforms), Set.of(), Set.of(), Optional.empty()));
  }

  /**
   * Creates a template that needs drivers.
   *
   * @param log empty for any log driver
   */
  public static TaskTemplate withDrivers(Set<String> volumes, Set<String> networks, String log) {
    return TaskTemplate.PLAIN.withRequirements(
        new TaskTemplate.NodeRequirements(
            List.of(), List.of(), volumes, networks, Optional.of(log).filter(it -> !it.isEmpty())));
  }

  public static TaskTemplate limited(TaskTemplate other, Resources limit) {
    return new TaskTemplate(
        other.reservation(),
        other.requirements(),
        other.hostPorts(),
        other.maxReplicas(),
        other.preferences(),
        other.clusterMounts(),
        other.blockMounts(),
        limit);
  }

  /** Mounts cluster volumes. */
  public static TaskTemplate withMounts(TaskTemplate other, ClusterVolume.Mount... mounts) {
    return new TaskTemplate(
        other.reservation(),
        other.requirements(),
        Set.of(),
        0,
        List.of(),
        List.of(mounts),
        List.of(),
        Resources.NONE);
  }

  /** Mounts block volumes. */
  public static TaskTemplate withVolumes(BlockVolumes.Mount... mounts) {
    return new TaskTemplate(
        Resources.NONE,
        TaskTemplate.NodeRequirements.NONE,
        Set.of(),
        0,
        List.of(),
        List.of(),
        List.of(mounts),
        Resources.NONE);
  }

  public static TaskTemplate withPreferences(
      Resources reservation, TaskTemplate.SpreadPreference... over) {
    return template(reservation, Set.of(), 0, over);
  }

  private static TaskTemplate template(
      Resources reservation,
      Set<TaskTemplate.HostPort> hostPorts,
      long maxReplicas,
      TaskTemplate.SpreadPreference... preferences) {
    return new TaskTemplate(
        reservation,
        TaskTemplate.NodeRequirements.NONE,
        hostPorts,
        maxReplicas,
        List.of(preferences),
        List.of(),
        List.of(),
        Resources.NONE);
  }
}
