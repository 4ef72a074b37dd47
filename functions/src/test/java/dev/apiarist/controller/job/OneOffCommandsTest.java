package dev.apiarist.controller.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the controller does with the services of {@code ./apiarist run}. */
class OneOffCommandsTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private String until;
  private ServiceId run;

  @BeforeEach
  void startACommand() {
    cluster.workers(1);
    until = cluster.clock.instant().plus(Duration.ofHours(1)).toString();
    run = withoutRestarts("web-run-1", Map.of(LabelKeys.RUN_UNTIL, until));
  }

  @Test
  void stopsACommandOnlyAtItsTimeLimit() {
    cluster.clock.advance(Duration.ofMinutes(58));
    cluster.nextMinute();
    assertThat(cluster.swarm.serving(run)).isOne();

    cluster.nextMinute();
    cluster.nextMinute();

    assertThat(cluster.swarm.services()).isEmpty();
    assertThat(cluster.journal.decisions(DecisionKind.JOB))
        .extracting(Decision::outcome)
        .containsExactly(Decision.Outcome.FAILED);
  }

  @Test
  void keepsOtherServicesWithTheLabelAndReportsThem() {
    cluster.swarm.createService("server", 1, Map.of(LabelKeys.RUN_UNTIL, until), List.of());
    withoutRestarts("malformed", Map.of(LabelKeys.RUN_UNTIL, "0"));
    withoutRestarts(
        "shop_seed", Map.of(LabelKeys.RUN_UNTIL, until, StackDeployment.NAMESPACE, "shop"));

    cluster.clock.advance(Duration.ofHours(1));
    cluster.nextMinute();

    assertThat(cluster.swarm.services())
        .extracting(Service::name)
        .containsExactlyInAnyOrder("server", "malformed", "shop_seed");
    assertThat(cluster.journal.decisions())
        .filteredOn(it -> it.reason().contains("apiarist.runUntil has no effect"))
        .hasSize(3);
  }

  @Test
  void renewsNoLoginOfARejectedCommand() {
    cluster.swarm.change(
        run, it -> it.image(LifecycleTestCluster.REGISTRY_LOGIN.registry() + "/web:1"));
    cluster.swarm.reject(run, "No such image: web:1", cluster.clock.instant());

    cluster.nextMinute();

    assertThat(cluster.swarm.renewedLogins()).isEmpty();
  }

  @Test
  void startsNoSecondTask() {
    assertThatThrownBy(
            () -> cluster.swarm.beginSurge(cluster.swarm.service(run), 1, cluster.clock.instant()))
        .hasMessageContaining("would repeat its command");
  }

  @Test
  void publishesNoMetricsOfIt() {
    withoutRestarts("seed", Map.of());

    cluster.nextMinute();

    assertThat(cluster.metrics)
        .anyMatch(it -> it.contains("seed"))
        .noneMatch(it -> it.contains("web-run-1"));
  }

  private ServiceId withoutRestarts(String name, Map<String, String> labels) {
    ServiceId id = cluster.swarm.createService(name, 1, labels, List.of());
    cluster.swarm.change(id, it -> it.restarts(Service.RestartPolicy.NEVER));
    cluster.swarm.settle();
    return id;
  }
}
