package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.LineSplitter;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.TaskLog;
import dev.apiarist.cluster.Task;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Prints the logs of migrations while they run. */
final class MigrationLogs implements AutoCloseable {
  /** The release waits for the last reading. */
  private static final TaskLog.Limits LIMITS = new TaskLog.Limits(Duration.ofSeconds(10), 1);

  private final Swarm swarm;
  private final TaskOutput output;
  private final Map<String, OpenLog> open = new HashMap<>();
  private final Set<String> finished = new HashSet<>();

  MigrationLogs(Swarm swarm, TaskOutput output) {
    this.swarm = swarm;
    this.output = output;
  }

  /** Follows the logs of its running tasks, and prints the rest for those that have ended. */
  void update(LiveService migration) {
    for (Task task : migration.currentTasks().filter(it -> !isFinished(it)).toList()) {
      if (task.state() == Task.State.RUNNING) {
        logOf(migration, task).log.follow(task.id());
      } else if (task.hasEnded() && task.container().isPresent()) {
        finish(migration, task);
      }
    }
  }

  /** Whether the log of a task has been printed to its end. */
  boolean isFinished(Task task) {
    return finished.contains(task.id());
  }

  private void finish(LiveService migration, Task task) {
    Optional<String> error;
    try (OpenLog it = logOf(migration, task)) {
      error = it.log.finish(task.id());
    }
    open.remove(task.id());
    finished.add(task.id());
    output.end(migration.name(), task, error);
  }

  private OpenLog logOf(LiveService migration, Task task) {
    return open.computeIfAbsent(
        task.id(), _ -> new OpenLog(swarm, text -> output.print(migration.name(), task, text)));
  }

  @Override
  public void close() {
    open.values().forEach(OpenLog::close);
    open.clear();
  }

  /** The log of one task. A signal stops its reading too. */
  private static final class OpenLog implements AutoCloseable {
    private final Lines out;
    private final Lines err;
    private final TaskLog log;
    private final ShutdownHook hook;

    OpenLog(Swarm swarm, Consumer<String> lines) {
      out = new Lines(lines);
      err = new Lines(lines);
      log =
          swarm.openLog(
              LIMITS, new PrintStream(out, false, UTF_8), new PrintStream(err, false, UTF_8));
      hook = new ShutdownHook(log::close);
    }

    @Override
    public void close() {
      log.close();
      hook.close();
      out.close();
      err.close();
    }
  }

  /** Passes whole lines on until it is closed. A part of a line could have a part of a secret. */
  private static final class Lines extends LineSplitter {
    private final Consumer<String> target;
    private boolean isClosed;

    Lines(Consumer<String> target) {
      this.target = target;
    }

    @Override
    public synchronized void close() {
      endLine();
      isClosed = true;
    }

    @Override
    protected void accept(byte[] line) {
      if (!isClosed) {
        target.accept(new String(line, UTF_8));
      }
    }
  }
}
