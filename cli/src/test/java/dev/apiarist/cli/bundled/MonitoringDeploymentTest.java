package dev.apiarist.cli.bundled;

import static dev.apiarist.cli.bundled.BundledTestStack.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.store.StackLogin;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringDeploymentTest {
  private static final String PORT = "ALERTMANAGER_PORT";

  private final BundledTestStack stack = new BundledTestStack(new MonitoringStack());

  @Test
  void theUsualPortFollowsTheNotificationsOfTheCluster() {
    stack.deploy();
    stack.template = template("", true);
    assertThat(stack.deploy()).contains(PORT + " from unset to 9093");
    assertThat(stack.deploy(PORT + "=")).contains(PORT + " from 9093 to unset");
    stack.deploy();

    stack.template = template("", false);

    assertThat(stack.deploy()).contains(PORT + " from 9093 to unset");
  }

  @Test
  void withoutTheTemplateOnlyANewStackGetsThePort() {
    stack.template = Optional.empty();
    assertThat(stack.deploy()).contains("sets " + PORT + "=9093");
    stack.deploy(PORT + "=");

    assertThat(stack.deploy()).doesNotContain(PORT);
  }

  @ParameterizedTest
  @ValueSource(strings = {PORT + "=9193", "GRAFANA_ROLE=Editor"})
  void keepsASetting(String setting) {
    stack.deploy(setting);

    assertThat(stack.deploy()).contains("keeps " + setting).doesNotContain("warning");
  }

  @Test
  void keepsItsPasswordAndItsTasksUntilTheParameterIsDeleted() {
    String output = stack.deploy();
    String password = StackLogin.MONITORING.password(stack.parameters).orElseThrow();
    String before = stack.running("prometheus").getFirst().id();

    stack.deploy();

    assertThat(output + Json.write(stack.live("prometheus").spec().json()))
        .doesNotContain(password);
    assertThat(stack.variables).containsEntry("MONITORING_PASSWORD", password);
    assertThat(stack.running("prometheus")).map(Task::id).containsExactly(before);

    stack.parameters.delete(List.of("monitoring-password"));
    stack.deploy();

    assertThat(stack.variables).doesNotContainValue(password);
    assertThat(stack.running("prometheus")).map(Task::id).doesNotContain(before);
  }

  @Test
  void refusesALoginThatGrafanaWouldNotGet() {
    assertThatThrownBy(() -> stack.deploy("GRAFANA_ROLE=editor")).hasMessageContaining("Viewer");
    assertThat(StackLogin.MONITORING.password(stack.parameters)).isEmpty();

    stack.parameters.putSecret("monitoring-password", "a long \"password\"");
    assertThatThrownBy(stack::deploy).hasMessageContaining("Delete it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus", "grafana"})
  void staysWithItsDataAlthoughOtherNodesAreEmptier(String service) {
    stack.deploy("GRAFANA_ROLE=Editor", "MONITORING_CONSTRAINT=node.hostname == web3");
    Task before = stack.running(service).getFirst();

    stack.deploy("MONITORING_CONSTRAINT=", "PROMETHEUS_IMAGE=p:2", "GRAFANA_IMAGE=g:2");

    assertThat(stack.running(service)).map(Task::id).doesNotContain(before.id());
    assertThat(before.node()).contains(stack.nodeOf(service));
  }

  @Test
  void tellsAlertmanagerTheGroups() {
    stack.deploy();

    assertThat(stack.variables).containsEntry("WORKER_GROUPS", "front|web");
  }

  @Test
  void aNewStackStartsInTheDefaultGroup() {
    String setting = "MONITORING_CONSTRAINT=node.labels.apiarist.group == web";

    assertThat(stack.deploy()).contains("sets " + setting);
    assertThat(stack.engine.swarm.node(stack.nodeOf("prometheus")).hostname()).startsWith("web");
    assertThat(stack.deploy()).contains("keeps " + setting);
  }

  @Test
  void aNewStackTakesAnyWorkerIfTheDefaultGroupHasNoActiveNode() {
    stack.engine.swarm.nodes().stream()
        .filter(it -> it.hostname().startsWith("web"))
        .forEach(it -> stack.engine.swarm.state(it.id(), Node.State.DOWN));

    stack.deploy();

    assertThat(stack.variables).containsEntry("MONITORING_CONSTRAINT", "node.role == worker");
  }

  @Test
  void anExistingStackStaysOutsideTheDefaultGroup() {
    stack.deploy("MONITORING_CONSTRAINT=node.hostname == edge1");
    stack.deploy("MONITORING_CONSTRAINT=");

    assertThat(stack.deploy()).doesNotContain("MONITORING_CONSTRAINT", "warning");
    assertThat(stack.engine.swarm.node(stack.nodeOf("prometheus")).hostname()).isEqualTo("edge1");
  }

  @Test
  void takesNoConstraintThatWasAddedByHandForItsSetting() {
    stack.deploy("MONITORING_CONSTRAINT=node.role != manager");
    Spec spec = stack.live("prometheus").spec();
    stack.engine.services.put(
        spec.withConstraints(List.of("node.id!=0", "node.role != manager")).json());

    assertThat(stack.deploy()).contains("keeps MONITORING_CONSTRAINT=node.role != manager");
  }

  @Test
  void leavesItsDataOnlyForANewConstraint() {
    stack.deploy("MONITORING_CONSTRAINT=node.hostname == web3");

    assertThat(stack.deploy("MONITORING_CONSTRAINT=node.hostname == web4", "ABANDON_DATA=true"))
        .contains("prometheus leaves its data behind on web3");
  }

  @Test
  void waitsForTheNodeWithItsDataUntilItIsGone() {
    stack.deploy();
    stack.deploy();
    NodeId node = stack.nodeOf("prometheus");
    stack.engine.swarm.state(node, Node.State.DOWN);
    assertThatThrownBy(stack::deploy).hasMessageContaining("which has its data");

    stack.engine.swarm.removeNode(node, true);

    stack.deploy();
    assertThat(stack.nodeOf("prometheus")).isNotEqualTo(node);
  }

  @Test
  void keepsTheAlertsThatWereAddedByHand() {
    stack.deploy();
    assertThat(stack.deploy()).doesNotContain("alerts on");
    Spec spec = stack.live("node-exporter").spec();
    var labels = new HashMap<>(spec.service().labels());
    labels.put("com.df.alertAnnotations.1", "summary=$value °C");
    var changed = new HashMap<>(spec.json());
    changed.put("Labels", labels);
    stack.engine.services.put(changed);

    assertThat(stack.deploy()).contains("keeps your alerts on monitoring_node-exporter");
    assertThat(stack.variables.get("KEPT_ALERTS"))
        .contains("summary=$$value \\U000000B0C")
        .doesNotContain("scrapePort");
  }

  @Test
  void refusesToStopItsTasksForAConstraintThatNoNodeMeets() {
    stack.deploy();

    assertThatThrownBy(() -> stack.deploy("MONITORING_CONSTRAINT=node.hostname == nosuch"))
        .hasMessageStartingWith("monitoring_prometheus would stop");
  }
}
