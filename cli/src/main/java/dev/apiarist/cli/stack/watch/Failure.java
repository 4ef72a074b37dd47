package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why a part of a release does not work.
 *
 * @param subject the name of a service, or the check
 * @param task the task whose log may show the cause
 */
public record Failure(String subject, String reason, Optional<Task> task) {
  public Failure(String subject, String reason) {
    this(subject, reason, Optional.empty());
  }

  /** Returns a summary, and a line for each failure. */
  public static String list(String summary, List<Failure> failures) {
    return summary + failures.stream().map(it -> "\n  " + it.text()).collect(Collectors.joining());
  }

  /** Returns the end of a command that has found these faults before its first write. */
  public static CommandException refusal(List<Failure> failures) {
    return new CommandException(
        failures.stream()
            .map(Failure::text)
            .distinct()
            .collect(Collectors.joining("\n  ", "", "\n  No service has changed")));
  }

  public static String subjects(List<Failure> failures) {
    return failures.stream().map(Failure::subject).distinct().collect(Collectors.joining(", "));
  }

  public String text() {
    return subject + ": " + reason;
  }
}
