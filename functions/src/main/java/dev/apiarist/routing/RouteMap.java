package dev.apiarist.routing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The map in which HAProxy finds a request's route, and the rules that read it.
 *
 * <p>A key is a sign, the router's port, a colon, the host and the beginning of a path, as in
 * {@code @443:*.example.com/shop/}. A request's path ends with a question mark, so {@code /shop?}
 * matches only that path. The sign {@code !} marks the other spellings of a {@linkplain
 * HttpRoute#guardsPath guarded path}. A value is the route's rank, its backend, whether that holds
 * requests, and the client's timeout in milliseconds, as in {@code 000014|shop_web|0|0}.
 *
 * <p>A request needs one lookup for each kind of key, however many routes there are. Each finds the
 * longest matching key in a tree. Among their results, the lowest rank wins.
 *
 * <p>The map is the configuration's own file, because a router fetches only one. Its entries stand
 * in blocks that HAProxy's parser skips, and no other line begins with a sign.
 */
final class RouteMap {
  private static final String ROUTE = "@";
  private static final String SPELLING = "!";
  private static final String NOT_FOUND = "999999|not.found|0|0";
  private static final String BACKEND = "var(txn.route),field(2,|)";
  private static final String HOLDS = "var(txn.route),field(3,|)";
  private static final String TIMEOUT = "var(txn.route),field(4,|)";

  private final List<HttpRoute> routes;
  private final Map<String, String> entriesByBackend;

  /** A route, or the refusal of its other spellings. */
  private record Choice(int rank, HaproxyBackend backend, boolean isRefusal) {
    String value() {
      if (isRefusal) {
        return String.format(Locale.ROOT, "%06d|ambiguous.path|0|0", rank);
      }
      return String.format(
          Locale.ROOT,
          "%06d|%s|%d|%d",
          rank,
          backend.name(),
          backend.holdsRequests() ? 1 : 0,
          backend.clientTimeout().orElse(Duration.ZERO).toMillis());
    }
  }

  /** Takes the routes in the order in which they win. */
  RouteMap(List<HttpRoute> routes) {
    this.routes = routes;
    this.entriesByBackend =
        choices(routes).entrySet().stream()
            .collect(
                groupingBy(
                    it -> it.getValue().backend().name(),
                    mapping(it -> it.getKey() + " " + it.getValue().value() + "\n", joining())));
  }

  private static Map<String, Choice> choices(List<HttpRoute> routes) {
    TreeMap<String, Choice> choices = new TreeMap<>();
    int rank = 0;
    for (HttpRoute route : routes) {
      String target = route.port() + ":" + route.host();
      Choice choice = new Choice(rank++, route.backend(), false);
      choices.putIfAbsent(ROUTE + target + route.prefix(), choice);
      if (!route.path().isEmpty()) {
        choices.putIfAbsent(ROUTE + target + route.path() + "?", choice);
      }
      if (route.guardsPath()) {
        choices.putIfAbsent(
            SPELLING + target + "/" + PathSpellings.asRead(route.prefix()),
            new Choice(rank++, route.backend(), true));
      }
    }
    passOnLowerRanks(choices);
    return choices;
  }

  /**
   * Gives each key the best choice of the keys that it begins with. A shorter key can have the
   * lower rank, as {@code /a%4} has beside {@code /a%41}.
   */
  private static void passOnLowerRanks(SortedMap<String, Choice> choices) {
    Deque<Map.Entry<String, Choice>> shorter = new ArrayDeque<>();
    for (Map.Entry<String, Choice> entry : choices.entrySet()) {
      while (!shorter.isEmpty() && !entry.getKey().startsWith(shorter.getFirst().getKey())) {
        shorter.removeFirst();
      }
      if (!shorter.isEmpty() && shorter.getFirst().getValue().rank() < entry.getValue().rank()) {
        entry.setValue(shorter.getFirst().getValue());
      }
      shorter.addFirst(entry);
    }
  }

  /** Returns the entries that belong to a backend. Beside its section, they compress best. */
  String entriesOf(HaproxyBackend backend) {
    return ".if 0\n" + entriesByBackend.getOrDefault(backend.name(), "") + ".endif\n";
  }

  /** Returns the frontend's rules that find the route. They precede {@link #backendRules}. */
  String lookupRules() {
    Set<String> rules = new LinkedHashSet<>();
    rules.add("set-var(txn.sent_path) path");
    rules.add("set-var(txn.host) req.hdr(host),host_only");
    Set<Lookup> lookups = new LinkedHashSet<>();
    for (HttpRoute route : routes) {
      String host = route.host().isEmpty() ? "" : ",concat(,txn.host)";
      if (route.host().startsWith("*")) {
        long labels = route.host().chars().filter(it -> it == '.').count();
        rules.add(storeLastLabels(labels));
        host = ",concat(*,txn.last" + labels + ")";
      }
      lookups.add(new Lookup(ROUTE, route.port(), host + ",concat(,txn.sent_path,?)"));
      if (route.guardsPath()) {
        for (String reading : PathSpellings.READINGS) {
          lookups.add(new Lookup(SPELLING, route.port(), host + ",concat(/," + reading + ")"));
        }
      }
    }
    Optional<Lookup> first = lookups.stream().filter(it -> it.port().isEmpty()).findFirst();
    first.ifPresent(lookups::remove);
    rules.add(
        "set-var(txn.route) " + first.map(Lookup::orNotFound).orElse("str(" + NOT_FOUND + ")"));
    lookups.forEach(it -> rules.add("set-var(txn.route) " + it.ifItsRankIsLower()));
    return (routes.stream().anyMatch(HttpRoute::guardsPath) ? PathSpellings.READ : "")
        + rules.stream().map(it -> "  http-request " + it + "\n").collect(joining())
        + timeoutRule();
  }

  /**
   * Returns the rule that stores the end of the host that a wildcard with so many labels matches.
   */
  private static String storeLastLabels(long count) {
    return "set-var(txn.last%1$s) \"var(txn.host),regsub('^.*(([.][^.]*){%1$s})\\$',\\\\1)\""
        .formatted(count);
  }

  /** The lookup of one kind of key. */
  private record Lookup(String sign, String port, String hostAndPath) {
    String orNotFound() {
      return "\"%s,map_beg(${.FILE},%s)\"".formatted(key(), NOT_FOUND);
    }

    String ifItsRankIsLower() {
      String onPort = port.isEmpty() ? "" : "{ dst_port " + port + " } ";
      return "\"%1$s\" if %2$s{ \"%1$s,strcmp(txn.route)\" lt 0 }"
          .formatted(key() + ",map_beg(${.FILE})", onPort);
    }

    private String key() {
      return "str(" + sign + port + ":)" + hostAndPath;
    }
  }

  private String timeoutRule() {
    if (routes.stream().allMatch(it -> it.backend().clientTimeout().isEmpty())) {
      return "";
    }
    return LongConnections.clientTimeout(TIMEOUT, "{ " + TIMEOUT + " -m int gt 0 }");
  }

  /** Returns the frontend's rules that send a request to the backend of its route. */
  String backendRules() {
    String rule = "  use_backend %[" + BACKEND + "]\n";
    if (routes.stream().noneMatch(it -> it.backend().holdsRequests())) {
      return rule;
    }
    return "  use_backend %%[%1$s]%2$s if { %3$s -m str 1 } { %1$s,nbsrv eq 0 }\n"
            .formatted(BACKEND, WaitingBackend.SUFFIX, HOLDS)
        + rule;
  }
}
