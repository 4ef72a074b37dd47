package dev.apiarist.e2e.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.engine.NodeImage;
import java.util.Locale;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the scheduler simulation with Swarm's own scheduler. System properties change the number
 * of cases ({@code scheduler.cases}), the random seed ({@code scheduler.seed}) and the engine
 * ({@code scheduler.engine}: {@code trixie} or {@code bookworm}). {@code .ci/run --all} takes the
 * date as a new seed, and passes it as {@code SCHEDULER_SEED}.
 */
@Tag("integration")
@Tag("daily")
@Order(4)
class SchedulerAgainstSwarmTest {
  private static final int CASES = Integer.getInteger("scheduler.cases", 80);
  private static final long SEED =
      Long.getLong(
          "scheduler.seed", Long.parseLong(System.getenv().getOrDefault("SCHEDULER_SEED", "1")));
  private static final NodeImage ENGINE =
      NodeImage.valueOf(System.getProperty("scheduler.engine", "trixie").toUpperCase(Locale.ROOT));

  @Test
  void swarmPlacesTasksAsSimulated() {
    try (RandomizedComparison randomizedComparison =
        new RandomizedComparison(ENGINE, SEED, CASES)) {
      assertThat(randomizedComparison.run()).isEmpty();
    }
  }
}
