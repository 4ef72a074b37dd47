package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.program.Polling;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class GuestFailureTest {
  private final GuestFailure failure = new GuestFailure();
  private final AtomicBoolean finished = new AtomicBoolean();

  @Test
  void endsAWaitingMethodAndAllowsTheCleanup() {
    assertThatThrownBy(() -> failure.run(this::waitWhileAGuestStops)).hasMessage("paused");

    assertThat(finished).isFalse();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  private void waitWhileAGuestStops() {
    Thread.startVirtualThread(() -> failure.report("paused"));
    Polling.pause(Duration.ofMinutes(1));
    finished.set(true);
  }

  @Test
  void startsNoLaterMethodAndKeepsTheFirstReason() {
    failure.report("paused");
    failure.report("ended");

    assertThatThrownBy(() -> failure.run(() -> finished.set(true))).hasMessage("paused");
    assertThat(finished).isFalse();
  }

  @Test
  void keepsOtherFailures() {
    assertThatThrownBy(
            () ->
                failure.run(
                    () -> {
                      throw new IllegalStateException("other");
                    }))
        .hasMessage("other");
  }
}
