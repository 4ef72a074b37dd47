package dev.apiarist.controller.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.MinimumReplicas;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group web has one node, and may have five. */
class UnmetNeedsTest {
  private static final GroupName WEB = TestWebhook.name("web");

  private final TestWebhook bench = TestWebhook.standard();
  private Consumer<ClusterState> earlierPhase = _ -> {};

  /** Returns the alarms after eleven minutes. There are none before. */
  private List<String> alarms() {
    for (int minute = 0; minute <= 10; minute++) {
      assertThat(bench.journal.decisions(DecisionKind.ALARM)).isEmpty();
      ClusterState state = new ClusterState(bench.clients, new HashMap<>(), true);
      earlierPhase.accept(state);
      new UnmetNeeds(bench.clients, state, bench.services).report();
      bench.clock.advance(Duration.ofMinutes(1));
    }
    return bench.journal.decisions(DecisionKind.ALARM).stream()
        .map(it -> it.subject().name() + ": " + it.reason())
        .toList();
  }

  private void alert(String target) {
    bench.post(
        target,
        """
        {"status": "firing", "groupLabels": {"scale": "up"}, "commonLabels": {"alertname": "busy"},
         "alerts": [{"status": "firing", "labels": {"alertname": "busy", "scale": "up"}}]}""");
  }

  private void pausedUpdate(String label, String value) {
    bench.service("app", Map.of(label, value));
    bench.swarm.setUpdateStatus(bench.swarm.service("app").id(), Service.UpdateStatus.PAUSED);
  }

  @Test
  void aGroupLacksInstances() {
    bench.asg.setDesiredCapacity(WEB, 3);

    assertThat(alarms()).containsExactly("web: Auto Scaling has launched 1 of its 3 instances");
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "1, 0"})
  void anAlertGetsNoNodeBelowTheMaximum(int max, int alarms) {
    bench.asg.resize(WEB, 0, max);
    bench.asg.suspend(WEB, "Launch");
    alert("/v1/scale-nodes?type=worker");

    assertThat(alarms()).hasSize(alarms).allMatch(it -> it.endsWith("Launch is suspended"));
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "1, 0"})
  void aGroupLacksItsHeadroomBelowTheMaximum(int max, int alarms) {
    bench.asg.resize(WEB, 0, max);
    earlierPhase = state -> state.obstacles().put(Subject.group("web"), "no node is large enough");

    assertThat(alarms()).hasSize(alarms).allMatch(it -> it.contains("for its headroom"));
  }

  @ParameterizedTest
  @CsvSource({"apiarist.scaleMax, 9, 1", "apiarist.scaleMax, 1, 0", "apiarist.autoscale, false, 0"})
  void anAlertGetsNoReplicaWithinTheUsersBounds(String label, String value, int alarms) {
    pausedUpdate(label, value);
    alert("/v1/scale-service?service=app");

    assertThat(alarms())
        .hasSize(alarms)
        .allMatch(it -> it.matches("app: alert .*, but .*paused.*"));
  }

  @Test
  void aServiceStaysBelowItsMinimum() {
    pausedUpdate("apiarist.scaleMin", "5");
    earlierPhase =
        state ->
            new MinimumReplicas(bench.clients, bench.services).raise(state, (_, it) -> it.run());

    assertThat(alarms()).singleElement().asString().contains("below the minimum", "paused");
  }
}
