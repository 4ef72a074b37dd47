package dev.apiarist.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.benchmarks.Fleets.Row;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class FleetsTest {
  @Test
  void costLittleMoreThanTheLowerBound() {
    Workload memory = Workload.ALL.get(1);

    Row row = Row.of(memory);

    assertThat(row.ratio()).isBetween(1.0, 1.2);
    assertThat(row.apiarist()).isLessThan(row.bestSize()).isLessThan(row.ecs());
    assertThat(row).isEqualTo(Row.of(memory));
  }

  @Test
  void stayTheSameAfterSomeHoursOfConstantLoad() {
    int replacements = 0;
    for (Workload workload : Workload.ALL) {
      PlannedFleet fleet = new PlannedFleet(workload, NodeSize.ANY);
      double _ = fleet.applyAsDouble(13);
      double _ = fleet.applyAsDouble(22);
      int before = fleet.launches();
      double price = run(fleet, 6);
      int settled = fleet.launches();
      replacements += settled - before;

      assertThat(run(fleet, 18)).as(workload.name()).isEqualTo(price);
      assertThat(fleet.launches()).as(workload.name()).isEqualTo(settled);
    }
    assertThat(replacements).as("in the first hours").isPositive();
  }

  /** Keeps the load of the evening for some hours, and returns the last price of an hour. */
  private static double run(PlannedFleet fleet, int hours) {
    double price = 0;
    for (int step = 0; step < hours * Fleets.STEPS_PER_HOUR; step++) {
      price = fleet.applyAsDouble(22);
    }
    return price;
  }

  /** The example of Hillier and Lieberman: 3x + 5y, with x up to 4, y up to 6, 3x + 2y up to 18. */
  @Test
  void solvesALinearProgram() {
    double[][] table = {{1, 0, 4}, {0, 2, 12}, {3, 2, 18}, {-3, -5, 0}};

    assertThat(LowerBound.maximum(table)).isEqualTo(36, Offset.offset(1e-9));
  }
}
