package dev.apiarist.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.CliProcess;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps a page open in a browser while the command, its webhook or the cluster change. */
@Tag("slow")
class RunningConsoleTest {
  private static final Path BUSY =
      Path.of("src/test/resources/dev/apiarist/cli/report/console/busy.json");
  private static final String NODE = "ip-10-0-16-17";

  private final List<Process> commands = new ArrayList<>();
  private final AtomicBoolean hangsOnce = new AtomicBoolean();
  private volatile Map<String, @Nullable Object> answers = ClusterReports.read(BUSY);
  private HttpServer webhook;
  private Chromium browser;

  @BeforeEach
  void start(@TempDir Path profile) throws IOException {
    Optional<Path> program = Chromium.find();
    Assumptions.assumeTrue(program.isPresent(), "there is no chromium");
    browser = new Chromium(program.orElseThrow(), profile);
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    webhook.createContext("/v1/", this::answer);
    webhook.start();
  }

  @AfterEach
  void stop() {
    commands.forEach(Process::destroyForcibly);
    if (Chromium.find().isPresent()) {
      browser.close();
      webhook.stop(0);
    }
  }

  @Test
  void saysThatANodeIsGoneWhileItsDetailsAreOpen() throws IOException {
    String url = console("--port", "0");
    browser.open(url + "/#" + NODE, "#details dl");

    answers = without(NODE);

    browser.waitFor("document.querySelector('#details').innerText.includes('This node is gone')");
    assertThat(browser.text("#details h2")).contains(NODE);
    assertThat(browser.text("#headline")).isEqualTo("3 problems");

    browser.open(url + "/#" + NODE, "#details p");

    assertThat(browser.text("#details")).contains("It may be gone");
    assertThat(browser.text("#headline")).isEqualTo("3 problems");
    assertThat(browser.errors()).isEmpty();
  }

  /** This takes a minute, until the request times out. */
  @Test
  void recoversSoonAfterARequestHasHung() throws IOException {
    browser.open(console("--port", "0"), "#waiting li");

    hangsOnce.set(true);

    browser.waitFor("document.body.matches('.stale')");
    assertThat(browser.text("#facts")).containsPattern("not answer");
    browser.waitFor("!document.body.matches('.stale')");
    assertThat(browser.text("#headline")).isEqualTo("3 problems");
  }

  @Test
  void warnsWhileTheCommandIsStoppedAndGoesOnAfterItsRestart() throws IOException {
    String url = console("--snapshot", "../examples/snapshot.json", "--port", "0");
    browser.open(url, "#services a");

    commands.getFirst().destroy();
    commands.getFirst().onExit().join();

    browser.waitFor("document.querySelector('#facts').innerText.includes('console still run?')");
    console(
        "--snapshot",
        "../examples/snapshot.json",
        "--port",
        String.valueOf(URI.create(url).getPort()));
    browser.evaluate("document.querySelector('#services a[href$=shop_db]').click()");
    browser.waitFor("document.querySelector('#details h2')");
    assertThat(browser.text("#details")).contains("postgres:17");
    browser.waitFor("!document.body.matches('.stale')");
  }

  /** Starts the command, and returns the address that it prints. */
  private String console(String... options) throws IOException {
    List<String> words = CliProcess.command("console");
    words.addAll(List.of(options));
    ProcessBuilder command =
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().put("WEBHOOK_URL", "http://127.0.0.1:" + webhook.getAddress().getPort());
    command.environment().put("WEBHOOK_TOKEN", "token");
    commands.add(command.start());
    String line = commands.getLast().inputReader().readLine();
    assertThat(line).startsWith("Open http://127.0.0.1:");
    return line.split(" ", -1)[1];
  }

  private void answer(HttpExchange exchange) throws IOException {
    String report = exchange.getRequestURI().getPath().substring("/v1/".length());
    byte[] body = Json.write(answers.get(report)).getBytes(UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    if (report.equals("status") && hangsOnce.getAndSet(false)) {
      exchange.getResponseBody().write(body, 0, 1);
      exchange.getResponseBody().flush();
      return;
    }
    try (exchange) {
      exchange.getResponseBody().write(body);
    }
  }

  private static Map<String, @Nullable Object> without(String hostname) {
    Map<String, @Nullable Object> reports = ClusterReports.read(BUSY);
    List<@Nullable Object> nodes = Json.listAt(reports, "plan", "snapshot", "nodes");
    Object gone =
        nodes.stream()
            .filter(it -> Json.textAt(it, "", "Description", "Hostname").equals(hostname))
            .findFirst()
            .orElseThrow();
    String instance = Json.textAt(gone, "", "Spec", "Labels", "apiarist.instance");
    nodes.remove(gone);
    for (Object group : Json.listAt(reports, "status", "groups")) {
      Json.listAt(group, "instances")
          .removeIf(it -> Json.textAt(it, "", "instance").equals(instance));
    }
    return reports;
  }
}
