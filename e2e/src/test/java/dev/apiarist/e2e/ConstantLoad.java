package dev.apiarist.e2e;

import dev.apiarist.program.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends HTTP requests to a port of this machine until it is closed. Half of them use a kept
 * connection, the others a new one. It never repeats a request, as HTTP clients do.
 */
final class ConstantLoad implements AutoCloseable {
  /** The hosts of the requests, unless a test names others. */
  static final List<String> HOSTS = List.of("shop", "cart", "stock", "users", "mail");

  private static final int PAUSE_MILLIS = 20;

  private final int port;
  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicInteger answered = new AtomicInteger();
  private final Collection<String> failures = new ConcurrentLinkedQueue<>();
  private volatile boolean running = true;

  ConstantLoad(int port) {
    this(port, HOSTS);
  }

  ConstantLoad(int port, List<String> hosts) {
    this.port = port;
    for (String host : hosts) {
      clients.execute(() -> run(host, true));
      clients.execute(() -> run(host, false));
    }
  }

  /** The number of requests that got status 200. */
  int answered() {
    return answered.get();
  }

  /** What went wrong with the other requests. */
  Collection<String> failures() {
    return failures;
  }

  @Override
  public void close() {
    running = false;
    clients.close();
  }

  private void run(String host, boolean keep) {
    while (running) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        socket.setSoTimeout((int) Wait.QUICK.limit().toMillis());
        BufferedReader answers =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        boolean open = true;
        while (running && open) {
          open = request(socket, answers, host, keep);
          Thread.sleep(PAUSE_MILLIS);
        }
      } catch (IOException failed) {
        failures.add((keep ? "kept" : "new") + " connection: " + failed);
      } catch (InterruptedException interrupted) {
        return;
      }
    }
  }

  /** Sends one request, and returns whether the connection stays open. */
  private boolean request(Socket socket, BufferedReader answers, String host, boolean keep)
      throws IOException {
    String connection = keep ? "keep-alive" : "close";
    socket
        .getOutputStream()
        .write(
            "GET / HTTP/1.1\r\nHost: %s\r\nConnection: %s\r\n\r\n"
                .formatted(host, connection)
                .getBytes(StandardCharsets.US_ASCII));
    String status = answers.readLine();
    if (status == null) {
      throw new IOException("closed without an answer");
    }
    boolean open = keep;
    int length = 0;
    for (String header = answers.readLine();
        header != null && !header.isEmpty();
        header = answers.readLine()) {
      String lower = header.toLowerCase(Locale.ROOT);
      open &= !lower.equals("connection: close");
      if (lower.startsWith("content-length: ")) {
        length = Integer.parseInt(lower.substring("content-length: ".length()));
      }
    }
    for (int read = 0; read < length; read++) {
      if (answers.read() < 0) {
        throw new IOException("the answer ends too early");
      }
    }
    if (status.contains(" 200 ")) {
      answered.incrementAndGet();
    } else {
      failures.add(status);
    }
    return open;
  }
}
