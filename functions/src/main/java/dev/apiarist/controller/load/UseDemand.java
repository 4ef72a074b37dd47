package dev.apiarist.controller.load;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.store.ControllerMemory.Kind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How many tasks the labels {@code cpu} and {@code memory} ask for, by what the nodes report. */
public record UseDemand(Optional<UsageReports> usage, InstantSource clock, ClusterState state) {
  /** How long a new node may take to send its first report. */
  private static final Duration FIRST_REPORT = Duration.ofMinutes(3);

  /** The IDs of the tasks that were last above the target, with their use; by service and label. */
  private static final Kind<Map<String, String>> BUSY_TASKS =
      Kind.texts("BUSY_TASKS", Duration.ofHours(1)).in("replicas");

  /** Keeps that fact small. */
  private static final int MAX_BUSY_TASKS = 100;

  private static final String TRIAL = "a step down shows whether that memory is idle";

  /**
   * Whether only Prometheus knows the whole use of the service: measuring is off, or a task is on a
   * node that has never reported. The controller then only adds replicas that the known use needs.
   */
  public boolean needsPrometheus(Service service) {
    return usage.isEmpty()
        || state.tasksOf(service).stream()
            .filter(Task::isRunning)
            .flatMap(task -> task.node().flatMap(state::node).stream())
            .anyMatch(this::neverReports);
  }

  /** Says why the use of a task that has started is unknown, unless Prometheus is to know it. */
  Optional<String> whyUnmeasured(Service service) {
    if (needsPrometheus(service)) {
      return Optional.empty();
    }
    Instant latest = clock.instant().minus(FIRST_REPORT);
    return state.tasksOf(service).stream()
        .filter(it -> it.isAtWork() && state.usage().of(it).isEmpty())
        .filter(it -> it.statusUpdatedAt().orElse(Instant.EPOCH).isBefore(latest))
        .flatMap(it -> it.node().flatMap(state::node).stream())
        .findFirst()
        .map(node -> "its node %s does not report the use of its tasks".formatted(node.name()));
  }

  private boolean isOnSilentNode(Task task) {
    return state.usage().of(task).isEmpty()
        && task.node()
            .map(state.usage().missing()::get)
            .filter(it -> it.since().plus(FIRST_REPORT).isBefore(clock.instant()))
            .isPresent();
  }

  /** The answer stays the same while the reports cannot be read, and while a new node starts. */
  private boolean neverReports(Node node) {
    boolean isLate =
        state.usage().missing().containsKey(node.id())
            && node.joinedAt().orElse(Instant.EPOCH).plus(FIRST_REPORT).isBefore(clock.instant());
    return !state.usage().hasReported(node.id())
        && (isLate || !node.engineLabels().containsKey(LabelKeys.USAGE));
  }

  ReplicaDemand of(Service service, ScalingLabels labels, UseTarget target) {
    int replicas = service.replicas().orElse(0);
    if (replicas == 0) {
      return ReplicaDemand.measured(0, "it has no tasks");
    }
    List<Task> running = state.tasksOf(service).stream().filter(Task::isRunning).toList();
    List<Task> measured = running.stream().filter(it -> state.usage().of(it).isPresent()).toList();
    boolean needsPrometheus = needsPrometheus(service);
    if (needsPrometheus && measured.isEmpty()) {
      return ReplicaDemand.missing("its nodes do not report their use, so Prometheus scales it");
    }
    Map<Long, Double> died = diedUnderLoad(service, target, running);
    List<Task> others = measured.stream().filter(it -> !died.containsKey(it.slot())).toList();
    List<Task> warm = others.stream().filter(task -> !isStarting(service, task, target)).toList();
    double mean =
        Stream.concat(warm.stream().map(task -> use(task, target)), died.values().stream())
            .mapToDouble(it -> it)
            .average()
            .orElse(-1);
    if (mean < 0) {
      return ReplicaDemand.missing(
          running.isEmpty()
              ? "none of its tasks ran at the last check"
              : running.stream().allMatch(task -> isStarting(service, task, target))
                  ? "its tasks are starting, and their CPU adds no replicas until they have warmed up"
                  : "the use of its tasks is unknown");
    }

    double sum = died.values().stream().mapToDouble(it -> it).sum();
    for (Task task : others) {
      sum +=
          Math.min(use(task, target), isStarting(service, task, target) ? mean : Double.MAX_VALUE);
    }
    // Otherwise a silent node with half of the tasks would hide any overload of the other half.
    long silent = needsPrometheus ? 0 : running.stream().filter(this::isOnSilentNode).count();
    sum += silent * mean;
    // The extra tasks of a surge or an update use something even without load.
    double use = sum * replicas / Math.max(replicas, others.size() + died.size() + silent);
    double tasks = use / target.perTask().doubleValue();
    String reason =
        "its tasks use %s, and each should use %s (%d%%)"
            .formatted(
                amount(use, target),
                amount(target.perTask().doubleValue(), target),
                target.percent());
    boolean isCpu = target.resource() == UseTarget.Resource.CPU;
    Optional<String> incomplete =
        whyIncomplete(service, measured.size())
            .or(() -> Optional.of("one of its nodes does not report").filter(_ -> needsPrometheus))
            .or(() -> isCpu ? whyThrottled(measured) : Optional.empty());
    ReplicaDemand demand =
        whyOverloaded(warm, died.size(), target)
            .map(why -> ReplicaDemand.overloaded(tasks, why + "; " + reason))
            .or(() -> incomplete.map(why -> ReplicaDemand.atLeast(tasks, why + "; " + reason)))
            .orElseGet(() -> ReplicaDemand.measured(tasks, reason))
            .withInputs(
                target.resource().label(),
                LoadTarget.number(use),
                target.perTask().toPlainString());
    return isCpu || running.isEmpty()
        ? demand
        : withoutIdleMemory(service, labels, target, running, Math.round(mean), demand);
  }

  /**
   * Returns the use of the tasks that have died since they were last above the target, by slot.
   * Each counts at most as two tasks, because it may have been busy with its start. Only a missing
   * task costs a call.
   */
  private Map<Long, Double> diedUnderLoad(Service service, UseTarget target, List<Task> running) {
    String subject = service.id() + "#" + target.resource().label();
    double perTask = target.perTask().doubleValue();
    Map<String, String> gone =
        new HashMap<>(state.memory().get(BUSY_TASKS, subject).orElse(Map.of()));
    Map<String, String> busy = new HashMap<>();
    for (Task task : running) {
      Optional<String> before = Optional.ofNullable(gone.remove(task.id()));
      (state.usage().of(task).isEmpty()
              ? before
              : Optional.of(use(task, target))
                  .filter(it -> it > perTask)
                  .map(it -> LoadTarget.number(Math.min(it, 2 * perTask))))
          .filter(_ -> busy.size() < MAX_BUSY_TASKS)
          .ifPresent(it -> busy.put(task.id(), it));
    }
    Map<Long, Double> died = new HashMap<>();
    // The tasks of a failing release die without load.
    if (!gone.isEmpty() && !service.isUpdating()) {
      Workload workload = new Workload(service, state.swarm().tasksOf(service.id()));
      for (Task task : workload.failures(clock.instant())) {
        String last = gone.get(task.id());
        if (last != null) {
          died.put(task.slot(), Double.valueOf(last));
        }
      }
    }
    if (busy.isEmpty()) {
      state.memory().forget(BUSY_TASKS, subject);
    } else {
      state.memory().put(BUSY_TASKS, subject, busy);
    }
    return died;
  }

  private Optional<String> whyOverloaded(List<Task> warm, int died, UseTarget target) {
    if (died > 0) {
      return Optional.of("%d of its tasks died above the target".formatted(died));
    }
    return warm.stream()
        .filter(_ -> target.resource() == UseTarget.Resource.CPU)
        .flatMap(
            task ->
                target
                    .ceiling(task.revision().template())
                    .filter(it -> use(task, target) > it.doubleValue())
                    .stream())
        .findFirst()
        .map(_ -> "a task is at its CPU limit");
  }

  /**
   * Lowers a demand that replicas would not meet. Only a change of the replicas shows whether
   * memory is idle. So while other labels ask for fewer, a small step down tries it.
   */
  private ReplicaDemand withoutIdleMemory(
      Service service,
      ScalingLabels labels,
      UseTarget target,
      List<Task> running,
      long mean,
      ReplicaDemand demand) {
    Instant now = clock.instant();
    String id = service.id().value();
    double perTask = target.perTask().doubleValue();
    int replicas = service.replicas().orElse(0);
    MemoryEffect effect =
        state
            .memory()
            .get(MemoryEffect.LAST, id)
            .orElse(MemoryEffect.first(running.size(), mean, now));
    // The reports of the first minute may be older than the change.
    Duration settles = warmUp(service).plus(state.usePolicy().interval());
    boolean isSettled =
        (running.size() == effect.tasks() || !effect.at().plus(settles).isAfter(now))
            && !service.isUpdating()
            && service.surge().isEmpty()
            && running.stream().noneMatch(task -> isNew(service, task));
    double warm =
        running.stream()
            .filter(task -> !isNew(service, task) && state.usage().of(task).isPresent())
            .mapToDouble(task -> use(task, target))
            .average()
            .orElse(Double.MAX_VALUE);
    double ceiling = MemoryEffect.ceiling(service, target);
    effect =
        effect
            .after(running.size(), mean, warm, isSettled, perTask, now)
            .withoutFindingAbove(ceiling);
    state.memory().put(MemoryEffect.LAST, id, effect);
    int fewer = effect.afterTrial(replicas);
    // A limit hides what the tasks need, so their memory only looks idle.
    boolean mayTry = isSettled && now.isAfter(effect.keepsUntil()) && mean <= ceiling;
    boolean risksLimit = fewer > 0 && (double) mean * replicas / fewer > ceiling;
    if (effect.finding() != MemoryEffect.Finding.NONE) {
      return mayTry && !risksLimit
          ? demand.atMost(fewer, "that memory looks idle, so fewer replicas may be enough")
          : demand.atMost(replicas, "their memory does not follow the replicas");
    }
    if (running.size() > effect.tasks()) {
      return demand.atMost(replicas, "its new tasks must lower that first");
    }
    // At the maximum, no step up can show whether memory above the target is idle.
    boolean needsStepDown = effect.isAtMaximum(labels) && mean <= ceiling;
    if (needsStepDown && replicas < effect.tasks()) {
      return demand.atMost(replicas, TRIAL);
    }
    if (!mayTry
        || !othersAllowFewer(labels, replicas)
        || demand.tasks() <= fewer
        || (mean > ReplicaDemand.TOLERANCE * perTask && !needsStepDown)) {
      return demand;
    }
    return risksLimit
        ? demand.atMost(replicas, "fewer tasks could reach their memory limit")
        : demand.atMost(fewer, TRIAL);
  }

  /** Whether a label other than {@code memory} could ask for fewer replicas. */
  private static boolean othersAllowFewer(ScalingLabels labels, int replicas) {
    return Stream.of("cpu", "queue", "metric", "requests", "schedule").anyMatch(labels::has)
        && replicas > Math.max(labels.min().orElse(0), labels.scalesToZero() ? 0 : 1);
  }

  /** Counts the tasks whose use should be known. One that waits for a node uses nothing. */
  private long placedTasks(Service service) {
    return state.tasksOf(service).stream().filter(it -> it.isDesired() && !it.isPending()).count();
  }

  private Optional<String> whyIncomplete(Service service, int measured) {
    if (service.surge().isPresent() || service.isUpdating()) {
      return Optional.of("its tasks are being " + (service.isUpdating() ? "updated" : "moved"));
    }
    long pending = state.tasksOf(service).stream().filter(Task::isPending).count();
    long unknown =
        Math.max(placedTasks(service), service.replicas().orElse(0) - pending) - measured;
    return unknown > 0
        ? Optional.of("the use of %d of its tasks is unknown".formatted(unknown))
        : Optional.empty();
  }

  private Optional<String> whyThrottled(List<Task> tasks) {
    return tasks.stream()
        .flatMap(task -> task.node().flatMap(state::node).stream())
        .filter(state.usage()::isFull)
        .findFirst()
        .map(node -> "its node %s is full, so its tasks may need more".formatted(node.name()));
  }

  /** Returns the running tasks whose CPU counts in full. */
  List<Task> warmTasks(Service service) {
    return state.tasksOf(service).stream()
        .filter(it -> it.isRunning() && !isNew(service, it))
        .toList();
  }

  /** Whether a task of the service runs on a full node. */
  boolean isThrottled(Service service) {
    return whyThrottled(state.tasksOf(service).stream().filter(Task::isRunning).toList())
        .isPresent();
  }

  private Duration warmUp(Service service) {
    return ScalingLabels.warmUp(service)
        .orElse(state.usePolicy().scaled(ScalingLabels.DEFAULT_WARM_UP));
  }

  private boolean isNew(Service service, Task task) {
    Instant started = task.statusUpdatedAt().orElse(Instant.EPOCH);
    return started.plus(warmUp(service)).isAfter(clock.instant());
  }

  private boolean isStarting(Service service, Task task, UseTarget target) {
    return target.resource() == UseTarget.Resource.CPU && isNew(service, task);
  }

  /** Memory is without the file cache, which grows with every file that a task reads. */
  private double use(Task task, UseTarget target) {
    Resources use = state.usage().of(task).orElseThrow().current();
    return switch (target.resource()) {
      case CPU -> use.nanoCpus() / 1e9;
      case MEMORY -> use.memoryBytes();
    };
  }

  private static String amount(double amount, UseTarget target) {
    if (target.resource() == UseTarget.Resource.MEMORY) {
      return Math.round(amount / (1 << 20)) + " MiB";
    }
    return cpus(amount);
  }

  static String cpus(double amount) {
    String cpus =
        BigDecimal.valueOf(Math.round(amount * 1000), 3)
            .round(new MathContext(3))
            .stripTrailingZeros()
            .toPlainString();
    return cpus + (cpus.equals("1") ? " CPU" : " CPUs");
  }
}
