package dev.apiarist.routing;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.load.SleepLabel;
import dev.apiarist.routing.RouteLabels.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Where the requests of a route go.
 *
 * @param name a name that no other backend has
 * @param port the port of the containers
 * @param speaksPlainHttp1 whether the containers get HTTP/1 without TLS
 * @param text its sections in HAProxy's configuration
 * @param slots for how many tasks it has room
 * @param limitsAccess whether it refuses or redirects some requests
 * @param holdsRequests whether the text has a {@link WaitingBackend} too
 * @param clientTimeout how long a visitor may be silent; empty for the default
 */
record HaproxyBackend(
    String name,
    String service,
    int port,
    boolean speaksPlainHttp1,
    String text,
    int slots,
    boolean limitsAccess,
    boolean requiresHttps,
    boolean holdsRequests,
    Optional<Duration> clientTimeout) {
  /** {@link HaproxyConfiguration} sets the header, unless a trusted proxy has. */
  static final String IS_HTTPS = "{ req.hdr(x-forwarded-proto,1) -i https }";

  private static final String DOWN_UNTIL_CHECKED =
      """
        .if version_atleast(3.1)
        default-server init-state down
        .endif
      """;

  /**
   * Reads the labels of a port.
   *
   * @throws IllegalArgumentException with the reason when a label is missing or not valid
   */
  static HaproxyBackend of(RouteLabels labels, RouterSetup setup) {
    String service = labels.service().name();
    String name = service + labels.number();
    String port = labels.value("port", Format.PORT);
    if (port.isEmpty()) {
      throw new IllegalArgumentException("its label apiarist.port is missing");
    }
    List<String> lines = options(labels, name);
    Optional<UserList> users = UserList.of(labels);
    boolean redirects = HttpsRedirect.isNeeded(labels, users.isPresent(), setup.certificate());
    List<String> limits = limits(labels, redirects);
    // After the redirect to HTTPS, so that nobody sends a password without encryption.
    if (users.isPresent()) {
      limits.add(
          "http-request auth realm %s unless { http_auth(%s) }"
              .formatted(name, users.get().name()));
      limits.add("http-request del-header Authorization");
    }
    lines.addAll(limits);
    replacePaths(labels, lines);
    boolean holdsRequests = SleepLabel.read(labels.service()).isPresent();
    String address = setup.tasksOf(labels.service()) + ":" + port;
    int tasks = mostTasks(labels.service());
    // A session would move to another task if its request came before the addresses.
    boolean looksUpFirst = isSticky(labels) && tasks > 0 && !holdsRequests;
    int slots =
        ProcessSize.slots(tasks, looksUpFirst ? ProcessSize.USUAL_SLOTS : setup.leastSlots());
    String text = users.map(UserList::text).orElse("") + section(name, lines);
    if (holdsRequests) {
      text += sleepingServers(labels, address, slots);
      String server = sleepingServers(labels, address, WaitingBackend.SERVERS);
      text += WaitingBackend.text(name, lines, server, plainProtocol(labels));
    } else {
      String resolvers = "docker init-addr " + (looksUpFirst ? "libc,none" : "none");
      text += servers(labels, address, slots, resolvers) + FirstSeconds.BACKUP;
    }
    // The request of a two-way stream never ends.
    Optional<Duration> clientTimeout =
        speaksHttp2(labels) ? labels.timeout("timeoutServer") : Optional.empty();
    return new HaproxyBackend(
        name,
        service,
        Integer.parseInt(port),
        !speaksHttp2(labels) && !labels.isOn("sslVerifyNone"),
        text,
        slots,
        !limits.isEmpty(),
        redirects || labels.isOn("denyHttp"),
        holdsRequests,
        clientTimeout);
  }

  static String section(String name, List<String> lines) {
    return "backend " + name + "\n" + lines.stream().map(it -> "  " + it + "\n").collect(joining());
  }

  /** Returns servers that are down until checked, because DNS has a task before it listens. */
  private static String sleepingServers(RouteLabels labels, String address, int slots) {
    return DOWN_UNTIL_CHECKED + servers(labels, address, slots, "sleepers init-addr none");
  }

  private static List<String> options(RouteLabels labels, String name) {
    List<String> lines = new ArrayList<>();
    labels.option("balance", Format.BALANCE).ifPresent(it -> lines.add("balance " + it));
    labels.timeout("timeoutServer").ifPresent(it -> lines.add("timeout server " + seconds(it)));
    labels.timeout("timeoutTunnel").ifPresent(it -> lines.add("timeout tunnel " + seconds(it)));
    if (isSticky(labels)) {
      // All routers make the same cookies from the addresses of the tasks.
      lines.add("cookie " + name + " insert indirect nocache httponly dynamic");
      lines.add("dynamic-cookie-key " + name);
    }
    if (speaksHttp2(labels)) {
      labels.ignore("reuseConnections", "with HTTP/2");
    } else if (labels.isSwitchedOff("reuseConnections")) {
      lines.add("option http-server-close");
    }
    if (labels.isSwitchedOff("repeatRequests")) {
      lines.add("retry-on conn-failure");
    }
    return lines;
  }

  private static String seconds(Duration time) {
    return time.toSeconds() + "s";
  }

  private static List<String> limits(RouteLabels labels, boolean redirects) {
    List<String> limits = new ArrayList<>();
    if (redirects) {
      String code =
          labels.option("redirectStatus", Format.REDIRECT).map(" code "::concat).orElse("");
      limits.add("http-request redirect scheme https" + code + " if !" + IS_HTTPS);
    } else if (!labels.has("httpsOnly")) {
      labels.ignore("redirectStatus", "without apiarist.httpsOnly");
    }
    if (labels.isOn("denyHttp")) {
      limits.add("http-request deny if !" + IS_HTTPS);
    }
    methods(labels, "allowedMethods", "unless { method", limits);
    // Some servers take "put" for PUT.
    methods(labels, "deniedMethods", "if { method,upper -m str", limits);
    return limits;
  }

  /**
   * Returns the line for the tasks.
   *
   * @param resolvers how HAProxy finds them, also while it starts: see {@link FirstSeconds}
   */
  private static String servers(RouteLabels labels, String address, int slots, String resolvers) {
    String line =
        "  server-template t %s %s resolvers %s check inter 1s fall 1 rise 1"
                .formatted(slots, address, resolvers)
            + labels
                .option("maxConnections", Format.CONNECTIONS)
                .map(" maxconn "::concat)
                .orElse("");
    if (labels.isOn("sslVerifyNone")) {
      return line + " ssl verify none" + (speaksHttp2(labels) ? " alpn h2 ws h1" : "") + "\n";
    }
    return line + plainProtocol(labels) + "\n";
  }

  /**
   * Returns how the line of a server without TLS ends. Few accept WebSockets over HTTP/2:
   * https://github.com/haproxy/haproxy/issues/1364
   */
  private static String plainProtocol(RouteLabels labels) {
    return speaksHttp2(labels) ? " proto h2 ws h1" : "";
  }

  private static boolean isSticky(RouteLabels labels) {
    return labels.option("sessionType", Format.SESSION_TYPE).isPresent();
  }

  private static boolean speaksHttp2(RouteLabels labels) {
    return labels.option("protocol", Format.PROTOCOL).equals(Optional.of("h2"));
  }

  /** A sleeping service counts with its former replicas, so that a sleep reloads no router. */
  private static int mostTasks(Service service) {
    return Sleep.of(service)
        .map(Sleep::replicas)
        .orElse(service.tasks().orElse(ProcessSize.USUAL_SLOTS));
  }

  private static void methods(RouteLabels labels, String key, String when, List<String> lines) {
    String methods = labels.value(key, Format.METHODS).replace(',', ' ').toUpperCase(Locale.ROOT);
    if (!methods.isEmpty()) {
      lines.add("http-request deny " + when + " " + methods + " }");
    }
  }

  private static void replacePaths(RouteLabels labels, List<String> lines) {
    List<String> replacements = new ArrayList<>();
    String search = labels.value("reqPathSearch", Format.SEARCH);
    String replacement = labels.value("reqPathReplace", Format.REPLACEMENT);
    if (!search.isEmpty()) {
      replacements.add(search + "," + replacement);
    }
    String others = labels.value("reqPathSearchReplace", Format.SEARCH_REPLACE);
    if (!others.isEmpty()) {
      replacements.addAll(List.of(others.split(":")));
    }
    if (!replacements.isEmpty()) {
      // The last replacement ensures that the result begins with one slash.
      replacements.add("^/,");
      lines.add(
          "http-request set-path /%[path,regsub(" + String.join("),regsub(", replacements) + ")]");
      lines.add(PathSpellings.NO_PARENT_SEGMENTS);
    }
  }
}
