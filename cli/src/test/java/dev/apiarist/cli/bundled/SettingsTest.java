package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Image;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsTest {
  private final BundledTestStack monitoring = new BundledTestStack(new MonitoringStack());

  static Stream<BundledStack> stacks() {
    return Stream.of(
        new RouterStack(), new MonitoringStack(), new LoggingStack(), new ExampleStack());
  }

  private static String unusual(String name) {
    return switch (name) {
      case "BALANCE" -> "source";
      case "GRAFANA_ROLE" -> "Admin";
      case "TCP_RETRIES2" -> "5";
      case "ENDPOINT_MODE" -> "dnsrr";
      case "PORT_MODE" -> "host";
      case "MONITORING_CONSTRAINT", "LOGGING_CONSTRAINT" -> "node.hostname != b";
      default -> name.endsWith("_IMAGE") ? "mirror/" + name.length() + ":1@sha256:12" : "3";
    };
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void keepsEveryVariableOfAStackFileUntilItIsEmptied(BundledStack bundled) {
    BundledTestStack stack = new BundledTestStack(bundled);
    List<String> names =
        stack.defaults.keySet().stream()
            .filter(
                it ->
                    !it.matches(".*_PIN|FAILURE_ACTION|INGRESS_GROUP|WORKER_GROUPS|CONFIG_VERSION"))
            .toList();
    stack.deploy(names.stream().map(it -> it + "=" + unusual(it)).toArray(String[]::new));

    String again = stack.deploy();

    assertThat(again).doesNotContain("changes", "secret");
    assertThat(names)
        .isNotEmpty()
        .allSatisfy(it -> assertThat(again).contains("keeps " + it + "=" + unusual(it)));
    names.forEach(it -> assertThat(stack.variables).containsEntry(it, unusual(it)));

    stack.deploy(names.stream().map(it -> it + "=").toArray(String[]::new));

    names.forEach(it -> assertThat(stack.variables).containsEntry(it, stack.defaults.get(it)));
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void laterVersionsWillKnowTodaysImagesAsDefaults(BundledStack bundled) {
    Map<String, String> images = new BundledTestStack(bundled).defaults;
    images.keySet().removeIf(it -> !it.endsWith("_IMAGE"));

    assertThat(images.values()).isNotEmpty().isSubsetOf(Settings.DEFAULT_IMAGES);
  }

  @Test
  void onlyAnEarlierDefaultImageMovesOn() {
    String pinned = "grafana/grafana:12.1.0@sha256:12";
    String own = monitoring.engine.registry.newest(new Image("own:latest")).reference();
    monitoring.deploy(
        "PROMETHEUS_IMAGE=prom/prometheus:v3.5.0",
        "GRAFANA_IMAGE=" + pinned,
        "CADVISOR_IMAGE=own:latest");
    monitoring.engine.registry.push("own:latest");

    assertThat(monitoring.deploy())
        .containsOnlyOnce("changes")
        .contains("changes PROMETHEUS_IMAGE from prom/prometheus:v3.5.0 to prom/prometheus:v");
    assertThat(monitoring.variables)
        .containsEntry("GRAFANA_IMAGE", pinned)
        .containsEntry("CADVISOR_IMAGE", own);
  }

  @Test
  void warnsOfAClusterOfAnotherVersion() {
    assertThat(StackInstaller.versionWarning("0.6.1", "0.6.0-SNAPSHOT+1a2b")).isEmpty();
    assertThat(StackInstaller.versionWarning("0.5.0", "0.6.0")).isPresent();
  }

  @Test
  void ignoresTheWebhookOfAnotherCluster() {
    String output =
        monitoring.deploy(
            "WEBHOOK_URL=https://staging.test", "WEBHOOK_TOKEN=other", "ALERT_TOKEN=other");

    assertThat(output).contains("WEBHOOK_URL is ignored");
    assertThat(monitoring.variables).containsAllEntriesOf(BundledTestStack.WEBHOOK);
  }

  @Test
  void takesAnotherUrlOfThisClusterForOneRun() {
    monitoring.deploy("WEBHOOK_URL=https://proxy.test", "WEBHOOK_TOKEN=secret-1");
    assertThat(monitoring.variables).containsEntry("WEBHOOK_URL", "https://proxy.test");

    assertThat(monitoring.deploy()).contains("changes WEBHOOK_URL");
    assertThat(monitoring.variables).containsAllEntriesOf(BundledTestStack.WEBHOOK);
  }
}
