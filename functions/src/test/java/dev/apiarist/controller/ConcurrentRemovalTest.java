package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.store.Decision.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What someone else removes during a pass is no fault. */
class ConcurrentRemovalTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Test
  void ofAServiceIsNotReported() {
    cluster.workers(1);
    ServiceId web =
        cluster.swarm.createService(
            "web",
            1,
            Map.of(
                "apiarist.schedule",
                "3 00:00-23:59 UTC",
                "apiarist.scaleMin",
                "1",
                "apiarist.scaleMax",
                "5"),
            List.of());
    cluster.swarm.settle();
    cluster.interruptions.before(
        "SwarmClient.changeReplicas", () -> cluster.swarm.removeService(web));

    cluster.nextMinute();

    assertThat(cluster.swarm.services()).isEmpty();
    assertThat(cluster.journal.decisions())
        .noneMatch(it -> it.outcome() == Outcome.FAILED || it.reason().contains("not found"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ofASpotInstanceExplainsARefusedTermination(boolean isTerminating) {
    InstanceId spot = cluster.workers(1).getFirst();
    new SpotInterruptionHandler(cluster.cluster()).recordWarnings(List.of(spot));
    cluster.interruptions.before(
        "AutoScalingGroups.terminate",
        () -> {
          if (isTerminating) {
            cluster.asg.terminate(spot);
          }
          cluster.asg.failTerminations(ErrorCode.REFUSED);
        });

    cluster.pass();

    assertThat(cluster.journal.decisions())
        .filteredOn(it -> it.outcome() == Outcome.FAILED)
        .hasSize(isTerminating ? 0 : 1);
  }

  @Test
  void ofASpotInstanceIsNotRepeatedWhileAutoScalingStillListsIt() {
    InstanceId spot = cluster.workers(1).getFirst();
    List<Group> earlier = cluster.asg.view();
    new SpotInterruptionHandler(cluster.cluster()).recordWarnings(List.of(spot));
    cluster.pass();
    cluster.asg.failTerminations(ErrorCode.BUSY);
    cluster.asg.lagOnce(earlier);
    cluster.asg.lagOnce(earlier);

    cluster.pass();

    assertThat(cluster.journal.decisions())
        .noneMatch(it -> it.outcome() == Outcome.FAILED)
        .filteredOn(it -> it.reason().contains("EC2 interrupts"))
        .hasSize(1);
  }
}
