package dev.apiarist.local.aws;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * An HTTP server on one address, with a virtual thread for each request. An exception in the
 * handler returns status 500 with its text.
 */
public final class HttpEndpoint implements AutoCloseable {
  private static final int BACKLOG = 128;
  private static final int PORTS_TO_TRY = 50;

  static {
    // Without it, Nagle's algorithm and delayed acknowledgements add 40 ms to every response.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final ExecutorService threads;
  private final String host;

  private HttpEndpoint(HttpServer server, ExecutorService threads, String host) {
    this.server = server;
    this.threads = threads;
    this.host = host;
  }

  /**
   * Opens a server.
   *
   * @param port 0 for any free port
   * @throws PortTakenException when another process listens there
   * @throws UncheckedIOException when this machine does not have the address
   */
  public static HttpEndpoint open(
      String name, String host, int port, Function<HttpCall, HttpAnswer> handler) {
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-", 0).factory());
    try {
      HttpServer server = HttpServer.create(new InetSocketAddress(host, port), BACKLOG);
      server.createContext("/", exchange -> serve(exchange, handler));
      server.setExecutor(threads);
      server.start();
      return new HttpEndpoint(server, threads, host);
    } catch (BindException taken) {
      threads.close();
      if (!canListenOn(host)) {
        throw new UncheckedIOException(
            "The local cloud cannot listen on %s for %s, because this machine does not have that address. Rootless Docker and Docker Desktop cause this. See docs/local.md#docker-and-firewalls."
                .formatted(host, name),
            taken);
      }
      throw new PortTakenException(name, host, port, taken);
    } catch (IOException failed) {
      threads.close();
      throw new UncheckedIOException("cannot listen on " + host + ":" + port, failed);
    }
  }

  /**
   * Opens a server on each address, all with the same port.
   *
   * @param firstPort the first port to try, followed by the next ones. 0 for any free port
   * @throws PortTakenException when none of {@value #PORTS_TO_TRY} ports is free on all addresses
   */
  public static List<HttpEndpoint> openSamePort(
      String name, List<String> hosts, int firstPort, Function<HttpCall, HttpAnswer> handler) {
    for (int attempt = 0; ; attempt++) {
      List<HttpEndpoint> opened = new ArrayList<>();
      try {
        for (String host : hosts) {
          int wanted = firstPort == 0 ? 0 : firstPort + attempt;
          int port = opened.isEmpty() ? wanted : opened.getFirst().port();
          opened.add(open(name, host, port, handler));
        }
        return opened;
      } catch (PortTakenException taken) {
        opened.forEach(HttpEndpoint::close);
        if (attempt + 1 == PORTS_TO_TRY) {
          throw taken;
        }
      }
    }
  }

  /** Whether this machine has the address. A BindException says so only in the user's language. */
  public static boolean canListenOn(String host) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, 0));
      return true;
    } catch (IOException missing) {
      return false;
    }
  }

  /** The server's port. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** The base URL, without a trailing slash. */
  public URI uri() {
    return URI.create("http://" + host + ":" + port());
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static void serve(HttpExchange exchange, Function<HttpCall, HttpAnswer> handler)
      throws IOException {
    try (exchange) {
      HttpAnswer answer = answer(read(exchange), handler);
      answer.headers().forEach((name, values) -> exchange.getResponseHeaders().put(name, values));
      boolean noBody = answer.body().size() == 0;
      exchange.sendResponseHeaders(answer.status(), noBody ? -1 : answer.body().size());
      if (!noBody) {
        exchange.getResponseBody().write(answer.body().toArray());
      }
    }
  }

  private static HttpAnswer answer(HttpCall call, Function<HttpCall, HttpAnswer> handler) {
    try {
      return handler.apply(call);
    } catch (RuntimeException broken) {
      return HttpAnswer.text(500, "text/plain", "local cloud failed: " + broken);
    }
  }

  private static HttpCall read(HttpExchange exchange) throws IOException {
    Map<String, String> headers = new HashMap<>();
    exchange
        .getRequestHeaders()
        .forEach(
            (name, values) -> headers.put(name.toLowerCase(Locale.ROOT), String.join(",", values)));
    URI uri = exchange.getRequestURI();
    return new HttpCall(
        exchange.getRequestMethod(),
        path(uri),
        uri.getRawQuery() == null ? "" : uri.getRawQuery(),
        headers,
        Bytes.of(exchange.getRequestBody().readAllBytes()),
        exchange.getRemoteAddress().getAddress().getHostAddress());
  }

  /** Restores a path that starts with two slashes. URI parses its first segment as a host. */
  private static String path(URI target) {
    boolean parsedAsHost = target.getScheme() == null && target.getRawAuthority() != null;
    String path = Objects.requireNonNullElse(target.getRawPath(), "");
    return parsedAsHost ? "//" + target.getRawAuthority() + path : path.isEmpty() ? "/" : path;
  }
}
