package dev.apiarist.cli.run;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a wrong answer of a task's health page from a slow start, by what health.sh logs. */
final class HealthAnswers {
  private static final Pattern LINE =
      Pattern.compile("apiarist: the health check of (\\S+) for \\S+ got (.*)");

  /** The status begins with its three digits. */
  private record Answer(String page, String status) {
    String text() {
      return "its health page %s answers %s".formatted(page, status);
    }
  }

  /** A log takes seconds to read, and most tasks are healthy sooner. */
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final Swarm swarm;
  private final Time time;
  private Instant readAt;
  private Optional<Answer> error = Optional.empty();

  HealthAnswers(Swarm swarm, Time time) {
    this.swarm = swarm;
    this.time = time;
    readAt = time.instant();
  }

  /** Describes the last failed check of a starting task. It reads the log only now and then. */
  Optional<String> recentError(Task task) {
    boolean isDue = task.state() == Task.State.STARTING && isOld();
    return (isDue ? lastError(task) : error).map(Answer::text);
  }

  private boolean isOld() {
    return time.instant().isAfter(readAt.plus(INTERVAL));
  }

  /** Says why a task has ended. Waiting longer cures no 4xx, so that answer replaces the advice. */
  String explain(Task ended, Spec version) {
    Optional<Answer> answer = lastError(ended);
    boolean isRefused = answer.filter(it -> it.status().startsWith("4")).isPresent();
    return TaskTexts.failure(ended)
        + answer.map(it -> ", and " + it.text()).orElse("")
        + (isRefused ? "" : TaskTexts.advice(ended, version));
  }

  /** Returns the last failed check, if the page has answered it. */
  private Optional<Answer> lastError(Task task) {
    error =
        LINE.matcher(swarm.log(task))
            .results()
            .reduce((_, later) -> later)
            .filter(it -> it.group(2).matches("\\d{3}.*"))
            .map(it -> new Answer(it.group(1), it.group(2)));
    readAt = time.instant();
    return error;
  }
}
