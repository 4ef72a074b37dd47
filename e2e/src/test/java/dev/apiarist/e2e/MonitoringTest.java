package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.ManualPage;
import dev.apiarist.cli.bundled.MonitoringStack;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Runs {@code stacks/monitoring} in the swarm. Grafana is missing, and a stand-in for cAdvisor
 * measures the containers, because their images need the internet.
 */
@Tag("integration")
@Tag("daily")
@Order(2)
class MonitoringTest {
  @TempDir private static Path home;
  private static SmallCloud cloud;

  @BeforeAll
  static void start() throws IOException {
    // Without the nodes' own reports, Prometheus scales by use.
    cloud = SmallCloud.start(home, SmallCloud.CONFIGURATION + "metrics: {usage: false}\n");
    cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 2);
    deployMonitoring();
  }

  @AfterAll
  static void stop() throws IOException {
    cloud.close();
  }

  @Test
  void theManualsAlertScalesAServiceAndEndsWithItsContainer() throws IOException {
    String alert = new ManualPage("alarms.md").firstBlock("yaml");
    String labels =
        Json.texts(Json.objectAt(new Load(LoadSettings.builder().build()).loadFromString(alert)))
            .entrySet()
            .stream()
            .map(it -> " --label '%s=%s'".formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining());
    cloud.deploy(
        "cache",
        1,
        "--limit-memory 64M --label apiarist.scaleMax=2 --label apiarist.alertName.9=count --label apiarist.alertIf.9=@replicas_running"
            + labels);
    cloud.awaitReplicas("cache", 1);

    runIn("cache", "busybox dd if=/dev/zero of=/dev/shm/full bs=1M count=56");

    cloud.awaitReplicas("cache", 2);
    assertThat(cloud.journal("scale-service", "cache", Decision.Outcome.DONE))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("from 1 to 2 replicas"));

    cloud.run("docker service update --detach --force cache");

    // These can hold only in the five minutes for which Prometheus keeps the ended container.
    // Its last sample may be from the moment when it had already freed its memory.
    String service = "container_label_com_docker_swarm_service_name";
    String full =
        "max_over_time(container_memory_usage_bytes{%s=\"cache\"}[5m]) > 50e6".formatted(service);
    cloud.await("no alert", () -> hasData(full + " unless on() ALERTS{service=\"cache\"}"));
    String panel =
        dashboardQueries().stream()
            .filter(it -> it.contains("container_memory"))
            .findFirst()
            .orElseThrow();
    assertThat(hasData("%s < 50e6 and on(%s) %s".formatted(panel, service, full))).isTrue();
  }

  @Test
  void aServiceUnderLoadGetsTheReplicasThatItsNewLabelsAskFor() throws IOException {
    cloud.deploy("pending", 1, "--constraint node.hostname==x");
    cloud.deploy("shop", 1, "--reserve-cpu 0.01");
    cloud.await("the service", () -> cloud.cluster().runningCount("shop") == 1);
    runIn("shop", "sh -c 'while :; do :; done'");

    cloud.run(
        "docker service update --detach --label-add apiarist.cpu=50% --label-add"
            + " apiarist.scaleMin=1 --label-add apiarist.scaleMax=3 --label-add"
            + " com.df.alertName=broken --label-add 'com.df.alertIf=up ==' shop");

    cloud.await("three replicas", () -> cloud.cluster().runningCount("shop") == 3);
    cloud.await(
        "the refusal",
        () ->
            cloud.journal("rule", "shop", Decision.Outcome.REFUSED).stream()
                .map(Decision::reason)
                .anyMatch(
                    it -> it.matches("Prometheus refuses its label alertIf: .* parse error: .*")));
    assertThat(cloud.journal("scale-service", "shop", Decision.Outcome.DONE))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("from 1 to 3 replicas"));
    for (String query : dashboardQueries()) {
      cloud.await("data for " + query, () -> hasData(query));
    }
    // Its loop would take a CPU from all other tests.
    cloud.run("docker service rm shop");
  }

  @Test
  void prometheusNeedsALoginAndScrapesItselfWithIt() {
    cloud.await("its own metrics", () -> hasData("up{job=\"monitoring_prometheus\"} == 1"));

    String url = "http://" + cloud.address(cloud.workers().getFirst()) + ":9090/api/v1/alerts";
    assertThat(cloud.engine().exec(cloud.manager(), "curl -si " + url)).startsWith("HTTP/1.1 401");
  }

  /** Starts a command in the only container of a service. */
  private static void runIn(String service, String command) {
    cloud
        .engine()
        .exec(
            cloud.workers().getFirst(),
            "docker exec -d $(docker ps -qf name=%s) %s".formatted(service, command));
  }

  private static void deployMonitoring() throws IOException {
    List<String> copy = List.of("cp", "-R", "../stacks", home.toString());
    Command.run(Wait.ENGINES.limit(), Map.of(), copy).required("cp");
    // So that no query has to wait for a minute.
    Path settings = home.resolve("stacks/monitoring/prometheus.yml");
    Files.writeString(
        settings, Files.readString(settings).replace("interval: 1m", "interval: 15s"));
    new BundledCommands(cloud, home)
        .deploy(new MonitoringStack(), cloud.images().publishMonitoring());
  }

  /** The root of a local node is an overlay, which node-exporter leaves out. */
  private static List<String> dashboardQueries() throws IOException {
    List<String> queries = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("../stacks/monitoring/grafana/dashboards"))) {
      for (Path file : files.toList()) {
        for (Object panel : Json.listAt(Json.parse(Files.readString(file)), "panels")) {
          for (Object target : Json.listAt(panel, "targets")) {
            queries.add(
                Json.textAt(target, "", "expr")
                    .replace("mountpoint=\"/\"", "mountpoint=\"/etc/hosts\""));
          }
        }
      }
    }
    // These need the nodes' reports, which are off here. UseMetricsTest checks them.
    queries.removeIf(it -> it.matches("apiarist_(group|service)_(used_|highest_|memory_kills).*"));
    assertThat(queries).hasSizeGreaterThan(10);
    return queries;
  }

  private static boolean hasData(String query) {
    String answer =
        cloud
            .engine()
            .exec(
                cloud.manager(),
                "curl -sG -u apiarist:%s http://%s:9090/api/v1/query --data-urlencode 'query=%s'"
                    .formatted(
                        cloud.parameter("monitoring-password"),
                        cloud.address(cloud.workers().getFirst()),
                        query));
    return !Json.listAt(Json.parse(answer), "data", "result").isEmpty();
  }
}
