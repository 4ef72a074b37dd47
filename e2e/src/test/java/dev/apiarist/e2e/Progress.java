package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.program.Polling;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;

/** Prints what a long test is doing, with the time. */
final class Progress {
  private Progress() {}

  static void say(String progress) {
    System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + progress);
  }

  /** Waits for a condition. It counts as false while it throws a runtime exception. */
  static void await(String what, Duration limit, Duration interval, BooleanSupplier condition) {
    say("waiting for " + what);
    TolerantCondition fulfilled = new TolerantCondition(condition);
    assertThat(Polling.until(limit, interval, fulfilled))
        .withFailMessage(() -> fulfilled.describeTimeout(what))
        .isTrue();
  }
}
