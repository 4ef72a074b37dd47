package dev.apiarist.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.benchmarks.function.Median;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.routing.RouterConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the CPU time of a request in the router with plain HAProxy. It needs HAProxy and wrk.
 */
public final class RouterCost {
  private static final double LIMIT = 1.5;
  private static final int ROUNDS = 5;
  private static final String ROUTER = "127.0.0.1:18080";
  private static final String TASK = "127.0.0.1:18081";
  private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in");

  /** One such route makes the router normalize every path. */
  private static final Map<String, String> GUARD =
      Map.of("apiarist.servicePath", "/admin", "apiarist.users", "ann:x");

  private static final Path ENTRY_POINT =
      Path.of(System.getenv().getOrDefault("APIARIST_HOME", "."), "stacks/ingress/entrypoint.sh");

  private static final String PLAIN =
      """
      global
      listen plain
        mode http
        timeout connect 5s
        timeout client 75s
        timeout server 75s
        bind %s
        %s
      """;

  private RouterCost() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    double[] one = new double[ROUNDS];
    double[] guarded = new double[ROUNDS];
    double[] many = new double[ROUNDS];
    try (Haproxy _ = Haproxy.start(PLAIN.formatted(TASK, "http-request return status 200"))) {
      for (int round = 0; round < ROUNDS; round++) {
        double plain = nanosPerRequest(PLAIN.formatted(ROUTER, "server task " + TASK));
        one[round] = nanosPerRequest(routes(0, Map.of())) / plain;
        guarded[round] = nanosPerRequest(routes(1, GUARD)) / plain;
        many[round] = nanosPerRequest(routes(200, Map.of())) / plain;
      }
    }
    System.out.printf(
        Locale.ROOT,
        "CPU per request, against plain HAProxy: %.2f with one route (limit %.1f), %.2f behind a guarded path, %.2f behind 200 others%n",
        Median.of(one),
        LIMIT,
        Median.of(guarded),
        Median.of(many));
    System.exit(Median.of(one) <= LIMIT ? 0 : 1);
  }

  /** The measured route comes last, because it has the shortest host. */
  private static String routes(int others, Map<String, String> theirLabels) {
    List<Service> services =
        Stream.concat(
                Stream.of(service("app", Map.of())),
                IntStream.range(0, others).mapToObj(it -> service("other" + it, theirLabels)))
            .toList();
    return RouterConfiguration.haproxy(services, (_, _) -> {})
        .replaceAll("server-template .*", "server task " + TASK)
        .replace("bind :80\n  bind :443", "bind " + ROUTER);
  }

  private static Service service(String name, Map<String, String> more) {
    Map<String, String> labels = new HashMap<>(more);
    labels.putAll(Map.of("apiarist.port", "80", "apiarist.serviceDomain", name + ".test"));
    return new ServiceDraft(new ServiceId(name), name).labels(labels).service();
  }

  private static double nanosPerRequest(String configuration)
      throws IOException, InterruptedException {
    try (Haproxy router = Haproxy.start(configuration)) {
      long before = router.cpuNanos();
      Process load =
          new ProcessBuilder(
                  "wrk",
                  "-t1",
                  "-c20",
                  "-d3s",
                  "-H",
                  "Host: app.test",
                  "http://" + ROUTER + "/orders/1")
              .redirectErrorStream(true)
              .start();
      String report = new String(load.getInputStream().readAllBytes(), UTF_8);
      Matcher requests = REQUESTS.matcher(report);
      if (!requests.find() || report.contains("Non-2xx") || report.contains("errors")) {
        throw new IOException("requests have failed: " + report);
      }
      return (router.cpuNanos() - before) / Double.parseDouble(requests.group(1));
    }
  }

  private static Map<String, String> variables() throws IOException {
    return Files.readAllLines(ENTRY_POINT).stream()
        .filter(line -> line.startsWith("export "))
        .flatMap(line -> Pattern.compile("(\\w+)=(\\d+)").matcher(line).results())
        .collect(Collectors.toMap(it -> it.group(1), it -> it.group(2)));
  }

  private record Haproxy(Process process, Path folder) implements AutoCloseable {
    static Haproxy start(String configuration) throws IOException, InterruptedException {
      Path folder = Files.createTempDirectory("router");
      Files.writeString(
          folder.resolve("haproxy.cfg"),
          configuration.replace("global\n", "global\n  nbthread 1\n"));
      ProcessBuilder command =
          new ProcessBuilder("haproxy", "-db", "-n", "500", "-f", "haproxy.cfg");
      command.environment().putAll(variables());
      Process process = command.directory(folder.toFile()).inheritIO().start();
      if (process.waitFor(Duration.ofSeconds(1))) {
        throw new IOException("HAProxy does not start");
      }
      return new Haproxy(process, folder);
    }

    long cpuNanos() {
      return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Override
    public void close() throws IOException {
      process.destroyForcibly().onExit().join();
      for (String file : List.of("haproxy.cfg", "newest.sock", "")) {
        Files.deleteIfExists(folder.resolve(file));
      }
    }
  }
}
