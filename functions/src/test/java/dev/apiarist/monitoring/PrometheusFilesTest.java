package dev.apiarist.monitoring;

import static dev.apiarist.fake.TaskTemplates.limited;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusFilesTest {
  private final ServiceDraft web = new ServiceDraft(new ServiceId("s"), "shop_web-1").replicas(2);
  private final List<String> refused = new ArrayList<>();

  /** Returns the files of the service with labels such as {@code com.df.scrapePort=80}. */
  private Map<String, String> files(String... labels) {
    Map<String, String> map = new LinkedHashMap<>();
    for (String label : labels) {
      int equals = label.indexOf('=');
      map.put(label.substring(0, equals), label.substring(equals + 1));
    }
    Map<String, String> files = new LinkedHashMap<>();
    PrometheusFiles.of(
            ScalingPolicy.ServiceDefaults.STANDARD::labelsOf,
            List.of(web.labels(map).service()),
            TasksDomains.in(SwarmState.EMPTY, BundledClient.PROMETHEUS),
            (service, why) -> refused.add(service + ": " + why))
        .forEach((name, content) -> files.put(name, Json.write(content)));
    return files;
  }

  private static Object rule(String file) {
    return Json.listAt(Json.listAt(Json.parse(file), "groups").getFirst(), "rules").getFirst();
  }

  @Test
  void haveTheNodesWhoseEnginesHaveMetrics() {
    FakeSwarm swarm = new FakeSwarm(new MutableClock());
    swarm.init(new InstanceId("i-00000001"), "10.0.0.1", Map.of());
    assertThat(PrometheusFiles.ofEngines(swarm.nodes())).isEmpty();
    for (int i = 3; i > 1; i--) {
      String address = "10.0.0." + i;
      swarm.join(
          new InstanceId("i-0000000" + i),
          address,
          Node.Role.WORKER,
          Map.of("apiarist.metrics", address + ":9323"));
    }

    assertThat(Json.write(PrometheusFiles.ofEngines(swarm.nodes())))
        .isEqualTo(
            """
            {"docker.engine.jobs":{"scrape_configs":[{"job_name":"docker.engine",\
            "static_configs":[{"targets":["10.0.0.2:9323","10.0.0.3:9323"]}]}]}}\
            """);
  }

  @Nested
  class ForAlerts {
    @Test
    void haveTheRuleInTheLabels() {
      assertThat(
              files(
                  "com.df.alertName=mem",
                  "com.df.alertIf=@node_mem_limit_total_above:0.8",
                  "com.df.alertFor=30s",
                  "com.df.alertLabels=scale=no, receiver=night",
                  "com.df.alertAnnotations=runbook=https://example.org/?a=b"))
          .containsExactly(
              Map.entry(
                  "shop_web-1.alertIf.rules",
                  """
                  {"groups":[{"name":"shop_web-1","rules":[{"alert":"shop_web1_mem",\
                  "expr":"1 - sum(node_memory_MemAvailable_bytes{job=\\"shop_web-1\\"}) / sum(node_memory_MemTotal_bytes{job=\\"shop_web-1\\"}) > 0.8",\
                  "for":"30s",\
                  "labels":{"receiver":"night","service":"shop_web-1","scale":"no","type":"node"},\
                  "annotations":{"summary":"Total memory of the nodes is over 0.8","runbook":"https://example.org/?a=b"}}]}]}\
                  """));
    }

    @ParameterizedTest
    @CsvSource({
      "@replicas_more_than, com.df.notify=true, 6m",
      "@replicas_less_than, com.df.alertFor=30s, 6m",
      "@replicas_running, com.df.alertFor=0, 6m",
      "@replicas_running, com.df.alertFor=1s500ms, 6m",
      "@replicas_running, com.df.alertFor=600s, 600s",
      "@replicas_running, com.df.alertFor=1w, 1w",
      "@node_mem_limit:0.8_and_@replicas_running, com.df.alertFor=30s, 6m",
      "@replicas_running_or_@node_mem_limit:0.8, com.df.alertFor=30s, 6m",
      "@node_mem_limit:0.8_unless_@replicas_running, com.df.alertFor=30s, 30s",
      "@node_mem_limit:0.8_unless_@replicas_running, com.df.reschedule=true, 6m",
      "@node_mem_limit:0.8, com.df.reschedule=true, 0s"
    })
    void waitLongerThanAMoveIfTheyCountReplicas(String condition, String label, String wait) {
      assertThat(files("com.df.alertName=a", "com.df.alertIf=" + condition, label).values())
          .singleElement()
          .satisfies(it -> assertThat(Json.at(rule(it), "for")).isEqualTo(wait));
    }

    @Test
    void mayHaveGapsInTheirNumbers() {
      assertThat(
              files(
                  "com.df.alertName=a",
                  "com.df.alertIf=up",
                  "com.df.alertName.1=b",
                  "com.df.alertIf.1=up",
                  "apiarist.alertName.2=c",
                  "apiarist.alertIf.2=up",
                  "com.df.alertName.4=d",
                  "com.df.alertIf.4=up"))
          .containsOnlyKeys(
              "shop_web-1.alertIf.rules",
              "shop_web-1.alertIf.1.rules",
              "shop_web-1.alertIf.2.rules",
              "shop_web-1.alertIf.4.rules");
    }

    @Test
    void areLeftOutForAServiceWithoutReplicasUnlessTheyArePersistent() {
      web.replicas(0);

      assertThat(files("com.df.alertName=a", "com.df.alertIf=up")).isEmpty();
      assertThat(files("com.df.alertName=a", "com.df.alertIf=up", "com.df.alertPersistent=true"))
          .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"@service_mem_limit:0.8", "@service_mem_limit:0.8_and_@replicas_running"})
    void areReportedIfTheyCanNeverFire(String condition) {
      assertThat(files("com.df.alertName.1=a", "com.df.alertIf.1=" + condition)).hasSize(1);
      assertThat(refused)
          .containsExactly(
              "shop_web-1: its label com.df.alertIf.1 never fires: the service has no memory"
                  + " limit");
    }

    @ParameterizedTest
    @CsvSource({
      "@service_mem_limit:100%, over 1",
      "@node_mem_limit_total_above:1, over 1",
      "@node_mem_limit_total_below:0, below 0"
    })
    void needAThresholdWithinReach(String condition, String reason) {
      web.memoryLimit();

      files("com.df.alertName=a", "com.df.alertIf=" + condition);

      assertThat(refused)
          .containsExactly(
              "shop_web-1: its label com.df.alertIf never fires: a share is never " + reason);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "@service_mem_limit:0.8_or_@replicas_running",
          "@replicas_running_unless_@service_mem_limit:0.8",
          "@replicas_less_than",
          "@node_mem_limit:0.8", // Prometheus may find the service without a label.
          "container_memory_usage_bytes > 1"
        })
    void areNotReportedIfTheyMayFire(String condition) {
      files("com.df.alertName=a", "com.df.alertIf=" + condition);

      assertThat(refused).isEmpty();
    }

    @Test
    void areRefusedOneByOne() {
      assertThat(
              files(
                  "com.df.alertName.1=a",
                  "com.df.alertName.2=b",
                  "com.df.alertIf.2=up",
                  "com.df.alertLabels.2=scale",
                  "com.df.alertName.3=c",
                  "com.df.alertIf.3=up"))
          .containsOnlyKeys("shop_web-1.alertIf.3.rules");
      assertThat(refused)
          .containsExactly(
              "shop_web-1: its label apiarist.alertIf.1 is missing",
              "shop_web-1: its label com.df.alertLabels.2 must be name=value,name=value, not:"
                  + " scale");
    }
  }

  @Nested
  class ForUse {
    @ParameterizedTest
    @CsvSource({
      "apiarist.cpu=70%, 0.5, '> 120) / 0.35 > 1.1 * count('",
      "apiarist.cpu=70%, 0, '> 120) / 0.7 > 1.1 * count('",
      "apiarist.memory=80%, 0, '\"}) / 80000000 > 1.1 * count('",
    })
    void areRelativeToTheReservation(String target, double processors, String condition) {
      Resources reserved = new Resources((long) (processors * 1e9), 100_000_000);
      web.template(TaskTemplate.PLAIN.withReservation(reserved));

      Map<String, String> files = files(target, "apiarist.scaleMin=1", "apiarist.scaleMax=9");

      assertThat(refused).isEmpty();
      assertThat(files).containsOnlyKeys("shop_web-1.scaleMax.rules");
      Object above = rule(files.getOrDefault("shop_web-1.scaleMax.rules", ""));
      assertThat(Json.textAt(above, "", "expr")).contains(condition).endsWith(", 10)");
    }

    @Test
    void knowTheLimitAndTheWarmUp() {
      web.template(limited(TaskTemplate.PLAIN, Resources.ofMilliAndMib(500, 0)));

      String rules =
          files(
                  "apiarist.cpu=70%",
                  "apiarist.warmUp=5m", "apiarist.scaleMin=1", "apiarist.scaleMax=9")
              .getOrDefault("shop_web-1.scaleMax.rules", "");

      assertThat(rules)
          .contains("> 300) / 0.35 > 1.1 * count(", "> 300)) > 0.475), 10)", " and absent(max(");
    }

    @ParameterizedTest
    @CsvSource({
      "apiarist.cpu=0.7, apiarist.scaleMax=9",
      "apiarist.memory=80%, apiarist.scaleMax=9",
      "apiarist.cpu=70%, apiarist.scaleMax=many",
    })
    void areLeftOutIfALabelIsWrong(String target, String max) {
      assertThat(files(target, "apiarist.scaleMin=1", max)).isEmpty();
    }
  }

  @Nested
  class ForScrapeJobs {
    @Test
    void findTheTasksByDns() {
      assertThat(
              files(
                  "com.df.scrapePort=8080", "apiarist.metricsPath=/x", "com.df.scrapeInterval=5s"))
          .containsOnlyKeys("shop_web-1.scrapePort.jobs")
          .allSatisfy(
              (name, file) ->
                  assertThat(file)
                      .startsWith("{\"scrape_configs\":[{\"job_name\":\"shop_web-1\",")
                      .contains("\"names\":[\"tasks.shop_web-1\"]", "\"port\":8080")
                      .contains("\"metrics_path\":\"/x\"", "\"scrape_interval\":\"5s\""));
    }

    @Test
    void areRefusedWithoutAValidPort() {
      assertThat(files("com.df.scrapePort=http")).isEmpty();
      assertThat(refused)
          .containsExactly("shop_web-1: its label com.df.scrapePort must be a port, not http");
    }
  }
}
