package dev.apiarist.status;

import static dev.apiarist.fake.TestCluster.machine;
import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The only node of the group cheap is a Spot instance. */
class SpotOnlyServicesTest {
  private final TestCluster cluster = new TestCluster();

  SpotOnlyServicesTest() {
    cluster.nodes("s").labelled("s", LabelKeys.PURCHASE, "spot").group("cheap", 1, 9, "s");
    cluster.service("web", 1, 1).global("agent", reserving(0, 0));
  }

  private List<String> found() {
    ClusterSnapshot snapshot = cluster.snapshot();
    return SpotOnlyServices.find(snapshot.swarm(), snapshot.groups());
  }

  @Test
  void theStatusNamesThemWithoutAProblem() {
    TestCluster whole = TestWebhook.standard().labelled("s", LabelKeys.PURCHASE, "spot");
    whole.service("web", 0, 0, "node.labels.apiarist.purchase==spot").running("web", "s");
    ClusterStatus status =
        ClusterStatus.read(
            whole.clients(),
            new ClusterObserver(whole.clients(), CapacitySettings.DEFAULT, TestCluster.LABELS),
            List.of());

    Object report = new StatusReport("test", "", List.of()).write(status, whole.clock.instant());

    assertThat(Json.listAt(report, "spotOnly")).containsExactly("web");
    assertThat(status.problems()).noneMatch(it -> it.subject().equals("web"));
  }

  @Test
  void anOnDemandNodeHelpsOnlyServicesThatMayRunOnIt() {
    cluster.nodes("o").labelled("o", LabelKeys.PURCHASE, "on-demand");
    cluster.service("batch", 0, 0, "node.labels.apiarist.purchase==spot");
    cluster.service("nowhere", 0, 0, "node.labels.ssd==yes");

    assertThat(found()).containsExactly("batch");
  }

  @Test
  void anEmptyGroupHelpsIfItMayGrowAndItsNodesAreLargeEnough() {
    cluster.group("closed", 0, 0).group("tiny", 0, 9, Optional.of(machine(0.5, 4)));
    assertThat(found()).containsExactly("web");

    cluster.group("fallback", 0, 9);
    assertThat(found()).isEmpty();
  }
}
