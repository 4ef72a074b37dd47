package dev.apiarist.monitoring;

import dev.apiarist.cluster.Service;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The condition of an alert: PromQL, a shortcut, or several shortcuts with operators, which are
 * left-associative.
 *
 * @param summary a description of the alert. Empty when the user wrote PromQL
 * @param labels the default labels of the alert
 * @param obstacle why the condition can never be true, as far as this is known
 * @param minimumWait how long the condition must hold, even if the alert asks for less
 */
record Condition(
    String expression,
    Optional<String> summary,
    Map<String, String> labels,
    Optional<String> obstacle,
    Duration minimumWait) {
  /** Matches the last operator, because operators are left-associative. */
  private static final Pattern JOINED =
      Pattern.compile("(@.*)_(and|or|unless)_(@.*)", Pattern.DOTALL);

  private static final Pattern NUMBER = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(%?)");

  /**
   * Reads the text of an {@code alertIf} label.
   *
   * @throws IllegalArgumentException when a shortcut is unknown or has a wrong number of values
   */
  static Condition of(String text, Service service) {
    if (!text.startsWith("@")) {
      return new Condition(text, Optional.empty(), Map.of(), Optional.empty(), Duration.ZERO);
    }
    Matcher joined = JOINED.matcher(text);
    if (!joined.matches()) {
      return single(text, service);
    }
    Condition left = of(joined.group(1), service);
    Condition right = single(joined.group(3), service);
    String operator = joined.group(2);
    return new Condition(
        "(%s) %s%s (%s)"
            .formatted(
                left.expression,
                operator,
                Shortcut.of(joined.group(1)).matching(Shortcut.of(joined.group(3))),
                right.expression),
        Optional.of(
            left.summary.orElseThrow() + " " + operator + " " + right.summary.orElseThrow()),
        needsPendingTask(left, operator, right)
            ? Map.of(Shortcut.IF_PENDING, service.name())
            : Map.of(),
        switch (operator) {
          case "and" -> left.obstacle.or(right::obstacle);
          case "or" -> left.obstacle.filter(_ -> right.obstacle.isPresent());
          default -> left.obstacle;
        },
        // The condition after "unless" only prevents an alert.
        operator.equals("unless")
            ? left.minimumWait
            : Collections.max(List.of(left.minimumWait, right.minimumWait)));
  }

  /** Whether the joined condition holds only while the number of replicas is wrong. */
  private static boolean needsPendingTask(Condition left, String operator, Condition right) {
    boolean isLeft = left.labels.containsKey(Shortcut.IF_PENDING);
    boolean isRight = right.labels.containsKey(Shortcut.IF_PENDING);
    return switch (operator) {
      case "and" -> isLeft || isRight;
      case "or" -> isLeft && isRight;
      default -> isLeft;
    };
  }

  private static Condition single(String text, Service service) {
    Shortcut shortcut = Shortcut.of(text);
    int colon = text.indexOf(':');
    List<String> values =
        colon < 0
            ? List.of()
            : Arrays.asList(text.substring(colon + 1).strip().split("\\s*,\\s*", -1));
    if (values.size() != shortcut.arity() || values.stream().anyMatch(String::isBlank)) {
      throw new IllegalArgumentException(
          "%s needs %d values, separated by commas, not: %s"
              .formatted(shortcut.word(), shortcut.arity(), text));
    }
    if (shortcut.hasSeconds() && !values.getFirst().matches("[\\d.]+")) {
      throw new IllegalArgumentException(
          shortcut.word() + " needs seconds such as 0.1, not " + values.getFirst());
    }
    if (!values.isEmpty()) {
      values.set(values.size() - 1, share(shortcut, values.getLast()));
    }
    if (shortcut.needsReplicas() && service.replicas().isEmpty()) {
      throw new IllegalArgumentException(
          shortcut.word() + " needs a replicated service, not a global one");
    }
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("receiver", "system");
    labels.put("service", service.name());
    labels.putAll(shortcut.labels(service));
    return new Condition(
        shortcut.expression(service, values),
        Optional.of(shortcut.summary(service, values)),
        labels,
        shortcut.obstacle(service, values),
        shortcut.minimumWait(service));
  }

  /** Reads the last value of a shortcut: a share such as 0.8 or 80%, or PromQL. */
  private static String share(Shortcut shortcut, String value) {
    Matcher number = NUMBER.matcher(value.strip());
    if (!number.matches()) {
      return value;
    }
    BigDecimal share = new BigDecimal(number.group(1));
    if (!number.group(2).isEmpty()) {
      share = share.movePointLeft(2);
    }
    if (share.compareTo(BigDecimal.ONE) > 0) {
      throw new IllegalArgumentException(
          shortcut.word() + " needs a share such as 0.8 or 80%, not " + value);
    }
    return number.group(2).isEmpty() ? value : share.toPlainString();
  }
}
