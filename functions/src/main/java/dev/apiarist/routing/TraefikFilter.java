package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.settings.Quantities;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the services that one Traefik serves, by the settings of its Docker and Swarm providers
 * (https://doc.traefik.io/traefik/reference/install-configuration/providers/swarm/).
 *
 * @param exposedByDefault whether a service without the label {@code traefik.enable} is served. If
 *     the Traefik does not say, such a service is refused, so that its owner hears of it
 * @param constraints an expression such as {@code Label(`tier`, `public`) && !Label(`old`, `1`)};
 *     empty for every service
 */
public record TraefikFilter(Optional<Boolean> exposedByDefault, String constraints) {
  private static final String UNSET = "unset";
  private static final String ENABLE = "traefik.enable";

  /** Values that Traefik does not take for yes, so they publish no service by themselves. */
  private static final Set<String> UNREAD = Set.of("", "yes", "on");

  private static final int MAX_LENGTH = 300;

  /**
   * @throws IllegalArgumentException with the reason if the constraints are not valid
   */
  public TraefikFilter {
    if (constraints.length() > MAX_LENGTH) {
      throw new IllegalArgumentException("more than " + MAX_LENGTH + " characters");
    }
    new Expression(constraints).parse();
  }

  public TraefikFilter(boolean exposedByDefault, String constraints) {
    this(Optional.of(exposedByDefault), constraints);
  }

  /** Reads what {@link #text} has written. */
  public static TraefikFilter parse(String text) {
    String[] parts = text.split(" ", 2);
    return new TraefikFilter(Quantities.readSwitch(parts[0]), parts[1]);
  }

  /** Returns both settings as one text. */
  public String text() {
    return exposedByDefault.map(String::valueOf).orElse(UNSET) + " " + constraints;
  }

  /**
   * Returns whether the Traefik serves a service.
   *
   * @throws IllegalArgumentException with the reason if the label {@code traefik.enable} is wrong
   *     or missing
   */
  boolean includes(Service service) {
    String enable = service.labels().getOrDefault(ENABLE, "").strip().toLowerCase(Locale.ROOT);
    if (!new Expression(constraints).parse().test(service.labels())) {
      return false;
    }
    if (!UNREAD.contains(enable)) {
      return TraefikFields.isTrue(ENABLE, enable);
    }
    if (exposedByDefault.isEmpty()
        && service.labels().keySet().stream().anyMatch(it -> it.startsWith("traefik."))) {
      throw new IllegalArgumentException(
          "Traefik serves only services that ask for it: add the label traefik.enable: \"true\", or \"false\"");
    }
    return exposedByDefault.orElse(false);
  }

  /** Reads an expression from left to right. {@code &&} comes before {@code ||}. */
  private static final class Expression {
    private static final String TEXT = "\\s*(?:`([^`]*)`|\"([^\"\\\\]*)\")\\s*";
    private static final Pattern LABEL =
        Pattern.compile("Label(Regex)?\\s*\\(" + TEXT + "," + TEXT + "\\)");

    /** Java would need too long for some other regular expressions. */
    private static final String FAST_REGEX = "\\^?(\\.[*+])?\\(?[\\w|/:~-]*\\)?(\\.[*+])?\\$?";

    private final String text;
    private int position;

    Expression(String text) {
      this.text = text;
    }

    Predicate<Map<String, String>> parse() {
      Predicate<Map<String, String>> result = text.isBlank() ? labels -> true : any();
      if (!text.substring(position).isBlank()) {
        throw unexpected();
      }
      return result;
    }

    private Predicate<Map<String, String>> any() {
      Predicate<Map<String, String>> result = all();
      while (skip("||")) {
        result = result.or(all());
      }
      return result;
    }

    private Predicate<Map<String, String>> all() {
      Predicate<Map<String, String>> result = one();
      while (skip("&&")) {
        result = result.and(one());
      }
      return result;
    }

    private Predicate<Map<String, String>> one() {
      if (skip("!")) {
        return one().negate();
      }
      if (skip("(")) {
        Predicate<Map<String, String>> result = any();
        if (!skip(")")) {
          throw unexpected();
        }
        return result;
      }
      Matcher label = LABEL.matcher(text).region(position, text.length());
      if (!label.lookingAt()) {
        throw unexpected();
      }
      position = label.end();
      String key = label.group(2) == null ? label.group(3) : label.group(2);
      String value = label.group(4) == null ? label.group(5) : label.group(4);
      if (label.group(1) == null) {
        return labels -> labels.getOrDefault(key, "").equals(value);
      }
      if (!value.matches(FAST_REGEX)) {
        throw new IllegalArgumentException(
            "LabelRegex supports words and |, with .* or .+ before and after them");
      }
      Predicate<String> regex = Pattern.compile(value).asPredicate();
      return labels -> regex.test(labels.getOrDefault(key, ""));
    }

    /** Skips spaces and a symbol; returns whether it was there. */
    private boolean skip(String symbol) {
      while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
        position++;
      }
      boolean found = text.startsWith(symbol, position);
      position += found ? symbol.length() : 0;
      return found;
    }

    private IllegalArgumentException unexpected() {
      return new IllegalArgumentException(
          "expected Label(`name`, `value`) at character " + (position + 1));
    }
  }
}
