package dev.apiarist.cluster.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TasksDomainsTest {
  private static final String ROUTER = BundledClient.ROUTER.service();

  private final Map<String, String> networks = new HashMap<>();
  private final FakeSwarm swarm = TestWebhook.standard().nodes("front").swarm;
  private final String proxy = network("proxy");
  private final String other = network("other");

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
    run(ROUTER, proxy);

    assertThat(domain(run(name, proxy))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # router        | service         | for the router       | for any client
          proxy           |                 | tasks.app.proxy      | tasks.app.proxy
          proxy           | proxy           | tasks.app.proxy      | tasks.app.proxy
          proxy           | proxy other     | tasks.app.proxy      | tasks.app
          proxy           | other           | tasks.app.proxy      | tasks.app
          proxy           | our_net         | tasks.app.our_net    | tasks.app.our_net
          proxy           | monitoring      | tasks.app.monitoring | tasks.app.monitoring
          proxy other     | other           | tasks.app            | tasks.app
          proxy other     | other proxy     | tasks.app.proxy      | tasks.app
          proxy our_net   | other our_net   | tasks.app.our_net    | tasks.app
          proxy a_net     | a_net proxy     | tasks.app.proxy      | tasks.app
          proxy Our_Net   | Our_Net         | tasks.app            | tasks.app
          proxy our_x.com | our_x.com       | tasks.app            | tasks.app
          proxy nameless  | nameless        | tasks.app.proxy      | tasks.app.proxy
          nameless other  | nameless other  | tasks.app            | tasks.app
          """)
  void namesANetworkOnlyIfTheClientStillFindsTheTasks(
      String ofRouter, String ofService, String forRouter, String forAnyClient) {
    run(ROUTER, ids(ofRouter));
    Service app = swarm.service(run("app", ids(ofService)));

    assertThat(domains().of(app).name()).isEqualTo(forRouter);
    assertThat(domains().forAnyClient(app).name()).isEqualTo(forAnyClient);
    assertThat(domains().of(app).couldBePublic()).isEqualTo(forRouter.equals("tasks.app"));
  }

  @Test
  void keepsTheDomainWhileItsNetworkHasNoTasks() {
    ServiceId app = swarm.createService("app", 0, Map.of(), List.of());
    String network = network("our_net");
    swarm.change(app, it -> it.networks(network).newRevision());
    swarm.settle();

    assertThat(swarm.state().networks()).isEmpty();
    assertThat(domain(app)).isEqualTo("tasks.app.our_net");
  }

  @Test
  void staysPrivateWhileAManagerWithoutALeaderListsNoNetworks() {
    ServiceId app = swarm.createService("app", 0, Map.of(), List.of());
    swarm.change(app, it -> it.networks(network("our_net")).newRevision());
    var names = new NetworkNames(swarm.state(), List::of);

    var domains = new TasksDomains(swarm.state(), names, BundledClient.ROUTER);

    assertThat(domains.forAnyClient(swarm.service(app)).name()).isEqualTo("tasks.app.proxy");
  }

  @Test
  void asksNoManagerForANetworkWithTasks() {
    Service app = swarm.service(run("app", proxy));
    var names = new NetworkNames(swarm.state(), () -> fail("it asks a manager"));

    assertThat(new TasksDomains(swarm.state(), names, BundledClient.ROUTER).of(app).name())
        .isEqualTo("tasks.app.proxy");
  }

  @Test
  void addsItOnceTheOldTasksHaveMoved() {
    run(ROUTER, proxy, other);
    ServiceId app = run("app", other);

    swarm.change(app, it -> it.networks(proxy).newRevision());
    assertThat(domain(app)).isEqualTo("tasks.app");

    swarm.settle();
    assertThat(domain(app)).isEqualTo("tasks.app.proxy");
  }

  @Test
  void addsItOnceTheOldRoutersHaveMoved() {
    ServiceId router = run(ROUTER, other);
    ServiceId app = run("app", proxy, other);

    swarm.change(router, it -> it.networks(proxy).newRevision());
    assertThat(domain(app)).isEqualTo("tasks.app");

    swarm.settle();
    assertThat(domain(app)).isEqualTo("tasks.app.proxy");
  }

  @Test
  void expectsAClientInAnyNetworkWithoutTheBundledOne() {
    assertThat(domain(run("app", other))).isEqualTo("tasks.app");
    assertThat(domain(run("dev", proxy, other))).isEqualTo("tasks.dev");
    assertThat(domain(run("shop", proxy))).isEqualTo("tasks.shop.proxy");
  }

  @Test
  void expectsAServiceWithTheDeprecatedFieldInAnyNetworkOfTheClient() {
    Service app =
        SwarmReader.readService(
            Json.parse(
                """
                {"ID": "app", "Spec": {"Name": "app", "Mode": {"Replicated": {}}, "Networks": [{"Target": "any"}]}}
                """));
    ServiceId router = run(ROUTER, proxy);
    assertThat(domains().of(app).name()).isEqualTo("tasks.app.proxy");
    assertThat(domains().forAnyClient(app).name()).isEqualTo("tasks.app");
    assertThat(domains().isOutOfReach(app)).isFalse();

    swarm.change(router, it -> it.networks(proxy, other).newRevision());
    swarm.settle();
    assertThat(domains().of(app).name()).isEqualTo("tasks.app");
  }

  @Test
  void anAliasCountsOnlyInTheNetworkOfTheDomain() {
    run(ROUTER, proxy, other);
    swarm.change(
        swarm.createService("shop_web", 1, Map.of(StackDeployment.NAMESPACE, "shop"), List.of()),
        it -> it.networks(other).newRevision());
    ServiceId web = run("web", proxy);
    assertThat(domains().isAmbiguous(swarm.service(web))).isFalse();

    swarm.change(web, it -> it.networks(other).newRevision());
    swarm.settle();
    assertThat(domains().isAmbiguous(swarm.service(web))).isTrue();
  }

  @Test
  void anAliasOutsideTheRoutersNetworksCountsForOtherClients() {
    run(ROUTER, proxy);
    swarm.change(
        swarm.createService("shop_web-2", 1, Map.of(StackDeployment.NAMESPACE, "shop"), List.of()),
        it -> it.networks(other).newRevision());
    Service web = swarm.service(run("web-2", other));

    assertThat(domains().isAmbiguous(web)).isFalse();
    assertThat(domains().isAmbiguousForAnyClient(web)).isTrue();
  }

  /** The managers do not list the network "nameless", as they do not list {@code host}. */
  private String[] ids(String names) {
    return Stream.ofNullable(names)
        .flatMap(Pattern.compile(" ")::splitAsStream)
        .map(it -> it.equals("nameless") ? it : network(it))
        .toArray(String[]::new);
  }

  private String network(String name) {
    return networks.computeIfAbsent(name, swarm::createNetwork);
  }

  private ServiceId run(String name, String... networks) {
    ServiceId id = swarm.createService(name, 2, Map.of(), List.of());
    swarm.change(id, it -> it.networks(networks).newRevision());
    swarm.settle();
    return id;
  }

  private String domain(ServiceId service) {
    return domains().of(swarm.service(service)).name();
  }

  private TasksDomains domains() {
    return new TasksDomains(
        swarm.state(), new NetworkNames(swarm.state(), swarm::networks), BundledClient.ROUTER);
  }
}
