package dev.apiarist.cli.run;

import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.VersionCheck;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Task;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a new version in a temporary service, to which no route and no name of the stack leads.
 *
 * @param page requests the page from the service with this name, and returns why it has failed
 */
public record TemporaryTaskCheck(
    Swarm swarm, Time time, Consumer<String> messages, Function<String, Optional<String>> page)
    implements VersionCheck {
  /** Somebody has stopped the task, which says nothing about the version. */
  private static final class Stopped extends Exception {}

  @Override
  public Optional<String> test(Spec version, String login, Waiter waiter, Consumer<Task> failed) {
    Spec copy = new ServiceCopy(version).serving(swarm.now().plus(waiter.remaining()));
    TemporaryService service = new TemporaryService(swarm, time, copy, messages);
    try (var _ = new ShutdownHook(service::remove)) {
      try {
        service.create(login);
        HealthAnswers health = new HealthAnswers(swarm, time);
        Task task = awaitStart(service, version.name(), health, waiter);
        Optional<String> fault = Optional.empty();
        if (task.isRunning()) {
          waiter.waitFor(version.name(), "its temporary task gets the page");
          fault = page.apply(service.name());
          task = read(service).orElse(task);
        }
        if (task.hasEnded()) {
          fault = Optional.of(health.explain(task, version));
        }
        if (fault.isPresent()) {
          failed.accept(task);
        }
        return fault;
      } catch (Stopped _) {
        return Optional.of(
            "the check has no result, because %s was stopped, perhaps by a drain of its node. Release again"
                .formatted(service.name()));
      } finally {
        service.remove();
      }
    }
  }

  /** Returns the task when it is healthy, or has ended. */
  private static Task awaitStart(
      TemporaryService service, String name, HealthAnswers health, Waiter waiter) throws Stopped {
    while (true) {
      Optional<Task> task = read(service);
      if (task.filter(it -> it.isRunning() || it.hasEnded()).isPresent()) {
        return task.get();
      }
      String obstacle = task.map(it -> health.recentError(it).orElse(it.error())).orElse("");
      waiter.waitFor(
          name,
          "its temporary task " + (obstacle.isEmpty() ? "is starting" : "waits: " + obstacle));
      waiter.pause();
    }
  }

  /** Empty until Swarm has created the task. */
  private static Optional<Task> read(TemporaryService service) throws Stopped {
    Optional<Task> task = service.read().orElseThrow(Stopped::new).tasks().stream().findFirst();
    if (task.filter(it -> !it.isActive() && !it.hasFailed() && !it.isComplete()).isPresent()) {
      throw new Stopped();
    }
    return task;
  }
}
