package dev.apiarist.cli.bundled;

import static dev.apiarist.cli.bundled.BundledTestStack.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.fake.FakeSwarm;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterStackTest {
  private final BundledTestStack stack = new BundledTestStack(new RouterStack());
  private List<Task> routers = List.of();

  @BeforeEach
  void deployTheRouters() {
    stack.deploy();
    routers = stack.running("router");
  }

  private void assertRefused(String reason, String... variables) {
    assertThatThrownBy(() -> stack.deploy(variables)).hasMessageContaining(reason);
    assertThat(stack.running("router")).hasSize(2).isEqualTo(routers);
  }

  @Test
  void followsTheGroupOfTheLoadBalancer() {
    stack.template = template("web", false);

    assertThat(stack.deploy()).contains("changes INGRESS_GROUP from edge to web");
  }

  @Test
  void keepsItsGroupIfTheClusterNamesNoBetterOne() {
    for (var template :
        List.of(
            template("", false),
            template("web", false, "edge"),
            Optional.<ClusterTemplate>empty())) {
      stack.template = template;

      assertThat(stack.deploy("INGRESS_GROUP=")).contains("keeps INGRESS_GROUP=edge");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "INGRESS_GROUP=web, the load balancer would have no router",
    "HAPROXY_IMAGE=haproxy:missing, the registry does not have",
    "TIMEOUT_SERVER=90s, TIMEOUT_SERVER must be a whole number",
    "HAPROXY_IMAGE=1.dkr.ecr.test/haproxy:missing, the nodes cannot start",
    "LEAVE_SECONDS=long, LEAVE_SECONDS must be a number",
    "TCP_RETRIES2=0, TCP_RETRIES2 must be a number from 5",
    "MAXCONN=many, MAXCONN must be a whole number",
    "BALANCE=least, BALANCE must be",
  })
  void refusesWhatWouldStopTheRouters(String variable, String reason) {
    assertRefused(reason, variable);
  }

  @Test
  void acceptsTheUnitsOfSleep() {
    stack.deploy("LEAVE_SECONDS=90s");

    assertThat(stack.deploy()).contains("keeps LEAVE_SECONDS=90s");
  }

  @Test
  void stopsNoRouterBeforeItsNodeHasTheImageFromEcr() {
    stack.engine.registry.fail("1.dkr.ecr.test/haproxy");
    var _ = stack.engine.time.repeat(Duration.ofMinutes(1), stack.engine.registry::recover);

    assertThat(stack.deploy("HAPROXY_IMAGE=1.dkr.ecr.test/haproxy:1"))
        .contains("0 of 2 nodes have it");
    assertThat(stack.live("router").tasks()).noneMatch(Task::hasFailed);
    assertThat(stack.engine.swarm.services()).map(Service::name).containsExactly("ingress_router");
  }

  @Test
  void waitsForALeavingNode() {
    Node node = stack.engine.swarm.node(stack.nodeOf("router"));
    Removal removal = Removal.begin(node, Removal.Cause.UPGRADE, stack.engine.time.instant());
    stack.engine.swarm.changeNode(node.id(), removal.change(Map.of()));

    assertRefused("has left the swarm", "MAXCONN=100");
  }

  @Test
  void refusesAGroupWithoutNodes() {
    stack.template = template("empty", false);

    assertRefused("empty has no active node");
  }

  @Test
  void warnsOfAMoveThatItCannotCheck() {
    stack.template = Optional.empty();

    assertThat(stack.deploy("INGRESS_GROUP=web")).contains("warning: without cloudformation");
  }

  @Test
  void warnsWhenItKeepsTrustingForwardedHeaders() {
    assertThat(stack.deploy("TRUST_FORWARDED_HEADERS=true")).doesNotContain("warning");
    assertThat(stack.deploy()).contains("warning: with TRUST_FORWARDED_HEADERS=true");
  }

  @Test
  void isReadyOnlyWhenEveryRouterIsNew() {
    stack.deploy("MAXCONN=100");
    assertThat(stack.running("router"))
        .map(Task::id)
        .hasSize(2)
        .doesNotContainAnyElementsOf(routers.stream().map(Task::id).toList());
  }

  @Test
  void isNotReadyWhileAPausedNodeKeepsTheOldRouter() {
    stack.engine.swarm.changeNode(
        stack.nodeOf("router"), NodeChange.availability(Node.Availability.PAUSE));

    assertThatThrownBy(() -> stack.deploy("MAXCONN=100"))
        .hasMessageContaining("keeps its earlier version on edge");
  }

  @Test
  void waitsForTheRouterOfANodeThatTheControllerHolds() {
    NodeId node = stack.nodeOf("router");
    FakeSwarm swarm = stack.engine.swarm;
    swarm.changeNode(node, NodeChange.availability(Node.Availability.PAUSE));
    swarm.changeNode(node, NodeChange.labels(Map.of(LabelKeys.HELD, "2026-11-21T08:00:00Z")));
    var _ =
        stack.engine.time.repeat(
            Duration.ofMinutes(8),
            () -> swarm.changeNode(node, NodeChange.availability(Node.Availability.ACTIVE)));

    assertThat(stack.deploy("MAXCONN=100")).contains("the controller activates edge");
    assertThat(stack.running("router")).hasSize(2).allMatch(stack.live("router")::isCurrent);
  }

  @Test
  void isNotReadyWithoutANode() {
    BundledTestStack fresh = new BundledTestStack(new RouterStack());

    assertThatThrownBy(() -> fresh.deploy("INGRESS_GROUP=none"))
        .hasMessageContaining("no node can run it");
  }

  @Test
  void refusesAnImageThatTheNodesCannotStart() {
    stack.engine.registry.fail("private");

    assertRefused("No such image", "HAPROXY_IMAGE=private:1");
  }

  private void loseAfterTheTrial(String... images) {
    stack.beforeWrite =
        () -> {
          List.of(images).forEach(stack.engine.registry::fail);
          stack.engine.containers.forgetImages();
        };
  }

  @Test
  void returnsToItsSettingsIfANewRouterFails() {
    loseAfterTheTrial("private");

    assertThatThrownBy(() -> stack.deploy("HAPROXY_IMAGE=private:1"))
        .hasMessageContainingAll("No such image", "restored the earlier settings");

    assertThat(stack.running("router")).hasSize(2);
  }

  @Test
  void reportsNoRestorationIfTheRollbackFailsToo() {
    loseAfterTheTrial("private", "haproxy");

    assertThatThrownBy(() -> stack.deploy("HAPROXY_IMAGE=private:1"))
        .hasMessageNotContaining("restored")
        .hasMessageContaining("rollback has failed too");
  }

  @Test
  void doesNotKeepABrokenSettingOfAnInterruptedCommand() {
    Map<String, String> broken = new HashMap<>(stack.variables);
    broken.put("HAPROXY_IMAGE", "haproxy:missing");
    stack.write(broken);
    stack.engine.swarm.orchestrate();

    assertThat(stack.deploy()).contains("has not finished its update").doesNotContain("missing");
  }

  @Test
  void saysThatTheTagOfItsDefaultImageHasMoved() {
    stack.engine.registry.push(stack.live("router").spec().image().name());

    assertThat(stack.deploy()).contains("changes the image of ingress_router");
  }

  @Test
  void letsDockerKeepTheDigestIfTheRegistryFails() {
    assertThat(stack.variables).containsEntry("RESOLVE_IMAGE", "");
    stack.engine.registry.fail("haproxy");

    assertThat(stack.deploy()).contains("keep their digests");
    assertThat(stack.running("router")).isEqualTo(routers);
  }

  @Test
  void waitsForTheLoginToEcr() {
    BundledTestStack fresh = new BundledTestStack(new RouterStack());
    fresh.engine.registry.fail("1.dkr.ecr.test/haproxy");
    var _ = fresh.engine.time.repeat(Duration.ofMinutes(1), fresh.engine.registry::recover);

    assertThat(fresh.deploy("HAPROXY_IMAGE=1.dkr.ecr.test/haproxy:1"))
        .contains("waits for its image");
    assertThat(fresh.variables).containsEntry("FAILURE_ACTION", "pause");
  }
}
