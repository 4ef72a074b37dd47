package dev.apiarist.cli.access;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.Excerpt;
import org.jspecify.annotations.Nullable;

/** A command failed. The message says what is wrong and what to do. It is for a terminal. */
public class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CommandException(String message) {
    this(message, null);
  }

  public CommandException(String message, @Nullable Throwable cause) {
    super(message.lines().map(Excerpt::printable).collect(joining("\n")), cause);
  }

  /** Fails with the message unless the condition holds. */
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new CommandException(message);
    }
  }
}
