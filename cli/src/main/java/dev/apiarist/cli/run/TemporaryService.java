package dev.apiarist.cli.run;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.Waiter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The service of one command. It is written only once, because any other write could repeat the
 * command. A shutdown hook may remove it at any time.
 */
final class TemporaryService {
  /** Long enough for the replacement of a manager. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(10);

  /** Longer than a manager works on a request. */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  private enum State {
    NEW,
    UNCONFIRMED,
    CREATED,
    CLOSED
  }

  private final Swarm swarm;
  private final Time time;
  private final Spec spec;
  private final Consumer<String> messages;
  private volatile State state = State.NEW;

  TemporaryService(Swarm swarm, Time time, Spec spec, Consumer<String> messages) {
    this.swarm = swarm;
    this.time = time;
    this.spec = spec;
    this.messages = messages;
  }

  String name() {
    return spec.name();
  }

  Instant until() {
    return spec.service().runUntil().orElseThrow();
  }

  boolean isExpired() {
    return !swarm.now().isBefore(until());
  }

  void create(String login) {
    send(login);
    Waiter waiter = new Waiter(time, WRITE_TIMEOUT, messages);
    while (state == State.UNCONFIRMED && read().isEmpty()) {
      waiter.waitFor(name(), "Swarm has not created it");
      waiter.pause();
    }
    confirm();
  }

  private synchronized void send(String login) {
    if (state != State.NEW) {
      throw new CommandException("interrupted before the command has started");
    }
    try {
      swarm.write(Optional.empty(), spec, login).forEach(messages);
      state = State.CREATED;
    } catch (SwarmException failed) {
      if (!failed.isInDoubt()) {
        throw failed;
      }
      state = State.UNCONFIRMED;
      messages.accept("the manager: " + failed.reason());
    }
  }

  private synchronized void confirm() {
    if (state == State.UNCONFIRMED) {
      state = State.CREATED;
    }
  }

  /** Returns it with its tasks. If the manager stays unreachable, the service is kept. */
  Optional<LiveService> read() {
    try {
      return new Waiter(time, READ_TIMEOUT, messages).read(() -> swarm.findWithTasks(name()));
    } catch (CommandException unreachable) {
      keep();
      throw new CommandException(
          "the manager does not answer, so the result is unknown. The command may still run",
          unreachable);
    }
  }

  /** Leaves it in the swarm, and says how to go on. */
  synchronized void keep() {
    state = State.CLOSED;
    messages.accept(
        """
        the service %1$s may still exist. If the swarm has Apiarist's controller, that removes it at %2$s
          Its result:   docker service ps --no-trunc %1$s
          Its output:   docker service logs --raw %1$s
          To remove it: docker service rm %1$s\
        """
            .formatted(name(), until()));
  }

  /** Does nothing if it was kept. A failure is only reported, because it changes no result. */
  synchronized void remove() {
    try {
      if (state == State.CREATED || state == State.UNCONFIRMED) {
        boolean wasFound = new Waiter(time, WRITE_TIMEOUT, messages).read(this::removeIfPresent);
        if (!wasFound && state == State.UNCONFIRMED) {
          keep();
        }
      }
      state = State.CLOSED;
    } catch (CommandException unreachable) {
      keep();
    }
  }

  private boolean removeIfPresent() {
    Optional<LiveService> live = swarm.find(name());
    live.ifPresent(swarm::remove);
    return live.isPresent();
  }
}
