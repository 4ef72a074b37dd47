package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Task;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Prints what tasks have logged, without secrets. Several threads may use it. */
final class TaskOutput {
  private final Terminal out;
  private final UnaryOperator<String> redaction;
  private final Set<String> tasksWithLines = new HashSet<>();
  private String lastTask = "";

  TaskOutput(Terminal out, UnaryOperator<String> redaction) {
    this.out = out;
    this.redaction = redaction;
  }

  /** Prints whole lines. It names the service first, unless the last lines were of this task. */
  synchronized void print(String service, Task task, String lines) {
    if (lines.isEmpty()) {
      return;
    }
    if (!lastTask.equals(task.id())) {
      out.line(service + " has logged:");
    }
    lastTask = task.id();
    tasksWithLines.add(task.id());
    redaction.apply(lines).lines().forEach(it -> out.quote("| " + Excerpt.printable(it)));
  }

  /**
   * Says if a log is empty or incomplete.
   *
   * @param error why lines may be missing
   */
  synchronized void end(String service, Task task, Optional<String> error) {
    if (error.isPresent()) {
      String reason = Excerpt.printable(redaction.apply(error.get()));
      out.line("warning: the log of " + service + " may be incomplete: " + reason);
    } else if (!tasksWithLines.contains(task.id())) {
      out.line(service + " has logged nothing");
    }
  }
}
