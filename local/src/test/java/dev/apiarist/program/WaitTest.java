package dev.apiarist.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitTest {
  private static final Wait ONE_TRY = new Wait(Duration.ZERO, true, Optional.empty(), () -> "");

  private final AtomicInteger tries = new AtomicInteger();

  @Test
  void endsAtARuntimeExceptionWithoutEngines() {
    assertThatThrownBy(() -> Wait.QUICK.until(WaitTest::refuse)).hasMessage("refused");
  }

  @Test
  void triesAgainAfterARuntimeExceptionWithEngines() {
    Wait.ENGINES.every(Duration.ZERO).until(() -> tries.incrementAndGet() == 3 || refuse());

    assertThat(tries).hasValue(3);
  }

  @Test
  void endsAtAFailedAssertion() {
    assertThatThrownBy(
            () ->
                Wait.ENGINES.until(
                    () -> {
                      throw new AssertionError("try " + tries.incrementAndGet());
                    }))
        .hasMessage("try 1");
  }

  @Test
  void failsWithOneDiagnosisAndTheLastException() {
    Wait wait = ONE_TRY.explainedBy(() -> "diagnosis " + tries.incrementAndGet());

    assertThatThrownBy(() -> wait.until("the server", WaitTest::refuse))
        .isInstanceOf(AssertionError.class)
        .hasMessage("waited 0 s for the server\ndiagnosis 1")
        .hasRootCauseMessage("refused");
  }

  @Test
  void namesWhatItWaitedForAlsoWhenTheDiagnosisFails() {
    Wait wait = ONE_TRY.explainedBy(() -> String.valueOf(refuse()));

    assertThatThrownBy(() -> wait.until("the server", () -> false))
        .hasMessageContainingAll("the server", "no diagnosis", "refused");
  }

  @Test
  void neverLowersItsLimit() {
    assertThat(Wait.ENGINES.atLeast(Duration.ofSeconds(1)).limit()).hasMinutes(10);
    assertThat(Wait.ENGINES.atLeast(Duration.ofMinutes(30)).limit()).hasMinutes(30);
  }

  private static boolean refuse() {
    throw new IllegalStateException("refused");
  }
}
