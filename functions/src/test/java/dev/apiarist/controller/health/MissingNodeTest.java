package dev.apiarist.controller.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.node.MissingNodes;
import dev.apiarist.store.Alarms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MissingNodeTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Test
  void raisesAnAlarmAndKeepsItsInstance() {
    InstanceId unknown = cluster.oldWorkers(2).getFirst();
    cluster.swarm.removeNode(cluster.node(unknown).id(), true);
    cluster.step();

    cluster.shrink(1);
    cluster.run(Duration.ofMinutes(30));

    assertThat(cluster.state(unknown)).isEqualTo("InService");
    assertThat(Alarms.raised(cluster.clients().memory()))
        .map(it -> it.topic() + " " + it.subject().name())
        .containsExactly("no-node " + unknown);
  }

  @Test
  void aWorkerThatARestoredSwarmLacksIsReplacedAndKeepsItsDisk() {
    List<InstanceId> workers = cluster.workers(2);
    restoreWithout(workers.getFirst());

    cluster.run(Duration.ofMinutes(10));

    assertThat(cluster.state(workers.getFirst())).isEqualTo("gone");
    assertThat(cluster.disks.detached()).containsExactly(FakeNodeDisks.idOf(workers.getFirst()));
    assertThat(cluster.state(workers.getLast())).isEqualTo("InService");
    assertThat(cluster.asg.view(cluster.web).members()).hasSize(2);
  }

  @Test
  void suchAWorkerStaysWhileItsDiskCannotBeKept() {
    InstanceId worker = cluster.workers(1).getFirst();
    cluster.disks.setFailure(Optional.of(ErrorCode.ACCESS_DENIED));
    restoreWithout(worker);

    cluster.run(Duration.ofMinutes(10));

    assertThat(cluster.state(worker)).isEqualTo("InService");
  }

  private void restoreWithout(InstanceId worker) {
    cluster.swarm.removeNode(cluster.node(worker).id(), true);
    new MissingNodes(cluster.clients().memory()).noteAll(cluster.asg.view(), cluster.swarm.nodes());
  }

  @Test
  void aWorkerThatReturnsLateIsNoLongerAbsent() {
    List<InstanceId> workers = cluster.oldWorkers(2);
    workers.forEach(it -> new AbsentWorkers(cluster.clients().memory()).add(it, List.of()));
    cluster.swarm.kill(cluster.node(workers.getFirst()).id());

    cluster.run(Duration.ofSeconds(90));

    assertThat(workers)
        .filteredOn(new AbsentWorkers(cluster.clients().memory())::contains)
        .containsExactly(workers.getFirst());
  }
}
