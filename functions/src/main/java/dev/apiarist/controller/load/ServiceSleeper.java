package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomain;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.load.SleepLabel;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.request.ReplicaChanges;
import dev.apiarist.request.ReplicaChanges.Purpose;
import dev.apiarist.request.ReplicaChanges.Refusal;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.settings.Quantities;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes a service with {@code apiarist.sleepAfter} to zero replicas when it gets no requests, and
 * wakes it again. A swarm without that label costs no call.
 */
public record ServiceSleeper(ClusterClients clients, ScalingPolicy.ServiceDefaults rules) {
  /** By service ID: since when a request could have failed to wake it. */
  private static final Kind<Instant> NO_WAKE =
      Kind.since("NO_WAKE", Duration.ofDays(1)).in("rules");

  /** When the routers' reports last had a gap. It outlives the longest {@code sleepAfter}. */
  private static final Kind<Instant> ACTIVITY_GAP =
      Kind.since("ACTIVITY_GAP", Duration.ofDays(31)).in("rules");

  /** A new or restarted router needs some time for its first report. */
  private static final Duration TIME_TO_REPORT = Duration.ofMinutes(2);

  private record Obstacle(String cause, String remedy) {}

  private static final Obstacle NO_ROUTER =
      new Obstacle(
          "not every router can wake it", "deploy or update HAProxy with ./apiarist router");

  /** Says why the routers keep a service awake, and what to do. */
  public static Optional<String> problem(
      Service service, TasksDomains domains, ControllerMemory memory) {
    if (RouterConfiguration.sleepAfter(service).isEmpty()) {
      return Optional.empty();
    }
    return routerObstacle(service, domains, memory)
        .map(it -> "it stays awake, because " + it.cause() + ": " + it.remedy());
  }

  private static Optional<Obstacle> routerObstacle(
      Service service, TasksDomains domains, ControllerMemory memory) {
    return lacksRouters(service, memory) ? Optional.of(NO_ROUTER) : nameObstacle(service, domains);
  }

  /**
   * Returns why DNS could have addresses for the service while it sleeps, in any router. A request
   * would go there instead of waiting.
   */
  private static Optional<Obstacle> nameObstacle(Service service, TasksDomains domains) {
    TasksDomain domain = domains.of(service);
    if (domain.couldBePublic()) {
      return Optional.of(
          new Obstacle(
              domain.name() + " could be a public domain",
              "keep it only in the network proxy, " + TasksDomain.REMEDY));
    }
    if (domains.isAmbiguousForAnyClient(service)) {
      return Optional.of(
          new Obstacle("a stack's service has the same name in DNS", TasksDomain.REMEDY));
    }
    return Optional.empty();
  }

  private static boolean lacksRouters(Service service, ControllerMemory memory) {
    String id = service.id().value();
    return memory.has(NO_WAKE, id) && memory.hasLasted(TIME_TO_REPORT, NO_WAKE, id);
  }

  /** Wakes the services that have a request, or have been changed. It runs in every pass. */
  public void wake(ClusterState state, Guard guard) {
    if (state.services().stream().anyMatch(ServiceSleeper::concernsSleep)) {
      recordOtherWakes(state);
    }
    List<Service> marked = state.services().stream().filter(Sleep::isMarked).toList();
    if (marked.isEmpty()) {
      return;
    }
    SwarmActivity activity = SwarmActivity.read(state, clients.now());
    TasksDomains domains = state.tasksDomains(BundledClient.ROUTER);
    for (Service service : marked) {
      guard.run(Subject.of(service), () -> wakeIfCalled(state, service, activity, domains));
    }
  }

  /** Lets idle services fall asleep, and wakes those with other work. It runs once a minute. */
  public void review(ClusterState state, Guard guard) {
    List<Service> sleepers =
        state.services().stream()
            .filter(it -> RouterConfiguration.sleepAfter(it).isPresent())
            .toList();
    if (sleepers.isEmpty()) {
      return;
    }
    SwarmActivity activity = SwarmActivity.read(state, clients.now());
    if (activity.hasGap()) {
      state.memory().restart(ACTIVITY_GAP, ControllerMemory.CLUSTER);
    }
    TasksDomains domains = state.tasksDomains(BundledClient.ROUTER);
    for (Service service : sleepers) {
      guard.run(Subject.of(service), () -> review(state, service, activity, domains));
    }
  }

  /** With a router, the pass has read the list of {@link RouterActivity#ASLEEP} anyway. */
  private static boolean concernsSleep(Service service) {
    return Routers.isBundled(service) || service.label(SleepLabel.NAME).isPresent();
  }

  /** A deployment or a request for replicas ends a sleep without this class. */
  private void recordOtherWakes(ClusterState state) {
    Map<String, Service> byName = new HashMap<>();
    state.services().forEach(it -> byName.put(it.name(), it));
    for (String name : state.memory().subjects(RouterActivity.ASLEEP)) {
      Optional<Service> service = Optional.ofNullable(byName.get(name));
      if (service.flatMap(Sleep::of).isEmpty()) {
        service.ifPresent(
            it ->
                record(it, 0, replicas(it), "its sleep has ended: it has been deployed or scaled"));
        state.memory().forget(RouterActivity.ASLEEP, name);
      }
    }
  }

  private void wakeIfCalled(
      ClusterState state, Service service, SwarmActivity activity, TasksDomains domains) {
    if (Sleep.of(service).isEmpty()) {
      removeOutdatedMark(state, service);
      return;
    }
    Optional<String> cause =
        whyWake(service, activity).or(() -> nameObstacle(service, domains).map(Obstacle::cause));
    if (cause.isPresent()) {
      wake(state, service, cause.get());
    } else {
      state.memory().put(RouterActivity.ASLEEP, service.name(), true);
    }
  }

  private static Optional<String> whyWake(Service service, SwarmActivity activity) {
    Optional<Duration> sleepAfter = RouterConfiguration.sleepAfter(service);
    if (sleepAfter.isEmpty()) {
      return Optional.of("its labels no longer let it sleep");
    }
    if (Sleep.of(service).orElseThrow().precedesDeployment(service)) {
      return Optional.of("it has been deployed");
    }
    if (activity.hasRequestWithin(sleepAfter.get(), service)) {
      return Optional.of("it has a request");
    }
    return Optional.empty();
  }

  /** Somebody has given it replicas. With the mark, a later stop by its user would be a sleep. */
  private void removeOutdatedMark(ClusterState state, Service service) {
    if (replicas(service) > 0 && state.writes().allow(service, Write.END_OF_SLEEP)) {
      var _ = state.swarm().changeSleep(service, replicas(service));
      state.refresh(service);
    }
  }

  private void review(
      ClusterState state, Service service, SwarmActivity activity, TasksDomains domains) {
    if (activity.canWake(service)) {
      state.memory().forget(NO_WAKE, service.id().value());
    } else {
      state.memory().since(NO_WAKE, service.id().value(), clients.now());
    }
    Optional<Obstacle> obstacle = routerObstacle(service, domains, state.memory());
    Optional<LateSleep> late = Optional.empty();
    if (Sleep.of(service).isPresent()) {
      obstacle
          .map(Obstacle::cause)
          .or(() -> whyNeeded(state, service))
          .ifPresent(cause -> wake(state, service, cause));
    } else if (obstacle.isEmpty()) {
      late = sleepIfIdle(state, service, activity);
    }
    String id = service.id().value();
    late.ifPresentOrElse(
        it -> state.memory().put(LateSleep.LATE_SLEEP, id, it),
        () -> state.memory().forget(LateSleep.LATE_SLEEP, id));
  }

  private Optional<String> whyNeeded(ClusterState state, Service service) {
    List<ReplicaDemand> work = work(state, service);
    unknown(work)
        .ifPresent(
            why -> state.unknownNeeds().put(Subject.of(service), ReplicaAlarms.UNKNOWN + why));
    return work.stream().filter(it -> it.tasks() > 0).findFirst().map(ReplicaDemand::reason);
  }

  private static Optional<String> unknown(List<ReplicaDemand> work) {
    return work.stream().filter(it -> !it.isKnown()).findFirst().map(ReplicaDemand::reason);
  }

  /** Returns what keeps a service awake that has no request and no known work. */
  private Optional<LateSleep> sleepIfIdle(
      ClusterState state, Service service, SwarmActivity activity) {
    Duration sleepAfter = RouterConfiguration.sleepAfter(service).orElseThrow();
    if (replicas(service) == 0
        || !activity.isIdleFor(sleepAfter, service)
        || service.deployedAt().filter(clients.now().minus(sleepAfter)::isBefore).isPresent()) {
      return Optional.empty();
    }
    List<ReplicaDemand> work = work(state, service);
    if (work.stream().anyMatch(it -> it.tasks() > 0)) {
      return Optional.empty();
    }
    Instant since =
        LateSleep.of(service, state.memory()).map(LateSleep::since).orElse(clients.now());
    Optional<String> why = unknown(work).or(() -> whyAwake(state, service, sleepAfter, since));
    if (why.isEmpty()) {
      // Its window would bring these replicas back after the wake.
      state.memory().forget(ScalingRecord.SCALING, service.id().value());
      String idle = Quantities.DURATION.write(sleepAfter);
      write(state, service, 0, "it falls asleep: it has had no request for " + idle);
    }
    return why.map(it -> new LateSleep(since, it));
  }

  /**
   * Says what keeps an idle service awake. A service that cannot start stays awake, so that it
   * raises the usual alarm.
   *
   * @param idleSince when it could first have fallen asleep
   */
  private Optional<String> whyAwake(
      ClusterState state, Service service, Duration sleepAfter, Instant idleSince) {
    if (hadGapWithin(sleepAfter, state.memory())) {
      return Optional.of("a router has restarted, and may have forgotten a request");
    }
    // Tasks that restart now and then would never run for a long sleepAfter.
    Instant latest = clients.now().minus(sleepAfter);
    boolean isOverdue = !idleSince.isAfter(latest);
    long settled =
        state.tasksOf(service).stream()
            .filter(it -> it.isDesired() && it.isRunning())
            .filter(
                it ->
                    !it.statusUpdatedAt().orElse(Instant.MAX).isAfter(latest)
                        || (isOverdue
                            && TaskFailures.isProven(it, state.usePolicy(), clients.now())))
            .count();
    if (settled != replicas(service)) {
      return Optional.of("a task has started recently, or does not run");
    }
    return state
        .gate()
        .whyPaused()
        .map(Gate.Wait::why)
        .or(() -> state.writes().whyWait(service, Write.SLEEP).map(ServiceWrites.Wait::why))
        .or(() -> whyNot(state, service, 0).map(Refusal::why));
  }

  private boolean hadGapWithin(Duration time, ControllerMemory memory) {
    Instant last = memory.get(ACTIVITY_GAP, ControllerMemory.CLUSTER).orElse(Instant.EPOCH);
    return last.isAfter(clients.now().minus(time));
  }

  /** Returns what its schedules, queues and metrics ask for. */
  private List<ReplicaDemand> work(ClusterState state, Service service) {
    ScalingLabels labels = rules.labelsOf(service);
    if (!labels.scales()) {
      return List.of();
    }
    ServiceLoads loads =
        ServiceLoads.readWithoutRequests(clients.loadSources(), List.of(service), clients.now());
    return new ServiceDemands(clients, state, loads).withoutTraffic(service, labels);
  }

  private void wake(ClusterState state, Service service, String cause) {
    int wanted = Sleep.of(service).orElseThrow().replicasAtWake(rules.labelsOf(service));
    Optional<Refusal> refusal = whyNot(state, service, wanted);
    int replicas = refusal.map(Refusal::allowed).orElse(wanted);
    if (replicas > 0) {
      write(state, service, replicas, "it wakes: " + cause);
    } else {
      String why = "it does not wake: " + refusal.map(Refusal::why).orElse("scaleMax is 0");
      clients
          .journalWriter(DecisionKind.SLEEP)
          .recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of(), Duration.ofHours(1));
      if (refusal.filter(it -> !it.limit().isUsersBound()).isPresent()) {
        state.unmetNeeds().put(Subject.of(service), why);
      }
    }
    state.memory().forget(RouterActivity.ASLEEP, service.name());
  }

  private Optional<Refusal> whyNot(ClusterState state, Service service, int replicas) {
    return ReplicaChanges.inPass(clients, state, rules).whyNot(service, replicas, Purpose.SLEEP);
  }

  /** If somebody else has changed the service meanwhile, the next pass decides again. */
  private void write(ClusterState state, Service service, int to, String what) {
    if (state.swarm().changeSleep(service, to)) {
      record(service, replicas(service), to, what);
      if (to == 0) {
        state.memory().put(RouterActivity.ASLEEP, service.name(), true);
      }
    }
    state.inProgress().put(service.name(), what);
    state.refresh(service);
  }

  private void record(Service service, int from, int to, String what) {
    clients
        .journalWriter(DecisionKind.SLEEP)
        .record(Subject.of(service), Outcome.DONE, what, Map.of("from", from, "to", to));
  }

  private static int replicas(Service service) {
    return service.replicas().orElse(0);
  }
}
