package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.snapshot.SwarmReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublicNamesTest {
  private static final Map<String, String> ROUTE =
      Map.of("apiarist.port", "80", "apiarist.servicePath", "/");
  private static final Service ROUTER = service(ServiceRoutes.ROUTER, Map.of());

  @Test
  void namesTheRoutedServicesThatCouldBeATopLevelDomain() {
    List<Service> services =
        List.of(
            ROUTER,
            service("Shop", ROUTE),
            service("app", ROUTE),
            service("shop_app", ROUTE),
            service("my-app", ROUTE),
            service("hello1", ROUTE),
            service("worker", Map.of()));

    assertThat(PublicNames.find(services)).isEqualTo(Map.of("publicNames", List.of("Shop", "app")));
  }

  @Test
  void isSilentWithoutTheRouter() {
    assertThat(PublicNames.find(List.of(service("app", ROUTE)))).isEmpty();
  }

  private static Service service(String name, Map<String, String> labels) {
    return SwarmReader.readService(
        Json.parse(
            """
            {"ID": "%1$s", "Spec": {"Name": "%1$s", "Labels": %2$s, "Mode": {"Replicated": {"Replicas": 1}}}}
            """
                .formatted(name, Json.write(labels))));
  }
}
