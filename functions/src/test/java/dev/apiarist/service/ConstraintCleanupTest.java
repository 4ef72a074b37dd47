package dev.apiarist.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.controller.LifecycleTestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConstraintCleanupTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  ConstraintCleanupTest() {
    cluster.workers(2);
  }

  @Test
  void endsAnEvacuationOfAnEarlierVersion() {
    ServiceId web =
        cluster.swarm.createService(
            "web",
            4,
            Map.of("kept", "yes", EvacuationConstraints.LABEL, "gone 2 null"),
            List.of("node.role==worker", "node.id!=gone"));
    cluster.swarm.settle();
    List<Task> before = running();
    cluster.swarm.setUpdateStatus(web, Service.UpdateStatus.PAUSED);
    cluster.pass();
    assertThat(web().constraints()).hasSize(2);

    cluster.swarm.setUpdateStatus(web, Service.UpdateStatus.COMPLETED);
    cluster.pass();
    cluster.swarm.settle();

    assertThat(web().constraints()).containsExactly("node.role==worker");
    assertThat(web().labels()).containsExactly(Map.entry("kept", "yes"));
    assertThat(running()).isEqualTo(before);
  }

  @Test
  void removesTheConstraintForStuckTasksWhenTasksStartedWithoutIt() {
    ServiceId web = cluster.swarm.createService("web", 4, Map.of(), List.of());
    cluster.swarm.settle();
    List<Task> before = running();
    cluster.swarm.change(web, it -> it.constraints(List.of(EvacuationConstraints.EVERYWHERE)));
    cluster.swarm.renewRegistryLogin(web(), LifecycleTestCluster.REGISTRY_LOGIN);

    cluster.pass();
    cluster.swarm.settle();

    assertThat(web().constraints()).isEmpty();
    assertThat(running()).isEqualTo(before);
  }

  @Test
  void keepsTheConstraintForStuckTasksWhileItsRemovalMightRestartTasks() {
    cluster.swarm.createService("web", 4, Map.of(), List.of(EvacuationConstraints.EVERYWHERE));
    cluster.swarm.settle();
    cluster.clock.advance(Duration.ofSeconds(1));
    List<Task> before = running();
    cluster.swarm.renewRegistryLogin(web(), LifecycleTestCluster.REGISTRY_LOGIN);

    cluster.pass();
    cluster.swarm.settle();

    assertThat(web().constraints()).containsExactly(EvacuationConstraints.EVERYWHERE);
    assertThat(running()).isEqualTo(before);
  }

  @Test
  void keepsTheConstraintForStuckTasksWhileTheStackIsLocked() {
    ServiceId web =
        cluster.swarm.createService("web", 4, Map.of(StackDeployment.NAMESPACE, "shop"), List.of());
    cluster.swarm.settle();
    cluster.swarm.change(web, it -> it.constraints(List.of(EvacuationConstraints.EVERYWHERE)));
    cluster.swarm.settle();
    cluster.swarm.lockStack("shop", Instant.MAX);
    cluster.pass();
    assertThat(web().constraints()).containsExactly(EvacuationConstraints.EVERYWHERE);

    cluster.swarm.lockStack("shop", Instant.EPOCH);
    cluster.pass();

    assertThat(web().constraints()).isEmpty();
  }

  @Test
  void endsAnEvacuationAlthoughTheStackIsLocked() {
    cluster.swarm.createService(
        "web",
        4,
        Map.of(StackDeployment.NAMESPACE, "shop", EvacuationConstraints.LABEL, "gone 2 null"),
        List.of("node.id!=gone"));
    cluster.swarm.settle();
    cluster.swarm.lockStack("shop", Instant.MAX);

    cluster.pass();

    assertThat(web().constraints()).isEmpty();
  }

  private Service web() {
    return cluster.swarm.service("web");
  }

  private List<Task> running() {
    return cluster.swarm.tasks().stream().filter(Task::isRunning).toList();
  }
}
