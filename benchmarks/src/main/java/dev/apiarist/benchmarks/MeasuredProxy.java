package dev.apiarist.benchmarks;

import dev.apiarist.benchmarks.function.TemporaryDirectory;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A running HAProxy or Traefik with one thread. */
record MeasuredProxy(Process process, String address, TemporaryDirectory folder)
    implements AutoCloseable {
  /** Stands for the proxy's address in its configuration. */
  static final String ADDRESS = "OWN_LISTENER";

  private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in");
  private static final Path ENTRY_POINT =
      Path.of(System.getenv().getOrDefault("APIARIST_HOME", "."), "stacks/ingress/entrypoint.sh");

  /** What is requested. The credentials are those of {@code ann:x}. */
  record Request(String host, String path, boolean hasPassword) {
    List<String> arguments(String address) {
      List<String> arguments = new ArrayList<>(List.of("-H", "Host: " + host));
      if (hasPassword) {
        arguments.addAll(List.of("-H", "Authorization: Basic YW5uOng="));
      }
      arguments.add("http://" + address + path);
      return arguments;
    }
  }

  static MeasuredProxy haproxy(String configuration) throws IOException {
    return start(
        "haproxy -db -n 500 -f proxy.yml",
        configuration.replace("global\n", "global\n  nbthread 1\n"),
        routerVariables());
  }

  static MeasuredProxy traefik(String routes) throws IOException {
    return start(
        "traefik --global.checkNewVersion=false --global.sendAnonymousUsage=false"
            + " --providers.file.filename=proxy.yml --entryPoints.web.address="
            + ADDRESS,
        routes,
        Map.of("GOMAXPROCS", "1"));
  }

  private static MeasuredProxy start(String command, String file, Map<String, String> variables)
      throws IOException {
    String address;
    try (ServerSocket free = new ServerSocket(0)) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    TemporaryDirectory folder = TemporaryDirectory.create();
    Files.writeString(folder.directory().resolve("proxy.yml"), file.replace(ADDRESS, address));
    ProcessBuilder program = new ProcessBuilder(command.replace(ADDRESS, address).split(" "));
    program.environment().putAll(variables);
    return new MeasuredProxy(
        program.directory(folder.directory().toFile()).inheritIO().start(), address, folder);
  }

  private static Map<String, String> routerVariables() throws IOException {
    return Files.readAllLines(ENTRY_POINT).stream()
        .filter(line -> line.startsWith("export "))
        .flatMap(line -> Pattern.compile("(\\w+)=(\\d+)").matcher(line).results())
        .collect(Collectors.toMap(it -> it.group(1), it -> it.group(2)));
  }

  /** Sends the request over 20 connections for a second. */
  double nanosPerRequest(Request request) {
    var _ =
        run("curl -fsS --retry 30 --retry-delay 1 --retry-all-errors", request).required("curl");
    long before = cpuNanos();
    String report = run("wrk -t1 -c20 -d1s", request).required("wrk");
    Matcher requests = REQUESTS.matcher(report);
    if (!requests.find() || report.contains("Non-2xx") || report.contains("errors")) {
      throw new IllegalStateException("requests have failed: " + report);
    }
    return (cpuNanos() - before) / Double.parseDouble(requests.group(1));
  }

  private Command.Result run(String client, Request request) {
    List<String> command = new ArrayList<>(List.of(client.split(" ")));
    command.addAll(request.arguments(address));
    return Command.run(Duration.ofMinutes(1), Map.of(), command);
  }

  private long cpuNanos() {
    return process.info().totalCpuDuration().orElseThrow().toNanos();
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    folder.close();
  }
}
