package dev.apiarist.autoscaling.grow;

import static java.util.stream.Collectors.toSet;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.PoolForecast;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/**
 * Finds the smallest number of new nodes that lets all pending tasks run.
 *
 * <ul>
 *   <li>Tasks that fit on the same groups are planned together. Those with the fewest groups come
 *       first.
 *   <li>The group that can run most of these tasks gets the nodes.
 *   <li>Among equal groups, the one with the least unused capacity wins, then the one with the
 *       highest priority.
 *   <li>If one of them has nodes of several sizes, the cheapest wins.
 * </ul>
 */
public final class ScaleUp {
  private static final int TOO_MANY = Integer.MAX_VALUE;

  /**
   * Each try simulates the whole swarm, and groups with equal nodes rarely differ in the result.
   */
  private static final int EQUAL_GROUPS_TO_TRY = 3;

  private final PlanningContext context;
  private final GroupCompatibility fit;
  private final Set<TaskSpecRevision> unschedulable = new HashSet<>();

  /** By pool. */
  private final Map<String, Map<String, Integer>> causes = new HashMap<>();

  private final Map<String, Integer> fewestNodes = new HashMap<>();
  private ScaleUpCandidate candidate;
  private int steps;

  /** Pending tasks that fit on the same groups. */
  private record TaskBatch(List<GroupForecast> groups, List<TaskGroupResult> taskResults) {
    Set<TaskSpecRevision> revisions() {
      return taskResults.stream().map(TaskGroupResult::revision).collect(toSet());
    }

    long largest() {
      return taskResults.stream()
          .mapToLong(taskResult -> taskResult.revision().template().reservation().memoryBytes())
          .max()
          .orElse(0);
    }
  }

  /**
   * The nodes that one group would get for a batch.
   *
   * @param left how many tasks of the batch would still have no node
   * @param cost what its nodes cost; 0 if that does not matter
   * @param waste the unused share of the new capacity, from 0 to 1
   */
  private record Option(
      GroupForecast group, ScaleUpCandidate candidate, int left, double cost, double waste) {}

  ScaleUp(PlanningContext context, GroupCompatibility fit, ScaleUpCandidate candidate) {
    this.context = context;
    this.fit = fit;
    this.candidate = candidate;
  }

  /** Adds nodes until no more pending tasks can be placed, and returns the result. */
  ScaleUpCandidate grow() {
    for (Optional<TaskBatch> batch = nextBatch(); batch.isPresent(); batch = nextBatch()) {
      grow(batch.get());
    }
    if (steps > 1) {
      trim();
    }
    return candidate;
  }

  /** Returns the tasks that a group gets nodes for: their number by service name. */
  Map<String, Integer> causes(GroupForecast group) {
    return causes.getOrDefault(group.pool(), Map.of());
  }

  /** Returns how many nodes a group can still get. */
  public int room(GroupForecast group) {
    return Math.max(0, context.pool(group).room(group, candidate::added));
  }

  private static int nodes(PoolForecast pool, ScaleUpCandidate with) {
    return pool.size() + pool.sum(with::added);
  }

  public Optional<Obstacle> obstacle(GroupForecast group) {
    if (!group.policy().scaleUp()) {
      return Optional.of(
          new Obstacle(
              "it does not grow for pending tasks (scaleUp is off)",
              "set groups.%s.capacity.scaleUp: on".formatted(group.pool())));
    }
    if (context.restrictions.isScaleUpBlocked(group.name(), context.now)) {
      return Optional.of(
          new Obstacle(
              "it gets no more nodes for now, because its launches fail or are suspended"));
    }
    return room(group) > 0
        ? Optional.empty()
        : Optional.of(context.pool(group).whyNoRoom(group, candidate::added));
  }

  private Optional<TaskBatch> nextBatch() {
    Map<List<String>, TaskBatch> batches = new LinkedHashMap<>();
    Map<String, Boolean> known = new HashMap<>();
    Predicate<GroupForecast> mayGrow =
        group -> known.computeIfAbsent(group.name(), _ -> obstacle(group).isEmpty());
    for (TaskGroupResult taskResult : candidate.result().groups()) {
      if (taskResult.shortfall() > 0 && !unschedulable.contains(taskResult.revision())) {
        List<GroupForecast> groups =
            preferLargeEnough(groups(taskResult.revision(), mayGrow), taskResult.revision());
        batches
            .computeIfAbsent(
                groups.stream().map(GroupForecast::name).toList(),
                it -> new TaskBatch(groups, new ArrayList<>()))
            .taskResults()
            .add(taskResult);
      }
    }
    return batches.values().stream()
        .filter(it -> !it.groups().isEmpty())
        .min(
            Comparator.<TaskBatch>comparingInt(it -> it.groups().size())
                .thenComparing(Comparator.comparingLong(TaskBatch::largest).reversed()));
  }

  /** A pool whose new instances die young grows only if no other can. */
  private List<GroupForecast> groups(TaskSpecRevision revision, Predicate<GroupForecast> mayGrow) {
    List<GroupForecast> all =
        fit.compatibleGroups(revision).stream()
            .filter(group -> context.headroomOf(revision).map(group.pool()::equals).orElse(true))
            .filter(mayGrow)
            .toList();
    List<GroupForecast> reliable =
        all.stream().filter(it -> !context.caution(it).losesNodes()).toList();
    return reliable.stream().allMatch(it -> context.caution(it).doubt().isPresent())
        ? all
        : reliable;
  }

  /** A node that is too small is better than none, or than one with GPUs that no task uses. */
  private List<GroupForecast> preferLargeEnough(
      List<GroupForecast> groups, TaskSpecRevision pending) {
    // In a takeover or an upgrade, the pending revision may reserve a stand-in with a margin.
    TaskSpecRevision task =
        context.service(pending.service()).map(Service::currentRevision).orElse(pending);
    List<GroupForecast> large =
        groups.stream().filter(it -> !context.reserves().isTooSmall(it, task)).toList();
    return large.stream().allMatch(it -> wastesGpus(it, task)) ? groups : large;
  }

  private static boolean wastesGpus(GroupForecast group, TaskSpecRevision task) {
    return task.template().reservation().generic().isEmpty()
        && !group.template().orElseThrow().resources().generic().isEmpty();
  }

  private void grow(TaskBatch batch) {
    Optional<Option> best =
        options(batch).stream()
            .min(
                Comparator.comparingInt(Option::left)
                    .thenComparingDouble(Option::cost)
                    .thenComparingDouble(Option::waste)
                    .thenComparingLong(option -> -(long) option.group().policy().priority())
                    .thenComparingLong(ScaleUp::size)
                    .thenComparing(option -> option.group().name()));
    if (best.isEmpty()) {
      unschedulable.addAll(batch.revisions());
      return;
    }
    steps++;
    Map<String, Integer> causesOfGroup =
        causes.computeIfAbsent(best.get().group().pool(), it -> new LinkedHashMap<>());
    boolean isOverload = best.get().left() >= candidate.shortfall(batch.revisions());
    for (TaskGroupResult taskResult : batch.taskResults()) {
      int placed = taskResult.shortfall() - best.get().candidate().shortfall(taskResult.revision());
      String service = context.name(taskResult.revision().service());
      if (isOverload) {
        causesOfGroup.putIfAbsent(service, taskResult.shortfall());
      } else if (placed > 0) {
        causesOfGroup.merge(service, placed, Integer::sum);
      }
    }
    candidate = best.get().candidate();
  }

  /** Leaves out groups that certainly cost more than another one, because each takes some time. */
  private List<Option> options(TaskBatch batch) {
    boolean priced =
        batch.groups().stream().anyMatch(group -> context.pool(group).hasSizes())
            && batch.groups().stream().allMatch(group -> group.cost().isPresent());
    if (!priced) {
      return optionsWithoutPrices(batch);
    }
    double[] needed = lacking(batch.revisions());
    List<Option> options = new ArrayList<>();
    double least = Double.MAX_VALUE;
    for (GroupForecast group :
        batch.groups().stream()
            .sorted(Comparator.comparingDouble(it -> leastCost(it, needed)))
            .toList()) {
      if (leastCost(group, needed) > least) {
        break;
      }
      Optional<Option> option = option(group, batch, group.cost().orElseThrow());
      option.ifPresent(options::add);
      least = Math.min(least, option.filter(it -> it.left() == 0).map(Option::cost).orElse(least));
    }
    return options;
  }

  /** Leaves out a group if enough equal ones, which would win a tie, can run all tasks. */
  private List<Option> optionsWithoutPrices(TaskBatch batch) {
    record Offer(Optional<Resources> node, List<Integer> tasksPerNode, int belowFewestNodes) {}
    Map<Offer, Integer> sufficient = new HashMap<>();
    List<Option> options = new ArrayList<>();
    Comparator<GroupForecast> byPriority = Comparator.comparingLong(it -> it.policy().priority());
    for (GroupForecast group :
        batch.groups().stream()
            .sorted(byPriority.reversed().thenComparing(GroupForecast::name))
            .toList()) {
      PoolForecast pool = context.pool(group);
      Offer offer =
          new Offer(
              group.template().map(NodeTemplate::resources),
              batch.taskResults().stream().map(it -> fit.perNode(it.revision(), group)).toList(),
              Math.max(0, fewestNodes(pool) - nodes(pool, candidate)));
      if (sufficient.getOrDefault(offer, 0) < EQUAL_GROUPS_TO_TRY) {
        Optional<Option> option = option(group, batch, 0);
        option.ifPresent(options::add);
        option
            .filter(it -> it.left() == 0)
            .ifPresent(_ -> sufficient.merge(offer, 1, Integer::sum));
      }
    }
    return options;
  }

  private static double leastCost(GroupForecast group, double[] needed) {
    Resources node = group.template().map(NodeTemplate::resources).orElse(Resources.NONE);
    double nodes =
        Math.max(
            needed[0] / Math.max(1, node.nanoCpus()), needed[1] / Math.max(1, node.memoryBytes()));
    return group.cost().orElseThrow() * nodes;
  }

  /** The processors and bytes that tasks without a node reserve, in the order that is worst. */
  private double[] lacking(Set<TaskSpecRevision> revisions) {
    double[] sum = new double[2];
    int shortfalls = 0;
    for (TaskSpecRevision revision : revisions) {
      Resources reservation = revision.template().reservation();
      sum[0] += (double) candidate.shortfall(revision) * reservation.nanoCpus();
      sum[1] += (double) candidate.shortfall(revision) * reservation.memoryBytes();
      shortfalls += candidate.shortfall(revision);
    }
    double share = shortfalls == 0 ? 0 : (double) candidate.unplaced(revisions) / shortfalls;
    return new double[] {sum[0] * share, sum[1] * share};
  }

  private static long size(Option option) {
    return option.group().template().map(it -> it.resources().memoryBytes()).orElse(0L)
        * option.candidate().added(option.group());
  }

  /** The fewest nodes with which a group runs as many tasks as it can; empty for none. */
  private Optional<Option> option(GroupForecast group, TaskBatch batch, double nodeCost) {
    Set<TaskSpecRevision> revisions = batch.revisions();
    int before = candidate.shortfall(revisions);
    int guess = (int) Math.min(room(group), Math.max(1, Math.ceil(nodesFor(batch, group))));
    Map<Integer, ScaleUpCandidate> tried = new HashMap<>();
    IntBinaryOperator leftWith =
        (more, limit) -> {
          if (!tried.containsKey(more)) {
            candidate
                .with(group, candidate.added(group) + more, revisions, limit)
                .ifPresent(it -> tried.put(more, it));
          }
          ScaleUpCandidate grown = tried.get(more);
          return grown == null ? TOO_MANY : grown.shortfall(revisions);
        };
    int count = fewest(leftWith, guess, room(group));
    if (count == 0) {
      return optionUnderOverload(group, batch, nodeCost);
    }
    PoolForecast pool = context.pool(group);
    // Up to a node for each task, because the other nodes of the pool need not have this size.
    int missing = Math.min(before, fewestNodes(pool) - nodes(pool, candidate));
    count = Math.max(count, Math.min(room(group), missing));
    int left = leftWith.applyAsInt(count, TOO_MANY);
    ScaleUpCandidate grown = Objects.requireNonNull(tried.get(count));
    return left >= before
        ? Optional.empty()
        : Optional.of(
            new Option(group, grown, left, nodeCost * count, waste(group, count, batch, grown)));
  }

  /**
   * When services compete for too few nodes, each of them comes last in some order, so no node
   * lowers its own shortfall. A node helps all the same if it lets any of them run a task.
   */
  private Optional<Option> optionUnderOverload(
      GroupForecast group, TaskBatch batch, double nodeCost) {
    Set<TaskSpecRevision> revisions = batch.revisions();
    Map<Integer, ScaleUpCandidate> tried = new HashMap<>(Map.of(0, candidate));
    IntFunction<ScaleUpCandidate> with =
        count ->
            tried.computeIfAbsent(
                count,
                more ->
                    candidate
                        .with(group, candidate.added(group) + more, revisions, TOO_MANY)
                        .orElseThrow());
    int count =
        fewest((more, limit) -> with.apply(more).unplacedInAllOrders(revisions), 1, room(group));
    int left = candidate.shortfall(revisions);
    return count == 0
        ? Optional.empty()
        : Optional.of(new Option(group, with.apply(count), left, nodeCost * count, 0));
  }

  private int fewestNodes(PoolForecast pool) {
    return fewestNodes.computeIfAbsent(
        pool.name(),
        it ->
            context.fewestNodes(
                pool,
                task -> pool.groups().stream().anyMatch(group -> fit.perNode(task, group) > 0)));
  }

  /**
   * Searches for the smallest number of nodes that leaves as few unplaced tasks as the maximum
   * would. More nodes never leave more tasks unplaced.
   *
   * @param left returns the number of unplaced tasks for a number of nodes, or {@link #TOO_MANY} if
   *     it is above the second argument
   * @param guess where the search starts, from 1 to {@code most}
   */
  private static int fewest(IntBinaryOperator left, int guess, int most) {
    int enough = guess;
    int tooFew = 0;
    for (int step = 1; left.applyAsInt(enough, 0) > 0 && enough < most; step *= 2) {
      tooFew = enough;
      enough = Math.min(most, enough + step);
    }
    int goal = left.applyAsInt(enough, TOO_MANY);
    if (tooFew == 0 && enough > 1 && left.applyAsInt(enough - 1, goal) > goal) {
      return enough; // The guess was right.
    }
    if (goal > 0) {
      tooFew = -1; // Even the maximum is not enough, so fewer nodes may place as many tasks.
    }
    while (enough - tooFew > 1) {
      int middle = (tooFew + enough) >>> 1;
      if (left.applyAsInt(middle, goal) > goal) {
        tooFew = middle;
      } else {
        enough = middle;
      }
    }
    return enough;
  }

  /**
   * Estimates the number of nodes for a batch. Each task's shortfall is that of its worst order, so
   * their sum is too high. It is scaled down to the shortfall of the worst single order.
   */
  private double nodesFor(TaskBatch batch, GroupForecast group) {
    double nodes = 0;
    int shortfalls = 0;
    for (TaskGroupResult taskResult : batch.taskResults()) {
      nodes += (double) taskResult.shortfall() / fit.perNode(taskResult.revision(), group);
      shortfalls += taskResult.shortfall();
    }
    return nodes * candidate.unplaced(batch.revisions()) / shortfalls;
  }

  /** The mean of CPU and memory, without a resource that the tasks do not reserve. */
  private static double waste(
      GroupForecast group, int count, TaskBatch batch, ScaleUpCandidate grown) {
    double cpus = 0;
    double memory = 0;
    for (TaskGroupResult before : batch.taskResults()) {
      Resources reservation = before.revision().template().reservation();
      int placed = before.shortfall() - grown.shortfall(before.revision());
      cpus += (double) placed * reservation.nanoCpus();
      memory += (double) placed * reservation.memoryBytes();
    }
    Resources node = group.template().map(NodeTemplate::resources).orElse(Resources.NONE);
    return DoubleStream.of(
            unused(cpus, (double) node.nanoCpus() * count),
            unused(memory, (double) node.memoryBytes() * count))
        .filter(part -> part >= 0)
        .average()
        .orElse(0);
  }

  /** Returns the unreserved share of a resource; negative if nothing is reserved or added. */
  private static double unused(double reserved, double added) {
    return reserved > 0 && added > 0 ? Math.max(0, 1 - reserved / added) : -1;
  }

  /** Removes nodes that became unnecessary because of nodes that were added later. */
  private void trim() {
    Set<TaskSpecRevision> all =
        candidate.result().groups().stream().map(TaskGroupResult::revision).collect(toSet());
    int shortfall = candidate.shortfall(all);
    for (GroupForecast group : context.groups) {
      PoolForecast pool = context.pool(group);
      while (candidate.added(group) > 0 && nodes(pool, candidate) > fewestNodes(pool)) {
        Optional<ScaleUpCandidate> fewer =
            candidate.with(group, candidate.added(group) - 1, all, shortfall);
        if (fewer.isEmpty()
            || fewer.get().unplacedInAllOrders(all) > candidate.unplacedInAllOrders(all)) {
          break;
        }
        candidate = fewer.get();
      }
    }
  }

  /** Returns the groups of workers that can get a node now, with room for global services. */
  public List<GroupForecast> growable(GroupCompatibility fit) {
    return fit.withRoomForGlobalServices(
        context.groups.stream()
            .filter(it -> !it.hasManagers() && it.template().isPresent())
            .filter(it -> obstacle(it).isEmpty())
            .toList());
  }
}
