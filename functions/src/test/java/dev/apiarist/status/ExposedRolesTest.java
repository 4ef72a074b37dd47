package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.ClusterStatus.Problem;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExposedRolesTest {
  private static final ServiceRole CREATED =
      new ServiceRole("orders", Optional.empty(), List.of(), List.of());
  private static final ServiceRole OWN =
      new ServiceRole(
          "billing", Optional.of("arn:aws:iam::123456789012:role/billing"), List.of(), List.of());
  private static final ServiceRole OF_MANAGERS =
      new ServiceRole("tools", OWN.arn(), List.of(), List.of("managers"));

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Test
  void namesNodesWithTwoHopsOnlyInAGroupWithARole() {
    cluster.instances.setMetadataHops(2);
    Node worker = cluster.node(cluster.workers(1).getFirst());

    assertThat(problems(CREATED, OF_MANAGERS))
        .singleElement()
        .asString()
        .endsWith("still have metadataHops: 2 (" + worker.name() + ")");
    assertThat(problems(OF_MANAGERS)).isEmpty();
  }

  @Test
  void saysWhenTheHopsAreUnknown() {
    InstanceId worker = cluster.workers(1).getFirst();
    cluster.instances.disrupt(cluster.instances.get(worker).zone());

    assertThat(problems(CREATED)).singleElement().asString().contains("cannot be read");
    assertThat(problems()).isEmpty();
  }

  private List<String> problems(ServiceRole... roles) {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return ClusterStatus.read(cluster.cluster(), observer, List.of(roles)).problems().stream()
        .filter(it -> it.subject().equals("roles"))
        .map(Problem::what)
        .toList();
  }
}
