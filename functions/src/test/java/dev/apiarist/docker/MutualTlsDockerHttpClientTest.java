package dev.apiarist.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.sun.net.httpserver.HttpExchange;
import dev.apiarist.bootstrap.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(150)
class MutualTlsDockerHttpClientTest {
  private static final Duration SHORT = Duration.ofSeconds(2);

  /** Longer than the test's own limit. */
  private static final Duration LONG = Duration.ofMinutes(3);

  private final TestCertificates certificates = new TestCertificates();
  private final TestCertificates.Identity functions = certificates.client("functions");
  private final List<AutoCloseable> open = new ArrayList<>();
  private Duration exchangeLimit = LONG;
  private Duration totalLimit = LONG;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : open) {
      resource.close();
    }
  }

  @Nested
  class WithMutualTrust {
    @Test
    void transfersRequestsAndResponses() throws IOException {
      TlsServer server =
          server(certificates.server("127.0.0.1"), MutualTlsDockerHttpClientTest::echo);

      try (DockerHttpClient.Response answer =
          client(server, functions)
              .execute(
                  Request.builder()
                      .method("POST")
                      .path("/v1.44/x?y=%20z")
                      .putHeader("Content-Type", "application/json")
                      .bodyBytes("{\"ä\":1}".getBytes(StandardCharsets.UTF_8))
                      .build())) {
        assertThat(answer.getStatusCode()).isEqualTo(418);
        assertThat(answer.getHeader("Api-Version")).isEqualTo("1.45");
        assertThat(new String(answer.getBody().readAllBytes(), StandardCharsets.UTF_8))
            .isEqualTo("POST /v1.44/x?y=%20z application/json {\"ä\":1}");
      }
    }

    @Test
    void doesNotRepeatAPostWhenTheConnectionBreaks() {
      AtomicInteger posts = new AtomicInteger();
      TlsServer server =
          server(
              certificates.server("127.0.0.1"),
              exchange -> {
                posts.incrementAndGet();
                exchange.close();
              });

      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(
              () ->
                  client(server, functions)
                      .execute(
                          Request.builder()
                              .method("POST")
                              .path("/x")
                              .bodyBytes(new byte[] {'{', '}'})
                              .build()));
      assertThat(posts).hasValue(1);
    }
  }

  @Nested
  class WithoutMutualTrust {
    @Test
    void aClientOfAnotherAuthorityIsRefused() {
      TlsServer server =
          server(certificates.server("127.0.0.1"), MutualTlsDockerHttpClientTest::echo);
      TestCertificates.Identity stranger = new TestCertificates().client("functions");

      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> get(client(server, stranger)));
    }

    @Test
    void aServerOfAnotherAuthorityIsRejected() {
      AtomicInteger requests = new AtomicInteger();
      TlsServer server =
          server(
              new TestCertificates().server("127.0.0.1"),
              exchange -> {
                requests.incrementAndGet();
                echo(exchange);
              });

      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> get(client(server, functions)))
          .withMessageContaining("PKIX path");
      assertThat(requests).hasValue(0);
    }

    @Test
    void aServerCertificateForAnotherAddressIsRejected() {
      TlsServer server =
          server(certificates.server("10.0.0.5"), MutualTlsDockerHttpClientTest::echo);

      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> get(client(server, functions)))
          .withMessageContaining("127.0.0.1");
    }
  }

  @Nested
  class WithAFaultyEngine {
    @Test
    @Tag("slow")
    void aRequestWithoutAResponseTimesOut() throws IOException {
      exchangeLimit = SHORT;
      ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
      open.add(silent);
      DockerHttpClient client = client("127.0.0.1:" + silent.getLocalPort(), functions);

      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> get(client))
          .withCauseInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aTooLongResponseIsRejected() {
      TlsServer server =
          server(
              certificates.server("127.0.0.1"),
              exchange -> answer(exchange, 200, "x".repeat(1001)));

      assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> get(client(server, functions)))
          .withMessageContaining("too long");
    }

    @Test
    @Tag("slow")
    void aTooSlowResponseTimesOut() {
      totalLimit = SHORT;
      TlsServer server =
          server(
              certificates.server("127.0.0.1"),
              exchange -> {
                exchange.sendResponseHeaders(200, 0);
                try (exchange) {
                  for (int i = 0; i < 100; i++) {
                    exchange.getResponseBody().write('x');
                    exchange.getResponseBody().flush();
                    Thread.sleep(200);
                  }
                } catch (InterruptedException interrupted) {
                  Thread.currentThread().interrupt();
                }
              });

      assertThatExceptionOfType(SocketTimeoutException.class)
          .isThrownBy(() -> get(client(server, functions)))
          .withMessageContaining("too long");
    }
  }

  @Nested
  class UnusableCredentials {
    @Test
    void areReportedWithoutTheirContent() {
      DockerSwarmClientFactory.Credentials broken =
          new DockerSwarmClientFactory.Credentials(
              certificates.authority(), functions.certificate(), "very secret, not a key");

      assertThatIllegalArgumentException()
          .isThrownBy(() -> MutualTls.context(broken))
          .withMessage("the client key is not PKCS#8 PEM");
      assertThat(broken.toString()).doesNotContain("secret");
    }

    @Test
    void areRefusedWithoutACertificate() {
      DockerSwarmClientFactory.Credentials empty =
          new DockerSwarmClientFactory.Credentials("", functions.certificate(), functions.key());

      assertThatIllegalArgumentException().isThrownBy(() -> MutualTls.context(empty));
    }
  }

  private TlsServer server(
      TestCertificates.Identity identity, com.sun.net.httpserver.HttpHandler handler) {
    TlsServer server = new TlsServer(identity, certificates.authority(), handler);
    open.add(server);
    return server;
  }

  private DockerHttpClient client(TlsServer server, TestCertificates.Identity identity) {
    return client(server.address(), identity);
  }

  private DockerHttpClient client(String address, TestCertificates.Identity identity) {
    return new MutualTlsDockerHttpClient(
        address,
        MutualTls.context(
                new DockerSwarmClientFactory.Credentials(
                    certificates.authority(), identity.certificate(), identity.key()))
            .getSocketFactory(),
        new DockerSwarmClientFactory.Limits(
            Duration.ofSeconds(10), exchangeLimit, totalLimit, 1000, 5));
  }

  private static void get(DockerHttpClient client) throws IOException {
    try (DockerHttpClient.Response answer =
        client.execute(Request.builder().method("GET").path("/x").build())) {
      answer.getBody().readAllBytes();
    }
  }

  private static void echo(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    answer(
        exchange,
        418,
        exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + type + " " + body);
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Api-Version", "1.45");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
