package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Group;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.pass.Quorum;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new cluster has one manager, and the second one fails to launch. */
class ManagerWithdrawalTest {
  private final LifecycleTestCluster cluster = new LifecycleTestCluster();
  private final List<InstanceId> managers = cluster.asg.tick();
  private final InstanceId second = managers.get(1);

  @BeforeEach
  void bootOnlyTheFirstManager() {
    cluster.neverBoot.addAll(managers.subList(1, 3));
    cluster.run(Duration.ofMinutes(2));
    cluster.nothingBoots = true;
  }

  @Test
  void aManagerThatHasJoinedIsDemotedBeforeItIsSwitchedOff() {
    cluster.boot(second);
    cluster.bootstrapFails(second, "the managers did not confirm it");
    Quorum before = Quorum.of(cluster.swarm.nodes());
    for (int i = 0; i < 60 && cluster.state(second).equals("Pending:Wait"); i++) {
      before = Quorum.of(cluster.swarm.nodes());
      cluster.step();
    }

    assertThat(cluster.state(second)).isNotEqualTo("Pending:Wait");
    assertThat(before).isEqualTo(new Quorum(1, 1));
  }

  @Test
  void aManagerThatJoinsAtTheTimeoutGoesIntoService() {
    cluster.run(Duration.ofMinutes(9));
    cluster.boot(second);
    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.state(second)).isEqualTo("InService");
  }

  @Test
  void aManagerGetsNoTokenAfterTheTimeout() {
    cluster.run(Duration.ofMinutes(9));
    cluster.nothingBoots = false;
    cluster.neverBoot.remove(second);
    cluster.run(Duration.ofSeconds(30));

    assertThat(cluster.state(second)).isEqualTo("Pending:Wait");
    assertThat(cluster.swarm.nodesOf(second)).isEmpty();

    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.state(second)).isEqualTo("gone");
  }

  @Test
  void aManagerStaysWhileTheQuorumNeedsIt() {
    NodeId third = cluster.boot(managers.get(2));
    cluster.run(Duration.ofMinutes(1));
    cluster.boot(second);
    cluster.bootstrapFails(second, "the managers did not confirm it");
    cluster.swarm.kill(third);
    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.asg.view(cluster.managers).member(second))
        .map(Group.Member::isLaunching)
        .contains(true);
    assertThat(cluster.swarm.nodesOf(second))
        .extracting(Node::role)
        .containsOnly(Node.Role.MANAGER);
    assertThat(cluster.inProgress.get(second.value())).contains("the quorum needs it");
  }
}
