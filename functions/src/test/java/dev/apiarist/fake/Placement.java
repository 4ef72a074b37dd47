package dev.apiarist.fake;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns pending tasks to nodes, after moby/swarmkit {@code manager/scheduler}. Of Apiarist's own
 * simulation of that scheduler it uses only the matching of nodes, so that it is a second opinion.
 */
final class Placement {
  /** A node comes last for a service whose tasks failed there this often within so many ticks. */
  private static final int MAX_FAILURES = 5;

  private static final int FAILURES_WITHIN = 300;

  private final SwarmStore store;

  /** Decides where Swarm's choice is random. Without a seed, the oldest service or node wins. */
  OptionalLong seed = OptionalLong.empty();

  Placement(SwarmStore store) {
    this.store = store;
  }

  void run() {
    if (!store.needsScheduler) {
      return;
    }
    store.needsScheduler = false;
    List<FakeTask> queue =
        store.tasks.stream()
            .filter(task -> task.state() == Task.State.PENDING && task.isQueued)
            .sorted(
                Comparator.comparing((FakeTask task) -> task.view().node().isEmpty())
                    .thenComparingLong(
                        task -> chance(store.tick, task.view().service().hashCode())))
            .toList();
    if (!queue.isEmpty()) {
      Map<NodeId, List<Task>> assigned = assigned();
      queue.forEach(task -> place(task, assigned));
    }
  }

  /** Whether the scheduler would find a node for a pending task if it tried now. */
  boolean hasRoomFor(Task task) {
    return !candidates(task, assigned()).isEmpty();
  }

  private Map<NodeId, List<Task>> assigned() {
    return store.tasks.stream()
        .map(FakeTask::view)
        .filter(Task::holdsResources)
        .collect(Collectors.groupingBy(task -> task.node().orElseThrow()));
  }

  private List<FakeNode> candidates(Task task, Map<NodeId, List<Task>> assigned) {
    return store.nodes.values().stream()
        .filter(node -> task.node().map(node.id::equals).orElse(true))
        .filter(node -> fits(task, node, assigned.getOrDefault(node.id, List.of())))
        .toList();
  }

  private void place(FakeTask task, Map<NodeId, List<Task>> assigned) {
    Function<FakeNode, Stream<Task>> active =
        node -> assigned.getOrDefault(node.id, List.of()).stream().filter(Task::isActive);
    ServiceId service = task.view().service();
    ToLongFunction<FakeNode> replicas =
        node -> active.apply(node).filter(it -> it.service().equals(service)).count();
    Optional<FakeNode> best =
        preferred(task.view(), candidates(task.view(), assigned), replicas).stream()
            .min(
                Comparator.comparingLong((FakeNode node) -> failures(task, node))
                    .thenComparingLong(replicas)
                    .thenComparingLong(node -> active.apply(node).count())
                    .thenComparingLong(node -> chance(task.number, node.id.hashCode())));
    if (best.isPresent()) {
      task.assign(best.get().id);
      store.report(task, Task.State.ASSIGNED, "");
      assigned.computeIfAbsent(best.get().id, _ -> new ArrayList<>()).add(task.view());
    } else if (task.view().node().isEmpty() && isFromOlderSpecification(task)) {
      // It is stuck from now on: https://github.com/moby/moby/issues/53722
      task.isQueued = false;
    } else {
      task.report(Task.State.PENDING, "no suitable node", store.now());
    }
  }

  /** Each spread preference keeps the nodes with the label's value that has the fewest replicas. */
  private List<FakeNode> preferred(
      Task task, List<FakeNode> candidates, ToLongFunction<FakeNode> replicas) {
    Collection<FakeNode> branch = store.nodes.values();
    List<FakeNode> left = candidates;
    for (TaskTemplate.SpreadPreference preference : task.revision().template().preferences()) {
      branch =
          branch.stream()
              .collect(Collectors.groupingBy(node -> preference.value(node.view())))
              .values()
              .stream()
              .filter(nodes -> !Collections.disjoint(nodes, candidates))
              .min(Comparator.comparingLong(nodes -> nodes.stream().mapToLong(replicas).sum()))
              .orElse(List.of());
      left = left.stream().filter(branch::contains).toList();
    }
    return left;
  }

  private boolean isFromOlderSpecification(FakeTask task) {
    FakeService service = store.services.get(task.view().service());
    return service == null || task.specVersion < service.specVersion;
  }

  private long failures(FakeTask task, FakeNode node) {
    node.failures.removeIf(it -> it.changedAt < store.tick - FAILURES_WITHIN);
    long count =
        node.failures.stream()
            .filter(
                it ->
                    it.view().service().equals(task.view().service())
                        && it.specVersion == task.specVersion)
            .count();
    return count < MAX_FAILURES ? 0 : count;
  }

  private static boolean fits(Task task, FakeNode node, List<Task> others) {
    TaskTemplate template = task.revision().template();
    Resources needed =
        others.stream().map(Task::reservation).reduce(task.reservation(), Resources::plus);
    long replicas =
        others.stream().filter(it -> it.isActive() && it.service().equals(task.service())).count();
    return node.schedulable()
        && node.holds(needed)
        && hasGenericResources(task, node, others)
        && node.supports(template.requirements().platforms())
        && (template.maxReplicas() == 0 || replicas < template.maxReplicas())
        && others.stream()
            .allMatch(
                it ->
                    Collections.disjoint(
                        it.revision().template().hostPorts(), template.hostPorts()))
        && template.requirements().volumeDrivers().stream().allMatch(node::hasVolumeDriver)
        && node.meets(template.requirements().constraints());
  }

  private static boolean hasGenericResources(Task task, FakeNode node, List<Task> others) {
    for (Resources.Generic wanted : task.reservation().generic()) {
      long taken = others.stream().mapToLong(it -> amount(it.reservation(), wanted.kind())).sum();
      if (taken + wanted.amount() > amount(node.resources, wanted.kind())) {
        return false;
      }
    }
    return true;
  }

  private static long amount(Resources resources, String kind) {
    return resources.generic().stream()
        .filter(it -> it.kind().equals(kind))
        .mapToLong(Resources.Generic::amount)
        .sum();
  }

  /** Depends only on the seed and its arguments, so that a shorter story makes the same choices. */
  private long chance(long one, long other) {
    return seed.isPresent()
        ? new SplittableRandom((seed.getAsLong() * 1_000_003 + one) * 1_000_003 + other).nextLong()
        : 0;
  }
}
