package dev.apiarist.cli.access;

import dev.apiarist.aws.AwsClients;
import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;

/**
 * Prints progress, with adapted {@link Advice}. Every line starts with the seconds since the start.
 */
public final class Terminal {
  private final PrintStream out;
  private final InstantSource clock;
  private final Instant started;

  public Terminal(PrintStream out, InstantSource clock) {
    this.out = out;
    this.clock = clock;
    this.started = clock.instant();
  }

  /** Prints a heading. */
  public void heading(String text) {
    out.println();
    out.println(stamp() + "== " + Advice.adapt(text));
  }

  /** Prints what is being done, or an intermediate state. */
  public void line(String text) {
    quote(Advice.adapt(text));
  }

  /** Prints a line of the user's, such as one of a log, as it is. */
  public void quote(String text) {
    out.println(stamp() + "   " + text);
  }

  /** Prints an expected state that has been reached. */
  public void success(String text) {
    out.println(stamp() + " ✔ " + Advice.adapt(text));
  }

  /** Prints text without a time, such as a table. */
  public void plain(String text) {
    out.println(Advice.adapt(text));
  }

  /** Time since the start. */
  public Duration elapsed() {
    return Duration.between(started, clock.instant());
  }

  /** Waits between two looks at the controller's progress. */
  public static void pause() {
    AwsClients.sleep(Duration.ofSeconds(5));
  }

  private String stamp() {
    return String.format(Locale.ROOT, "%4d s ", elapsed().toSeconds());
  }

  /** Whether both standard input and standard output are a terminal. */
  public static boolean isAttached() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
