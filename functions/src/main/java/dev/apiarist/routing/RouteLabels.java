package dev.apiarist.routing;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The labels of one port of a service. All texts that it returns are safe in HAProxy's
 * configuration.
 *
 * @param labels the labels of the service without their prefix
 * @param number how the labels of this port end, such as {@code .1}. Labels without a number are
 *     the defaults
 * @param ignored receives why labels have no effect
 */
record RouteLabels(
    Service service, Map<String, String> labels, String number, Set<String> ignored) {
  /**
   * These labels limit who gets an answer. Without their effect a service has no route, also if
   * they are empty because a variable was not set.
   */
  static final Set<String> LIMITS =
      Set.of(
          "users",
          "usersSecret",
          "usersPassEncrypted",
          "allowedMethods",
          "deniedMethods",
          "denyHttp",
          "srcPort");

  /** Docker Flow Proxy lacks these. With its prefix they were ignored before 0.6, and still are. */
  static final Set<String> OWN =
      Set.of("protocol", "reuseConnections", "repeatRequests", "redirectStatus");

  /** The longest timeout that HAProxy accepts is 24 days. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(10);

  /**
   * The values that a label may have.
   *
   * @param pattern the regular expression that they match
   * @param description the same in words, for its owner
   */
  record Format(String pattern, String description) {
    static final Format DOMAIN =
        new Format("(\\*\\.)?\\w([\\w.-]{0,250}\\w)?\\.?", "a domain such as shop.example.com");
    static final Format PATH = new Format("/[\\w./~%+:@-]{0,200}", "a path such as /shop");
    static final Format PORT =
        new Format(
            "0{0,4}([1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])",
            "a port from 1 to 65535");
    static final Format SOURCE_PORT = new Format("80|443", "80 or 443");
    static final Format PATH_TYPE = new Format("path_beg", "path_beg");
    static final Format REQUEST_MODE = new Format("http", "http");
    static final Format PROTOCOL = new Format("h1|h2", "h1, or h2 for gRPC");
    static final Format REDIRECT = new Format("30[12378]", "301, 302, 303, 307 or 308");
    static final Format SESSION_TYPE = new Format("sticky-server", "sticky-server");
    static final Format METHODS =
        new Format("[A-Za-z]{1,20}(\\s*,\\s*[A-Za-z]{1,20}){0,19}", "methods such as GET,POST");
    static final Format BALANCE =
        new Format("roundrobin|leastconn|source|random", "roundrobin, leastconn, source or random");
    static final Format SECRET =
        new Format("[\\w.-]{1,64}", "the end of the name of a secret dfp_users_...");
    static final Format CONNECTIONS = new Format("[1-9]\\d{0,5}", "a number from 1 to 999999");

    /** A regular expression whose only special characters are dots, {@code ^} and {@code $}. */
    static final Format SEARCH =
        new Format(
            "\\^?[\\w./~-]{1,200}\\$?", "a plain path, with ^ before it or $ after it at most");

    static final Format REPLACEMENT = new Format("[\\w./~-]{1,200}", "a plain path");
    static final Format SEARCH_REPLACE =
        new Format(
            "(%1$s,[\\w./~-]{0,200})(:%1$s,[\\w./~-]{0,200}){0,3}".formatted(SEARCH.pattern),
            "plain paths such as /old,/new or /old,/new:/remove,");
  }

  /**
   * Returns a value; an empty text if there is none.
   *
   * @throws IllegalArgumentException with the reason if it is not valid
   */
  String value(String key, Format format) {
    String text = text(key).strip();
    check(isEmpty(key) || text.matches(format.pattern()), key, format.description());
    return text;
  }

  /** Returns the values of a list; one empty text if there is no label. */
  List<String> values(String key, Format format) {
    List<String> values = Arrays.stream(text(key).split(",", -1)).map(String::strip).toList();
    check(
        isEmpty(key) || values.stream().allMatch(it -> it.matches(format.pattern())),
        key,
        format.description());
    return values;
  }

  /** Returns how many {@link #values} there are, without checking them. */
  long count(String key) {
    return text(key).chars().filter(it -> it == ',').count() + 1;
  }

  boolean isOn(String key) {
    Optional<Boolean> on = Quantities.readSwitch(text(key));
    check(isEmpty(key) || on.isPresent(), key, "true or false");
    return on.orElse(false);
  }

  /** Reads a switch that is on by default. A value that is not valid is ignored. */
  boolean isSwitchedOff(String key) {
    return !orIgnored(key, Quantities.readSwitch(text(key)), "true or false").orElse(true);
  }

  /** Returns a value that no access depends on. One that is not valid is ignored. */
  Optional<String> option(String key, Format format) {
    String text = text(key).strip();
    return orIgnored(
        key, Optional.of(text).filter(it -> it.matches(format.pattern())), format.description());
  }

  /** Returns a timeout. Docker Flow Proxy's are numbers of seconds. */
  Optional<Duration> timeout(String key) {
    String text = text(key).strip();
    Optional<Duration> time =
        Quantities.DURATION
            .read(text.matches("\\d+") ? text + "s" : text)
            .filter(it -> it.isPositive() && it.compareTo(MAX_TIMEOUT) <= 0);
    return orIgnored(key, time, "a time such as 90s or 5m, up to 10d");
  }

  /** Reports a label of this very route. A default may have an effect on another one. */
  void ignore(String key, String when) {
    if (!labels.getOrDefault(key + number, "").isEmpty()) {
      ignored.add(refusal(key, "has no effect " + when).getMessage());
    }
  }

  boolean has(String key) {
    return labels.containsKey(label(key));
  }

  String text(String key) {
    return labels.getOrDefault(label(key), "");
  }

  /** Returns an exception with the whole name of a label and a reason. */
  IllegalArgumentException refusal(String key, String reason) {
    return new IllegalArgumentException("its label " + service.labelKey(label(key)) + " " + reason);
  }

  private <T> Optional<T> orIgnored(String key, Optional<T> value, String expected) {
    if (value.isEmpty() && !isEmpty(key)) {
      ignored.add(refusal(key, expected(key, expected)).getMessage());
    }
    return value;
  }

  private void check(boolean condition, String key, String expected) {
    if (!condition) {
      throw refusal(key, expected(key, expected));
    }
  }

  private String expected(String key, String expected) {
    String text = text(key);
    return "must be %s, not %s"
        .formatted(expected, text.isEmpty() ? "empty" : Excerpt.of(text, 100));
  }

  private boolean isEmpty(String key) {
    return text(key).isEmpty() && !(LIMITS.contains(key) && has(key));
  }

  /** Returns the label with the number of this port, or else the default. */
  private String label(String key) {
    return labels.containsKey(key + number) ? key + number : key;
  }
}
