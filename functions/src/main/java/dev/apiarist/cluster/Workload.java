package dev.apiarist.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what kind of service this is, and what the end of one of its tasks means.
 *
 * <p>The exit status alone does not say it. A task that fails its health check counts as complete
 * if its container then stops gracefully (moby/moby {@code
 * daemon/cluster/executor/container/controller.go}: {@code Start} and {@code Wait}). So the
 * specification decides. Tasks are evidence only where it leaves the kind open.
 *
 * @param history the tasks that count, also those that have ended
 */
public record Workload(Service service, List<Task> history) {
  private static final Duration RECENTLY = Duration.ofHours(1);
  private static final Duration LONGEST_JOB = Duration.ofDays(1);

  /** What the tasks of a service are meant to do. */
  public enum Kind {
    /** They keep running. */
    SERVER,
    /** They end by themselves now and then, and Swarm restarts them. */
    WORKER,
    /** They complete once. */
    JOB,
    /** They complete, and run again after a long restart delay. */
    REPEATING_JOB,
    /** Apiarist starts them on a schedule. */
    SCHEDULED_JOB,
    /** They keep running, or complete once. Nothing has shown yet which. */
    SERVER_OR_JOB;

    /** Reads a value of the label {@code kind}. */
    public static Optional<Kind> read(String word) {
      return Stream.of(SERVER, WORKER, JOB)
          .filter(it -> it.name().equalsIgnoreCase(word.strip()))
          .findFirst();
    }

    public boolean isFailure(Task task) {
      return Ending.of(task, this != SERVER).isFailure();
    }

    public boolean isSuccess(Task task) {
      return Ending.of(task, this != SERVER) == Ending.AS_INTENDED;
    }
  }

  /** Returns the kind that the specification states; empty if it leaves the kind open. */
  public static Optional<Kind> declaredKind(Service service) {
    return certainKind(service).or(() -> impliedKind(service));
  }

  /** Whether no mode, label, port or route says what its kind is. */
  public static boolean isKindUncertain(Service service) {
    return certainKind(service).isEmpty();
  }

  /** Returns the declared kind, if only the restart policy or the health check implies it. */
  public static Optional<Kind> guessedKind(Service service) {
    return isKindUncertain(service) ? impliedKind(service) : Optional.empty();
  }

  private static Optional<Kind> certainKind(Service service) {
    if (service.isJob()) {
      return Optional.of(Kind.JOB);
    }
    if (service.isScheduled()) {
      return Optional.of(Kind.SCHEDULED_JOB);
    }
    return labelledKind(service)
        .or(() -> takesRequests(service) ? Optional.of(Kind.SERVER) : Optional.empty());
  }

  private static Optional<Kind> labelledKind(Service service) {
    Optional<Kind> label =
        isMigration(service) ? Optional.of(Kind.JOB) : service.label("kind").flatMap(Kind::read);
    return label.map(it -> it == Kind.JOB ? kindOfJob(service) : it);
  }

  private static Optional<Kind> impliedKind(Service service) {
    if (!service.restartsTasks() || service.currentRevision().repeats()) {
      return Optional.of(kindOfJob(service));
    }
    return service.hasHealthCheck() ? Optional.of(Kind.SERVER) : Optional.empty();
  }

  private static Kind kindOfJob(Service service) {
    if (!service.restartsCompletedTasks()) {
      return Kind.JOB;
    }
    return service.currentRevision().repeats() ? Kind.REPEATING_JOB : Kind.WORKER;
  }

  /** Whether it publishes a port, or has a route. */
  public static boolean takesRequests(Service service) {
    boolean hasTraefikRoute =
        !"false".equals(service.labels().get("traefik.enable"))
            && service.labels().keySet().stream().anyMatch(it -> it.startsWith("traefik."));
    return !service.publishedPorts().isEmpty()
        || !ServiceLabels.named(service, "port").isEmpty()
        || hasTraefikRoute;
  }

  public static boolean isDeclaredAs(Kind kind, Service service) {
    return declaredKind(service).equals(Optional.of(kind));
  }

  /** Whether a deployment runs it before the servers change. */
  public static boolean isMigration(Service service) {
    return service.isOn("migration", false);
  }

  /** Returns the tasks that count as failed outside a deployment or a move. */
  public List<Task> failures(Instant now) {
    boolean mayComplete = !mustKeepRunning(now);
    return history.stream().filter(it -> Ending.of(it, mayComplete).isFailure()).toList();
  }

  /** A port is no evidence, because some servers recycle themselves. */
  private boolean mustKeepRunning(Instant now) {
    if (declaredKind(service).orElse(Kind.SERVER) != Kind.SERVER) {
      return false;
    }
    return labelledKind(service).isPresent() || service.hasHealthCheck() || endsOnlyOnOneNode(now);
  }

  /** This shows a health check that is only in the image, which no manager knows. */
  private boolean endsOnlyOnOneNode(Instant now) {
    List<Task> completed =
        history.stream().filter(it -> it.isComplete() && isRecent(it, now)).toList();
    return completed.stream()
                .filter(it -> lifetime(it, now).compareTo(TaskFailures.PROOF) < 0)
                .count()
            >= TaskFailures.REPEATED
        && completed.stream().map(Task::node).distinct().count() == 1
        && !completesAnyway(
            it -> it.isRunning() && !it.node().equals(completed.getFirst().node()), now);
  }

  private static boolean isRecent(Task task, Instant now) {
    return task.created().plus(RECENTLY).isAfter(now);
  }

  /**
   * Returns the kind. The history must be that of one version, which is known to be good.
   *
   * @param seen what that version was when it was deployed
   */
  public Kind kind(Optional<Kind> seen, Instant now) {
    return declaredKind(service)
        .orElseGet(
            () -> service.restartsCompletedTasks() ? serverOrWorker(seen, now) : serverOrJob(seen));
  }

  /**
   * Returns the kind that the tasks show, whatever the specification implies; empty if they show
   * none, or contradict each other. The history must be that of versions known to be good.
   */
  public Optional<Kind> observedKind(Instant now) {
    List<Task> running = history.stream().filter(Task::isRunning).toList();
    if (outlivesAnyJob(now)) {
      return Optional.of(Kind.SERVER);
    }
    boolean hasKeptRunning = !running.isEmpty() || history.stream().anyMatch(this::wasStopped);
    if (history.stream().noneMatch(Task::isComplete)) {
      return hasKeptRunning ? Optional.of(Kind.SERVER) : Optional.empty();
    }
    if (kindOfJob(service) != Kind.WORKER) {
      return hasKeptRunning ? Optional.empty() : Optional.of(kindOfJob(service));
    }
    // Tasks that never become healthy complete too, but Swarm does not show them as running.
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(serverOrWorker(Optional.of(Kind.SERVER), now));
  }

  /** Whether it counts as a job, and its running tasks are the first that could show otherwise. */
  public boolean mayBeInFirstRun(Instant now) {
    return !isDeclaredAs(Kind.SERVER, service)
        && history.stream().anyMatch(Task::isRunning)
        && history.stream().noneMatch(it -> it.isComplete() || it.state() == Task.State.SHUTDOWN)
        && !outlivesAnyJob(now);
  }

  private boolean outlivesAnyJob(Instant now) {
    return history.stream()
        .anyMatch(it -> it.isRunning() && lifetime(it, now).compareTo(LONGEST_JOB) >= 0);
  }

  /** Swarm also shuts down tasks that are pending, or wait for their next run. */
  private boolean wasStopped(Task task) {
    return task.state() == Task.State.SHUTDOWN
        && task.container().isPresent()
        && !service.currentRevision().repeats();
  }

  /** Without evidence, a task that exits again and again is a broken server. */
  private Kind serverOrWorker(Optional<Kind> seen, Instant now) {
    // One exit of a known server may be a docker stop.
    int times = seen.isPresent() ? 2 : 1;
    boolean endsOften =
        slots().stream().anyMatch(it -> it.stream().filter(Task::isComplete).count() >= times);
    return seen.equals(Optional.of(Kind.WORKER)) || (endsOften && completesAnyway(_ -> true, now))
        ? Kind.WORKER
        : Kind.SERVER;
  }

  /**
   * Whether its tasks have ended as those of a job do, and no port, route or label says that it is
   * a server. To start it again could repeat a migration.
   */
  public boolean mayBeFinishedJob() {
    return !service.restartsCompletedTasks()
        && !takesRequests(service)
        && labelledKind(service).orElse(Kind.JOB) == Kind.JOB
        && !history.isEmpty()
        && slots().stream().allMatch(it -> it.getLast().isComplete());
  }

  private Kind serverOrJob(Optional<Kind> seen) {
    boolean hasCompleted = mayBeFinishedJob();
    if (seen.equals(Optional.of(Kind.SERVER))) {
      // Someone has stopped the server, or a job has outlasted the watch of its deployment.
      return hasCompleted ? Kind.SERVER_OR_JOB : Kind.SERVER;
    }
    if (hasCompleted || seen.equals(Optional.of(Kind.JOB))) {
      return Kind.JOB;
    }
    return history.stream().anyMatch(Workload::ranUntilStopped) ? Kind.SERVER : Kind.SERVER_OR_JOB;
  }

  /**
   * Whether it is usual for this version's tasks to exit with status 0. Some servers do so too, for
   * example after a number of requests, and that must not fail their moves.
   *
   * @param witnesses the tasks that show the opposite by far outliving those that have ended
   */
  public boolean completesAnyway(Predicate<Task> witnesses, Instant now) {
    return labelledKind(service)
        .map(it -> it != Kind.SERVER)
        .orElseGet(() -> endsAnyway(Task.State.COMPLETE, 1, witnesses, now));
  }

  /** Like {@link #completesAnyway}, for tasks that crash. */
  public boolean failsAnyway(Predicate<Task> witnesses, Instant now) {
    return endsAnyway(Task.State.FAILED, 2, witnesses, now);
  }

  private boolean endsAnyway(Task.State state, int times, Predicate<Task> witnesses, Instant now) {
    List<Duration> lifetimes =
        history.stream()
            .filter(task -> task.state() == state && isRecent(task, now))
            .map(task -> lifetime(task, now))
            .toList();
    return lifetimes.size() >= times
        && history.stream()
            .filter(witnesses.and(Workload::ranUntilStopped))
            .allMatch(
                task ->
                    lifetime(task, now).compareTo(Collections.max(lifetimes).multipliedBy(2)) <= 0);
  }

  private static boolean ranUntilStopped(Task task) {
    return task.isRunning() || task.state() == Task.State.SHUTDOWN;
  }

  private static Duration lifetime(Task task, Instant now) {
    return task.hasEnded()
        ? Duration.between(task.created(), task.changed())
        : Duration.between(task.changed(), now);
  }

  /**
   * Whether it has done its work, as a migration has: its last task ended well, and none waits.
   *
   * @param running how many of its tasks run
   */
  public boolean hasFinished(long running) {
    return service.mayFinish()
        && history.stream().filter(Task::isDesired).count() <= running
        && lastEnded(history).filter(Task::isComplete).isPresent();
  }

  public static Optional<Task> lastEnded(List<Task> tasks) {
    return tasks.stream().filter(Task::hasEnded).max(Comparator.comparing(Task::changed));
  }

  /** Returns the last task of each slot in which Swarm starts no other. */
  public Stream<Task> unreplaced() {
    return slots().stream()
        .filter(slot -> slot.stream().noneMatch(Task::isActive))
        .map(List::getLast)
        .filter(task -> task.desiredState() == Task.State.SHUTDOWN);
  }

  /** Whether Swarm has left it without a task, because its restart attempts are used up. */
  public boolean hasUsedUpRestarts() {
    return service.limitsRestarts()
        && service.replicas().orElse(0) > 0
        && history.stream().noneMatch(Task::isActive)
        && unreplaced()
            .max(Comparator.comparing(Task::created))
            .filter(it -> !it.isComplete())
            .filter(it -> it.revision().number() == service.currentRevision().number())
            .isPresent();
  }

  /** Returns the tasks of each replica, or of each node of a global service, the oldest first. */
  public Collection<List<Task>> slots() {
    return history.stream()
        .sorted(Comparator.comparing(Task::created))
        .collect(
            Collectors.groupingBy(
                it -> service.isGlobal() ? it.node() : it.slot(),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }
}
