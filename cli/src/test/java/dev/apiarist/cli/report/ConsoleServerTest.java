package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.WebhookClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleServerTest {
  private static final String TOKEN = "secret-token";

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile String token = TOKEN;
  private volatile int status = 200;
  private volatile boolean removed;
  private HttpServer webhook;
  private ConsoleServer console;

  @BeforeEach
  void start() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          calls.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          boolean known =
              exchange.getRequestHeaders().getFirst("Authorization").equals("Bearer " + token);
          byte[] body =
              "{\"message\":\"status is %d\",\"decisions\":[]}"
                  .formatted(status)
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(known ? status : 500, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    webhook.start();
    console = new ConsoleServer(0, ClusterReports.of(this::find));
  }

  private WebhookClient find() {
    if (removed) {
      throw new CommandException("the local cloud was removed");
    }
    String url = "http://127.0.0.1:" + webhook.getAddress().getPort();
    return WebhookClient.of(Map.of("WEBHOOK_URL", url, "WEBHOOK_TOKEN", token));
  }

  @AfterEach
  void stop() {
    console.close();
    webhook.stop(0);
  }

  @Test
  void servesThePageAndTheThreeReports() throws IOException {
    assertThat(get("/"))
        .startsWith("HTTP/1.1 200")
        .containsIgnoringCase("Content-Security-Policy: default-src 'none'")
        .contains("<title>Apiarist</title>");
    assertThat(get("/view.js")).containsIgnoringCase("Content-Type: text/javascript");

    assertThat(get("/state.json"))
        .startsWith("HTTP/1.1 200")
        .contains("\"status\":{", "\"decisions\":{", "\"plan\":{")
        .doesNotContain(TOKEN);
    assertThat(calls)
        .containsExactly(
            "GET /v1/status", "GET /v1/decisions?limit=100", "POST /v1/plan?snapshot=true");
  }

  @Test
  void answersFirstWithTheStatusAlone() throws IOException {
    assertThat(get("/first.json")).startsWith("HTTP/1.1 200").contains("\"hasPlan\":false");

    assertThat(calls).containsExactly("GET /v1/status");
  }

  @Test
  void usesAnotherPortIfTheUsualOneIsTaken() throws IOException {
    console.close();
    try (ConsoleServer first = ConsoleServer.start(ClusterReports.of(this::find))) {
      console = ConsoleServer.start(ClusterReports.of(this::find));

      assertThat(console.url()).isNotEqualTo(first.url());
      assertThat(get("/state.json")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void findsOldDecisionsOfOneSubject() throws IOException {
    assertThat(get("/details.json?subject=shop%20%26%20web")).contains("\"name\":\"shop & web\"");
    assertThat(get("/history.json?subject=shop%20%26%20web")).contains("\"happened\":[]");

    assertThat(calls)
        .as("after the three reports")
        .hasSize(4)
        .endsWith("GET /v1/decisions?limit=100&subject=shop+%26+web");
  }

  @Test
  void pagesShareAnAnswer() throws IOException {
    get("/overview.json");
    get("/overview.json");

    assertThat(calls).hasSize(3);
  }

  @Test
  void refusesOtherHostsOtherSitesAndOtherMethods() throws IOException {
    String own = "Host: 127.0.0.1:" + port();

    assertThat(send("GET /state.json", "Host: evil.example:" + port())).startsWith("HTTP/1.1 403");
    assertThat(send("GET /", "Host: localhost.evil.example")).startsWith("HTTP/1.1 403");
    assertThat(
            send("GET /state.json", own, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document"))
        .startsWith("HTTP/1.1 403");
    assertThat(send("GET /", own, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: iframe"))
        .startsWith("HTTP/1.1 403");
    assertThat(send("GET /state.json", own, "Sec-Fetch-Site: cross-site"))
        .startsWith("HTTP/1.1 403");
    assertThat(send("GET /state.json", own, "Sec-Fetch-Site: same-site"))
        .startsWith("HTTP/1.1 403");
    assertThat(send("POST /state.json", own)).startsWith("HTTP/1.1 405");
    assertThat(calls).isEmpty();
    assertThat(send("GET /state.json", own, "Sec-Fetch-Site: same-origin"))
        .startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/../connect.sh",
        "/%2e%2e/connect.sh",
        "/connect.sh",
        "//view.js",
        "/ok.svg/",
        "/docs/../README.md",
        "/docs/plan.svg"
      })
  void servesOnlyItsFiles(String path) throws IOException {
    assertThat(get(path)).startsWith("HTTP/1.1 404").doesNotContain("#!");
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 429, 500})
  void saysWhyTheWebhookRefuses(int refusal) throws IOException {
    status = refusal;

    assertThat(get("/state.json"))
        .startsWith("HTTP/1.1 502")
        .contains("GET /v1/status returned status " + refusal + ": status is " + refusal)
        .doesNotContain(TOKEN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"“secret-token”", "secret\n-token"})
  void hidesATokenThatCannotBeSent(String mistyped) throws IOException {
    token = mistyped;
    assertThat(get("/state.json")).startsWith("HTTP/1.1 502");

    assertThat(get("/state.json"))
        .startsWith("HTTP/1.1 502")
        .contains("WEBHOOK_TOKEN must be")
        .doesNotContain("secret");
  }

  @Test
  void hidesUnexpectedMessages() throws IOException {
    console.close();
    console =
        new ConsoleServer(
            0,
            () -> {
              throw new IllegalArgumentException(TOKEN);
            });

    assertThat(get("/state.json")).contains("IllegalArgumentException").doesNotContain(TOKEN);
  }

  @Test
  void opensFromALinkAndThroughATunnel() throws IOException {
    assertThat(
            send(
                "GET /",
                "Host: 127.0.0.1:" + port(),
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Dest: document"))
        .startsWith("HTTP/1.1 200");
    assertThat(send("GET /state.json", "Host: localhost:9000")).startsWith("HTTP/1.1 200");
    assertThat(send("GET /state.json", "Host: localhost")).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 503})
  void saysThatAWebPageHasAnswered(int code) throws IOException {
    webhook.createContext(
        "/v1/status",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(code, 0);
            exchange
                .getResponseBody()
                .write("<html>Log in</html>".getBytes(StandardCharsets.UTF_8));
          }
        });

    assertThat(get("/state.json"))
        .startsWith("HTTP/1.1 502")
        .contains("proxy")
        .doesNotContain("<html>");
  }

  @Test
  void findsTheWebhookAgainWhenItHasAnotherToken() throws IOException {
    token = "new-token";

    assertThat(get("/state.json")).startsWith("HTTP/1.1 502");
    assertThat(get("/state.json")).startsWith("HTTP/1.1 200");
  }

  @Test
  void callsTheAddressOfARemovedLocalCloudOnce() throws IOException {
    removed = true;
    status = 404;

    assertThat(get("/state.json")).contains("the local cloud was removed");
    assertThat(get("/state.json")).contains("the local cloud was removed");
    assertThat(calls).containsExactly("GET /v1/status");
  }

  @Test
  void saysThatTheWebhookDoesNotAnswer() throws IOException {
    webhook.stop(0);

    assertThat(get("/state.json"))
        .startsWith("HTTP/1.1 502")
        .contains("the webhook at http://127.0.0.1:", "does not answer")
        .doesNotContain(TOKEN);
  }

  private String get(String path) throws IOException {
    return send("GET " + path, "Host: 127.0.0.1:" + port());
  }

  /** Sends a request as it is. Java's HTTP client permits neither every path nor every header. */
  private String send(String request, String... headers) throws IOException {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port())) {
      String text =
          request
              + " HTTP/1.1\r\nConnection: close\r\n"
              + String.join("\r\n", headers)
              + "\r\n\r\n";
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private int port() {
    return URI.create(console.url()).getPort();
  }
}
