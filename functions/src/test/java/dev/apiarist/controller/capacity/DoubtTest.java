package dev.apiarist.controller.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.controller.CapacityTestCluster;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotPolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DoubtTest {
  private final CapacityTestCluster cluster = new CapacityTestCluster();

  DoubtTest() {
    cluster.launchGroup("web", 1, 5).capacity("web", 2);
    cluster.launchInstances();
    cluster.pass();
    cluster.clock.advance(Duration.ofHours(2));
    cluster.pass();
  }

  private CapacityPlan plan() {
    return cluster.observer().observe(cluster.swarm).plan();
  }

  @Test
  void thePlanSaysWhyNodesStayAfterAnOutage() {
    assertThat(plan().scaleDown()).isEmpty();
    assertThat(plan().rejections())
        .singleElement()
        .extracting(CapacityPlan.Rejection::why)
        .asString()
        .contains("it keeps its nodes until a new one works", "the controller could not work");
  }

  @Test
  void endsAfterTwelveHours() {
    for (int hour = 1; hour <= 12; hour++) {
      assertThat(plan().scaleDown()).isEmpty();
      cluster.clock.advance(Duration.ofMinutes(61));
      cluster.pass();
    }

    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void aRequestStillRemovesANode() {
    requestFewerNodes(false);

    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void anAlarmRemovesNoNode() {
    assertThat(requestFewerNodes(true).shortfall())
        .get()
        .asString()
        .contains("it keeps its nodes until a new one works");
    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  private GroupScaleDown.Result requestFewerNodes(boolean isAlarm) {
    GroupScaleDown request = new GroupScaleDown(cluster.clients(), cluster.observer());
    return cluster
        .clients()
        .capacity()
        .request(
            "web",
            true,
            locked -> request.removeWorkers(locked, 1, isAlarm ? Requester.ALARM : Requester.CALL))
        .orElseThrow();
  }

  @Test
  void aSavedSnapshotKeepsIt() {
    ClusterSnapshot snapshot = cluster.observer().observe(cluster.swarm).snapshot();
    String policy = new SnapshotPolicy(snapshot.capacity(), snapshot.restrictions()).json();

    assertThat(new TestCluster().policy(policy).snapshot().restrictions().cautions())
        .containsKey("web")
        .isEqualTo(snapshot.restrictions().cautions());
  }
}
