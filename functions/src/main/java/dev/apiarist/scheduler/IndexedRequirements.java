package dev.apiarist.scheduler;

import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import java.util.List;

/** The requirements of a task revision, with the numbers that {@link ClusterIndex} gives them. */
final class IndexedRequirements {
  final TaskSpecRevision revision;
  final int service;

  /** Such tasks, like those of the headroom, belong to no service of the swarm. */
  final boolean isHypothetical;

  /** The number of its {@link EligibleNodes.Needs}. */
  final int needs;

  final boolean hasReservation;
  final long nanoCpus;
  final long memoryBytes;
  final int[] resourceKinds;
  final long[] resourceAmounts;
  final int[] hostPorts;
  final long maxReplicas;
  final int attachments;
  final List<ClusterVolume.Mount> mounts;

  IndexedRequirements(TaskSpecRevision revision, ClusterIndex index) {
    TaskTemplate template = revision.template();
    Resources reservation = template.reservation();
    this.revision = revision;
    this.service = ClusterIndex.indexOf(index.serviceIndexes, revision.service());
    this.isHypothetical = !index.services.containsKey(revision.service());
    this.needs =
        ClusterIndex.indexOf(
            index.needsIndexes, new EligibleNodes.Needs(reservation, template.requirements()));
    this.hasReservation = !reservation.isEmpty();
    this.nanoCpus = reservation.nanoCpus();
    this.memoryBytes = reservation.memoryBytes();
    List<Resources.Generic> generic = reservation.generic();
    this.resourceKinds =
        generic.stream()
            .mapToInt(it -> ClusterIndex.indexOf(index.resourceKinds, it.kind()))
            .toArray();
    this.resourceAmounts = generic.stream().mapToLong(Resources.Generic::amount).toArray();
    this.hostPorts =
        template.hostPorts().stream()
            .mapToInt(it -> ClusterIndex.indexOf(index.hostPorts, it))
            .toArray();
    this.maxReplicas = template.maxReplicas();
    this.attachments = template.attachments();
    this.mounts = template.clusterMounts();
  }

  TaskTemplate template() {
    return revision.template();
  }
}
