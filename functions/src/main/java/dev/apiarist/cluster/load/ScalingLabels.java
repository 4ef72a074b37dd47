package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels by which a service scales itself. {@link LoadTarget} reads the values of those that
 * name a queue, a metric or requests.
 */
public final class ScalingLabels {
  /** Many programs need more CPU while they start, so a younger task's use adds no replicas. */
  public static final Duration DEFAULT_WARM_UP = Duration.ofMinutes(2);

  /** The remedy for {@link #whyOneTask}. */
  public static final String VOLUME_PER_REPLICA =
      "give each replica its own volume, with {{.Task.Slot}} in its name";

  private static final String SCHEDULE = "schedule";
  private static final String WARM_UP = "warmUp";
  private static final String RESERVE = "reserve";
  private static final String DOWN_AFTER = "scaleDownAfter";
  private static final String SCHEDULE_EXAMPLE = "6 " + Schedule.EXAMPLE;
  private static final Pattern PIN = Pattern.compile("(?i)\\s*node\\.(id|hostname)\\s*==.+");
  private static final Pattern SCHEDULE_VALUE = Pattern.compile("(\\d{1,5})\\s+(?![\\d*]+\\s)(.+)");

  /** So many replicas in these times. */
  public record Scheduled(int replicas, Schedule schedule) {}

  private final Service service;
  private final Optional<Integer> min;
  private final Optional<Integer> max;
  private final List<String> sources = new ArrayList<>();
  private final List<UseTarget> useTargets = new ArrayList<>();
  private final List<Scheduled> schedules = new ArrayList<>();
  private final List<String> wrongSources = new ArrayList<>();
  private final List<String> otherProblems = new ArrayList<>();
  private final List<String> adjustments = new ArrayList<>();
  private Optional<Duration> downAfter = Optional.empty();
  private boolean keepsReserve = true;
  private boolean scales;

  private ScalingLabels(Service service, Optional<Integer> min, Optional<Integer> max) {
    this.service = service;
    this.min = min;
    this.max = max;
  }

  /** The caller reads the bounds, because the keys of their labels can be configured. */
  public static ScalingLabels of(Service service, Optional<Integer> min, Optional<Integer> max) {
    ScalingLabels labels = new ScalingLabels(service, min, max);
    labels.readSources();
    labels.readDownAfter();
    labels.checkWarmUp();
    labels.readReserve();
    if (min.equals(Optional.of(0)) && losesDataAtZero(service)) {
      labels.adjust(
          "scaleMin",
          "counts as 1 once it runs, because the service could start again on another node, with an empty local volume: use a block volume, or add the constraint node.hostname==NODE");
    }
    whyOneTask(service).ifPresent(labels::reportBoundAboveOne);
    if (!labels.sources.isEmpty()) {
      labels.checkBounds(labels.sources.getFirst());
    } else if (min.orElse(0) > max.orElse(Integer.MAX_VALUE)) {
      labels.report("scaleMin", "must be at most scaleMax");
    }
    return labels;
  }

  /** Says why only its operator may scale a service. An unreadable value holds it too. */
  public static Optional<String> whyHeld(Service service) {
    return service
        .label("autoscale")
        .filter(value -> !value.isBlank() && !Quantities.readSwitch(value).orElse(false))
        .map(_ -> "its label " + service.labelKey("autoscale") + " holds its replicas");
  }

  /** Swarm forgets where a stopped service ran. A node label may select more than one node. */
  public static boolean losesDataAtZero(Service service) {
    return service.keepsFiles() && service.constraints().stream().noneMatch(PIN.asMatchPredicate());
  }

  /** Names a block volume that all replicas would share. */
  public static Optional<String> whyOneTask(Service service) {
    return service.currentRevision().template().blockMounts().stream()
        .filter(mount -> !mount.isPerSlot())
        .findFirst()
        .map(mount -> "its block volume " + mount.name() + " can have only one task");
  }

  /** Returns how long a new task's use says nothing about the load; empty without a valid label. */
  public static Optional<Duration> warmUp(Service service) {
    return service
        .label(WARM_UP)
        .flatMap(it -> Quantities.DURATION.read(it.strip()))
        .filter(it -> it.compareTo(Duration.ofHours(1)) <= 0);
  }

  /** Whether it is replicated, is not held, and has a label to scale by and both bounds. */
  public boolean scales() {
    return scales;
  }

  public boolean hasSource() {
    return !sources.isEmpty();
  }

  /** Whether it has this label to scale by, even with a number or a wrong value. */
  public boolean has(String source) {
    return sources.stream().map(ServiceLabels::withoutNumber).anyMatch(source::equals);
  }

  /**
   * Whether it may go to zero replicas, because something can start it again. A service that may
   * sleep keeps its last replica for requests.
   */
  public boolean scalesToZero() {
    return startsFromZero() && !losesDataAtZero(service) && !sleepsWhenIdle();
  }

  private boolean sleepsWhenIdle() {
    return SleepLabel.read(service).isPresent();
  }

  /** Whether its labels allow zero replicas, and can ask for more without a task. */
  public boolean startsFromZero() {
    return scales
        && min.orElseThrow() == 0
        && Stream.of("queue", "metric", SCHEDULE).anyMatch(this::has);
  }

  public List<UseTarget> useTargets() {
    return useTargets;
  }

  /** Returns the target of a valid label {@code cpu}, whatever the service's bounds are. */
  public static Optional<UseTarget> cpuTargetOf(Service service) {
    return of(service, Optional.empty(), Optional.empty()).cpuTarget();
  }

  public Optional<UseTarget> cpuTarget() {
    return useTargets.stream().filter(it -> it.resource() == UseTarget.Resource.CPU).findFirst();
  }

  /** Returns the CPU target, unless the service does without a reserve for its usual rise. */
  public Optional<UseTarget> reserveTarget() {
    return keepsReserve ? cpuTarget() : Optional.empty();
  }

  public List<Scheduled> schedules() {
    return schedules;
  }

  public Optional<Duration> downAfter() {
    return downAfter;
  }

  /** Says why labels for CPU, memory or a schedule cannot be read. */
  public List<String> wrongSources() {
    return wrongSources;
  }

  /** Says what is wrong with these labels, each time with an example. */
  public List<String> problems() {
    return Stream.concat(wrongSources.stream(), otherProblems.stream()).toList();
  }

  /**
   * Returns the {@link #problems} of labels that do nothing. The others count with another value.
   */
  public List<String> withoutEffect() {
    return problems().stream().filter(it -> !adjustments.contains(it)).toList();
  }

  public Optional<Integer> min() {
    return min;
  }

  public Optional<Integer> max() {
    return max;
  }

  private void readSources() {
    for (UseTarget.Resource resource : UseTarget.Resource.values()) {
      read(resource.label(), () -> UseTarget.of(service, resource).ifPresent(this::add));
    }
    sources.addAll(LoadTarget.labelsOf(service));
    ServiceLabels.named(service, SCHEDULE).forEach(label -> read(label, () -> readSchedule(label)));
  }

  private void add(UseTarget written) {
    UseTarget target = written.within(service.currentRevision().template());
    useTargets.add(target);
    if (!target.equals(written)) {
      adjust(
          target.resource().label(),
          "counts as %d%% of the tasks' limit: lower the percentage, or raise the limit"
              .formatted(target.percent()));
    }
  }

  /** An empty value switches a label off, as a variable in a stack file may do. */
  private void read(String label, Runnable reader) {
    if (!service.label(label).orElse("").isBlank()) {
      sources.add(label);
      try {
        reader.run();
      } catch (IllegalArgumentException wrong) {
        wrongSources.add(describe(label, String.valueOf(wrong.getMessage())));
      }
    }
  }

  private void readSchedule(String label) {
    Matcher value = SCHEDULE_VALUE.matcher(service.label(label).orElseThrow().strip());
    if (!value.matches()) {
      throw new IllegalArgumentException(
          "must be replicas, days, hours and a time zone, as in " + SCHEDULE_EXAMPLE);
    }
    int replicas = Integer.parseInt(value.group(1));
    Schedule schedule = Schedule.parse(value.group(2), SCHEDULE_EXAMPLE);
    if (replicas == 0 || replicas < min.orElse(0)) {
      sources.remove(label);
      report(
          label,
          "cannot take replicas away: schedule the busy hours, and set scaleMin for the other hours");
      return;
    }
    schedules.add(new Scheduled(replicas, schedule));
    if (replicas > max.orElse(replicas)) {
      adjust(label, "gets only what scaleMax allows: set apiarist.scaleMax=" + replicas);
    }
  }

  private void checkWarmUp() {
    String text = service.label(WARM_UP).orElse("").strip();
    if (!text.isEmpty() && warmUp(service).isEmpty()) {
      report(WARM_UP, "must be a duration of at most 1h, such as 5m, not " + text);
    } else if (!text.isEmpty() && !has("cpu") && !has("memory")) {
      report(WARM_UP, "has no effect without apiarist.cpu or apiarist.memory");
    }
  }

  private void readReserve() {
    String text = service.label(RESERVE).orElse("").strip();
    Optional<Boolean> isOn = Quantities.readSwitch(text);
    keepsReserve = isOn.orElse(true);
    if (!text.isEmpty() && isOn.isEmpty()) {
      report(RESERVE, "must be on or off, not " + text);
    } else if (isOn.orElse(false) && !has("cpu")) {
      report(RESERVE, "has no effect without apiarist.cpu");
    }
  }

  private void readDownAfter() {
    String text = service.label(DOWN_AFTER).orElse("").strip();
    if (text.isEmpty()) {
      return;
    }
    downAfter = Quantities.DURATION.read(text).filter(it -> it.compareTo(Duration.ofDays(1)) <= 0);
    if (downAfter.isEmpty()) {
      report(DOWN_AFTER, "must be a duration of at most 1d, such as 10m, not " + text);
    } else if (sources.isEmpty()) {
      report(DOWN_AFTER, "has no effect without a label to scale by, such as apiarist.cpu=70%");
    }
  }

  private void checkBounds(String source) {
    if (service.mode() != Service.Mode.REPLICATED) {
      report(source, "needs a replicated service, with mode: replicated");
    } else if (min.isEmpty() || max.isEmpty()) {
      report(source, "needs both bounds, such as apiarist.scaleMin=1 and apiarist.scaleMax=10");
    } else if (min.get() > max.get()) {
      report(source, "needs a scaleMin of at most scaleMax");
    } else {
      scales = service.replicas().isPresent() && max.get() > 0 && whyHeld(service).isEmpty();
      if (scales
          && min.get() == 0
          && !startsFromZero()
          && !losesDataAtZero(service)
          && !sleepsWhenIdle()) {
        adjust("scaleMin", "counts as 1: only a queue, metric or schedule starts a service again");
      }
    }
  }

  private void reportBoundAboveOne(String why) {
    String problem = "counts as 1, because " + why + ": lower it, or " + VOLUME_PER_REPLICA;
    if (min.orElse(0) > 1) {
      report("scaleMin", problem);
    }
    if (max.orElse(0) > 1) {
      report("scaleMax", problem);
    }
  }

  private void report(String label, String problem) {
    otherProblems.add(describe(label, problem));
  }

  private void adjust(String label, String problem) {
    report(label, problem);
    adjustments.add(describe(label, problem));
  }

  private String describe(String label, String problem) {
    return "its label " + service.labelKey(label) + " " + problem;
  }
}
