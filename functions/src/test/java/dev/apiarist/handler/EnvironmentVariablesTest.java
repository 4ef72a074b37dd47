package dev.apiarist.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.http.RequestSettings;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.request.ScalingPolicy.Windows;
import dev.apiarist.settings.CapacitySettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EnvironmentVariablesTest {
  private static EnvironmentVariables settings(String json) {
    return new EnvironmentVariables(Map.of("APIARIST_CLUSTER", "demo", "APIARIST_SETTINGS", json));
  }

  @Test
  void haveDefaults() {
    EnvironmentVariables environment = new EnvironmentVariables(Map.of("APIARIST_CLUSTER", "demo"));

    assertThat(NodeLifecyclePolicy.read(environment.settings()))
        .isEqualTo(
            new NodeLifecyclePolicy(
                Duration.ofMinutes(10),
                Duration.ofMinutes(15),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                new TagLabelMapping(List.of("docker."), false),
                Node.Availability.DRAIN,
                Optional.empty()));
    assertThat(environment.capacity()).isEqualTo(CapacitySettings.DEFAULT);
    RequestSettings requests = environment.requests();
    assertThat(requests.services()).isEqualTo(ServiceDefaults.STANDARD);
    assertThat(requests.webhook())
        .isEqualTo(
            new WebhookSettings(
                5, 300, Windows.NONE, Duration.ofMinutes(5), "/", List.of(), false));
  }

  @Test
  void containTheSettingsAsTheUserWroteThem() {
    EnvironmentVariables environment =
        settings(
            """
            {"timeouts": {"join": "4m", "keyOfALaterVersion": "1"}, "managers": {"availability": "Active"},
             "services": {"DEFAULT_MAX_REPLICAS": "9", "minLabel": "min"},
             "groups": {"web": {"capacity": {"maxUnavailable": "2"}}}}
            """);

    NodeLifecyclePolicy nodes = NodeLifecyclePolicy.read(environment.settings());
    assertThat(nodes.joinTimeout()).isEqualTo(Duration.ofMinutes(4));
    assertThat(nodes.managerAvailability()).isEqualTo(Node.Availability.ACTIVE);
    assertThat(environment.requests().services().max()).isEqualTo(9);
    assertThat(environment.requests().services().labels().min()).isEqualTo("min");
    assertThat(environment.capacity().of("web").maxUnavailable()).isEqualTo(2);
  }

  @Test
  void nameAMissingVariable() {
    assertThatThrownBy(() -> new EnvironmentVariables(Map.of()).cluster())
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("environment variable APIARIST_CLUSTER is missing");
  }
}
