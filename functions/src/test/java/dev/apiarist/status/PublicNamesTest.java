package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublicNamesTest {
  private static final Map<String, String> ROUTE =
      Map.of("apiarist.port", "80", "apiarist.servicePath", "/");

  private final FakeSwarm swarm = TestWebhook.standard().swarm;
  private final String proxy = swarm.createNetwork("proxy");
  private final String other = swarm.createNetwork("other");

  @Test
  void namesTheRoutedServicesWhoseDomainCouldBePublic() {
    run(ServiceRoutes.ROUTER, Map.of(), proxy, other);
    run("shop", ROUTE, other);
    run("app", ROUTE, other);
    run("dev", ROUTE, proxy);
    run("worker", Map.of(), other);

    assertThat(PublicNames.find(swarm.state()))
        .isEqualTo(Map.of("publicNames", List.of("app", "shop")));
  }

  @Test
  void isSilentWithoutTheRouter() {
    run("app", ROUTE, other);

    assertThat(PublicNames.find(swarm.state())).isEmpty();
  }

  private void run(String name, Map<String, String> labels, String... networks) {
    swarm.change(
        swarm.createService(name, 1, labels, List.of()), it -> it.networks(networks).newRevision());
    swarm.settle();
  }
}
