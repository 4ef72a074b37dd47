package dev.apiarist.status;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.ConfirmedPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.dns.NetworkNames;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.capacity.CapacityShortageDetector;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupCost;
import dev.apiarist.controller.capacity.GroupCost.InstanceCost;
import dev.apiarist.controller.capacity.MemoryUse;
import dev.apiarist.controller.disk.DiskNote;
import dev.apiarist.controller.health.HealthAlarms;
import dev.apiarist.controller.health.IncompleteServices;
import dev.apiarist.controller.ingress.PublishedPorts;
import dev.apiarist.controller.job.JobRecord;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.controller.load.LateSleep;
import dev.apiarist.controller.load.ServiceAutoscaler;
import dev.apiarist.controller.upgrade.AutoUpgrade;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.controller.volume.VolumeSpaceCheck;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.FormerManagers;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.IgnoredAlertLabels;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The state of a cluster and its problems. When AWS or the managers do not answer, this is one of
 * the problems, and their part of the state is empty.
 *
 * @param memoryUsed how much of its memory each manager uses, in percent
 * @param instances the costs of the groups' instances
 * @param costs the cost of each group whose prices are known
 * @param closedPorts why published ports are not open at the load balancer, by port such as {@code
 *     80/tcp}
 * @param volumes the block volumes of services, by {@link VolumeNote#subject}
 * @param volumePercents how full the mounted ones are
 * @param spotOnly the names of the services that only Spot instances can run
 * @param fallbackGroups the pools with work that one of a higher priority could run
 * @param serviceNotes the services with a fault in DNS or a late sleep, by the key of the status
 * @param scaling why services that scale by their labels have their replicas
 * @param jobs the last runs of scheduled jobs
 * @param operations the progress of an {@code upgrade} and a {@code takeover} that are running
 * @param autoUpgrades what the automatic upgrade of each pool waits for
 * @param pause the operator's pause, if it is in force
 * @param errors why AWS ({@code cloudError}) or the managers ({@code swarmError}) do not answer
 */
public record ClusterStatus(
    List<Group> groups,
    SwarmState swarm,
    Usage usage,
    OutOfDateNodes outOfDate,
    Map<NodeId, Long> memoryUsed,
    Map<InstanceId, InstanceCost> instances,
    Map<String, GroupCost> costs,
    Map<String, String> closedPorts,
    Map<String, VolumeNote> volumes,
    Map<String, Integer> volumePercents,
    List<Problem> problems,
    List<String> spotOnly,
    List<String> fallbackGroups,
    Map<String, List<String>> serviceNotes,
    AlarmNotes alarmNotes,
    List<DiskNote> keptDisks,
    Map<ServiceId, String> scaling,
    Map<ServiceId, JobRecord> jobs,
    Map<String, String> operations,
    Map<String, String> autoUpgrades,
    RunningUpdates updates,
    RequestReport requests,
    Optional<Pause> pause,
    Map<String, String> errors) {
  /** Longer than an instance takes to start Docker. */
  private static final Duration FIRST_MANAGER = Duration.ofMinutes(5);

  /** Whether AWS, the managers and the controller answer. Other problems do not count. */
  public boolean isResponsive() {
    return errors.isEmpty()
        && problems.stream().noneMatch(it -> it.subject().equals(ProblemDetector.CONTROLLER));
  }

  /**
   * Returns the services that run fewer tasks than they should. One for which Swarm starts no
   * others has done its work, or waits for its next run, unless it is a problem.
   */
  public Set<ServiceId> incomplete() {
    return swarm.services().stream()
        .filter(
            service -> {
              List<Task> own = swarm.tasksOf(service.id());
              return own.stream().filter(Task::isRunning).count()
                      < IncompleteServices.countDesired(service, own)
                  && (own.stream()
                          .anyMatch(
                              task ->
                                  task.isDesired() && !task.isRunning() && !task.awaitsNextRun())
                      || hasProblemWithTasks(service));
            })
        .map(Service::id)
        .collect(Collectors.toSet());
  }

  /**
   * Whether a service has done its work, such as a migration: Swarm starts no more of its tasks.
   */
  public boolean hasFinished(Service service) {
    return (service.isJob() || service.replicas().orElse(0) > 0)
        && service.mayFinish()
        && !service.isScheduled()
        && swarm.tasksOf(service.id()).stream()
            .noneMatch(task -> task.isActive() && !task.hasEnded())
        && !hasProblemWithTasks(service);
  }

  private boolean hasProblemWithTasks(Service service) {
    return problems.stream()
        .anyMatch(
            it -> it.topic().equals(HealthAlarms.TASKS) && it.subject().equals(service.name()));
  }

  /**
   * A problem, and what to do about it: a command, or a sentence that may name a page.
   *
   * @param page the part of the documentation about the problem
   * @param topic that of the alarm for the same problem; may be empty
   */
  public record Problem(String subject, String what, String action, String page, String topic) {
    public Problem(String subject, String what, String action, String page) {
      this(subject, what, action, page, "");
    }

    public Problem(String subject, String what, String action) {
      this(subject, what, action, "docs/runbook.md#what-the-doctor-finds");
    }

    Problem about(String other) {
      return new Problem(subject, what, action, page, other);
    }

    /** Returns a problem whose action ends with its page, after some words that may be empty. */
    static Problem see(String subject, String what, String words, String page) {
      return new Problem(subject, what, words + "see " + page, page);
    }
  }

  /** Reads the state of a cluster without changing anything. */
  public static ClusterStatus read(
      ClusterClients clients, ClusterObserver observer, List<ServiceRole> roles) {
    Optional<Pause> pause = Optional.empty();
    List<Group> groups = List.of();
    SwarmState state = SwarmState.EMPTY;
    Usage usage = Usage.NONE;
    Map<NodeId, Long> memoryUsed = Map.of();
    Map<InstanceId, InstanceCost> instances = Map.of();
    Map<String, GroupCost> costs = Map.of();
    Map<String, String> closedPorts = Map.of();
    Map<String, VolumeNote> volumes = Map.of();
    Map<String, Integer> volumePercents = Map.of();
    List<Problem> problems = new ArrayList<>();
    List<String> spotOnly = List.of();
    List<String> fallbackGroups = List.of();
    Map<String, List<String>> serviceNotes = new LinkedHashMap<>();
    AlarmNotes alarmNotes = AlarmNotes.NONE;
    List<DiskNote> keptDisks = List.of();
    Map<ServiceId, String> scaling = Map.of();
    Map<ServiceId, JobRecord> jobs = new HashMap<>();
    Map<String, String> operations = new TreeMap<>();
    Map<String, String> autoUpgrades = Map.of();
    RunningUpdates updates = RunningUpdates.NONE;
    RequestReport requests = RequestReport.NONE;
    Optional<ControllerMemory> memory = Optional.empty();
    Map<String, String> errors = new HashMap<>();
    // Auto Scaling takes longest to answer.
    CompletableFuture<SwarmView> connection = start(clients.directory()::open);
    CompletableFuture<StoredFacts> stored = start(() -> StoredFacts.read(clients));
    try {
      groups = clients.groups().groups();
    } catch (DependencyException failed) {
      errors.put("cloudError", failed.reason());
      problems.add(unreadable(failed));
    }
    try {
      SwarmView view = await(connection);
      pause = view.pause().filter(it -> it.isInForce(clients.now()));
      SwarmClient swarm = view.api();
      state = swarm.state();
      if (!groups.isEmpty()) {
        StoredFacts facts = await(stored);
        memory = Optional.of(facts.memory());
        Upgrade.running(facts.memory()).ifPresent(it -> operations.put("upgrade", it.progress()));
        Takeover.running(facts.memory()).ifPresent(it -> operations.put("takeover", it.progress()));
        ClusterObserver.Observation observation =
            observer.observe(groups, state, facts.memory(), pause);
        state = observation.snapshot().swarm();
        usage = observation.snapshot().usage();
        memoryUsed = observation.memoryUsed();
        updates = RunningUpdates.read(swarm, state, Optional.of(facts.memory()), clients.now());
        spotOnly = SpotOnlyServices.find(state, observation.snapshot().groups());
        fallbackGroups = FallbackGroups.find(observation.snapshot());
        alarmNotes = AlarmNotes.read(facts.memory(), observation.snapshot().restrictions());
        keptDisks = DiskNote.all(facts.memory());
        List<String> awake = LateSleep.describe(state.services(), facts.memory());
        if (!awake.isEmpty()) {
          serviceNotes.put("staysAwake", awake);
        }
        Gate gate = observation.snapshot().gate();
        autoUpgrades =
            new AutoUpgrade(clients, groups, state.nodes(), facts.memory(), gate).describe();
        scaling = ServiceAutoscaler.reasons(state.services(), facts.memory(), clients.now());
        closedPorts =
            observation
                .memory()
                .get(PublishedPorts.CLOSED_PORTS, ControllerMemory.CLUSTER)
                .orElse(Map.of());
        if (clients.volumes().isPresent()) {
          volumes = VolumeNote.all(facts.memory());
          volumePercents = VolumeSpaceCheck.percents(facts.memory());
        }
        CapacityPlan plan =
            ConfirmedPlan.toShow(observation.snapshot(), swarm::history, SimulationRuns.DEFAULT);
        instances = observer.instanceCosts(groups);
        costs = GroupCost.of(observation.snapshot().groups(), plan, instances);
        new ProblemDetector(clients, swarm, observation, plan, facts.journal(), problems).detect();
        problems.addAll(new RoleProblems(roles, state, observation.snapshot().groups()).find());
        new ExposedRoles(roles, state.nodes(), groups)
            .find(clients.instances())
            .ifPresent(problems::add);
        requests = RequestReport.read(state, facts.memory(), clients.now());
        problems.addAll(requests.problems());
        for (Service service : state.services()) {
          facts
              .memory()
              .get(JobRecord.JOB, service.id().value())
              .ifPresent(
                  it -> {
                    jobs.put(service.id(), it);
                    if (!it.problem().isEmpty()) {
                      problems.add(jobProblem(service, it));
                    }
                  });
        }
      }
      serviceNotes.putAll(
          TaskLookups.find(state, new NetworkNames(state, swarm::networks), memory));
    } catch (DependencyException failed) {
      boolean isKnown = !state.nodes().isEmpty() && !failed.code().managersUnreachable();
      errors.put(isKnown ? "cloudError" : "swarmError", failed.reason());
      if (!failed.code().managersUnreachable()) {
        problems.add(unreadable(failed));
      } else if (!isNew(clients, observer.instanceCosts(groups).values())) {
        problems.add(noManager(failed, groups));
      }
    }
    OutOfDateNodes outOfDate =
        OutOfDateNodes.of(groups, state.nodes(), clients.usage().isPresent());
    return new ClusterStatus(
        groups,
        state,
        usage,
        memory.map(outOfDate::withScheduledEvents).orElse(outOfDate),
        memoryUsed,
        instances,
        costs,
        closedPorts,
        volumes,
        volumePercents,
        problems,
        spotOnly,
        fallbackGroups,
        serviceNotes,
        alarmNotes,
        keptDisks,
        scaling,
        jobs,
        operations,
        autoUpgrades,
        updates,
        requests,
        pause,
        errors);
  }

  /** Returns the words with which the action for a failed run begins. */
  public static String adviceToReadLog(String job) {
    return "./apiarist status " + job + " shows what it has printed, if anything; ";
  }

  private static Problem jobProblem(Service job, JobRecord record) {
    return Problem.see(
        job.name(),
        record.problem(),
        record.hasFailedLast() ? adviceToReadLog(job.name()) : "",
        "docs/jobs.md#when-a-run-fails");
  }

  /** The facts and decisions that the status needs. */
  private record StoredFacts(ControllerMemory memory, List<Decision> journal) {
    static StoredFacts read(ClusterClients clients) {
      ControllerMemory memory = clients.memory();
      // One kind of each list.
      List.of(
              ClusterState.MINUTE_DONE,
              CapacityShortageDetector.MISSING,
              ClusterObserver.UNNEEDED,
              ConfigurationPublisher.REFUSED_LABELS,
              MemoryUse.MEMORY_USED,
              IgnoredAlertLabels.IGNORED)
          .forEach(memory::subjects);
      clients.volumes().ifPresent(_ -> memory.subjects(VolumeNote.VOLUME));
      return new StoredFacts(memory, ProblemDetector.journal(clients));
    }
  }

  private static <T> CompletableFuture<T> start(Supplier<T> reading) {
    return CompletableFuture.supplyAsync(reading, Thread::startVirtualThread);
  }

  private static <T> T await(CompletableFuture<T> reading) {
    try {
      return reading.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof DependencyException known ? known : failed;
    }
  }

  /** Returns the state of a swarm that Apiarist does not run. */
  public static ClusterStatus of(SwarmClient managers, ClusterSnapshot snapshot) {
    List<Problem> problems = new ArrayList<>();
    CapacityPlan plan = CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT);
    new SwarmProblemDetector(Optional.of(managers), snapshot, plan, problems).detect();
    return of(
        snapshot,
        problems,
        RunningUpdates.read(managers, snapshot.swarm(), Optional.empty(), snapshot.takenAt()));
  }

  /** Returns the state of a saved cluster or swarm, as far as its snapshot shows it. */
  public static ClusterStatus of(ClusterSnapshot saved, CapacityPlan plan) {
    SwarmProblemDetector swarm =
        new SwarmProblemDetector(Optional.empty(), saved, plan, new ArrayList<>());
    if (saved.groups().stream().allMatch(Group::isForeign)) {
      swarm.detect();
    } else {
      new ProblemDetector(swarm).detect();
    }
    return of(
        saved,
        swarm.problems(),
        new RunningUpdates(
            RunningUpdates.find(saved.swarm(), Optional.empty(), saved.takenAt()), List.of()));
  }

  private static ClusterStatus of(
      ClusterSnapshot snapshot, List<Problem> problems, RunningUpdates updates) {
    return new ClusterStatus(
        List.of(),
        snapshot.swarm(),
        snapshot.usage(),
        OutOfDateNodes.BY_TEMPLATE,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        problems,
        List.of(),
        List.of(),
        TaskLookups.find(snapshot.swarm(), NetworkNames.in(snapshot.swarm()), Optional.empty()),
        AlarmNotes.NONE,
        List.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        updates,
        RequestReport.NONE,
        snapshot.restrictions().pause().filter(it -> it.isInForce(snapshot.takenAt())),
        Map.of());
  }

  private static Problem unreadable(DependencyException failed) {
    return new Problem(
        "cluster",
        "not everything can be read: " + failed.reason(),
        "try again in a minute. If the error persists, deploy again");
  }

  /** Whether the first manager may still be starting. */
  private static boolean isNew(ClusterClients clients, Collection<InstanceCost> instances) {
    Instant recently = clients.now().minus(FIRST_MANAGER);
    return !instances.isEmpty()
        && instances.stream().allMatch(instance -> instance.since().isAfter(recently))
        && !clients.directory().hasKnownManagers();
  }

  private static Problem noManager(DependencyException failed, List<Group> groups) {
    String instances =
        groups.stream()
            .filter(group -> group.role() == Node.Role.MANAGER)
            .flatMap(group -> group.members().stream())
            .filter(member -> !member.isLaunching())
            .map(member -> member.instance() + " (" + member.lifecycleState() + ")")
            .collect(Collectors.joining(", "));
    if (instances.isEmpty()) {
      return Problem.see(
          "managers",
          failed.reason(),
          "wait if the cluster is new. Otherwise ./apiarist restore CLUSTER brings the swarm back; ",
          "docs/runbook.md#all-managers-are-lost");
    }
    return Problem.see(
        "managers",
        failed.reason(),
        "their group still has " + instances + ". " + FormerManagers.ADVICE + "; ",
        "docs/runbook.md#most-managers-are-lost");
  }
}
