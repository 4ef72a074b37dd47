package dev.apiarist.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the CLI and Docker's client against the fake Swarm. */
@Tag("slow")
class RunCommandTest {
  private final TestStack stack = new TestStack();
  private volatile String created = "{}";
  private HttpServer server;
  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    stack.deployByHand("web:1 replicas=0");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void passesArgumentsOutputAndStatusUnchanged() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "expanded");
    List<String> words =
        List.of(
            "crashes=0",
            "@" + file,
            "@@",
            "",
            "\"a b\"",
            "-i",
            "--",
            "--help",
            "${HOME}",
            "{{.}}",
            "a,b\n\\");

    Command.Result result = Command.run(Duration.ofMinutes(3), List.of(apiarist(words)));

    assertThat(result.status()).as(result.toString()).isOne();
    assertThat(result.output()).isEqualTo("café");
    assertThat(result.error()).endsWith("\nwarning");
    assertThat(Json.textsAt(Json.parse(created), "TaskTemplate", "ContainerSpec", "Args"))
        .isEqualTo(words);
    assertThat(services()).containsExactly("web");
  }

  @Test
  void failsIfItCannotWriteTheOutput() throws IOException {
    Process cli =
        apiarist(List.of("crashes=0")).redirectOutput(Path.of("/dev/full").toFile()).start();

    assertThat(new String(cli.getErrorStream().readAllBytes(), UTF_8))
        .contains("status 1, but the output is incomplete");
    assertThat(cli.onExit().join().exitValue()).isEqualTo(125);
  }

  @Test
  void refusesInputThatTheCommandWouldNotGet() throws IOException {
    Path dump = Files.writeString(folder.resolve("dump.sql"), "insert");
    Process cli = apiarist(List.of("completes=0")).redirectInput(dump.toFile()).start();

    assertThat(new String(cli.getErrorStream().readAllBytes(), UTF_8)).contains("add -i");
    assertThat(cli.onExit().join().exitValue()).isEqualTo(125);
    assertThat(created).isEqualTo("{}");
  }

  @Test
  void removesItsServiceAtCtrlC() throws IOException, InterruptedException {
    Process cli = apiarist(List.of("serves")).start();
    try {
      assertThat(cli.inputReader(UTF_8).readLine()).isEqualTo("café");
      assertThat(services()).hasSize(2);

      // A terminal also signals the children, so the connection to the manager is lost.
      List<ProcessHandle> children = cli.descendants().toList();
      cli.toHandle().destroy();
      children.forEach(ProcessHandle::destroy);

      assertThat(cli.waitFor()).isEqualTo(143);
      assertThat(services()).containsExactly("web");
    } finally {
      cli.destroyForcibly();
    }
  }

  private ProcessBuilder apiarist(List<String> words) {
    List<String> command = CliProcess.command("run", "--timeout=3m", "shop_web", "--");
    command.addAll(words);
    ProcessBuilder cli = new ProcessBuilder(command);
    cli.environment().keySet().removeIf(it -> it.startsWith("DOCKER_"));
    cli.environment().put("DOCKER_CONFIG", folder.toString());
    cli.environment().put("DOCKER_HOST", "tcp://127.0.0.1:" + server.getAddress().getPort());
    return cli;
  }

  private synchronized List<String> services() {
    return stack.services();
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString().replaceFirst("^/v[\\d.]+", "");
    if (path.contains("/logs")) {
      serveLog(exchange, path);
      return;
    }
    try (exchange) {
      Engine.Answer answer =
          answer(exchange.getRequestMethod(), path, exchange.getRequestBody().readAllBytes());
      boolean isHead = exchange.getRequestMethod().equals("HEAD");
      exchange.getResponseHeaders().add("Api-Version", "1.44");
      exchange.sendResponseHeaders(answer.status(), isHead ? -1 : 0);
      if (!isHead) {
        exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
      }
    }
  }

  private Engine.Answer answer(String method, String path, byte[] body) {
    if (path.matches("/_ping|/tasks/.+")) {
      return new Engine.Answer(200, "{\"Spec\": {\"ContainerSpec\": {}}}", Map.of());
    }
    if (method.equals("POST")) {
      created = new String(body, UTF_8);
    }
    stack.pass(3);
    return stack.engine.send(method, path, "", body);
  }

  private static void serveLog(HttpExchange exchange, String path) throws IOException {
    String timestamp = path.contains("timestamps=1") ? "2026-01-31T12:00:00.000000000Z " : "";
    exchange.sendResponseHeaders(200, 0);
    DataOutputStream frames = new DataOutputStream(exchange.getResponseBody());
    int stream = 1;
    for (String line : List.of("café\n", "warning\n")) {
      byte[] bytes = (timestamp + line).getBytes(UTF_8);
      frames.writeInt(stream++ << 24);
      frames.writeInt(bytes.length);
      frames.write(bytes);
    }
    frames.flush();
    if (!path.contains("follow=1")) {
      exchange.close();
    }
  }
}
