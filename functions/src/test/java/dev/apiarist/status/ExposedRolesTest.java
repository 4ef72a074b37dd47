package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.ClusterStatus.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  @Test
  void namesOldEndpointsOnlyInAGroupWithARoleOfTheUser() {
    List<Node> workers = cluster.workers(3).stream().map(cluster::node).toList();
    label(workers.get(0), Map.of(LabelKeys.ROLES, "true", LabelKeys.NODE_SCRIPT, "2"));
    label(workers.get(1), Map.of(LabelKeys.ROLES, "true"));
    label(workers.get(2), Map.of(LabelKeys.NODE_SCRIPT, "2"));

    assertThat(problems(OWN))
        .singleElement()
        .asString()
        .endsWith(
            "may keep serving a role's former ARN ("
                + cluster.swarm.node(workers.getFirst().id()).name()
                + ")");
    assertThat(problems(CREATED, OF_MANAGERS)).isEmpty();
  }

  private void label(Node node, Map<String, String> more) {
    Map<String, String> labels = new HashMap<>(node.engineLabels());
    labels.putAll(more);
    cluster.node(
        node.id().value(),
        it -> {
          it.engineLabels = labels;
          it.nodeLabels.putAll(node.nodeLabels());
        });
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
