package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.data.DataNote;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A run with a local volume has ended before any pass has seen it. */
class RunDataTest {
  private static final ServiceId JOB = new ServiceId("dump");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(2);
  private final InstanceId host;

  RunDataTest() {
    cluster.swarm.put(
        new ServiceDraft(JOB, "dump")
            .replicas(0)
            .localVolumes()
            .restarts(Service.RestartPolicy.NEVER)
            .labels(Map.of("apiarist.cron", "@yearly"))
            .service());
    cluster.swarm.scale(JOB, 1);
    cluster.swarm.settle();
    host =
        cluster
            .swarm
            .tasksOf(JOB)
            .getFirst()
            .node()
            .map(cluster.swarm::node)
            .flatMap(Node::instance)
            .orElseThrow();
    cluster.swarm.complete(JOB);
    cluster.swarm.settle();
  }

  @TestFactory
  List<DynamicTest> isNotedWhereverTheControllerIsKilled() {
    return Interruptions.testEach(play(Interruptions.NEVER), call -> new RunDataTest().play(call));
  }

  @Test
  void isNotedAlthoughTheFirstWritesFail() {
    cluster.swarm.failNextNodeChanges(2);

    assertIsNotedAndDeleted();
  }

  @Test
  void isNotedWhenItsNodeIsReadyAgain() {
    cluster.swarm.state(cluster.node(host).id(), Node.State.UNKNOWN);
    cluster.pass();
    cluster.swarm.settle();
    cluster.swarm.state(cluster.node(host).id(), Node.State.READY);

    assertIsNotedAndDeleted();
  }

  @Test
  void pinsTheJobWithoutRepeatingTheRun() {
    cluster.run(Duration.ofMinutes(3));

    assertThat(DataPin.of(cluster.swarm.service(JOB))).contains(DataPin.to(cluster.node(host)));
    assertThat(cluster.swarm.tasksOf(JOB)).isEmpty();
  }

  @Test
  void pinsAJobThatIsDueEachMinuteBeforeItsNextRun() {
    cluster.swarm.edit(JOB, it -> it.labels(Map.of("apiarist.cron", "* * * * *")));

    cluster.run(Duration.ofMinutes(2));

    assertThat(DataPin.of(cluster.swarm.service(JOB))).contains(DataPin.to(cluster.node(host)));
    assertThat(cluster.swarm.serving(JOB)).isEqualTo(1);
  }

  @Test
  void asksTheUserToChooseBetweenTwoCopies() {
    DataNote note = new DataNote("dump_data", "dump", 1, Optional.empty());
    Map<String, String> label =
        Map.of(LabelKeys.DATA, DataNote.labelValue(List.of(note)).orElseThrow());
    workers.forEach(
        it -> cluster.swarm.changeNode(cluster.node(it).id(), NodeChange.labels(label)));

    cluster.run(Duration.ofMinutes(33));

    assertThat(DataPin.of(cluster.swarm.service(JOB))).isEmpty();
    assertThat(Alarms.raised(new ControllerMemory(cluster.leases, cluster.clock.instant())))
        .anyMatch(it -> it.cause().contains("its runs have left different files"));
  }

  @Test
  void keepsItsNodeFromARequest() {
    GroupScaleDown.Result removal = cluster.shrink(2);

    assertThat(removal.leaving()).hasSize(1).doesNotContain(host);
    assertThat(removal.shortfall().orElseThrow()).contains("dump ran on it");
  }

  private List<String> play(int killBefore) {
    cluster.interruptions.killBeforeCall(killBefore);
    cluster.pass();
    List<String> calls = List.copyOf(cluster.interruptions.calls());
    assertIsNotedAndDeleted();
    return calls;
  }

  private void assertIsNotedAndDeleted() {
    cluster.run(Duration.ofSeconds(20));

    assertThat(cluster.swarm.tasksOf(JOB)).isEmpty();
    assertThat(DataNote.read(cluster.node(host), cluster.swarm.services()))
        .extracting(DataNote::service)
        .containsExactly(JOB.value());
  }
}
