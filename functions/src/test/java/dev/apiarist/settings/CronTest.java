package dev.apiarist.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTest {
  /** The times are in UTC. 1 January 2027 is a Friday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * * *                      | 2027-01-01T03:00 | 2027-01-02T03:00 2027-01-03T03:00
          "0 3 * * * europe/berlin"      | 2027-01-01T00:00 | 2027-01-01T02:00 2027-01-02T02:00
          00  03 ? * * +01:00            | 2027-01-01T00:00 | 2027-01-01T02:00
          0 3 * * * -05:00               | 2027-01-01T00:00 | 2027-01-01T08:00
          10,44 * * * * America/Havana   | 2027-03-14T04:30 | 2027-03-14T04:44 2027-03-14T05:10
          @DAILY Asia/Tokyo              | 2027-01-01T00:00 | 2027-01-01T15:00
          */20 9-10 * * *                | 2027-01-01T10:30 | 2027-01-01T10:40 2027-01-02T09:00
          5/30,1 * * * *                 | 2027-01-01T00:00 | 2027-01-01T00:01 2027-01-01T00:05 2027-01-01T00:35
          0 0 * * MON-fri                | 2027-01-01T00:00 | 2027-01-04T00:00 2027-01-05T00:00
          0 0 * * sat-sun                | 2027-01-01T00:00 | 2027-01-02T00:00 2027-01-03T00:00 2027-01-09T00:00
          0 0 * * 0                      | 2027-01-01T00:00 | 2027-01-03T00:00 2027-01-10T00:00
          0 0 * * 7                      | 2027-01-01T00:00 | 2027-01-03T00:00 2027-01-10T00:00
          0 0 5 * sun                    | 2027-01-01T00:00 | 2027-01-03T00:00 2027-01-05T00:00
          0 0 */2 * sun                  | 2027-01-01T00:00 | 2027-01-03T00:00 2027-01-17T00:00
          0 0 29 feb *                   | 2027-01-01T00:00 | 2028-02-29T00:00 2032-02-29T00:00
          30 2 * * * Europe/Berlin       | 2027-03-27T00:00 | 2027-03-27T01:30 2027-03-28T01:00 2027-03-29T00:30
          30 2 * * * Europe/Berlin       | 2027-10-31T00:00 | 2027-10-31T00:30 2027-11-01T01:30
          */30 * * * * Europe/Berlin     | 2027-03-28T00:00 | 2027-03-28T00:30 2027-03-28T01:00 2027-03-28T01:30
          */30 * * * * Europe/Berlin     | 2027-10-31T00:00 | 2027-10-31T00:30 2027-10-31T01:00 2027-10-31T01:30 2027-10-31T02:00
          0 0 * * * America/Santiago     | 2027-09-04T12:00 | 2027-09-05T04:00 2027-09-06T03:00
          """)
  void givesTheDueTimes(String line, String after, String due) {
    List<String> expected = List.of(due.split(" ", -1));

    assertThat(Cron.parse(line).after(Instant.parse(after + ":00Z")).limit(expected.size()))
        .map(it -> it.toString().replace(":00Z", ""))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * *                         | as in 0 3 * * * Europe/Berlin
          0 0 3 * * *                     | must be five fields
          0 0 3 * * MON                   | must be five fields
          @every 5m                       | not @every 5m
          CRON_TZ=Europe/Berlin 0 3 * * * | must be five fields
          0 24 * * *                      | has the hour '24', but needs 0 to 23
          0 3 L * *                       | has the day 'l'
          0 3 * * monday                  | needs 0 to 7, or sun mon
          */0 * * * *                     | has the step '0'
          */90 * * * *                    | has the step '90', but needs 1 to 60
          1,,2 * * * *                    | has the minute
          0 22-2 * * *                    | write two ranges
          0 3 30 2 *                      | is never due
          0 3 * * * Berlin                | write Europe/Berlin
          """)
  void saysWhatIsWrong(String line, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Cron.parse(line))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 ? * 2-6 *                   | the weekday 1 is Monday: write 0 3 * * mon-fri
          cron(0 3 ? * 1,7 *)             | write 0 3 * * sun,sat
          cron(0/15 * 1 * ? *)            | write 0/15 * 1 * *
          0 3 ? * 6L *                    | the weekday 1 is Monday
          0 3 ? * 2/2 *                   | the weekday 1 is Monday
          0 3 1 1 ? 2028                  | there is no year, and the weekday 1 is Monday
          0 0 3 * * *                     | no field for seconds: write 0 3 * * *
          0 0 3 ? * 2                     | write 0 3 * * 2. Unlike in Quartz, the weekday 1 is Monday
          */10 * * * * *                  | no field for seconds
          @every 5m                       | write */5 * * * *
          0 9, 17 * * *                   | no spaces: write 0 9,17 * * *
          0 3 * * * /bin/backup.sh        | belongs in the service: write 0 3 * * *
          @every 24h                      | write 0 0 * * *
          rate(2 hours)                   | write 0 */2 * * *
          rate(1 minute)                  | write * * * * *
          @every 7m                       | not an interval
          @every 90s                      | not an interval
          @every 0s                       | not an interval
          CRON_TZ=Europe/Berlin 0 3 * * * | comes last: write 0 3 * * * Europe/Berlin
          CRON_TZ=UTC 0 3 * * mon         | write 0 3 * * mon UTC
          TZ=Asia/Tokyo 0 0 3 * * *       | write 0 3 * * * Asia/Tokyo
          TZ=Nowhere @daily               | comes last
          """)
  void showsTheLineForTheFormOfAnotherScheduler(String line, String hint) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Cron.parse(line))
        .withMessageEndingWith(hint);
  }
}
