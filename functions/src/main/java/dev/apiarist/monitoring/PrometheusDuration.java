package dev.apiarist.monitoring;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations in the syntax of Prometheus, such as {@code 1m30s}
 * (https://prometheus.io/docs/prometheus/latest/configuration/configuration/#duration).
 */
final class PrometheusDuration {
  private static final Pattern SYNTAX =
      Pattern.compile(
          "0|(?:(\\d{1,9})y)?(?:(\\d{1,9})w)?(?:(\\d{1,9})d)?"
              + "(?:(\\d{1,9})h)?(?:(\\d{1,9})m)?(?:(\\d{1,9})s)?(?:(\\d{1,9})ms)?");

  private static final List<Duration> UNITS =
      List.of(
          Duration.ofDays(365),
          Duration.ofDays(7),
          Duration.ofDays(1),
          Duration.ofHours(1),
          Duration.ofMinutes(1),
          Duration.ofSeconds(1),
          Duration.ofMillis(1));

  private PrometheusDuration() {}

  /** Rounds up to whole minutes. */
  static String write(Duration duration) {
    return Math.ceilDiv(duration.toSeconds(), 60) + "m";
  }

  /** Raises a duration to a minimum. An invalid text stays, so that Prometheus reports it. */
  static String atLeast(Duration minimum, String text) {
    Matcher parts = SYNTAX.matcher(text);
    if (!parts.matches()) {
      return text;
    }
    Duration duration = Duration.ZERO;
    for (int i = 0; i < UNITS.size(); i++) {
      String amount = parts.group(i + 1);
      if (amount != null) {
        duration = duration.plus(UNITS.get(i).multipliedBy(Long.parseLong(amount)));
      }
    }
    return duration.compareTo(minimum) < 0 ? write(minimum) : text;
  }
}
