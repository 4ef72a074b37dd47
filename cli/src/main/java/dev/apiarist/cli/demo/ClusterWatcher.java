package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.program.Polling;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits until the cluster reaches a state, and prints the current state meanwhile. */
public record ClusterWatcher(Terminal terminal, InstantSource clock) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration PRINT_INTERVAL = Duration.ofSeconds(10);

  /**
   * The state of the cluster at one time.
   *
   * @param expected whether it is the expected state
   * @param state the state in words
   */
  public record Observation(boolean expected, String state) {
    /** Creates an observation. */
    public static Observation of(boolean expected, String state) {
      return new Observation(expected, state);
    }
  }

  /**
   * Waits for an expected state. Also waits while no manager answers.
   *
   * @return how long it took
   * @throws CommandException after {@code limit}, with the last state
   */
  public Duration until(String what, Duration limit, Supplier<Observation> observe) {
    Instant start = clock.instant();
    Instant lastPrinted = start;
    String lastState = "";
    while (true) {
      Observation observation = observeOrRetry(observe);
      Instant now = clock.instant();
      if (observation.expected()) {
        terminal.success(what + ": " + observation.state());
        return Duration.between(start, now);
      }
      if (Duration.between(start, now).compareTo(limit) > 0) {
        throw new CommandException(
            "timed out after %d s: %s; last state: %s"
                .formatted(limit.toSeconds(), what, observation.state()));
      }
      if (!observation.state().equals(lastState)
          || Duration.between(lastPrinted, now).compareTo(PRINT_INTERVAL) > 0) {
        terminal.line("… " + observation.state());
        lastPrinted = now;
        lastState = observation.state();
      }
      Polling.pause(POLL_INTERVAL);
    }
  }

  private static Observation observeOrRetry(Supplier<Observation> observe) {
    try {
      return observe.get();
    } catch (DependencyException unreachable) {
      String reason = Optional.ofNullable(unreachable.getMessage()).orElse("no manager answers");
      return Observation.of(false, reason);
    }
  }
}
