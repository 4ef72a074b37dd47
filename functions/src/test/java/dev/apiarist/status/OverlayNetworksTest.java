package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A swarm of three nodes. {@code RoutingMeshInKernelTest} compares the count with a real one. */
class OverlayNetworksTest {
  private static final String BACK = "{\"Subnet\": \"10.0.1.0/28\"}";

  private final TestWebhook cluster = TestWebhook.standard();
  private final List<Map.Entry<String, String>> elements = new ArrayList<>();

  @BeforeEach
  void createSwarm() {
    cluster.swarm.showElements(
        reader -> elements.forEach(it -> reader.accept(it.getKey(), Json.parse(it.getValue()))));
    for (String node : List.of("n1", "n2", "n3")) {
      elements.add(Map.entry("nodes", "{\"ID\": \"%s\"}".formatted(node)));
    }
    elements.add(
        Map.entry(
            "services",
            """
            {"ID": "s", "Spec": {"Name": "shop", "Mode": {"Replicated": {}}}, "Endpoint": {"VirtualIPs": [
              {"NetworkID": "back", "Addr": "10.0.1.2/28"}, {"NetworkID": "ingress"}]}}
            """));
  }

  private void task(String id, String node, String state, String network, String subnets) {
    String address = state.equals("new") ? "" : "\"10.0.1.3/28\"";
    boolean isIngress = network.equals("ingress");
    String task =
        """
        {"ID": "%s", "ServiceID": "s", "NodeID": "%s", "DesiredState": "running", "Status": {"State": "%s"},
         "NetworksAttachments": [{"Addresses": [%s], "Network": {"ID": "%s", "Spec": {"Name": "%<s", "Ingress": %s},
           "DriverState": {"Name": "overlay"}, "IPAMOptions": {"Configs": [%s]}}}]}
        """
            .formatted(id, node, state, address, network, isIngress, subnets);
    elements.add(Map.entry("tasks", task));
  }

  private List<OverlayNetwork> networks() {
    return cluster.swarm.state().networks();
  }

  @Test
  void countsTheGatewayTheServiceItsTasksAndTheirNodes() {
    task("t1", "n1", "running", "back", BACK);
    task("t1", "n1", "running", "back", BACK);
    task("t2", "n1", "starting", "back", BACK);
    task("t3", "", "pending", "back", BACK);
    task("t4", "n2", "failed", "back", BACK);
    task("t5", "n3", "new", "back", BACK);

    assertThat(networks()).containsExactly(new OverlayNetwork("back", "back", 14, 1 + 1 + 3 + 1));
  }

  @Test
  void countsEveryNodeInTheIngressNetwork() {
    task("t1", "n1", "running", "ingress", "{\"Subnet\": \"10.0.0.0/24\"}");

    assertThat(networks())
        .containsExactly(new OverlayNetwork("ingress", "ingress", 254, 1 + 1 + 3));
  }

  @Test
  void ignoresTheEmptyRangeOfDocker29() {
    task("t1", "n1", "running", "ingress", "{\"Subnet\": \"10.0.0.0/24\", \"Range\": \"\"}");

    assertThat(networks())
        .containsExactly(new OverlayNetwork("ingress", "ingress", 254, 1 + 1 + 3));
  }

  @Test
  void addsTheIpv4SubnetsOrTheirRanges() {
    String range = "{\"Subnet\": \"10.1.0.0/16\", \"Range\": \"10.1.0.0/24\"}";
    task("t1", "n1", "running", "back", BACK + "," + range + ",{\"Subnet\": \"fd00::/24\"}");
    task("t2", "n1", "running", "six", "{\"Subnet\": \"fd00::/64\"}");

    assertThat(networks())
        .containsExactly(new OverlayNetwork("back", "back", 14 + 254, 2 + 1 + 1 + 1));
  }

  @Test
  void warnsBeforeANetworkIsFull() {
    for (int i = 0; i < 8; i++) {
      task("t" + i, "n1", "running", "back", BACK);
    }
    assertThat(cluster.send("GET", "/v1/metrics", "").body().lines())
        .contains(
            "apiarist_network_addresses{network=\"back\"} 14",
            "apiarist_network_used_addresses{network=\"back\"} 11");
    assertThat(cluster.send("GET", "/v1/status", "").body()).doesNotContain("network back");

    task("t8", "n1", "running", "back", BACK);

    assertThat(cluster.send("GET", "/v1/status", "").body())
        .contains("network back", "12 of its 14 addresses are used");
  }
}
