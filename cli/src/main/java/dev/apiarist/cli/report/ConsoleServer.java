package dev.apiarist.cli.report;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.view.Details;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cli.view.PageJson;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.settings.PackagedText;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's page and the cluster's state to browsers on this machine. The page gets no
 * token, and pages of other sites get nothing.
 */
public final class ConsoleServer implements AutoCloseable {
  private static final int USUAL_PORT = 8700;
  private static final String JSON = "application/json";
  private static final String HTML = "text/html; charset=utf-8";

  /** The launcher names the folder of this version. Tests run in the folder of a module. */
  private static final Path HOME = Path.of(System.getenv().getOrDefault("APIARIST_HOME", ".."));

  private static final Map<String, String> FILES =
      Map.of(
          "index.html", HTML,
          "style.css", "text/css",
          "main.js", "text/javascript",
          "view.js", "text/javascript",
          "dom.js", "text/javascript",
          "use.js", "text/javascript",
          "ok.svg", "image/svg+xml",
          "work.svg", "image/svg+xml",
          "problem.svg", "image/svg+xml");

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src"
              + " 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  /** The cluster's answers that a page got last, as an overview and as its JSON. */
  private record Shown(Map<String, @Nullable Object> answers, Overview overview, String json) {}

  /** Pages that ask within this time share an answer. */
  private static final Duration SHARED = Duration.ofSeconds(4);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;
  private final ClusterReports reports;
  private CompletableFuture<Map<String, @Nullable Object>> state =
      CompletableFuture.completedFuture(Map.of());
  private volatile @Nullable Shown shown;
  private Instant asked = Instant.EPOCH;

  /**
   * @param port 0 chooses a free port
   * @throws IOException when the port is taken
   */
  ConsoleServer(int port, ClusterReports reports) throws IOException {
    this.reports = reports;
    InetAddress local = InetAddress.ofLiteral("127.0.0.1");
    server = HttpServer.create(new InetSocketAddress(local, port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Serves a cluster on port 8700, or on a free one if it is taken. */
  public static ConsoleServer start(ClusterReports reports) throws IOException {
    try {
      return new ConsoleServer(USUAL_PORT, reports);
    } catch (BindException taken) {
      return new ConsoleServer(0, reports);
    }
  }

  /** Such as {@code http://127.0.0.1:8700}. */
  public String url() {
    return "http://127.0.0.1:" + port();
  }

  private int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String name = exchange.getRequestURI().getPath().substring(1);
      name = name.isEmpty() ? "index.html" : name;
      if (!isLocalHost(header(exchange, "Host", ""))) {
        send(
            exchange,
            403,
            "text/plain",
            "The console answers only to the names 127.0.0.1 and localhost. Open "
                + url()
                + ", or reach it through an SSH tunnel.");
      } else if (!isOwnPage(exchange) && !(name.equals("index.html") && isLink(exchange))) {
        send(
            exchange,
            403,
            "text/plain",
            "Other sites may link only to the console's first page. Enter this address in the browser yourself.");
      } else if (!exchange.getRequestMethod().equals("GET")) {
        send(exchange, 405, "text/plain", "Only GET");
      } else if (name.equals("state.json")) {
        send(exchange, () -> Json.write(state().join()));
      } else if (name.equals("overview.json")) {
        send(exchange, () -> show(state().join()).json());
      } else if (name.equals("first.json")) {
        send(exchange, this::first);
      } else if (name.equals("details.json")) {
        send(exchange, () -> details(exchange, _ -> List.of()));
      } else if (name.equals("history.json")) {
        send(exchange, () -> details(exchange, reports::decisions));
      } else if (FILES.containsKey(name)) {
        send(exchange, 200, FILES.get(name), file(name));
      } else if (name.matches("docs/[a-z-]+\\.md") && Files.exists(HOME.resolve(name))) {
        send(exchange, 200, HTML, DocumentationPage.write(Files.readString(HOME.resolve(name))));
      } else {
        send(exchange, 404, "text/plain", "Not found");
      }
    }
  }

  /**
   * Another site could reach this server through its own name that resolves to 127.0.0.1. The port
   * proves nothing, and a tunnel may change it.
   */
  private static boolean isLocalHost(String host) {
    return host.matches("(127\\.0\\.0\\.1|localhost|\\[::1\\])(:\\d+)?");
  }

  private static boolean isOwnPage(HttpExchange exchange) {
    return Set.of("same-origin", "none").contains(header(exchange, "Sec-Fetch-Site", "none"));
  }

  /** The site with the link cannot read the page that it opens. */
  private static boolean isLink(HttpExchange exchange) {
    return header(exchange, "Sec-Fetch-Dest", "").equals("document");
  }

  private static String header(HttpExchange exchange, String name, String absent) {
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse(absent);
  }

  private static void send(HttpExchange exchange, Supplier<String> answer) throws IOException {
    String text;
    try {
      text = answer.get();
    } catch (RuntimeException failed) {
      Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
      String message =
          switch (cause) {
            case CommandException known -> known.getMessage();
            case DependencyException known -> known.getMessage();
            // Its message could contain a secret.
            case null -> "";
            default -> "an unexpected " + cause.getClass().getSimpleName();
          };
      send(exchange, 502, "text/plain", String.valueOf(message));
      return;
    }
    send(exchange, 200, JSON, text);
  }

  private String first() {
    Map<String, @Nullable Object> known = reports.first();
    return show(known.isEmpty() ? state().join() : known).json();
  }

  /** A snapshot never changes, and the overview of a large one takes seconds. */
  private Shown show(Map<String, @Nullable Object> answers) {
    Shown last = shown;
    if (last == null || !last.answers().equals(answers)) {
      Overview overview = new Overview(answers);
      last = new Shown(answers, overview, PageJson.write(overview, answers.containsKey("saved")));
      shown = last;
    }
    return last;
  }

  /**
   * Returns details at once, from the overview that a page got last. A page can outlive a console.
   */
  private String details(HttpExchange exchange, Function<String, List<@Nullable Object>> journal) {
    Shown last = shown;
    Overview cluster = (last == null ? show(state().join()) : last).overview();
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    return PageJson.write(Details.of(cluster, query.replaceFirst("^subject=", ""), journal));
  }

  private synchronized CompletableFuture<Map<String, @Nullable Object>> state() {
    Instant now = Instant.now();
    if (state.isCompletedExceptionally() || (state.isDone() && now.isAfter(asked.plus(SHARED)))) {
      asked = now;
      state = CompletableFuture.supplyAsync(reports::read, threads);
    }
    return state;
  }

  private static String file(String name) {
    return PackagedText.of(ConsoleServer.class, "console/" + name);
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    HEADERS.forEach(exchange.getResponseHeaders()::set);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
