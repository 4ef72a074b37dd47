package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.group.NodeTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A swarm with hypothetical changes, such as added nodes, removed nodes or more tasks.
 *
 * <p>{@link #run} simulates where Swarm's scheduler would place the pending tasks. It follows
 * moby/swarmkit {@code manager/scheduler}. The scheduler makes some choices at random; the
 * simulation therefore runs several times ({@link SimulationRuns}).
 *
 * <p>Scenarios are immutable: every change returns a new one. The first scenario of a swarm takes
 * time proportional to the size of the swarm; the others are cheap. Scenarios of the same swarm are
 * not thread-safe.
 */
public final class Scenario {
  private final ClusterIndex index;
  private final List<Node> addedNodes = new ArrayList<>();
  private final Set<NodeId> removedNodes = new LinkedHashSet<>();
  private final Set<NodeId> activatedNodes = new LinkedHashSet<>();
  private final Set<NodeId> pausedNodes = new LinkedHashSet<>();
  private final Map<TaskSpecRevision, Integer> addedTasks = new LinkedHashMap<>();
  private boolean withoutPendingTasks;

  private Scenario(ClusterIndex index) {
    this.index = index;
  }

  private Scenario with(Consumer<Scenario> change) {
    Scenario copy = new Scenario(index);
    copy.addedNodes.addAll(addedNodes);
    copy.removedNodes.addAll(removedNodes);
    copy.activatedNodes.addAll(activatedNodes);
    copy.pausedNodes.addAll(pausedNodes);
    copy.addedTasks.putAll(addedTasks);
    copy.withoutPendingTasks = withoutPendingTasks;
    change.accept(copy);
    return copy;
  }

  /**
   * Creates a scenario without changes.
   *
   * @param now the current time; task failures count for five minutes
   */
  public static Scenario of(SwarmState swarm, Instant now) {
    return new Scenario(new ClusterIndex(swarm, now));
  }

  /**
   * Adds ready nodes, each with its tasks of the global services.
   *
   * @param name the name of their group; the node IDs are {@code name+1}, {@code name+2} and so on
   */
  public Scenario withNodes(String name, Node.Role role, NodeTemplate template, int count) {
    String prefix = name + "+";
    long existing = addedNodes.stream().filter(it -> it.id().value().startsWith(prefix)).count();
    return with(
        copy -> {
          for (int i = 1; i <= count; i++) {
            copy.addedNodes.add(template.node(new NodeId(prefix + (existing + i)), role));
          }
        });
  }

  /**
   * Removes a node. Its replicated tasks, including those of jobs, become pending with the current
   * revision of their service. Its other tasks disappear.
   */
  public Scenario withoutNode(NodeId node) {
    return with(copy -> copy.removedNodes.add(requireKnown(node)));
  }

  /** Makes a node ready and active, and adds the tasks that global services create for it. */
  public Scenario withActiveNode(NodeId node) {
    return with(copy -> copy.activatedNodes.add(requireKnown(node)));
  }

  /** Closes nodes to new tasks. */
  public Scenario withPausedNodes(Collection<NodeId> nodes) {
    return with(copy -> nodes.forEach(node -> copy.pausedNodes.add(requireKnown(node))));
  }

  public Scenario withPendingTasks(TaskSpecRevision revision, int count) {
    return withPendingTasks(Map.of(revision, count));
  }

  /**
   * Adds pending tasks: their number by revision. Those of hypothetical services are placed last.
   */
  public Scenario withPendingTasks(Map<TaskSpecRevision, Integer> counts) {
    if (counts.values().stream().anyMatch(count -> count < 0)) {
      throw new IllegalArgumentException("the number of added tasks must not be negative");
    }
    return with(
        copy -> counts.forEach((task, count) -> copy.addedTasks.merge(task, count, Integer::sum)));
  }

  /**
   * Ignores the swarm's own pending tasks. Use it to test the placement of other tasks when the
   * pending ones fit nowhere.
   */
  public Scenario withoutPendingTasks() {
    return with(copy -> copy.withoutPendingTasks = true);
  }

  private NodeId requireKnown(NodeId node) {
    if (!index.nodeIndexes.containsKey(node)) {
      throw new IllegalArgumentException("the swarm has no node " + node);
    }
    return node;
  }

  /**
   * Simulates the placement of all pending tasks.
   *
   * <p>For an unchanged swarm, the messages are the ones that the tasks finally keep. For other
   * scenarios, they are those of the first pass.
   */
  public SimulationResult run(SimulationRuns runs) {
    return run(runs, Set.of(), 0).orElseThrow();
  }

  /**
   * Simulates the placement as {@link #run(SimulationRuns)}, but stops as soon as too many tasks
   * find no node. This usually takes one run instead of all.
   *
   * @param revisions the tasks that count, each revision in its worst run
   * @param most how many of them may find no node
   * @return empty if more of them find none
   */
  public Optional<SimulationResult> run(
      SimulationRuns runs, Set<TaskSpecRevision> revisions, int most) {
    boolean isUnchanged =
        addedNodes.isEmpty()
            && removedNodes.isEmpty()
            && activatedNodes.isEmpty()
            && pausedNodes.isEmpty()
            && addedTasks.isEmpty()
            && !withoutPendingTasks;
    SimulationBase base = buildBase();
    if (base.taskGroups.isEmpty() && base.preassignedTasks.isEmpty()) {
      SimulationResult.Placement none = new SimulationResult.Placement(Map.of());
      return Optional.of(
          new SimulationResult(List.of(), List.of(), Collections.nCopies(runs.count(), none)));
    }
    int[] counted =
        IntStream.range(0, base.taskGroups.size())
            .filter(it -> revisions.contains(base.taskGroups.get(it).requirements().revision))
            .toArray();
    int[] shortfalls = new int[counted.length];
    List<SchedulerRun.Result> results = new ArrayList<>();
    for (int i = 0; i < runs.count(); i++) {
      SchedulerRun.Result result = new SchedulerRun(base, runs, i).run(isUnchanged);
      results.add(result);
      for (int at = 0; at < counted.length; at++) {
        int placed = result.groups().get(counted[at]).nodes().size();
        shortfalls[at] =
            Math.max(shortfalls[at], base.taskGroups.get(counted[at]).count() - placed);
      }
      if (IntStream.of(shortfalls).sum() > most) {
        return Optional.empty();
      }
    }
    return Optional.of(SimulationResult.of(base, results));
  }

  /**
   * Returns the nodes that could run at least one of these tasks beside their present tasks, each
   * with the first such revision. Pending tasks do not count.
   */
  public Map<NodeId, TaskSpecRevision> nodesFor(List<TaskSpecRevision> revisions) {
    List<IndexedRequirements> requirements = revisions.stream().map(index::requirements).toList();
    SimulationState state = new SimulationState(buildBase(), new SplittableRandom(0));
    Map<NodeId, TaskSpecRevision> nodes = new LinkedHashMap<>();
    Set<Object> checked = new HashSet<>();
    for (IndexedRequirements task : requirements) {
      if (!checked.add(filterKey(task.revision))) {
        continue;
      }
      FilterPipeline pipeline = new FilterPipeline(state, task);
      for (int node : state.base.presentNodes) {
        NodeId id = state.base.node(node).id();
        if (!nodes.containsKey(id) && pipeline.findRefusal(node).isEmpty()) {
          nodes.put(id, task.revision);
        }
      }
    }
    return nodes;
  }

  /** Revisions with equal keys have the same {@link #nodesFor}. */
  static Object filterKey(TaskSpecRevision revision) {
    return revision.template().maxReplicas() == 0 ? revision.template() : revision;
  }

  /**
   * Simulates a relief's forced updates of replicated services, while some nodes are paused. Each
   * element is one run, and is simulated when it is read.
   *
   * @return where all tasks of the services end up; empty if one of them finds no node
   */
  public Iterator<Optional<SimulationResult.Placement>> restart(
      List<Service> services, Set<NodeId> paused, SimulationRuns runs) {
    services.forEach(service -> index.requirements(service.currentRevision()));
    SimulationBase base = withPausedNodes(paused).buildBase();
    return IntStream.range(0, runs.count())
        .mapToObj(run -> new UpdateRun(base, runs.random(run)).run(services))
        .iterator();
  }

  private SimulationBase buildBase() {
    PendingTasks pendingTasks = new PendingTasks(index);
    if (!withoutPendingTasks) {
      pendingTasks.addSwarmTasks();
    }
    addedTasks.forEach(pendingTasks::add);
    for (NodeId node : removedNodes) {
      pendingTasks.addEvictedTasks(node);
      pendingTasks.removePreassignedTasks(node);
    }
    for (NodeId node : activatedNodes) {
      pendingTasks.addGlobalTasks(index.nodes.get(index.indexOf(node)), index.indexOf(node));
    }
    for (int i = 0; i < addedNodes.size(); i++) {
      pendingTasks.addGlobalTasks(addedNodes.get(i), index.nodes.size() + i);
    }
    SimulationBase base = new SimulationBase(index, addedNodes, removedNodes, pendingTasks);
    activatedNodes.forEach(node -> base.isSchedulable[index.indexOf(node)] = true);
    pausedNodes.forEach(node -> base.isSchedulable[index.indexOf(node)] = false);
    return base;
  }
}
