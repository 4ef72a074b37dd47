package dev.apiarist.controller.upgrade;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.Scenario;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the moves that are certain to lack room, so that an upgrade pauses no node for them. In
 * doubt, the removal itself finds out.
 */
record UpgradeRoom(ClusterState state, Instant now) {
  /** Returns the instances with a service that fits on no other node, and gets no new one. */
  Map<InstanceId, Service> lacking(Group group, List<Group.Member> members) {
    if (!isFull(state.pool(group)) || mayGetRoom()) {
      return Map.of();
    }
    Scenario scenario = Scenario.of(state.swarmState().only(Task::isActive), now);
    Map<InstanceId, Service> lacking = new LinkedHashMap<>();
    for (Service service : state.services().stream().filter(this::needsPresentRoom).toList()) {
      Set<NodeId> room = scenario.nodesFor(List.of(service.currentRevision())).keySet();
      for (Group.Member member : members) {
        state
            .nodeOf(member.instance())
            .filter(node -> room.stream().allMatch(node.id()::equals))
            .filter(node -> state.tasksOf(service).stream().anyMatch(it -> it.runsOn(node)))
            .ifPresent(_ -> lacking.putIfAbsent(member.instance(), service));
      }
    }
    return lacking;
  }

  /** A block volume is free for another node only after the drain, so its room is unknown. */
  private boolean needsPresentRoom(Service service) {
    return service.mode() == Service.Mode.REPLICATED
        && !service.runsToCompletion()
        && service.currentRevision().template().blockMounts().isEmpty()
        && Pool.of(state.groups()).stream().noneMatch(it -> mayGrowFor(service, it));
  }

  private boolean mayGrowFor(Service service, Pool pool) {
    List<Node> nodes = state.nodes().stream().filter(pool::hasInService).toList();
    return pool.role() == Node.Role.WORKER
        && !isFull(pool)
        && (nodes.isEmpty()
            || nodes.stream().anyMatch(it -> Constraint.areMet(it, service.constraints())));
  }

  private static boolean isFull(Pool pool) {
    return pool.desired() >= pool.max();
  }

  private boolean mayGetRoom() {
    return state.groups().stream().anyMatch(Group::awaitsWorkers)
        || state.swarmState().nodes().stream()
            .anyMatch(it -> it.role() == Node.Role.WORKER && !it.isSchedulable())
        || state.services().stream().anyMatch(it -> it.hasSurge() || it.isUpdating());
  }
}
