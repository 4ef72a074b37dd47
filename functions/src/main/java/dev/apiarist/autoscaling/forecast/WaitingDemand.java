package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.WaitingReplicas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pending tasks that stand in for {@link WaitingReplicas}. Each reserves what it will use, and
 * is kept off the nodes on which its service has found no room.
 */
public final class WaitingDemand {
  private WaitingDemand() {}

  /** Returns their number by revision. */
  public static Map<TaskSpecRevision, Integer> pendingTasks(PlanningContext context) {
    Map<TaskSpecRevision, Integer> counts = new LinkedHashMap<>();
    new TreeMap<>(context.restrictions.waitingReplicas())
        .forEach(
            (id, waiting) ->
                context
                    .service(new ServiceId(id))
                    .ifPresent(it -> counts.put(standIn(it, waiting, context), waiting.count())));
    return counts;
  }

  private static TaskSpecRevision standIn(
      Service service, WaitingReplicas waiting, PlanningContext context) {
    Resources own = service.currentRevision().template().reservation();
    // The stand-ins fill a node when their use fills it to maxUse.
    long nanoCpus = (long) (waiting.milliCpus() * 1e6 / context.capacity.use().maxShare());
    List<String> notOnOldNodes =
        context.swarm.nodes().stream()
            .filter(node -> !hasJoinedFor(waiting, node))
            .map(node -> "node.id!=" + node.id().value())
            .toList();
    return service
        .currentRevision()
        .withReservation(
            new Resources(Math.max(own.nanoCpus(), nanoCpus), own.memoryBytes(), own.generic()))
        .withMoreConstraints(notOnOldNodes);
  }

  /** Whether a node has joined since the replicas began to wait. */
  public static boolean hasJoinedFor(WaitingReplicas waiting, Node node) {
    return node.joinedAt().filter(waiting.since()::isBefore).isPresent();
  }
}
