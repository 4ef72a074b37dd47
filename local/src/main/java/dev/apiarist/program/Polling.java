package dev.apiarist.program;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Waits for programs on this machine. */
public final class Polling {
  private static final int PAUSE_FACTOR = 8;
  private static final int MIN_PAUSE_MILLIS = 100;
  private static final int MAX_PAUSE_MILLIS = 1500;

  private Polling() {}

  /**
   * Waits until the condition is true, and returns whether that happened within the limit. A slow
   * condition is tried less often, so that it leaves the CPU to the programs that it waits for.
   */
  public static boolean until(Duration limit, BooleanSupplier condition) {
    return until(limit, Polling::pauseAfter, condition);
  }

  /** Like {@link #until(Duration, BooleanSupplier)}, with a fixed pause between the tries. */
  public static boolean until(Duration limit, Duration interval, BooleanSupplier condition) {
    return until(limit, _ -> interval, condition);
  }

  private static boolean until(
      Duration limit, UnaryOperator<Duration> pauseAfter, BooleanSupplier condition) {
    long started = System.nanoTime();
    long deadline = started + limit.toNanos();
    while (!condition.getAsBoolean()) {
      long now = System.nanoTime();
      if (now >= deadline) {
        return false;
      }
      pause(pauseAfter.apply(Duration.ofNanos(now - started)));
      started = System.nanoTime();
    }
    return true;
  }

  private static Duration pauseAfter(Duration attempt) {
    return Duration.ofMillis(
        Math.clamp(PAUSE_FACTOR * attempt.toMillis(), MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }

  /**
   * Sleeps.
   *
   * @throws ProgramException when the thread is interrupted
   */
  public static void pause(Duration length) {
    try {
      Thread.sleep(length);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException("interrupted", interrupted);
    }
  }
}
