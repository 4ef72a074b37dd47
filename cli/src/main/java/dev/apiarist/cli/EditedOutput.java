package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Edits each text that a command prints. */
final class EditedOutput extends PrintStream {
  private final UnaryOperator<String> edit;

  EditedOutput(OutputStream out, UnaryOperator<String> edit) {
    super(out, true, UTF_8);
    this.edit = edit;
  }

  /** Replaces standard output and standard error. */
  static void use(CommandLine commands, UnaryOperator<String> edit) {
    EditedOutput out = new EditedOutput(System.out, edit);
    EditedOutput err = new EditedOutput(System.err, edit);
    System.setOut(out);
    System.setErr(err);
    commands.setOut(out.writer()).setErr(err.writer());
  }

  @Override
  public void print(@Nullable String text) {
    super.print(edit.apply(String.valueOf(text)));
  }

  /** Formats first, so that the edit sees a command together with its arguments. */
  @Override
  @SuppressWarnings("AnnotateFormatMethod") // Callers see only PrintStream.
  public PrintStream format(String format, @Nullable Object... arguments) {
    print(String.format(format, arguments));
    return this;
  }

  private PrintWriter writer() {
    return new PrintWriter(this, true, UTF_8) {
      @Override
      public void write(String text) {
        super.write(edit.apply(text));
      }
    };
  }
}
