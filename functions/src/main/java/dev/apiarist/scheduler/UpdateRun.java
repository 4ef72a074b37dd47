package dev.apiarist.scheduler;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.scheduler.SimulationBase.PreassignedTask;
import dev.apiarist.scheduler.SimulationBase.TaskGroup;
import dev.apiarist.scheduler.SimulationResult.Placement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * One simulation of forced updates. Swarm replaces one task after another, in no fixed order
 * (moby/swarmkit {@code manager/orchestrator/update/updater.go}). Volumes are not simulated.
 */
final class UpdateRun {
  private final SimulationState state;

  UpdateRun(SimulationBase base, SplittableRandom random) {
    this.state = new SimulationState(base, random);
    for (PreassignedTask task : base.preassignedTasks) {
      if (new FilterPipeline(state, task.requirements()).passes(task.node())) {
        state.placeTask(task.requirements(), task.node());
      }
    }
  }

  /** Returns where the tasks of the services end up; empty if one of them finds no node. */
  Optional<Placement> run(List<Service> services) {
    Map<ServiceId, Map<NodeId, Integer>> tasks = new LinkedHashMap<>();
    for (Service service : order(services)) {
      IndexedRequirements task = state.base.index.requirements(service.currentRevision());
      int[] counts = state.activeTasksPerNode(task);
      int[] old =
          IntStream.range(0, counts.length)
              .filter(node -> counts[node] > 0)
              .flatMap(node -> IntStream.range(0, counts[node]).map(_ -> node))
              .toArray();
      List<Integer> placed = new ArrayList<>();
      for (int slot : state.shuffled(old.length)) {
        if (!replace(task, old[slot], service.startsFirst(), placed)) {
          return Optional.empty();
        }
      }
      Map<NodeId, Integer> nodes = new LinkedHashMap<>();
      placed.forEach(node -> nodes.merge(state.base.node(node).id(), 1, Integer::sum));
      tasks.put(service.id(), nodes);
    }
    return Optional.of(new Placement(tasks));
  }

  /** The waves of a relief follow each other, but the updates of one wave run at the same time. */
  private List<Service> order(List<Service> services) {
    List<Service> order = new ArrayList<>();
    while (order.size() < services.size()) {
      int first = order.size();
      for (int position : state.shuffled(Relief.afterWave(first, services.size()) - first)) {
        order.add(services.get(first + position));
      }
    }
    return order;
  }

  /** A task that stops first no longer counts, but holds its resources until it has ended. */
  private boolean replace(
      IndexedRequirements task, int node, boolean startsFirst, List<Integer> placed) {
    if (!startsFirst) {
      state.stopTask(task, node);
    }
    boolean hasNode = place(task, placed);
    if (startsFirst) {
      state.stopTask(task, node);
    }
    state.endTask(task, node);
    return hasNode || (!startsFirst && place(task, placed));
  }

  private boolean place(IndexedRequirements task, List<Integer> placed) {
    TaskGroup oneMore = new TaskGroup(task, placed.size() + 1, List.of());
    return new TaskGroupScheduler(state, oneMore, placed).run().reason().isEmpty();
  }
}
