package dev.apiarist.controller.job;

import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.notification.NotificationFilter;
import dev.apiarist.notification.NotificationResult;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class JobSchedulerTest {
  private static final ServiceId JOB = new ServiceId("report");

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
    assertThat(record().lastRun()).containsEntry("state", "completed");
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
    assertThat(record().problem()).contains("as docker stack deploy does");
  }

  @Test
  void startsARunAlthoughADeploymentComesJustBefore() {
    cluster.interruptions.before(
        "changeReplicas", () -> cluster.swarm.edit(JOB, ServiceDraft::newRevision));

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
        "changeReplicas", () -> assertThat(cluster.swarm.renewedLogins()).containsExactly(JOB));

    at(Duration.ZERO);

    assertThat(runs).hasSize(1);
    assertThat(cluster.swarm.renewedLogins()).hasSize(1);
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
    assertThat(record().state()).isEqualTo(JobRecord.State.COMPLETED);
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
}
