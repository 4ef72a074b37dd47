package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.Http;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Calls the APIs of Prometheus, Alertmanager and the demo queue on the nodes where they run. */
record Monitoring(ClusterProbe cluster, Supplier<Optional<String>> login) {
  static final String PROMETHEUS = BundledClient.PROMETHEUS.service();
  static final String ALERTMANAGER = "monitoring_alertmanager";
  private static final int PROMETHEUS_PORT = 9090;
  static final int ALERTMANAGER_PORT = 9093;
  private static final int QUEUE_PORT = 8081;

  /** The nodes whose node-exporter Prometheus scrapes successfully. */
  Set<NodeId> scrapedNodes() {
    return query("node_meta and on(instance) up{job=\"monitoring_node-exporter\"} == 1", "node_id")
        .keySet()
        .stream()
        .map(NodeId::new)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A group's desired capacity in Prometheus, which scrapes it from the webhook. */
  Optional<String> desiredCapacity(String group) {
    return Optional.ofNullable(query("apiarist_group_desired", "group").get(group));
  }

  /** The number of pending jobs in Prometheus, which scrapes it from the queue. */
  Optional<String> pendingJobs() {
    return query("demo_jobs_waiting", "job").values().stream().findFirst();
  }

  /** An alert's state in Prometheus: inactive, pending or firing. Unknown without an answer. */
  String alertState(String alert) {
    @Nullable Object answer = getJson(PROMETHEUS, PROMETHEUS_PORT, "/api/v1/alerts");
    if (answer == null) {
      return "unknown";
    }
    for (Object each : Json.listAt(answer, "data", "alerts")) {
      if (Json.textAt(each, "", "labels", "alertname").equals(alert)) {
        return Json.textAt(each, "", "state");
      }
    }
    return "inactive";
  }

  /** The names of the alerts in Alertmanager. Empty without an answer. */
  Optional<Set<String>> alertmanagerAlerts() {
    if (!(getJson(ALERTMANAGER, ALERTMANAGER_PORT, "/api/v2/alerts") instanceof List<?> alerts)) {
      return Optional.empty();
    }
    Set<String> names = new TreeSet<>();
    for (Object alert : alerts) {
      names.add(Json.textAt(alert, "", "labels", "alertname"));
    }
    return Optional.of(names);
  }

  /**
   * Sets the number of pending jobs in the queue.
   *
   * @throws CommandException when the queue does not confirm the number
   */
  void setPendingJobs(int jobs) {
    String answer =
        request("demo_queue", QUEUE_PORT, "/cgi-bin/jobs?" + jobs)
            .flatMap(Http::get)
            .orElse("no answer");
    if (!answer.strip().equals(String.valueOf(jobs))) {
      throw new CommandException("cannot set the queue to " + jobs + " jobs: " + answer);
    }
  }

  /** Runs a PromQL query and returns the values by one label. */
  private Map<String, String> query(String promQl, String label) {
    String path = "/api/v1/query?query=" + URLEncoder.encode(promQl, StandardCharsets.UTF_8);
    Map<String, String> values = new LinkedHashMap<>();
    for (Object sample :
        Json.listAt(getJson(PROMETHEUS, PROMETHEUS_PORT, path), "data", "result")) {
      List<@Nullable Object> value = Json.listAt(sample, "value");
      values.put(
          Json.textAt(sample, "", "metric", label),
          value.isEmpty() ? "" : String.valueOf(value.getLast()));
    }
    return values;
  }

  private @Nullable Object getJson(String service, int port, String path) {
    return request(service, port, path)
        .map(it -> it.header("Authorization", login.get().orElse("")))
        .flatMap(Http::get)
        .map(Json::parseOrNull)
        .orElse(null);
  }

  private Optional<HttpRequest.Builder> request(String service, int port, String path) {
    Set<NodeId> nodes = cluster.running(service).keySet();
    return cluster.swarm().nodes().stream()
        .filter(node -> nodes.contains(node.id()))
        .findFirst()
        .map(
            node ->
                HttpRequest.newBuilder(URI.create("http://" + node.address() + ":" + port + path)));
  }
}
