package dev.apiarist.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.simulation.CostMeter.Cost;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowthTest {
  private static Cost<?> cost(int millis, long bytes, int lists) {
    return new Cost<>("", Duration.ofMillis(millis), bytes, lists);
  }

  @ParameterizedTest
  @CsvSource({
    "150, 150, 13, true",
    "151, 150, 13, false",
    "150, 151, 13, false",
    "150, 150, 14, false"
  })
  void limitsCpuTimeAllocationsAndLists(int millis, long bytes, int lists, boolean isLinear) {
    Growth growth = new Growth(cost(10, 10, 4), cost(millis, bytes, lists));

    assertThat(growth.isLinear()).isEqualTo(isLinear);
    assertThat(growth.line("a pass").endsWith("LIMIT MISSED")).isEqualTo(!isLinear);
  }

  @Test
  void takesTheFastestRoundOfEachSize() {
    Growth slowSmall = new Growth(cost(90, 1, 1), cost(200, 1, 1));
    Growth slowLarge = new Growth(cost(10, 1, 1), cost(900, 1, 1));

    assertThat(slowSmall.best(slowLarge)).isEqualTo(new Growth(cost(10, 1, 1), cost(200, 1, 1)));
  }
}
