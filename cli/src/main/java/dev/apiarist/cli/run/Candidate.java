package dev.apiarist.cli.run;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.Page;
import dev.apiarist.cli.stack.watch.TaskTexts;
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
public record Candidate(
    Swarm swarm, Time time, Consumer<String> messages, Function<String, Optional<String>> page)
    implements Page.Candidate {
  @Override
  public Optional<String> test(Spec version, String login, Waiter waiter, Consumer<Task> failed) {
    Spec copy = new ServiceCopy(version).serving(swarm.now().plus(waiter.remaining()));
    TemporaryService service = new TemporaryService(swarm, time, copy, messages);
    try (var _ = new ShutdownHook(service::remove)) {
      try {
        service.create(login);
        Task task = awaitStart(service, version.name(), waiter);
        Optional<String> fault = Optional.empty();
        if (task.isRunning()) {
          waiter.waitFor(version.name(), "its temporary task gets the page");
          fault = page.apply(service.name());
          task = read(service).orElse(task);
        }
        if (task.hasEnded()) {
          fault = Optional.of(TaskTexts.failure(task) + TaskTexts.advice(task, version));
        }
        if (fault.isPresent()) {
          failed.accept(task);
        }
        return fault;
      } finally {
        service.remove();
      }
    }
  }

  /** Returns the task when it is healthy, or has ended. */
  private static Task awaitStart(TemporaryService service, String name, Waiter waiter) {
    while (true) {
      Optional<Task> task = read(service);
      if (task.filter(it -> it.isRunning() || it.hasEnded()).isPresent()) {
        return task.get();
      }
      String obstacle = task.map(Task::error).orElse("");
      waiter.waitFor(
          name,
          "its temporary task " + (obstacle.isEmpty() ? "is starting" : "waits: " + obstacle));
      waiter.pause();
    }
  }

  /**
   * Empty until Swarm has created the task.
   *
   * @throws CommandException if the task has been stopped, which says nothing about the version
   */
  private static Optional<Task> read(TemporaryService service) {
    Optional<Task> task =
        service.read().orElseThrow(() -> stopped(service)).tasks().stream().findFirst();
    if (task.filter(it -> !it.isActive() && !it.hasFailed() && !it.isComplete()).isPresent()) {
      throw stopped(service);
    }
    return task;
  }

  private static CommandException stopped(TemporaryService service) {
    return new CommandException(
        "the check has no result, because %s was stopped, perhaps by a drain of its node"
            .formatted(service.name()));
  }
}
