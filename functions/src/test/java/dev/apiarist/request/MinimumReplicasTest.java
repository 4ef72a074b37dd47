package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinimumReplicasTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Test
  void leavesAHeldServiceBelowItsMinimum() {
    Map<String, String> labels = Map.of("apiarist.scaleMin", "3", "apiarist.autoscale", "false");
    cluster.swarm.createService("web", 1, labels, List.of());

    raise();

    assertThat(cluster.swarm.service("web").replicas()).hasValue(1);
  }

  @ParameterizedTest(name = "{0} replicas with {1}={2} become {3}")
  @CsvSource({
    "1, apiarist.scaleMin, 3, 3",
    "2, com.df.scaleMin, 3, 3",
    "4, apiarist.scaleMin, 3, 4",
    "0, apiarist.scaleMin, 3, 0",
    "1, apiarist.scaleMax, 3, 1",
    "1, apiarist.scaleMin, many, 1",
    "1, apiarist.scaleMin, 6, 1",
  })
  void raisesAServiceToItsOwnMinimum(int replicas, String label, String value, int expected) {
    cluster.swarm.createService("web", replicas, Map.of(label, value), List.of());

    raise();
    raise();

    assertThat(cluster.swarm.service("web").replicas()).hasValue(expected);
    assertThat(cluster.journal.decisions(DecisionKind.SCALE_SERVICE))
        .extracting(Decision::reason)
        .isEqualTo(
            replicas == expected
                ? List.of()
                : List.of(
                    "it is scaled from %d to %d replicas, the minimum in its labels"
                        .formatted(replicas, expected)));
  }

  @Test
  void saysWhyItWaitsWhileTheManagersAreOlderThanTheSwarm() {
    cluster.swarm.newEngines("29.3.0");
    cluster.swarm.join("old", "10.0.9.9", Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of());
    cluster.swarm.createService("web", 1, Map.of("apiarist.scaleMin", "3"), List.of());

    raise();
    raise();

    assertThat(cluster.swarm.service("web").replicas()).hasValue(1);
    assertThat(cluster.journal.decisions(DecisionKind.SCALE_SERVICE))
        .extracting(Decision::reason)
        .singleElement()
        .asString()
        .contains("it stays below the minimum", "would drop settings");
  }

  @Test
  void addsNoReplicaThatWouldShareABlockVolume() {
    ServiceId db =
        cluster.swarm.createService("db", 1, Map.of("apiarist.scaleMin", "3"), List.of());
    BlockVolumes.Mount data = new BlockVolumes.Mount("eu-west-1a", "data", Map.of());
    cluster.swarm.change(db, it -> it.template(TaskTemplates.withVolumes(data)));

    raise();

    assertThat(cluster.swarm.service(db).replicas()).hasValue(1);
    assertThat(
            ScalingPolicy.ServiceDefaults.STANDARD.labelsOf(cluster.swarm.service(db)).problems())
        .singleElement()
        .asString()
        .startsWith("its label apiarist.scaleMin counts as 1, because its block volume data");
  }

  @Test
  void waitsForTheEndOfAnUpdate() {
    ServiceId web =
        cluster.swarm.createService("web", 1, Map.of("apiarist.scaleMin", "3"), List.of());
    cluster.swarm.setUpdateStatus(web, Service.UpdateStatus.PAUSED);
    raise();
    assertThat(cluster.swarm.service("web").replicas()).hasValue(1);

    cluster.swarm.setUpdateStatus(web, Service.UpdateStatus.COMPLETED);
    raise();

    assertThat(cluster.swarm.service("web").replicas()).hasValue(3);
  }

  private void raise() {
    new MinimumReplicas(cluster.cluster(), ScalingPolicy.ServiceDefaults.STANDARD)
        .raise(
            new ClusterState(cluster.cluster(), new HashMap<>(), true),
            (subject, step) -> step.run());
  }
}
