package dev.apiarist.program;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for programs on this machine. */
public final class Polling {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private Polling() {}

  /** Waits until the condition is true, and returns whether that happened within the limit. */
  public static boolean until(Duration limit, BooleanSupplier condition) {
    return until(limit, INTERVAL, condition);
  }

  /** Like {@link #until(Duration, BooleanSupplier)}, with another pause between the tries. */
  public static boolean until(Duration limit, Duration interval, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() >= deadline) {
        return false;
      }
      pause(interval);
    }
    return true;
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
