package dev.apiarist.request;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.ServiceWrites.Cause;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LongJobs;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether a service may get a number of replicas. Labels and requests of every origin ask
 * here, after {@link ScalingPolicy} has applied the bounds. Only scheduled runs and surges do not.
 *
 * @param writes reads the swarm's state. It is called only for a limit that depends on tasks, nodes
 *     or locks
 */
public record ReplicaChanges(
    ClusterClients clients,
    ControllerMemory memory,
    ScalingPolicy.ServiceDefaults rules,
    Supplier<ServiceWrites> writes,
    Optional<Pause> pause,
    Optional<CoolDown> coolDown) {
  /** A task that has run for so long does not just fail again. */
  private static final Duration RECOVERED_AFTER = Duration.ofMinutes(1);

  /** What can keep a service from its replicas, in the order of the checks. */
  public enum Limit {
    /** The label {@code apiarist.autoscale}. */
    HOLD,
    /** Its user has stopped it, and it could start with an empty volume. */
    SWITCHED_OFF,
    /** With more than one replica, a scheduled job would also lose its schedule. */
    ONE_RUN,
    /** A task of a scheduled job is still stopping, or is on a node that is Down. */
    PREVIOUS_RUN,
    /** Its replicas would share a block volume, so only one of them could start. */
    BLOCK_VOLUME,
    /** Its replicas would all run on the node of its {@link DataPin}, and share their files. */
    DATA_PIN,
    /** Any unfinished update. */
    UPDATE,
    /** An unfinished update, unless it is paused and has left nothing that a step up resumes. */
    RESUMED_UPDATE,
    /** The controller would undo a step below the replicas that the labels need. */
    LABELS,
    /** Another alarm or alert keeps asking for more replicas. */
    MORE_REQUESTED,
    PAUSE,
    FINISHING_TASK,
    STACK_LOCK,
    /** The Docker client refuses such a write too. Asking saves the attempt. */
    OLDER_MANAGERS,
    COOL_DOWN;

    /** Whether it acts as a maximum of one replica. */
    boolean isMaximum() {
      return this == ONE_RUN || this == BLOCK_VOLUME || this == DATA_PIN;
    }

    /** Whether it follows from the user's own choice, so that needing more is no surprise. */
    public boolean isUsersBound() {
      return this == HOLD || this == SWITCHED_OFF || isMaximum();
    }
  }

  /** Who wants the replicas. */
  public enum Purpose {
    /** A label to scale by, such as {@code apiarist.cpu}. */
    LABELS,
    /** The label {@code apiarist.scaleMin}. */
    MINIMUM,
    /** The label {@code apiarist.sleepAfter}, also for the wake. */
    SLEEP,
    /** An alarm or an alert. It is repeated while its cause lasts. */
    ALARM,
    /** A person or a program, also through a route that replicates a task. */
    CALL;

    static Purpose of(ScaleRequest.Source source) {
      return switch (source) {
        case LABELS -> LABELS;
        case ALARM, ALERTMANAGER -> ALARM;
        case REQUEST -> CALL;
      };
    }

    /**
     * Returns the limits that this purpose ignores. No request waits for a whole deployment, which
     * keeps the replicas that it finds. A call does not wait for a long job either, because nothing
     * would repeat the call. Labels keep requested replicas for their own window. Sleep overrides
     * the other labels.
     */
    private Set<Limit> ignoredLimits() {
      return switch (this) {
        case LABELS -> EnumSet.of(Limit.UPDATE, Limit.LABELS, Limit.MORE_REQUESTED);
        case SLEEP -> EnumSet.of(Limit.UPDATE, Limit.LABELS, Limit.COOL_DOWN);
        case MINIMUM -> EnumSet.of(Limit.COOL_DOWN);
        case ALARM -> EnumSet.of(Limit.STACK_LOCK, Limit.OLDER_MANAGERS);
        case CALL ->
            EnumSet.of(
                Limit.STACK_LOCK, Limit.OLDER_MANAGERS, Limit.FINISHING_TASK, Limit.MORE_REQUESTED);
      };
    }
  }

  /**
   * Why a service does not get the wanted replicas.
   *
   * @param allowed the replicas that it may get instead, which may be its present ones
   */
  public record Refusal(Limit limit, int allowed, String why) {
    /** Adds what the user can do, unless the cause itself says when it ends. */
    String withAdvice(Service service) {
      String advice =
          switch (limit) {
            case HOLD -> "Remove that label, or use docker service scale";
            case SWITCHED_OFF -> ServiceStops.howToStart(service);
            case UPDATE, RESUMED_UPDATE ->
                service.updateStatus() == Service.UpdateStatus.PAUSED
                    ? "Deploy a fix, or roll it back"
                    : "Ask again when it has ended";
            case ONE_RUN, PREVIOUS_RUN -> "Ask again when docker service ps lists no task";
            case BLOCK_VOLUME -> "For more, " + ScalingLabels.VOLUME_PER_REPLICA;
            case DATA_PIN ->
                "If each replica may have files of its own, add the label apiarist.scaleMax";
            case LABELS -> "For fewer replicas, change these labels";
            case OLDER_MANAGERS -> "Upgrade the managers";
            case MORE_REQUESTED, PAUSE, FINISHING_TASK, STACK_LOCK, COOL_DOWN -> "";
          };
      return advice.isEmpty() ? why : why + ". " + advice;
    }
  }

  /**
   * A cool-down or stabilisation window in the direction of a change.
   *
   * @param restores the replicas before a deployment took some away. They return all the same
   */
  record CoolDown(String why, int restores) {}

  /** Answers with what a pass of the controller has read. */
  public static ReplicaChanges inPass(
      ClusterClients clients, ClusterState state, ScalingPolicy.ServiceDefaults rules) {
    return new ReplicaChanges(
        clients, state.memory(), rules, state::writes, state.gate().pause(), Optional.empty());
  }

  /** Answers with what it reads itself. Most requests need no further call. */
  static ReplicaChanges forRequest(
      ClusterClients clients, SwarmClient swarm, ScalingPolicy.ServiceDefaults rules) {
    Supplier<ServiceWrites> writes =
        () -> {
          SwarmState state = swarm.state();
          return new ServiceWrites(state, state.services(), swarm::stackLocks, clients.now());
        };
    return new ReplicaChanges(
        clients, clients.memory(), rules, writes, Optional.empty(), Optional.empty());
  }

  ReplicaChanges with(Optional<Pause> stored) {
    return new ReplicaChanges(clients, memory, rules, writes, stored, coolDown);
  }

  /** Adds a service's cool-down, which only the holder of its lock knows. */
  ReplicaChanges with(CoolDown ofService) {
    return new ReplicaChanges(clients, memory, rules, writes, pause, Optional.of(ofService));
  }

  /** Returns the answer for a service that nothing scales, whatever its bounds are. */
  static Optional<ScaleResult> whyNever(Service service, String requestedName) {
    String name = service.name();
    if (service.isOneOff()) {
      return never(Kind.IMPOSSIBLE, name + " is a one-off command, and cannot be scaled");
    }
    return switch (service.mode()) {
      case GLOBAL ->
          never(Kind.IMPOSSIBLE, requestedName + " is a global service (can not be scaled)");
      case REPLICATED_JOB, GLOBAL_JOB ->
          never(Kind.UNSUPPORTED, "Unable to recognize service model for: " + name);
      case REPLICATED ->
          service.replicas().isEmpty()
              ? never(Kind.UNSUPPORTED, name + " does not have a replicas value")
              : Optional.empty();
    };
  }

  private static Optional<ScaleResult> never(Kind kind, String message) {
    return Optional.of(ScaleResult.of(kind, message));
  }

  /**
   * Returns why a service may not get these replicas, which differ from its present ones. If a
   * limit allows a part of the step, the later limits check that part.
   */
  public Optional<Refusal> whyNot(Service service, int wanted, Purpose purpose) {
    Optional<Refusal> last = Optional.empty();
    int to = wanted;
    for (Limit limit : Limit.values()) {
      if (to != replicas(service) && !purpose.ignoredLimits().contains(limit)) {
        Optional<Refusal> refusal = check(limit, service, to);
        if (refusal.isPresent()) {
          last = refusal;
          to = refusal.get().allowed();
        }
      }
    }
    return last;
  }

  private Optional<Refusal> check(Limit limit, Service service, int to) {
    boolean adds = to > replicas(service);
    return switch (limit) {
      case HOLD -> stays(limit, service, ScalingLabels.whyHeld(service));
      case SWITCHED_OFF -> stays(limit, service, whySwitchedOff(service));
      case ONE_RUN -> atMostOne(limit, service, to, whyOneRun(service));
      case PREVIOUS_RUN -> adds ? stays(limit, service, previousRun(service)) : Optional.empty();
      case BLOCK_VOLUME -> atMostOne(limit, service, to, ScalingLabels.whyOneTask(service));
      case DATA_PIN -> atMostOne(limit, service, to, whyOnOneNode(service));
      case UPDATE -> stays(limit, service, service.updateStatus().unfinishedReason());
      case RESUMED_UPDATE ->
          adds && hasRecovered(service)
              ? Optional.empty()
              : stays(limit, service, service.updateStatus().unfinishedReason());
      case LABELS -> adds ? Optional.empty() : neededByLabels(service, to);
      case MORE_REQUESTED ->
          adds ? Optional.empty() : stays(limit, service, requestForMore(service));
      case PAUSE ->
          adds ? Optional.empty() : stays(limit, service, Pause.refusal(pause, clients.now()));
      case FINISHING_TASK ->
          adds ? Optional.empty() : stays(limit, service, finishingTask(service));
      case STACK_LOCK ->
          adds
              ? Optional.empty()
              : stays(limit, service, writes.get().find(Cause.STACK_LOCK, service));
      case OLDER_MANAGERS ->
          stays(limit, service, EngineCompatibility.whyNoEdits(writes.get().swarm().nodes()));
      case COOL_DOWN -> coolDown.flatMap(it -> coolsDown(service, to, it));
    };
  }

  private static Optional<Refusal> stays(Limit limit, Service service, Optional<String> why) {
    return why.map(it -> new Refusal(limit, replicas(service), it));
  }

  private static Optional<Refusal> atMostOne(
      Limit limit, Service service, int to, Optional<String> why) {
    int most = Math.max(1, replicas(service));
    return to > most ? why.map(it -> new Refusal(limit, most, it)) : Optional.empty();
  }

  private static int replicas(Service service) {
    return service.replicas().orElse(0);
  }

  /**
   * Refuses to start a service that its user has stopped. A job between its runs is not stopped.
   */
  private Optional<String> whySwitchedOff(Service service) {
    if (!ServiceStops.isAtRisk(service) || service.isScheduled()) {
      return Optional.empty();
    }
    ServiceStops stops = new ServiceStops(clients, memory);
    if (!stops.isKnown(service)) {
      stops.search(service);
    }
    return stops.isSwitchedOff(service) ? Optional.of(ServiceStops.RISK) : Optional.empty();
  }

  private static Optional<String> whyOnOneNode(Service service) {
    return DataPin.of(service)
        .flatMap(DataPin::node)
        .map(_ -> "it is pinned to the node of its data, where all replicas would share that data");
  }

  private static Optional<String> whyOneRun(Service service) {
    return service.isScheduled()
        ? Optional.of("a scheduled job has one run at a time")
        : Optional.empty();
  }

  /**
   * Refuses a run while the previous task exists. Swarm starts no task in a slot that still has
   * one, so the run would fail. It does start one beside a task that it has deleted, and that may
   * still be working.
   */
  private Optional<String> previousRun(Service job) {
    if (!job.isScheduled()) {
      return Optional.empty();
    }
    SwarmClient swarm = clients.swarm();
    boolean hasTask =
        !swarm.tasksOf(job.id()).isEmpty()
            || LongJobs.deleted(swarm.state(), memory, clients.now()).stream()
                .anyMatch(it -> it.service().equals(job.id()));
    return hasTask ? Optional.of("its previous run has not stopped") : Optional.empty();
  }

  /**
   * Whether a paused update has replaced all tasks, and a new one works. Scaling then resumes
   * nothing. Swarm itself never ends the pause.
   */
  private boolean hasRecovered(Service service) {
    if (service.updateStatus() != Service.UpdateStatus.PAUSED
        || service.hasSurge()
        || EvacuationConstraints.of(service.labels()).isPresent()) {
      return false;
    }
    List<Task> tasks =
        writes.get().swarm().tasks().stream()
            .filter(it -> it.service().equals(service.id()) && it.isDesired())
            .toList();
    Instant settled = clients.now().minus(RECOVERED_AFTER);
    return tasks.stream().allMatch(it -> it.revision().equals(service.currentRevision()))
        && tasks.stream()
            .filter(Task::isRunning)
            .anyMatch(it -> !it.statusUpdatedAt().orElse(Instant.EPOCH).isAfter(settled));
  }

  private Optional<Refusal> neededByLabels(Service service, int to) {
    if (!rules.labelsOf(service).scales()) {
      return Optional.empty();
    }
    return memory
        .get(ScalingRecord.SCALING, service.id().value())
        .filter(last -> last.isCurrent(clients.now()) && last.fewest() > to)
        .map(
            last ->
                new Refusal(
                    Limit.LABELS, Math.min(last.fewest(), replicas(service)), last.reason()));
  }

  private Optional<String> requestForMore(Service service) {
    return LastingRequest.find(memory, LastingRequest.ofService(service.name()), clients.now())
        .map(LastingRequest::describe);
  }

  /** Reads the swarm only for a service that can have such a task. */
  private Optional<String> finishingTask(Service service) {
    return service.currentRevision().stopsSlowly()
        ? writes.get().find(Cause.FINISHING_TASK, service)
        : Optional.empty();
  }

  private static Optional<Refusal> coolsDown(Service service, int to, CoolDown coolDown) {
    int allowed = Math.max(replicas(service), Math.min(to, coolDown.restores()));
    return allowed == to
        ? Optional.empty()
        : Optional.of(new Refusal(Limit.COOL_DOWN, allowed, coolDown.why()));
  }
}
