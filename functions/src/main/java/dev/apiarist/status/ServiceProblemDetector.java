package dev.apiarist.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import dev.apiarist.autoscaling.advice.SmallNode;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection.About;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.UpdateStatus;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.controller.health.HealthAlarms;
import dev.apiarist.controller.health.IncompleteServices;
import dev.apiarist.data.NodeData;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.service.RolloutMonitor;
import dev.apiarist.settings.UsePolicy.Relieve;
import dev.apiarist.status.ClusterStatus.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the problems of services, each with what to do about it. */
record ServiceProblemDetector(
    SwarmProblemDetector swarm,
    Map<ServiceId, List<Task>> tasks,
    Map<String, String> incompleteSince) {
  /** How long a task may take to start or to stop. Pulling a large image takes minutes. */
  private static final Duration SLOW_TASK = Duration.ofMinutes(5);

  private static final int MAX_NAMES = 5;

  private static final String CAPACITY = "docs/runbook.md#a-group-does-not-grow";

  /** How long a service may run fewer tasks than it should, whatever the cause. */
  private static final Duration INCOMPLETE = Duration.ofMinutes(2);

  /**
   * @param incompleteSince since when services run too few tasks, by service ID
   */
  ServiceProblemDetector(SwarmProblemDetector swarm, Map<String, String> incompleteSince) {
    this(swarm, swarm.state().tasks().stream().collect(groupingBy(Task::service)), incompleteSince);
  }

  void detect() {
    detectMissingTasks();
    detectOthers();
  }

  void detectMissingTasks() {
    List<Problem> problems = swarm.problems();
    int earlier = problems.size();
    checkPendingTasks();
    swarm.state().services().forEach(this::checkTasks);
    problems.subList(earlier, problems.size()).replaceAll(it -> it.about(HealthAlarms.TASKS));
  }

  void detectOthers() {
    checkReservations();
    swarm.state().services().forEach(this::checkSlowTasks);
    swarm.state().services().forEach(this::checkWaitingUpdate);
    swarm.state().services().forEach(this::checkBlockVolumes);
    swarm.state().services().stream().filter(Service::isScheduled).forEach(this::checkDataOfJob);
    swarm.state().nodes().forEach(this::checkRollback);
    checkDigests();
  }

  private void checkReservations() {
    Map<ServiceId, SmallNode> found = SmallNode.find(swarm.state(), TaskTemplate::reservation);
    for (Service service : swarm.state().services()) {
      SmallNode small = found.get(service.id());
      if (small != null) {
        swarm.see(
            service.name(),
            "a task may be killed for lack of memory: it reserves %dM, but %s"
                .formatted(small.wanted().memoryMib(), small.describe()),
            small.remedy() + "; ",
            "docs/runbook.md#a-task-lacks-memory");
      }
    }
  }

  /**
   * Without a digest, each new task pulls its tag again (moby/moby {@code
   * daemon/cluster/executor/container/adapter.go}: {@code pullImage}).
   */
  private void checkDigests() {
    List<String> unpinned =
        swarm.state().services().stream()
            .filter(it -> it.mode() == Service.Mode.REPLICATED && !it.image().isEmpty())
            .filter(it -> !it.image().contains("sha256:") && !it.isOneOff())
            .filter(it -> it.replicas().orElse(0) > 0)
            .map(Service::name)
            .sorted()
            .toList();
    if (!unpinned.isEmpty() && swarm.snapshot().capacity().use().relieve() == Relieve.ON) {
      swarm.add(
          "images",
          "a relief may deploy a newer image of %s, because Swarm knows only the tag"
              .formatted(ResourceText.some(unpinned, MAX_NAMES)),
          "deploy with --resolve-image always while the managers can reach the registry, or write IMAGE@sha256:DIGEST");
    }
  }

  /** Such a job can end up keeping every node of its group. */
  private void checkDataOfJob(Service job) {
    List<String> nodes =
        new NodeData(swarm.state(), swarm.now())
            .nodesOf(job).stream().map(Node::name).sorted().toList();
    if (nodes.size() > 1) {
      swarm.see(
          job.name(),
          "its runs have left local volumes on %d nodes, which therefore stay (%s)"
              .formatted(nodes.size(), ResourceText.some(nodes, MAX_NAMES)),
          "pin the job to one node, and release the others; ",
          "docs/jobs.md#jobs-with-a-local-volume");
    }
  }

  private void checkRollback(Node node) {
    List<Service> services = swarm.state().services();
    Rollback.inForce(node, services, swarm.now())
        .ifPresent(
            rollback -> rollback.service(services).ifPresent(it -> report(node, rollback, it)));
  }

  private void report(Node node, Rollback rollback, Service service) {
    swarm.see(
        service.name(),
        "node %s came back, because its tasks did not run elsewhere: %s"
            .formatted(node.hostname(), rollback.error()),
        (rollback.isFailedUpgradeOf(node) ? Rollback.GO_BACK : "")
            + (rollback.isFailure()
                ? "make the service run on any node, and deploy it. If a task keeps failing on another node, keep it away from there with docker node update --availability pause NODE. Set that node to active once the task runs, because a paused node starts no tasks at all"
                : "make room for its tasks on other nodes. If they only start slowly, raise timeouts.drain")
            + ". An upgrade or takeover that you start tries again at once; ",
        "docs/rules.md#when-a-node-comes-back");
  }

  private void checkBlockVolumes(Service service) {
    BlockVolumeFault.of(service)
        .forEach(it -> swarm.add(service.name(), it.problem(), it.remedy()));
  }

  private void checkPendingTasks() {
    for (CapacityPlan.Rejection rejected : swarm.plan().rejections()) {
      String what =
          switch (rejected.about()) {
            case WORK -> rejected.what() + " cannot run: ";
            case HEADROOM -> "group " + rejected.subject() + " cannot grow for its headroom: ";
            case STUCK_TASKS ->
                rejected.action().isEmpty() ? "" : "its stuck tasks cannot be released: ";
            case SCALE_DOWN, EVERYTHING -> "";
          };
      if (!what.isEmpty()) {
        swarm
            .problems()
            .add(
                new Problem(
                    rejected.subject(),
                    what + rejected.why(),
                    rejected.action().isEmpty() ? "see " + CAPACITY : rejected.action(),
                    CAPACITY));
      }
    }
  }

  private void checkTasks(Service service) {
    List<Task> current = tasks.getOrDefault(service.id(), List.of());
    String ps = "docker service ps --no-trunc " + service.name();
    if (service.updateStatus() == UpdateStatus.PAUSED) {
      reportPausedUpdate(service, ps);
      return;
    }
    if (service.isJob() && current.stream().allMatch(Task::hasEnded)) {
      checkJob(service);
      return;
    }
    boolean isStarting = current.stream().anyMatch(task -> task.isDesired() && !task.isRunning());
    long running = IncompleteServices.running(current, swarm.now()).size();
    List<Task> unreplaced = unreplacedGlobalTasks(service, current);
    long desired = IncompleteServices.countDesired(service, current) + unreplaced.size();
    if (!isStarting && running >= desired) {
      return;
    }
    List<Task> all = swarm.history(service);
    if (service.isRepeatingJob(all)) {
      return;
    }
    Optional<Duration> incomplete =
        Optional.ofNullable(incompleteSince.get(service.id().value()))
            .map(Instant::parse)
            // Swarm starts no other tasks, so nothing has changed since.
            .or(
                () ->
                    isStarting
                        ? Optional.empty()
                        : Workload.lastEnded(all).flatMap(Task::statusUpdatedAt))
            .filter(since -> running < desired)
            .map(since -> Duration.between(since, swarm.now()))
            .filter(time -> time.compareTo(INCOMPLETE) >= 0);
    List<Task> slots =
        Stream.concat(current.stream().filter(Task::isDesired), unreplaced.stream()).toList();
    List<Task> ended =
        all.stream()
            .filter(task -> task.hasFailed() || task.state() == Task.State.COMPLETE)
            .filter(task -> !isOld(task))
            // Slots go away when a surge ends, or the service shrinks.
            .filter(
                task ->
                    slots.size() < desired || slots.stream().anyMatch(it -> hasSamePlace(it, task)))
            .toList();
    List<Task> healthy =
        current.stream().filter(task -> task.isRunning() && !mayEndAgain(task, ended)).toList();
    if (!isStarting && healthy.size() >= desired) {
      return;
    }
    List<Task> pending = incomplete.isPresent() ? withoutNode(current) : List.of();
    List<Task> failed =
        ended.stream()
            .filter(
                task ->
                    task.hasFailed() && healthy.stream().noneMatch(it -> hasSamePlace(it, task)))
            .filter(task -> pending.stream().noneMatch(it -> hasSamePlace(it, task)))
            .toList();
    if (!RolloutMonitor.errors(failed).isEmpty()) {
      reportFailures(service, failed);
    } else if (incomplete.isPresent()
        && !isExplained(service)
        && !new Workload(service, all).hasFinished(running)) {
      swarm.add(
          service.name(),
          "%d of %d tasks run, for %d minutes now%s"
              .formatted(running, desired, incomplete.get().toMinutes(), reason(service, all)),
          ps + "; docker service logs " + service.name());
    } else if (running < desired
        && !incompleteSince.containsKey(service.id().value())
        && !new Workload(service, all).hasFinished(running)
        && endsRepeatedly(service, ended, healthy)) {
      swarm.add(
          service.name(),
          "%d of %d tasks run, and new ones keep ending%s"
              .formatted(running, desired, reason(service, ended)),
          "docker service logs " + service.name());
    }
  }

  /**
   * Returns a task that has just failed for each node that lacks its task of a global service.
   * Between two attempts, Swarm wants no task there.
   */
  private List<Task> unreplacedGlobalTasks(Service service, List<Task> current) {
    if (service.mode() != Service.Mode.GLOBAL) {
      return List.of();
    }
    Set<NodeId> lacking =
        swarm.state().nodes().stream()
            .filter(node -> node.isSchedulable() && Constraint.areMet(node, service.constraints()))
            .map(Node::id)
            .collect(toCollection(HashSet::new));
    current.stream().filter(Task::isDesired).forEach(it -> it.node().ifPresent(lacking::remove));
    if (lacking.isEmpty()) {
      return List.of();
    }
    List<Task> failed =
        swarm.history(service).stream().filter(task -> task.hasFailed() && !isOld(task)).toList();
    return lacking.stream()
        .flatMap(node -> failed.stream().filter(it -> it.node().equals(Optional.of(node))).limit(1))
        .toList();
  }

  /** Without the controller's memory, only the history shows that a task never stays. */
  private static boolean endsRepeatedly(Service service, List<Task> ended, List<Task> healthy) {
    List<Task> unreplaced =
        ended.stream()
            .filter(task -> task.revision().equals(service.currentRevision()))
            .filter(task -> healthy.stream().noneMatch(it -> hasSamePlace(it, task)))
            .toList();
    return unreplaced.stream()
        .anyMatch(task -> unreplaced.stream().filter(it -> hasSamePlace(it, task)).count() > 1);
  }

  private void reportPausedUpdate(Service service, String ps) {
    List<Task> all = swarm.history(service);
    String errors = RolloutMonitor.errors(all);
    DiskFailures disks = DiskFailures.of(service, all, swarm);
    String what =
        "Swarm has paused its update, because new tasks failed or ended"
            + (errors.isEmpty() ? "" : ": " + errors)
            + disks.describe()
            + (service.isGlobal() ? "" : ". The nodes with its tasks may have to stay");
    if (disks.areOnlyCause()) {
      swarm.see(
          service.name(),
          what,
          "once their node is paused, replaced or has room, docker service update %s resumes the update; "
              .formatted(service.name()),
          DiskFailures.PAGE);
    } else {
      swarm.add(
          service.name(), what, ps + ". Then deploy a corrected version, or " + undo(service));
    }
  }

  /** The paused update may be a rollback, which has no previous image. */
  private static String undo(Service service) {
    if (service.previousImage().isPresent()) {
      return "docker service update --image "
          + service.previousImage().get()
          + " "
          + service.name();
    }
    String stack = service.labels().get(StackDeployment.NAMESPACE);
    // Without a number, the command may pass over the release that has worked.
    return stack == null
        ? "the image that worked"
        : "find the last good release with ./apiarist stack releases %1$s, and run ./apiarist stack rollback %1$s --to NUMBER"
            .formatted(stack);
  }

  /** A program that ran says in its log why it ended. */
  private void reportFailures(Service service, List<Task> failed) {
    String errors = RolloutMonitor.errors(failed);
    boolean hasRun = failed.stream().anyMatch(it -> it.failedBy(TaskError.EXIT));
    swarm.add(
        service.name(),
        "its tasks fail: "
            + TaskError.withoutSubject(errors)
            + DiskFailures.of(service, failed, swarm).describe(),
        (hasRun ? "docker service logs " : "docker service ps --no-trunc ") + service.name());
  }

  /** Swarm shows its failed tasks until it runs again. */
  private void checkJob(Service service) {
    List<Task> all = swarm.history(service);
    List<Task> failed =
        all.stream()
            .filter(Task::hasFailed)
            .filter(task -> all.stream().noneMatch(it -> !it.hasFailed() && hasSamePlace(it, task)))
            .toList();
    if (!RolloutMonitor.errors(failed).isEmpty()) {
      reportFailures(service, failed);
    }
  }

  /**
   * Whether a task replaces several that ended, or one that ended soon, and has not run clearly
   * longer than one of them. A task that starts to fail would be a problem only now and then.
   */
  private boolean mayEndAgain(Task running, List<Task> ended) {
    List<Task> replaced = ended.stream().filter(task -> hasSamePlace(running, task)).toList();
    if (replaced.isEmpty()) {
      return false;
    }
    boolean hasReturned =
        running
            .node()
            .flatMap(swarm::node)
            .flatMap(it -> Rollback.inForce(it, swarm.state().services(), swarm.now()))
            .isPresent();
    List<Duration> before =
        replaced.stream()
            .filter(task -> task.revision().equals(running.revision()))
            // It has got further than a rejected task, and has worked on a node that came back.
            .filter(task -> task.state() != Task.State.REJECTED)
            .filter(task -> !hasReturned || task.node().equals(running.node()))
            .map(task -> age(task, task.statusUpdatedAt().orElse(swarm.now())))
            .toList();
    Instant started = running.statusUpdatedAt().orElse(swarm.now());
    Duration longer = Duration.between(started.plus(IncompleteServices.SHORT_RUN), swarm.now());
    return (before.size() > 1
            || before.stream().anyMatch(time -> time.compareTo(IncompleteServices.SHORT_RUN) < 0))
        && before.stream().anyMatch(time -> longer.compareTo(time) <= 0);
  }

  /** Tasks of a global service have no slot. */
  private static boolean hasSamePlace(Task one, Task other) {
    return one.slot() == other.slot() && (one.slot() > 0 || one.node().equals(other.node()));
  }

  private static Duration age(Task task, Instant at) {
    return Duration.between(task.createdAt().orElse(at), at);
  }

  /** Whether the plan says why tasks of the service are pending. */
  private boolean isExplained(Service service) {
    return swarm.plan().rejections().stream()
        .anyMatch(it -> it.about() == About.WORK && it.subject().equals(service.name()));
  }

  /** The lack of a node matters more than the errors of earlier tasks. */
  private static List<Task> withoutNode(List<Task> tasks) {
    return tasks.stream().filter(it -> it.isDesired() && it.hasNoSuitableNode()).toList();
  }

  private static String reason(Service service, List<Task> all) {
    List<Task> pending = withoutNode(all);
    String errors = RolloutMonitor.errors(pending.isEmpty() ? all : pending);
    if (!errors.isEmpty()) {
      return ": " + errors;
    }
    return Workload.lastEnded(all).filter(task -> task.state() == Task.State.COMPLETE).isPresent()
        ? ": its container exits without an error"
            + (service.hasHealthCheck() ? ". Its health check may stop it" : "")
        : "";
  }

  private void checkSlowTasks(Service service) {
    String slow =
        tasks.getOrDefault(service.id(), List.of()).stream()
            .filter(this::isSlow)
            .filter(task -> task.graceEndsAt().filter(swarm.now()::isBefore).isEmpty())
            .flatMap(task -> task.node().flatMap(swarm::node).stream())
            .filter(Node::isReady)
            .map(Node::hostname)
            .distinct()
            .collect(joining(", "));
    if (!slow.isEmpty()) {
      swarm.see(
          service.name(),
          "its tasks neither start nor stop on " + slow,
          "",
          "docs/runbook.md#tasks-neither-start-nor-stop");
    }
  }

  /**
   * An update waits until the task that it has started runs or ends, although Swarm has replaced it
   * (moby/swarmkit {@code manager/orchestrator/update/updater.go}). A global service also gets a
   * task for a node that has been removed since the update began.
   */
  private void checkWaitingUpdate(Service service) {
    if (service.updateStatus() != UpdateStatus.IN_PROGRESS) {
      return;
    }
    tasks.getOrDefault(service.id(), List.of()).stream()
        .filter(task -> task.revision().equals(service.currentRevision()))
        .filter(task -> task.state().compareTo(Task.State.RUNNING) < 0 && isOld(task))
        .filter(task -> task.node().isPresent())
        .map(task -> task.node().flatMap(swarm::node))
        .filter(node -> node.filter(it -> it.state() != Node.State.DOWN).isEmpty())
        .findFirst()
        .map(node -> node.map(it -> it.hostname() + ", which is Down").orElse("a removed node"))
        .ifPresent(
            where ->
                swarm.add(
                    service.name(),
                    "its update may be waiting for a task on " + where,
                    "to go on without that node, run docker service update --label-add retry=$(date +%s) "
                        + service.name()
                        + ". After that, docker service rollback no longer returns to the earlier version"));
  }

  /** A task with the desired state Ready waits for another one to stop. */
  private boolean isSlow(Task task) {
    return task.holdsResources()
        && task.desiredState() != Task.State.READY
        && !task.isAtWork()
        && isOld(task);
  }

  private boolean isOld(Task task) {
    return task.updatedAt().filter(at -> at.plus(SLOW_TASK).isBefore(swarm.now())).isPresent();
  }
}
