package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.StackState;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tolerates the failures of a service while any other one starts. Few stack files say that a proxy
 * exits without its upstream.
 *
 * <p>That is a guess, and a wrong guess delays a rollback. So it has a time limit, and it allows
 * only the attempts that Swarm makes by itself.
 */
final class JointStart {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final Waiter waiter;

  /**
   * The part of the timeout in which nothing is tolerated, because a timeout rolls nothing back.
   */
  private final Duration reserve;

  private final Set<WatchedService> started = new HashSet<>();

  /** The tasks that existed when the last service finished its start. They may have lacked it. */
  private final Set<String> earlyTasks = new HashSet<>();

  private List<WatchedService> starting = List.of();

  JointStart(Waiter waiter) {
    this.waiter = waiter;
    Duration timeout = waiter.remaining();
    reserve = Collections.max(List.of(timeout.minus(LIMIT), timeout.dividedBy(4)));
  }

  /** Notes which services are starting. Each look begins with this. */
  void observe(Collection<WatchedService> services, StackState state) {
    List<WatchedService> before = starting;
    starting = services.stream().filter(it -> it.isNewVersionStarting(state)).toList();
    if (started.addAll(before.stream().filter(it -> !starting.contains(it)).toList())) {
      services.forEach(it -> it.in(state).tasks().forEach(task -> earlyTasks.add(task.id())));
      // Swarm lists only the last five tasks of a replica.
      services.forEach(it -> earlyTasks.addAll(it.failedTasks()));
    }
  }

  /**
   * Lets the present tasks of a service fail if another one is starting, and names that service.
   */
  Optional<String> tolerate(WatchedService client, StackState state) {
    if (client.isAbandoned(state)
        || client.spreadsFailure(state)
        || (isOver() && !client.hasWorkingTask(state))) {
      client.countToleratedTasks();
      return Optional.empty();
    }
    if (isOver()) {
      return Optional.empty();
    }
    Optional<String> other =
        starting.stream()
            .filter(it -> client.mayNeed(it) && mayServeSoon(it, state))
            .map(it -> it.spec().name())
            .findFirst();
    other.ifPresent(_ -> client.tolerateTasks(state));
    return other;
  }

  private boolean isOver() {
    return waiter.remaining().compareTo(reserve) <= 0;
  }

  /** So a chain of services starts link by link, but two that crash do not cover for each other. */
  private boolean mayServeSoon(WatchedService service, StackState state) {
    return earlyTasks.containsAll(service.failedTasks())
        && !service.isAbandoned(state)
        && !service.in(state).hasNoNode();
  }
}
