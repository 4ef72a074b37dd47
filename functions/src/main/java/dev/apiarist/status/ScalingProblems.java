package dev.apiarist.status;

import dev.apiarist.autoscaling.grow.RealRoom;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.controller.load.ReplicaAlarms;
import dev.apiarist.controller.load.ServiceAutoscaler;
import dev.apiarist.settings.UsePolicy.Relieve;
import dev.apiarist.store.ControllerMemory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the services that scale by their labels, and still do not get what they need. */
record ScalingProblems(SwarmProblemDetector swarm, ControllerMemory memory) {
  void detect() {
    Set<NodeId> hot =
        swarm.plan().relief().hot().stream()
            .map(ReliefPlan.HotNode::node)
            .collect(Collectors.toSet());
    for (Service service : swarm.state().services()) {
      ScalingLabels labels = ScalingLabels.of(service, Optional.empty(), Optional.empty());
      if (labels.hasSource()) {
        checkMaximum(service);
        checkSources(service);
      }
      if (labels.cpuTarget().isPresent() && !hot.isEmpty()) {
        checkRoom(service, hot);
      }
    }
  }

  private void checkMaximum(Service service) {
    ReplicaAlarms.beyondMaximum(service, memory, swarm.snapshot().takenAt())
        .ifPresent(
            what ->
                swarm.add(
                    service.name(), what, "raise apiarist.scaleMax, unless the load may wait"));
  }

  private void checkSources(Service service) {
    ServiceAutoscaler.unread(service, memory, swarm.snapshot().takenAt())
        .ifPresent(
            why ->
                swarm.see(
                    service.name(),
                    why,
                    "without that number, it cannot follow its load: ",
                    "docs/scaling-services.md"));
  }

  private void checkRoom(Service service, Set<NodeId> hot) {
    if (swarm.snapshot().capacity().use().relieve() == Relieve.ON) {
      return;
    }
    List<Task> tasks = swarm.state().tasksOf(service.id());
    RealRoom room = new RealRoom(service, tasks, swarm.state().nodes(), swarm.snapshot().usage());
    boolean isOnHotNode =
        tasks.stream()
            .filter(Task::isRunning)
            .anyMatch(it -> it.node().filter(hot::contains).isPresent());
    if (isOnHotNode
        && tasks.stream().noneMatch(Task::isPending)
        && room.moreTasks(service.replicas().orElse(0) + 1) == 0) {
      swarm.add(
          service.name(),
          "its nodes have no CPU for more replicas, and no task is pending, so no node is added",
          "set capacity.relieve: on, or reserve the CPUs that a task uses");
    }
  }
}
