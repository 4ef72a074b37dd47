package dev.apiarist.controller.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.controller.LifecycleTestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Like a repair, the removal of a manager terminates no node that is Down with many others. */
class UpgradeInOutageTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(3);
  private final Node manager =
      cluster.swarm.nodes().stream()
          .filter(it -> it.role() == Node.Role.MANAGER && !it.isLeader())
          .findFirst()
          .orElseThrow();

  private void askForFewerManagers() {
    cluster.asg.resize(cluster.managers, 1, 5);
    cluster.asg.setDesiredCapacity(cluster.managers, 1);
    cluster.run(Duration.ofMinutes(3));
  }

  @Test
  void removesASurplusManagerThatIsDownAlone() {
    cluster.swarm.kill(manager.id());

    askForFewerManagers();

    assertThat(cluster.asg.terminations())
        .first()
        .extracting("instance")
        .isEqualTo(manager.instance().orElseThrow());
  }

  @Test
  void waitsWhileOthersAreDownToo() {
    cluster.swarm.kill(manager.id());
    cluster.swarm.kill(cluster.node(workers.getFirst()).id());

    askForFewerManagers();
    assertThat(cluster.asg.terminations()).isEmpty();

    cluster.run(Duration.ofMinutes(65));
    assertThat(cluster.state(manager.instance().orElseThrow())).isEqualTo("gone");
  }
}
