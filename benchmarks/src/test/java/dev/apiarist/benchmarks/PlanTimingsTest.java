package dev.apiarist.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.benchmarks.PlanTimings.Row;
import dev.apiarist.benchmarks.PlanTimings.Step;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PlanTimingsTest {
  @Test
  void showsHowTheTimeOfEachStepGrows() {
    List<String> lines =
        timings(
                new Row(Step.PLAN, 1000, 1700, 0),
                new Row(Step.PLAN, 300, 500, 0),
                new Row(Step.PASS, 1000, 250, 5000))
            .lines();

    assertThat(lines)
        .startsWith(
            "pass   1000 nodes     250.0 ms                        20000 tasks placed per second",
            "plan    300 nodes     500.0 ms",
            "plan   1000 nodes    1700.0 ms  x3.4  for x3.3 nodes");
  }

  @Test
  void appliesTheLimitsThatItShows() {
    int nodes = shown("limits at");
    int placed = shown("nodes:");
    for (Step step : List.of(Step.PLAN, Step.SIZES, Step.USE, Step.COLD)) {
      int millis = shown(step == Step.COLD ? "cold" : "plan, sizes and use");
      assertThat(timings(new Row(step, nodes, millis, 0)).missed()).as(step.word()).isEmpty();
      assertThat(timings(new Row(step, nodes, millis + 1, 0)).missed()).as(step.word()).hasSize(1);
    }
    assertThat(timings(new Row(Step.PASS, nodes, 1000, placed)).missed()).isEmpty();
    assertThat(timings(new Row(Step.PASS, nodes, 1000, placed - 1)).missed()).hasSize(1);
  }

  @Test
  void appliesTheLimitsToAThousandNodesOnly() {
    assertThat(
            timings(
                    new Row(Step.READ, 1000, 9000, 0),
                    new Row(Step.PASS, 1000, 100, 1000),
                    new Row(Step.PASS, 3000, 100, 1),
                    new Row(Step.PLAN, 1000, 2000, 0),
                    new Row(Step.PLAN, 3000, 9000, 0),
                    new Row(Step.COLD, 1000, 6000, 0))
                .missed())
        .isEmpty();
    assertThat(
            timings(
                    new Row(Step.PASS, 1000, 100, 999),
                    new Row(Step.PLAN, 1000, 2001, 0),
                    new Row(Step.SIZES, 1000, 2001, 0),
                    new Row(Step.COLD, 1000, 6001, 0))
                .missed())
        .containsExactly(
            "9990 tasks placed per second", "plan 2001 ms", "sizes 2001 ms", "cold 6001 ms");
  }

  @Test
  void limitsHowAWholePassGrows() {
    Row small = new Row(Step.WHOLE, 500, 10, 0);

    assertThat(timings(small, new Row(Step.WHOLE, 5000, 120, 0)).missed()).isEmpty();
    assertThat(timings(small, new Row(Step.WHOLE, 5000, 121, 0)).missed())
        .containsExactly("whole  x12.1 for x10.0 nodes");
  }

  /** Returns the number that follows some words below the table. */
  private static int shown(String words) {
    Matcher number = Pattern.compile(words + " (\\d+)").matcher(timings().lines().getFirst());
    assertThat(number.find()).as(words).isTrue();
    return Integer.parseInt(number.group(1));
  }

  private static PlanTimings timings(Row... rows) {
    return new PlanTimings(List.of(rows));
  }
}
