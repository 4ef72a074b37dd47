package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.stack.engine.Image;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryClientTest {
  private static final Map<String, String> CONTENT =
      Map.of(
          "/v2/db/manifests/sha256:index",
          """
          {"manifests": [{"digest": "sha256:attestation", "platform": {"os": "unknown"}},
                         {"digest": "sha256:linux", "platform": {"os": "linux"}}]}
          """,
          "/v2/db/manifests/sha256:linux",
          "{\"config\": {\"digest\": \"sha256:config\"}}");

  @ParameterizedTest
  @CsvSource({
    "redis:7@sha256:1,          registry-1.docker.io/v2/library/redis",
    "docker.io/redis,           registry-1.docker.io/v2/library/redis",
    "prom/prometheus:v3,        registry-1.docker.io/v2/prom/prometheus",
    "registry.test:5000/a/b:1,  registry.test:5000/v2/a/b"
  })
  void findsTheRepositoryAsDockerDoes(String image, String address) {
    assertThat(RegistryClient.address(new Image(image))).isEqualTo(address);
  }

  @Test
  void followsATokenAnIndexAndARedirect() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String base = "http://127.0.0.1:" + server.getAddress().getPort();
    server.createContext("/", it -> answer(it, base));
    server.start();
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(
              new RegistryClient(http, base + "/v2/db", "Basic c2VjcmV0").volumes("sha256:index"))
          .containsExactly("/data");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void givesUpOnARegistryThatDoesNotAnswer() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Image image = new Image("127.0.0.1:" + silent.getLocalPort() + "/db@sha256:index");

      assertThat(RegistryClient.volumesOf(image, "").join()).isEmpty();
    }
  }

  /** Neither the store nor a token service without encryption accepts any authorization. */
  private static void answer(HttpExchange exchange, String base) throws IOException {
    String path = exchange.getRequestURI().getPath();
    List<String> given = exchange.getRequestHeaders().getOrDefault("Authorization", List.of());
    if (path.equals("/token")) {
      boolean isRight =
          given.isEmpty()
              && "service=test&scope=repository:db:pull"
                  .equals(exchange.getRequestURI().getQuery());
      send(exchange, isRight ? 200 : 400, "{\"token\": \"pass\"}");
    } else if (path.equals("/store")) {
      send(exchange, given.isEmpty() ? 200 : 400, "{\"config\": {\"Volumes\": {\"/data\": {}}}}");
    } else if (!given.contains("Bearer pass")) {
      exchange
          .getResponseHeaders()
          .add(
              "WWW-Authenticate",
              "Bearer realm=\"" + base + "/token\",service=\"test\",scope=\"repository:db:pull\"");
      send(exchange, 401, "{}");
    } else if (path.equals("/v2/db/blobs/sha256:config")) {
      exchange.getResponseHeaders().add("Location", "/store");
      send(exchange, 307, "{}");
    } else {
      send(exchange, CONTENT.containsKey(path) ? 200 : 404, CONTENT.getOrDefault(path, "{}"));
    }
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
