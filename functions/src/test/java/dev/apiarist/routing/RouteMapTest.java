package dev.apiarist.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * This machine's HAProxy answers with the map as it does with one rule for each route, in the order
 * in which the routes win.
 */
@Tag("slow")
class RouteMapTest {
  private static final List<String> DOMAINS =
      words("a.test b.a.test c.b.a.test backend *.test *.a.test *.b.a.test 80a.test");
  private static final List<String> PATHS =
      words("/ /a /a/ /ab /A /a/b /a/b/c /a// /a//b /%61 /a%4 /a%41 /a/.. /a/../b /a%20b /%C3%A9");
  private static final List<String> HOSTS =
      words(
          "a.test A.Test:80 a.test. b.a.test c.b.a.test d.c.b.a.test .a.test xa.test test [::1]"
              + " backend backends 80a.test");
  private static final List<String> SEGMENTS =
      words("/ / /a /a /a /b /c /A /ab /%61 /a%41 /a%20b /%c3%a9 /. /.. ;x \\a %2fb b ?a");
  private static final List<String> FEATURES =
      words(
          "srcPort=80 srcPort=443 pathType=path_beg httpsOnly=true users=a:b deniedMethods=GET"
              + " sleepAfter=5m protocol=h2 protocol=h2");

  private static final String DEFAULT_TIMEOUT = "75000";

  @TempDir private Path folder;
  private SplittableRandom random = new SplittableRandom(0);

  @Test
  void givesTheStatusBackendAndTimeoutOfOrderedRules() throws IOException, InterruptedException {
    Set<String> answers = new TreeSet<>();
    for (int seed = 1; seed <= 40; seed++) {
      random = new SplittableRandom(seed);
      HaproxyConfiguration configuration = overlappingRoutes(1 + seed);
      List<String> requests = Stream.generate(this::request).limit(200).toList();

      String ordered = withOrderedRules(configuration);
      assertThat(ordered).doesNotContain("txn.route");
      List<String> expected = answers(ordered, requests);

      assertThat(answers(configuration.text(), requests)).as("seed %d", seed).isEqualTo(expected);
      expected.forEach(it -> answers.add(it.replaceFirst("(?s).*\n", "")));
    }
    assertThat(String.join("\n", answers))
        .as("what the seeds have reached")
        .contains("200", "302", "401", "403", "not.found", "ambiguous.path", ".waiting", " 9000");
  }

  private HaproxyConfiguration overlappingRoutes(int services) {
    HaproxyConfiguration configuration = new HaproxyConfiguration(RouterSetup.UNKNOWN);
    for (int i = 0; i < services; i++) {
      Map<String, String> labels = new HashMap<>();
      labels.put("apiarist.port", "80");
      labels.put("apiarist.servicePath", any(PATHS) + "," + any(PATHS));
      labels.put("apiarist.serviceDomain", random.nextInt(4) == 0 ? "" : any(DOMAINS));
      labels.put("apiarist.timeoutServer", "" + (i + 1));
      for (int left = random.nextInt(3); left > 0; left--) {
        String[] feature = any(FEATURES).split("=", 2);
        labels.put("apiarist." + feature[0], feature[1]);
      }
      String name = "s_" + i;
      var _ =
          configuration.add(new ServiceDraft(new ServiceId(name), name).labels(labels).service());
    }
    return configuration;
  }

  /** The PROXY protocol tells HAProxy the router's port. */
  private String request() {
    String path =
        Stream.generate(() -> any(SEGMENTS)).limit(random.nextInt(4)).collect(joining(""));
    path += random.nextInt(20) == 0 ? "/" + "a".repeat(random.nextInt(14_000)) : "";
    String host = random.nextInt(20) == 0 ? "" : "Host: " + any(HOSTS) + "\r\n";
    return "PROXY TCP4 127.0.0.1 127.0.0.1 1 %s\r\nGET %s HTTP/1.0\r\n%s%s: 1\r\n\r\n"
        .formatted(
            random.nextBoolean() ? 80 : 443,
            path.startsWith("/") ? path : "/" + path,
            host,
            ServiceRoutes.CHECK_HEADER);
  }

  private static String withOrderedRules(HaproxyConfiguration configuration) {
    List<HttpRoute> routes = configuration.ordered();
    RouteMap map = new RouteMap(routes);
    StringBuilder timeouts = new StringBuilder(PathSpellings.READ.replace(",lower,hex", ""));
    for (HttpRoute route : routes.reversed()) {
      String time =
          route.backend().clientTimeout().map(it -> "" + it.toMillis()).orElse(DEFAULT_TIMEOUT);
      timeouts.append(LongConnections.clientTimeout("int(" + time + ")", condition(route, "")));
    }
    return configuration
        .text()
        .replace(map.lookupRules(), timeouts)
        .replace(map.backendRules(), routes.stream().map(RouteMapTest::rules).collect(joining()));
  }

  private static String rules(HttpRoute route) {
    String name = route.backend().name();
    String rules = "  use_backend %s if %s\n".formatted(name, condition(route, ""));
    if (route.backend().holdsRequests()) {
      String withoutTasks = condition(route, "{ nbsrv(" + name + ") eq 0 } ");
      rules = "  use_backend %s.waiting if %s\n%s".formatted(name, withoutTasks, rules);
    }
    if (route.guardsPath()) {
      String escaped =
          HexFormat.of()
              .withPrefix("\\x")
              .formatHex(PathSpellings.normalize(route.prefix()).getBytes(ISO_8859_1));
      for (String reading : PathSpellings.READINGS) {
        rules +=
            "  use_backend ambiguous.path if %s{ var(%s) -i -m beg %s }\n"
                .formatted(target(route), reading, escaped);
      }
    }
    return rules;
  }

  private static String condition(HttpRoute route, String more) {
    String target = target(route) + more;
    String exact = route.path().isEmpty() ? "" : target + "{ path " + route.path() + " } || ";
    return exact + target + "{ path_beg " + route.prefix() + " }";
  }

  private static String target(HttpRoute route) {
    String port = route.port().isEmpty() ? "" : "{ dst_port " + route.port() + " } ";
    String host = route.host().replace("*", "-m end ");
    return host.isEmpty() ? port : port + "{ req.hdr(host),host_only -i " + host + " } ";
  }

  /** Returns each request with its status, backend and timeout. */
  private List<String> answers(String configuration, List<String> requests)
      throws IOException, InterruptedException {
    Path socket = folder.resolve("router.sock");
    Files.deleteIfExists(socket);
    Files.writeString(folder.resolve("haproxy.cfg"), withoutNetwork(configuration));
    Process haproxy =
        new ProcessBuilder("haproxy", "-db", "-n", "100", "-f", "haproxy.cfg")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    try {
      while (!Files.exists(folder.resolve("last.sock"))) {
        assertThat(haproxy.waitFor(Duration.ofMillis(10)))
            .as(Files.readString(folder.resolve("log")))
            .isFalse();
      }
      List<String> answers = new ArrayList<>();
      for (String request : requests) {
        answers.add(request + summary(send(socket, request)));
      }
      return answers;
    } finally {
      haproxy.destroyForcibly().waitFor();
      Files.deleteIfExists(folder.resolve("last.sock"));
    }
  }

  /**
   * The backends answer themselves, and those with an odd number have a task. A variable stands for
   * the timeout, because only HAProxy 2.9 can set it.
   */
  private static String withoutNetwork(String configuration) {
    return configuration
        .replace(
            "  bind :80\n  bind :443\n",
            """
              bind unix@router.sock accept-proxy
              http-request set-var(txn.timeout) int(%s)
              http-after-response set-header Timeout %%[var(txn.timeout)]
            """
                .formatted(DEFAULT_TIMEOUT))
        .replace("version_atleast(2.9)", "1")
        .replace("set-timeout client", "set-var(txn.timeout)")
        .replace("bind 127.0.0.1:8404", "bind unix@last.sock")
        .replaceAll("(?m)^  server (starting|asleep) .* backup.*\n", "")
        .replaceAll("(?m)^  server starting .*", "  server starting unix@none")
        .replaceAll("(?m)^  server-template t \\d+ \\S*[13579]:.*", "  server t unix@none\n$0")
        .replaceAll("(?m)^  server-template .*", "  http-request return status 200");
  }

  private static String send(Path socket, String request) throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      channel.write(ByteBuffer.wrap(request.getBytes(ISO_8859_1)));
      return new String(Channels.newInputStream(channel).readAllBytes(), ISO_8859_1);
    }
  }

  /** The timeout of a refused spelling has no effect. */
  private static String summary(String response) {
    return Pattern.compile("(?m)^(?:HTTP/1.\\d|apiarist-backend:|timeout:) (\\S+)")
        .matcher(response)
        .results()
        .map(it -> it.group(1))
        .filter(it -> !response.contains("ambiguous.path") || it.length() < 4 || it.contains("."))
        .collect(joining(" "));
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }
}
