package dev.apiarist.cli.run;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Follows one command from the creation of its service to the removal. It returns only an exit
 * status that it has seen, and otherwise throws a {@link CommandException}.
 */
final class Run {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final TemporaryService service;
  private final String login;
  private final Time time;
  private final Consumer<String> messages;
  private final Set<String> seenTasks = new HashSet<>();
  private final Set<String> shownObstacles = new HashSet<>();

  /** The registry login may be empty. */
  Run(TemporaryService service, String login, Time time, Consumer<String> messages) {
    this.service = service;
    this.login = login;
    this.time = time;
    this.messages = messages;
  }

  /** Returns the exit status of the task's own program. */
  int withLog(TaskLog log) {
    try {
      service.create(login);
      Task task = await(Task::hasEnded, it -> log.follow(it.id()));
      if (task.isComplete() || TaskError.exitStatus(task.error()).isPresent()) {
        log.finish(task.id()).ifPresent(this::keepLog);
      }
      return exitStatus(task);
    } finally {
      service.remove();
    }
  }

  /**
   * Returns how the task's own program has ended.
   *
   * @param log is read only if the exit status is not 0
   */
  ShortTask.Result withResult(Function<Task, String> log) {
    try {
      service.create(login);
      Task task = await(Task::hasEnded, _ -> {});
      int status = exitStatus(task);
      return new ShortTask.Result(status, status == 0 ? "" : log.apply(task));
    } finally {
      service.remove();
    }
  }

  /** Returns the exit status of a session in a task that only waits. */
  int withSession(ToIntFunction<Task> session) {
    try {
      service.create(login);
      Task task = await(it -> it.isRunning() || it.hasEnded(), _ -> {});
      int status = task.hasEnded() ? exitStatus(task) : enter(task, session);
      if (task.hasEnded() || status != 0) {
        checkTime();
      }
      if (task.hasEnded()) {
        throw new CommandException(
            "the task has ended with status %d before the command began. With -i, its image needs the program sleep"
                .formatted(status));
      }
      return status;
    } finally {
      service.remove();
    }
  }

  /** The time limit also breaks a session, and is the better explanation. */
  private int enter(Task task, ToIntFunction<Task> session) {
    try {
      return session.applyAsInt(task);
    } catch (CommandException broken) {
      checkTime();
      throw broken;
    }
  }

  private void keepLog(String why) {
    messages.accept("the command has ended, but its output may be incomplete: " + why);
    service.keep();
  }

  private Task await(Predicate<Task> isAwaited, Consumer<Task> whileRunning) {
    while (true) {
      Optional<Task> task = readTask();
      if (task.filter(isAwaited).isPresent()) {
        return task.get();
      }
      checkTime();
      task.ifPresent(this::checkProgress);
      task.filter(Task::isRunning).ifPresent(whileRunning);
      time.pause(INTERVAL);
    }
  }

  /** Empty until Swarm has created it. */
  private Optional<Task> readTask() {
    Optional<LiveService> live = service.read();
    List<Task> tasks = live.map(LiveService::tasks).orElse(List.of());
    tasks.forEach(it -> seenTasks.add(it.id()));
    if (seenTasks.size() > 1) {
      throw unknown(
          "somebody has changed " + service.name() + ", so the command may have run twice");
    }
    // A program that is stopped may still exit with status 0.
    if (live.filter(it -> it.neededTasks() > 0).isEmpty()
        || tasks.size() < seenTasks.size()
        || tasks.stream().anyMatch(it -> it.desiredState() == Task.State.REMOVE)) {
      checkTime();
      throw unknown("somebody has removed the task of " + service.name());
    }
    return tasks.stream().findFirst();
  }

  private void checkTime() {
    if (service.isExpired()) {
      throw new CommandException(
          "the time limit is reached, so the task is stopped. To allow more time, use --timeout");
    }
  }

  private void checkProgress(Task task) {
    if (!task.isActive()) {
      throw stopped();
    }
    if (!task.error().isEmpty() && shownObstacles.add(task.error())) {
      messages.accept("the task is waiting: " + task.describeError());
    }
  }

  private int exitStatus(Task ended) {
    if (ended.isComplete()) {
      return 0;
    }
    if (!ended.hasFailed()) {
      throw stopped();
    }
    OptionalInt exit = TaskError.exitStatus(ended.error());
    if (exit.isPresent()) {
      return Math.clamp(exit.getAsInt(), 1, 255);
    }
    throw new CommandException("the task has failed: " + ended.error() + advice(ended));
  }

  private String advice(Task failed) {
    if (!failed.failedBy(TaskError.PULL_REFUSED)) {
      return "";
    }
    return login.isEmpty()
        ? "\n  Swarm does not show the service's registry login. For a private image, use docker login and --with-registry-auth"
        : "\n  Your registry login may have expired. Use docker login again";
  }

  private static CommandException stopped() {
    return unknown("Swarm has stopped the task, usually because its node is drained or Down");
  }

  private static CommandException unknown(String why) {
    return new CommandException(
        why + "\n  The result is unknown. Check what the command has done before you repeat it");
  }
}
