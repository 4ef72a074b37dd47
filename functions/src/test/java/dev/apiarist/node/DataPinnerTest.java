package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.disk.LostNodeAlarm;
import dev.apiarist.controller.health.DataAlarms;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class DataPinnerTest {
  private static final String USERS = "node.role == worker";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private ServiceId service;

  @BeforeEach
  void createAService() {
    cluster.workers(2);
    String pin = DataPin.NONE.constraint();
    service =
        cluster.swarm.createService(
            "monitoring_prometheus", 1, Map.of(DataPin.LABEL, pin), List.of(USERS, pin));
  }

  private Task task() {
    return cluster.swarm.tasksOf(service).stream()
        .filter(Task::isRunning)
        .findFirst()
        .orElseThrow();
  }

  private Node node() {
    return cluster.swarm.node(task().node().orElseThrow());
  }

  private void assertPinAfterSomeMinutes(DataPin pin) {
    cluster.run(Duration.ofMinutes(3));
    assertThat(cluster.swarm.service(service).constraints())
        .containsExactly(USERS, pin.constraint());
  }

  @Test
  void pinsOnlyAServiceWithAVolumeAndKeepsItsTask() {
    assertPinAfterSomeMinutes(DataPin.NONE);
    String task = task().id();

    cluster.swarm.mountVolume(service);

    assertPinAfterSomeMinutes(DataPin.to(node()));
    assertThat(task().id()).isEqualTo(task);
  }

  @Test
  void leavesSeveralReplicasAlone() {
    cluster.swarm.mountVolume(service);
    cluster.swarm.scale(service, 2);

    assertPinAfterSomeMinutes(DataPin.NONE);
  }

  @Test
  void waitsForANodeThatIsDownAndMovesOnWhenItIsGone() {
    cluster.swarm.mountVolume(service);
    cluster.run(Duration.ofMinutes(2));
    Node first = node();

    cluster.swarm.kill(first.id());
    assertPinAfterSomeMinutes(DataPin.to(first));
    assertThat(cluster.swarm.serving(service)).isZero();
    cluster.run(Duration.ofMinutes(9));
    assertThat(Alarms.raised(new ControllerMemory(cluster.leases, cluster.clock.instant())))
        .anyMatch(it -> it.cause().contains("too few tasks"));

    cluster.asg.terminate(first.instance().orElseThrow());
    cluster.run(Duration.ofMinutes(3));

    assertThat(node().id()).isNotEqualTo(first.id());
    assertPinAfterSomeMinutes(DataPin.to(node()));
  }

  @Nested
  class AUsersDatabase {
    @BeforeEach
    void createIt() {
      service = cluster.swarm.createService("db", 1, Map.of(), List.of(USERS));
      cluster.swarm.mountVolume(service);
      cluster.swarm.settle();
      cluster.clock.advance(Duration.ofSeconds(1));
    }

    private List<String> alarms(String topic) {
      return Alarms.raised(new ControllerMemory(cluster.leases, cluster.clock.instant())).stream()
          .filter(it -> it.topic().equals(topic))
          .map(Alarms.Alarm::cause)
          .toList();
    }

    @Test
    void waitsAlsoWhenItsNodeIsGone() {
      Node home = node();
      assertPinAfterSomeMinutes(DataPin.to(home));

      cluster.asg.terminate(home.instance().orElseThrow());
      cluster.run(Duration.ofMinutes(20));

      assertPinAfterSomeMinutes(DataPin.to(home));
      assertThat(cluster.swarm.serving(service)).isZero();
      assertThat(alarms(LostNodeAlarm.TOPIC)).singleElement().asString().contains("kept disk vol-");
    }

    @Test
    void isNotRestartedForAPinButRaisesAnAlarm() {
      cluster.swarm.renewRegistryLogin(
          cluster.swarm.service(service), LifecycleTestCluster.REGISTRY_LOGIN);
      String task = task().id();

      cluster.run(Duration.ofMinutes(35));

      assertThat(task().id()).isEqualTo(task);
      assertThat(cluster.swarm.service(service).constraints()).containsExactly(USERS);
      assertThat(alarms(DataAlarms.UNPINNED))
          .singleElement()
          .asString()
          .contains("--constraint-add " + DataPin.to(node()).constraint());
    }

    @Test
    void withAConstraintOfItsUserRaisesTheAlarmForALostNodeToo() {
      Node home = node();
      String own = "node.id == " + home.id();
      cluster.swarm.edit(service, it -> it.constraints(List.of(own)));

      cluster.asg.terminate(home.instance().orElseThrow());
      cluster.run(Duration.ofMinutes(20));

      assertThat(alarms(LostNodeAlarm.TOPIC))
          .singleElement()
          .asString()
          .endsWith("--constraint-rm '" + own + "' db");
    }

    @Test
    void getsItsPinBeforeItsNodeIsDrained() {
      cluster.swarm.renewRegistryLogin(
          cluster.swarm.service(service), LifecycleTestCluster.REGISTRY_LOGIN);
      Node home = node();

      cluster.asg.terminate(home.instance().orElseThrow());

      assertPinAfterSomeMinutes(DataPin.to(home));
      assertThat(cluster.swarm.serving(service)).isZero();
    }

    @Test
    void thatDockerStartsElsewhereRaisesAnAlarmWithItsFormerNode() {
      Node home = node();
      assertPinAfterSomeMinutes(DataPin.to(home));
      assertThat(alarms(DataAlarms.LEFT_BEHIND)).isEmpty();

      cluster.swarm.edit(service, it -> it.constraints(List.of(USERS, "node.id!=" + home.id())));
      cluster.run(Duration.ofMinutes(3));

      assertThat(node().id()).isNotEqualTo(home.id());
      assertThat(alarms(DataAlarms.LEFT_BEHIND))
          .singleElement()
          .asString()
          .contains("has left the volume db_data on " + home.name())
          .contains("--constraint-rm '" + DataPin.to(node()).constraint() + "'");
    }

    @Test
    void getsNoSecondWriterFromDockersScaleCommand() {
      Node home = node();
      assertPinAfterSomeMinutes(DataPin.to(home));

      cluster.swarm.scale(service, 2);
      cluster.swarm.settle();

      assertThat(cluster.swarm.serving(service)).isEqualTo(1);
      assertPinAfterSomeMinutes(DataPin.NONE);
      assertThat(cluster.swarm.serving(service)).isEqualTo(2);

      cluster.swarm.scale(service, 3);
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.swarm.serving(service)).as("on two workers").isEqualTo(2);
    }

    @Test
    void thatMayScaleGetsNoPin() {
      cluster.swarm.edit(service, it -> it.labels(Map.of("apiarist.scaleMax", "3")));

      assertThat(DataPin.isNeededBy(cluster.swarm.service(service))).isFalse();
    }
  }
}
