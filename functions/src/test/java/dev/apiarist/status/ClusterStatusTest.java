package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupCost;
import dev.apiarist.controller.capacity.MemoryUse;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.json.Json;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.replicas.ReplicaWindow;
import dev.apiarist.replicas.Reserve;
import dev.apiarist.replicas.WakeThreshold;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus.Problem;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test causes one fault in a healthy cluster with three managers and two workers. */
class ClusterStatusTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(2);

  @BeforeEach
  void backUp() {
    cluster.backups.uploadUrl("", new Backup(cluster.clock.instant(), "subnet-1", "10.0.0.1"));
  }

  private ClusterStatus status() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return ClusterStatus.read(cluster.cluster(), observer, List.of());
  }

  private List<Problem> problems() {
    return status().problems();
  }

  private void assertProblem(String subject, String what, String action) {
    assertThat(problems())
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.subject()).isEqualTo(subject);
              assertThat(problem.what()).contains(what);
              assertThat(problem.action()).contains(action);
            });
  }

  private ServiceId service(String... constraints) {
    ServiceId service = cluster.swarm.createService("shop", 2, Map.of(), List.of(constraints));
    cluster.swarm.settle();
    return service;
  }

  @Test
  void aProblemNamesThePartOfTheDocumentationAboutIt() {
    assertThat(Problem.see("web", "it fails", "wait, or ", "docs/upgrade.md"))
        .isEqualTo(
            new Problem("web", "it fails", "wait, or see docs/upgrade.md", "docs/upgrade.md"));
    assertThat(new Problem("web", "it fails", "docker service ps web").page())
        .isEqualTo("docs/runbook.md#what-the-doctor-finds");
  }

  @Test
  void aHealthyClusterHasNoProblems() {
    service();

    assertThat(problems()).isEmpty();
  }

  @Test
  void saysWhyAServiceHasItsReplicasUntilTheyChange() {
    Map<String, String> labels =
        Map.of(
            "apiarist.schedule", "2 daily UTC", "apiarist.scaleMin", "1", "apiarist.scaleMax", "5");
    ServiceId shop = cluster.swarm.createService("shop", 2, labels, List.of());
    Instant now = cluster.clock.instant();
    cluster
        .cluster()
        .memory()
        .put(
            ScalingRecord.SCALING,
            shop.value(),
            new ScalingRecord(
                1,
                2,
                "it is Monday",
                "",
                2,
                now,
                new ReplicaWindow(now, 2, List.of()),
                WakeThreshold.LOWEST,
                Optional.empty(),
                Reserve.NONE));

    Object report = new StatusReport("", "", List.of()).write(status(), now);
    assertThat(Json.at(Json.listAt(report, "services").getFirst(), "scaling"))
        .isEqualTo("it is Monday");

    cluster.swarm.scale(shop, 3);
    assertThat(status().scaling()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void saysWhatKeepsANode(Node.Role role) {
    Node node =
        cluster.swarm.nodes().stream().filter(it -> it.role() == role).findFirst().orElseThrow();
    cluster.swarm.changeNode(node.id(), NodeChange.availability(Node.Availability.ACTIVE));
    service("node.hostname==" + node.hostname());

    Object report = new StatusReport("", "", List.of()).write(status(), cluster.clock.instant());

    assertThat(Json.listAt(report, "nodes"))
        .filteredOn(it -> Json.textAt(it, "", "stays", "why").contains("shop"))
        .map(it -> Json.at(it, "hostname"))
        .containsExactly(node.hostname());
  }

  @Test
  void oneMoreFailureStopsTheSwarm() {
    NodeId manager = managers().getLast().id();
    cluster.swarm.setReachable(manager, false);

    assertProblem(
        "managers", "2 of 3 are reachable: one more failure stops the swarm", "reboot it");
  }

  @Test
  void aManagerHasLittleMemory() {
    Node manager = managers().getFirst();
    new ControllerMemory(cluster.leases, cluster.clock.instant())
        .put(
            MemoryUse.MEMORY_USED,
            manager.instance().orElseThrow().value(),
            new MemoryUse(93, cluster.clock.instant()));

    assertThat(status().memoryUsed()).isEqualTo(Map.of(manager.id(), 93L));
    assertProblem(manager.id().value(), "uses 93 % of its memory", "managers.instanceType");
  }

  @Test
  void anEvenNumberOfManagersSurvivesNoMoreFailures() {
    NodeId worker = cluster.node(workers.getFirst()).id();
    cluster.swarm.changeNode(worker, NodeChange.role(Node.Role.MANAGER));
    cluster.swarm.settle();

    assertProblem("managers", "4 tolerate only as many failures as 3", "demote");
  }

  @Test
  void anEvenNumberWithAManagerOfTheOldSwarmLeadsToTheTakeover() {
    cluster.swarm.revive(
        cluster.swarm.join(
            "old", "10.9.0.1", Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of()));

    assertThat(problems())
        .filteredOn(it -> it.what().startsWith("their number is even: 4 "))
        .singleElement()
        .satisfies(
            it -> assertThat(it.action()).contains("launched 3 of them", "./apiarist takeover"));
  }

  @Test
  void noManagerAnswers() {
    cluster.swarm.setUnresponsive(true);

    assertProblem("managers", "SWARM_UNREACHABLE", "--from-survivor");
  }

  @Test
  void anInstanceInServiceHasNoNode() {
    NodeId node = cluster.node(workers.getFirst()).id();
    cluster.swarm.kill(node);
    cluster.swarm.removeNode(node, true);

    assertProblem(workers.getFirst().value(), "the swarm has no node for it", "terminate it");
  }

  @Test
  void anEngineHangs() {
    cluster.swarm.kill(cluster.node(workers.getFirst()).id());

    assertProblem(workers.getFirst().value(), "is Down, but the instance runs", "reboot it");
  }

  @Test
  void aWorkerThatHasMissedARestoreGetsNoAdviceToReboot() {
    Node node = cluster.node(workers.getFirst());
    cluster.swarm.kill(node.id());
    service("node.hostname==" + node.hostname());
    assertThat(problems()).anyMatch(it -> it.action().contains("start the machine"));

    new AbsentWorkers(new ControllerMemory(cluster.leases, cluster.clock.instant()))
        .add(workers.getFirst(), List.of("10.0.9.9"));

    assertThat(problems())
        .anyMatch(it -> it.what().contains("has not returned after the restore"))
        .noneMatch(it -> it.action().matches(".*(reboot|start the machine).*"));
  }

  @Test
  void theInstanceOfANodeIsGone() {
    NodeId node = cluster.node(workers.getFirst()).id();
    cluster.swarm.kill(node);
    cluster.asg.vanish(workers.getFirst());

    assertThat(problems())
        .contains(
            new Problem(
                node.value(),
                "it is Down, and its instance is in none of the cluster's groups",
                "Apiarist removes it when its instance is terminated. To remove it now: docker node rm --force "
                    + node));
  }

  @Test
  void theInstanceOfAManagerIsGone() {
    Node manager = managers().getLast();
    cluster.swarm.kill(manager.id());
    cluster.asg.vanish(manager.instance().orElseThrow());

    assertThat(problems())
        .extracting(Problem::action)
        .contains(
            "Apiarist removes it when its instance is terminated. To remove it now: docker node demote %1$s && docker node rm --force %1$s"
                .formatted(manager.id()));
  }

  @Test
  void anUnknownNodeHasJoined() {
    NodeId node =
        cluster.swarm.join(
            "laptop", "10.9.9.9", Node.Role.WORKER, Node.Availability.ACTIVE, Map.of());
    cluster.pass();

    assertProblem(
        node.value(),
        "does not belong to any of the cluster's groups",
        "runbook.md#an-unknown-node");
  }

  @Test
  void instancesAreReplacedInALoop() {
    for (int i = 0; i < 2; i++) {
      cluster.bootstrapFails(cluster.launchWithoutBoot(), "no space left");
      cluster.nextMinute();
    }
    for (int i = 0; i < 150; i++) {
      cluster
          .cluster()
          .journalWriter(DecisionKind.EVENT)
          .record(Subject.other("other"), Outcome.DONE, "it is done", Map.of());
    }

    assertThat(problems())
        .extracting(Problem::what)
        .contains("2 launches failed within an hour (its bootstrap failed: no space left)");
  }

  @Test
  void aLaunchTakesVeryLong() {
    InstanceId launched = cluster.launchWithoutBoot();
    cluster.swarm.setUnresponsive(true);
    cluster.run(Duration.ofMinutes(31));
    cluster.swarm.setUnresponsive(false);

    assertProblem(
        launched.value(), "it has been launching for 31 minutes", "#a-node-does-not-join");
  }

  @Test
  void noGroupMayGrowForPendingTasks() {
    service("node.labels.docker.role==search");

    assertProblem(
        "shop",
        "2 tasks of shop cannot run: node.labels.docker.role==search matches no group",
        "remove the constraint or give a group the label as a docker.* tag");
  }

  @Test
  void aProcessIsSuspended() {
    cluster.asg.suspend(cluster.web, "Launch");

    assertProblem("web", "its process Launch is suspended", "resume-processes");
  }

  @Test
  void zonesAreNoLongerBalanced() {
    cluster.asg.suspend(cluster.web, "AZRebalance");
    assertThat(problems()).isEmpty();

    String first = cluster.asg.view(cluster.web).members().getFirst().zone();
    cluster.asg.setZones(cluster.web, first);
    cluster.asg.terminate(workers.getLast(), false);
    cluster.runUntilIdle();
    cluster.asg.setZones(cluster.web, first, "another");

    assertProblem("web", "all its nodes are in " + first, "resume-processes");
  }

  @Test
  void anImageCannotBePulled() {
    ServiceId service = service();
    cluster.swarm.change(service, it -> it.image("shop:2"));
    cluster.swarm.reject(service, "No such image: shop:2", cluster.clock.instant());
    cluster.swarm.tick();

    assertThat(problems())
        .extracting(Problem::what)
        .contains(
            "its tasks fail: No such image: shop:2: check the image's name; if it is private, log"
                + " in and deploy with --with-registry-auth");
  }

  @Test
  void aServiceRunsFewerTasksThanItShouldAndTheySayNothing() {
    cluster.swarm.reject(service(), "", cluster.clock.instant());
    cluster.nextMinute();
    cluster.nextMinute();
    assertThat(problems()).isEmpty();

    cluster.nextMinute();
    assertProblem("shop", "0 of 2 tasks run, for 2 minutes now", "docker service ps");
  }

  @Test
  void aFinishedJobIsNoProblem() {
    cluster.swarm.complete(service());
    for (int minute = 0; minute < 4; minute++) {
      cluster.nextMinute();
    }

    assertThat(problems()).isEmpty();
  }

  /** Its health check has stopped its program, which then ended without an error. */
  @Test
  void aServiceWithAPortIsNoFinishedJob() {
    ServiceId service =
        cluster.swarm.createService("shop", 2, Map.of("com.df.port", "80"), List.of());
    cluster.swarm.settle();
    cluster.swarm.complete(service);
    for (int minute = 0; minute < 4; minute++) {
      cluster.nextMinute();
    }

    assertProblem("shop", "0 of 2 tasks run, for 3 minutes now: its container exits", "logs shop");
  }

  @Test
  void aServiceIsCompleteAgain() {
    ServiceId service = service();
    cluster.swarm.reject(service, "", cluster.clock.instant());
    cluster.nextMinute();
    cluster.clock.advance(Duration.ofMinutes(2));
    cluster.swarm.settle();
    cluster.nextMinute();

    assertThat(problems()).isEmpty();
  }

  @Test
  void aGlobalServiceHasNoNode() {
    cluster.swarm.createGlobalService("proxy", Map.of(), List.of("node.labels.edge==true"));
    cluster.swarm.settle();

    assertProblem("proxy", "runs nowhere: no node meets node.labels.edge==true", "docker.* tag");
  }

  @Test
  void aServiceThatScalesByUseNeedsPrometheusIfNodesDoNotReport() {
    Map<String, String> labels =
        Map.of("apiarist.cpu", "60%", "apiarist.scaleMin", "1", "apiarist.scaleMax", "5");
    cluster.swarm.createService("shop", 2, labels, List.of());
    cluster.swarm.settle();
    cluster.nextMinute();

    assertProblem("shop", "without Prometheus", "./apiarist monitoring");
  }

  @Test
  void aQueueGivesNoNumber() {
    Map<String, String> labels =
        Map.of("apiarist.queue", "ghost", "apiarist.scaleMin", "0", "apiarist.scaleMax", "5");
    cluster.swarm.createService("worker", 0, labels, List.of());
    cluster.nextMinute();
    assertProblem("worker", "the queue ghost has no value", "docs/scaling-services.md");

    cluster.loads.set("ghost", 0);
    cluster.nextMinute();
    assertThat(problems()).isEmpty();
  }

  @Test
  void aServiceHasAMisspeltLabel() {
    cluster.swarm.createService(
        "shop", 2, Map.of("apiarist.protct", "true", "apiarist.scaleMax", "5"), List.of());
    cluster.swarm.settle();
    cluster.nextMinute();

    assertProblem(
        "shop",
        "its label apiarist.protct has no effect; did you mean apiarist.protect?",
        "docs/labels.md");
  }

  @Test
  void aBoundInALabelIsNoNumber() {
    cluster.swarm.createService("shop", 2, Map.of("com.df.scaleMax", "20 replicas"), List.of());
    cluster.swarm.settle();
    cluster.nextMinute();

    assertProblem(
        "shop",
        "its label com.df.scaleMax must be a whole number, not 20 replicas",
        "docs/labels.md#service-labels");
  }

  private void reportDisk(InstanceId instance, int percent) {
    cluster.measuresUsage = true;
    cluster.usageReports.put(
        instance,
        new UsageReports.Report(
            cluster.clock.instant(),
            Resources.NONE,
            Map.of(),
            Set.of(),
            Optional.of(new Disk(percent, 900, 1))));
  }

  @Test
  void aNodeWithAFullDiskIsAProblemAndNoRoom() {
    NodeId node = cluster.node(workers.getFirst()).id();
    cluster.swarm.changeNode(node, NodeChange.availability(Node.Availability.PAUSE));
    service();
    cluster.swarm.changeNode(node, NodeChange.availability(Node.Availability.ACTIVE));
    StatusReport report = new StatusReport("", "", List.of());
    reportDisk(workers.getFirst(), 89);
    assertThat(problems()).isEmpty();
    assertThat(report.write(status(), cluster.clock.instant())).containsKey("onOneNode");

    reportDisk(workers.getFirst(), 97);

    assertProblem(node.value(), "its disk is 97 % full", "docs/runbook.md#a-full-disk");
    assertThat(report.write(status(), cluster.clock.instant())).doesNotContainKey("onOneNode");
  }

  @Test
  void swarmHasPausedAnUpdate() {
    cluster.swarm.setUpdateStatus(service(), Service.UpdateStatus.PAUSED);

    assertProblem("shop", "Swarm has paused its update", "deploy a corrected version");
  }

  @Test
  void aPausedUpdateOfAStackLeadsToItsLastGoodRelease() {
    ServiceId service = service();
    cluster.swarm.change(service, it -> it.labels(Map.of(StackDeployment.NAMESPACE, "store")));
    cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.PAUSED);

    assertProblem("shop", "Swarm has paused its update", "stack rollback store --to NUMBER");
  }

  @Test
  void aTaskWithinItsGracePeriodIsNoProblem() {
    cluster.swarm.change(service(), it -> it.stopGracePeriod(Duration.ofMinutes(10)));
    cluster.swarm.settle();
    NodeId node = cluster.node(workers.getFirst()).id();
    cluster.swarm.ignoreStopSignals(node);
    cluster.swarm.changeNode(node, NodeChange.availability(Node.Availability.DRAIN));
    cluster.swarm.settle();
    cluster.run(Duration.ofMinutes(6));

    assertThat(problems()).noneMatch(it -> it.subject().equals("shop"));

    cluster.run(Duration.ofMinutes(5));

    assertProblem("shop", "neither start nor stop on ip-", "#tasks-neither-start-nor-stop");
  }

  @Test
  void tasksDoNotStopOnADrainedNode() {
    service();
    NodeId node = cluster.node(workers.getFirst()).id();
    cluster.swarm.ignoreStopSignals(node);
    cluster.swarm.changeNode(node, NodeChange.availability(Node.Availability.DRAIN));
    cluster.swarm.settle();
    cluster.run(Duration.ofMinutes(6));

    assertProblem("shop", "neither start nor stop on ip-", "#tasks-neither-start-nor-stop");
  }

  @Test
  void managersAreLocked() {
    cluster.swarm.setAutolocked(true);

    assertProblem("managers", "autolock is on", "docker swarm update --autolock=false");
  }

  @Test
  void noBackupHasBeenMadeForADay() {
    cluster.clock.advance(Duration.ofHours(26));
    cluster.nextMinute();
    assertThat(problems()).as("without a service, no backup is due").isEmpty();

    ServiceId first = cluster.swarm.createService("web", 0, Map.of(), List.of());
    cluster.swarm.change(first, it -> it.createdAt(cluster.clock.instant()));
    assertThat(problems()).as("the managers have not asked yet").isEmpty();

    cluster.clock.advance(Duration.ofMinutes(10));
    cluster.nextMinute();
    assertProblem("managers", "there is no backup from the last 26 hours", "./apiarist backup");
  }

  @Test
  void enginesCannotReachEachOtherThroughAnEncryptedNetwork() {
    cluster.swarm.createNetwork("shop");
    cluster.swarm.newEngines("29.1.3");
    cluster.workers(1);

    assertProblem(
        "nodes",
        "[29.1.3] and [28.5.2] cannot reach each other",
        "docs/upgrade.md#docker-versions");
  }

  @Test
  void theManagersAreOlderThanThoseOfTheAdoptedSwarm() {
    cluster.swarm.newEngines("29.3.0");
    for (String address : List.of("10.0.9.1", "10.0.9.2")) {
      cluster.swarm.join(address, address, Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of());
    }

    assertThat(problems())
        .extracting(ClusterStatus.Problem::what)
        .anyMatch(
            it -> it.matches("no service is scaled or rescheduled, .* 28.5.2, .* Docker 29.3 .*"));
  }

  @Test
  void theControllerHasStopped() {
    cluster.clock.advance(Duration.ofMinutes(4));

    assertProblem("controller", "completed no pass for 3 minutes", "#the-controller-does-not-run");
  }

  /** It takes longest to answer. */
  @Test
  void theTableAndTheManagersAreReadWhileAutoScalingAnswers() {
    CountDownLatch others = new CountDownLatch(2);
    cluster.interruptions.before("Journal.recent", others::countDown);
    cluster.interruptions.before("SwarmClient.nodes", others::countDown);
    cluster.interruptions.before(
        "AutoScalingGroups.groups", () -> assertThat(await(others)).isTrue());

    assertThat(status().errors()).isEmpty();
  }

  private static boolean await(CountDownLatch latch) {
    try {
      return latch.await(3, TimeUnit.MINUTES);
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }

  @Test
  void awsDoesNotAnswer() {
    cluster.asg.failNext(1, ErrorCode.THROTTLED);

    assertProblem("cluster", "not everything can be read: THROTTLED", "try again");
  }

  @Test
  void aGroupCostsWhatItsInstancesCost() {
    assertThat(status().costs())
        .containsEntry("managers", new GroupCost(3 * 0.02 * 730, 0))
        .containsEntry("web", new GroupCost(2 * 0.02 * 730, 2 * 0.02 * 730));
  }

  @Test
  void noCostIsShownWithoutPrices() {
    cluster.instances.setFailure(Optional.of(ErrorCode.ACCESS_DENIED));

    assertThat(status().costs()).isEmpty();
  }

  private List<Node> managers() {
    return cluster.swarm.nodes().stream().filter(node -> node.manager().isPresent()).toList();
  }

  @Test
  void aLostZoneIsOneProblem() {
    cluster.workers(2);
    ServiceId database = cluster.swarm.createService("db", 1, Map.of(), List.of());
    cluster.swarm.change(
        database,
        it ->
            it.template(
                    TaskTemplates.withVolumes(
                        new BlockVolumes.Mount("eu-west-1a", "data", Map.of())))
                .constraints(List.of("node.labels.apiarist.zone == eu-west-1a")));
    cluster.swarm.changeLeader(
        cluster.swarm.nodes().stream()
            .filter(it -> it.isReachableManager() && !it.zone().equals("eu-west-1a"))
            .findFirst()
            .orElseThrow()
            .id());
    cluster.swarm.nodes().forEach(it -> cluster.swarm.state(it.id(), Node.State.READY));
    cluster.run(Duration.ofMinutes(3));
    Instant lost = cluster.clock.instant();
    cluster.swarm.nodes().stream()
        .filter(it -> it.zone().equals("eu-west-1a"))
        .forEach(it -> cluster.swarm.kill(it.id()));

    // Before and after the alarms.
    for (int minutes : List.of(3, 15)) {
      cluster.run(Duration.ofMinutes(minutes));
      assertProblem(
          "zone eu-west-1a", "db cannot run without volume data", "restore the volumes' snapshots");
      assertThat(problems().getFirst().what())
          .contains(
              "since " + lost,
              "2 of 3 managers",
              "none of them before " + lost.plus(Duration.ofHours(1)));
    }
  }

  @Test
  void promisesNoEarlyReplacementOfNodesThatFailTogether() {
    workers.forEach(it -> cluster.swarm.kill(cluster.node(it).id()));
    cluster.run(Duration.ofMinutes(3));

    assertThat(problems())
        .hasSize(2)
        .allMatch(it -> it.action().contains("replaces none of them before"));
  }
}
