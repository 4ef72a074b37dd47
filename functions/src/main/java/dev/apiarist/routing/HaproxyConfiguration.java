package dev.apiarist.routing;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Collects the routes of services as the configuration of HAProxy. */
final class HaproxyConfiguration {
  static final String STATISTICS_ADDRESS = "127.0.0.1:8404";

  /** The longest path comes first, then the most specific host. */
  private static final Comparator<HttpRoute> ORDER =
      comparingInt((HttpRoute route) -> PathSpellings.normalize(route.path()).length())
          .thenComparingInt(route -> route.path().length())
          .thenComparingInt(route -> route.host().replace("*", "").length())
          .thenComparing(HttpRoute::port)
          .reversed();

  /**
   * Tells a check which backend has answered, and replaces a service's own header of that name.
   * Only {@code http-after-response} sees HAProxy's own responses. An old process that passes the
   * request on skips the first rule, and so keeps the header of the newest process.
   */
  private static final String NAME_BACKEND =
      """
        http-request set-var(txn.check) bool(true) if { req.fhdr(%s) -m found }
        http-after-response set-header %s %%b if { var(txn.check) -m found }
      """
          .formatted(ServiceRoutes.CHECK_HEADER, ServiceRoutes.BACKEND_HEADER);

  /**
   * Docker's DNS server has the addresses of a service's tasks. It drops some of the queries with
   * which a large router begins, so these are repeated soon, for three seconds. Idle connections
   * stay open for longer than an Application Load Balancer keeps them, because it may use them
   * until then
   * (https://docs.aws.amazon.com/elasticloadbalancing/latest/application/load-balancer-troubleshooting.html).
   * A Network Load Balancer ends a connection after 350 seconds without a packet, so HAProxy sends
   * some while a service works or a WebSocket is silent
   * (https://docs.aws.amazon.com/elasticloadbalancing/latest/network/update-idle-timeout.html).
   *
   * <p>A task can stop after it accepted a connection and before it answers. Another task then gets
   * the request, but only if it is a GET or HEAD, because the first one may have carried it out
   * (https://www.rfc-editor.org/rfc/rfc9110#section-9.2.2).
   *
   * <p>Visitors cannot set the headers that tell a service where a request comes from. Many servers
   * read an underscore in their names as a hyphen.
   *
   * <p>Routes and services must see the same host. So a request names at most one, and loses the
   * final dot of an absolute domain name.
   *
   * <p>Nobody can read the statistics before there is a secret with users: see {@link UserList}.
   * stacks/ingress/ingress.yml sets the variables.
   */
  private static final String BEGINNING =
      """
        maxconn "${MAXCONN-0}"
        .if version_atleast(3.2)
        dns-accept-family ipv4
        .endif
      """
          + LongConnections.GLOBAL
          + """
      resolvers docker
        nameserver dns 127.0.0.11:53
        accepted_payload_size 8192
        timeout retry 500ms
        resolve_retries 6
        hold valid 1s
      defaults common
        mode http
        balance "${BALANCE-roundrobin}"
        timeout connect 5s
        timeout client "${TIMEOUT_CLIENT-75}s"
        timeout server "${TIMEOUT_SERVER-75}s"
        timeout tunnel "${TIMEOUT_TUNNEL-3600}s"
        timeout queue 30s
        option clitcpka
        clitcpka-idle 60s
        timeout http-request 10s
        timeout http-keep-alive 75s
        option idle-close-on-response
        option redispatch 1
        retries 3
        retry-on conn-failure empty-response
      """
          + LongConnections.DEFAULTS
          + WaitingBackend.BEFORE_FRONTEND
          + """
      userlist dfp_users_statistics
      frontend the.router
        bind :80
        bind :443
        monitor-uri /.apiarist/health
        stats uri /.apiarist/stats
        stats http-request auth realm statistics unless { http_auth(dfp_users_statistics) }
      """
          + LongConnections.SKIP_RULES
          + NAME_BACKEND
          + ("  " + PathSpellings.NO_PARENT_SEGMENTS + "\n")
          + """
            http-request deny deny_status 400 if { req.fhdr(host) -m found } !{ req.fhdr(host) -m reg '^([[:alnum:]._-]*|\\[[[:xdigit:]:.]+])(:[0-9]*)?$' }
            http-request deny deny_status 400 if !{ req.fhdr(host) -m found } !{ url -m beg / } !{ url * }
            http-request replace-header Host '^(.*[^.])[.]+(:[0-9]*)?$' '\\1\\2' if { req.fhdr(host),concat(:) -m sub .: }
            .if strneq("$TRUST_FORWARDED_HEADERS",true)
            http-request del-header '^(x[-_]forwarded[-_].*|forwarded|x[-_]real[-_]ip)$' -m reg
            .endif
            http-request add-header X-Forwarded-For %[src]
            http-request disable-l7-retry unless METH_GET
            http-request set-header X-Forwarded-Proto https if { dst_port 443 } !{ req.hdr(x-forwarded-proto) -m found }
            http-request set-header X-Forwarded-Proto http unless { req.hdr(x-forwarded-proto) -m found }
          """;

  /** The page asks for a password. */
  private static final String STATISTICS_OVER_HTTPS =
      "  http-request redirect scheme https if { path_beg /.apiarist/stats } !%s\n"
          .formatted(HaproxyBackend.IS_HTTPS);

  /** No service can have these names, because they have a dot. */
  private static final String REFUSALS =
      """
      backend not.found
        http-request return status 404
      backend ambiguous.path
        http-request deny deny_status 400
      """;

  /** Only the router itself can read these statistics: see {@link CounterSamples}. */
  private static final String COUNTERS =
      """
      frontend request.counters
        bind %s
        stats uri /
      """
          .formatted(STATISTICS_ADDRESS);

  private final Map<String, HttpRoute> routes = new LinkedHashMap<>();
  private final Set<String> counted = new TreeSet<>();
  private final RouterSetup setup;
  private final ProcessSize size = new ProcessSize();

  HaproxyConfiguration(RouterSetup setup) {
    this.setup = setup;
  }

  /** Adds the routes of a service. Services that were added earlier keep their hosts and paths. */
  RouteProblems add(Service service) {
    Set<String> ignored = new HashSet<>();
    try {
      List<HttpRoute> wanted = HttpRoute.of(service, setup, ignored);
      RouterConfiguration.requireRoom(sections(wanted, new RouteMap(wanted)).length());
      size.add(backends(wanted.stream().filter(it -> !routes.containsKey(target(it))).toList()));
      return new RouteProblems(addRoutes(service, wanted), ignored);
    } catch (IllegalArgumentException refused) {
      return RouteProblems.refused(refused.getMessage());
    }
  }

  /** Returns which of the routes are taken. */
  private Optional<String> addRoutes(Service service, List<HttpRoute> wanted) {
    List<String> taken = new ArrayList<>();
    for (HttpRoute route : wanted) {
      String target = target(route);
      HttpRoute present = routes.putIfAbsent(target, route);
      if (present == null && service.label("requests").isPresent()) {
        counted.add(route.backend().name());
      }
      if (present != null && !present.backend().equals(route.backend())) {
        String owner = present.backend().service();
        taken.add(
            target
                + " belongs to "
                + (owner.equals(service.name())
                    ? "another of its ports"
                    : "the older service " + owner));
      }
    }
    if (taken.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(String.join(", ", taken) + ": choose another host or path");
  }

  private static String target(HttpRoute route) {
    String port = route.port().isEmpty() ? "" : " on port " + route.port();
    return route.host() + route.path() + "/" + port;
  }

  /** Returns the service that the rules of {@link #text} choose for a request. */
  Optional<String> serviceFor(String host, String path, int port) {
    for (HttpRoute route : ordered()) {
      if (!route.matchesTarget(host, port)) {
        continue;
      }
      if (route.matchesPath(path)) {
        return Optional.of(route.backend().service());
      }
      if (route.guardsPath() && PathSpellings.mayBeginWith(path, route.prefix())) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** Returns the routes in the order in which they win. */
  List<HttpRoute> ordered() {
    return routes.values().stream().sorted(ORDER).toList();
  }

  String text() {
    List<HttpRoute> ordered = ordered();
    RouteMap map = new RouteMap(ordered);
    boolean holdsRequests = ordered.stream().anyMatch(it -> it.backend().holdsRequests());
    return String.join(
        "",
        "global\n  mworker-max-reloads " + size.oldProcesses() + "\n",
        BEGINNING,
        FailureLog.RULES,
        setup.certificate() == Certificate.PRESENT ? STATISTICS_OVER_HTTPS : "",
        map.lookupRules(),
        LongConnections.PASS_ON,
        map.backendRules(),
        "  default_backend not.found\n",
        holdsRequests ? WaitingBackend.HANDOVER : "",
        WaitingBackend.AFTER_FRONTEND,
        REFUSALS,
        LongConnections.NEWEST_PROCESS,
        routes.isEmpty() ? "" : FirstSeconds.BACKEND,
        sections(routes.values(), map),
        holdsRequests ? WaitingBackend.RESOLVERS : "",
        routes.isEmpty() ? "" : COUNTERS,
        counted.stream().map(it -> RequestCounters.MARK + it + "\n").collect(joining()));
  }

  private static String sections(Collection<HttpRoute> routes, RouteMap map) {
    return backends(routes).stream().map(it -> it.text() + map.entriesOf(it)).collect(joining());
  }

  private static List<HaproxyBackend> backends(Collection<HttpRoute> routes) {
    return routes.stream().map(HttpRoute::backend).distinct().toList();
  }
}
