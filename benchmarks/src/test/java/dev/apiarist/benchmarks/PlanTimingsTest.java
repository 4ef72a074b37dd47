package dev.apiarist.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.benchmarks.PlanTimings.Row;
import dev.apiarist.benchmarks.PlanTimings.Step;
import java.util.List;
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
  void showsTheLimitsAndResultsOfOtherAutoscalers() {
    assertThat(String.join("\n", timings().lines()))
        .contains("10000 tasks placed per second, plan, sizes and use 2000 ms, cold 6000 ms")
        .contains("100 pods per second")
        .contains("10 s (1000 nodes, 30 pods each)");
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

  private static PlanTimings timings(Row... rows) {
    return new PlanTimings(List.of(rows));
  }
}
