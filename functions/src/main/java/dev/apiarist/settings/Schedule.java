package dev.apiarist.settings;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Times that come back every week, such as {@code mon-fri 07:00-19:00 Europe/Berlin}. Without days
 * it means every day, and without hours the whole day. A period that passes midnight belongs to the
 * day on which it starts.
 *
 * <p>Periods follow the zone's clocks. A period within the hour that daylight saving skips starts
 * when the clocks change, and keeps its length.
 *
 * @param from the start, as the time on the clock since midnight
 * @param to the end, likewise; above 24 hours if it is on the next day
 */
public record Schedule(Set<DayOfWeek> days, Duration from, Duration to, ZoneId zone) {
  public static final String EXAMPLE = "mon-fri 07:00-19:00 Europe/Berlin";

  private static final Duration DAY = Duration.ofDays(1);
  private static final Pattern HOURS = Pattern.compile("(\\d\\d?):(\\d\\d)-(\\d\\d?):(\\d\\d)");

  public Schedule {
    days = Set.copyOf(days);
    if (days.isEmpty() || to.compareTo(from) <= 0) {
      throw new IllegalArgumentException("a schedule needs a day, and an end after its start");
    }
  }

  /**
   * Reads a schedule.
   *
   * @throws IllegalArgumentException with a text that continues a sentence about the value, such as
   *     "has no time zone, as in …"
   */
  public static Schedule parse(String text) {
    // In a YAML list, the commas between days split a text without quotes.
    return parse(
        text,
        text.matches("(?i)(mon|tue|wed|thu|fri|sat|sun)[a-z-]*")
            ? '"' + EXAMPLE + "\", with the quotes"
            : EXAMPLE);
  }

  /** Reads a schedule that is part of a longer value. Messages show this example of the value. */
  public static Schedule parse(String text, String example) {
    try {
      return read(text.strip().replace('–', '-').replaceAll("\\s*([-,])\\s*", "$1"));
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(wrong.getMessage() + ", as in " + example, wrong);
    }
  }

  private static Schedule read(String text) {
    List<String> words = new ArrayList<>(List.of(text.split("\\s+", -1)));
    if (words.contains("*") || text.startsWith("cron(") || text.startsWith("@")) {
      throw new IllegalArgumentException("must be days, hours and a time zone instead of cron");
    }
    Set<DayOfWeek> days = EnumSet.allOf(DayOfWeek.class);
    if (words.getFirst().matches("[\\p{L},-]+") && findZone(words.getFirst()).isEmpty()) {
      days = readDays(words.removeFirst());
    } else if (!words.getFirst().matches("\\d.*")) {
      throw new IllegalArgumentException("must start with days or hours");
    }
    Duration from = Duration.ZERO;
    Duration to = DAY;
    if (!words.isEmpty() && words.getFirst().matches("\\d.*")) {
      Matcher hours = HOURS.matcher(words.removeFirst());
      if (!hours.matches()) {
        throw new IllegalArgumentException("needs a start and an end on the 24-hour clock");
      }
      from = readTime(hours.group(1), hours.group(2));
      to = readTime(hours.group(3), hours.group(4));
      if (from.equals(to) || from.equals(DAY)) {
        throw new IllegalArgumentException("must start before 24:00 and end at another time");
      }
    }
    if (words.size() != 1) {
      throw new IllegalArgumentException(
          words.isEmpty()
              ? "needs a time zone"
              : "must be days with commas between them, one range of hours and a time zone");
    }
    return new Schedule(
        days, from, to.compareTo(from) < 0 ? to.plus(DAY) : to, readZone(words.getFirst()));
  }

  private static Set<DayOfWeek> readDays(String list) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : (list.equalsIgnoreCase("daily") ? "mon-sun" : list).split(",", -1)) {
      String[] ends = range.split("-", 2);
      DayOfWeek last = readDay(ends[ends.length - 1]);
      for (DayOfWeek day = readDay(ends[0]); day != last; day = day.plus(1)) {
        days.add(day);
      }
      days.add(last);
    }
    return days;
  }

  private static DayOfWeek readDay(String word) {
    for (DayOfWeek day : DayOfWeek.values()) {
      if (word.length() >= 3 && day.name().startsWith(word.toUpperCase(Locale.ROOT))) {
        return day;
      }
    }
    throw new IllegalArgumentException(
        "has the unknown day '%s': the days are mon, tue, wed, thu, fri, sat and sun"
            .formatted(word));
  }

  private static Duration readTime(String hour, String minute) {
    Duration time = Duration.ofHours(Integer.parseInt(hour)).plusMinutes(Integer.parseInt(minute));
    if (Integer.parseInt(minute) > 59 || time.compareTo(DAY) > 0) {
      throw new IllegalArgumentException(
          "has the time %s:%s, but needs times from 00:00 to 24:00".formatted(hour, minute));
    }
    return time;
  }

  static ZoneId readZone(String word) {
    Optional<ZoneId> zone = findZone(word);
    if (zone.isPresent()) {
      return zone.get();
    }
    String city = "/" + word.substring(word.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    throw new IllegalArgumentException(
        "has the unknown time zone '%s': write %s"
            .formatted(
                word,
                ZoneId.getAvailableZoneIds().stream()
                    .filter(id -> id.toLowerCase(Locale.ROOT).endsWith(city))
                    .sorted()
                    .findFirst()
                    .orElse("UTC, or a region and a city")));
  }

  private static Optional<ZoneId> findZone(String word) {
    try {
      return Optional.of(ZoneId.of(word));
    } catch (DateTimeException otherSpelling) {
      return ZoneId.getAvailableZoneIds().stream()
          .filter(word::equalsIgnoreCase)
          .findFirst()
          .map(ZoneId::of);
    }
  }

  /** Whether the time is in a period. A period includes its start, but not its end. */
  public boolean contains(Instant time) {
    return endOfPeriod(time).isPresent();
  }

  /** Returns the end of the period that contains this time. */
  public Optional<Instant> endOfPeriod(Instant time) {
    return daysAround(time)
        .filter(day -> !time.isBefore(start(day)))
        .map(this::end)
        .filter(time::isBefore)
        .findFirst();
  }

  /** Returns the first start of a period after this time. */
  public Instant nextStart(Instant time) {
    return daysAround(time).map(this::start).filter(time::isBefore).findFirst().orElseThrow();
  }

  /** Returns a time within the next week on the zone's clocks, such as {@code Saturday 02:00}. */
  public String describe(Instant time) {
    ZonedDateTime local = time.atZone(zone);
    String day = local.getDayOfWeek().name();
    return day.charAt(0)
        + day.substring(1).toLowerCase(Locale.ROOT)
        + " "
        + write(Duration.ofHours(local.getHour()).plusMinutes(local.getMinute()));
  }

  private Stream<LocalDate> daysAround(Instant time) {
    LocalDate today = LocalDate.ofInstant(time, zone);
    return today
        .minusDays(1)
        .datesUntil(today.plusDays(9))
        .filter(day -> days.contains(day.getDayOfWeek()));
  }

  private Instant start(LocalDate day) {
    return instant(day.atStartOfDay().plus(from), false);
  }

  private Instant end(LocalDate day) {
    Instant end = instant(day.atStartOfDay().plus(to), true);
    return end.isAfter(start(day)) ? end : start(day).plus(to.minus(from));
  }

  /** When clocks go back, a period starts at the first of two equal times and ends at the last. */
  private Instant instant(LocalDateTime time, boolean isEnd) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    if (change != null && change.isGap()) {
      return change.getInstant();
    }
    ZonedDateTime first = time.atZone(zone);
    return (isEnd ? first.withLaterOffsetAtOverlap() : first).toInstant();
  }

  /** Returns a text that {@link #parse} reads as this schedule. */
  @Override
  public String toString() {
    List<String> ranges = new ArrayList<>();
    for (DayOfWeek day : DayOfWeek.values()) {
      String name = day.name().substring(0, 3).toLowerCase(Locale.ROOT);
      if (days.contains(day)) {
        boolean continues = day != DayOfWeek.MONDAY && days.contains(day.minus(1));
        ranges.add(continues ? ranges.removeLast().substring(0, 3) + "-" + name : name);
      }
    }
    return "%s %s-%s %s"
        .formatted(
            String.join(",", ranges),
            write(from),
            write(to.compareTo(DAY) > 0 ? to.minus(DAY) : to),
            zone.getId());
  }

  private static String write(Duration time) {
    return String.format(Locale.ROOT, "%02d:%02d", time.toHours(), time.toMinutesPart());
  }
}
