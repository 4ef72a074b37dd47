package dev.apiarist.cluster.load;

import java.util.OptionalDouble;

/**
 * The responses to the requests of a service.
 *
 * @param seconds for how long they were counted
 * @param errors how many had a status 5xx
 */
public record Responses(long seconds, long count, long errors) {
  public static final Responses NOT_COUNTED = new Responses(0, 0, 0);

  /** Adds the responses of another time. */
  public Responses plusLater(Responses later) {
    return new Responses(seconds + later.seconds, count + later.count, errors + later.errors);
  }

  /** Adds the responses of another router in the same time. */
  public Responses plusConcurrent(Responses other) {
    return new Responses(
        Math.max(seconds, other.seconds), count + other.count, errors + other.errors);
  }

  /** Empty without requests. */
  public OptionalDouble errorPercent() {
    return count == 0 ? OptionalDouble.empty() : OptionalDouble.of(100.0 * errors / count);
  }

  public boolean hasErrorsOfAtLeast(double percent) {
    return errorPercent().stream().anyMatch(it -> it >= percent);
  }
}
