package dev.apiarist.settings;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The times of a crontab line, such as {@code 0 3 * * * Europe/Berlin}. The default zone is UTC.
 *
 * <p>The rules are those of Vixie's cron. If both kinds of days are restricted, either may match. A
 * time that daylight saving skips is due when the clocks change. A time that comes twice is due
 * once. Neither applies to a line that names every hour, which follows the clocks.
 */
public final class Cron {
  public static final String EXAMPLE = "0 3 * * * Europe/Berlin";

  private static final Map<String, String> MACROS =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *",
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *");

  /** The 29th of February comes on the same weekday again within so many years. */
  private static final int LONGEST_GAP = 40;

  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet days;
  private final BitSet months;
  private final BitSet weekdays;
  private final boolean takesEitherDay;
  private final ZoneId zone;

  private Cron(List<String> words) {
    minutes = new Field("minute", 0, 59, "").read(words.get(0));
    hours = new Field("hour", 0, 23, "").read(words.get(1));
    days = new Field("day", 1, 31, "").read(words.get(2));
    months =
        new Field("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec")
            .read(words.get(3));
    weekdays = new Field("weekday", 0, 7, "sun mon tue wed thu fri sat").read(words.get(4));
    weekdays.set(7, weekdays.get(0) || weekdays.get(7));
    takesEitherDay = Stream.of(2, 4).noneMatch(it -> words.get(it).matches("[*?].*"));
    zone = words.size() > 5 ? Schedule.readZone(words.get(5)) : ZoneId.of("UTC");
  }

  /**
   * Reads five fields or a word such as {@code @daily}, and optionally a time zone.
   *
   * @throws IllegalArgumentException with a text that continues a sentence about the value
   */
  public static Cron parse(String text) {
    // In a stack file's list of labels, quotes are part of the value.
    String line =
        text.strip().replaceFirst("^([\"'])\\s*(.*?)\\s*\\1$", "$2").replaceAll("\\s+", " ");
    List<String> words = words(line);
    if (!hasFiveFields(words)) {
      throw new IllegalArgumentException(
          "must be five fields (minute, hour, day, month, weekday) and an optional time zone, as in %s, not %s%s"
              .formatted(EXAMPLE, text.strip(), CronHints.of(line).map(". "::concat).orElse("")));
    }
    Cron cron = new Cron(words);
    if (!cron.isEverDue()) {
      throw new IllegalArgumentException("is never due, because its months have no such day");
    }
    return cron;
  }

  static boolean isValid(String line) {
    try {
      return hasFiveFields(words(line)) && new Cron(words(line)).isEverDue();
    } catch (IllegalArgumentException wrong) {
      return false;
    }
  }

  private static List<String> words(String line) {
    String[] parts = line.split(" ", 2);
    parts[0] = MACROS.getOrDefault(parts[0].toLowerCase(Locale.ROOT), parts[0]);
    return List.of(String.join(" ", parts).split(" ", -1));
  }

  private static boolean hasFiveFields(List<String> words) {
    boolean hasZone =
        words.size() == 6
            && words.getLast().matches("(?i)(?!sun|mon|tue|wed|thu|fri|sat)[a-z+-].*");
    return words.size() == 5 || hasZone;
  }

  private boolean isEverDue() {
    return after(Instant.EPOCH).findFirst().isPresent();
  }

  /** Returns the due times after this one, in order. */
  public Stream<Instant> after(Instant time) {
    LocalDate today = LocalDate.ofInstant(time, zone);
    return today
        .datesUntil(today.plusYears(LONGEST_GAP))
        .filter(this::includes)
        .flatMap(this::timesOf)
        .filter(time::isBefore)
        .distinct();
  }

  private boolean includes(LocalDate date) {
    boolean isDay = days.get(date.getDayOfMonth());
    boolean isWeekday = weekdays.get(date.getDayOfWeek().getValue());
    return months.get(date.getMonthValue())
        && (takesEitherDay ? isDay || isWeekday : isDay && isWeekday);
  }

  private Stream<Instant> timesOf(LocalDate date) {
    return hours.stream()
        .boxed()
        .flatMap(hour -> minutes.stream().mapToObj(minute -> date.atTime(hour, minute)))
        .flatMap(this::instants)
        .sorted();
  }

  private Stream<Instant> instants(LocalDateTime time) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    boolean isHourly = hours.cardinality() == 24;
    if (change != null && change.isGap() && !isHourly) {
      return Stream.of(change.getInstant());
    }
    return zone.getRules().getValidOffsets(time).stream()
        .limit(isHourly ? 2 : 1)
        .map(time::toInstant);
  }

  /** A field whose values may have names, beginning with the lowest value. */
  private record Field(String name, int lowest, int highest, String names) {
    /** Reads a list of values and ranges, each with an optional step. */
    BitSet read(String text) {
      BitSet values = new BitSet();
      for (String part : text.toLowerCase(Locale.ROOT).split(",", -1)) {
        String[] stepped = part.split("/", 2);
        String[] ends = stepped[0].split("-", 2);
        boolean isAll = stepped[0].matches("[*?]");
        int from = isAll ? lowest : value(ends[0]);
        int to = ends.length > 1 ? value(ends[1]) : isAll || stepped.length > 1 ? highest : from;
        // Sunday is both 0 and 7.
        to = to == 0 && from > 0 && highest == 7 ? 7 : to;
        if (to < from) {
          throw new IllegalArgumentException(
              "has the %ss %s, which end before they begin: write two ranges"
                  .formatted(name, part));
        }
        int step = stepped.length > 1 ? new Field("step", 1, highest + 1, "").value(stepped[1]) : 1;
        for (int value = from; value <= to; value += step) {
          values.set(value);
        }
      }
      return values;
    }

    private int value(String word) {
      int index = word.isEmpty() ? -1 : List.of(names.split(" ", -1)).indexOf(word);
      int value =
          index >= 0 ? lowest + index : word.matches("\\d{1,4}") ? Integer.parseInt(word) : -1;
      if (value < lowest || value > highest) {
        throw new IllegalArgumentException(
            "has the %s '%s', but needs %d to %d%s"
                .formatted(name, word, lowest, highest, names.isEmpty() ? "" : ", or " + names));
      }
      return value;
    }
  }
}
