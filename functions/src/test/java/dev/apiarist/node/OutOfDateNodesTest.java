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

  private String reason(int script) {
    swarm.init(new InstanceId("i-000000000000001a1"), "10.0.0.1", Map.of());
    var labels = Map.of(LabelKeys.NODE_SCRIPT, "" + script, LabelKeys.USAGE, "true");
    swarm.changeNode(
        swarm.join(INSTANCE, "10.0.0.2", Node.Role.WORKER, labels),
        NodeChange.labels(Map.of(LabelKeys.INSTANCE, INSTANCE.value())));
    List<Node> nodes = swarm.nodes();
    return OutOfDateNodes.of(List.of(), nodes, true).outdatedScripts().getOrDefault(INSTANCE, "");
  }

  @Test
  void aScriptFromBeforeTheLastReleaseIsOutOfDate() {
    assertThat(reason(3)).contains("the node script is too old");
  }

  @Test
  void theScriptOfTheLastReleaseIsUpToDate() {
    assertThat(reason(4)).isEmpty();
  }

  @Test
  void theScriptOfALaterVersionIsUpToDate() {
    assertThat(reason(OutOfDateNodes.SCRIPT_VERSION + 1)).isEmpty();
  }
}
