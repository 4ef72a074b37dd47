package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.Rejections;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker.Kind;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the reasons why a node must not be removed, even if its tasks fit elsewhere. */
public final class EvictionBlockers {
  private static final Duration TIME_TO_JOIN = Duration.ofMinutes(10);
  private static final String FIX_RELEASE = "deploy a corrected version, or roll it back";
  private static final String UNPROTECT = "remove the label";

  private final PlanningContext context;
  final PinnedServices pinned;
  final DataBlockers data;
  private final Map<NodeId, List<Task>> tasks = new HashMap<>();
  private final Map<ServiceId, List<Task>> tasksByService;

  private final Map<NodeId, List<UnfinishedWork>> work;
  private final Map<Node, String> endangered;

  /** The rollbacks in force, by the node that came back. */
  private final Map<NodeId, Rollback> rollbacks = new LinkedHashMap<>();

  public EvictionBlockers(PlanningContext context) {
    this.context = context;
    this.tasksByService =
        context.observed.tasks().stream().collect(Collectors.groupingBy(Task::service));
    this.work = UnfinishedWork.byNode(context.observed, context.now);
    this.endangered =
        context.swarm.services().stream().anyMatch(Service::isUpdating)
            ? context.recheck().endangered(context.now)
            : Map.of();
    this.pinned = new PinnedServices(context, tasksByService);
    this.data = new DataBlockers(context, tasksByService);
    for (Node node : context.swarm.nodes()) {
      Rollback.inForce(node, context.swarm.services(), context.now)
          .ifPresent(rollback -> rollbacks.put(node.id(), rollback));
    }
    for (Task task : context.observed.tasks()) {
      if (task.holdsResources() && (task.isActive() || isOnDownNode(task))) {
        tasks.computeIfAbsent(task.node().orElseThrow(), it -> new ArrayList<>()).add(task);
      }
    }
  }

  /** Returns the scheduled jobs for whose runs the node's removal waits. */
  public List<Service> awaitedJobs(NodeId node) {
    return tasksOn(node).stream()
        .filter(context::isAwaitedRun)
        .flatMap(task -> context.service(task.service()).stream())
        .toList();
  }

  /** Until its job is done, the node may as well take tasks. An upgrade drains it, and waits. */
  Optional<Blocker> longJob(Node node) {
    return work.getOrDefault(node.id(), List.of()).stream()
        .filter(it -> it.isLongJob() && !isDown(node))
        .findFirst()
        .map(
            it ->
                new Blocker(
                    Kind.NOT_RESTARTED,
                    Optional.of(it.task().service()),
                    it.describe(),
                    "wait until the task has stopped"));
  }

  /** Holds only against removals that add no nodes. */
  Optional<Blocker> lackedRoom(Node node) {
    return Optional.ofNullable(rollbacks.get(node.id()))
        .filter(Rollback::isForLackOfRoom)
        .map(it -> new Blocker(Kind.ROLLBACK, Optional.empty(), it.error(), it.remedy()));
  }

  /** Returns the reasons that hold for every kind of removal, the gravest first. */
  public List<Blocker> all(Node node) {
    List<Blocker> found = new ArrayList<>();
    protection(node.nodeLabels(), node.joinedAt())
        .or(() -> protection(node.engineLabels(), node.joinedAt()))
        .map(it -> new Blocker(Kind.PROTECTED, Optional.empty(), "it has the " + it, UNPROTECT))
        .ifPresent(found::add);
    for (Task task : tasksOn(node.id())) {
      Optional<Service> service = context.service(task.service());
      service.flatMap(it -> protection(task, it)).ifPresent(found::add);
      if (!isDown(node)) {
        service
            .map(it -> notRestarted(task, it))
            .orElseGet(() -> unknownService(task))
            .ifPresent(found::add);
        service.flatMap(it -> lastReplicas(task, it)).ifPresent(found::add);
        service.flatMap(it -> failedRelease(task, it, node)).ifPresent(found::add);
      }
    }
    List<Blocker> files = data.find(node);
    found.addAll(files);
    if (!isDown(node)) {
      found.addAll(pinned.find(node, servicesOn(node).toList(), ownerOf(files)));
      rolledBack(node).ifPresent(found::add);
      leaderChange(node).ifPresent(found::add);
      servicesOn(node).flatMap(it -> newNetwork(it, node).stream()).forEach(found::add);
    }
    return found.stream().distinct().sorted(Comparator.comparing(Blocker::kind)).toList();
  }

  List<Blocker> pinnedAfter(Node node, Function<Node, Optional<Node>> afterwards) {
    return isDown(node)
        ? List.of()
        : pinned.findAfter(node, servicesOn(node).toList(), ownerOf(data.find(node)), afterwards);
  }

  /** Nodes reconnect when a manager leaves. But an even number of managers must not last. */
  Optional<Blocker> leaderChange(Node node) {
    if (node.role() != Node.Role.MANAGER || endangered.isEmpty()) {
      return Optional.empty();
    }
    long own =
        context.swarm.nodes().stream()
            .filter(it -> it.manager().isPresent() && it.instance().isPresent())
            .count();
    String why = "a change of managers could stop " + endangered.values().iterator().next();
    return Optional.of(new Blocker(Kind.FAILED_RELEASE, Optional.empty(), why, FIX_RELEASE))
        .filter(_ -> node.instance().isEmpty() || own % 2 == 1);
  }

  private Optional<Blocker> newNetwork(Service service, Node from) {
    return endangered.entrySet().stream()
        .filter(
            it ->
                !it.getKey().id().equals(from.id())
                    && context.recheck().mayAttach(service, it.getKey()))
        .findFirst()
        .map(
            it ->
                "a move of %s to %s could stop %s"
                    .formatted(service.name(), it.getKey().name(), it.getValue()))
        .map(why -> new Blocker(Kind.FAILED_RELEASE, service, why, FIX_RELEASE));
  }

  private static Predicate<Service> ownerOf(List<Blocker> files) {
    return service -> files.stream().anyMatch(it -> it.service().equals(Optional.of(service.id())));
  }

  private Optional<Blocker> rolledBack(Node node) {
    return Optional.ofNullable(rollbacks.get(node.id()))
        .filter(it -> !it.isForLackOfRoom())
        .filter(
            it ->
                !it.isOvercome(
                    node.id(),
                    it.service().map(tasksByService::get).orElse(List.of()),
                    context.now))
        .or(() -> failureThatNeeds(node))
        .map(
            it ->
                new Blocker(
                    Kind.ROLLBACK,
                    it.service(),
                    it.describe(context.swarm.services()),
                    remedy(it)));
  }

  private Optional<Rollback> failureThatNeeds(Node node) {
    return failureOfAny(
        servicesOn(node)
            .filter(it -> !it.isGlobal() && !canSpare(it, node))
            .map(Service::id)
            .collect(Collectors.toSet()));
  }

  private boolean canSpare(Service service, Node node) {
    List<Task> all = tasksByService.getOrDefault(service.id(), List.of());
    return failureOfAny(Set.of(service.id()))
        .filter(it -> it.canSpare(node.id(), service, all, context.now))
        .isPresent();
  }

  private String remedy(Rollback rollback) {
    boolean isOfUpgrade =
        rollbacks.entrySet().stream()
            .filter(it -> it.getValue().equals(rollback))
            .flatMap(it -> context.node(it.getKey()).stream())
            .anyMatch(rollback::isFailedUpgradeOf);
    return (isOfUpgrade ? Rollback.GO_BACK : "")
        + rollback.remedy()
        + ". An upgrade or takeover that you start tries again at once";
  }

  /** Returns a rollback in force, on any node, because tasks of one of these services failed. */
  public Optional<Rollback> failureOfAny(Set<ServiceId> services) {
    return rollbacks.values().stream()
        .filter(it -> it.isFailure() && it.service().filter(services::contains).isPresent())
        .findFirst();
  }

  /** Upgrades and takeovers bring new nodes, which may accept the tasks. */
  Optional<Blocker> rejected(Node node) {
    Rejections rejections = context.rejections();
    for (Service service : servicesOn(node).filter(it -> rejections.has(it.id())).toList()) {
      List<NodeId> others =
          pinned.hosts(service).map(Node::id).filter(it -> !it.equals(node.id())).toList();
      if (!others.isEmpty() && others.stream().allMatch(it -> rejections.has(service.id(), it))) {
        String name = context.name(service.id());
        return Optional.of(
            new Blocker(
                Kind.REJECTED,
                service,
                name + " was rejected by every other node that could run it",
                "fix the error that docker service ps --no-trunc " + name + " shows"));
      }
    }
    return Optional.empty();
  }

  /** Whether a node joined during a removal that was rolled back, or was still launching then. */
  public boolean wasBoughtForRollback(Node node) {
    return node.joinedAt()
        .filter(
            joined ->
                rollbacks.values().stream()
                    .filter(it -> it.at().plus(Duration.ofDays(1)).isAfter(context.now))
                    .anyMatch(
                        it ->
                            it.buyingSince().filter(joined::isAfter).isPresent()
                                && joined.isBefore(it.at().plus(TIME_TO_JOIN))))
        .isPresent();
  }

  private Optional<Blocker> protection(Task task, Service service) {
    return protection(service.labels(), task.createdAt())
        .filter(_ -> !service.isJob())
        .map(label -> context.name(service.id()) + " on it has the " + label)
        .map(why -> new Blocker(Kind.PROTECTED, service, why, UNPROTECT));
  }

  /**
   * Describes the protection by {@link LabelKeys#PROTECT}; empty if there is none. A value that
   * cannot be parsed protects permanently.
   *
   * @param since when a duration in the label began; if empty, the protection has not expired
   */
  private Optional<String> protection(Map<String, String> labels, Optional<Instant> since) {
    String value = labels.getOrDefault(LabelKeys.PROTECT, "false");
    if (!Quantities.readSwitch(value).orElse(true)) {
      return Optional.empty();
    }
    String label = "label " + LabelKeys.PROTECT + "=" + value;
    Optional<Duration> span = Quantities.DURATION.read(value);
    if (span.isEmpty() || since.isEmpty()) {
      return Optional.of(label);
    }
    Instant until = since.get().plus(span.get());
    return context.now.isBefore(until)
        ? Optional.of(label + ", until " + until.truncatedTo(ChronoUnit.SECONDS))
        : Optional.empty();
  }

  private boolean isOnDownNode(Task task) {
    return task.node().flatMap(context::node).filter(EvictionBlockers::isDown).isPresent();
  }

  static boolean isDown(Node node) {
    return node.state() == Node.State.DOWN;
  }

  public Map<ServiceId, Integer> tasksToMove(NodeId node) {
    Map<ServiceId, Integer> counts = new TreeMap<>(Comparator.comparing(ServiceId::value));
    for (Task task : tasksOn(node)) {
      context
          .service(task.service())
          .filter(service -> !service.isGlobal() && !service.isScheduled())
          .ifPresent(service -> counts.merge(service.id(), 1, Integer::sum));
    }
    return counts;
  }

  List<Task> tasksOn(NodeId node) {
    return tasks.getOrDefault(node, List.of());
  }

  private Stream<Service> servicesOn(Node node) {
    return tasksOn(node.id()).stream()
        .map(Task::service)
        .distinct()
        .flatMap(id -> context.service(id).stream());
  }

  private static Optional<Blocker> unknownService(Task task) {
    return Optional.of(
        new Blocker(
            Kind.NOT_RESTARTED,
            Optional.empty(),
            "task " + task.id() + " on it belongs to an unknown service",
            "wait until the task has stopped"));
  }

  private Optional<Blocker> notRestarted(Task task, Service service) {
    Kind kind = context.isAwaitedRun(task) ? Kind.RUN : Kind.NOT_RESTARTED;
    String name = context.name(service.id());
    BiFunction<String, String, Optional<Blocker>> blocker =
        (why, remedy) -> Optional.of(new Blocker(kind, service, why, remedy));
    if (service.runsToCompletion()) {
      return blocker.apply("a task of the job " + name + " runs on it", "wait until it has ended");
    }
    if (service.isGlobal()) {
      return Optional.empty();
    }
    return switch (service.restartPolicy()) {
      case ALWAYS, LIMITED_IN_WINDOW -> Optional.empty();
      // If another task takes over before the drain, it does not matter whether Swarm restarts it.
      case LIMITED ->
          service.allowsAdditionalTasks()
              ? Optional.empty()
              : blocker.apply(
                  name + " on it is restarted only a limited number of times (max_attempts)",
                  "give its restart policy a window");
      case NEVER ->
          blocker.apply(
              name + " on it is never restarted (restart condition none)",
              "wait until the task has ended, or change the restart condition");
    };
  }

  /** Without a surge, the drain stops all tasks of a service on the node at once. */
  private Optional<Blocker> lastReplicas(Task task, Service service) {
    return Optional.of(service)
        .filter(it -> task.isRunning() && it.replicas().orElse(0) > 1)
        .filter(it -> !it.allowsAdditionalTasks() && !it.mayRepeat())
        .filter(
            it ->
                tasksByService.getOrDefault(it.id(), List.of()).stream()
                    .filter(other -> other.isDesired() && other.node().isPresent())
                    .allMatch(other -> other.node().equals(task.node())))
        .map(
            it ->
                new Blocker(
                    Kind.PINNED,
                    it,
                    "all running replicas of "
                        + context.name(it.id())
                        + " are on it, and would stop together",
                    "spread them with max_replicas_per_node, or scale the service to 1 for the move"));
  }

  /**
   * Swarm replaces a task with one of the service's present specification (moby/swarmkit {@code
   * manager/orchestrator/restart/restart.go}), so the old tasks may be the only ones that work.
   */
  private Optional<Blocker> failedRelease(Task task, Service service, Node node) {
    if (service.mode() != Service.Mode.REPLICATED || !task.isRunning()) {
      return Optional.empty();
    }
    return Optional.ofNullable(whyIrreplaceable(task, service, node))
        .map(
            why ->
                new Blocker(
                    Kind.FAILED_RELEASE, service, context.name(service.id()) + why, FIX_RELEASE));
  }

  private @Nullable String whyIrreplaceable(Task task, Service service, Node node) {
    List<Task> all = tasksByService.getOrDefault(service.id(), List.of());
    if (task.revision().equals(service.currentRevision())) {
      return service.needsAllTasks(all.stream().filter(Task::isRunning).count())
          ? " runs on it, and its update is paused"
          : null;
    }
    String earlier = " runs an earlier revision on it, and ";
    if (service.updateStatus() == Service.UpdateStatus.PAUSED) {
      return earlier + "its update is paused";
    }
    if (newTasksFail(service)) {
      return earlier + "its new tasks fail";
    }
    // If the node came back from its pause, Swarm would reject the task.
    return all.stream().anyMatch(Task::hasNoSuitableNode)
            && !Constraint.areMet(node, service.constraints())
        ? earlier + "its new tasks find no node"
        : null;
  }

  /** Outside of an update, a task that Swarm holds back waits for the restart of a failed one. */
  private boolean newTasksFail(Service service) {
    List<Task> current =
        tasksByService.getOrDefault(service.id(), List.of()).stream()
            .filter(task -> task.revision().equals(service.currentRevision()))
            .toList();
    return current.stream().noneMatch(Task::isRunning)
        && current.stream()
            .anyMatch(
                task ->
                    (task.hasFailed() && !precedesUpdate(task, service))
                        || (task.desiredState() == Task.State.READY && !service.isUpdating()));
  }

  /**
   * A rollback or a repeated release returns to a revision whose old failures Swarm still lists.
   */
  private static boolean precedesUpdate(Task task, Service service) {
    return service.isUpdating()
        && service
            .updateStartedAt()
            .flatMap(start -> task.statusUpdatedAt().filter(start::isAfter))
            .isPresent();
  }
}
