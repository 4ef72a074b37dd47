package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.StackDeployment.Bundled;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.store.StackLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Prometheus, Alertmanager and Grafana, with their exporters. */
public record MonitoringStack() implements BundledStack {
  public static final String ALERTMANAGER_PORT = "ALERTMANAGER_PORT";
  private static final String USUAL_PORT = "9093";
  private static final String CONSTRAINT = "MONITORING_CONSTRAINT";
  private static final String GROUPS = "WORKER_GROUPS";
  private static final String ROLE = "GRAFANA_ROLE";
  private static final String HASH = "PASSWORD_HASH";

  @Override
  public String name() {
    return Bundled.MONITORING.stack();
  }

  @Override
  public Optional<StackLogin> login() {
    return Optional.of(StackLogin.MONITORING);
  }

  @Override
  public Map<String, String> prepareLocalCloud(DemoImages images) {
    return images.publishMonitoring();
  }

  @Override
  public void choose(
      Settings settings, StackState state, Swarm swarm, Optional<ClusterTemplate> template) {
    DeployedService prometheus = DeployedService.in(state, BundledClient.PROMETHEUS.service());
    DeployedService grafana = DeployedService.in(state, "monitoring_grafana");
    DeployedService alertmanager = DeployedService.in(state, "monitoring_alertmanager");
    settings.deriveWebhook(prometheus);
    settings.keepImage("PROMETHEUS_IMAGE", prometheus);
    settings.keepImage("ALERTMANAGER_IMAGE", alertmanager);
    settings.keepImage("GRAFANA_IMAGE", grafana);
    settings.keepImage(
        "NODE_EXPORTER_IMAGE", DeployedService.in(state, "monitoring_node-exporter"));
    settings.keepImage("CADVISOR_IMAGE", DeployedService.in(state, "monitoring_cadvisor"));
    settings.keep("PROMETHEUS_RETENTION", prometheus.flag("--storage.tsdb.retention.time"));
    settings.keep("ENDPOINT_MODE", prometheus.endpointMode());
    settings.keep("PORT_MODE", prometheus.portMode());
    settings.keep("GRAFANA_REPLICAS", grafana.replicas());
    keepLogin(settings, prometheus, grafana);
    choosePort(settings, alertmanager.publishedPort(), template);
    String constraint =
        state.services().isEmpty()
            ? settings.derive(
                CONSTRAINT, Optional.empty(), firstConstraint(settings, state, template))
            : settings.keep(CONSTRAINT, constraintOf(prometheus, alertmanager));
    KeptAlerts.keep(state, settings);
    settings.setInternal(GROUPS, groupPattern(template));
    DataNodes data = new DataNodes(state, template, constraint, settings);
    settings.setInternal("PROMETHEUS_PIN", data.pinFor(prometheus).constraint());
    settings.setInternal("GRAFANA_PIN", data.pinFor(grafana).constraint());
  }

  private static void keepLogin(
      Settings settings, DeployedService prometheus, DeployedService grafana) {
    String password =
        settings.password("MONITORING_PASSWORD", StackLogin.MONITORING, Optional.empty());
    // Grafana's script puts it into JSON, and bcrypt ignores further characters.
    if (!password.matches("[\\w.+/=-]{12,72}")) {
      throw new CommandException(
          "the parameter %s must have 12 to 72 letters, digits or _.+/=-. Delete it to get a new password"
              .formatted(StackLogin.MONITORING.parameter()));
    }
    settings.setInternal(HASH, StackLogin.hash(password, prometheus.variable(HASH)));
    // Up to 0.7, visitors had the role without a login.
    Optional<String> role =
        grafana.variable(ROLE).or(() -> grafana.variable("GF_AUTH_ANONYMOUS_ORG_ROLE"));
    settings.keep(ROLE, role);
    if (!settings.fromCaller(ROLE).orElse("").matches("|Viewer|Editor|Admin")) {
      throw new CommandException(ROLE + " must be Viewer, Editor or Admin");
    }
  }

  /**
   * Chooses the default group if it has an active node. Prometheus keeps its node from upgrades,
   * which matters more on the node of a router or a database.
   */
  private static String firstConstraint(
      Settings settings, StackState state, Optional<ClusterTemplate> template) {
    List<Node> active = state.nodes().stream().filter(Node::isSchedulable).toList();
    return template
        .flatMap(ClusterTemplate::defaultGroup)
        .map(group -> "node.labels.%s == %s".formatted(LabelKeys.GROUP, group))
        .filter(it -> active.stream().anyMatch(node -> Constraint.areMet(node, List.of(it))))
        .orElse(settings.defaultOf(CONSTRAINT));
  }

  /** Alertmanager separates the alerts of these groups. Empty text matches none. */
  private static String groupPattern(Optional<ClusterTemplate> template) {
    return String.join("|", new TreeSet<>(template.map(ClusterTemplate::groups).orElse(Set.of())));
  }

  /** A constraint that only one service has was added by hand. */
  private static Optional<String> constraintOf(DeployedService prometheus, DeployedService other) {
    List<String> all = prometheus.constraints();
    return all.stream()
        .filter(other.constraints()::contains)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  /**
   * The usual port follows {@code notify.alertmanager}. Only a user can have chosen another one.
   */
  private static void choosePort(
      Settings settings, Optional<String> deployed, Optional<ClusterTemplate> template) {
    boolean isUsers = deployed.filter(it -> !it.isEmpty() && !it.equals(USUAL_PORT)).isPresent();
    if (template.isPresent() && !isUsers) {
      settings.derive(
          ALERTMANAGER_PORT, deployed, template.get().notifiesAlertmanager() ? USUAL_PORT : "");
      return;
    }
    // In doubt, a new stack gets the port, so that no notification is lost.
    settings.derive(ALERTMANAGER_PORT, deployed, deployed.orElse(USUAL_PORT));
  }
}
