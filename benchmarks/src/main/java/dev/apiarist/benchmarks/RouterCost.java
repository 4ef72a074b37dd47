package dev.apiarist.benchmarks;

import static java.util.stream.Collectors.joining;

import dev.apiarist.benchmarks.MeasuredProxy.Request;
import dev.apiarist.benchmarks.function.Median;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.routing.RouterConfiguration;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares the CPU time of a request in the router and in Traefik with plain HAProxy. It needs
 * HAProxy, Traefik 3 and wrk. The exit status is 1 when a limit is exceeded.
 */
public final class RouterCost {
  private static final double LIMIT = 2.2;
  private static final double LIMIT_WITH_ONE_ROUTE = 1.9;
  private static final double SHARE_OF_TRAEFIK = 0.5;
  private static final int ROUNDS = 7;

  private final MeasuredProxy task;
  private final MeasuredProxy plain;
  private boolean hasMissed;

  /** What tells the routes apart. */
  private enum Kind {
    HOST,
    PATH;

    String host(int number) {
      return this == HOST ? app(number) + ".test" : "app.test";
    }

    String path(int number) {
      return this == PATH ? "/" + app(number) : "";
    }

    Request request(int number) {
      return new Request(host(number), path(number) + "/orders/1", false);
    }
  }

  private RouterCost(MeasuredProxy task, MeasuredProxy plain) {
    this.task = task;
    this.plain = plain;
  }

  public static void main(String[] arguments) throws IOException {
    RouterCost cost;
    try (MeasuredProxy task = plain("http-request return status 200");
        MeasuredProxy plain = plain("server task " + task.address())) {
      cost = new RouterCost(task, plain);
      System.out.println("CPU for each request, as a multiple of plain HAProxy's");
      System.out.println("routes                      router  Traefik");
      for (int routes : List.of(1, 200, 2000)) {
        for (Kind kind : Kind.values()) {
          cost.compare(routes, kind);
        }
      }
      cost.measurePasswords();
    }
    System.exit(cost.hasMissed ? 1 : 0);
  }

  private static MeasuredProxy plain(String line) throws IOException {
    return MeasuredProxy.haproxy(
        """
      global
      listen plain
        mode http
        timeout connect 5s
        timeout client 75s
        timeout server 75s
        bind %s
        %s
      """
            .formatted(MeasuredProxy.ADDRESS, line));
  }

  private void compare(int routes, Kind kind) throws IOException {
    List<Service> services =
        IntStream.range(0, routes).mapToObj(it -> service(it, kind, Map.of())).toList();
    try (MeasuredProxy router = router(services);
        MeasuredProxy traefik = traefik(routes, kind)) {
      for (int number : IntStream.of(0, routes - 1).distinct().toArray()) {
        List<Double> ratios = ratios(kind.request(number), router, traefik);
        double own = ratios.getFirst();
        double peer = ratios.getLast();
        double limit =
            Math.min(routes == 1 ? LIMIT_WITH_ONE_ROUTE : LIMIT, SHARE_OF_TRAEFIK * peer);
        hasMissed |= own > limit;
        String row = "%s by %s, %s".formatted(routes, kind, number == 0 ? "first" : "last");
        print(row, own, String.format(Locale.ROOT, "%8.2f%s", peer, own > limit ? " MISSED" : ""));
      }
    }
  }

  /** A protected path makes the router normalize every path. A password costs a hash. */
  private void measurePasswords() throws IOException {
    Service open = service(0, Kind.PATH, Map.of());
    Service guarded = service(1, Kind.PATH, Map.of("apiarist.users", "ann:x"));
    try (MeasuredProxy router = router(List.of(open, guarded))) {
      print("beside a protected path", ratios(Kind.PATH.request(0), router).getFirst(), "");
      Request request = new Request(Kind.PATH.host(1), Kind.PATH.path(1), true);
      print("with a password", ratios(request, router).getFirst(), "");
    }
  }

  private static void print(String row, double ratio, String rest) {
    System.out.printf(Locale.ROOT, "%-26s %7.2f %s%n", row.toLowerCase(Locale.ROOT), ratio, rest);
  }

  /** The proxies take turns, because the machine's speed varies. */
  private List<Double> ratios(Request request, MeasuredProxy... proxies) {
    double[][] ratios = new double[proxies.length][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      double nanos = plain.nanosPerRequest(request);
      for (int i = 0; i < proxies.length; i++) {
        ratios[i][round] = proxies[i].nanosPerRequest(request) / nanos;
      }
    }
    return Arrays.stream(ratios).map(Median::of).toList();
  }

  private MeasuredProxy router(List<Service> services) throws IOException {
    return MeasuredProxy.haproxy(
        RouterConfiguration.haproxy(services, (_, _) -> {})
            .replaceAll("server-template .*", "server task " + task.address())
            .replaceAll("(server starting \\S+) check .*", "$1")
            .replaceAll(" track .*", "")
            .replace("bind :80\n  bind :443", "bind " + MeasuredProxy.ADDRESS));
  }

  /** Traefik tries the routes with the highest priority first. */
  private MeasuredProxy traefik(int routes, Kind kind) throws IOException {
    String routers =
        IntStream.range(0, routes)
            .mapToObj(
                it ->
                    "    %s: {rule: 'Host(`%s`) && PathPrefix(`%s/`)', priority: %s, service: task}\n"
                        .formatted(app(it), kind.host(it), kind.path(it), routes - it))
            .collect(joining());
    return MeasuredProxy.traefik(
        """
        http:
          services:
            task: {loadBalancer: {servers: [{url: 'http://%s'}]}}
          routers:
        %s"""
            .formatted(task.address(), routers));
  }

  private static Service service(int number, Kind kind, Map<String, String> more) {
    Map<String, String> labels = new HashMap<>(more);
    labels.put("apiarist.port", "80");
    labels.put("apiarist.serviceDomain", kind.host(number));
    labels.put("apiarist.servicePath", kind.path(number));
    return new ServiceDraft(new ServiceId(app(number)), app(number)).labels(labels).service();
  }

  private static String app(int number) {
    return String.format(Locale.ROOT, "app%04d", number);
  }
}
