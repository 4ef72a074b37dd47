package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.apiarist.json.Json;
import dev.apiarist.program.ProgramException;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of {@code stacks/demo} with this machine's Python. */
@Timeout(600)
@Tag("slow")
class DemoStackTest {
  private static final Path STACK = Path.of("..", "stacks", "demo").toAbsolutePath().normalize();

  @TempDir private Path home;
  private final int counterPort = EngineFixture.freePort();
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<Process> processes = new ArrayList<>();
  private final List<String> requests = new ArrayList<>();
  private HttpServer webhook;
  private int refusal;
  private String answer = "";

  @BeforeEach
  void startWebhook() throws IOException {
    Files.writeString(home.resolve("token"), "secret");
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          requests.add(
              exchange.getRequestMethod()
                  + (" " + exchange.getRequestURI())
                  + (" " + exchange.getRequestHeaders().getFirst("Authorization")));
          exchange.sendResponseHeaders(refusal == 0 ? 200 : refusal, answer.length());
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    webhook.start();
  }

  @AfterEach
  void stop() {
    processes.forEach(Process::destroyForcibly);
    webhook.stop(0);
    client.shutdownNow();
  }

  @Test
  void theCurveRisesWithAnotherWorkerAndOutlivesTheCounter() throws Exception {
    Process counter = start("counter", counterPort, "");
    int first = startWorker("one");
    awaitRate(first, 8);
    int second = startWorker("two");
    awaitRate(first, 16);
    awaitRate(second, 16);

    counter.destroy();
    assertThat(counter.waitFor()).as("exit status").isZero();
    long jobs = jobs(first);
    start("counter", counterPort, "");

    Wait.QUICK.until(() -> jobs(second) > jobs + 20);
    assertThat(Json.listAt(totals(second), "curve")).hasSizeGreaterThan(3);
  }

  @Test
  void asksForAReplicaOfItsOwnServiceAndReturnsTheAnswer() throws IOException {
    int port = startWorker("one");
    answer = "{\"status\":\"OK\",\"message\":\"Scaling demo_worker from 2 to 3 replicas\"}";
    assertThat(request("POST", port, "/"))
        .isEqualTo("200 {\"message\": \"Scaling demo_worker from 2 to 3 replicas\"}");
    refusal = 429;
    answer = "{\"status\":\"NOK\",\"message\":\"too soon\"}";
    assertThat(request("POST", port, "/")).isEqualTo("429 {\"message\": \"too soon\"}");
    answer = "Rate Exceeded.";
    assertThat(request("POST", port, "/")).contains("429", "Apiarist answers with status 429");
    webhook.stop(0);
    assertThat(request("POST", port, "/")).startsWith("502 {\"message\": \"Apiarist does not");

    assertThat(requests).hasSize(3).containsOnly("POST /v1/replicate?task=one Bearer secret");
  }

  @Test
  void servesItsPageOnEveryPath() throws IOException {
    int port = startWorker("one");

    String page = "200 " + Files.readString(STACK.resolve("page.html"));
    assertThat(request("GET", port, "/")).isEqualTo(page);
    assertThat(request("GET", port, "/shop/page")).isEqualTo(page);
    assertThat(request("GET", port, "/shop/page?totals")).startsWith("200 {\"jobs\": 0");
  }

  private int startWorker(String task) throws IOException {
    int port = EngineFixture.freePort();
    start("worker", port, task);
    Wait.QUICK.until(() -> request("GET", port, "/").startsWith("200"));
    return port;
  }

  private Process start(String role, int port, String task) throws IOException {
    ProcessBuilder program = new ProcessBuilder("python3", STACK + "/app.py", role).inheritIO();
    program
        .environment()
        .putAll(
            Map.of(
                "PORT",
                String.valueOf(port),
                "TASK",
                task,
                "COUNTER_URL",
                "http://127.0.0.1:" + counterPort,
                "WEBHOOK_URL",
                "http://127.0.0.1:" + webhook.getAddress().getPort(),
                "TOKEN_FILE",
                home.resolve("token").toString()));
    Process process = program.start();
    processes.add(process);
    return process;
  }

  private void awaitRate(int port, double expected) {
    Wait.QUICK.until(
        expected + " jobs per second",
        () ->
            Json.listAt(totals(port), "curve").stream()
                .anyMatch(rate -> Double.parseDouble(rate + "") >= expected));
  }

  private long jobs(int port) {
    return Json.longAt(totals(port), 0, "jobs");
  }

  private Map<String, ?> totals(int port) {
    return Json.parseObject(request("GET", port, "/?totals").substring("200 ".length()));
  }

  /** Returns the status and the body. */
  private String request(String method, int port, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    } catch (IOException failed) {
      return failed.toString();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException("interrupted", interrupted);
    }
  }
}
