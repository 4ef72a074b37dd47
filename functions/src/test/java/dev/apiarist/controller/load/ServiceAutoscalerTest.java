package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.PauseParameter;
import dev.apiarist.store.Subject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAutoscalerTest extends AutoscalerScenario {
  @Nested
  class AtZeroWithALocalVolume {
    /** The volume comes last, because only version 0.3 scaled such a service to zero. */
    private void stoppedByItsLabels() {
      service(1, "queue=orders", "scaleMin=0");
      cluster.loads.set("orders", 0);
      assertThat(minutes(10)).isZero();
      cluster.swarm.change(id, it -> it.localVolumes());
    }

    private List<Decision> alarms() {
      return cluster.journal.decisions(DecisionKind.ALARM);
    }

    @Test
    void startsForWorkAndThenKeepsOneReplica() {
      stoppedByItsLabels();
      assertThat(steps(20)).containsExactly(0);
      assertThat(reason()).contains("orders");

      cluster.loads.set("orders", 15);
      assertThat(minutes(1)).isEqualTo(3);

      cluster.loads.set("orders", 0);
      assertThat(steps(20)).containsExactly(3, 1);
      assertThat(alarms()).isEmpty();
    }

    @Test
    void findsItsStopBehindManyOtherDecisions() {
      stoppedByItsLabels();
      JournalWriter others = cluster.clients().journalWriter(DecisionKind.SCALE_SERVICE);
      for (int i = 0; i < 2500; i++) {
        cluster.clock.advance(Duration.ofMinutes(1));
        others.record(Subject.service("other"), Decision.Outcome.DONE, "", Map.of("to", 2));
      }
      cluster.loads.set("orders", 15);

      assertThat(minutes(1)).isEqualTo(3);
    }

    @Test
    void staysOffIfItsUserHasStartedAndStoppedItSince() {
      stoppedByItsLabels();
      scale(1);
      minutes(1);
      scale(0);
      assertThat(steps(20)).containsExactly(0);
      assertThat(alarms()).isEmpty();

      cluster.loads.set("orders", 15);
      assertThat(steps(20)).containsExactly(0);
      assertThat(alarms()).hasSize(1);
    }

    private void pin() {
      NodeId node = cluster.swarm.nodes().getLast().id();
      cluster.swarm.change(id, it -> it.constraints(List.of("node.id==" + node.value())));
    }

    private void unpin() {
      cluster.swarm.change(id, it -> it.constraints(List.of()));
    }

    private int replicasForWork() {
      cluster.loads.set("orders", 15);
      return minutes(1);
    }

    @Test
    void staysOffIfItsUserStartedAndStoppedItBeforeTheUpdate() {
      stoppedByItsLabels();
      scale(1);
      cluster.clock.advance(Duration.ofDays(2));
      scale(0);

      assertThat(replicasForWork()).isZero();
      cluster.swarm.change(id, it -> it.deployedAt(cluster.clock.instant()));
      assertThat(replicasForWork()).isZero();
    }

    @Test
    void staysOffIfItsUserStoppedItWhileItWasPinned() {
      stoppedByItsLabels();
      minutes(1);
      pin();
      scale(1);
      minutes(1);
      scale(0);
      unpin();

      assertThat(replicasForWork()).isZero();
    }

    @Test
    void staysOffIfItsUserStoppedItWhileItHadNoLabels() {
      stoppedByItsLabels();
      minutes(1);
      Map<String, String> labels = cluster.swarm.service(id).labels();
      cluster.swarm.change(id, it -> it.labels(Map.of()));
      scale(1);
      minutes(1);
      scale(0);
      cluster.swarm.change(id, it -> it.labels(labels));

      assertThat(replicasForWork()).isZero();
    }

    @Test
    void startsIfItsLabelsStoppedItWhileItWasPinned() {
      stoppedByItsLabels();
      scale(1);
      minutes(1);
      pin();
      assertThat(minutes(20)).isZero();
      cluster.clock.advance(Duration.ofDays(60));
      unpin();

      assertThat(replicasForWork()).isEqualTo(3);
    }

    @Test
    void startsIfAnEarlierVersionStoppedItAfterARollback() {
      stoppedByItsLabels();
      scale(1);
      minutes(1);
      cluster.clock.advance(Duration.ofHours(1));
      scale(0);
      cluster
          .clients()
          .journalWriter(DecisionKind.SCALE_SERVICE)
          .record(Subject.service("app"), Decision.Outcome.DONE, "", Map.of("to", 0));

      assertThat(replicasForWork()).isEqualTo(3);
    }

    @Test
    void staysOffIfItsUserStopsItRightAfterItsStart() {
      stoppedByItsLabels();
      assertThat(replicasForWork()).isEqualTo(3);
      scale(0);

      assertThat(steps(5)).containsExactly(0);
    }

    @Test
    void searchesForOneServiceInEachPassAndOnlyIfItsLabelsCanStartIt() {
      stoppedByItsLabels();
      Map<String, String> labels = new HashMap<>(cluster.swarm.service(id).labels());
      for (String min : List.of("0", "1")) {
        labels.put("apiarist.scaleMin", min);
        ServiceId other = cluster.swarm.createService("min" + min, 0, labels, List.of());
        cluster.swarm.change(other, it -> it.localVolumes());
      }

      for (int searched : List.of(1, 2, 2)) {
        minutes(1);
        assertThat(cluster.leases.notes("nodes", cluster.clock.instant()).keySet())
            .filteredOn(it -> it.startsWith("STOPPED#"))
            .hasSize(searched);
      }
    }

    @Test
    void staysOffIfARequestHasStartedItSince() {
      stoppedByItsLabels();
      request(1);
      scale(0);
      cluster.loads.set("orders", 15);

      assertThat(steps(20)).containsExactly(0);
    }

    @Test
    void aRequestStartsItOnlyUntilItsUserStopsIt() {
      stoppedByItsLabels();
      assertThat(request(1)).startsWith("Scaling app from 0 to 1");
      scale(0);

      assertThat(request(1)).contains("it is switched off");
    }

    @Test
    void aStopByRequestDoesNotOutlastAStartByItsUser() {
      service(1, "scaleMin=0");
      cluster.swarm.change(id, it -> it.localVolumes());
      pin();
      assertThat(request(-1)).startsWith("Scaling app from 1 to 0");
      scale(1);
      minutes(1);
      scale(0);
      cluster.swarm.edit(id, it -> it.constraints(List.of()).deployedAt(cluster.clock.instant()));

      assertThat(request(1)).contains("it is switched off");
    }

    @Test
    void theDoctorReportsWaitingWorkUntilTheServiceIsHeld() {
      service(0, "queue=orders", "scaleMin=0");
      cluster.swarm.change(id, it -> it.localVolumes());
      assertThat(replicasForWork()).isZero();
      minutes(11);
      assertThat(findings()).containsSubsequence("work waits", "constraint", "service scale");

      Map<String, String> labels = new HashMap<>(cluster.swarm.service(id).labels());
      labels.put("apiarist.autoscale", "false");
      cluster.swarm.change(id, it -> it.labels(labels));
      minutes(1);
      assertThat(findings()).doesNotContain("work waits");
    }

    private String findings() {
      ClusterObserver observer =
          new ClusterObserver(cluster.cluster(), CapacitySettings.DEFAULT, TestCluster.LABELS);
      return ClusterStatus.read(cluster.cluster(), observer, List.of()).problems().toString();
    }

    @Test
    void raisesOneAlarmForWaitingWorkIfTheJournalHasNoStop() {
      service(0, "queue=orders", "scaleMin=0");
      cluster.swarm.change(id, it -> it.localVolumes());
      cluster.loads.set("orders", 15);
      minutes(9);
      cluster.loads.set("orders", 0);
      minutes(5);
      cluster.loads.set("orders", 15);
      minutes(9);
      assertThat(alarms()).isEmpty();

      assertThat(steps(30)).containsExactly(0);
      assertThat(reason()).isEqualTo("it is switched off until it gets a replica");
      assertThat(alarms()).hasSize(1);
      assertThat(alarms().getFirst().reason()).contains("docker service scale app=1");
    }
  }

  @Test
  void makesNoCallForServicesWithoutLabelsToScaleBy() {
    service(2);
    ClusterState state = state(cluster.cluster());
    state.services();
    int calls = cluster.interruptions.count();

    run(cluster.cluster(), state);

    assertThat(cluster.interruptions.count()).isEqualTo(calls);
  }

  @Test
  void aChangeThatIsCutOffAnywhereIsMadeOnce() {
    for (int call = 0; ; call++) {
      ServiceAutoscalerTest test = new ServiceAutoscalerTest();
      test.service(1, "queue=orders");
      test.cluster.loads.set("orders", 20);
      test.cluster.interruptions.killBeforeCall(call);
      try {
        test.pass();
        assertThat(call).isGreaterThan(5);
        return;
      } catch (FunctionKilledError killed) {
        test.cluster.interruptions.killBeforeCall(Interruptions.NEVER);
      }
      assertThat(test.minutes(2)).as("killed at call %d", call).isEqualTo(4);
      assertThat(test.journal()).hasSizeLessThan(2);
    }
  }

  @Nested
  class ByUse {
    @Test
    void followsTheCpuUpAtOnceAndDownAfterFifteenMinutes() {
      service(2, "cpu=70%");
      load(0.5);

      assertThat(minutes(1)).isEqualTo(8);
      assertThat(journal())
          .containsExactly(
              "Scaling app from 2 to 8 replicas (min: 1, max: 12): its tasks use 0.5 CPUs, and each"
                  + " should use 0.07 CPUs (70%)");

      load(0.2);
      assertThat(minutes(14)).isEqualTo(8);
      assertThat(reason()).startsWith("kept for another 1m, although 3 would do");
      assertThat(minutes(1)).isEqualTo(3);
    }

    @Test
    void followsTheMemoryWithoutTheCache() {
      service(4, "memory=50%");
      memory = _ -> 70;

      assertThat(minutes(1)).isEqualTo(6);
      assertThat(reason()).isEqualTo("its tasks use 280 MiB, and each should use 50 MiB (50%)");
    }

    @Test
    void doesNotTakeTheStartOfATaskForLoad() {
      service(2, "cpu=70%");
      Set<Task> old = new HashSet<>(running());
      scale(4);
      cpus = task -> old.contains(task) ? 0.05 : 1;

      assertThat(minutes(1)).isEqualTo(4);
      assertThat(minutes(1)).isEqualTo(12);
    }

    @Test
    void doesNotTakeASurgeForLoadOrReplicas() {
      service(4, "memory=70%");
      memory = _ -> 70;
      minutes(1);
      cluster.swarm.beginSurge(cluster.swarm.service(id), 3, Instant.parse("2099-01-01T00:00:00Z"));
      cluster.swarm.settle();

      assertThat(minutes(4)).isEqualTo(4);
      cluster.swarm.endSurge(cluster.swarm.service(id));
      cluster.swarm.settle();
      assertThat(minutes(1)).isEqualTo(4);
    }

    @Test
    void goesUpByWhatIsKnownButNotDownWhileANodeIsSilent() {
      service(4, "cpu=70%");
      silent.put(
          cluster.node(workers.getFirst()).id(), new Usage.Missing(cluster.clock.instant(), true));
      cpus = _ -> 0.2;
      assertThat(minutes(1)).isEqualTo(6);

      cpus = _ -> 0;
      assertThat(minutes(30)).isEqualTo(6);
      assertThat(reason()).startsWith("it does not scale down while the use of 3 of its tasks is");
    }

    @Test
    void tasksWithoutRoomDoNotKeepTheServiceLarge() {
      service(100, "cpu=70%", "scaleMax=500");
      assertThat(running()).hasSizeLessThan(100);
      cpus = _ -> 0.001;

      assertThat(minutes(17)).isEqualTo(1);
    }

    @Test
    void onlyAddsReplicasWhilePrometheusIsItsOwner() {
      service(2, "cpu=70%");
      load(0.5);
      silent.put(
          cluster.node(workers.getFirst()).id(), new Usage.Missing(cluster.clock.instant(), false));
      ConfigurationPublisher.rules(cluster.clients().memory());

      assertThat(publishedRules()).singleElement().asString().startsWith("app.scaleMax.rules");
      assertThat(minutes(1)).as("what the known half of the load needs").isEqualTo(4);
      load(0.01);
      assertThat(minutes(20)).isEqualTo(4);
      assertThat(request(-1)).startsWith("Scaling app from 4 to 3 replicas");
      assertThat(minutes(2)).isEqualTo(3);

      silent.clear();
      assertThat(publishedRules()).isEmpty();
      assertThat(minutes(16)).isEqualTo(1);
    }

    @Test
    void leavesAnOldNodeToPrometheusEvenIfNoReportCanBeRead() {
      service(2, "cpu=70%");
      ConfigurationPublisher.rules(cluster.clients().memory());
      assertThat(publishedRules()).isEmpty();

      cluster.swarm.removeUsageProgram(workers.getFirst());
      assertThat(publishedRules()).hasSize(1);
    }

    private List<String> publishedRules() {
      ConfigurationPublisher.publishRules(cluster.clients(), state(cluster.clients()), defaults);
      return ConfigurationPublisher.rules(cluster.clients().memory());
    }

    @Test
    void aServiceWithoutReplicasIsSwitchedOff() {
      service(3, "cpu=70%", "scaleMin=0");
      assertThat(minutes(20)).isEqualTo(1);

      scale(0);
      assertThat(minutes(2)).isZero();
      assertThat(reason()).contains("switched off");
    }
  }

  @Nested
  class AtACpuLimit {
    private void limited(int replicas, String target, long reserved) {
      cluster.workers(2);
      service(replicas, "cpu=" + target);
      resources(reserved, Resources.ofMilliAndMib(500, 0));
      cpus = _ -> Math.min(0.5, 5.0 / running().size());
    }

    @Test
    void theLimitStandsForAMissingReservation() {
      limited(8, "70%", 0);

      assertThat(steps(180)).containsExactly(8, 12);
      assertThat(problems()).isEmpty();
    }

    @Test
    void goesUpDespiteTheTolerance() {
      limited(4, "95%", 500);

      assertThat(steps(60)).isSorted().endsWith(11);
    }

    @Test
    void aTargetAboveTheLimitIsLoweredAndReported() {
      limited(4, "200%", 500);

      assertThat(steps(60)).isSorted().endsWith(11);
      assertThat(problems()).contains("apiarist.cpu counts as 95% of the tasks' limit");
    }

    @Test
    void oneTaskAtItsLimitKeepsTheReplicasAndAddsNone() {
      limited(6, "70%", 0);
      String busy = running().getFirst().id();
      cpus = task -> task.id().equals(busy) ? 0.49 : 0.01;

      assertThat(steps(40)).containsExactly(6);
      assertThat(reason()).startsWith("it does not scale down while a task is at its CPU limit");

      cpus = _ -> 0.01;
      assertThat(minutes(16)).isEqualTo(1);
    }
  }

  @Nested
  class WhileTasksStartAndDie {
    @ParameterizedTest
    @CsvSource({"110, warmUp=", "200, warmUp=4m"})
    void aWarmUpAddsNoReplicas(int seconds, String label) {
      service(2, "cpu=70%", "scaleMin=2", "scaleMax=30", label);
      load(0.2);
      assertThat(minutes(1)).isEqualTo(3);

      cpus = task -> age(task) <= seconds ? 1 : 0.1 / running().size();
      assertThat(steps(60)).containsExactly(3, 2);
    }

    private void restartAll() {
      cluster.swarm.reject(id, "dockerexec: unhealthy container", cluster.clock.instant());
      cluster.clock.advance(Duration.ofSeconds(10));
      cluster.swarm.settle();
    }

    /** No task gets older than its warm-up. */
    private int afterTwoDeaths(double use) {
      cpus = _ -> use;
      restartAll();
      assertThat(minutes(1)).isEqualTo(2);
      restartAll();
      return minutes(1);
    }

    @ParameterizedTest
    @CsvSource({"0.06, 2", "0.075, 3", "1, 4"})
    void tasksThatDieAboveTheTargetAreLoad(double use, int replicas) {
      service(2, "cpu=70%");

      assertThat(afterTwoDeaths(use)).isEqualTo(replicas);
    }

    @Test
    void theTasksOfAFailingReleaseAreNoLoad() {
      service(2, "cpu=70%");
      cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.PAUSED);

      assertThat(afterTwoDeaths(1)).isEqualTo(2);
      assertThat(reason()).doesNotContain("died");
    }

    @ParameterizedTest
    @CsvSource({"worker, 2", "server, 3"})
    void onlyAServerDiesByExitingWithZero(String kind, int replicas) {
      service(2, "cpu=70%", "kind=" + kind);
      cluster.swarm.change(id, it -> it.healthCheck());
      cpus = _ -> 0.075;
      minutes(1);
      cluster.swarm.complete(id);
      cluster.swarm.settle();

      assertThat(minutes(1)).isEqualTo(replicas);
    }

    @Test
    void tasksThatAreStoppedAreNoLoad() {
      service(2, "cpu=70%");
      cpus = _ -> 0.075;
      minutes(1);
      cluster.swarm.complete(id);
      cluster.swarm.settle();

      assertThat(minutes(1)).isEqualTo(2);
    }
  }

  @Nested
  class ByMemory {
    private void shared(double total) {
      memory = _ -> total / running().size();
    }

    @Test
    void aStepThatDidNotHelpIsTakenBackAndNotRepeated() {
      service(2, "memory=70%", "scaleMin=2", "scaleMax=30");
      memory = _ -> 85;

      assertThat(steps(180)).containsExactly(2, 3, 2);
      assertThat(problems()).contains("more replicas did not lower the memory of a task");
    }

    @Test
    void aRequestAddsReplicasAlthoughAStepDidNotHelp() {
      service(2, "memory=70%", "scaleMin=2", "scaleMax=30");
      memory = _ -> 85;
      assertThat(steps(60)).containsExactly(2, 3, 2);

      assertThat(request(1)).startsWith("Scaling app from 2 to 3");
      assertThat(steps(60)).containsExactly(3, 2);
    }

    @Test
    void waitsForTheHeapsOfNewTasksToFill() {
      service(4, "memory=70%", "scaleMin=4", "scaleMax=30", "warmUp=5m");
      memory = task -> Math.min(100, age(task) / 3.0);

      assertThat(steps(120)).containsExactly(4, 6, 5, 4);
    }

    @Test
    void newLoadOnAnIdleHeapGetsReplicas() {
      service(2, "memory=70%", "scaleMin=2", "scaleMax=30");
      memory = _ -> 85;
      minutes(60);
      memory = _ -> 85 + 200.0 / running().size();

      assertThat(minutes(1)).isEqualTo(6);
    }

    @Test
    void theFileCacheAddsNoReplicas() {
      service(2, "memory=70%", "scaleMin=2", "scaleMax=30");

      assertThat(steps(60)).containsExactly(2);
    }

    @Test
    void sharedMemoryFollowsItsLoad() {
      service(2, "memory=70%");
      shared(270);
      assertThat(steps(60)).containsExactly(2, 4);
      shared(550);
      assertThat(steps(60)).containsExactly(4, 8);
      shared(130);
      assertThat(steps(60)).containsExactly(8, 2);
      assertThat(problems()).isEmpty();
    }

    @Test
    void aLoadThatGrowsFasterThanTheReplicasGetsMore() {
      service(2, "memory=70%", "scaleMax=30");
      for (double total = 160; total < 1000; total *= 1.1) {
        shared(total);
        minutes(1);
      }

      assertThat(minutes(10)).as("14, but reports are in whole MiB").isBetween(13, 15);
    }

    @Test
    void idleMemoryKeepsNoReplicasAfterASchedule() {
      service(6, "memory=70%", "scaleMin=0", scheduleOfAnotherDay(6));
      memory = _ -> 60;

      assertThat(steps(90)).containsExactly(6, 5, 2, 1, 0);
    }

    @Test
    void aTrialDoesNotStopAServiceWithLoad() {
      service(2, "memory=70%", "scaleMin=0", scheduleOfAnotherDay(2));
      shared(130);

      assertThat(steps(120)).containsExactly(2, 1, 2);
    }

    @Test
    void aStepThatDidNotHelpStaysWhileTheTasksAreNearTheirLimit() {
      service(1, "memory=70%");
      resources(100, Resources.ofMilliAndMib(0, 200));
      memory = _ -> 185;
      assertThat(steps(90)).containsExactly(1, 3);

      memory = _ -> 200;
      assertThat(minutes(1)).as("at the limit").isEqualTo(9);
    }

    @Test
    void idleMemoryKeepsNoReplicasAtTheMaximum() {
      service(6, "memory=70%", "cpu=70%", "scaleMax=6");
      memory = _ -> running().size() == 6 ? 85 : 86;

      assertThat(steps(90)).containsExactly(6, 5, 2, 1);
    }

    @Test
    void sharedMemoryReturnsToTheMaximumAfterOneTrial() {
      service(6, "memory=70%", "cpu=70%", "scaleMax=6");
      shared(510);

      assertThat(steps(120)).containsExactly(6, 5, 6);
    }

    @Test
    void aTrialThatOverloadsTheTasksIsNotRepeatedThatDay() {
      service(3, "memory=70%", "cpu=70%");
      shared(200);

      assertThat(steps(600)).containsExactly(3, 2, 3);
    }

    @Test
    void tasksAtTheirMemoryLimitAreNotIdle() {
      service(1, "memory=70%");
      resources(100, Resources.ofMilliAndMib(0, 200));
      memory = _ -> 200;

      assertThat(steps(60)).containsExactly(1, 3, 9, 12);
      assertThat(problems()).contains("its tasks are at their memory limit");
    }

    @Test
    void noTrialRisksTheMemoryLimit() {
      service(3, "memory=70%", "cpu=70%");
      resources(100, Resources.ofMilliAndMib(0, 100));
      shared(200);

      assertThat(steps(60)).containsExactly(3);
      assertThat(reason()).endsWith("fewer tasks could reach their memory limit");
    }

    @Test
    void aHeapWithALittleSharedMemoryComesToRest() {
      service(2, "memory=70%", "scaleMin=2", "scaleMax=30");
      memory = _ -> 80 + 80.0 / running().size();

      assertThat(steps(180)).allMatch(it -> it < 12);
      assertThat(steps(600)).hasSize(1);
    }
  }

  @Nested
  class ToZero {
    @ParameterizedTest
    @CsvSource({
      "node.role==worker, 1",
      "node.hostname!=other, 1",
      "node.labels.db!=true, 1",
      "node.hostname == HOST, 0",
      "node.id==ID, 0"
    })
    void aLocalVolumeNeedsAPinnedService(String constraint, int replicas) {
      service(1, "queue=orders", "scaleMin=0");
      Node node = cluster.node(workers.getFirst());
      String written = constraint.replace("HOST", node.hostname()).replace("ID", node.id().value());
      cluster.swarm.change(id, it -> it.localVolumes().constraints(List.of(written)));
      cluster.loads.set("orders", 0);

      assertThat(minutes(20)).isEqualTo(replicas);
      assertThat(problems().contains("scaleMin counts as 1 once it runs, because"))
          .isEqualTo(replicas == 1);
    }

    @Test
    void aRequestDoesNotStopAServiceWithALocalVolume() {
      service(1, "scaleMin=0");
      cluster.swarm.change(id, it -> it.localVolumes());

      assertThat(request(-1)).contains("minimum number of 1 replicas");
      assertThat(problems()).contains("empty local volume");
    }

    @Test
    void aRequestLeavesTheLastReplicaIfNoLabelCouldStartItAgain() {
      service(1, "cpu=50%", "scaleMin=0");
      minutes(1);

      assertThat(request(-1)).startsWith("app stays at 1 replicas");
    }

    @Test
    void aRefusedScheduleStopsNothing() {
      service(1, "scaleMin=0", "scaleMax=2", "schedule=0 22:00-03:00 UTC");

      assertThat(steps(60)).containsExactly(1);
      assertThat(problems()).contains("cannot take replicas away");
    }

    @Test
    void aRefusedScheduleLeavesTheOtherLabelsAlone() {
      service(4, "cpu=70%", "scaleMin=0", "schedule=0 22:00-03:00 UTC");

      assertThat(steps(60)).containsExactly(4, 1);
    }

    @Test
    void theLastTaskStopsAfterItsScheduleJustBelowTheTarget() {
      service(1, "cpu=70%", "scaleMin=0", scheduleOfAnotherDay(1));
      load(0.068);

      assertThat(minutes(30)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "flase, 3"})
  void aHeldServiceKeepsTheReplicasOfItsOperator(String value, int replicas) {
    service(replicas, "queue=orders", "scaleMin=0", "autoscale=" + value);
    cluster.loads.set("orders", 50);

    assertThat(steps(20)).containsExactly(replicas);
    assertThat(reason()).isEqualTo("its label apiarist.autoscale holds its replicas");
    assertThat(request(1))
        .endsWith(
            "its label apiarist.autoscale holds its replicas. Remove that label, or use docker service scale");

    Map<String, String> labels = new HashMap<>(cluster.swarm.service(id).labels());
    labels.remove("apiarist.autoscale");
    cluster.swarm.change(id, it -> it.labels(labels));
    assertThat(minutes(1)).isEqualTo(10);
  }

  @Test
  void aBlockVolumeAllowsOneReplica() {
    service(0, "queue=orders", "scaleMin=0");
    BlockVolumes.Mount data = new BlockVolumes.Mount("eu-west-1a", "data", Map.of());
    cluster.swarm.change(id, it -> it.template(TaskTemplates.withVolumes(data)));
    cluster.loads.set("orders", 15);

    for (int i = 0; i < 2; i++) {
      assertThat(minutes(1)).isOne();
      assertThat(reason()).startsWith("it needs 3, but its block volume data can have only one");
    }
    assertThat(problems()).contains("apiarist.scaleMax counts as 1, because its block volume");
  }

  @Test
  void theHighestOfSeveralMetricsCounts() {
    service(
        1, "metric.1=Shop A Sum", "metric.2=Shop B Sum", "metricPerTask=10", "metricPerTask.2=5");
    cluster.loads.set("A", 30).set("B", 20);
    assertThat(minutes(1)).isEqualTo(4);

    cluster.loads.set("A", 70);
    assertThat(minutes(1)).isEqualTo(7);
  }

  @Nested
  class ByAQueue {
    @ParameterizedTest
    @CsvSource({"0", "1"})
    void raisesAnAlarmAfterTenMinutesWithoutANumber(int replicas) {
      service(replicas, "metric=Shop Jobs Maximum", "metricPerTask=1", "scaleMin=0");
      minutes(10);
      assertThat(cluster.journal.decisions(DecisionKind.ALARM)).isEmpty();

      minutes(2);
      assertThat(cluster.journal.decisions(DecisionKind.ALARM))
          .singleElement()
          .matches(it -> it.reason().endsWith("replicas it needs: the metric Jobs has no value"));

      cluster.loads.set("Jobs", 0);
      minutes(20);
      assertThat(cluster.journal.decisions(DecisionKind.ALARM))
          .filteredOn(it -> it.outcome() == Decision.Outcome.DONE)
          .hasSize(1);
    }

    @Test
    void severalQueuesAddUp() {
      service(1, "queue=urgent", "queue.2=bulk", "scaleMin=0");
      cluster.loads.set("urgent", 0).set("bulk", 40);
      assertThat(steps(30)).containsExactly(1, 8);

      cluster.loads.set("urgent", 10);
      assertThat(minutes(1)).isEqualTo(10);

      cluster.loads.set("urgent", 0).remove("bulk");
      assertThat(minutes(30)).isEqualTo(10);
      assertThat(
              ServiceAutoscaler.unread(
                  cluster.swarm.service(id), cluster.clients().memory(), cluster.clock.instant()))
          .hasValue("the queue bulk has no value");
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 22", "4, 3600, 22", "4, 10, 20"})
    void everyJobGetsATaskDespiteTheTolerance(int perTask, int graceSeconds, int replicas) {
      service(20, "queue=jobs", "queuePerTask=" + perTask, "scaleMax=30");
      cluster.swarm.change(id, it -> it.stopGracePeriod(Duration.ofSeconds(graceSeconds)));
      cluster.loads.set("jobs", 22 * perTask);

      assertThat(minutes(1)).isEqualTo(replicas);
    }

    @Test
    void goesToZeroAfterFiveMinutesAndBack() {
      service(1, "queue=orders", "scaleMin=0");
      cluster.loads.set("orders", 0);
      assertThat(minutes(5)).isEqualTo(1);
      assertThat(minutes(1)).isZero();

      cluster.loads.set("orders", 58);
      assertThat(minutes(1)).isEqualTo(12);
      assertThat(reason()).isEqualTo("the queue orders has 58 messages, 5 for each task");
    }

    @Test
    void idleUseDoesNotKeepTheLastReplica() {
      service(2, "queue=orders", "cpu=70%", "scaleMin=0", "scaleDownAfter=2m");
      cluster.loads.set("orders", 0);
      load(0.01);
      assertThat(minutes(3)).isZero();

      cluster.loads.set("orders", 1);
      assertThat(minutes(1)).isEqualTo(1);
    }

    @Test
    void aWrongLabelBesideItHoldsTheReplicas() {
      service(6, "queue=orders", "schedule=6 weekdays");
      cluster.loads.set("orders", 0);

      assertThat(minutes(20)).isEqualTo(6);
    }

    @Test
    void aUserCanScaleAServiceWhoseQueueWasNeverRead() {
      service(6, "queue=orders");
      assertThat(minutes(20)).isEqualTo(6);

      scale(2);
      assertThat(minutes(2)).isEqualTo(2);
    }

    @Test
    void goesUpButNotDownDuringAPause() {
      service(2, "queue=orders");
      Instant until = cluster.clock.instant().plus(Duration.ofMinutes(20));
      PauseParameter.write(cluster.parameters, new Pause("alice", Optional.of(until)));
      cluster.loads.set("orders", 30);
      assertThat(minutes(1)).isEqualTo(6);

      cluster.loads.set("orders", 10);
      assertThat(minutes(18)).isEqualTo(6);
      assertThat(reason())
          .startsWith("it needs 2, but scaling down waits while Apiarist is paused by alice");
      assertThat(minutes(2)).isEqualTo(2);
    }

    @Test
    void goesDownByItsStep() {
      service(9, "queue=orders", "scaleDownAfter=1m", "scaleDownBy=2");
      cluster.loads.set("orders", 0);

      assertThat(minutes(3)).isEqualTo(5);
      assertThat(pass()).isEqualTo(5);
    }

    @Test
    void keepsTheCoolDownOfServicesWithoutFillingTheJournal() {
      ScalingPolicy.Windows coolDown =
          new ScalingPolicy.Windows(Duration.ofMinutes(5), Duration.ZERO, Duration.ZERO);
      defaults = new ScalingPolicy.ServiceDefaults(1, 5, 1, 1, defaults.labels(), coolDown);
      service(1, "queue=orders");
      cluster.loads.set("orders", 10);
      minutes(1);
      cluster.loads.set("orders", 40);

      assertThat(minutes(4)).isEqualTo(2);
      assertThat(reason()).startsWith("it needs 8, but it cools down until");
      assertThat(minutes(1)).isEqualTo(8);
      assertThat(journal()).hasSize(2);
    }
  }

  @Test
  void anEmptyLabelIsSwitchedOff() {
    service(3, "cpu=70%", "queue=", "metric= ", "requests=", "scaleMin=0");

    assertThat(minutes(20)).isEqualTo(1);
  }

  @Test
  void readsTheBoundsUnderTheirConfiguredKeys() {
    ScalingPolicy.ServiceDefaults.Labels keys =
        new ScalingPolicy.ServiceDefaults.Labels("least", "most", "up", "down");
    defaults = new ScalingPolicy.ServiceDefaults(1, 5, 1, 1, keys, ScalingPolicy.Windows.NONE);
    service(1);
    cluster.swarm.change(
        id, it -> it.labels(Map.of("least", "1", "most", "7", "apiarist.queue", "orders")));
    cluster.loads.set("orders", 100);

    assertThat(minutes(1)).isEqualTo(7);
    assertThat(reason()).endsWith("scaleMax allows no more");
    assertThat(
            ConfigurationPublisher.publishRules(
                cluster.clients(), state(cluster.clients()), defaults))
        .isEmpty();
  }

  @Test
  void aSlowPassAddsReplicasFirstAndLeavesTheRestToTheNext() {
    Map<String, String> idle =
        Map.of("apiarist.scaleMin", "1", "apiarist.scaleMax", "2", "apiarist.queue", "idle");
    ServiceId other = cluster.swarm.createService("ahead", 1, idle, List.of());
    service(1, "queue=orders");
    cluster.loads.set("idle", 0);
    cluster.loads.set("orders", 20);
    ClusterClients clients = cluster.cluster();
    ClusterState state = state(clients);

    new ServiceAutoscaler(
            clients,
            new ServiceScaler(defaults, clients, new RequestJournal("", clients, _ -> {})),
            observer(clients))
        .run(
            state,
            (_, step) -> {
              step.run();
              cluster.clock.advance(Duration.ofSeconds(6));
            });

    assertThat(cluster.swarm.service(id).replicas()).hasValue(4);
    assertThat(state.inProgress()).containsKey("ahead");
    assertThat(clients.memory().get(ScalingRecord.SCALING, other.value())).isEmpty();
    pass();
    assertThat(clients.memory().get(ScalingRecord.SCALING, other.value())).isPresent();
  }

  @Test
  void followsAScheduleToZeroAndBack() {
    DayOfWeek day = cluster.clock.instant().atZone(ZoneOffset.UTC).getDayOfWeek().plus(2);
    service(1, "schedule.1=6 " + day + " UTC", "scaleMin=0", "scaleDownAfter=1m");
    assertThat(minutes(2)).isZero();
    assertThat(reason())
        .isEqualToIgnoringCase("its schedule asks for 6, but not before " + day + " 00:00 UTC");

    cluster.clock.advance(Duration.ofDays(2));
    assertThat(pass()).isEqualTo(6);
  }

  @Nested
  class AfterADeploymentAtThePeak {
    AfterADeploymentAtThePeak() {
      service(2, "cpu=70%");
      load(0.7);
      assertThat(minutes(3)).isEqualTo(10);
      cpus = _ -> 0.1;
      scale(1);
    }

    @Test
    void restoresTheReplicasInTheNextPass() {
      assertThat(pass()).isEqualTo(10);
    }

    @Test
    void restoresThemWhenAPausedUpdateHasNoOldTaskLeft() {
      cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.PAUSED);

      assertThat(minutes(1)).isEqualTo(10);
    }

    @Test
    void restoresThemButAddsNoMoreDuringACoolDown() {
      ScalingPolicy.Windows coolDown =
          new ScalingPolicy.Windows(Duration.ofMinutes(10), Duration.ZERO, Duration.ZERO);
      defaults = new ScalingPolicy.ServiceDefaults(1, 5, 1, 1, defaults.labels(), coolDown);
      load(2);

      assertThat(pass()).isEqualTo(10);
      assertThat(reason()).startsWith("it needs 12, but it cools down");
      assertThat(minutes(2)).isEqualTo(10);
    }

    @Test
    void waitsForTheEndOfALongUpdate() {
      cluster.swarm.change(id, it -> it.newRevision());
      cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.PAUSED);
      assertThat(minutes(25)).isEqualTo(1);
      assertThat(reason()).startsWith("it needs 10, but an update");

      cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.COMPLETED);
      assertThat(minutes(1)).isEqualTo(10);
    }
  }

  @Nested
  class BesideRequests {
    BesideRequests() {
      service(1, "queue=orders");
      cluster.loads.set("orders", 50);
      minutes(1);
      cluster.loads.set("orders", 20);
      assertThat(minutes(1)).isEqualTo(10);
    }

    private void label(String key, String value) {
      Map<String, String> labels = new HashMap<>(cluster.swarm.service(id).labels());
      labels.put(key, value);
      cluster.swarm.change(id, it -> it.labels(labels));
    }

    @Test
    void aRequestForFewerReplicasLasts() {
      request(-3);

      assertThat(pass()).isEqualTo(7);
      assertThat(minutes(2)).isEqualTo(7);
    }

    @Test
    void aRequestLeavesTheReplicasThatTheLabelsNeed() {
      assertThat(request(-9)).startsWith("Scaling app from 10 to 4 replicas");
      assertThat(request(-1)).startsWith("app stays at 4 replicas, because its labels ask for");
      assertThat(minutes(2)).isEqualTo(4);
    }

    @Test
    void onlyARequestRemovesReplicasWhileTheLoadIsUnknown() {
      label("apiarist.queue", "mistyped");
      assertThat(minutes(10)).isEqualTo(10);

      assertThat(request(-3)).startsWith("Scaling app from 10 to 7 replicas");
      assertThat(minutes(2)).isEqualTo(7);
    }

    @Test
    void aRequestExceedsTheStepOfTheLabels() {
      label("apiarist.scaleDownBy", "1");

      assertThat(request(-3)).startsWith("Scaling app from 10 to 7 replicas");
    }

    @Test
    void aLastingAlertKeepsTheServiceAtItsMaximum() {
      for (int i = 0; i < 4; i++) {
        request(2);
        assertThat(minutes(4)).isEqualTo(12);
      }
      assertThat(minutes(2)).isEqualTo(4);
    }

    @Test
    void aDeploymentAfterARequestIsUndoneToWhatWasRequested() {
      request(-3);
      minutes(1);
      scale(1);

      assertThat(pass()).isEqualTo(7);
    }
  }
}
