package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code stacks/monitoring} in the swarm. Grafana is missing, and a stand-in for cAdvisor
 * measures the containers, because their images need the internet.
 */
@Tag("integration")
@Order(2)
class MonitoringTest {
  @TempDir private Path home;

  @Test
  void aServiceUnderLoadGetsTheReplicasThatItsNewLabelsAskFor() throws IOException {
    // Without the nodes' own reports, Prometheus scales by use.
    String configuration = SmallCloud.CONFIGURATION + "metrics: {usage: false}\n";
    try (SmallCloud cloud = SmallCloud.start(home, configuration)) {
      cloud.await("all nodes", () -> cloud.cluster().swarm().nodes().size() == 2);
      cloud.deploy("pending", 1, "--constraint node.hostname==x");
      cloud.deploy("shop", 1, "--reserve-cpu 0.01");
      cloud.await("the service", () -> cloud.cluster().runningCount("shop") == 1);
      String worker = cloud.workers().getFirst();
      cloud
          .engine()
          .exec(worker, "docker exec -d $(docker ps -qf name=shop) sh -c 'while :; do :; done'");
      deployMonitoring(cloud);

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
                      it ->
                          it.matches("Prometheus refuses its label alertIf: .* parse error: .*")));
      assertThat(cloud.journal("scale-service", "shop", Decision.Outcome.DONE))
          .singleElement()
          .satisfies(it -> assertThat(it.reason()).contains("from 1 to 3 replicas"));
      for (String query : dashboardQueries()) {
        cloud.await("data for " + query, () -> hasData(cloud, query));
      }
    }
  }

  private static void deployMonitoring(SmallCloud cloud) {
    String variables =
        cloud.images().publishMonitoring().entrySet().stream()
            .map(variable -> variable.getKey() + "=" + variable.getValue())
            .collect(Collectors.joining(" "));
    cloud.copy(Path.of("../stacks"), "/stacks");
    // So that no query has to wait for a minute.
    cloud.run("sed -i 's/interval: 1m/interval: 15s/' /stacks/monitoring/prometheus.yml");
    cloud.run(
        "WEBHOOK_URL=%s ALERT_TOKEN=%s %s sh /stacks/monitoring/deploy.sh"
            .formatted(
                cloud.cloud().outputs().get("WebhookUrl"),
                cloud.parameter("alert-token"),
                variables));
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

  private static boolean hasData(SmallCloud cloud, String query) {
    String answer =
        cloud
            .engine()
            .exec(
                cloud.manager(),
                "curl -sG http://%s:9090/api/v1/query --data-urlencode 'query=%s'"
                    .formatted(cloud.address(cloud.workers().getFirst()), query));
    return !Json.listAt(Json.parse(answer), "data", "result").isEmpty();
  }
}
