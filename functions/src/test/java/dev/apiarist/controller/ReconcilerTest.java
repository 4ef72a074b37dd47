package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class InstanceInService {
    private final InstanceId instance = cluster.workers(1).getFirst();

    @Test
    void hasItsNodeRegisteredAndLabelled() {
      cluster.swarm.changeNode(
          cluster.node(instance).id(),
          new NodeChange(
              Optional.of(Node.Availability.PAUSE),
              Optional.empty(),
              Map.of(),
              cluster.node(instance).nodeLabels().keySet()));
      cluster.pass();

      assertThat(cluster.node(instance).nodeLabels())
          .containsEntry(LabelKeys.INSTANCE, instance.value())
          .containsEntry("docker.role", "web");
      assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.ACTIVE);
    }

    @Test
    void getsARemovedLabelBackButKeepsItsAvailability() {
      cluster.swarm.changeNode(
          cluster.node(instance).id(),
          new NodeChange(
              Optional.of(Node.Availability.PAUSE),
              Optional.empty(),
              Map.of(),
              Set.of("docker.role")));
      cluster.pass();

      assertThat(cluster.node(instance).nodeLabels()).containsEntry("docker.role", "web");
      assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.PAUSE);
    }

    @Test
    void isReportedOnceWithoutANode() {
      NodeId node = cluster.node(instance).id();
      cluster.swarm.kill(node);
      cluster.swarm.removeNode(node, true);
      cluster.run(Duration.ofMinutes(10));

      assertThat(cluster.controllerDecisions())
          .filteredOn(decision -> decision.subject().name().equals(instance.value()))
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("the swarm has no node for it");
    }
  }

  @Nested
  class GroupAboveItsDesiredCapacity {
    @Test
    void losesTheSelectedInstancesAndKeepsItsDesiredCapacity() {
      List<InstanceId> workers = cluster.oldWorkers(3);
      cluster.asg.setDesiredCapacity(cluster.web, 2);
      cluster.runUntilIdle();

      assertThat(cluster.asg.terminations())
          .singleElement()
          .satisfies(
              termination -> {
                assertThat(termination.decremented()).isFalse();
                assertThat(workers).contains(termination.instance());
              });
      cluster.runUntilIdle();
      cluster.pass();
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(2);
      assertThat(cluster.asg.view(cluster.web).members()).hasSize(2);
      assertThat(cluster.asg.terminations()).hasSize(1);
    }

    @Test
    void isUnchangedWhileAnInstanceMayBeAReplacement() {
      cluster.workers(3);
      cluster.asg.setDesiredCapacity(cluster.web, 2);
      cluster.run(Duration.ofMinutes(14));
      assertThat(cluster.asg.terminations()).isEmpty();

      cluster.run(Duration.ofMinutes(3));
      assertThat(cluster.asg.terminations()).hasSize(1);
    }

    @Test
    void isUnchangedDuringAnInstanceRefresh() {
      cluster.oldWorkers(2);
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.asg.setRefreshing(cluster.web, true);
      cluster.pass();

      assertThat(cluster.asg.terminations()).isEmpty();
    }
  }

  @Nested
  class SpotInstanceAtRisk {
    @Test
    void leavesOnceItsReplacementIsInService() {
      InstanceId atRisk = cluster.oldWorkers(3).getFirst();
      InstanceId replacement = cluster.asg.rebalance(atRisk);
      cluster.run(Duration.ofMinutes(5));

      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(cluster.state(replacement)).isEqualTo("InService");
      assertThat(cluster.state(atRisk)).isEqualTo("gone");
    }
  }

  @Nested
  class InstanceOnStandby {
    private final List<InstanceId> workers = cluster.workers(3);

    @Test
    void staysBesideItsReplacement() {
      cluster.asg.enterStandby(workers.getFirst());
      cluster.run(Duration.ofMinutes(12));

      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(cluster.state(workers.getFirst())).isEqualTo("Standby");
      assertThat(cluster.asg.view(cluster.web).members()).hasSize(4);
    }

    @Test
    void isNeverSelectedForScaleDown() {
      cluster.asg.enterStandby(workers.getFirst());
      cluster.asg.setDesiredCapacity(cluster.web, 2);
      GroupScaleDown.Result removal = cluster.shrink(2);

      assertThat(removal.leaving()).containsExactlyElementsOf(workers.subList(1, 3));
    }
  }

  @Nested
  class Maintenance {
    @Test
    void writesTheManagerListOnlyWhenItChanges() {
      cluster.pass();
      int writes = cluster.parameters.writes().size();
      cluster.pass();
      assertThat(cluster.parameters.writes()).hasSize(writes);

      InstanceId other = cluster.asg.view(cluster.managers).members().get(2).instance();
      cluster.swarm.changeLeader(cluster.node(other).id());
      cluster.pass();

      assertThat(cluster.parameters.writes()).hasSize(writes + 1);
      assertThat(cluster.parameters.get(List.of("managers")).get("managers"))
          .startsWith("[{\"instance\":\"" + other + "\"");
    }

    @Test
    void rotatesTheWorkerTokenOnceADay() {
      cluster.pass();
      cluster.pass();
      assertThat(cluster.swarm.rotations(Node.Role.WORKER)).isEqualTo(1);
      cluster.clock.advance(Duration.ofHours(25));
      cluster.pass();

      assertThat(cluster.swarm.rotations(Node.Role.WORKER)).isEqualTo(2);
    }

    @Test
    void rotatesTheManagerTokenOnlyAfterAManagerJoined() {
      cluster.nextMinute();
      assertThat(cluster.swarm.rotations(Node.Role.MANAGER)).isEqualTo(1);
      assertThat(cluster.journal.decisions(DecisionKind.JOIN_TOKEN))
          .extracting(Decision::reason)
          .allMatch(reason -> reason.startsWith("its join token is rotated: "));
      cluster.asg.resize(cluster.managers, 4, 4);
      cluster.asg.tick().forEach(cluster.neverBoot::add);
      cluster.nextMinute();
      assertThat(cluster.swarm.rotations(Node.Role.MANAGER)).isEqualTo(1);
      cluster.neverBoot.clear();
      cluster.runUntilIdle();
      cluster.nextMinute();
      cluster.nextMinute();

      assertThat(cluster.swarm.rotations(Node.Role.MANAGER)).isEqualTo(2);
      cluster.clock.advance(Duration.ofDays(100));
      cluster.nextMinute();
      assertThat(cluster.swarm.rotations(Node.Role.MANAGER)).isEqualTo(2);
    }
  }
}
