package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.settings.UsePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the tasks on a node need. This is the only place with an assumption about their use.
 *
 * <p>A task needs its service's peak, once the service has been measured for an hour. Until then it
 * needs its reservation. The tasks without either share equally what fills their node to {@code
 * maxUse}, each at most its limit; global ones need nothing, as they run on the other nodes too. No
 * task needs less than its service has used.
 *
 * <p>Some tasks end too soon to be measured. Once their service is an hour old, each needs what its
 * node uses outside the measured tasks. Until then, the run of a scheduled job needs only what it
 * has used: plans between its runs do not count it at all.
 *
 * <p>The peak is that of the last week. Only for CPU, and only if relief may act at any time, it is
 * that of the last hour. After a kill for lack of memory, neither peak nor reservation is enough.
 */
public final class TaskNeeds {
  /** A little more than a day, so that a nightly job runs again first. */
  private static final Duration AFTER_KILL = Duration.ofHours(25);

  private final PlanningContext context;
  private final boolean reliesOnRelief;
  private final Map<Resource, Map<ServiceId, Optional<PastPeak>>> pastPeaks =
      new EnumMap<>(Resource.class);
  private final Resources usualOverhead;
  private final long smallestReserve;
  private final Set<ServiceId> shortLived = new HashSet<>();
  private final Map<NodeId, List<Task>> tasks = new HashMap<>();
  private final Map<Resource, Map<NodeId, List<Need>>> needs = new EnumMap<>(Resource.class);

  public enum Resource {
    MEMORY("memory"),
    CPU("CPU");

    public final String word;

    Resource(String word) {
      this.word = word;
    }

    public long of(Resources resources) {
      return this == CPU ? resources.nanoCpus() : resources.memoryBytes();
    }
  }

  /** How much of one resource a task needs. */
  public record Need(Task task, long amount, Basis basis) {}

  /** A peak of the last week that is above the recent one. */
  public record PastPeak(ServiceId service, long amount, Instant at) {}

  public enum Basis {
    MEASURED,
    RESERVED,
    ASSUMED
  }

  TaskNeeds(PlanningContext context) {
    this.context = context;
    this.reliesOnRelief =
        context.capacity.use().relieve() == UsePolicy.Relieve.ON
            && context.groups.stream()
                .filter(it -> !it.hasManagers())
                .allMatch(it -> it.policy().scaleUp() && it.policy().windows().isEmpty());
    this.usualOverhead =
        new Resources(median(context, Resource.CPU), median(context, Resource.MEMORY));
    this.smallestReserve =
        context.swarm.nodes().stream()
            .filter(it -> it.role() == Node.Role.WORKER)
            .mapToLong(Node::memoryReserveBytes)
            .filter(it -> it > 0)
            .min()
            .orElse(0);
    // A settled peak shows that the nodes have been watched for an hour.
    if (context.usage.peaks().values().stream().anyMatch(Usage.Peak::isSettled)) {
      Instant hourAgo = context.now.minus(context.capacity.use().scaled(Duration.ofHours(1)));
      context.swarm.services().stream()
          .filter(it -> !context.usage.isMomentary() && it.createdAt().isBefore(hourAgo))
          .forEach(it -> shortLived.add(it.id()));
    }
    for (Task task : context.observed.tasks()) {
      if (task.holdsResources() && task.isActive()) {
        tasks.computeIfAbsent(task.node().orElseThrow(), _ -> new ArrayList<>()).add(task);
        if (!isBrief(task)) {
          shortLived.remove(task.service());
        }
      }
    }
  }

  /** Whether a task waits for its restart or has only just started, on a node that reports. */
  private boolean isBrief(Task task) {
    Instant recently = context.now.minus(UsageReading.STALE_AFTER);
    return task.node().flatMap(context.usage::of).isPresent()
        && (task.desiredState() == Task.State.READY
            || task.statusUpdatedAt().filter(recently::isBefore).isPresent());
  }

  /** Returns the needs of a node's tasks; none for a node that does not exist yet. */
  public List<Need> on(NodeId node, Resource resource) {
    return needs
        .computeIfAbsent(resource, _ -> new HashMap<>())
        .computeIfAbsent(node, _ -> estimate(node, resource));
  }

  /** Returns the needs of the tasks that replace those of a node, which have the next revision. */
  public List<Need> afterMove(NodeId node, Resource resource) {
    List<Need> moved = new ArrayList<>();
    for (Need need : on(node, resource)) {
      replicatedService(need.task)
          .map(
              service ->
                  known(need.task, service.currentRevision().template(), resource)
                      .orElse(new Need(need.task, need.amount, Basis.ASSUMED)))
          .ifPresent(moved::add);
    }
    return moved;
  }

  /** Returns what is known of the need of a service's next task. Headroom is no load. */
  public long ofNewTask(ServiceId id, Resource resource) {
    long reserved =
        isMeasured(id)
            ? 0
            : context
                .service(id)
                .map(it -> resource.of(it.currentRevision().template().reservation()))
                .orElse(0L);
    return Math.max(reserved, peak(id, resource));
  }

  /** Returns what a node uses outside its tasks. Without a value, it is like the other nodes. */
  public long overhead(NodeId node, Resource resource) {
    Resources measured = context.usage.overhead().get(node);
    return resource.of(measured != null ? measured : usualOverhead.max(reserve(node)));
  }

  /**
   * Returns the memory that a node keeps from its tasks. Its reports count that as used. A node
   * that does not exist yet keeps at least as much as some worker.
   */
  public Resources reserve(NodeId node) {
    return new Resources(
        0, context.node(node).map(Node::memoryReserveBytes).orElse(smallestReserve));
  }

  private static long median(PlanningContext context, Resource resource) {
    long[] all =
        context.usage.overhead().values().stream().mapToLong(resource::of).sorted().toArray();
    return all.length == 0 ? 0 : all[(all.length - 1) / 2];
  }

  private Optional<Need> known(Task task, TaskTemplate template, Resource resource) {
    long peak = peak(task.service(), resource);
    long reserved = resource.of(template.reservation());
    if (wasKilled(task.service(), resource) && replicatedService(task).isPresent()) {
      return Optional.empty();
    }
    if (isMeasured(task.service())) {
      return Optional.of(new Need(task, peak, Basis.MEASURED));
    }
    if (reserved == 0 && replicatedService(task).isPresent()) {
      if (!shortLived.contains(task.service())) {
        return Optional.of(new Need(task, peak, Basis.RESERVED))
            .filter(_ -> context.isAwaitedRun(task));
      }
      long most =
          Math.min(limit(template, resource), unmeasured(task.node().orElseThrow(), resource));
      return Optional.of(new Need(task, Math.max(peak, most), Basis.MEASURED));
    }
    return Optional.of(
        reserved > 0 && peak > reserved
            ? new Need(task, peak, Basis.MEASURED)
            : new Need(task, Math.max(reserved, peak), Basis.RESERVED));
  }

  /**
   * Returns a short task's share of what its node uses beside the measured tasks. The overhead
   * leaves out readings in which a running task has no value.
   */
  private long unmeasured(NodeId node, Resource resource) {
    long all = context.usage.of(node).map(it -> resource.of(it.current())).orElse(0L);
    long measured =
        tasks.getOrDefault(node, List.of()).stream()
            .flatMap(it -> context.usage.of(it).stream())
            .mapToLong(it -> resource.of(it.current()))
            .sum();
    long sharing =
        tasks.getOrDefault(node, List.of()).stream()
            .filter(it -> shortLived.contains(it.service()) && !isMeasured(it.service()))
            .count();
    return Math.max(overhead(node, resource), all - measured) / Math.max(1, sharing);
  }

  private boolean isMeasured(ServiceId service) {
    return context.usage.isMeasured(service);
  }

  /** Whether a task of a service was recently killed for lack of this resource. */
  public boolean wasKilled(ServiceId service, Resource resource) {
    Usage.Kills kills = context.usage.kills().get(service);
    return resource == Resource.MEMORY
        && kills != null
        && kills.last().plus(context.capacity.use().scaled(AFTER_KILL)).isAfter(context.now);
  }

  /** Returns the peak that a move must leave room for; 0 if no task of the service was seen. */
  public long peak(ServiceId service, Resource resource) {
    return pastPeak(service, resource)
        .map(PastPeak::amount)
        .orElseGet(() -> recentPeak(service, resource));
  }

  /** Returns the most that a task of a service has used in this and the last hour. */
  public long recentPeak(ServiceId service, Resource resource) {
    return context.usage.peak(service).map(it -> resource.of(it.use())).orElse(0L);
  }

  /**
   * Returns the peak of the week, if it counts. A task cannot exceed a limit that was set since.
   */
  public Optional<PastPeak> pastPeak(ServiceId id, Resource resource) {
    if (resource == Resource.CPU && reliesOnRelief) {
      return Optional.empty();
    }
    return pastPeaks
        .computeIfAbsent(resource, _ -> new HashMap<>())
        .computeIfAbsent(id, _ -> context.service(id).flatMap(it -> highest(it, resource)));
  }

  private Optional<PastPeak> highest(Service service, Resource resource) {
    long limit = limit(service.currentRevision().template(), resource);
    return context
        .usage
        .week(service.id())
        .map(it -> new PastPeak(service.id(), Math.min(limit, resource.of(it.use())), it.start()))
        .max(Comparator.comparingLong(PastPeak::amount).thenComparing(PastPeak::at))
        .filter(it -> it.amount > recentPeak(service.id(), resource));
  }

  private List<Need> estimate(NodeId node, Resource resource) {
    long usable = context.node(node).map(it -> usable(it.resources(), resource)).orElse(0L);
    long left = Math.max(0, usable - overhead(node, resource));
    List<Need> all = new ArrayList<>();
    List<Task> unknown = new ArrayList<>();
    for (Task task : tasks.getOrDefault(node, List.of())) {
      Optional<Need> need = known(task, task.revision().template(), resource);
      need.ifPresentOrElse(all::add, () -> unknown.add(task));
      left = Math.max(0, left - need.map(Need::amount).orElse(0L));
    }
    // What a task cannot use because of its limit is left to the others.
    unknown.sort(Comparator.comparingLong(task -> limit(task.revision().template(), resource)));
    for (int i = 0; i < unknown.size(); i++) {
      Task task = unknown.get(i);
      long share =
          Math.min(left / (unknown.size() - i), limit(task.revision().template(), resource));
      long least = Math.max(resource.of(task.reservation()), peak(task.service(), resource));
      all.add(new Need(task, Math.max(share, least), Basis.ASSUMED));
      left -= share;
    }
    return all;
  }

  public long usable(Resources node, Resource resource) {
    return (long) (resource.of(node) * context.capacity.use().maxShare());
  }

  private static long limit(TaskTemplate template, Resource resource) {
    long limit = resource.of(template.limit());
    return limit > 0 ? limit : Long.MAX_VALUE;
  }

  private Optional<Service> replicatedService(Task task) {
    return context.service(task.service()).filter(service -> !service.isGlobal());
  }
}
