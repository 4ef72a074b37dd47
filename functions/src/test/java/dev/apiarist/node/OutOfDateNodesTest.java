package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.MutableClock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutOfDateNodesTest {
  private static final InstanceId INSTANCE = new InstanceId("i-000000000000002a1");

  private final FakeSwarm swarm = new FakeSwarm(new MutableClock());

  private String reason(Node.Role role, int script, boolean measuresUsage) {
    swarm.init(new InstanceId("i-000000000000001a1"), "10.0.0.1", Map.of());
    var labels = Map.of(LabelKeys.NODE_SCRIPT, "" + script, LabelKeys.USAGE, "true");
    swarm.changeNode(
        swarm.join(INSTANCE, "10.0.0.2", role, labels),
        NodeChange.labels(Map.of(LabelKeys.INSTANCE, INSTANCE.value())));
    List<Node> nodes = swarm.nodes();
    return OutOfDateNodes.of(nodes, measuresUsage).outdatedScripts().getOrDefault(INSTANCE, "");
  }

  @Test
  void aWorkerOfTheThirdScriptLacksTheWakeButNoProtection() {
    assertThat(reason(Node.Role.WORKER, 3, true))
        .contains("0.5 or 0.6", "wake the controller", "block volumes")
        .doesNotContain("gossip", "memory reserve");
  }

  @Test
  void withoutReportsOfUseNewNodesDoNotWakeTheControllerEither() {
    assertThat(reason(Node.Role.MANAGER, 3, false))
        .contains("gossip")
        .doesNotContain("wake", "block volumes");
  }

  @Test
  void theScriptOfALaterVersionIsUpToDate() {
    assertThat(reason(Node.Role.WORKER, OutOfDateNodes.SCRIPT_VERSION + 1, true)).isEmpty();
  }
}
