package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.monitoring.PrometheusFiles;
import dev.apiarist.monitoring.Shortcut;
import dev.apiarist.request.ScalingPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Checks shipped and generated files with promtool, amtool and the Docker client of the node image.
 * Without a Docker engine this fails with Docker's message.
 */
@Tag("integration")
class PromtoolTest {
  private static final Path STACKS = Path.of("..", "stacks").toAbsolutePath().normalize();
  private static final Path MONITORING = STACKS.resolve("monitoring");

  @TempDir private Path folder;

  private String runTools(String script) {
    try (EngineFixture engine = EngineFixture.open()) {
      return engine.inNodeImage(Map.of(STACKS, "/stacks", folder, "/generated"), script);
    }
  }

  /** Returns the services of a stack file with their labels. */
  private static List<Service> stack(String file, String stack) throws IOException {
    Object tree =
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(MONITORING.resolve(file)));
    List<Service> services = new ArrayList<>();
    Json.objectAt(tree, "services")
        .forEach(
            (name, service) ->
                services.add(
                    service(
                        stack + "_" + name,
                        Json.texts(Json.objectAt(service, "deploy", "labels")))));
    return services;
  }

  private static Service service(String name, Map<String, String> labels) {
    return new ServiceDraft(new ServiceId(name), name)
        .replicas(2)
        .labels(labels)
        .memoryLimit()
        .template(TaskTemplate.PLAIN.withReservation(new Resources(500_000_000, 100)))
        .service();
  }

  /** Writes the files for Prometheus to the folder. */
  private void write(List<Service> services) {
    PrometheusFiles.of(
            ScalingPolicy.ServiceDefaults.STANDARD::labelsOf,
            services,
            TasksDomains.in(SwarmState.EMPTY, BundledClient.PROMETHEUS),
            (service, why) -> {
              throw new AssertionError(service + ": " + why);
            })
        .forEach(
            (name, content) -> {
              try {
                Files.writeString(folder.resolve(name), Json.write(content));
              } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
              }
            });
  }

  @Test
  void everyShortcutAndEveryCombinationIsAValidRule() {
    List<String> conditions = new ArrayList<>();
    for (Shortcut left : Shortcut.values()) {
      conditions.add(example(left));
      for (Shortcut right : Shortcut.values()) {
        for (String operator : List.of("and", "or", "unless")) {
          conditions.add(example(left) + "_" + operator + "_" + example(right));
        }
      }
    }
    List<Service> services = new ArrayList<>();
    for (String condition : conditions) {
      services.add(
          service(
              "shop_web-" + services.size(),
              Map.of(
                  "com.df.alertName", "a", "com.df.alertIf", condition, "com.df.alertFor", "1m")));
    }
    write(services);

    assertThat(runTools("promtool check rules /generated/*.rules | grep -c SUCCESS"))
        .isEqualToIgnoringNewLines(String.valueOf(conditions.size()));
  }

  private static String example(Shortcut shortcut) {
    List<String> values = List.of("0.1", "5m", "0.9").subList(0, shortcut.arity());
    if (shortcut == Shortcut.RESP_TIME_SERVER_ERROR) {
      values = List.of("5m", "0.1");
    }
    return values.isEmpty() ? shortcut.word() : shortcut.word() + ":" + String.join(",", values);
  }

  @Test
  void theConfigurationsOfTheStacksAreValid() throws IOException {
    write(stack("demo.yml", "demo"));
    write(stack("monitoring.yml", "monitoring"));

    String output =
        runTools(
            """
            mkdir -p /prometheus /run/secrets && cp -r /stacks/monitoring/. /etc/prometheus
            cp -r /generated /prometheus/services
            echo token | tee /run/secrets/password >/run/secrets/alert-token
            sed -i 's|{{ env "WEBHOOK_URL" }}|https://webhook.test|' /etc/prometheus/prometheus.yml
            promtool check config /etc/prometheus/prometheus.yml
            sed 's|{{ env "WEBHOOK_URL" }}|https://webhook.test|' /stacks/alertmanager/alertmanager.yml \\
              >/etc/prometheus/alertmanager.yml
            amtool check-config /etc/prometheus/alertmanager.yml
            promtool check metrics </etc/prometheus/node-meta.prom
            """);

    assertThat(output).contains("3 rule files found").contains("alertmanager.yml'  SUCCESS");
  }

  @Test
  void dockerAcceptsTheStackFilesWithAndWithoutTheLocalSettings() {
    String output =
        runTools(
            """
            cd /stacks/monitoring
            export WEBHOOK_URL=https://webhook.test
            docker stack config -c monitoring.yml
            export ENDPOINT_MODE=dnsrr PORT_MODE=host REGISTRY=registry:5000 ALERTMANAGER_PORT=9093
            docker stack config -c monitoring.yml -c alertmanager-port.yml -c grafana-volume.yml
            docker stack config -c demo.yml
            docker stack config -c ../ingress/ingress.yml
            LOGS_PASSWORD=secret docker stack config -c ../logging/logging.yml
            """);

    assertThat(output)
        .contains("WEBHOOK_URL: https://webhook.test", "node.labels.apiarist.group == front")
        .contains("endpoint_mode: vip", "mode: ingress", "prom/prometheus:v", "grafana/grafana:")
        .contains("endpoint_mode: dnsrr", "mode: host", "registry:5000/queue:1");
  }

  @Test
  void alertsFireOnlyUnderTheirConditions() throws IOException {
    write(stack("demo.yml", "demo"));
    write(
        List.of(
            service(
                "monitoring_node-exporter",
                Map.of(
                    "com.df.alertName.1", "mem_above",
                    "com.df.alertIf.1", "@node_mem_limit_total_above:0.8",
                    "com.df.alertFor.1", "2m",
                    "com.df.alertName.2", "mem_below",
                    "com.df.alertIf.2", "@node_mem_limit_total_below:0.3",
                    "com.df.alertFor.2", "30m")),
            service(
                "web",
                Map.of(
                    "com.df.alertName.1", "and",
                    "com.df.alertIf.1",
                        "@service_mem_limit:0.5_and_@node_mem_limit_total_above:0.5",
                    "com.df.alertName.2", "unless",
                    "com.df.alertIf.2", "@service_mem_limit:0.5_unless_@resp_time_above:0.1,1m,0.9",
                    "com.df.alertName.3", "disk",
                    "com.df.alertIf.3", "@node_fs_limit:0.5_and_@node_mem_limit:0.5")),
            service(
                "shop",
                Map.of(
                    "apiarist.scaleMin", "2",
                    "apiarist.scaleMax", "6",
                    "apiarist.cpu", "80%",
                    "apiarist.memory", "50%"))));

    assertThat(testRules("rules-test.yml")).contains("SUCCESS");
  }

  @Test
  void aMissingTaskFiresButAHealthyReleaseOrMoveDoesNot() throws IOException {
    write(
        List.of(
            withAlerts("web").service(),
            withAlerts("updating").update(Service.UpdateStatus.IN_PROGRESS).service(),
            withAlerts("moving").surge(Optional.of(new Surge(2, 1, Instant.EPOCH))).service(),
            withAlerts("worker").stopGracePeriod(Duration.ofMinutes(15)).service()));

    assertThat(testRules("containers-test.yml")).contains("SUCCESS");
  }

  /** Has an alert with a short wait for each shortcut that looks at containers. */
  private static ServiceDraft withAlerts(String name) {
    Map<String, String> labels = new HashMap<>();
    List<String> shortcuts =
        List.of(
            "replicas_running",
            "replicas_less_than",
            "replicas_more_than",
            "service_mem_limit:0.8",
            "service_mem_limit_nobuff:0.8");
    for (int i = 0; i < shortcuts.size(); i++) {
      labels.put("apiarist.alertName." + i, shortcuts.get(i).replace(":0.8", ""));
      labels.put("apiarist.alertIf." + i, "@" + shortcuts.get(i));
      labels.put("apiarist.alertFor." + i, "30s");
    }
    return new ServiceDraft(service(name, labels));
  }

  private String testRules(String file) throws IOException {
    try (InputStream testCases = PromtoolTest.class.getResourceAsStream(file)) {
      Files.write(folder.resolve(file), Objects.requireNonNull(testCases).readAllBytes());
    }
    return runTools("promtool test rules /generated/" + file);
  }
}
