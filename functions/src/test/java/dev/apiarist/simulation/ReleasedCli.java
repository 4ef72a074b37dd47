package dev.apiarist.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.simulation.BusyCluster.Moment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs the reading commands of an earlier CLI against the webhook of a {@link BusyCluster}. */
public final class ReleasedCli {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int KEEPS_RUNNING = -1;

  /**
   * A command with its exit status, and with words that it prints only if it has read the cluster.
   */
  private record Check(String command, int status, String words) {
    /** Returns its line in {@code compat/commands.txt}: the command with its flag, if any. */
    String recordedLine() {
      return command.replaceFirst(" [^-].*", "");
    }
  }

  private static final List<Check> CHECKS =
      List.of(
          new Check("plan", 0, "huge"),
          new Check("plan --format json", 0, "\"schedulability\":\"cannot\""),
          new Check("plan --advice", 0, "three days"),
          new Check("snapshot", 0, "serviceHours"),
          new Check("plan --snapshot snapshot.out", 0, "huge"),
          new Check("status", 0, "shop"),
          new Check("status shop", 0, "0.1 CPUs and 500 MiB"),
          new Check("status --watch", KEEPS_RUNNING, " GiB "),
          new Check("doctor", 1, "huge"),
          new Check("doctor --production", 1, "reservations"),
          new Check("journal", 0, "upgrade"));

  private final Path checkout;
  private final String url;

  private ReleasedCli(Path checkout, int port) {
    this.checkout = checkout;
    this.url = "http://127.0.0.1:" + port;
  }

  /** The argument is the folder of the earlier commit, with its CLI built. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path checkout = Path.of(arguments[0]).toAbsolutePath();
    check(checkout, Moment.QUIET, List.of(new Check("plan", 0, "web")));
    check(checkout, Moment.BUSY, CHECKS);
  }

  private static void check(Path checkout, Moment moment, List<Check> checks)
      throws IOException, InterruptedException {
    BusyCluster cluster = new BusyCluster(moment);
    List<String> commands = Files.readAllLines(checkout.resolve("compat/commands.txt"));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> answer(cluster, exchange));
    server.start();
    try {
      ReleasedCli cli = new ReleasedCli(checkout, server.getAddress().getPort());
      for (Check check : checks) {
        boolean exists = commands.contains(check.recordedLine());
        System.out.println(
            moment + ": " + check.command + (exists ? "" : " is not in this release"));
        if (exists) {
          cli.run(check);
        }
      }
    } finally {
      server.stop(0);
    }
  }

  private static void answer(BusyCluster cluster, HttpExchange exchange) throws IOException {
    Map<String, String> headers = new HashMap<>();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    headers.remove("accept-encoding");
    // The CLI shows the decisions of the last days by the real clock, so they move to today.
    String target =
        exchange
            .getRequestURI()
            .toString()
            .replaceFirst("since=[^&]*", "since=" + MutableClock.START);
    TestWebhook.Answer answer = cluster.send(exchange.getRequestMethod(), target, headers);
    String text = answer.body();
    if (target.contains("since=")) {
      text = text.replaceAll("(?<=\"at\":\")[^T]+", LocalDate.now(ZoneOffset.UTC).toString());
    }
    byte[] body = text.getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(answer.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private void run(Check check) throws IOException, InterruptedException {
    Path out = checkout.resolve(check.command.replaceAll("\\W+", "-") + ".out");
    Path errors = checkout.resolve("errors.out");
    Process process =
        command(check).redirectOutput(out.toFile()).redirectError(errors.toFile()).start();
    try {
      int status = await(process, check, out);
      String text = read(out) + read(errors);
      assertThat(status)
          .as("the status of %s, which printed:%n%s", check.command, text)
          .isEqualTo(check.status);
      // Some commands show the rest of an answer if they cannot read its snapshot.
      assertThat(text)
          .as(check.command)
          .contains(check.words)
          .doesNotContain("not a known key", "cannot read the snapshot", "returned status");
    } finally {
      process.destroyForcibly();
    }
  }

  /** The command gets none of the user's credentials. */
  private ProcessBuilder command(Check check) {
    ProcessBuilder builder = new ProcessBuilder(("./apiarist " + check.command).split(" ", -1));
    builder.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                checkout.toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "WEBHOOK_URL",
                url,
                "WEBHOOK_TOKEN",
                TestWebhook.TOKEN));
    return builder.directory(checkout.toFile());
  }

  private static int await(Process process, Check check, Path out)
      throws IOException, InterruptedException {
    Instant end = Instant.now().plus(PATIENCE);
    while (!process.waitFor(Duration.ofMillis(100))) {
      if (Instant.now().isAfter(end)
          || (check.status == KEEPS_RUNNING && read(out).contains(check.words))) {
        return KEEPS_RUNNING;
      }
    }
    return process.exitValue();
  }

  /** The file may end within a character. */
  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }
}
