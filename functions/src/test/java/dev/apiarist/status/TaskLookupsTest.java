package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.apiarist.cluster.dns.NetworkNames;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskLookupsTest {
  private static final Map<String, String> ROUTE =
      Map.of("apiarist.port", "80", "apiarist.servicePath", "/");

  private final TestWebhook bench = TestWebhook.standard();
  private final FakeSwarm swarm = bench.swarm;
  private final String proxy = swarm.createNetwork("proxy");
  private final String other = swarm.createNetwork("other");

  @Test
  void namesTheRoutedServicesOutsideTheRoutersNetworks() {
    run(ServiceRoutes.ROUTER, Map.of(), proxy);
    run("app", ROUTE);
    run("shop_web", ROUTE, other);
    run("dev", ROUTE, proxy, other);
    run("worker", Map.of());

    assertThat(find()).isEqualTo(Map.of("unreachableRoutes", List.of("app", "shop_web")));
  }

  @Test
  void namesAServiceWhoseNameIsAnAliasInTheRoutersNetwork() {
    Map<String, String> stack = Map.of("com.docker.stack.namespace", "shop");
    run(ServiceRoutes.ROUTER, Map.of(), proxy);
    List.of("web", "db", "api").forEach(name -> run(name, ROUTE, proxy));
    run("shop_web", stack, proxy);
    run("shop_db", stack, other);
    run("shop_api", Map.of(), proxy);

    assertThat(find()).isEqualTo(Map.of("ambiguousNames", List.of("web")));
  }

  @Test
  void isSilentWithoutTheRouter() {
    run("app", ROUTE, other);

    assertThat(find()).isEmpty();
  }

  @Test
  void asksForNoNetworkOfAServiceThatNobodyLooksUp() {
    run(ServiceRoutes.ROUTER, Map.of(), proxy);
    run("agent", Map.of(), "id-of-host");
    NetworkNames names = new NetworkNames(swarm.state(), () -> fail("The managers were asked."));

    assertThat(TaskLookups.find(swarm.state(), names, Optional.empty())).isEmpty();
  }

  private Map<String, List<String>> find() {
    return TaskLookups.find(
        swarm.state(), NetworkNames.in(swarm.state()), Optional.of(bench.clients.memory()));
  }

  private void run(String name, Map<String, String> labels, String... networks) {
    swarm.change(
        swarm.createService(name, 1, labels, List.of()), it -> it.networks(networks).newRevision());
    swarm.settle();
  }
}
