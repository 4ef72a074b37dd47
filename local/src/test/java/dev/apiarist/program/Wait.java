package dev.apiarist.program;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way in which tests wait for a condition. A limit only ends a test that would never finish: it
 * is so generous that a busy machine does not reach it, and it says nothing about speed.
 */
public final class Wait {
  /** For a test without Docker engines. An exception in the condition fails it. */
  public static final Wait QUICK =
      new Wait(Duration.ofMinutes(3), false, Optional.empty(), () -> "");

  /**
   * For a test with Docker engines or a whole local cloud. A condition counts as false while it
   * throws a runtime exception, because an engine may be starting or electing a leader.
   */
  public static final Wait ENGINES =
      new Wait(Duration.ofMinutes(10), true, Optional.empty(), () -> "");

  private final Duration limit;
  private final boolean isTolerant;
  private final Optional<Duration> interval;
  private final Supplier<String> diagnosis;

  Wait(
      Duration limit, boolean isTolerant, Optional<Duration> interval, Supplier<String> diagnosis) {
    this.limit = limit;
    this.isTolerant = isTolerant;
    this.interval = interval;
    this.diagnosis = diagnosis;
  }

  /** The limit, also for programs, requests and futures that a test waits for. */
  public Duration limit() {
    return limit;
  }

  /** Raises the limit, for what takes longer by its nature. It never lowers it. */
  public Wait atLeast(Duration longer) {
    return longer.compareTo(limit) > 0 ? new Wait(longer, isTolerant, interval, diagnosis) : this;
  }

  /** Sets a fixed pause between the tries. Otherwise {@link Polling} chooses it. */
  public Wait every(Duration pause) {
    return new Wait(limit, isTolerant, Optional.of(pause), diagnosis);
  }

  /** Adds a text to the failure. It is only read after the limit. */
  public Wait explainedBy(Supplier<String> text) {
    return new Wait(limit, isTolerant, interval, text);
  }

  /**
   * Like {@link #until(String, BooleanSupplier)}, where the line in the stack trace says enough.
   */
  public void until(BooleanSupplier condition) {
    until("a condition", condition);
  }

  /**
   * Waits until the condition is true. A failed assertion in it ends the wait.
   *
   * @throws AssertionError after the limit, with the diagnosis and the exception of the last try
   */
  public void until(String what, BooleanSupplier condition) {
    Tolerant tolerant = new Tolerant(condition);
    BooleanSupplier attempt = isTolerant ? tolerant : condition;
    boolean isMet =
        interval.isPresent()
            ? Polling.until(limit, interval.get(), attempt)
            : Polling.until(limit, attempt);
    if (!isMet) {
      String message = "waited %d s for %s\n%s".formatted(limit.toSeconds(), what, diagnose());
      throw new AssertionError(message.strip(), tolerant.failure);
    }
  }

  private String diagnose() {
    try {
      return diagnosis.get();
    } catch (RuntimeException failed) {
      return "no diagnosis: " + failed;
    }
  }

  private static final class Tolerant implements BooleanSupplier {
    private final BooleanSupplier condition;
    private @Nullable RuntimeException failure;

    Tolerant(BooleanSupplier condition) {
      this.condition = condition;
    }

    @Override
    public boolean getAsBoolean() {
      failure = null;
      try {
        return condition.getAsBoolean();
      } catch (RuntimeException failed) {
        failure = failed;
        return false;
      }
    }
  }
}
