package dev.apiarist.controller.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ScheduledEventAlarmTest {
  private static final Instant DATE = Instant.parse("2040-01-18T02:00:00Z");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final InstanceId worker = cluster.workers(1).getFirst();

  @Test
  void namesTheDateTheServicesAndTheCommand() {
    cluster.swarm.createGlobalService("agent", Map.of(), List.of());
    service("shop");

    schedule("instance-retirement");

    String cause =
        "AWS has scheduled the instance's retirement for 2040-01-18T02:00:00Z, and Auto Scaling then"
            + " replaces it. This worker runs shop, agent. To replace it beforehand, run"
            + " ./apiarist upgrade demo";
    assertThat(cluster.journal.decisions(DecisionKind.ALARM))
        .singleElement()
        .returns(Subject.of(worker), Decision::subject)
        .returns(Outcome.FAILED, Decision::outcome)
        .returns(cause, Decision::reason);
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    assertThat(ClusterStatus.read(cluster.cluster(), observer, List.of()).problems())
        .anyMatch(it -> it.subject().equals(worker.value()) && it.what().equals(cause));
  }

  @ParameterizedTest
  @CsvSource({
    "instance-stop, a stop",
    "instance-reboot, a reboot",
    "system-reboot, a reboot",
    "system-maintenance, maintenance",
    "something-new, the event something-new"
  })
  void isRaisedForEveryKindOfEvent(String code, String name) {
    schedule(code);

    assertThat(cause()).startsWith("AWS has scheduled " + name).contains("runs no task");
  }

  @Test
  void saysWhatDataWouldBeLost() {
    cluster.swarm.change(service("wiki"), it -> it.localVolumes());

    schedule("system-reboot");

    assertThat(cause())
        .contains("local data would be lost", "(wiki has a local volume on it: move the data")
        .endsWith("--no-should-decrement-desired-capacity --instance-id " + worker);
  }

  @Test
  void warnsThatTheCommandReplacesOtherNodesToo() {
    cluster.asg.setTemplateVersion(cluster.managers, "2");

    schedule("instance-stop");

    assertThat(cause()).contains("together with all other out-of-date nodes");
  }

  @Test
  void saysThatAnUpgradeLeavesAnInstanceOnStandby() {
    cluster.asg.enterStandby(worker);

    schedule("instance-stop");

    assertThat(cause()).contains("take it out of standby");
  }

  @Test
  void endsWhenTheEventIsCancelled() {
    schedule("instance-stop");
    cluster.instances.cancelEvent(worker);

    nextHour();
    assertThat(causes()).isEmpty();

    nextHour();
    assertThat(cluster.journal.decisions(DecisionKind.ALARM))
        .extracting(Decision::outcome)
        .containsExactly(Outcome.FAILED, Outcome.DONE);
  }

  @Test
  void endsWithTheInstanceBeforeTheNextCheck() {
    schedule("instance-stop");
    assertThat(causes()).hasSize(1);

    cluster.asg.terminate(worker);
    cluster.run(Duration.ofMinutes(2));

    assertThat(causes()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCESS_DENIED", "THROTTLED", "CLOUD_UNAVAILABLE"})
  void lastsWhileEventsCannotBeRead(ErrorCode error) {
    schedule("instance-stop");
    cluster.instances.cancelEvent(worker);
    cluster.instances.setEventFailure(Optional.of(error));

    nextHour();
    nextHour();

    assertThat(causes()).hasSize(1);
    assertThat(cluster.controllerDecisions())
        .filteredOn(it -> it.subject().name().equals("scheduled events"))
        .singleElement()
        .returns(Outcome.FAILED, Decision::outcome);

    cluster.instances.setEventFailure(Optional.empty());
    nextHour();
    assertThat(causes()).isEmpty();
  }

  @Test
  void asksEc2OnceAnHourAlsoAfterAFailureOrARestart() {
    cluster.instances.setEventFailure(Optional.of(ErrorCode.ACCESS_DENIED));
    int before = calls();

    for (int minute = 0; minute < 120; minute++) {
      cluster.restartController();
      cluster.nextMinute();
    }

    assertThat(calls() - before).isEqualTo(2);
  }

  @Test
  void startsNoAutomaticUpgradeLongBeforeTheEvent() {
    cluster.policy("{\"autoUpgrade\": \"on\"}");
    cluster.restartController();

    schedule("instance-retirement");
    nextHour();

    assertThat(causes()).hasSize(1);
    assertThat(Upgrade.read(cluster.clients().memory())).isEmpty();
  }

  private ServiceId service(String name) {
    ServiceId id = cluster.swarm.createService(name, 1, Map.of(), List.of("node.role==worker"));
    cluster.swarm.settle();
    return id;
  }

  private void schedule(String code) {
    cluster.instances.schedule(worker, code, DATE);
    nextHour();
  }

  private void nextHour() {
    cluster.clock.advance(Duration.ofHours(1));
    cluster.nextMinute();
  }

  private int calls() {
    return Collections.frequency(cluster.interruptions.calls(), "Instances.scheduledEvents");
  }

  private String cause() {
    assertThat(causes()).hasSize(1);
    return causes().getFirst();
  }

  private List<String> causes() {
    return Alarms.raised(cluster.clients().memory()).stream()
        .filter(it -> it.topic().equals("scheduled-event"))
        .map(Alarms.Alarm::cause)
        .toList();
  }
}
