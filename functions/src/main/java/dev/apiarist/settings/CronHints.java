package dev.apiarist.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says how to write the schedule of another scheduler as a {@link Cron}. */
final class CronHints {
  private static final Pattern ZONE_FIRST = Pattern.compile("(?:CRON_)?TZ=(\\S+) (.+)");
  private static final Pattern INTERVAL =
      Pattern.compile("@every (\\S+)|rate\\((\\d+ [mhd])[a-z]+\\)");

  /** Not the number of a step. */
  private static final Pattern WEEKDAY_NUMBER = Pattern.compile("(?<![/\\d])[1-7](?!\\d)");

  private static final List<String> WEEKDAYS =
      List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

  private CronHints() {}

  /** Returns a hint for a line with single spaces; empty if its form is unknown. */
  static Optional<String> of(String line) {
    Matcher zoned = ZONE_FIRST.matcher(line);
    if (!zoned.matches()) {
      return of(line, "");
    }
    String rest = zoned.group(2);
    String zone = " " + zoned.group(1);
    return of(rest, zone).or(() -> Optional.of("The time zone comes last" + advice(rest + zone)));
  }

  private static Optional<String> of(String line, String zone) {
    Matcher interval = INTERVAL.matcher(line.toLowerCase(Locale.ROOT));
    if (interval.matches()) {
      String time = interval.group(interval.group(1) == null ? 2 : 1).replace(" ", "");
      String same = Quantities.DURATION.read(time).flatMap(CronHints::every).orElse("");
      return Optional.of("A schedule names times, not an interval" + advice(same + zone));
    }
    List<String> words = List.of(line.replaceFirst("^cron\\((.*)\\)$", "$1").split(" ", -1));
    if (line.contains(", ")) {
      return Optional.of("A list has no spaces" + advice(line.replace(", ", ",") + zone));
    }
    if (words.size() > 5 && words.get(5).startsWith("/")) {
      return Optional.of(
          "The command belongs in the service"
              + advice(String.join(" ", words.subList(0, 5)) + zone));
    }
    if (words.size() != 6) {
      return Optional.empty();
    }
    // EventBridge needs a question mark for one kind of days.
    boolean hasYear = words.get(2).equals("?") || words.get(4).equals("?");
    return Optional.of(hasYear ? withYear(words, zone) : withSeconds(words, zone));
  }

  /** https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-scheduled-rule-pattern.html */
  private static String withYear(List<String> words, String zone) {
    List<String> fields = new ArrayList<>(words.subList(0, 4));
    fields.add(
        WEEKDAY_NUMBER
            .matcher(words.get(4))
            .replaceAll(it -> WEEKDAYS.get(Integer.parseInt(it.group()) - 1)));
    // An open range ends on Saturday there, and on Sunday here.
    boolean isSame = words.getLast().equals("*") && !words.get(4).contains("/");
    return "Unlike in EventBridge, there is no year, and the weekday 1 is Monday"
        + (isSame ? advice(String.join(" ", fields) + zone) : "");
  }

  private static String withSeconds(List<String> words, String zone) {
    String rest = String.join(" ", words.subList(1, 6)) + zone;
    return "There is no field for seconds"
        + (words.getFirst().matches("\\d\\d?") ? advice(rest) : "")
        + (words.getLast().matches(".*\\d.*") ? ". Unlike in Quartz, the weekday 1 is Monday" : "");
  }

  /** Only an interval that divides an hour or a day has the same times every day. */
  private static Optional<String> every(Duration interval) {
    long minutes = interval.toMinutes();
    if (minutes == 0 || interval.toSecondsPart() != 0) {
      return Optional.empty();
    }
    if (minutes < 60 && 60 % minutes == 0) {
      return Optional.of(step(minutes) + " * * * *");
    }
    long hours = interval.toHours();
    return minutes % 60 == 0 && 24 % hours == 0
        ? Optional.of("0 " + (hours == 24 ? "0" : step(hours)) + " * * *")
        : Optional.empty();
  }

  private static String step(long size) {
    return size == 1 ? "*" : "*/" + size;
  }

  /** Empty for a line that would be refused too. */
  private static String advice(String line) {
    return Cron.isValid(line) ? ": write " + line.replace('?', '*') : "";
  }
}
