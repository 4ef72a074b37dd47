package dev.apiarist.controller.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.StoredPrice;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One t4g.medium costs $24.53 a month, and leaves $5.47 of its group's ceiling. */
class CreditAlarmTest {
  private static final String TYPE = "t4g.medium";

  private final TestWebhook cluster = TestWebhook.standard();
  private final ClusterClients clients;
  private final NodeId node = new NodeId("burstable");

  CreditAlarmTest() {
    GroupName web = TestWebhook.name("web");
    String instance = cluster.asg.view(web).members().getFirst().instance().value();
    cluster.node(
        node.value(),
        it ->
            it.engineLabels = Map.of(LabelKeys.INSTANCE_TYPE, TYPE, LabelKeys.INSTANCE, instance));
    cluster.asg.setInstanceTypes(web, List.of(TYPE));
    cluster.asg.setTags(web, Map.of(CostCeiling.TAG, "30"));
    clients = cluster.clients();
    clients.memory().put(StoredPrice.KIND, TYPE, new StoredPrice(0.0336, clients.now()));
  }

  private void use(double cpus, int hours) {
    Resources current = new Resources(Math.round(cpus * 1e9), 0);
    Map<NodeId, Usage.NodeUse> nodes =
        Map.of(node, new Usage.NodeUse(current, Optional.empty(), Optional.empty()));
    for (int minute = 0; minute < hours * 60; minute++) {
      cluster.clock.advance(Duration.ofMinutes(1));
      ClusterState state = new ClusterState(clients, new HashMap<>(), true);
      state.usage(
          new Usage(
              false, nodes, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Usage.Curves.NONE));
      new CreditAlarm(clients.journals(), cluster.clock).check(state);
    }
  }

  private List<Decision.Outcome> alarms() {
    return cluster.journal.decisions(DecisionKind.ALARM).stream().map(Decision::outcome).toList();
  }

  @Test
  void comesAfterAWeekAboveTheCeilingAndEndsWithinDays() {
    use(1.6, 7 * 24 - 1);
    assertThat(alarms()).isEmpty();

    use(1.6, 2);
    assertThat(alarms()).containsExactly(Decision.Outcome.FAILED);

    use(1.6, 2 * 24);
    assertThat(alarms()).doesNotContain(Decision.Outcome.DONE);

    use(0.1, 3 * 24);
    assertThat(alarms()).endsWith(Decision.Outcome.DONE);
  }

  @Test
  void quietNightsPayForBusyDays() {
    for (int day = 0; day < 8; day++) {
      use(1, 10);
      use(0.1, 14);
    }

    assertThat(alarms()).isEmpty();
  }
}
