package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.controller.load.ServiceAutoscaler;
import dev.apiarist.fake.Agent;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Four workers on two nodes have 20 minutes of grace, and are busy until the test ends their jobs.
 */
class FinishingTasksTest {
  private static final Map<String, String> BY_QUEUE =
      Map.of(
          "apiarist.queue",
          "jobs",
          "apiarist.queuePerTask",
          "1",
          "apiarist.scaleMin",
          "0",
          "apiarist.scaleMax",
          "9",
          "apiarist.scaleDownAfter",
          "0s");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> nodes = cluster.workers(2);
  private final ServiceId worker = cluster.swarm.createService("worker", 0, Map.of(), List.of());

  @Test
  void aStepDownWaitsUntilTheJobHasEnded() {
    start(BY_QUEUE);
    assertThat(replicasFor(3)).isEqualTo(3);

    assertThat(replicasFor(0)).isEqualTo(3);
    assertThat(
            ServiceAutoscaler.reasons(
                    cluster.swarm.services(), cluster.clients().memory(), cluster.clock.instant())
                .get(worker))
        .startsWith("it needs 0, but a task of worker is finishing its work");

    finishJobsAfterOneSignal();
    assertThat(cluster.swarm.serving(worker)).isZero();
  }

  @Test
  void aStepDownWaitsForOneGracePeriodAtMost() {
    start(BY_QUEUE);
    assertThat(replicasFor(3)).isEqualTo(3);

    cluster.clock.advance(Duration.ofMinutes(20));

    assertThat(replicasFor(0)).isZero();
  }

  @Test
  void aStepUpNeverWaitsAndNothingWaitsForTheTaskThatItHasDeleted() {
    start(BY_QUEUE);
    assertThat(replicasFor(2)).isEqualTo(2);

    assertThat(replicasFor(3)).isEqualTo(3);
    assertThat(replicasFor(0)).isZero();
    assertThat(cluster.swarm.stopSignals(worker)).containsOnlyOnce(2);
  }

  @Test
  void nothingWaitsForADrainedTaskThatHasASuccessor() {
    start(BY_QUEUE);
    cluster.swarm.changeNode(
        cluster.node(nodes.getFirst()).id(), NodeChange.availability(Node.Availability.DRAIN));

    assertThat(replicasFor(0)).isZero();
    finishJobsAfterOneSignal();
  }

  @Test
  void rebalancingWaits() {
    start(Map.of("apiarist.reschedule", "true"));
    request(3);

    InstanceId added = cluster.launch(1).getFirst();
    minutes(12);

    assertThat(cluster.swarm.surges()).isEmpty();
    finishJobsAfterOneSignal();
    assertThat(cluster.swarm.servingOn(cluster.node(added).id())).hasSize(1);
  }

  @Test
  void theEndOfASurgeWaits() {
    start(Map.of());
    cluster.swarm.beginSurge(
        cluster.swarm.service(worker), 1, cluster.clock.instant().plus(Surge.TIMEOUT));
    cluster.swarm.settle();

    request(2);
    minutes(7);

    finishJobsAfterOneSignal();
    assertThat(cluster.swarm.serving(worker)).isEqualTo(2);
  }

  @Test
  void aRemovalWaitsBeyondItsUsualTimeout() {
    start(Map.of());
    request(2);

    NodeId leaving = beginUpgrade();
    minutes(16);

    assertThat(Removal.of(cluster.swarm.node(leaving)).map(Removal::step))
        .hasValue(Removal.Step.PAUSE);
    assertThat(
            Activity.inProgress(cluster.swarm.nodes(), Optional.empty(), cluster.clock.instant()))
        .isEmpty();
    finishJobsAfterOneSignal();
    assertThat(cluster.swarm.nodes()).extracting(Node::id).doesNotContain(leaving);
  }

  @Test
  void anUnneededNodeLeavesAfterALongWait() {
    start(Map.of());
    request(2);
    NodeId leaving = beginScaleDown();
    minutes(16);
    assertThat(cluster.swarm.servingOn(leaving)).isNotEmpty();

    finishJobsAfterOneSignal();

    assertThat(cluster.journal.decisions())
        .extracting(Decision::reason)
        .filteredOn(it -> it.contains("comes back"))
        .isEmpty();
    assertThat(cluster.swarm.nodes()).extracting(Node::id).doesNotContain(leaving);
  }

  @Test
  void anUnneededNodeIsDrainedAfterOneGracePeriodAndKeptForItsJobs() {
    start(Map.of());
    request(6);
    request(5);
    NodeId leaving = beginScaleDown();
    minutes(15);

    request(2);
    minutes(8);

    assertThat(cluster.journal.decisions())
        .extracting(Decision::reason)
        .filteredOn(it -> it.contains("comes back"))
        .isEmpty();
    assertThat(cluster.swarm.node(leaving).availability()).isEqualTo(Node.Availability.DRAIN);
  }

  @Test
  void aRemovalWaitsForOneGracePeriodAtMost() {
    start(Map.of());
    request(3);
    NodeId leaving = beginUpgrade();
    minutes(15);

    request(2);
    minutes(8);

    assertThat(cluster.swarm.servingOn(leaving)).isEmpty();
  }

  @Test
  void aRemovalAlsoWaitsForAStepDownRightAfterItsWait() {
    start(Map.of());
    request(3);
    beginUpgrade();
    minutes(1);
    cluster.swarm.simulate(Agent.INSTANT, 1);
    cluster.swarm.settle();
    cluster.pass();

    keepBusy();
    request(2);
    minutes(2);

    assertThat(cluster.swarm.surges()).isEmpty();
  }

  @Test
  void aTerminatingNodeNeverWaits() {
    start(Map.of());
    request(2);

    cluster.asg.terminate(nodes.getFirst(), true);
    minutes(1);

    assertThat(cluster.swarm.surges()).containsExactly(worker);
  }

  private void start(Map<String, String> labels) {
    cluster.loads.set("jobs", 4);
    cluster.swarm.change(worker, it -> it.labels(labels).stopGracePeriod(Duration.ofMinutes(20)));
    keepBusy();
    request(4);
    minutes(2);
  }

  private void keepBusy() {
    cluster.swarm.simulate(
        (task, ticks) ->
            task.state() == Task.State.RUNNING
                ? Optional.empty()
                : Agent.INSTANT.advance(task, ticks),
        1);
  }

  private void request(int replicas) {
    cluster.swarm.changeReplicas("worker", _ -> OptionalInt.of(replicas));
    cluster.swarm.settle();
  }

  private NodeId beginUpgrade() {
    cluster.asg.setTemplateVersion(cluster.web, "2");
    new Upgrade.Request("1", 1, false, true, Map.of()).write(cluster.clients().memory());
    minutes(2);
    return cluster.swarm.nodes().stream().filter(Removal::isLeaving).findFirst().orElseThrow().id();
  }

  private int replicasFor(int jobs) {
    cluster.loads.set("jobs", jobs);
    minutes(3);
    return cluster.swarm.service(worker).replicas().orElseThrow();
  }

  private void finishJobsAfterOneSignal() {
    assertThat(cluster.swarm.stopSignals(worker)).containsOnly(1);
    cluster.swarm.simulate(Agent.INSTANT, 1);
    minutes(5);
  }

  private NodeId beginScaleDown() {
    Node node = cluster.node(nodes.getFirst());
    cluster.swarm.changeNode(
        node.id(),
        Removal.begin(node, Removal.Cause.UNNEEDED, cluster.clock.instant()).change(Map.of()));
    return node.id();
  }

  private void minutes(int count) {
    cluster.run(Duration.ofMinutes(count));
  }
}
