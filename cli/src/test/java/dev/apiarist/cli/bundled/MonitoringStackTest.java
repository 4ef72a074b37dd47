package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Alertmanager has no login, and whoever can send it an alert can scale the cluster. */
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
  void letsVisitorsOfGrafanaOnlyViewByDefault() {
    assertThat(Json.objectAt(stack, "services", "grafana", "environment"))
        .containsEntry("GF_AUTH_ANONYMOUS_ORG_ROLE", "${GRAFANA_ROLE:-Viewer}")
        .containsEntry("GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION", "true");
  }
}
