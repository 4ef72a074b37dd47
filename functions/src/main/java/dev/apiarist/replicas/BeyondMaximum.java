package dev.apiarist.replicas;

import java.time.Duration;
import java.time.Instant;

/**
 * A service's load asks for more replicas than {@code scaleMax} allows.
 *
 * @param replicas how many it asks for. Overloaded tasks hide demand, so it may need even more
 * @param isOverloaded whether its tasks lack CPU or memory meanwhile
 */
public record BeyondMaximum(Instant since, int replicas, boolean isOverloaded) {
  public static final Duration PROBLEM_AFTER = Duration.ofMinutes(10);

  public boolean isProblem(Instant now) {
    return !now.isBefore(since.plus(PROBLEM_AFTER));
  }
}
