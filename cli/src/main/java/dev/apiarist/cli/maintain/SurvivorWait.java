package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.controller.recovery.SurvivorOrder;
import dev.apiarist.controller.recovery.SurvivorOrder.Answer;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.LeaseStore;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Keeps an order in force until the controller has carried it out, and shows its progress. */
record SurvivorWait(LeaseStore leases, InstantSource clock, Runnable pause, PrintStream out) {
  /** The lease of a controller that was killed lasts for over two minutes. */
  private static final Duration FIRST_ANSWER = Duration.ofMinutes(4);

  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /**
   * Returns when the order is done.
   *
   * @throws CommandException when it is refused, or takes too long
   */
  void run(SurvivorOrder order) {
    out.println("waiting for the controller, which runs once a minute");
    Instant start = clock.instant();
    Optional<Answer> shown = Optional.empty();
    while (shown.filter(Answer::isFinal).isEmpty()) {
      requireTime(Duration.between(start, clock.instant()), shown);
      ControllerMemory memory = new ControllerMemory(leases, clock.instant());
      order.renew(memory);
      pause.run();
      Optional<Answer> answer = order.answer(memory);
      if (!answer.equals(shown)) {
        answer.ifPresent(this::show);
        shown = answer;
      }
    }
  }

  private static void requireTime(Duration waited, Optional<Answer> last) {
    if (last.isEmpty() && waited.compareTo(FIRST_ANSWER) > 0) {
      throw new CommandException(
          "the controller does not run, or is older than this command. See docs/runbook.md#most-managers-are-lost");
    }
    if (waited.compareTo(TIMEOUT) > 0) {
      throw new CommandException("the swarm was not recovered within 15 minutes: try again");
    }
  }

  private void show(Answer answer) {
    if (answer.outcome() == Outcome.REFUSED) {
      throw new CommandException(answer.text());
    }
    out.println(answer.text());
  }
}
