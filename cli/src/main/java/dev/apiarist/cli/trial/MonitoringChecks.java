package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Services.on;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.data.DataNote;
import dev.apiarist.store.StackLogin;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The stacks {@code monitoring} and {@code logging}. Their ports are open only on the nodes. */
final class MonitoringChecks {
  private static final String PROMETHEUS = BundledClient.PROMETHEUS.service();
  private static final String GRAFANA = "monitoring_grafana";

  private MonitoringChecks() {}

  static void measureNodes(TrialCluster cluster) {
    cluster.apiarist("monitoring");
    String metrics = "{__name__=~\"node_load1|apiarist_manager_memory_used_percent\"}";
    await(
        cluster,
        PROMETHEUS,
        "9090" + query("count by (job) (" + metrics + ")"),
        "apiarist.webhook",
        "monitoring_node-exporter");
  }

  static void measureContainers(TrialCluster cluster) {
    String ofPrometheus =
        "container_memory_rss{container_label_com_docker_swarm_service_name=\""
            + PROMETHEUS
            + "\"}";
    await(
        cluster,
        PROMETHEUS,
        "9090" + query("count by (job) (" + ofPrometheus + " > 0)"),
        "monitoring_cadvisor");
  }

  static void showDashboards(TrialCluster cluster) {
    await(cluster, GRAFANA, "3000/api/search?type=dash-db", "Decisions", "Groups", "Services");
    String throughGrafana = "3000/api/datasources/proxy/uid/prometheus";
    await(cluster, GRAFANA, throughGrafana + query("count by (job) (up)"), "apiarist.webhook");
    saveDashboard(cluster);
  }

  /** Tries {@code GRAFANA_ROLE=Editor}. */
  private static void saveDashboard(TrialCluster cluster) {
    Services services = cluster.services();
    Node node = services.nodeOf(GRAFANA);
    services.docker("service update --detach --env-add GRAFANA_ROLE=Editor " + GRAFANA);
    services.probe(
        "editor",
        on(node) + "--network host",
        "timeout 10 wget -qO- --header 'Content-Type: application/json' --post-data"
            + " '{\"dashboard\": {\"uid\": \"trial\", \"title\": \"Trial\"}, \"overwrite\": true}'"
            + " http://"
            + login(cluster, GRAFANA)
            + "@127.0.0.1:3000/api/dashboards/db");
    cluster.until(
        "an editor saves a dashboard",
        () -> services.prints("editor", json -> json.contains("\"success\"")));
    services.remove("editor");
  }

  static void searchLogs(TrialCluster cluster) {
    cluster.services().create("early", on(Checks.FRONT), "echo trial; sleep 86400");
    cluster.awaitReplicas("early", 1);
    cluster.apiarist("logging");
    cluster.services().probe("talker", on(Checks.FRONT), "echo trial");
    awaitLineWithNode(cluster, "talker");
    awaitLineWithNode(cluster, "early");
  }

  private static void awaitLineWithNode(TrialCluster cluster, String service) {
    String search = "9428/select/logsql/query?limit=1&query=service:" + service;
    await(cluster, "logging_victorialogs", search, service, "node");
  }

  /** Also repeats the command, which fails while tasks still use a network. */
  static void removeStacks(TrialCluster cluster) {
    Set<NodeId> withData = notes(cluster).keySet();
    cluster.until(
        "the nodes keep the data of the removed stacks for a day",
        () -> {
          cluster.services().docker("stack rm monitoring logging");
          Map<NodeId, List<DataNote>> notes = notes(cluster);
          require(notes.keySet().containsAll(withData), "only these notes are left: " + notes);
          return Observation.of(
              notes.values().stream()
                  .flatMap(List::stream)
                  .allMatch(it -> it.keepsNodeUntil().isPresent()),
              "notes: " + notes);
        });
    cluster.until(
        "no node is kept for local data",
        () -> {
          Set<NodeId> kept = notes(cluster).keySet();
          kept.forEach(
              node ->
                  cluster
                      .services()
                      .docker("node update --label-rm " + LabelKeys.DATA + " " + node));
          return Observation.of(kept.isEmpty(), "nodes with data: " + kept);
        });
  }

  private static Map<NodeId, List<DataNote>> notes(TrialCluster cluster) {
    return cluster.services().swarm().nodes().stream()
        .filter(node -> node.nodeLabels().containsKey(LabelKeys.DATA))
        .collect(toMap(Node::id, node -> DataNote.read(node, List.of())));
  }

  private static String query(String promQl) {
    return "/api/v1/query?query=" + URLEncoder.encode(promQl, UTF_8);
  }

  private static String login(TrialCluster cluster, String service) {
    StackLogin login =
        service.equals(Bundled.LOGGING.service()) ? StackLogin.LOGGING : StackLogin.MONITORING;
    return StackLogin.USER
        + ":"
        + login.password(cluster.trial().cluster().parameters()).orElseThrow();
  }

  /** Waits until a port on a service's node refuses strangers, and its JSON has some strings. */
  private static void await(
      TrialCluster cluster, String service, String portAndPath, String... strings) {
    Services services = cluster.services();
    cluster.awaitReplicas(service, 1);
    services.probe(
        "request",
        on(services.nodeOf(service)) + "--network host",
        "timeout 10 wget -qO- 'http://127.0.0.1:%1$s' 2>&1 | grep -q ' 401 ' && timeout 10 wget -qO- 'http://%2$s@127.0.0.1:%1$s'"
            .formatted(portAndPath, login(cluster, service)));
    cluster.until(
        service + " needs a login, and answers with " + String.join(", ", strings),
        () ->
            services.prints(
                "request",
                json -> Stream.of(strings).allMatch(it -> json.contains('"' + it + '"'))));
    services.remove("request");
  }
}
