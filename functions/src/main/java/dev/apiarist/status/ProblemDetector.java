package dev.apiarist.status;

import static java.util.stream.Collectors.groupingBy;

import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.health.HealthAlarms;
import dev.apiarist.controller.health.IncompleteServices;
import dev.apiarist.controller.health.UnmetNeeds;
import dev.apiarist.controller.job.JobScheduler;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.controller.labels.RoutePublisher;
import dev.apiarist.controller.load.ReplicaAlarms;
import dev.apiarist.controller.repair.FailingNodes;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.node.lifecycle.LifecycleActions;
import dev.apiarist.node.lifecycle.NodeGarbageCollector;
import dev.apiarist.node.removal.GroupReconciler;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.status.ClusterStatus.Problem;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the problems of a cluster, each with what to do about it. Most of them are faults that
 * users of Docker for AWS reported again and again.
 */
final class ProblemDetector {
  /** Longer than most launches and drains. */
  private static final Duration SLOW_HOOK = Duration.ofMinutes(30);

  private static final Duration RECENTLY = Duration.ofHours(1);

  /** How old the decision can be that explains a problem. Repeated ones are newer. */
  private static final Duration EXPLAINED = Duration.ofDays(1);

  /** The time in which four backups are due. */
  private static final Duration WITHOUT_BACKUP = Duration.ofHours(26);

  /** Backups begin with the first service. Managers ask every two minutes whether one is due. */
  private static final Duration FIRST_BACKUP = Duration.ofMinutes(10);

  /** More than a busy cluster makes within an hour. */
  private static final int DECISIONS = 1000;

  /** In percent. Without memory, a manager no longer answers the others in time. */
  private static final int MOST_MEMORY = 90;

  private static final String DOES_NOT_JOIN = "docs/runbook.md#a-node-does-not-join";

  private static final String NO_RETURN = "docs/runbook.md#workers-do-not-return";

  private static final String LASTING = "docs/runbook.md#alarms";

  /** The topics of alarms whose problems the checks here usually find too. */
  private static final Set<String> CHECKED_TOPICS =
      Set.of(
          HealthAlarms.TASKS,
          HealthAlarms.NODE_DOWN,
          HealthAlarms.NODE_HOT,
          HealthAlarms.NO_NODE,
          UnmetNeeds.NO_DATA,
          ReplicaAlarms.SCALE_MAX);

  /** The subject of the problem that the controller does not run. */
  static final String CONTROLLER = "controller";

  /** Empty if the cluster is known only from a snapshot. */
  private final Optional<ClusterClients> clients;

  private final List<Decision> journal;
  private final ClusterObserver.Observation observation;
  private final SwarmProblemDetector swarm;
  private final NodeProblemDetector nodes;
  private final DownNodes down;
  private final List<Alarms.Alarm> alarms;
  private final Instant now;

  /** Adds to the problems also when reading fails before the last one is found. */
  ProblemDetector(
      ClusterClients clients,
      SwarmClient managers,
      ClusterObserver.Observation observation,
      CapacityPlan plan,
      List<Decision> journal,
      List<Problem> problems) {
    this(
        Optional.of(clients),
        new SwarmProblemDetector(Optional.of(managers), observation.snapshot(), plan, problems),
        observation,
        journal);
  }

  /** Finds the problems that a snapshot shows. It lacks alarms, decisions and backups. */
  ProblemDetector(SwarmProblemDetector saved) {
    this(
        Optional.empty(),
        saved,
        new ClusterObserver.Observation(
            saved.snapshot(), ControllerMemory.empty(saved.now()), Optional.empty()),
        List.of());
  }

  private ProblemDetector(
      Optional<ClusterClients> clients,
      SwarmProblemDetector swarm,
      ClusterObserver.Observation observation,
      List<Decision> journal) {
    this.clients = clients;
    this.observation = observation;
    this.swarm = swarm;
    this.nodes = new NodeProblemDetector(swarm);
    this.down = new DownNodes(observation.snapshot(), observation.memory());
    this.now = observation.snapshot().takenAt();
    this.journal = journal;
    this.alarms = Alarms.raised(observation.memory());
  }

  /** Reads the decisions that may explain problems. */
  static List<Decision> journal(ClusterClients clients) {
    return clients.journal().recent(DECISIONS, clients.now().minus(EXPLAINED));
  }

  /** Finds the problems, the most urgent ones first. */
  void detect() {
    checkController();
    List<LostZone> zones = LostZone.find(down);
    zones.forEach(it -> swarm.problems().add(it.describe(nodes)));
    if (zones.stream().noneMatch(LostZone::hasManager)) {
      checkManagers();
    }
    checkMemory();
    for (Group group : observation.snapshot().groups()) {
      checkProcesses(group);
      group.members().forEach(member -> checkInstance(group, member));
    }
    checkNodesWithoutInstance();
    checkLaunches();
    checkHotNodes();
    ServiceProblemDetector services =
        new ServiceProblemDetector(swarm, IncompleteServices.read(observation.memory()));
    services.detectMissingTasks();
    down.nodesOf(_ -> true).stream().filter(this::isAbsent).forEach(this::adviseNoStart);
    new ScalingProblems(swarm, observation.memory()).detect();
    checkAlarms();
    zones.forEach(it -> swarm.removeProblemsOf(it.subjects()));
    swarm.state().nodes().forEach(this::checkDisk);
    services.detectOthers();
    nodes.detect();
    checkLabels();
    swarm.checkNetworks();
    swarm.checkEngineVersions();
    swarm.checkAutolock();
    clients.ifPresent(it -> checkBackups(it.backups()));
  }

  private void add(String subject, String what, String action) {
    swarm.add(subject, what, action);
  }

  /** Adds each alarm that the checks so far have not described. */
  private void checkAlarms() {
    Set<String> named = swarm.problems().stream().map(Problem::subject).collect(Collectors.toSet());
    for (Alarms.Alarm alarm : alarms) {
      if (alarm.topic().equals(HealthAlarms.NO_MANAGER)
          && swarm.state().nodes().stream().anyMatch(Node::isLeader)) {
        // They have answered since.
        continue;
      }
      if (Set.of(JobScheduler.TOPIC, RoutePublisher.REFUSED).contains(alarm.topic())) {
        // The job's record, or the list of refused labels, has the same problem.
        continue;
      }
      Subject subject = alarm.subject();
      if (!CHECKED_TOPICS.contains(alarm.topic()) || names(subject).noneMatch(named::contains)) {
        Problem problem =
            Problem.see(
                subject.name(),
                subject.withSize(alarm.cause()),
                "for " + alarm.topic() + ", ",
                LASTING);
        swarm.problems().add(problem.about(alarm.topic()));
      }
    }
  }

  /** Problems name a node by its instance or by its ID. */
  private Stream<String> names(Subject subject) {
    return Stream.concat(
        Stream.of(subject.name()),
        swarm.state().nodes().stream()
            .filter(it -> Subject.of(it).equals(subject))
            .map(it -> it.id().value()));
  }

  /** The alarm about a failing node says more. */
  private void checkDisk(Node node) {
    observation
        .snapshot()
        .usage()
        .disk(node.id())
        .filter(it -> it.isNearlyFull() && !hasAlarm(FailingNodes.TOPIC, node))
        .ifPresent(
            it ->
                swarm.see(
                    node.id().value(),
                    it.describe() + ", so new tasks may fail there",
                    "the node prunes by itself. If that does not help, ",
                    DiskFailures.PAGE));
  }

  private boolean hasAlarm(String topic, Node node) {
    return alarms.stream()
        .anyMatch(it -> it.topic().equals(topic) && it.subject().equals(Subject.of(node)));
  }

  /** Whether a node is Down because it has not returned after a restore. */
  private boolean isAbsent(Node node) {
    return node.state() == Node.State.DOWN
        && node.instance().filter(new AbsentWorkers(observation.memory())::contains).isPresent();
  }

  /** Corrects the advice for tasks that wait for an absent worker. Plans know of no restore. */
  private void adviseNoStart(Node absent) {
    String start = NodeObstacles.restart(absent);
    swarm
        .problems()
        .replaceAll(
            it ->
                List.of(it.action().split(", or ", -1)).contains(start)
                    ? Problem.see(it.subject(), it.what(), "", NO_RETURN).about(it.topic())
                    : it);
  }

  private String adviceForDown(Node node) {
    Optional<String> wait = down.whyReplacementWaits(node);
    if (wait.isPresent()) {
      return wait.get() + ". Check the network, or reboot it";
    }
    return hasAlarm(HealthAlarms.NODE_DOWN, node)
        ? "it has not been replaced so far. Reboot it, or see docs/runbook.md#a-zone-is-impaired"
        : "it is replaced after some minutes. To keep it, reboot it";
  }

  private void checkController() {
    if (clients.isPresent()
        && !observation.memory().has(ClusterState.MINUTE_DONE, ControllerMemory.CLUSTER)) {
      swarm.see(
          CONTROLLER,
          "it has completed no pass for 3 minutes, so nothing is repaired or scaled",
          "",
          "docs/runbook.md#the-controller-does-not-run");
    }
  }

  private void checkManagers() {
    swarm.checkQuorum(
        observation.snapshot().groups().stream()
            .filter(group -> group.role() == Node.Role.MANAGER)
            .mapToInt(Group::desired)
            .sum(),
        "Apiarist replaces a manager whose instance was terminated. If the instance still runs, reboot it");
  }

  private void checkMemory() {
    observation
        .memoryUsed()
        .forEach(
            (manager, percent) -> {
              if (percent >= MOST_MEMORY) {
                add(
                    manager.value(),
                    "this manager uses %d %% of its memory".formatted(percent),
                    "choose a larger managers.instanceType, deploy, and run ./apiarist upgrade");
              }
            });
  }

  private void checkHotNodes() {
    ReliefPlan relief = swarm.plan().relief();
    for (ReliefPlan.HotNode hot : relief.hot()) {
      if (hot.cause().isPresent()) {
        add(hot.node().value(), hot.what() + ", but " + hot.cause().get(), hot.action());
      } else if (relief.adviceOnly()) {
        add(
            hot.node().value(),
            hot.what() + ", but " + ReliefPlan.ADVICE,
            "set capacity.relieve: on. ./apiarist plan shows what would restart");
      }
    }
  }

  private void checkLabels() {
    for (String kind : observation.memory().subjects(ConfigurationPublisher.REFUSED_LABELS)) {
      observation
          .memory()
          .get(ConfigurationPublisher.REFUSED_LABELS, kind)
          .ifPresent(refused -> refused.forEach((service, why) -> addRefusal(kind, service, why)));
    }
  }

  private void addRefusal(String kind, String service, String why) {
    if (why.equals(ConfigurationPublisher.NO_PROMETHEUS)) {
      add(
          service,
          "without Prometheus it cannot follow its use, because not all of its nodes report",
          clients.flatMap(ClusterClients::usage).isPresent()
              ? "./apiarist upgrade CLUSTER"
              : "./apiarist monitoring CLUSTER");
      return;
    }
    switch (kind) {
      case "route" ->
          swarm.see(
              service, why, "change its labels: ", "docs/traffic.md#routing-by-host-and-path");
      case "port", "ingress" ->
          swarm.see(service, why, "", "docs/runbook.md#the-site-does-not-answer");
      default -> swarm.see(service, why, "", "docs/labels.md#service-labels");
    }
  }

  /** Checks whether the swarm can be restored after the loss of all managers. */
  private void checkBackups(BackupStore backups) {
    if (swarm.state().services().stream()
        .allMatch(service -> service.createdAt().plus(FIRST_BACKUP).isAfter(now))) {
      return;
    }
    for (Group group : observation.snapshot().groups()) {
      if (group.role() == Node.Role.MANAGER
          && backups.list(BackupStore.bucket(group), now.minus(WITHOUT_BACKUP)).isEmpty()) {
        add(
            "managers",
            "there is no backup from the last 26 hours",
            "./apiarist backup creates one, or says why it fails");
      }
    }
  }

  private void checkProcesses(Group group) {
    Subject subject = Subject.of(group);
    String resume = "aws autoscaling resume-processes --auto-scaling-group-name " + group.name();
    for (String process : List.of("Launch", "Terminate")) {
      if (group.suspendedProcesses().contains(process)) {
        add(subject.name(), subject.withSize("its process " + process + " is suspended"), resume);
      }
    }
    if (group.suspendedProcesses().contains(GroupReconciler.ZONE_BALANCING)
        && group.zones().size() > 1
        && group.members().size() > 1
        && group.members().stream().map(Group.Member::zone).distinct().count() == 1) {
      add(
          subject.name(),
          subject.withSize(
              "all its nodes are in %s, and its process %s is suspended"
                  .formatted(group.members().getFirst().zone(), GroupReconciler.ZONE_BALANCING)),
          "to spread them over zones, which replaces nodes: " + resume);
    }
  }

  private void checkInstance(Group group, Group.Member member) {
    String instance = member.instance().value();
    Optional<Node> node = member.node().flatMap(swarm::node);
    if (member.isInService() && node.isEmpty()) {
      swarm.see(
          instance,
          "in service, but the swarm has no node for it"
              + reason(instance, decision -> decision.is(DecisionKind.ENROLL)),
          "its containers may still run. Save any data in its local volumes, and terminate it: ",
          "docs/runbook.md#a-node-by-hand");
    } else if (member.isInService() && isAbsent(node.get())) {
      swarm.see(
          instance,
          "it has not returned after the restore, and its containers may still run"
              + nodes.data(node.get()).map(": "::concat).orElse(""),
          "save any data in its local volumes now, and ",
          NO_RETURN);
    } else if (member.isInService() && node.get().state() == Node.State.DOWN) {
      add(
          instance,
          "it is Down, but the instance runs"
              + reason(instance, decision -> decision.outcome() == Outcome.REFUSED),
          nodes
              .data(node.get())
              .map("unless it is rebooting already, reboot it: "::concat)
              .orElseGet(() -> adviceForDown(node.get())));
    }
    LifecycleActions.waitingSince(observation.memory(), group, member)
        .filter(since -> since.plus(SLOW_HOOK).isBefore(now))
        .ifPresent(
            since ->
                swarm.see(
                    instance,
                    "it has been %s for %d minutes"
                            .formatted(
                                member.isLaunching() ? "launching" : "terminating",
                                Duration.between(since, now).toMinutes())
                        + reason(instance, decision -> true),
                    "",
                    member.isLaunching()
                        ? DOES_NOT_JOIN
                        : "docs/runbook.md#a-node-does-not-leave"));
  }

  /** Returns the reason of the latest matching decision, in brackets. */
  private String reason(String subject, Predicate<Decision> matches) {
    return journal.stream()
        .filter(decision -> decision.subject().name().equals(subject))
        .filter(matches)
        .findFirst()
        .map(decision -> " (" + decision.reason() + ")")
        .orElse("");
  }

  private void checkNodesWithoutInstance() {
    Set<InstanceId> members =
        observation.snapshot().groups().stream()
            .flatMap(group -> group.members().stream())
            .map(Group.Member::instance)
            .collect(Collectors.toSet());
    // In a snapshot, only the group may know a node's instance.
    Set<NodeId> known = down.nodesOf(_ -> true).stream().map(Node::id).collect(Collectors.toSet());
    for (Node node : swarm.state().nodes()) {
      if (known.contains(node.id()) || node.instance().filter(members::contains).isPresent()) {
        continue;
      }
      if (observation.memory().has(NodeGarbageCollector.FOREIGN, node.id().value())) {
        swarm.see(
            node.id().value(),
            "this node does not belong to any of the cluster's groups",
            "",
            "docs/runbook.md#an-unknown-node");
      } else if (node.state() == Node.State.DOWN) {
        nodes.reportDown(
            node,
            "it is Down, and its instance is in none of the cluster's groups",
            node.instance().isPresent()
                ? "Apiarist removes it when its instance is terminated. To remove it now: "
                : "start its machine, or remove it: ");
      }
    }
  }

  private void checkLaunches() {
    journal.stream()
        .filter(decision -> decision.is(DecisionKind.JOIN))
        .filter(decision -> decision.outcome() == Outcome.FAILED)
        .filter(decision -> decision.at().plus(RECENTLY).isAfter(now))
        .collect(
            groupingBy(
                decision -> decision.inputs().getOrDefault("group", ""),
                TreeMap::new,
                Collectors.toList()))
        .forEach(
            (group, failed) -> {
              if (failed.size() > 1) {
                swarm.see(
                    group,
                    "%d launches failed within an hour (%s)"
                        .formatted(failed.size(), failed.getFirst().reason()),
                    "",
                    DOES_NOT_JOIN);
              }
            });
  }
}
