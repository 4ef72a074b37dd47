package dev.apiarist.autoscaling.advice;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;

import dev.apiarist.autoscaling.forecast.TaskNeeds.Resource;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Finds the reservations that fit the use of services: the 95th percentile of the hourly means of
 * CPU, and the peak of memory, each plus 15 %. A reservation is lowered only after a week, and then
 * to the busiest hour plus 15 %.
 */
public final class ReservationAdvice {
  static final long MILLI_CPU = 1_000_000;
  static final long MIB = 1 << 20;

  /** With a single day of history, memory exceeds the advice much more often. */
  private static final int MIN_HOURS = 72;

  private static final int WEEK_HOURS = (int) Usage.Curves.OF_SERVICES.toHours();

  private static final double PERCENTILE = 0.95;
  private static final int MARGIN_PERCENT = 15;

  /** A reservation up to this multiple of the advice fits. A change restarts all tasks. */
  private static final double TOLERANCE = 1.25;

  private static final Resources SMALLEST = new Resources(10 * MILLI_CPU, 32 * MIB);

  private final Usage usage;
  private final Instant now;
  private final Map<NodeId, Node> nodes = new HashMap<>();
  private final Map<NodeId, Double> monthlyPrices = new HashMap<>();
  private final Map<ServiceId, List<Task>> tasks = new HashMap<>();
  private final Map<NodeId, List<Task>> globalTasks = new HashMap<>();

  /**
   * The reservation that a service should have.
   *
   * @param used what one of its tasks has used
   * @param most the same, but with the CPU of the busiest hour
   * @param cacheBytes the largest file cache of its tasks now, which the other values leave out
   * @param hours how many hours were measured; 0 for a single reading
   * @param freedNodes how much of their nodes its tasks would free; negative if they would take
   *     more
   * @param dollarsPerMonth the price of that share, if all prices are known
   * @param mayLoseFiles whether a restart could move a task away from its files
   */
  public record Fit(
      Service service,
      Resources used,
      Resources most,
      long cacheBytes,
      int hours,
      Resources advised,
      double freedNodes,
      Optional<Long> dollarsPerMonth,
      boolean mayLoseFiles) {}

  private ReservationAdvice(ClusterSnapshot snapshot) {
    usage = snapshot.usage();
    now = snapshot.takenAt();
    snapshot.swarm().nodes().forEach(node -> nodes.put(node.id(), node));
    for (Group group : snapshot.groups()) {
      Optional<Double> hourly = group.template().flatMap(NodeTemplate::dollarsPerHour);
      group.members().stream()
          .flatMap(member -> member.node().stream())
          .forEach(
              node ->
                  hourly.ifPresent(
                      it -> monthlyPrices.put(node, it * NodeTemplate.HOURS_PER_MONTH)));
    }
    for (Task task : snapshot.swarm().tasks()) {
      if (task.holdsResources() && task.isActive() && nodes.containsKey(nodeOf(task))) {
        tasks.computeIfAbsent(task.service(), _ -> new ArrayList<>()).add(task);
      }
    }
    snapshot.swarm().services().stream()
        .filter(Service::isGlobal)
        .flatMap(service -> tasks.getOrDefault(service.id(), List.of()).stream())
        .forEach(it -> globalTasks.computeIfAbsent(nodeOf(it), _ -> new ArrayList<>()).add(it));
  }

  /** Returns the running services whose reservation does not fit, the largest change first. */
  public static List<Fit> of(ClusterSnapshot snapshot) {
    ReservationAdvice advice = new ReservationAdvice(snapshot);
    return snapshot.swarm().services().stream()
        .flatMap(service -> advice.fit(service, advice.hoursUntilWeek(service) == 0).stream())
        .sorted(
            comparingDouble((Fit it) -> -Math.abs(it.freedNodes))
                .thenComparing(comparing(it -> it.service.name())))
        .toList();
  }

  /**
   * The services whose advice lacks evidence, by name, each with the hours that are still missing.
   *
   * @param forAny those that have been measured for less than three days
   * @param forLower those whose reservation looks too high, after less than a week
   */
  record Waiting(Map<String, Integer> forAny, Map<String, Integer> forLower) {}

  static Waiting waiting(ClusterSnapshot snapshot) {
    ReservationAdvice advice = new ReservationAdvice(snapshot);
    Waiting waiting = new Waiting(new TreeMap<>(), new TreeMap<>());
    for (Service service : snapshot.swarm().services()) {
      int hours = advice.curve(service).size();
      int untilWeek = advice.hoursUntilWeek(service);
      if (hours < MIN_HOURS && advice.tasks.containsKey(service.id())) {
        waiting.forAny.put(service.name(), MIN_HOURS - hours);
      } else if (untilWeek > 0 && !advice.fit(service, true).equals(advice.fit(service, false))) {
        waiting.forLower.put(service.name(), untilWeek);
      }
    }
    return waiting;
  }

  private List<Usage.Hour> curve(Service service) {
    return usage.curves().services().getOrDefault(service.id(), List.of());
  }

  /** Hours without a task count too. A curve never begins a whole week ago. */
  private int hoursUntilWeek(Service service) {
    List<Usage.Hour> hours = curve(service);
    long begun =
        hours.isEmpty() ? 0 : Math.ceilDiv(hours.getFirst().start().until(now).toSeconds(), 3600);
    return (int) Math.max(0, WEEK_HOURS - Math.max(begun, hours.size()));
  }

  private Optional<Fit> fit(Service service, boolean knowsWeek) {
    List<Task> own = tasks.getOrDefault(service.id(), List.of());
    List<Usage.Hour> hours = curve(service);
    Optional<Resources> measured = usage.isMomentary() ? busiest(own) : typical(hours);
    if (own.isEmpty() || measured.isEmpty()) {
      return Optional.empty();
    }
    Resources used = measured.get();
    Resources most = hours.stream().map(Usage.Hour::use).reduce(used, Resources::max);
    Optional<Resources> ofWeek = Optional.of(most).filter(_ -> knowsWeek && !usage.isMomentary());
    Resources reserved = service.currentRevision().template().reservation();
    Resources advised =
        new Resources(
            amount(service, own, used, ofWeek, Resource.CPU),
            amount(service, own, used, ofWeek, Resource.MEMORY),
            reserved.generic());
    if (advised.equals(reserved)) {
      return Optional.empty();
    }
    double freed = 0;
    double dollars = 0;
    for (Task task : own) {
      Resources size = node(task).resources();
      double share = reserved.shareOf(size) - advised.shareOf(size);
      freed += share;
      dollars += share * monthlyPrices.getOrDefault(nodeOf(task), Double.NaN);
    }
    return Optional.of(
        new Fit(
            service,
            used,
            most,
            own.stream()
                .flatMap(it -> usage.of(it).stream())
                .mapToLong(Usage.TaskUse::cacheBytes)
                .max()
                .orElse(0),
            usage.isMomentary() ? 0 : hours.size(),
            advised,
            freed,
            Double.isNaN(dollars) ? Optional.empty() : Optional.of(Math.round(dollars)),
            !service.isGlobal() && service.keepsFiles()));
  }

  private static Optional<Resources> typical(List<Usage.Hour> hours) {
    if (hours.size() < MIN_HOURS) {
      return Optional.empty();
    }
    int[] cpus = hours.stream().mapToInt(Usage.Hour::milliCpus).sorted().toArray();
    return Optional.of(
        new Resources(
            MILLI_CPU * cpus[(int) Math.ceil(PERCENTILE * cpus.length) - 1],
            MIB * hours.stream().mapToInt(Usage.Hour::memoryMib).max().orElseThrow()));
  }

  private Optional<Resources> busiest(List<Task> own) {
    return own.stream()
        .flatMap(task -> usage.of(task).stream())
        .map(Usage.TaskUse::current)
        .reduce(Resources::max);
  }

  /**
   * @param ofWeek the highest use of a whole week, without which no reservation is lowered
   */
  private long amount(
      Service service,
      List<Task> own,
      Resources use,
      Optional<Resources> ofWeek,
      Resource resource) {
    long reserved = resource.of(service.currentRevision().template().reservation());
    // The reservation is the unit of a target such as 70%, so a change would rescale the service.
    if (service.label(resource == Resource.CPU ? "cpu" : "memory").isPresent()) {
      return reserved;
    }
    long unit = resource == Resource.CPU ? MILLI_CPU : MIB;
    long used = resource.of(use);
    long ceiling = ceiling(service, own, resource) / unit * unit;
    long higher = Math.min(Math.max(resource.of(SMALLEST), withMargin(used, unit)), ceiling);
    if ((reserved == 0 || reserved < used) && reserved < higher) {
      return higher;
    }
    // A task that was killed shows only the least that the service needs.
    boolean wasKilled = resource == Resource.MEMORY && usage.kills().containsKey(service.id());
    return ofWeek
        .map(it -> Math.max(resource.of(SMALLEST), withMargin(resource.of(it), unit)))
        .filter(wanted -> !wasKilled && reserved > TOLERANCE * wanted && ceiling > 0)
        .map(wanted -> Math.min(wanted, ceiling))
        .orElse(reserved);
  }

  /** Rounds up to two digits. */
  private static long withMargin(long used, long unit) {
    return unit
        * BigDecimal.valueOf(Math.ceilDiv(used / 100 * (100 + MARGIN_PERCENT), unit))
            .round(new MathContext(2, RoundingMode.UP))
            .longValue();
  }

  /**
   * Returns the service's limit, or what its nodes have beside other global tasks if that is less.
   * A replicated task needs one such node, and a global task needs each.
   */
  private long ceiling(Service service, List<Task> own, Resource resource) {
    LongStream rooms =
        own.stream()
            .mapToLong(
                task ->
                    resource.of(node(task).usableResources())
                        - globalTasks.getOrDefault(nodeOf(task), List.of()).stream()
                            .filter(other -> !other.service().equals(service.id()))
                            .mapToLong(other -> resource.of(other.reservation()))
                            .sum());
    long room = (service.isGlobal() ? rooms.min() : rooms.max()).orElseThrow();
    long limit = resource.of(service.currentRevision().template().limit());
    return limit > 0 ? Math.min(limit, room) : room;
  }

  private Node node(Task task) {
    return Optional.ofNullable(nodes.get(nodeOf(task))).orElseThrow();
  }

  private static NodeId nodeOf(Task task) {
    return task.node().orElseThrow();
  }
}
