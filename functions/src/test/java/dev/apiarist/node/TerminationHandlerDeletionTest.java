package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Deletes the groups of a cluster, as CloudFormation does. The deletion fails when a group is not
 * empty in time. AWS does not document the time limit; an hour has been observed.
 */
@Tag("simulation")
class TerminationHandlerDeletionTest {
  private static final Duration TIME_LIMIT = Duration.ofMinutes(30);

  private final LifecycleTestCluster cluster = new LifecycleTestCluster();

  @ParameterizedTest(name = "the controller runs {0} s after the deletion started")
  @ValueSource(ints = {0, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55})
  void drainsTheWorkersAndTerminatesEveryInstance(int controller) {
    cluster.runUntilIdle();
    List<InstanceId> workers = cluster.workers(2);
    cluster.swarm.createService("web", 4, Map.of(), List.of());
    cluster.swarm.settle();
    cluster.run(Duration.ofMinutes(2));

    delete(cluster.web, controller);
    assertThat(workers)
        .allSatisfy(
            worker ->
                cluster
                    .journal
                    .assertDecisions(
                        DecisionKind.LEAVE, Subject.of(worker), Decision.Outcome.FORCED)
                    .isEmpty());
    delete(cluster.managers, controller);
  }

  @Test
  void terminatesEveryInstanceWhileNoManagerAnswers() {
    cluster.runUntilIdle();
    cluster.workers(1);
    cluster.swarm.setUnresponsive(true);

    delete(cluster.web, 0);
    delete(cluster.managers, 0);
  }

  @Test
  void terminatesRetainedAndStandbyInstances() {
    cluster.runUntilIdle();
    List<InstanceId> managers = instances(cluster.managers);
    cluster.asg.enterStandby(managers.get(0));
    cluster.asg.terminate(managers.get(1), false);
    cluster.controllerIsDown = true;
    cluster.run(Duration.ofMinutes(6));
    cluster.controllerIsDown = false;
    assertThat(cluster.state(managers.get(1))).isEqualTo("Terminating:Retained");

    delete(cluster.managers, 0);
  }

  /** The swarm existed before the cluster, and lives on. */
  @ParameterizedTest(name = "{0} other managers, {1} of them unreachable, {2} more passes a step")
  @CsvSource({"1, 0, 0", "3, 0, 0", "3, 0, 3", "3, 1, 0", "3, 1, 3"})
  void neverCostsOtherManagersTheirQuorum(int others, int unreachable, int passes) {
    List<NodeId> other = new ArrayList<>();
    for (int i = 1; i <= others; i++) {
      String name = "10.9.0." + i;
      other.add(
          cluster.swarm.join(name, name, Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of()));
    }
    cluster.swarm.changeLeader(other.getFirst());
    other.forEach(cluster.swarm::revive);
    cluster.runUntilIdle();
    other.subList(0, unreachable).forEach(cluster.swarm::kill);
    cluster.run(Duration.ofMinutes(2));

    cluster.asg.delete(cluster.managers);
    List<InstanceId> own = instances(cluster.managers);
    runWhileDeleting(own, passes);

    assertThat(Quorum.of(cluster.swarm.nodes()).hasQuorum()).isTrue();
    assertThat(instances(cluster.managers)).hasSize(unreachable == 0 ? 0 : own.size());

    other.forEach(cluster.swarm::revive);
    runWhileDeleting(own, passes);

    assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(others, others));
    assertThat(instances(cluster.managers)).isEmpty();
  }

  private void runWhileDeleting(List<InstanceId> instances, int passes) {
    for (int second = 0; second < TIME_LIMIT.toSeconds(); second += 5) {
      for (int pass = 0; pass < passes; pass++) {
        cluster.pass();
      }
      cluster.step();
      instances.stream()
          .filter(it -> cluster.instances.get(it).isTerminating())
          .forEach(this::stopEngine);
    }
  }

  private void delete(GroupName group, int controller) {
    cluster.asg.delete(group);
    List<InstanceId> instances = instances(group);
    for (int second = 0; second < TIME_LIMIT.toSeconds(); second += 5) {
      if (second % 60 == controller) {
        cluster.pass();
      }
      cluster.step();
      instances.stream()
          .filter(it -> cluster.instances.get(it).isTerminating())
          .forEach(this::stopEngine);
    }
    assertThat(instances(group)).isEmpty();
  }

  private void stopEngine(InstanceId instance) {
    cluster.swarm.nodesOf(instance).stream().map(Node::id).forEach(cluster.swarm::kill);
  }

  private List<InstanceId> instances(GroupName group) {
    return cluster.asg.view(group).members().stream().map(Group.Member::instance).toList();
  }
}
