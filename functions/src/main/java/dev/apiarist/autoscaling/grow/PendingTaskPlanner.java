package dev.apiarist.autoscaling.grow;

import static java.util.stream.Collectors.groupingBy;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.SurplusTasks;
import dev.apiarist.autoscaling.forecast.WaitingDemand;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.CapacityIncrease;
import dev.apiarist.autoscaling.plan.CapacityPlan.PendingTask;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection.About;
import dev.apiarist.autoscaling.plan.CapacityPlan.Schedulability;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.Fit;
import dev.apiarist.scheduler.SimulationResult.PreassignedTaskResult;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans the nodes for pending tasks, and explains what happens to each task.
 *
 * <p>The resources of a stopping task count as free for up to a minute, so a rolling update adds no
 * nodes. Headroom adds no node during a surge, because Swarm has not yet chosen which tasks stop.
 */
public final class PendingTaskPlanner {
  private static final int MAX_NAMED_SERVICES = 5;

  /** A surge that is overdue usually ends in the next pass. */
  private static final Duration TIME_TO_END_SURGE = Duration.ofMinutes(2);

  private final PlanningContext context;
  private final GroupCompatibility fit;
  private final SimulationResult baseline;
  private final List<Rejection> refused;
  private final Map<TaskSpecRevision, Integer> waiting;
  private final ScaleUpCandidate expected;
  private final ScaleUp scaleUp;
  private final ScaleUpCandidate scaledUp;
  private final List<PendingTask> tasks = new ArrayList<>();
  private final Map<String, Boolean> isAtMaximum = new HashMap<>();

  public PendingTaskPlanner(
      PlanningContext context, SimulationResult baseline, List<Rejection> refused) {
    this.context = context;
    this.fit = new GroupCompatibility(context);
    this.baseline = baseline;
    this.refused = refused;
    this.waiting = WaitingDemand.pendingTasks(context);
    // Which tasks stop at the end of a surge is a guess. Headroom can wait until it is known.
    Scenario state = context.expectedState().withPendingTasks(waiting);
    boolean isSurging = SurplusTasks.holdRoom(context.swarm, context.now.minus(TIME_TO_END_SURGE));
    this.expected = new ScaleUpCandidate(isSurging ? state : context.withHeadroom(state), context);
    this.scaleUp = new ScaleUp(context, fit, expected);
    this.scaledUp = scaleUp.grow();
    baseline.groups().forEach(this::explain);
    baseline.preassignedTasks().forEach(this::explain);
    reportBound();
    for (TaskGroupResult taskResult : scaledUp.result().groups()) {
      if (taskResult.shortfall() > 0) {
        context
            .headroomOf(taskResult.revision())
            .ifPresent(group -> refuseHeadroom(group, taskResult.revision()));
      }
    }
    tasks.sort(
        Comparator.<PendingTask, String>comparing(task -> task.service().value())
            .thenComparing(PendingTask::task));
  }

  private void refuse(int tasks, ServiceId service, List<Obstacle> why) {
    String name = context.name(service);
    String what = ResourceText.count(tasks, "task") + " of " + name;
    String action = action(why);
    refused.add(
        new Rejection(
            About.WORK,
            name,
            what,
            String.join("; ", texts(why)),
            NodeObstacles.keepsData(context, service)
                    && why.stream()
                        .filter(it -> !it.action().isEmpty())
                        .limit(1)
                        .anyMatch(it -> !it.isCommand())
                ? action + ". On another node, " + name + " would start empty"
                : action));
  }

  private static String action(List<Obstacle> obstacles) {
    return obstacles.stream()
        .map(Obstacle::action)
        .filter(it -> !it.isEmpty())
        .distinct()
        .collect(Collectors.joining(", or "));
  }

  private static List<String> texts(List<Obstacle> obstacles) {
    return obstacles.stream().map(Obstacle::why).toList();
  }

  private void refuseHeadroom(String pool, TaskSpecRevision revision) {
    List<Obstacle> why =
        fit.compatibleGroups(revision).stream()
            .filter(it -> it.pool().equals(pool))
            .findFirst()
            .map(it -> List.of(obstacle(it)))
            .orElseGet(() -> fit.obstacles(revision));
    refused.add(
        new Rejection(
            About.HEADROOM,
            pool,
            "growth of group " + pool + " for its headroom",
            String.join("; ", texts(why)),
            action(why)));
  }

  public ScaleUp scaleUp() {
    return scaleUp;
  }

  public List<PendingTask> tasks() {
    return tasks;
  }

  /** Counts the pending tasks of each version that get no room, even after the planned growth. */
  public Map<TaskSpecRevision, Integer> withoutRoom() {
    return baseline.groups().stream()
        .filter(it -> !it.taskIds().isEmpty() && scaledUp.shortfall(it.revision()) > 0)
        .map(TaskGroupResult::revision)
        .collect(Collectors.toMap(it -> it, scaledUp::shortfall, Math::max));
  }

  public boolean hasPendingTasksFor(GroupForecast group) {
    return scaledUp.added(group) > 0
        || waiting.keySet().stream().anyMatch(it -> fit.perNode(it, group) > 0)
        || baseline.groups().stream()
            .filter(taskResult -> help(taskResult) == Schedulability.NEEDS_CAPACITY)
            .anyMatch(taskResult -> mayFit(group, taskResult));
  }

  private boolean mayFit(GroupForecast group, TaskGroupResult taskResult) {
    return fit.compatibleGroups(taskResult.revision()).isEmpty()
        || fit.perNode(taskResult.revision(), group) > 0;
  }

  public List<CapacityIncrease> growth() {
    return context.groups.stream()
        .filter(group -> scaledUp.added(group) > 0)
        .map(
            group ->
                new CapacityIncrease(
                    group.facts(),
                    group.facts().desired(),
                    target(group),
                    why(group),
                    Set.copyOf(scaleUp.causes(group).keySet())))
        .toList();
  }

  private int target(GroupForecast group) {
    return group.size() + scaledUp.added(group);
  }

  private String why(GroupForecast group) {
    Map<String, Integer> causes = scaleUp.causes(group);
    String work =
        causes.entrySet().stream()
            .limit(MAX_NAMED_SERVICES)
            .map(cause -> ResourceText.count(cause.getValue(), "task") + " of " + cause.getKey())
            .collect(Collectors.joining(", "));
    return "no room for "
        + work
        + (causes.size() > MAX_NAMED_SERVICES
            ? " and of " + (causes.size() - MAX_NAMED_SERVICES) + " more services"
            : "")
        + (isForWaitingReplicas(causes.keySet())
            ? ", by the CPU that the present nodes really use"
            : "");
  }

  private boolean isForWaitingReplicas(Set<String> services) {
    return waiting.keySet().stream()
        .map(it -> context.name(it.service()))
        .anyMatch(services::contains);
  }

  private void explain(TaskGroupResult taskResult) {
    if (taskResult.taskIds().isEmpty()) {
      return;
    }
    TaskSpecRevision revision = taskResult.revision();
    Schedulability help = help(taskResult);
    List<String> reasons = new ArrayList<>();
    if (help != Schedulability.FITS) {
      taskResult.reasons().stream().limit(1).forEach(it -> reasons.add(it.text()));
      reasons.addAll(remedy(revision));
      int left = scaledUp.shortfall(revision);
      if (left > 0) {
        List<Obstacle> why = new ArrayList<>(unmet(revision));
        context
            .service(revision.service())
            .flatMap(PendingTaskPlanner::waitingUpdate)
            .ifPresent(why::add);
        refuse(left, revision.service(), why);
      }
    }
    Optional<String> group = groupFor(revision, help);
    for (String task : taskResult.taskIds()) {
      tasks.add(new PendingTask(task, revision.service(), help, group, reasons));
    }
  }

  /** Apiarist cannot end a surge during an update: the update could no longer be rolled back. */
  private static Optional<Obstacle> waitingUpdate(Service service) {
    return service
        .surge()
        .filter(surge -> service.updateStatus() == Service.UpdateStatus.IN_PROGRESS)
        .map(
            surge ->
                new Obstacle(
                    "its update also waits for the additional tasks of a move",
                    "docker service scale %s=%d".formatted(service.name(), surge.replicas()),
                    true));
  }

  /** Groups below their maximum come first, then those that are scaled by an alarm. */
  private Optional<String> groupFor(TaskSpecRevision revision, Schedulability help) {
    return help == Schedulability.NEEDS_CAPACITY
        ? fit.compatibleGroups(revision).stream()
            .min(
                Comparator.comparing(this::isAtMaximum)
                    .thenComparing(group -> group.policy().scaleUp()))
            .map(GroupForecast::pool)
        : Optional.empty();
  }

  private boolean isAtMaximum(GroupForecast group) {
    return isAtMaximum.computeIfAbsent(group.name(), _ -> context.pool(group).room(group) <= 0);
  }

  private Schedulability help(TaskGroupResult taskResult) {
    if (taskResult.fit() == Fit.ALWAYS) {
      return Schedulability.FITS;
    }
    boolean helpable =
        taskResult.fit() == Fit.SOMETIMES
            || scaledUp.shortfall(taskResult.revision()) < taskResult.count()
            || !fit.compatibleGroups(taskResult.revision()).isEmpty();
    return helpable ? Schedulability.NEEDS_CAPACITY : Schedulability.CANNOT;
  }

  private List<String> remedy(TaskSpecRevision revision) {
    if (expected.shortfall(revision) == 0) {
      return List.of(
          arriving().isEmpty()
              ? "no new node is needed: tasks are stopping or nodes are returning"
              : "the nodes that are joining are enough: " + arriving());
    }
    List<String> reasons = new ArrayList<>();
    for (GroupForecast group : fit.compatibleGroups(revision)) {
      if (scaledUp.added(group) > 0) {
        reasons.add(describeGrowth(group));
      }
    }
    if (scaledUp.shortfall(revision) > 0) {
      reasons.addAll(texts(unmet(revision)));
    }
    return reasons;
  }

  private String describeGrowth(GroupForecast group) {
    int added = scaledUp.added(group);
    if (group.facts().isForeign()) {
      return CapacityPlan.moreWorkers(group.facts(), added) + " would help";
    }
    return context.pool(group).hasSizes()
        ? "group %s gets %s".formatted(group.pool(), CapacityPlan.nodesOf(group.facts(), added))
        : "group %s grows from %d to %d"
            .formatted(group.name(), group.facts().desired(), target(group));
  }

  private List<Obstacle> unmet(TaskSpecRevision revision) {
    List<GroupForecast> helping = fit.compatibleGroups(revision);
    NodeObstacles nodes = new NodeObstacles(context, revision);
    if (helping.isEmpty() || nodes.keepsData()) {
      Optional<Obstacle> stopped = nodes.stoppedNodes();
      if (stopped.isPresent()) {
        return List.of(stopped.get());
      }
    }
    return helping.isEmpty()
        ? fit.obstacles(revision)
        : helping.stream()
            .map(group -> obstacle(group).of(group.facts().title() + ": "))
            .distinct()
            .toList();
  }

  private Obstacle obstacle(GroupForecast group) {
    return scaleUp.obstacle(group).orElse(new Obstacle("adding nodes to it would not help"));
  }

  private String arriving() {
    return context.groups.stream()
        .filter(group -> group.arriving() > 0)
        .map(group -> group.arriving() + " of " + group.name())
        .collect(Collectors.joining(", "));
  }

  private void explain(PreassignedTaskResult taskResult) {
    taskResult
        .taskId()
        .ifPresent(
            task ->
                tasks.add(
                    new PendingTask(
                        task,
                        taskResult.revision().service(),
                        help(taskResult),
                        Optional.empty(),
                        boundReasons(taskResult, "node " + taskResult.node()))));
  }

  private static Schedulability help(PreassignedTaskResult taskResult) {
    return switch (taskResult.fit()) {
      case ALWAYS -> Schedulability.FITS;
      case SOMETIMES -> Schedulability.NEEDS_CAPACITY;
      case NEVER -> Schedulability.CANNOT;
    };
  }

  /** Reports once per service, because a global service may have a task on every node. */
  private void reportBound() {
    expected.result().preassignedTasks().stream()
        .filter(it -> it.taskId().isPresent() && it.fit() == Fit.NEVER)
        .collect(groupingBy(it -> it.revision().service(), LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (service, taskResults) ->
                refuse(
                    taskResults.size(),
                    service,
                    boundReasons(taskResults.getFirst(), "its own node").stream()
                        .map(Obstacle::new)
                        .toList()));
  }

  private static List<String> boundReasons(PreassignedTaskResult taskResult, String node) {
    if (taskResult.fit() == Fit.ALWAYS) {
      return List.of();
    }
    List<String> reasons = new ArrayList<>();
    taskResult.reasons().stream().limit(1).forEach(it -> reasons.add(it.text()));
    reasons.add("a task of a global service can only run on " + node);
    return reasons;
  }
}
