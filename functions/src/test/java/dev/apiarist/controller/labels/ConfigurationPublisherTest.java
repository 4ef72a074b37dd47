package dev.apiarist.controller.labels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.routing.TraefikFilter;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfigurationPublisherTest {
  private static final Map<String, String> PROTECTED =
      Map.of("apiarist.port", "80", "apiarist.servicePath", "/", "apiarist.users", "ann:secret");

  private static final Map<String, String> ALERT =
      Map.of("com.df.alertName", "a", "com.df.alertIf", "up == 0");

  private static final String TRAEFIK_PORT = "traefik.http.services.web.loadbalancer.server.port";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  private ControllerMemory memory() {
    return new ControllerMemory(cluster.leases, cluster.clock.instant());
  }

  private void service(String name, Map<String, String> labels) {
    cluster.swarm.createService(name, 1, labels, List.of());
    cluster.nextMinute();
  }

  private void minutes(int count) {
    for (int minute = 0; minute < count; minute++) {
      cluster.nextMinute();
    }
  }

  private List<String> alarms() {
    return cluster.journal.decisions(DecisionKind.ALARM).stream()
        .map(it -> it.subject().name() + ": " + it.reason())
        .toList();
  }

  private String haproxy() {
    return ConfigurationPublisher.haproxy(memory()).orElseThrow();
  }

  private Optional<String> traefik(boolean exposedByDefault) {
    return ConfigurationPublisher.traefik(memory(), new TraefikFilter(exposedByDefault, ""));
  }

  private List<String> rules() {
    return ConfigurationPublisher.rules(memory());
  }

  private void assertRefused(DecisionKind kind, String reason) {
    assertThat(cluster.journal.decisions(kind))
        .singleElement()
        .satisfies(
            decision -> {
              assertThat(decision.subject().name()).isEqualTo("web");
              assertThat(decision.outcome()).isEqualTo(Decision.Outcome.REFUSED);
              assertThat(decision.reason()).isEqualTo(reason);
            });
  }

  @Test
  void storesTheRoutesOfNewServicesForBothRouters() {
    ConfigurationPublisher.startRoutes(memory());
    assertThat(traefik(true)).isEmpty();
    cluster.nextMinute();
    assertThat(haproxy()).contains("default_backend").doesNotContain("tasks.");

    service("web", Map.of("com.df.port", "80", "com.df.servicePath", "/"));
    service("api", Map.of("traefik.http.services.api.loadbalancer.server.port", "80"));

    assertThat(haproxy()).contains("tasks.web.proxy:80");
    assertThat(traefik(true).orElseThrow()).contains("http://api:80");
  }

  @Test
  void givesEveryRouterTheDomainOfTheBundledOne() {
    String proxy = cluster.swarm.createNetwork("proxy");
    String other = cluster.swarm.createNetwork("other");
    Map<String, String> route = Map.of("apiarist.port", "80", "apiarist.servicePath", "/");
    cluster.swarm.change(
        cluster.swarm.createService(ServiceRoutes.ROUTER, 1, Map.of(), List.of()),
        it -> it.networks(proxy).newRevision());
    cluster.swarm.change(
        cluster.swarm.createService("app", 1, route, List.of()),
        it -> it.networks(proxy, other).newRevision());
    cluster.swarm.settle();
    ConfigurationPublisher.startRoutes(memory());
    cluster.nextMinute();

    assertThat(haproxy()).contains("tasks.app.proxy:80").doesNotContain("tasks.app:80");
  }

  @Test
  void neitherRoutesNorScrapesANameThatCouldBePublic() {
    String backend = cluster.swarm.createNetwork("backend");
    Map<String, String> labels =
        Map.of("apiarist.port", "80", "apiarist.servicePath", "/", "apiarist.scrapePort", "80");
    cluster.swarm.change(
        cluster.swarm.createService("web", 1, labels, List.of()),
        it -> it.networks(backend).newRevision());
    cluster.swarm.settle();
    ConfigurationPublisher.startRoutes(memory());
    assertThat(rules()).isEmpty();

    minutes(3);

    assertThat(haproxy()).doesNotContain("tasks.web");
    assertThat(rules()).noneMatch(it -> it.contains("tasks.web"));
    assertThat(cluster.journal.decisions(DecisionKind.RULE).getFirst().reason())
        .contains("tasks.web could be a public domain", "network monitoring");
    assertThat(alarms())
        .singleElement()
        .asString()
        .contains("web: it lacks a route: tasks.web could be a public domain", "network proxy");
  }

  @Test
  void raisesAnAlarmForAPasswordWithoutACertificate() {
    ConfigurationPublisher.startRoutes(memory());
    service("web", PROTECTED);
    assertThat(haproxy()).doesNotContain("backend web");
    assertThat(alarms()).isEmpty();

    minutes(2);

    assertThat(alarms()).singleElement().asString().contains("apiarist.httpsOnly: \"false\"");
  }

  @Test
  void redirectsEveryPageWithAPasswordIfThereIsACertificate() {
    cluster.useCertificate();
    ConfigurationPublisher.startRoutes(memory());

    service("web", PROTECTED);

    assertThat(haproxy())
        .containsSubsequence(
            "redirect scheme https if { path_beg /.apiarist/stats }",
            "backend web\n",
            "redirect scheme https",
            "http-request auth");
  }

  @Test
  void raisesAnAlarmWhileNoRoutesCanBePublished() {
    Map<String, String> route = Map.of("apiarist.port", "80", "apiarist.servicePath", "/");
    ServiceId app = cluster.swarm.createService("app", 0, route, List.of());
    String network = cluster.swarm.createNetwork("proxy");
    cluster.swarm.change(app, it -> it.networks(network).newRevision());
    ConfigurationPublisher.startRoutes(memory());
    cluster.swarm.refuseNetworks(true);

    minutes(3);

    assertThat(alarms()).singleElement().asString().startsWith("routes: routers get no new routes");
  }

  @Test
  void traefikServesOnlyServicesThatAskForIt() {
    TraefikFilter unset = new TraefikFilter(Optional.empty(), "");
    ConfigurationPublisher.startRoutes(memory());
    assertThat(ConfigurationPublisher.traefik(memory(), unset)).isEmpty();
    service("private", Map.of(TRAEFIK_PORT, "80"));
    service("off", Map.of(TRAEFIK_PORT, "80", "traefik.enable", "false"));
    service("enabled", Map.of(TRAEFIK_PORT, "80", "traefik.enable", "true"));
    service("other", Map.of());

    assertThat(ConfigurationPublisher.traefik(memory(), unset).orElseThrow())
        .contains("http://enabled:80")
        .doesNotContain("private:", "off:");
    assertThat(alarms()).singleElement().asString().contains("private: ", "traefik.enable");
  }

  @Test
  void keepsTheRoutesWhileTheNameOfANetworkIsUnknown() {
    String proxy = cluster.swarm.createNetwork("proxy");
    Map<String, String> route = Map.of("apiarist.port", "80", "apiarist.servicePath", "/");
    ServiceId app = cluster.swarm.createService("app", 0, route, List.of());
    cluster.swarm.change(app, it -> it.networks(proxy).newRevision());
    ConfigurationPublisher.startRoutes(memory());
    cluster.nextMinute();
    String before = haproxy();

    cluster.swarm.refuseNetworks(true);
    service("new-web", Map.of("apiarist.port", "80", "apiarist.servicePath", "/new"));
    assertThat(haproxy()).isEqualTo(before).contains("tasks.app.proxy:80");

    cluster.swarm.refuseNetworks(false);
    cluster.nextMinute();
    assertThat(haproxy()).contains("tasks.app.proxy:80", "tasks.new-web:80");
  }

  @Test
  void letsPrometheusFindTasksOnlyInItsNetwork() {
    assertThat(rules()).isEmpty();

    service("web", Map.of("apiarist.scrapePort", "80"));

    assertThat(rules()).anyMatch(it -> it.contains("[\"tasks.web.monitoring\"]"));
  }

  @Test
  void reportsAQueueThatTheControllerMayNotRead() {
    cluster.loads.refuse("orders", "it is not allowed");

    service(
        "web",
        Map.of("apiarist.queue", "orders", "apiarist.scaleMin", "1", "apiarist.scaleMax", "2"));

    assertRefused(DecisionKind.RULE, "it is not allowed");
  }

  @Test
  void storesTheSelectionsOfServicesThatTraefiksRead() {
    ConfigurationPublisher.startRoutes(memory());
    service("all", Map.of(TRAEFIK_PORT, "80"));
    assertThat(traefik(false)).isEmpty();
    service("enabled", Map.of(TRAEFIK_PORT, "80", "traefik.enable", "true"));

    assertThat(traefik(false).orElseThrow()).contains("http://enabled:80").doesNotContain("all:");
    assertThat(cluster.journal.decisions(DecisionKind.ROUTE)).isEmpty();

    cluster.clock.advance(Duration.ofHours(25));
    cluster.nextMinute();
    assertThat(traefik(false)).isEmpty();
  }

  @Test
  void storesAtMostTenSelections() {
    ConfigurationPublisher.startRoutes(memory());
    for (int i = 0; i <= ConfigurationPublisher.MAX_FILTERS; i++) {
      ConfigurationPublisher.traefik(memory(), new TraefikFilter(true, "Label(`a`, `" + i + "`)"));
    }
    cluster.nextMinute();

    assertThat(ConfigurationPublisher.traefik(memory(), new TraefikFilter(true, "Label(`a`, `9`)")))
        .isPresent();
    assertThat(
            ConfigurationPublisher.traefik(memory(), new TraefikFilter(true, "Label(`a`, `10`)")))
        .isEmpty();
  }

  /** Docker reports no event when a task starts or ends. */
  @Test
  void continuesUntilStickySessionsHaveTheirNewTasks() {
    ConfigurationPublisher.startRoutes(memory());
    service("web", Map.of(TRAEFIK_PORT, "80"));
    service(
        "shop",
        Map.of(TRAEFIK_PORT, "80", "traefik.http.services.web.loadbalancer.sticky.cookie", "true"));
    assertThat(cluster.inProgress).isEmpty();

    for (String name : List.of("web", "shop")) {
      cluster.swarm.setUpdateStatus(
          cluster.swarm.service(name).id(), Service.UpdateStatus.IN_PROGRESS);
    }
    cluster.nextMinute();

    assertThat(cluster.inProgress)
        .containsExactly(Map.entry("route", "Traefik needs the new tasks of shop"));
  }

  @Test
  void reportsARefusedRouteOnce() {
    ConfigurationPublisher.startRoutes(memory());
    service("web", Map.of("com.df.port", "80", "com.df.userAgent", "admin"));
    cluster.nextMinute();

    assertRefused(
        DecisionKind.ROUTE, "its label com.df.userAgent is not supported, so it has no route");
  }

  @Test
  void reportsALabelWithoutEffectOnce() {
    service("web", Map.of("apiarist.reschedule", "perhaps"));
    cluster.nextMinute();
    cluster.nextMinute();

    assertRefused(
        DecisionKind.RULE, "its label apiarist.reschedule must be true or false, not perhaps");
  }

  @Test
  void storesTheRulesWhilePrometheusReadsThem() {
    service("web", ALERT);
    assertThat(rules()).isEmpty();
    cluster.nextMinute();
    assertThat(rules()).singleElement().asString().startsWith("web.alertIf.rules {\"groups\":[{");

    service("api", ALERT);
    cluster.swarm.removeService(cluster.swarm.service("web").id());
    cluster.nextMinute();
    assertThat(rules()).singleElement().asString().startsWith("api.alertIf.rules ");

    cluster.clock.advance(Duration.ofHours(4));
    service("db", ALERT);
    assertThat(rules()).hasSize(1);
  }

  @Test
  void reportsAServiceThatNeedsPrometheusToScale() {
    service(
        "web", Map.of("apiarist.cpu", "70%", "apiarist.scaleMin", "1", "apiarist.scaleMax", "5"));
    cluster.nextMinute();

    assertRefused(
        DecisionKind.RULE,
        "it does not scale by use: deploy Prometheus with ./apiarist monitoring");
  }
}
