package dev.apiarist.cluster.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TasksDomainsTest {
  private final FakeSwarm swarm = TestWebhook.standard().nodes("front").swarm;
  private final String proxy = swarm.createNetwork("proxy");
  private final String other = swarm.createNetwork("other");

  @ParameterizedTest
  @CsvSource({
    "app, tasks.app.proxy",
    "Shop, tasks.Shop.proxy",
    "xn--p1ai, tasks.xn--p1ai.proxy",
    "shop_app, tasks.shop_app",
    "my-app, tasks.my-app",
    "hello1, tasks.hello1"
  })
  void addsTheNetworkToWhatCouldBeATopLevelDomain(String name, String expected) {
    run("router", proxy);

    assertThat(domain(run(name, proxy))).isEqualTo(expected);
  }

  @Test
  void addsItForAServiceThatSharesNoNetworkWithTheClient() {
    run("router", proxy);

    assertThat(domain(run("app"))).isEqualTo("tasks.app.proxy");
    assertThat(domain(run("dev", other))).isEqualTo("tasks.dev.proxy");
  }

  @Test
  void keepsAServiceInReachThatSharesOnlyAnotherNetwork() {
    run("router", proxy, other);
    ServiceId app = run("app", other);

    assertThat(domain(app)).isEqualTo("tasks.app");
    assertThat(couldBePublic(app)).isTrue();
    assertThat(couldBePublic(run("dev", proxy, other))).isFalse();
    assertThat(couldBePublic(run("shop_app", other))).isFalse();
  }

  @Test
  void addsItOnceTheOldTasksHaveMoved() {
    run("router", proxy, other);
    ServiceId app = run("app", other);

    swarm.change(app, it -> it.networks(proxy).newRevision());
    assertThat(domain(app)).isEqualTo("tasks.app");

    swarm.settle();
    assertThat(domain(app)).isEqualTo("tasks.app.proxy");
  }

  @Test
  void expectsAClientOfAnotherNameInAnyNetwork() {
    assertThat(domain(run("app", other))).isEqualTo("tasks.app");
    assertThat(domain(run("dev", proxy, other))).isEqualTo("tasks.dev.proxy");
  }

  @Test
  void expectsAServiceWithTheDeprecatedFieldInAnyNetworkOfTheClient() {
    Service app =
        SwarmReader.readService(
            Json.parse(
                """
                {"ID": "app", "Spec": {"Name": "app", "Mode": {"Replicated": {}}, "Networks": [{"Target": "any"}]}}
                """));
    ServiceId router = run("router", proxy);
    assertThat(domains().of(app)).isEqualTo("tasks.app.proxy");
    assertThat(domains().isOutOfReach(app)).isFalse();

    swarm.change(router, it -> it.networks(proxy, other).newRevision());
    swarm.settle();
    assertThat(domains().of(app)).isEqualTo("tasks.app");
  }

  private ServiceId run(String name, String... networks) {
    ServiceId id = swarm.createService(name, 2, Map.of(), List.of());
    swarm.change(id, it -> it.networks(networks).newRevision());
    swarm.settle();
    return id;
  }

  private String domain(ServiceId service) {
    return domains().of(swarm.service(service));
  }

  private boolean couldBePublic(ServiceId service) {
    return domains().couldBePublic(swarm.service(service));
  }

  private TasksDomains domains() {
    return new TasksDomains(swarm.state(), "router", "proxy");
  }
}
