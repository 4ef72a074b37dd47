package dev.apiarist.program;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats an action that is safe to repeat, with the same pause between its attempts. */
public record Retry(int attempts, Duration backoff, Consumer<Duration> pause) {
  /** Returns the first result that is good, or else the last one. */
  public <T> T until(Predicate<T> isGood, Supplier<T> action) {
    return run(isGood, _ -> false, action);
  }

  /** Returns the first result. Throws a failure that is not temporary, or else the last one. */
  public <T> T despite(Predicate<RuntimeException> isTemporary, Supplier<T> action) {
    return run(_ -> true, isTemporary, action);
  }

  private <T> T run(
      Predicate<T> isGood, Predicate<RuntimeException> isTemporary, Supplier<T> action) {
    for (int attempt = 1; attempt < attempts; attempt++) {
      try {
        T result = action.get();
        if (isGood.test(result)) {
          return result;
        }
      } catch (RuntimeException failed) {
        if (!isTemporary.test(failed)) {
          throw failed;
        }
      }
      pause.accept(backoff);
    }
    return action.get();
  }
}
