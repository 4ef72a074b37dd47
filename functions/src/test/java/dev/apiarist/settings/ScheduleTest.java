package dev.apiarist.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mon-fri 07:00-19:00 Europe/Berlin             | mon-fri 07:00-19:00 Europe/Berlin
          Monday - Friday  7:00 – 19:00 europe/berlin   | mon-fri 07:00-19:00 Europe/Berlin
          sat, sun UTC                                  | sat-sun 00:00-24:00 UTC
          fri-mon,wed 22:00-06:00 America/Port-au-Prince | mon,wed,fri-sun 22:00-06:00 America/Port-au-Prince
          02:00-04:30 utc                               | mon-sun 02:00-04:30 UTC
          daily 18:00-00:00 UTC-05:00                   | mon-sun 18:00-24:00 UTC-05:00
          """)
  void readsWhatPeopleWriteAndWritesItBack(String text, String written) {
    assertThat(Schedule.parse(text)).hasToString(written).isEqualTo(Schedule.parse(written));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                                      | must start with days or hours
          UTC                                     | must start with days or hours
          0 7 * * 1-5                             | instead of cron
          mon-fri 07:00-19:00                     | needs a time zone
          mon-fri 7am-7pm UTC                     | on the 24-hour clock
          mon-fri 7-19 UTC                        | on the 24-hour clock
          sat 02:00 UTC                           | needs a start and an end
          weekdays 07:00-19:00 UTC                | unknown day 'weekdays'
          mo-fr 07:00-19:00 UTC                   | unknown day 'fr'
          sat sun 07:00-19:00 UTC                 | days with commas between them
          mon 07:00-12:00 13:00-19:00 UTC         | one range of hours
          mon 07:00-25:00 UTC                     | has the time 25:00
          mon 07:60-09:00 UTC                     | has the time 07:60
          mon 07:00-07:00 UTC                     | end at another time
          mon 07:00-19:00 Berlin                  | write Europe/Berlin,
          mon 07:00-19:00 US/New_York             | write America/New_York,
          mon 07:00-19:00 CEST                    | write UTC, or a region and a city
          """)
  void explainsMistakesWithAnExample(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Schedule.parse(text))
        .withMessageContaining(message)
        .withMessageEndingWith(", as in mon-fri 07:00-19:00 Europe/Berlin");
  }

  /** In 2026 Berlin's clocks go forward on Sunday, 29 March, and back on Sunday, 25 October. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mon-fri 07:00-19:00 | 2026-03-27T07:00+01:00 | 2026-03-27T19:00+01:00
          mon-fri 07:00-19:00 | 2026-03-30T07:00+02:00 | 2026-03-30T19:00+02:00
          fri 22:00-06:00     | 2026-03-27T22:00+01:00 | 2026-03-28T06:00+01:00
          sat 22:00-06:00     | 2026-03-28T22:00+01:00 | 2026-03-29T06:00+02:00
          sat,sun             | 2026-10-24T00:00+02:00 | 2026-10-26T00:00+01:00
          sun 02:30-05:00     | 2026-03-29T03:00+02:00 | 2026-03-29T05:00+02:00
          sun 02:00-03:00     | 2026-03-29T03:00+02:00 | 2026-03-29T04:00+02:00
          sun 02:15-02:45     | 2026-10-25T02:15+02:00 | 2026-10-25T02:45+01:00
          """)
  void followsTheClocksOfItsZone(String text, OffsetDateTime start, OffsetDateTime end) {
    Schedule schedule = Schedule.parse(text + " Europe/Berlin");
    Instant before = start.toInstant().minusSeconds(1);

    assertThat(schedule.contains(before)).isFalse();
    assertThat(schedule.nextStart(before)).isEqualTo(start.toInstant());
    assertThat(schedule.contains(start.toInstant())).isTrue();
    assertThat(schedule.contains(end.toInstant().minusSeconds(1))).isTrue();
    assertThat(schedule.contains(end.toInstant())).isFalse();
  }

  @Test
  void namesTheNextStartInItsZone() {
    Schedule schedule = Schedule.parse("sat 02:00-06:00 Asia/Tokyo");

    Instant next = schedule.nextStart(Instant.parse("2026-01-02T17:00:00Z"));

    assertThat(next).isEqualTo("2026-01-09T17:00:00Z");
    assertThat(schedule.describe(next)).isEqualTo("Saturday 02:00");
  }
}
