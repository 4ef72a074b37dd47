package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Whoever can send Alertmanager an alert can scale the cluster. */
class MonitoringStackTest {
  private final Object stack =
      new Load(LoadSettings.builder().build())
          .loadFromString(Files.readString(Path.of("../stacks/monitoring/monitoring.yml")));

  MonitoringStackTest() throws IOException {}

  @Test
  void letsOnlyPrometheusAndGrafanaReachAlertmanager() {
    Map<String, @Nullable Object> services = Json.objectAt(stack, "services");

    assertThat(Json.listAt(services, "alertmanager", "networks")).containsExactly("alerting");
    assertThat(Json.objectAt(services, "alertmanager")).doesNotContainKey("ports");
    assertThat(Json.objectAt(stack, "networks", "alerting")).isEqualTo(Map.of("driver", "overlay"));
    assertThat(services.keySet())
        .filteredOn(name -> Json.listAt(services, name, "networks").contains("alerting"))
        .containsExactlyInAnyOrder("alertmanager", "prometheus", "grafana");
  }

  @Test
  void prometheusAndAlertmanagerNeedTheLogin() {
    for (String name : List.of("prometheus", "alertmanager")) {
      Object service = Json.objectAt(stack, "services", name);

      assertThat(Json.textsAt(service, "command")).contains("--web.config.file=/etc/web.yml");
      assertThat(Json.listAt(service, "configs"))
          .contains(Map.of("source", "web", "target", "/etc/web.yml"));
      assertThat(Json.objectAt(service, "environment")).containsKey("PASSWORD_HASH");
    }
  }

  @Test
  void grafanaHasNoAnonymousVisitors() {
    assertThat(Json.objectAt(stack, "services", "grafana", "environment"))
        .isEqualTo(
            Map.of("GRAFANA_ROLE", "${GRAFANA_ROLE:-Viewer}", "GF_METRICS_ENABLED", "false"));
  }
}
