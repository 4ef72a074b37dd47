package dev.apiarist.controller.job;

import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.notification.NotificationFilter;
import dev.apiarist.notification.NotificationResult;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobSchedulerTest {
  private static final ServiceId JOB = new ServiceId("report");
  private static final String EXIT = "task: non-zero exit (3)";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final Set<String> runs = new HashSet<>();
  private final Instant due = cluster.clock.instant().truncatedTo(HOURS).plus(1, HOURS);

  JobSchedulerTest() {
    cluster.workers(1);
    cluster.swarm.put(
        new ServiceDraft(JOB, "report")
            .replicas(0)
            .restarts(Service.RestartPolicy.NEVER)
            .labels(Map.of("apiarist.cron", "0 9 * * *"))
            .service());
    passes();
  }

  @Test
  void runsOnceAtEachDueTimeAndNotifiesNobody() {
    at(Duration.ofSeconds(-30));
    assertThat(runs).isEmpty();

    at(Duration.ZERO);
    cluster.swarm.complete(JOB);
    at(Duration.ofMinutes(5));

    assertThat(runs).hasSize(1);
    assertThat(cluster.swarm.service(JOB).replicas()).hasValue(0);
    assertThat(shown("lastRun")).containsEntry("state", "completed");
    at(Duration.ofDays(1));
    assertThat(runs).hasSize(2);
    assertThat(notifications()).isEmpty();
  }

  @Test
  void reportsAFailedRunAndDoesNotRepeatIt() {
    at(Duration.ZERO);

    cluster.swarm.fail(JOB, "task: non-zero exit (3)");
    at(Duration.ofMinutes(5));

    assertThat(runs).hasSize(1);
    assertThat(record().problem()).contains("has failed: task: non-zero exit (3)");
    assertThat(notifications()).containsExactly(record().problem());
  }

  @Test
  void makesUpARunWithinTheHour() {
    at(Duration.ofMinutes(59));

    assertThat(runs).hasSize(1);
  }

  @Test
  void reportsARunThatWasMissedByAnHour() {
    at(Duration.ofHours(1));

    assertThat(runs).isEmpty();
    assertThat(notifications()).singleElement().asString().contains(due + " is skipped");
  }

  @Test
  void waitsForTheRunBeforeAndThenMakesUpOnlyOne() {
    edit(it -> it.labels(Map.of("apiarist.cron", "*/10 9 * * *")));
    at(Duration.ZERO);
    at(Duration.ofMinutes(35));
    assertThat(runs).hasSize(1);

    for (int minute = 36; minute < 39; minute++) {
      cluster.swarm.complete(JOB);
      at(Duration.ofMinutes(minute));
    }

    assertThat(runs).hasSize(2);
    assertThat(notifications())
        .containsExactly("a run is skipped, because the run before had not ended");
  }

  @Test
  void aNewScheduleMakesUpNoTimeBeforeItsDeployment() {
    edit(it -> it.labels(Map.of("apiarist.cron", "0 4 * * *")));
    at(Duration.ofMinutes(20));

    edit(it -> it.labels(Map.of("apiarist.cron", "0 9 * * *")));

    assertThat(runs).isEmpty();
    assertThat(notifications()).isEmpty();
  }

  @Test
  void reportsARunThatADeploymentHasStopped() {
    at(Duration.ZERO);

    edit(it -> it.replicas(0));

    assertThat(runs).hasSize(1);
    assertThat(record().problem()).contains("by hand or by docker stack deploy");
  }

  @Test
  void startsARunAlthoughADeploymentComesJustBefore() {
    cluster.interruptions.before(
        "SwarmClient.changeReplicas", () -> cluster.swarm.edit(JOB, ServiceDraft::newRevision));

    at(Duration.ZERO);

    assertThat(runs).hasSize(1);
    assertThat(notifications()).isEmpty();
  }

  @Test
  void skipsARunInDoubtAfterTheLossOfItsRecord() {
    at(Duration.ZERO);
    cluster.swarm.complete(JOB);
    passes();

    cluster.clients().memory().forget(JobRecord.JOB, JOB.value());
    passes();

    assertThat(runs).hasSize(1);
    assertThat(record().problem()).contains("it may have run already");
  }

  @Test
  void endsARunByHandLikeAnyOther() {
    cluster.swarm.scale(JOB, 1);
    passes();
    cluster.swarm.complete(JOB);
    at(Duration.ZERO);

    assertThat(runs).hasSize(2);
    assertThat(notifications()).isEmpty();
  }

  @Test
  void showsTheRightFormAfterADeploymentWithOneReplica() {
    edit(it -> it.replicas(1));

    assertThat(record().problem()).endsWith("write replicas: 0");
    assertThat(alarms()).isEmpty();
  }

  @Test
  void leavesAServiceThatRestartsAlone() {
    edit(it -> it.restarts(Service.RestartPolicy.ALWAYS));
    at(Duration.ZERO);

    assertThat(runs).isEmpty();
    assertThat(cluster.journal.decisions(DecisionKind.RULE))
        .map(Decision::reason)
        .containsExactly("its label apiarist.cron " + CronLabel.FORM);
  }

  @Test
  void repeatsALostScaleDownBeforeTheNextRun() {
    at(Duration.ZERO);
    cluster.swarm.complete(JOB);
    cluster.swarm.loseNextScaleDown(JOB);
    passes();

    at(Duration.ofDays(1));

    assertThat(runs).hasSize(2);
  }

  @Test
  void renewsALoginToEcrBeforeTheRun() {
    edit(it -> it.image(LifecycleTestCluster.REGISTRY_LOGIN.registry() + "/report:1"));
    cluster.interruptions.before(
        "SwarmClient.changeReplicas",
        () -> assertThat(cluster.swarm.renewedLogins()).containsExactly(JOB));

    at(Duration.ZERO);

    assertThat(runs).hasSize(1);
    assertThat(cluster.swarm.renewedLogins()).hasSize(1);
  }

  @Test
  void aJobThatKeepsFailingIsOneProblemUntilARunCompletes() {
    schedule("* 9 * * *", "");
    for (int minute = 0; minute < 5; minute++) {
      cluster.swarm.fail(JOB, EXIT);
      at(Duration.ofMinutes(minute));
    }

    assertThat(problems()).singleElement().asString().contains("T09:03", EXIT);
    assertThat(shown("lastRun")).containsEntry("state", "running");
    assertThat(shown("previousRun")).containsEntry("state", "failed");
    assertThat(entries(Outcome.FAILED)).hasSize(4);
    assertThat(notifications()).hasSize(1);
    assertThat(alarms()).containsExactly(Outcome.FAILED);

    cluster.swarm.complete(JOB);
    passes();
    assertThat(problems()).isEmpty();
    at(Duration.ofMinutes(20));
    assertThat(alarms()).containsExactly(Outcome.FAILED, Outcome.DONE);
  }

  @Test
  void aJobThatFailsEveryOtherTimeNotifiesOnlyOfItsFirstFailure() {
    schedule("* 9 * * *", "");
    for (int minute = 0; minute < 6; minute += 2) {
      at(Duration.ofMinutes(minute));
      cluster.swarm.fail(JOB, EXIT);
      at(Duration.ofMinutes(minute + 1L));
      cluster.swarm.complete(JOB);
    }

    assertThat(entries(Outcome.FAILED)).hasSize(3);
    assertThat(notifications()).hasSize(1);
    assertThat(alarms()).containsExactly(Outcome.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"0 9-23 * * *, 120", "*/10 9-23 * * *, 70"})
  void aHungRunIsAProblemAnHourAfterTheNextWasDue(String cron, int minutes) {
    schedule(cron, "");
    for (int minute = 0; minute < minutes; minute += 10) {
      at(Duration.ofMinutes(minute));
    }
    assertThat(problems()).isEmpty();

    at(Duration.ofMinutes(minutes));
    assertThat(problems()).singleElement().asString().endsWith("the run before had not ended");
    at(Duration.ofHours(8));
    assertThat(alarms()).containsExactly(Outcome.FAILED);
    at(Duration.ofHours(27));
    assertThat(alarms()).containsExactly(Outcome.FAILED, Outcome.FAILED);
    assertThat(cluster.swarm.serving(JOB)).isOne();
    assertThat(runs).hasSize(1);
  }

  @Test
  void aSlowJobWhoseRunsCompleteIsNoProblem() {
    schedule("*/10 9-23 * * *", "");
    for (int minute = 0; minute <= 120; minute += 30) {
      at(Duration.ofMinutes(minute));
      cluster.swarm.complete(JOB);
      passes();
    }

    assertThat(entries(Outcome.REFUSED)).hasSize(1);
    assertThat(alarms()).isEmpty();
  }

  @Test
  void aRunWaitsForANodeWithoutALimit() {
    needForeignNode();
    at(Duration.ZERO);
    at(Duration.ofHours(9));
    assertThat(shown("lastRun")).containsEntry("state", "starting").containsEntry("waiting", true);

    joinForeignNode("10.9.1.1");
    passes();

    assertThat(shown("lastRun")).containsEntry("state", "running").doesNotContainKey("waiting");
    assertThat(record().run().since()).isAfter(due.plus(9, HOURS));
    assertThat(runs).hasSize(1);
    assertThat(entries(Outcome.FAILED)).isEmpty();
  }

  @Test
  void aWaitingRunOutlastsItsReplacement() {
    needForeignNode();
    at(Duration.ZERO);
    at(Duration.ofMinutes(5));

    edit(it -> it.constraints(List.of()).replicas(0));
    cluster.swarm.scale(JOB, 1);
    cluster.pass();
    passes();
    cluster.swarm.complete(JOB);
    passes();

    assertThat(entries(Outcome.DONE)).containsExactly("its run of " + due + " has completed");
    assertThat(entries(Outcome.FAILED)).isEmpty();
  }

  @Test
  void reportsAWaitingRunThatIsNotReplaced() {
    needForeignNode();
    at(Duration.ZERO);

    edit(it -> it.replicas(0));
    at(Duration.ofMinutes(2));

    assertThat(record().problem()).contains("it was scaled to 0");
  }

  @Test
  void stopsARunAtItsTimeLimitAndStartsTheNext() {
    schedule("0 9 * * *", "20m");
    at(Duration.ZERO);
    at(Duration.ofMinutes(19));
    assertThat(cluster.swarm.serving(JOB)).isOne();

    at(Duration.ofMinutes(20));

    assertThat(cluster.swarm.containers()).isEmpty();
    assertThat(problems()).containsExactly("its run of " + due + " has timed out after 20m");
    at(Duration.ofDays(1));
    assertThat(cluster.swarm.serving(JOB)).isOne();
  }

  @Test
  void aRunThatHasCompletedUnseenDoesNotTimeOut() {
    schedule("0 9 * * *", "20m");
    at(Duration.ZERO);
    cluster.swarm.complete(JOB);

    at(Duration.ofMinutes(30));

    assertThat(shown("lastRun")).containsEntry("state", "completed");
  }

  @Test
  void theTimeLimitIncludesTheWaitForANode() {
    schedule("0 9 * * *", "20m");
    needForeignNode();
    at(Duration.ZERO);

    at(Duration.ofMinutes(20));

    assertThat(cluster.swarm.tasksOf(JOB)).isEmpty();
    assertThat(record().problem()).endsWith("has timed out after 20m without a node");
    assertThat(log().missing()).isEqualTo("it had no container");
  }

  @ParameterizedTest
  @ValueSource(strings = {"20", "0s", "-1m"})
  void aWrongTimeLimitIsReportedAndStopsNothing(String limit) {
    schedule("0 9 * * *", limit);
    at(Duration.ZERO);
    at(Duration.ofHours(1));

    assertThat(cluster.swarm.serving(JOB)).isOne();
    assertThat(problems()).singleElement().asString().contains("runTimeout must be a duration");
  }

  @Test
  void aDeadForeignNodeHoldsRunsBackOnlyForAWhile() {
    schedule("*/5 9 * * *", "");
    needForeignNode();
    NodeId first = joinForeignNode("10.9.1.1");
    at(Duration.ZERO);
    joinForeignNode("10.9.1.2");

    cluster.swarm.kill(first);
    at(Duration.ofMinutes(14));
    assertThat(runs).hasSize(1);
    assertThat(entries(Outcome.REFUSED)).singleElement().asString().contains("on old-10.9.1.1");
    assertThat(log().missing()).isEqualTo("its node was unreachable");

    for (int minute : List.of(16, 20)) {
      at(Duration.ofMinutes(minute));
      cluster.swarm.complete(JOB);
      passes();
    }
    assertThat(entries(Outcome.DONE)).hasSize(2);
    assertThat(runs).hasSize(3);
    assertThat(problems()).isEmpty();
  }

  @Test
  void keepsTheLinesOfAFailedRunApartUntilItsJobIsRemoved() {
    at(Duration.ZERO);
    cluster.swarm.print(JOB, "connecting", "wrong password hunter2");
    cluster.swarm.fail(JOB, EXIT);
    passes();
    assertThat(status() + " " + cluster.journal.decisions() + cluster.metrics)
        .contains(EXIT)
        .doesNotContain("hunter2");

    at(Duration.ofDays(1));
    cluster.swarm.complete(JOB);
    passes();
    assertThat(log().lines()).containsExactly("connecting", "wrong password hunter2");
    assertThat(shown("failedRun")).containsEntry("at", due.toString());

    cluster.swarm.removeService(JOB);
    passes();
    assertThat(RunLog.read(cluster.clients().memory(), JOB)).isEmpty();
  }

  @Test
  void endsAFailedRunWhoseLogCannotBeRead() {
    at(Duration.ZERO);
    cluster.swarm.fail(JOB, EXIT);
    cluster.interruptions.before(
        "SwarmClient.log",
        () -> {
          throw new DependencyException(ErrorCode.SWARM_UNREACHABLE, "Read timed out");
        });

    passes(1);

    assertThat(cluster.swarm.service(JOB).replicas()).hasValue(0);
    assertThat(log().missing()).contains("Read timed out");
  }

  @Test
  void aWrongStartThatAnEarlierVersionStoredRaisesNoAlarm() {
    String stored =
        """
        {"cron": "0 9 * * *", "handled": "2026-11-21T08:00:00Z", "state": "COMPLETED",
         "startedAt": "2026-11-21T08:00:00Z", "version": 0,
         "problem": "a deployment has started it outside its schedule: write replicas: 0"}
        """;
    cluster.leases.putNote(
        "nodes", "JOB#report", stored, cluster.clock.instant(), Duration.ofDays(1));
    passes();

    assertThat(problems()).singleElement().asString().endsWith("write replicas: 0");
    assertThat(alarms()).isEmpty();
  }

  @Test
  void saysWhyARunByHandDoesNotStartWhileTheLastOneStops() {
    at(Duration.ZERO);
    cluster.swarm.ignoreStopSignals(cluster.swarm.tasksOf(JOB).getFirst().node().orElseThrow());
    cluster.swarm.scale(JOB, 0);
    passes();

    RunLog ofStoppedRun = log();
    cluster.clock.advance(Duration.ofSeconds(1));

    cluster.swarm.scale(JOB, 1);
    passes();

    assertThat(record().problem()).endsWith("the run before is still stopping");
    assertThat(log()).isEqualTo(ofStoppedRun);
  }

  @Test
  void theCleanExitOfAStoppedRunIsNotTheResultOfTheNext() {
    at(Duration.ZERO);
    cluster.swarm.ignoreStopSignals(cluster.swarm.tasksOf(JOB).getFirst().node().orElseThrow());
    cluster.swarm.scale(JOB, 0);
    passes();

    cluster.swarm.scale(JOB, 1);
    cluster.swarm.settle();
    cluster.swarm.completeStoppingTasks(JOB);
    cluster.pass();

    assertThat(record().problem()).endsWith("the run before is still stopping");
    assertThat(entries(Outcome.DONE)).isEmpty();
  }

  @Test
  void aQuickRestartByHandDoesNotBlameTheNode() {
    at(Duration.ZERO);
    cluster.swarm.ignoreStopSignals(cluster.swarm.tasksOf(JOB).getFirst().node().orElseThrow());

    cluster.swarm.scale(JOB, 0);
    cluster.swarm.scale(JOB, 1);
    passes();

    assertThat(record().problem()).contains("was scaled to 0 and back");
  }

  @TestFactory
  List<DynamicTest> timesOutWithItsLinesWhereverTheControllerIsKilled() {
    return Interruptions.testEach(
        timeOut(Interruptions.NEVER), call -> new JobSchedulerTest().timeOut(call));
  }

  private List<String> timeOut(int killBefore) {
    schedule("0 9 * * *", "20s");
    at(Duration.ZERO);
    cluster.swarm.print(JOB, "waiting for a lock");
    cluster.clock.advance(Duration.ofSeconds(12));
    cluster.interruptions.killBeforeCall(killBefore);
    passes(1);
    List<String> calls = List.copyOf(cluster.interruptions.calls());
    passes();

    assertThat(cluster.swarm.tasksOf(JOB)).isEmpty();
    assertThat(notifications()).containsOnly("its run of " + due + " has timed out after 20s");
    assertThat(log().lines()).containsExactly("waiting for a lock");
    assertThat(alarms()).containsOnly(Outcome.FAILED);
    return calls;
  }

  @TestFactory
  List<DynamicTest> runsOnceWhereverTheControllerIsKilled() {
    return Interruptions.testEach(
        play(Interruptions.NEVER), call -> new JobSchedulerTest().play(call));
  }

  /** Returns the calls of the passes that start and end a run. */
  private List<String> play(int killBefore) {
    cluster.clock.advance(Duration.between(cluster.clock.instant(), due));
    cluster.interruptions.killBeforeCall(killBefore);
    passes(2);
    cluster.swarm.complete(JOB);
    passes(1);
    List<String> calls = List.copyOf(cluster.interruptions.calls());
    passes();
    cluster.swarm.complete(JOB);
    passes();

    assertThat(runs).hasSize(1);
    assertThat(record().run().state()).isEqualTo(Run.State.COMPLETED);
    assertThat(cluster.swarm.service(JOB).replicas()).hasValue(0);
    return calls;
  }

  private void edit(UnaryOperator<ServiceDraft> change) {
    cluster.swarm.edit(JOB, it -> change.apply(it).deployedAt(cluster.clock.instant()));
    passes();
  }

  private void at(Duration afterDue) {
    cluster.clock.advance(Duration.between(cluster.clock.instant(), due.plus(afterDue)));
    passes();
  }

  private void passes() {
    passes(4);
  }

  private void passes(int count) {
    for (int pass = 0; pass < count; pass++) {
      cluster.swarm.settle();
      cluster.pass();
      cluster.swarm.settle();
      cluster.swarm.tasksOf(JOB).stream().map(Task::id).forEach(runs::add);
      cluster.clock.advance(Duration.ofSeconds(2));
    }
  }

  private JobRecord record() {
    return cluster.clients().memory().get(JobRecord.JOB, JOB.value()).orElseThrow();
  }

  private List<String> notifications() {
    NotificationFilter filter =
        new NotificationFilter(Set.of(NotificationResult.values()), Set.of());
    return cluster.journal.decisions(DecisionKind.JOB).stream()
        .filter(filter::matches)
        .map(Decision::reason)
        .toList();
  }

  private void schedule(String cron, String limit) {
    edit(it -> it.labels(Map.of("apiarist.cron", cron, "apiarist.runTimeout", limit)));
  }

  private void needForeignNode() {
    edit(it -> it.constraints(List.of("engine.labels.rack==old")));
  }

  private NodeId joinForeignNode(String address) {
    return cluster.swarm.join(
        "old-" + address,
        address,
        Node.Role.WORKER,
        Node.Availability.ACTIVE,
        Map.of("rack", "old"));
  }

  private RunLog log() {
    return RunLog.read(cluster.clients().memory(), JOB).orElseThrow();
  }

  private Map<String, @Nullable Object> status() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.clients(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return new StatusReport("test", "", List.of())
        .write(ClusterStatus.read(cluster.clients(), observer, List.of()), cluster.clock.instant());
  }

  private Map<String, @Nullable Object> shown(String run) {
    return Json.objectAt(Json.listAt(status(), "services").getFirst(), run);
  }

  private List<String> problems() {
    return Json.listAt(status(), "problems").stream()
        .filter(it -> Json.textAt(it, "", "subject").equals("report"))
        .map(it -> Json.textAt(it, "", "problem"))
        .toList();
  }

  private List<String> entries(Outcome outcome) {
    return cluster.journal.decisions(DecisionKind.JOB).stream()
        .filter(it -> it.outcome() == outcome)
        .map(Decision::reason)
        .toList();
  }

  private List<Outcome> alarms() {
    return cluster.journal.decisions(DecisionKind.ALARM).stream()
        .filter(it -> JobScheduler.TOPIC.equals(it.inputs().get(Alarms.TOPIC)))
        .map(Decision::outcome)
        .toList();
  }
}
