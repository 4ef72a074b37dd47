package dev.apiarist.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.json.NoteText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HaproxyConfigurationTest {
  private final List<Service> services = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();

  /** Adds a service that is newer than those before. */
  private void service(String name, String... labels) {
    Map<String, String> map = new LinkedHashMap<>();
    for (String label : labels) {
      int equals = label.indexOf('=');
      map.put(label.substring(0, equals), label.substring(equals + 1));
    }
    services.addFirst(
        new ServiceDraft(new ServiceId(name), name)
            .createdAt(Instant.ofEpochSecond(services.size()))
            .labels(map)
            .service());
  }

  private String haproxy() {
    return RouterConfiguration.haproxy(
        services, (service, why) -> refused.add(service + ": " + why));
  }

  /** Returns the backend and the key of each entry of the map, in the order in which they win. */
  private List<String> rules() {
    return haproxy()
        .lines()
        .filter(line -> line.matches("[@!].*[^?] .*"))
        .map(line -> line.replaceFirst("(\\S+) (\\d+)\\|([^|]+).*", "$2$3 $1"))
        .sorted()
        .map(line -> line.substring(6))
        .toList();
  }

  private static String list(String pattern, int count) {
    return IntStream.range(0, count).mapToObj(pattern::formatted).collect(Collectors.joining(","));
  }

  @Test
  void refusesOnlyTheServiceWithTooManyRoutes() {
    service(
        "big",
        "apiarist.port=80",
        "apiarist.serviceDomain=" + list("d%d.example.com", 2000),
        "apiarist.servicePath=" + list("/p%d", 2000));
    service("small", "apiarist.port=80", "apiarist.servicePath=/");

    assertThat(rules()).singleElement().asString().startsWith("small ");
    assertThat(refused).singleElement().asString().contains("big: it has 4000000 routes", "250");
  }

  @Test
  void anOlderServiceCannotTakeTheRoomOfTheOthers() {
    String paths = list("/%d" + "a".repeat(190), 250);
    service("big", "apiarist.port=80", "apiarist.servicePath=" + paths);
    service("small", "apiarist.port=80", "apiarist.servicePath=/");

    assertThat(rules()).singleElement().asString().startsWith("small ");
    assertThat(refused).singleElement().asString().contains("big: its routes take", "at most 100");
  }

  @Test
  void refusesTheNewestServicesWhenAllRoutesTogetherAreTooLarge() {
    for (int i = 0; i < 60; i++) {
      String domains =
          new SplittableRandom(i)
              .longs(250)
              .mapToObj(it -> "%x.%x.test".formatted(it, it * it))
              .collect(Collectors.joining(","));
      service("s_" + i, "apiarist.port=80", "apiarist.serviceDomain=" + domains);
    }
    service("worker");

    String text = haproxy();

    assertThat(NoteText.deflate(Json.write(text)).length()).isBetween(385_000, 400_000);
    assertThat(text).contains("backend s_0\n").doesNotContain("backend s_59\n");
    assertThat(refused)
        .allMatch(it -> it.matches("s_\\d\\d: the routes of older services take all .*"))
        .hasSize(60 - (int) text.lines().filter(it -> it.startsWith("backend s_")).count());
  }

  @Test
  void hasAsManyRulesForManyRoutesAsForFewAndAMapThatGrowsWithThem() {
    List<Long> rules = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      service("host_" + i, "apiarist.port=80", "apiarist.serviceDomain=%d.test".formatted(i));
      service("any_" + i, "apiarist.port=80", "apiarist.serviceDomain=*.%d.test".formatted(i));
      service("path_" + i, "apiarist.port=80", "apiarist.servicePath=/" + i);
      if (i == 1 || i == 100) {
        rules.add(haproxy().lines().filter(it -> it.matches("  (http-|use_backend).*")).count());
      }
    }

    assertThat(rules.getLast()).isEqualTo(rules.getFirst());
    assertThat(rules()).hasSize(300);
  }

  @Test
  void matchesWholeSegmentsAndTheLongestPathFirst() {
    service("all", "com.df.port=80", "com.df.servicePath=/");
    service("hello1", "com.df.port=8080", "com.df.servicePath=/hello/v1");
    service("hello10", "apiarist.port=8080", "apiarist.servicePath=/hello/v10/");

    assertThat(rules()).containsExactly("hello10 @:/hello/v10/", "hello1 @:/hello/v1/", "all @:/");
    assertThat(haproxy())
        .contains(
            """
            backend hello1
              server-template t 20 tasks.hello1:8080 resolvers docker init-addr none check inter 1s fall 1 rise 1
            """);
    assertThat(refused).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "other.test,         /,          80,  all",
    "Shop.A.test.:8080,  /?a=/api,   80,  shop",
    "www.a.test,         /,          80,  any",
    "a.test,             /,          80,  all",
    "shop.a.test,        /api?b,     80,  api",
    "shop.a.test,        /apis,      80,  shop",
    "shop.a.test,        /tls/a,     443, tls",
    "shop.a.test,        /tls/a,     80,  shop",
    "shop.a.test,        //%41pi;a,  80,",
  })
  void findsTheServiceOfARequest(String host, String path, int port, String expected) {
    service("all", "com.df.port=80", "com.df.servicePath=/");
    service("any", "com.df.port=80", "com.df.serviceDomain=*.a.test");
    service("shop", "com.df.port=80", "com.df.serviceDomain=shop.a.test");
    service("copy", "com.df.port=80", "com.df.serviceDomain=shop.a.test");
    service("api", "com.df.port.1=80", "com.df.servicePath.1=/api", "com.df.denyHttp=true");
    service("tls", "com.df.port=80", "com.df.servicePath=/tls", "com.df.srcPort=443");

    assertThat(ServiceRoutes.serviceFor(services, host, path, port))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void listsTheEndpointsOfAService() {
    service("refused", "com.df.port=80");
    service(
        "web",
        "apiarist.port=80",
        "apiarist.serviceDomain.1=*.A.test",
        "apiarist.servicePath.2=/rpc/",
        "apiarist.port.2=90",
        "apiarist.protocol.2=h2",
        "apiarist.servicePath.3=/tls",
        "apiarist.sslVerifyNone.3=true");

    assertThat(services)
        .flatMap(ServiceRoutes::endpoints)
        .containsExactly(
            new ServiceRoutes.Endpoint("*.a.test", "", 80, true),
            new ServiceRoutes.Endpoint("", "/rpc", 90, false),
            new ServiceRoutes.Endpoint("", "/tls", 80, false));
  }

  @ParameterizedTest
  @CsvSource({"shop_web, shop_web", "shop_web.12, shop_web", "not.found, not.found"})
  void findsTheServiceOfABackend(String backend, String service) {
    assertThat(ServiceRoutes.serviceOfBackend(backend)).isEqualTo(service);
  }

  @Test
  void reportsLabelsThatOthersLeaveWithoutEffect() {
    service(
        "rpc",
        "apiarist.port=80",
        "apiarist.servicePath=/",
        "apiarist.protocol=h2",
        "apiarist.sslVerifyNone=true",
        "apiarist.reuseConnections=false",
        "apiarist.redirectStatus=308");

    assertThat(haproxy()).contains("ssl verify none alpn h2 ws h1");
    assertThat(refused)
        .singleElement()
        .asString()
        .contains("redirectStatus has no effect", "reuseConnections has no effect");
  }

  @Test
  void ignoresLabelsThatEarlierVersionsIgnored() {
    service(
        "web",
        "com.df.port=80",
        "com.df.servicePath=/",
        "com.df.protocol=h2",
        "com.df.httpsOnly=true",
        "com.df.httpsRedirectCode=301");

    assertThat(haproxy()).contains("backend web").doesNotContain("proto h2", "code 301");
    assertThat(refused)
        .singleElement()
        .asString()
        .contains("write apiarist.protocol", "apiarist.redirectStatus");
  }

  @Test
  void matchesAnyTextAfterAPathOfTypePathBeg() {
    service("web", "com.df.port=80", "com.df.servicePath=/v1", "com.df.pathType=path_beg");

    assertThat(rules()).containsExactly("web @:/v1");
  }

  @Test
  void matchesHostsAndPrefersTheMostSpecificOne() {
    service("any", "com.df.port=80", "com.df.serviceDomain=*.example.com");
    service("shop", "com.df.port=80", "com.df.serviceDomain=Shop.example.com, example.com");
    service("api", "com.df.port=80", "com.df.servicePath=/a", "com.df.serviceDomain=a.de");

    assertThat(rules())
        .containsExactly(
            "api @:a.de/a/",
            "shop @:shop.example.com/",
            "any @:*.example.com/",
            "shop @:example.com/");
  }

  @Test
  void hasABackendForEachNumberedPort() {
    service(
        "web",
        "com.df.notify=true",
        "com.df.port=80",
        "com.df.servicePath.1=/a,/b",
        "com.df.servicePath.2=/c",
        "com.df.port.2=90");

    assertThat(rules()).containsExactly("web.1 @:/a/", "web.1 @:/b/", "web.2 @:/c/");
    assertThat(haproxy()).contains("tasks.web.proxy:80 ", "tasks.web.proxy:90 ");
  }

  @Test
  void replacesPathsAndRedirectsToHttps() {
    service(
        "web",
        "com.df.port=80",
        "com.df.servicePath=/web",
        "com.df.reqPathSearch=^/web",
        "com.df.httpsOnly=true");

    assertThat(haproxy())
        .contains(
            """
            backend web
              http-request redirect scheme https if !{ req.hdr(x-forwarded-proto,1) -i https }
              http-request set-path /%[path,regsub(^/web,),regsub(^/,)]
              http-request deny deny_status 400 if { path,url_dec\
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"users=a:b", "httpsOnly=true", "denyHttp=true", "deniedMethods=PUT"})
  void refusesOtherSpellingsOfAPathThatLimitsAccess(String label) {
    service("all", "com.df.port=80", "com.df.servicePath=/,/%61");
    service("web", "com.df.port=80", "com.df.servicePath=/a//%0A%24", "com.df." + label);

    assertThat(rules())
        .containsExactly(
            "web @:/a//%0A%24/", "ambiguous.path !:/2F612F0A242F", "all @:/%61/", "all @:/");
  }

  @ParameterizedTest
  @CsvSource({"2, sticky-server, true", "0, sticky-server, false", "2, '', false"})
  void looksUpOnlyTheTasksOfStickySessionsBeforeItStarts(int replicas, String type, boolean does) {
    Service web =
        new ServiceDraft(new ServiceId("web"), "web")
            .replicas(replicas)
            .labels(
                Map.of("com.df.port", "80", "com.df.servicePath", "/", "com.df.sessionType", type))
            .service();

    assertThat(RouterConfiguration.haproxy(List.of(web), (_, _) -> {}).contains("libc"))
        .isEqualTo(does);
  }

  @Test
  void staysTheSameUntilTheReplicasDouble() {
    assertThat(withReplicas(20)).isEqualTo(withReplicas(1)).contains(" t 20 ");
    assertThat(withReplicas(21)).isEqualTo(withReplicas(40)).contains(" t 40 ");
    assertThat(withReplicas(41)).isEqualTo(withReplicas(80)).contains(" t 80 ");
    assertThat(withReplicas(1_000_000)).contains(" t 640 ");
  }

  private static String withReplicas(int replicas) {
    Service web =
        new ServiceDraft(new ServiceId("web"), "web")
            .replicas(replicas)
            .labels(Map.of("com.df.port", "80", "com.df.servicePath", "/"))
            .service();
    return RouterConfiguration.haproxy(List.of(web), (service, why) -> {});
  }

  @Test
  void keepsTheRouteOfTheOlderService() {
    service("old", "com.df.port=80", "com.df.servicePath=/a");
    service("new", "com.df.port=80", "com.df.servicePath=/a/,/b");

    assertThat(rules()).containsExactly("old @:/a/", "new @:/b/");
    assertThat(refused)
        .containsExactly("new: /a/ belongs to the older service old: choose another host or path");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.df.userAgent=secret",
        "com.df.allowedMethods=",
        "com.df.user=admin:secret",
        "com.df.users.1=admin:secret",
        "com.df.servicePathExclude.2=/secret",
        "com.df.reqMode=tcp",
        "com.df.srcPort=8080",
        "apiarist.password=secret",
      })
  void refusesAServiceWhoseLabelMightLimitAccess(String label) {
    service("web", "com.df.port=80", "com.df.servicePath=/", label);

    assertThat(rules()).isEmpty();
    assertThat(refused)
        .singleElement()
        .asString()
        .startsWith("web: its label " + label.replaceFirst("=.*", " "))
        .doesNotContain("secret");
  }

  @Test
  void reportsOtherLabelsWithoutEffect() {
    service(
        "web",
        "com.df.port=80",
        "com.df.servicePath=/",
        "com.df.timeoutServer=long",
        "com.df.serviceCert=secret",
        "com.df.connectionMode=http-server-close");

    assertThat(rules()).hasSize(1);
    assertThat(refused)
        .containsExactly(
            "web: its label com.df.connectionMode has no effect on its route: see the label apiarist.reuseConnections;"
                + " its label com.df.serviceCert has no effect on its route: use the label"
                + " com.docker.aws.lb.arn; its label com.df.timeoutServer must be a time such as"
                + " 90s or 5m, up to 10d, not long");
  }

  /** The example in Docker Flow Proxy's documentation. */
  @Test
  void distinguishesThePortsOfTheRouter() {
    service(
        "web",
        "com.df.servicePath=/",
        "com.df.port.1=8080",
        "com.df.srcPort.1=80",
        "com.df.port.2=8081",
        "com.df.srcPort.2=443");

    assertThat(rules()).containsExactly("web.1 @80:/", "web.2 @443:/");
    assertThat(refused).isEmpty();
  }

  @Test
  void keepsTheRoutesOfAServiceThatIsBeingMoved() {
    service(
        "web",
        "com.df.port=80",
        "com.df.servicePath=/",
        "com.df.scaleMin=2",
        "apiarist.cpu=70%",
        "com.df.alertName.1=memlimit",
        Surge.LABEL + "=1",
        EvacuationConstraints.LABEL + "=1",
        Service.PREVIOUS_IMAGE + "=1");

    assertThat(rules()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servicePath=a",
        "servicePath=/a }\n  default_backend x",
        "servicePath=/a,",
        "servicePath=/$HOME",
        "servicePath=/a#b",
        "serviceDomain=-f",
        "serviceDomain=a.de b.de",
        "serviceDomain=a.de,",
        "serviceDomain=*",
        "port=80 ssl",
        "port=80,90",
        "port=65536",
        "port=",
        "pathType=path_reg",
        "reqPathSearch=(a+)+",
        "reqPathReplace=/a)]",
        "httpsOnly=perhaps",
      })
  void refusesInvalidValues(String label) {
    service("web", "com.df.port=80", "com.df.servicePath=/", "apiarist." + label);

    assertThat(rules()).isEmpty();
    assertThat(refused)
        .singleElement()
        .asString()
        .startsWith("web: its label apiarist." + label.replaceFirst("=[^=]*$", ""));
  }

  @Test
  void namesTheAllowedValues() {
    service("web", "com.df.port.1=99999", "com.df.servicePath=/");

    assertThat(rules()).isEmpty();
    assertThat(refused)
        .containsExactly("web: its label com.df.port.1 must be a port from 1 to 65535, not 99999");
  }

  @Test
  void refusesAServiceWithoutAPathAndADomain() {
    service("web", "com.df.port=80");
    service("hidden", "com.df.port=80", "com.df.servicePath=/", "com.df.notify=false");
    service("other", "com.df.scaleMax=3");

    assertThat(rules()).isEmpty();
    assertThat(refused).containsExactly("web: its label apiarist.servicePath is missing");
  }
}
