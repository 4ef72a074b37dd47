package dev.apiarist.autoscaling.relief;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.autoscaling.stay.EvictionBlockers;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.settings.UsePolicy.Relieve;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the reasons why relief must not restart a service. A forced update replaces all of its
 * tasks, so the tasks on other nodes count too.
 */
final class RestartBlockers {
  /** The hot node stays paused for the whole update. */
  private static final int MAX_REPLICAS = 50;

  private static final Duration MAX_WAITING_TIME = Duration.ofHours(1);

  private final PlanningContext context;
  private final Usage usage;
  private final NodeLoads loads;
  private final EvictionBlockers eviction;
  private final Map<NodeId, List<Blocker>> byNode = new HashMap<>();
  private final Map<ServiceId, Optional<Obstacle>> byService = new HashMap<>();
  private final Map<ServiceId, Optional<Obstacle>> gates = new HashMap<>();
  private final Map<NodeId, String> poolByNode = new HashMap<>();

  RestartBlockers(PlanningContext context, Usage usage, NodeLoads loads) {
    this.context = context;
    this.usage = usage;
    this.loads = loads;
    this.eviction = new EvictionBlockers(context);
    context.groups.forEach(it -> it.nodes().forEach(node -> poolByNode.put(node.id(), it.pool())));
  }

  Optional<Obstacle> find(Node hot) {
    return failedMove(hot).or(() -> fillsAnyNode(hot));
  }

  /** After a move has failed, no other is tried. The node has one label for such failures. */
  private Optional<Obstacle> failedMove(Node hot) {
    return Rollback.inForce(hot, context.swarm.services(), context.now)
        .filter(it -> !it.isForLackOfRoom())
        .flatMap(
            rollback ->
                blockers(hot.id()).stream()
                    .filter(it -> it.kind() == Blocker.Kind.ROLLBACK)
                    .findFirst()
                    .map(it -> new Obstacle(it.why(), rollback.remedy())));
  }

  Optional<Obstacle> find(Service service) {
    return findWithOpenGate(service).or(() -> gate(service));
  }

  /** Leaves out pauses and windows. */
  Optional<Obstacle> findWithOpenGate(Service service) {
    return apartFromTime(service).or(() -> rest(service));
  }

  private Optional<Obstacle> apartFromTime(Service service) {
    return byService.computeIfAbsent(
        service.id(),
        _ ->
            kind(service)
                .or(() -> keepsNode(service))
                .or(() -> updateConfig(service))
                .or(() -> writeWaits(service))
                .or(() -> state(service))
                .or(() -> rest(service, ReliefPlan.REPEAT_AFTER)));
  }

  /** Returns the pools in which a restart of the service stops tasks. */
  List<String> pools(Service service) {
    return loads.tasksOf(service.id()).keySet().stream()
        .flatMap(it -> Stream.ofNullable(poolByNode.get(it)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the pause or window that a restart of the service would wait for. */
  Optional<Obstacle> gate(Service service) {
    return gates.computeIfAbsent(service.id(), _ -> askGate(service));
  }

  private Optional<Obstacle> askGate(Service service) {
    String action =
        context.gate.pause().isPresent()
            ? "./apiarist resume CLUSTER"
            : "wait, or widen capacity.windows";
    return context
        .gate
        .whyWait(pools(service), Duration.ZERO)
        .filter(_ -> context.capacity.use().relieve() == Relieve.ON)
        .map(it -> new Obstacle("the move of " + service.name() + " " + it.why(), action));
  }

  private static Optional<Obstacle> kind(Service service) {
    TaskTemplate template = service.currentRevision().template();
    if (service.isGlobal()) {
      return because(service, "runs on every node", "choose larger instances");
    }
    if (!template.blockMounts().isEmpty() || !template.clusterMounts().isEmpty()) {
      return because(service, "would wait for its volume on another node", reserve(service));
    }
    return service.replicas().orElse(0) > MAX_REPLICAS
        ? because(service, "has more than " + MAX_REPLICAS + " tasks to restart", reserve(service))
        : Optional.empty();
  }

  /** Such a task would take the room that others leave, so it is in vain to move them. */
  private Optional<Obstacle> fillsAnyNode(Node hot) {
    return loads.servicesOn(hot.id()).stream()
        .filter(
            it -> !it.isGlobal() && NodeLoads.shareOf(hot, loads.useOfOne(it.id(), hot.id())) > 0.5)
        .filter(it -> apartFromTime(it).isEmpty() && isTooLarge(it))
        .findFirst()
        .map(RestartBlockers::tooLarge);
  }

  private boolean isTooLarge(Service service) {
    List<GroupForecast> groups =
        new GroupCompatibility(context).compatibleGroups(service.currentRevision());
    return !groups.isEmpty()
        && loads.largeEnough(groups, service).isEmpty()
        && context.swarm.nodes().stream()
            .filter(it -> it.availability() != Node.Availability.DRAIN || Removal.isLeaving(it))
            .noneMatch(it -> loads.couldTake(it, service));
  }

  static Obstacle tooLarge(Service service) {
    return new Obstacle(
        "a task of " + service.name() + " would make a new node hot too",
        "limit it, give the service more replicas, or choose larger instances");
  }

  private static Optional<Obstacle> updateConfig(Service service) {
    UpdateConfig config = service.updateConfig();
    int replicas = service.replicas().orElse(0);
    if (replicas > 1 && !service.startsFirst() && config.replacesAllAtOnce(replicas)) {
      return because(
          service,
          "would stop all its replicas at once",
          "in its update_config, set parallelism: 1 or order: start-first");
    }
    if (replicas > 1 && config.goesOnAfterFailure(replicas)) {
      return because(
          service,
          "would go on restarting after a failed task",
          "in its update_config, set failure_action: pause and max_failure_ratio: 0");
    }
    return config.waitingTime(replicas).compareTo(MAX_WAITING_TIME) > 0
        ? because(
            service,
            "would take more than an hour to restart",
            "in its update_config, shorten delay or monitor")
        : Optional.empty();
  }

  private Optional<Obstacle> keepsNode(Service service) {
    for (NodeId node : loads.tasksOf(service.id()).keySet()) {
      for (Blocker blocker : blockers(node)) {
        if (blocker
            .service()
            .map(service.id()::equals)
            .orElse(blocker.kind() == Blocker.Kind.PROTECTED)) {
          String host = context.node(node).orElseThrow().name();
          return because(
              service, "must stay on %s (%s)".formatted(host, blocker.why()), blocker.remedy());
        }
      }
    }
    return eviction
        .failureOfAny(Set.of(service.id()))
        .map(it -> new Obstacle(it.describe(List.of(service)), it.remedy()));
  }

  private Optional<Obstacle> state(Service service) {
    List<Task> tasks = loads.tasksOf(service.id()).values().stream().flatMap(List::stream).toList();
    if (tasks.size() != service.replicas().orElse(0) || !tasks.stream().allMatch(Task::isRunning)) {
      return because(
          service, "does not run all its replicas", "docker service ps " + service.name());
    }
    return tasks.stream().allMatch(it -> usage.of(it).isEmpty())
        ? because(service, "has not been measured yet", "wait for the next report")
        : Optional.empty();
  }

  /** A snapshot has no locks of stacks. */
  private Optional<Obstacle> writeWaits(Service service) {
    Optional<ServiceWrites.Wait> wait =
        new ServiceWrites(context.observed, context.swarm.services(), Map::of, context.now)
            .whyWait(service, Write.RELIEF);
    if (wait.isEmpty()) {
      return Optional.empty();
    }
    return wait.get().cause() == ServiceWrites.Cause.FINISHING_TASK
        ? Optional.of(new Obstacle(wait.get().why(), "wait until the task has stopped"))
        : because(service, "is being updated", "let the update end, or roll it back");
  }

  /** Present while relief has restarted the service too often to do so again. */
  Optional<Obstacle> rest(Service service) {
    return rest(service, Duration.ZERO);
  }

  private Optional<Obstacle> rest(Service service, Duration longerThan) {
    return context
        .lastRelief(service)
        .filter(last -> ReliefPlan.rest(service, last).compareTo(longerThan) > 0)
        .map(last -> last.at().plus(context.capacity.use().scaled(ReliefPlan.rest(service, last))))
        .filter(context.now::isBefore)
        .flatMap(until -> because(service, notBefore(until), reserve(service)));
  }

  private static String notBefore(Instant until) {
    return "has just been moved, and stays until " + until.truncatedTo(ChronoUnit.SECONDS);
  }

  private static String reserve(Service service) {
    return "reserve CPU and memory for " + service.name();
  }

  private List<Blocker> blockers(NodeId node) {
    return byNode.computeIfAbsent(
        node, _ -> context.node(node).map(eviction::all).orElse(List.of()));
  }

  private static Optional<Obstacle> because(Service service, String why, String action) {
    return Optional.of(new Obstacle(service.name() + " " + why, action));
  }
}
