package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetsTest {
  private static final Violation COST = new Violation(Invariant.COST, "", 0, "");
  private static final Violation DIP = new Violation(Invariant.DIP, "", 0, "");

  @ParameterizedTest
  @CsvSource({"1, 1", "50, 1", "100, 1", "101, 2", "5000, 50"})
  void coverOnePercentOfTheSeedsRoundedUp(int seeds, int covered) {
    Budgets budgets = Budgets.forSeeds(seeds);

    for (int seed = 0; seed < covered; seed++) {
      assertThat(budgets.charge(List.of(COST))).isEmpty();
    }
    assertThat(budgets.charge(List.of(COST))).containsExactly(COST);
  }

  @Test
  void coverNoPromise() {
    assertThat(Budgets.forSeeds(5000).charge(List.of(COST, DIP))).containsExactly(DIP);
  }

  @Test
  void coverNothingInSavedStories() {
    assertThat(Budgets.forSavedStories(300).charge(List.of(COST))).containsExactly(COST);
  }

  @Test
  void countASeedOnceForEachInvariant() {
    Budgets budgets = Budgets.forSeeds(100);
    Violation forTasks = new Violation(Invariant.BOUGHT_BACK, "", 0, "");
    Violation forHeadroom = new Violation(Invariant.BOUGHT_BACK, "headroom", 0, "");

    assertThat(budgets.charge(List.of(forTasks, forHeadroom, COST))).isEmpty();

    assertThat(budgets.rates())
        .isEqualTo(
            "Budgets (each may fail in 1 of 100 stories): bought-back 1 (1.00%), bought-too-many 0 (0.00%), cost 1"
                + " (1.00%)");
  }
}
