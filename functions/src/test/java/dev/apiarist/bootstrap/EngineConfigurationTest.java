package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EngineConfigurationTest {
  private static EnrollSettings settings(String json) {
    return EnrollSettings.read("demo", Section.of("", Json.parseObject(json)));
  }

  /** Without a limit, container logs can fill the disk. */
  @ParameterizedTest
  @EnumSource
  void limitsContainerLogsToThirtyMegabytes(Node.Role role) {
    Map<String, ?> configuration =
        Json.parseObject(
            new EngineConfiguration(role, "10.0.0.1", Map.of(), settings("{}")).json());

    assertThat(configuration.get("log-driver")).isEqualTo("json-file");
    assertThat(configuration.get("log-opts")).isEqualTo(Map.of("max-size", "10m", "max-file", "3"));
  }

  @Test
  void hasMetricsAtThePrivateAddress() {
    EnrollSettings settings = settings("{\"metrics\": {\"engine\": \"true\"}}");

    assertThat(
            Json.parseObject(
                new EngineConfiguration(Node.Role.WORKER, "10.0.0.1", Map.of(), settings).json()))
        .containsEntry("metrics-addr", "10.0.0.1:9323")
        .containsEntry(
            "labels",
            List.of(
                "apiarist.metrics=10.0.0.1:9323", "apiarist.node-script=5", "apiarist.usage=true"));
  }

  @Test
  void namesTheMirrorOfDockerHub() {
    EnrollSettings mirror = settings("{\"registryMirror\": \"http://127.0.0.1:5001\"}");

    assertThat(
            Json.parseObject(
                new EngineConfiguration(Node.Role.WORKER, "10.0.0.1", Map.of(), mirror).json()))
        .containsEntry("registry-mirrors", List.of("http://127.0.0.1:5001"));
  }
}
