package dev.apiarist.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WakeThresholdTest {
  private static final Instant NOW = Instant.parse("2027-01-04T10:00:00Z");
  private static final WakeThreshold RAISED = WakeThreshold.LOWEST.afterWakeInVain(NOW);

  private static double even(WakeThreshold threshold) {
    return threshold.of(100, 100, 100, 1);
  }

  @Test
  void beginsBetweenTheTargetAndTheTolerance() {
    assertThat(even(WakeThreshold.LOWEST)).isStrictlyBetween(100.0, 110.0);
  }

  @Test
  void isLowerForTheMeanOfSeveralTasks() {
    assertThat(WakeThreshold.LOWEST.of(100, 100, 100, 4))
        .isStrictlyBetween(100.0, even(WakeThreshold.LOWEST));
  }

  @Test
  void risesWithEachWakeInVain() {
    assertThat(even(RAISED))
        .isStrictlyBetween(even(WakeThreshold.LOWEST), even(RAISED.afterWakeInVain(NOW)));
  }

  @Test
  void staysWhileNewReplicasStart() {
    WakeThreshold grown = WakeThreshold.LOWEST.afterMoreReplicas(NOW);

    assertThat(grown.afterWakeInVain(NOW.plusSeconds(60)).isRaised()).isFalse();
    assertThat(grown.afterWakeInVain(NOW.plusSeconds(900)).isRaised()).isTrue();
  }

  @Test
  void fallsMoreSlowlyTheMoreServicesAreNoisy() {
    Instant later = NOW.plus(Duration.ofHours(1));

    assertThat(RAISED.loweredIfQuiet(1, NOW.plusSeconds(600))).isEqualTo(RAISED);
    assertThat(even(RAISED.loweredIfQuiet(1, later))).isEqualTo(even(WakeThreshold.LOWEST));
    assertThat(RAISED.loweredIfQuiet(5, later)).isEqualTo(RAISED);
  }

  @Test
  void isAboveTheLoadOfAnUnevenTaskWhileTheServiceIsBelowItsTarget() {
    assertThat(WakeThreshold.LOWEST.of(100, 300, 80, 1)).isGreaterThan(300);
  }

  @Test
  void ignoresDifferencesBetweenIdleTasks() {
    assertThat(WakeThreshold.LOWEST.of(100, 3, 1, 1)).isEqualTo(even(WakeThreshold.LOWEST));
    assertThat(WakeThreshold.LOWEST.of(100, 0, 0, 1)).isEqualTo(even(WakeThreshold.LOWEST));
  }
}
