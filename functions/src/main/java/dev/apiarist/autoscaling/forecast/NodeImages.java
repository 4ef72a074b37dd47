package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ImagesToPull;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the images in Amazon ECR that the next node of a group may need. Other images need no
 * login of the node, and pulling them in advance would use up the limits of public registries.
 */
public final class NodeImages {
  private NodeImages() {}

  /**
   * Returns the images of the services that Swarm can place on an empty node of the group. There
   * are none while the properties of the node are unknown.
   */
  public static ImagesToPull of(ClusterSnapshot snapshot, Group group) {
    return group
        .template()
        .map(template -> of(snapshot, group, template))
        .orElse(ImagesToPull.NONE);
  }

  private static ImagesToPull of(ClusterSnapshot snapshot, Group group, NodeTemplate template) {
    SwarmState swarm = snapshot.swarm();
    // Without services, the node has no tasks of global services, which would use their own ports.
    SwarmState empty = new SwarmState(List.of(), List.of(), List.of(), swarm.volumes(), List.of());
    Scenario node =
        Scenario.of(empty, Instant.EPOCH).withNodes(group.shortName(), group.role(), template, 1);
    Set<ServiceId> pending = pendingServices(snapshot);
    List<Service> fitting =
        swarm.services().stream()
            .filter(service -> service.isImageInEcr() || pending.contains(service.id()))
            .filter(
                service ->
                    node.withPendingTasks(service.currentRevision(), 1)
                        .run(SimulationRuns.ONE_ORDER)
                        .alwaysFits())
            .toList();
    List<Service> waiting = fitting.stream().filter(it -> pending.contains(it.id())).toList();
    return new ImagesToPull(
        imagesInEcr(Stream.concat(waiting.stream(), fitting.stream())),
        waiting.isEmpty()
            ? OptionalInt.empty()
            : OptionalInt.of(imagesInEcr(waiting.stream()).size()));
  }

  /** Returns the services that wait for a node of any group. */
  private static Set<ServiceId> pendingServices(ClusterSnapshot snapshot) {
    return Stream.concat(
            snapshot.swarm().tasks().stream().filter(Task::isPending).map(Task::service),
            snapshot.restrictions().waitingReplicas().keySet().stream().map(ServiceId::new))
        .collect(Collectors.toSet());
  }

  private static List<String> imagesInEcr(Stream<Service> services) {
    return services.filter(Service::isImageInEcr).map(Service::image).distinct().toList();
  }
}
