package dev.apiarist.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraefikConfigurationTest {
  private final List<Service> services = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();

  private void service(String name, Map<String, String> labels) {
    services.add(
        new ServiceDraft(new ServiceId(name), name)
            .createdAt(Instant.ofEpochSecond(services.size()))
            .labels(labels)
            .service());
  }

  private Object traefik() {
    return traefik(new TraefikFilter(true, ""));
  }

  private Object traefik(TraefikFilter filter) {
    var result = RouterConfiguration.traefik(services, filter, this::tasks);
    result.describeProblems((service, why) -> refused.add(service + ": " + why));
    return Json.parseObject(result.text());
  }

  /** Each service has two running tasks and one that has ended. */
  private List<Task> tasks(Service service) {
    return Stream.of("b", "a", "ended")
        .map(
            id ->
                new Task(
                    id,
                    0,
                    service.currentRevision(),
                    Optional.empty(),
                    Optional.of(id + "23456789012345"),
                    id.equals("ended") ? Task.State.FAILED : Task.State.RUNNING,
                    Task.State.RUNNING,
                    "",
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()))
        .toList();
  }

  /** The labels are those of Traefik's quick start for Swarm, with a list and two domains. */
  @Test
  void hasTheTreeOfTheLabelsWithAddresses() {
    service(
        "shop_web",
        Map.ofEntries(
            Map.entry("traefik.enable", "true"),
            Map.entry("traefik.http.routers.web.rule", "Host(`a.de`) && PathPrefix(`/x`, `/y`)"),
            Map.entry("traefik.http.routers.web.entrypoints", "web, websecure"),
            Map.entry("traefik.http.routers.web.tls", "true"),
            Map.entry("traefik.http.routers.web.tls.domains[0].main", "a.de"),
            Map.entry("traefik.http.routers.web.tls.domains[0].sans", "b.de"),
            Map.entry("traefik.http.middlewares.strip.stripprefix.prefixes", "/x"),
            Map.entry("traefik.http.services.web.loadbalancer.sticky.cookie.name", "c"),
            Map.entry("traefik.http.services.web.loadBalancer.server.port", "8080"),
            Map.entry("traefik.tls.stores.default.defaultgeneratedcert.domain.sans", "a.de,b.de"),
            Map.entry("traefik.tcp.routers.db.rule", "HostSNI(`*`)"),
            Map.entry("traefik.tcp.services.db.loadbalancer.server.port", "5432")));

    assertThat(traefik())
        .isEqualTo(
            Json.parseObject(
                """
                {"http": {
                  "middlewares": {"strip": {"stripprefix": {"prefixes": ["/x"]}}},
                  "routers": {"web": {
                    "entrypoints": ["web", "websecure"],
                    "rule": "Host(`a.de`) && PathPrefix(`/x`, `/y`)",
                    "service": "web",
                    "tls": {"domains": [{"main": "a.de", "sans": ["b.de"]}]}}},
                  "services": {"web": {"loadBalancer": {
                    "servers": [
                      {"url": "http://a23456789012:8080"}, {"url": "http://b23456789012:8080"}],
                    "sticky": {"cookie": {"name": "c"}}}}}},
                 "tcp": {
                  "routers": {"db": {"rule": "HostSNI(`*`)", "service": "db"}},
                  "services": {"db": {"loadbalancer": {
                    "servers": [
                      {"address": "a23456789012:5432"}, {"address": "b23456789012:5432"}]}}}},
                 "tls": {"stores": {"default": {
                  "defaultgeneratedcert": {"domain": {"sans": ["a.de", "b.de"]}}}}}}
                """));
    assertThat(refused).isEmpty();
  }

  @Test
  void keepsTheObjectsOfTheOlderService() {
    Map<String, String> redirect =
        Map.of("traefik.http.middlewares.https.redirectscheme.scheme", "https");
    service("old", redirect);
    service("same", redirect);
    service("new", Map.of("traefik.http.middlewares.https.redirectscheme.scheme", "http"));

    assertThat(Json.write(traefik())).contains("\"scheme\":\"https\"");
    assertThat(refused)
        .containsExactly("new: an older service defines http.middlewares.https differently");
  }

  @Test
  void refusesServicesWithoutAPort() {
    service("router", Map.of("traefik.http.routers.web.rule", "Host(`a.de`)"));
    service("sticky", Map.of("traefik.http.services.web.loadbalancer.sticky", "true"));
    service("off", Map.of("traefik.enable", "false", "traefik.http.routers.a.rule", "Host(`a`)"));

    assertThat(traefik()).isEqualTo(Map.of());
    assertThat(refused)
        .containsExactly(
            "router: http.routers.web needs a label with its service",
            "sticky: http.services.web needs a label with its port");
  }

  /** Traefik would refuse the routes of all services. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "http.middlewares.a.headers.accesscontrolalloworigin, *, Traefik does not know",
        "http.router.a.rule, Host(`a.de`), Traefik does not know",
        "http.routers.a.entrypoint, web, Traefik does not know",
        "http.routers.a.priority, high, must be a whole number",
        "http.middlewares.a.headers.stsSeconds, \"\", must be a whole number",
        "http.middlewares.a.compress.x, 1, Traefik does not know",
        "http.middlewares.a.headers.framedeny, perhaps, must be true or false",
        "http.middlewares.a.retry.initialinterval, 1 s, must be a duration such as 10s",
        "enable, perhaps, must be true or false",
      })
  void refusesOnlyTheServiceWithALabelThatTraefikCannotRead(
      String label, String value, String reason) {
    service("wrong", Map.of("traefik." + label, value));
    service("right", Map.of("traefik.http.services.b.loadbalancer.server.port", "80"));

    assertThat(Json.write(traefik())).contains("http://right:80").doesNotContain("\"a\"");
    assertThat(refused)
        .singleElement()
        .asString()
        .startsWith("wrong: ")
        .contains("its label traefik." + label)
        .contains(reason);
  }

  @Test
  void readsNamesAndValuesLikeTraefik() {
    service(
        "web",
        Map.of(
            "traefik.enable", "True",
            "traefik.http.middlewares.a.headers.customrequestheaders.X-Any", "1",
            "traefik.http.middlewares.b.plugin.mine.deep.key", "x",
            "traefik.http.middlewares.c.retry.initialInterval", "1m30.5s",
            "traefik.http.middlewares.d.compress", "true"));
    service("off", Map.of("traefik.enable", "False", "traefik.http.middlewares.e.compress", "1"));

    assertThat(refused).isEmpty();
    assertThat(traefik())
        .isEqualTo(
            Json.parseObject(
                """
                {"http": {"middlewares": {
                  "a": {"headers": {"customrequestheaders": {"X-Any": "1"}}},
                  "b": {"plugin": {"mine": {"deep": {"key": "x"}}}},
                  "c": {"retry": {"initialInterval": "1m30.5s"}},
                  "d": {"compress": "true"}}}}
                """));
  }

  /** These providers read the same labels. */
  @Test
  void resolvesReferencesToTheDockerAndSwarmProviders() {
    service(
        "web",
        Map.of(
            "traefik.http.routers.web.rule", "Host(`a@docker`)",
            "traefik.http.routers.web.middlewares", "to-https@swarm, auth@docker, ip@file",
            "traefik.http.routers.web.service", "web@docker",
            "traefik.http.routers.web.tls.options", "modern@file",
            "traefik.http.middlewares.all.chain.middlewares", "to-https@docker",
            "traefik.http.middlewares.sorry.errors.service", "web@swarm"));

    assertThat(traefik())
        .isEqualTo(
            Json.parseObject(
                """
                {"http": {
                  "middlewares": {
                    "all": {"chain": {"middlewares": ["to-https"]}},
                    "sorry": {"errors": {"service": "web"}}},
                  "routers": {"web": {
                    "middlewares": ["to-https", "auth", "ip@file"],
                    "rule": "Host(`a@docker`)",
                    "service": "web",
                    "tls": {"options": "modern@file"}}}}}
                """));
  }

  @Test
  void servesTheServicesThatTraefiksOwnProviderWould() {
    service("none", label("a", Map.of()));
    service("internal", label("b", Map.of("traefik.enable", "true", "tier", "internal")));
    service("public", label("b", Map.of("traefik.enable", "true", "tier", "public")));
    service("off", label("c", Map.of("traefik.enable", "false", "tier", "public")));

    assertThat(Json.write(traefik(new TraefikFilter(false, "")))).doesNotContain("none", "off");
    refused.clear();
    assertThat(Json.write(traefik(new TraefikFilter(true, "Label(`tier`, `public`)"))))
        .contains("http://public:80")
        .doesNotContain("none", "internal", "off");
    assertThat(refused).isEmpty();
  }

  private static Map<String, String> label(String name, Map<String, String> others) {
    Map<String, String> labels = new HashMap<>(others);
    labels.put("traefik.http.services." + name + ".loadbalancer.server.port", "80");
    return labels;
  }

  @Test
  void distinguishesNamesByTheirLetterCase() {
    service("upper", label("Web", Map.of()));
    service("lower", label("web", Map.of()));

    assertThat(Json.write(traefik())).contains("http://upper:80", "http://lower:80");
  }
}
