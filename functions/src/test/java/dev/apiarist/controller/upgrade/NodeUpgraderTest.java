package dev.apiarist.controller.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.Quorum;
import dev.apiarist.pass.Shortage;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.Upgrade;
import dev.apiarist.store.Upgrade.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeUpgraderTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class AnUpgrade {
    private final List<InstanceId> oldWorkers = cluster.workers(4);
    private final List<InstanceId> oldManagers = members(cluster.managers);
    private final InstanceId leader = leader();
    private final ServiceId service = cluster.swarm.createService("web", 8, Map.of(), List.of());

    AnUpgrade() {
      cluster.swarm.settle();
      cluster.asg.setTemplateVersion(cluster.managers, "2");
      cluster.asg.setTemplateVersion(cluster.web, "2");
    }

    @Test
    void startsOnlyOnRequest() {
      cluster.run(Duration.ofMinutes(5));

      assertThat(members(cluster.managers)).isEqualTo(oldManagers);
      assertThat(members(cluster.web)).isEqualTo(oldWorkers);
    }

    @Test
    void waitsForTheUpdateOfARouterUnlessThatHangs() {
      ServiceId router = cluster.swarm.createGlobalService("router", Map.of(), List.of());
      UpdateConfig slow = new UpdateConfig(1, Duration.ofHours(1), Duration.ZERO, 0);
      cluster.swarm.change(
          router, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)).updateConfig(slow));
      cluster.swarm.settle();
      cluster.swarm.edit(router, it -> it.newRevision());
      start(false);

      cluster.run(Duration.ofMinutes(14));
      assertThat(upgrade().progress()).contains("waiting for the update of router");
      assertThat(members(cluster.managers)).isEqualTo(oldManagers);

      cluster.run(Duration.ofMinutes(2));
      assertThat(members(cluster.managers)).isNotEqualTo(oldManagers);
    }

    @Test
    void replacesManagersOneByOneAndThenWorkersWithoutLosingReplicas() {
      start(false);
      List<InstanceId> left = new ArrayList<>();
      while (upgrade().status() == Status.RUNNING) {
        cluster.step();
        List<InstanceId> present = new ArrayList<>(members(cluster.managers));
        present.addAll(members(cluster.web));
        oldManagers.stream()
            .filter(it -> !present.contains(it) && !left.contains(it))
            .forEach(left::add);
        if (left.size() < 3) {
          assertThat(members(cluster.web)).isEqualTo(oldWorkers);
        }
        assertThat(Quorum.of(cluster.swarm.nodes()).reachable()).isBetween(3, 4);
        assertThat(members(cluster.web)).hasSizeBetween(4, 5);
        assertThat(cluster.swarm.serving(service)).isGreaterThanOrEqualTo(8);
      }

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(left).hasSize(3).last().isEqualTo(leader);
      assertThat(members(cluster.managers)).hasSize(3);
      assertThat(members(cluster.web)).hasSize(4).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void isRetriedByItselfOnlyTwiceUntilTheNextDeployment() {
      cluster.swarm.change(service, it -> it.labels(Map.of(LabelKeys.PROTECT, "true")));
      cluster.policy("{\"autoUpgrade\": \"on\"}");
      cluster.restartController();
      cluster.run(Duration.ofMinutes(40));
      assertThat(members(cluster.managers)).doesNotContainAnyElementsOf(oldManagers);
      assertThat(automaticUpgrades()).isEqualTo(1);
      assertThat(nextAutomaticUpgrade().get("web")).startsWith("is not tried again before ");

      for (int day = 0; day < 4; day++) {
        cluster.clock.advance(Duration.ofDays(1));
        cluster.run(Duration.ofMinutes(1));
      }
      assertThat(automaticUpgrades()).isEqualTo(3);
      assertThat(AutoUpgrade.hasGivenUp(memory(), cluster.asg.view(cluster.web))).isTrue();
      cluster.run(Duration.ofMinutes(1));
      assertThat(alarms())
          .singleElement()
          .asString()
          .contains("has given up, because", "apiarist.protect=true");
      assertThat(nextAutomaticUpgrade()).isEmpty();
      assertThat(upgrade().request().previous()).containsOnlyKeys("managers", "web");

      cluster.asg.setTemplateVersion(cluster.web, "3");
      cluster.step();
      cluster.clock.advance(Duration.ofMinutes(15));
      cluster.step();
      assertThat(automaticUpgrades()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void replacesNoFurtherNodeByItselfSoonAfterASecondDeployment(int started) {
      cluster.asg.setTemplateVersion(cluster.managers, "1");
      cluster.policy("{\"autoUpgrade\": \"on\"}");
      cluster.restartController();
      cluster.step();
      cluster.clock.advance(Duration.ofMinutes(14 + started));
      cluster.step();
      assertThat(automaticUpgrades()).isEqualTo(started);

      cluster.asg.setTemplateVersion(cluster.web, "3");
      cluster.run(Duration.ofMinutes(14));
      assertThat(members(cluster.web))
          .filteredOn(oldWorkers::contains)
          .hasSizeGreaterThanOrEqualTo(4 - started);

      cluster.run(Duration.ofMinutes(20));
      assertThat(members(cluster.web)).hasSize(4).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void takesNoSurplusForANewNodeByItselfWhileThePoolIsInDoubt() {
      cluster.asg.setTemplateVersion(cluster.managers, "1");
      cluster.policy("{\"autoUpgrade\": \"on\"}");
      cluster.restartController();
      cluster.step();
      cluster.clock.advance(Duration.ofMinutes(15));
      Doubt.raise(memory(), "web", Doubt.Cause.LAUNCH, "a launch failed", cluster.clock.instant());
      cluster.asg.setDesiredCapacity(cluster.web, 3);

      stepOnlyTheUpgrade();
      stepOnlyTheUpgrade();
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(3);
      assertThat(upgrade().isWaiting()).isTrue();
      assertThat(upgrade().progress()).endsWith("because a launch failed");

      cluster.run(Duration.ofMinutes(20));
      assertThat(members(cluster.web)).hasSize(3).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void ofWorkersWaitsForTheWindowOfTheManagers() {
      cluster.policy(
          """
          {"autoUpgrade": "on", "windows": ["mon 02:00-04:00 UTC"], "groups": {"web": {"windows": []}}}
          """);

      assertThat(nextAutomaticUpgrade().get("managers")).startsWith("waits for the window");
      assertThat(nextAutomaticUpgrade()).containsEntry("web", "waits for that of the managers");
    }

    @Test
    void thatIsAWeekLateRaisesAnAlarmWithTheCause() {
      cluster.asg.setTemplateVersion(cluster.managers, "1");
      cluster.policy("{\"autoUpgrade\": \"on\", \"windows\": [\"mon 02:00-02:05 UTC\"]}");
      cluster.restartController();
      cluster.run(Duration.ofMinutes(2));
      cluster.clock.advance(Duration.ofDays(7).minusHours(1));
      cluster.run(Duration.ofMinutes(2));
      assertThat(alarms()).isEmpty();

      cluster.clock.advance(Duration.ofHours(1));
      cluster.run(Duration.ofMinutes(2));
      assertThat(alarms())
          .singleElement()
          .asString()
          .contains("for over a week, because its automatic upgrade waits for a window");

      start(false);
      cluster.run(Duration.ofMinutes(20));
      assertThat(alarms()).isEmpty();
    }

    private List<String> alarms() {
      return Alarms.raised(memory()).stream()
          .filter(it -> it.topic().equals("out-of-date"))
          .map(Alarms.Alarm::cause)
          .toList();
    }

    private Map<String, String> nextAutomaticUpgrade() {
      ClusterState state = new ClusterState(cluster.cluster(), new HashMap<>(), true);
      Gate gate = cluster.snapshot().gate();
      return new AutoUpgrade(cluster.cluster(), state.groups(), state.nodes(), memory(), gate)
          .describe();
    }

    /** A whole pass would remove a surplus first. */
    private void stepOnlyTheUpgrade() {
      cluster.clock.advance(Duration.ofSeconds(10));
      ClusterState state = new ClusterState(cluster.cluster(), new HashMap<>(), true);
      state.settings(cluster.snapshot().capacity());
      new NodeUpgrader(cluster.cluster()).step(state);
    }

    private long automaticUpgrades() {
      return cluster.journal.decisions().stream()
          .filter(it -> it.reason().startsWith("an upgrade starts"))
          .count();
    }

    @Test
    void keepsNodesThatAreAddedMeanwhile() {
      cluster.asg.resize(cluster.web, 0, 8);
      start(false);
      while (cluster.asg.view(cluster.web).desired() == 4) {
        cluster.step();
      }
      cluster.launch(2);
      cluster.runUntilIdle();

      assertThat(upgrade().status()).isEqualTo(Status.DONE);
      assertThat(members(cluster.web)).hasSize(6).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void replacesTheSizesOfAGroupOneAfterTheOther() {
      cluster.asg.resize(cluster.web, 0, 8);
      GroupName large = cluster.addSize(8, 1);
      cluster.asg.setTemplateVersion(large, "2");
      List<InstanceId> old = members(large);

      start(false);
      while (upgrade().status() == Status.RUNNING) {
        cluster.step();
        assertThat(members(cluster.web).size() + members(large).size()).isBetween(5, 6);
      }

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(large)).hasSize(1).doesNotContainAnyElementsOf(old);
    }

    @Test
    void proceedsInAGroupWithMoreNodesThanItsMaximum() {
      cluster.asg.resize(cluster.web, 0, 5);
      cluster.addSize(5, 4);
      start(false);
      cluster.run(Duration.ofHours(2));

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web)).doesNotContainAnyElementsOf(oldWorkers);
      assertThat(Pool.named("web", cluster.asg.view()))
          .map(Pool::instancesInDesiredCapacity)
          .contains(5);
    }

    @Test
    void lowersTheDesiredCapacityToAMaximumOnlyWithEachTermination() {
      cluster.swarm.change(service, it -> it.labels(Map.of(LabelKeys.PROTECT, "true")));
      cluster.asg.resize(cluster.web, 0, 2);
      cluster.run(Duration.ofMinutes(8));
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(4);

      cluster.swarm.change(service, it -> it.labels(Map.of(LabelKeys.PROTECT, "false")));
      cluster.run(Duration.ofMinutes(8));

      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(2);
      assertThat(cluster.asg.terminations()).hasSize(2).allMatch(it -> it.decremented());
    }

    @Test
    void takesNoNodesAboveALoweredMaximumForReplacements() {
      start(false);
      cluster.asg.resize(cluster.web, 0, 2);
      cluster.run(Duration.ofHours(1));

      assertThat(cluster.journal.decisions())
          .anyMatch(it -> it.reason().endsWith("its maximum is 2"));
      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web)).hasSize(2).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void proceedsWithOneInstanceAboveTheMaximum() {
      cluster.asg.resize(cluster.web, 0, 3);
      start(false);
      cluster.run(Duration.ofMinutes(30));

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web)).hasSize(3).doesNotContainAnyElementsOf(oldWorkers);
    }

    @Test
    void stopsAndKeepsTheOldNodesWhenANewOneDoesNotJoin() {
      cluster.nothingBoots = true;
      start(false);
      cluster.run(Duration.ofMinutes(20));

      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(upgrade().progress())
          .endsWith(
              "of group managers did not join: it was not Ready in time: it has not joined"
                  + " the swarm");
      assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(3);
      assertThat(members(cluster.managers)).isEqualTo(oldManagers);
      assertThat(members(cluster.web)).isEqualTo(oldWorkers);
    }

    @Test
    void thatStopsLetsASecondManagerJoinBeforeTheGroupShrinks() {
      List<InstanceId> old = startWithOneManagerWhileNothingBoots();
      cluster.run(Duration.ofMinutes(2));
      upgrade().report(memory(), Status.STOPPED, "a worker did not join");
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(2);

      cluster.nothingBoots = false;
      cluster.run(Duration.ofMinutes(5));
      assertThat(members(cluster.managers)).isEqualTo(old);
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(1, 1));
    }

    @Test
    void thatStopsKeepsALaunchingManagerWhileAnotherOneIsUnreachable() {
      cluster.nothingBoots = true;
      start(false);
      cluster.run(Duration.ofMinutes(1));
      cluster.swarm.setReachable(cluster.node(oldManagers.get(1)).id(), false);
      upgrade().report(memory(), Status.STOPPED, "a worker did not join");
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(4);
    }

    @Test
    void keepsTheOldManagersWhileItCannotCallANewOne() {
      cluster.nothingBoots = true;
      start(false);
      cluster.run(Duration.ofMinutes(1));
      members(cluster.managers).stream()
          .filter(it -> !oldManagers.contains(it))
          .forEach(it -> cluster.swarm.setConnected(cluster.boot(it), false));
      cluster.run(Duration.ofMinutes(20));

      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(4, 4));
      assertThat(oldManagers)
          .allMatch(it -> cluster.asg.view(cluster.managers).hasInService(cluster.node(it)));
      assertThat(upgrade().progress()).endsWith("does not answer");
      assertThat(cluster.journal.decisions()).noneMatch(it -> it.kind().equals("removal"));
    }

    @Test
    void replacesAnOldManagerFirstThatItCannotCall() {
      InstanceId unreachable = oldManagers.getLast();
      cluster.swarm.setConnected(cluster.node(unreachable).id(), false);
      start(false);
      cluster.run(Duration.ofMinutes(40));

      assertThat(members(cluster.managers)).hasSize(3).doesNotContainAnyElementsOf(oldManagers);
    }

    @Test
    void bringsAnOldManagerBackIfAnotherOneBecomesUnreachableBeforeItsTermination() {
      start(false);
      while (cluster.swarm.nodes().stream().allMatch(it -> Removal.of(it).isEmpty())) {
        cluster.step();
      }
      members(cluster.managers).stream()
          .filter(it -> !oldManagers.contains(it))
          .forEach(it -> cluster.swarm.setConnected(cluster.node(it).id(), false));
      cluster.run(Duration.ofMinutes(20));

      assertThat(oldManagers)
          .allMatch(it -> cluster.asg.view(cluster.managers).hasInService(cluster.node(it)));
      assertThat(cluster.journal.decisions())
          .filteredOn(it -> it.reason().startsWith("it comes back"))
          .singleElement()
          .matches(it -> it.reason().endsWith("does not answer"));
    }

    @Test
    void ofOneManagerLaunchesNoFurtherOneAfterAFailure() {
      List<InstanceId> old = startWithOneManagerWhileNothingBoots();
      cluster.run(Duration.ofMinutes(15));

      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(members(cluster.managers)).isEqualTo(old);
    }

    private List<InstanceId> startWithOneManagerWhileNothingBoots() {
      cluster.asg.resize(cluster.managers, 1, 1 + Group.REPLACEMENTS);
      cluster.run(Duration.ofMinutes(10));
      List<InstanceId> old = members(cluster.managers);
      cluster.nothingBoots = true;
      start(false);
      return old;
    }

    @Test
    void waitsForAnUnreachableManager() {
      cluster.swarm.setReachable(cluster.node(oldManagers.get(1)).id(), false);
      start(false);
      cluster.run(Duration.ofMinutes(2));

      assertThat(upgrade().progress())
          .isEqualTo("managers: 3 out of date, waiting for an unreachable manager");
      assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(3);
    }

    @Test
    void keepsOneOfTheNodesThatAServiceCanUse() {
      cluster.swarm.removeService(service);
      cluster.asg.resize(cluster.web, 0, 8);
      for (InstanceId it : oldWorkers) {
        cluster.swarm.changeNode(cluster.node(it).id(), NodeChange.labels(Map.of("db", "true")));
      }
      cluster.swarm.createService("db", 4, Map.of(), List.of("node.labels.db==true"));
      cluster.swarm.settle();
      new Upgrade.Request("1", 4, false, true, Map.of()).write(memory());
      do {
        cluster.step();
        assertThat(cluster.swarm.nodes())
            .anyMatch(it -> it.nodeLabels().containsKey("db") && it.isSchedulable());
      } while (upgrade().status() == Status.RUNNING);

      assertThat(upgrade().progress()).contains("some nodes must stay", "db can run only here");
      assertThat(members(cluster.web)).filteredOn(oldWorkers::contains).hasSize(1);
    }

    @Test
    void keepsNodesThatMustStay() {
      cluster.swarm.change(service, it -> it.labels(Map.of(LabelKeys.PROTECT, "true")));
      start(false);
      cluster.runUntilIdle();
      cluster.run(Duration.ofHours(1));

      assertThat(upgrade().status()).isEqualTo(Status.DONE);
      assertThat(upgrade().progress())
          .startsWith("some nodes must stay: web: ")
          .contains("web on it has the label apiarist.protect=true");
      assertThat(members(cluster.web)).isEqualTo(oldWorkers);
    }

    @Test
    void stopsAfterTheFirstManagerIfItsEngineDoesNotWorkWithTheOthers() {
      cluster.swarm.createNetwork("back");
      cluster.swarm.newEngines("29.1.3");
      start(false);
      cluster.run(Duration.ofMinutes(10));

      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(upgrade().progress())
          .startsWith("containers on Docker [29.1.3] and [28.5.2] cannot reach each other");
      assertThat(members(cluster.managers)).isEqualTo(oldManagers);

      start(true);
      cluster.run(Duration.ofMinutes(30));
      assertThat(upgrade().status()).isEqualTo(Status.DONE);
    }

    @Test
    void failsIfAGroupCannotLaunch() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.setRefreshing(cluster.web, true);
      start(false);
      cluster.run(Duration.ofMinutes(1));

      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(upgrade().progress())
          .contains("managers: its process Launch is suspended", "web: an instance refresh");
    }

    @Test
    void stopsWhenAwsHasNoInstances() {
      Shortage shortage =
          new Shortage(
              cluster.clock.instant().plusSeconds(300),
              1,
              cluster.asg.view(cluster.managers).instanceTypes());
      start(false);
      upgrade().report(memory(), Status.RUNNING, "it has begun");
      memory().put(Shortage.KIND, "managers", shortage);
      cluster.step();

      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(upgrade().progress()).isEqualTo("AWS has no instances for group managers");
      assertThat(cluster.journal.recent(10))
          .anyMatch(it -> it.outcome() == Outcome.FAILED && it.isAbout("managers"));
    }
  }

  @Test
  void anUpgradeEndsTheBackoffOnlyOfGroupsWithOutOfDateNodes() {
    cluster.workers(1);
    cluster.asg.setTemplateVersion(cluster.managers, "2");
    for (GroupName name : List.of(cluster.managers, cluster.web)) {
      Group group = cluster.asg.view(name);
      Instant until = cluster.clock.instant().plusSeconds(300);
      memory().put(Shortage.KIND, group.shortName(), new Shortage(until, 1, group.instanceTypes()));
    }
    start(false);
    cluster.run(Duration.ofSeconds(30));

    assertThat(memory().subjects(Shortage.KIND)).containsExactly("web");
  }

  @Nested
  class ANodeWithAnOlderNodeScript {
    private final List<InstanceId> workers = cluster.workers(2);
    private final List<InstanceId> managers = members(cluster.managers);

    ANodeWithAnOlderNodeScript() {
      cluster.swarm.useFirstNodeScript(workers.getFirst());
      cluster.swarm.useFirstNodeScript(managers.getLast());
    }

    @Test
    void isReplacedOnlyOnRequest() {
      cluster.run(Duration.ofMinutes(5));
      assertThat(members(cluster.web)).isEqualTo(workers);
      assertThat(members(cluster.managers)).isEqualTo(managers);

      start(false);
      cluster.run(Duration.ofMinutes(10));

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web)).hasSize(2).containsOnlyOnce(workers.getLast());
      assertThat(members(cluster.web)).doesNotContain(workers.getFirst());
      assertThat(members(cluster.managers)).hasSize(3).containsAll(managers.subList(0, 2));
      assertThat(members(cluster.managers)).doesNotContain(managers.getLast());
    }

    @Test
    void staysDuringAnUpgradeThatAnEarlierCommandRequested() {
      memory().put(Upgrade.UPGRADE, "request", Map.of("id", "1"));
      cluster.run(Duration.ofMinutes(5));

      assertThat(upgrade().progress()).contains("some have an older node script");
      assertThat(members(cluster.web)).isEqualTo(workers);
      assertThat(members(cluster.managers)).isEqualTo(managers);
    }
  }

  @Test
  void replacesANodeThatGotAnOlderScriptButJoinsAfterTheRequest() {
    cluster.nothingBoots = true;
    InstanceId late = cluster.launch(1).getFirst();
    start(false);
    cluster.run(Duration.ofMinutes(1));
    cluster.boot(late);
    cluster.swarm.useFirstNodeScript(late);
    cluster.nothingBoots = false;
    cluster.run(Duration.ofMinutes(10));

    assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
    assertThat(members(cluster.web)).hasSize(1).doesNotContain(late);
  }

  @Nested
  class ANodeThatCannotReportItsUse {
    private final List<InstanceId> workers = cluster.workers(2);

    ANodeThatCannotReportItsUse() {
      cluster.swarm.removeUsageProgram(workers.getFirst());
      start(false);
    }

    @Test
    void isReplaced() {
      cluster.measureUsage(true);

      cluster.run(Duration.ofMinutes(10));

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web))
          .hasSize(2)
          .contains(workers.getLast())
          .doesNotContain(workers.getFirst());
    }

    @Test
    void staysIfMeasuringIsOff() {
      cluster.measureUsage(false);

      cluster.run(Duration.ofMinutes(10));

      assertThat(upgrade().progress()).isEqualTo("all nodes are up to date");
      assertThat(members(cluster.web)).isEqualTo(workers);
    }
  }

  @Nested
  class AnUpgradeToNodesWithAMemoryReserve {
    private final InstanceId old = cluster.workers(1).getFirst();

    AnUpgradeToNodesWithAMemoryReserve() {
      cluster.swarm.createService("db", 1, Map.of(), List.of());
      cluster.swarm.settle();
      cluster.measureUsage(true);
      cluster.asg.setTemplateVersion(cluster.web, "2");
    }

    @Test
    void keepsANodeWhoseTaskNeedsThatMemory() {
      upgradeWhileUsing(3600, false);

      assertThat(members(cluster.web)).containsExactly(old);
      assertThat(upgrade().status()).isEqualTo(Status.STOPPED);
      assertThat(upgrade().progress()).contains("3600M", "only 3567M", "memoryReserve: false");
    }

    @ParameterizedTest
    @CsvSource({"3500, false", "3600, true"})
    void goesOnIfTheTaskFitsOrWithForce(int mib, boolean force) {
      upgradeWhileUsing(mib, force);

      assertThat(members(cluster.web)).doesNotContain(old);
      assertThat(upgrade().status()).isEqualTo(Status.DONE);
    }

    private void upgradeWhileUsing(int mib, boolean force) {
      Resources use = Resources.ofMilliAndMib(100, mib);
      String id = cluster.swarm.tasks().getFirst().container().orElseThrow();
      var containers = Map.of(UsageReports.shortId(id), new UsageReports.Container(use, 0));
      for (int step = 0; step < 180; step++) {
        if (step == 72) {
          start(force);
        }
        cluster.usageReports.put(
            old, new UsageReports.Report(cluster.clock.instant(), use, containers, Set.of()));
        cluster.swarm.nodes().stream()
            .filter(it -> !it.isBoundTo(old))
            .forEach(it -> cluster.swarm.reserveMemory(it.id(), 529));
        cluster.step();
      }
    }
  }

  @Nested
  class TheNumberOfManagers {
    @Test
    void growsFromOneToFiveAndShrinksAgainWithTheLeaderLast() {
      resize(1);
      InstanceId leader = leader();
      for (int count : List.of(3, 5, 3, 1)) {
        resize(count);
        assertThat(members(cluster.managers)).hasSize(count).contains(leader);
        assertThat(leader()).isEqualTo(leader);
      }
    }

    @Test
    void continuesAfterReducingTheDesiredCapacity() {
      cluster.asg.resize(cluster.managers, 1, 2);
      cluster.pass();
      assertThat(cluster.inProgress).containsKey("upgrade");
    }

    @Test
    void doesNotPreventTheReplacementOfASingleManager() {
      resize(1);
      List<InstanceId> old = members(cluster.managers);
      cluster.asg.setTemplateVersion(cluster.managers, "2");
      start(false);
      cluster.run(Duration.ofMinutes(3));

      assertThat(upgrade().status()).isEqualTo(Status.DONE);
      assertThat(members(cluster.managers)).hasSize(1).doesNotContainAnyElementsOf(old);
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(1, 1));
    }

    private void resize(int count) {
      cluster.asg.resize(cluster.managers, count, count + Group.REPLACEMENTS);
      cluster.run(Duration.ofMinutes(2));
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(count, count));
      assertThat(cluster.asg.view(cluster.managers).desired()).isEqualTo(count);
    }
  }

  private void start(boolean force) {
    new Upgrade.Request(cluster.clock.instant().toString(), 0, force, true, Map.of())
        .write(memory());
  }

  private Upgrade upgrade() {
    return Upgrade.read(memory()).orElseThrow();
  }

  private ControllerMemory memory() {
    return new ControllerMemory(cluster.leases, cluster.clock.instant());
  }

  private List<InstanceId> members(GroupName group) {
    return cluster.asg.view(group).members().stream().map(Group.Member::instance).toList();
  }

  private InstanceId leader() {
    return cluster.swarm.nodes().stream()
        .filter(node -> node.manager().filter(Node.ManagerStatus::leader).isPresent())
        .findFirst()
        .flatMap(Node::instance)
        .orElseThrow();
  }
}
