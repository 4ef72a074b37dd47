package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends long connections and gRPC through two routers. The scenarios are in {@code
 * traffic/visitors.js}. {@code ./apiarist test --week TrafficIT} runs this class.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrafficIT {
  private static final Path FILES =
      Path.of("src/test/resources/dev/apiarist/e2e/traffic").toAbsolutePath();
  private static final String DEPLOY =
      "./apiarist stack deploy --watch 5s --timeout 5m -c stack.yml shop";
  private static final String ON_THIS_HOST =
      "env -u DOCKER_HOST -u DOCKER_TLS_VERIFY -u DOCKER_CERT_PATH ";
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 2, max: 2}
        front: {min: 2, max: 2}
      ingress: {group: front, ports: [80]}
      """;

  @AutoClose private SmallCloud cloud;
  private OperatorShell shell;

  @BeforeAll
  void deployTheApplication(@TempDir Path home, @TempDir Path folder) throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
    cloud.await(
        "all nodes",
        () -> cloud.forCommands().groups().groups().stream().allMatch(ProductionShop::isComplete));
    shell = OperatorShell.open(cloud, folder);
    shell.succeed(
        "cp '%s'/* . && npm install --ignore-scripts --no-audit --no-fund".formatted(FILES));
    shell.succeed(
        ON_THIS_HOST + "bash image.sh " + cloud.images().registry().forThisHost() + "/traffic:1");
    shell.succeed(
        "HAPROXY_IMAGE=%s sh '%s'"
            .formatted(
                cloud.images().publishRouter(),
                Path.of("../stacks/ingress/deploy.sh").toAbsolutePath()));
    shell.succeed(DEPLOY);
    cloud.await("the routes", () -> shell.run(requestsTo("app.test")).succeeded());
  }

  @Order(1)
  @ParameterizedTest
  @ValueSource(strings = {"http2", "grpc", "source", "cookies"})
  void carries(String scenario) {
    play(scenario, "");
  }

  @Order(2)
  @Test
  void aNewRouteCutsNoConnection() {
    String route =
        "docker service update --detach --label-add apiarist.serviceDomain.3=staging.test shop_app";
    play(
        "reload",
        "%s; until %s; do sleep 2; done; sleep 80".formatted(route, requestsTo("staging.test")));
  }

  @Order(3)
  @Test
  void aReleaseLosesNoRequestOrCall() {
    play("release", "RELEASE=2 " + DEPLOY);
    play("source", "");
  }

  @Order(4)
  @Test
  void aVisitorMayBeOfflineForAMinute() {
    String rule =
        onNode(routers().getFirst())
            + "iptables -t raw %s PREROUTING -i eth0 -p tcp --dport 80 -j DROP";
    play("offlineVisitor", rule.formatted("-I") + "; sleep 60; " + rule.formatted("-D"));
  }

  @Order(5)
  @Test
  void oneRouterServesWhenSwarmStopsAll() {
    List<String> addresses = routers().stream().map(cloud::address).toList();
    Set<String> restarted = new HashSet<>();
    shell.succeed("docker service update --detach --force --update-parallelism 0 ingress_router");

    cloud.await(
        "the restart of each router",
        () -> {
          List<String> away = addresses.stream().filter(it -> !isHealthy(it)).toList();
          assertThat(away).hasSizeLessThan(addresses.size());
          restarted.addAll(away);
          return away.isEmpty() && restarted.containsAll(addresses);
        });
  }

  private boolean isHealthy(String router) {
    return shell
        .run("curl -fs -m 5 -o /dev/null http://" + router + "/.apiarist/health")
        .succeeded();
  }

  @Order(6)
  @Test
  void connectionsToASilentWorkerEnd() {
    spreadTheTasks();
    String worker = onNode(cloud.workers().getFirst());
    play(
        "deadWorker",
        worker
            + "iptables -I INPUT -i eth0 -j DROP; "
            + worker
            + "iptables -I OUTPUT -o eth0 -j DROP");
  }

  /** A release can leave both on one worker. */
  private void spreadTheTasks() {
    shell.succeed(
        "docker service scale shop_app=1 >/dev/null && docker service scale shop_app=2 >/dev/null");
    String nodes = "docker service ps --filter desired-state=running --format '{{.Node}}' shop_app";
    assertThat(shell.succeed(nodes).lines()).hasSize(2).doesNotHaveDuplicates();
  }

  private void play(String scenario, String event) {
    String addresses = routers().stream().map(cloud::address).collect(Collectors.joining(" "));
    shell.succeed("ROUTERS='%s' node visitors.js %s '%s'".formatted(addresses, scenario, event));
  }

  private String requestsTo(String host) {
    return routers().stream()
        .map(
            it -> "curl -fsS -o /dev/null -H Host:%s http://%s/".formatted(host, cloud.address(it)))
        .collect(Collectors.joining(" && "));
  }

  private static String onNode(String instance) {
    return "%1$sdocker exec $(%1$sdocker ps --quiet --filter name=%2$s) "
        .formatted(ON_THIS_HOST, instance);
  }

  private List<String> routers() {
    return cloud.members("front").stream().map(it -> it.instance().value()).toList();
  }
}
