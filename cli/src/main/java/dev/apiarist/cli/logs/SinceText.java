package dev.apiarist.cli.logs;

import static java.time.temporal.ChronoField.HOUR_OF_DAY;
import static java.time.temporal.ChronoField.OFFSET_SECONDS;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads {@code --since} as Docker does: Go's duration, a Unix timestamp, or a date with an optional
 * time and offset. A duration may also have days, as in {@code journal}. See
 * https://docs.docker.com/reference/cli/docker/service/logs/
 */
final class SinceText implements ITypeConverter<Instant> {
  private static final Pattern PART =
      Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|ms|s|m|h|d)");
  private static final DateTimeFormatter DATE =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd['T'HH[:mm[:ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .optionalEnd()
          .optionalEnd()
          .optionalEnd()
          .appendPattern("[XXX]")
          .parseDefaulting(HOUR_OF_DAY, 0)
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private final Clock clock;

  SinceText() {
    this(Clock.system(ZoneId.systemDefault()));
  }

  SinceText(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Instant convert(String text) {
    try {
      if (text.matches("(" + PART + ")+")) {
        return clock.instant().minus(duration(text));
      }
      if (text.matches("\\d+(\\.\\d+)?")) {
        return Instant.EPOCH.plus(times(text, ChronoUnit.SECONDS));
      }
      return date(text);
    } catch (DateTimeException | ArithmeticException invalid) {
      throw new TypeConversionException(
          text + " is not a time such as 42m, 2d or 2026-01-02T13:23");
    }
  }

  private Instant date(String text) {
    TemporalAccessor fields = DATE.parse(text);
    return LocalDateTime.from(fields)
        .atZone(fields.isSupported(OFFSET_SECONDS) ? ZoneOffset.from(fields) : clock.getZone())
        .toInstant();
  }

  private static Duration duration(String text) {
    Duration sum = Duration.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      sum = sum.plus(times(part.group(1), unit(part.group(2))));
    }
    return sum;
  }

  private static ChronoUnit unit(String symbol) {
    return switch (symbol) {
      case "d" -> ChronoUnit.DAYS;
      case "h" -> ChronoUnit.HOURS;
      case "m" -> ChronoUnit.MINUTES;
      case "s" -> ChronoUnit.SECONDS;
      case "ms" -> ChronoUnit.MILLIS;
      case "ns" -> ChronoUnit.NANOS;
      default -> ChronoUnit.MICROS;
    };
  }

  private static Duration times(String number, ChronoUnit unit) {
    BigDecimal nanos =
        new BigDecimal(number).multiply(BigDecimal.valueOf(unit.getDuration().toNanos()));
    return Duration.ofNanos(nanos.toBigInteger().longValueExact());
  }
}
