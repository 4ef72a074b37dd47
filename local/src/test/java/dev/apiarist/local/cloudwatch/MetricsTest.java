package dev.apiarist.local.cloudwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.aws.XmlWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsTest {
  private static final String DATUM = "MetricData.member.1.";
  private static final String STAT = "MetricDataQueries.member.1.MetricStat.";

  private final MutableClock clock = new MutableClock();
  private final Instant start = clock.instant().truncatedTo(ChronoUnit.MINUTES);
  private final Metrics metrics = new Metrics(clock);

  private void put(int value, Map<String, String> more) {
    Map<String, String> form = new HashMap<>(more);
    form.putAll(
        Map.of("Namespace", "Shop", DATUM + "MetricName", "Jobs", DATUM + "Value", "" + value));
    metrics.put(form);
  }

  /** Returns the values of the first minutes, separated by spaces. */
  private String values(String statistic, int minutes) {
    Map<String, String> form =
        Map.ofEntries(
            Map.entry("StartTime", start.toString()),
            Map.entry("EndTime", start.plusSeconds(60L * minutes).toString()),
            Map.entry("MetricDataQueries.member.1.Id", "m"),
            Map.entry(STAT + "Period", "60"),
            Map.entry(STAT + "Stat", statistic),
            Map.entry(STAT + "Metric.Namespace", "Shop"),
            Map.entry(STAT + "Metric.MetricName", "Jobs"));
    return metrics
        .get(form, new XmlWriter("Result"))
        .end()
        .replaceAll("(?s).*<Values>|</Values>.*", "")
        .replaceAll("(</?member>)+", " ")
        .strip();
  }

  @ParameterizedTest
  @CsvSource({"Sum,9.0", "Average,3.0", "Minimum,1.0", "Maximum,6.0", "SampleCount,3.0", "p50,2.0"})
  void combineTheSamplesOfAMinute(String statistic, String value) {
    put(6, Map.of());
    put(1, Map.of());
    put(2, Map.of(DATUM + "Timestamp", "" + start.getEpochSecond()));

    assertThat(values(statistic, 1)).isEqualTo(value);
  }

  @Test
  void haveTheNewestMinuteFirstAndNothingForAnEmptyMinuteOrAtTheEnd() {
    put(1, Map.of());
    clock.advance(Duration.ofMinutes(2));
    put(2, Map.of());

    assertThat(values("Sum", 3)).isEqualTo("2.0 1.0");
    assertThat(values("Sum", 2)).isEqualTo("1.0");
  }

  @Test
  void areNotAddedUpOverDimensions() {
    String dimension = DATUM + "Dimensions.member.1.";
    put(1, Map.of(dimension + "Name", "Kind", dimension + "Value", "mail"));

    assertThat(values("Sum", 1)).isEmpty();
  }

  @Test
  void refuseASampleThatIsTooOld() {
    assertThatThrownBy(() -> put(1, Map.of(DATUM + "Timestamp", "2001-01-01T00:00:00Z")))
        .hasMessageContaining("two weeks");
  }
}
