package dev.apiarist.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the commands that Apiarist's own messages advise, so that users can paste them. Much of
 * that advice comes from the functions, which cannot know how the CLI was called.
 *
 * <p>Data and a user's text, such as a log line, never pass through here.
 */
public final class Advice {
  private static volatile UnaryOperator<String> edit = UnaryOperator.identity();

  private Advice() {}

  /** Sets the adaptation for the command that this process runs. */
  public static void adaptWith(UnaryOperator<String> adaptation) {
    edit = adaptation;
  }

  public static String adapt(String message) {
    return edit.apply(message);
  }

  /** Returns standard output for messages. */
  public static PrintStream out() {
    return new Messages(System.out);
  }

  /** Returns standard error for messages. */
  public static PrintStream err() {
    return new Messages(System.err);
  }

  /** The same for picocli. */
  public static PrintWriter errWriter() {
    return new PrintWriter(System.err, true, UTF_8) {
      @Override
      public void write(String message) {
        super.write(adapt(message));
      }
    };
  }

  private static final class Messages extends PrintStream {
    Messages(PrintStream target) {
      super(target, true, UTF_8);
    }

    @Override
    public void print(@Nullable String message) {
      super.print(adapt(String.valueOf(message)));
    }

    /** Formats first, so that a command is adapted together with its arguments. */
    @Override
    @SuppressWarnings("AnnotateFormatMethod") // Callers see only PrintStream.
    public PrintStream format(String format, @Nullable Object... arguments) {
      print(String.format(format, arguments));
      return this;
    }
  }
}
