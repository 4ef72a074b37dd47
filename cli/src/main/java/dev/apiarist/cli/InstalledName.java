package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Prints advice with the command {@code apiarist} in a folder that has no {@code ./apiarist}. Much
 * of that advice comes from the functions, which cannot know how the command is installed.
 */
final class InstalledName extends PrintStream {
  private static final Pattern IN_ADVICE = Pattern.compile("(?<![\\w./])\\./(?=apiarist )");

  /** What these print is data, or comes from the user's programs. */
  private static final Set<String> VERBATIM =
      Set.of("exec", "run", "logs", "snapshot", "completion", "--json", "json", "--format=json");

  InstalledName(OutputStream out) {
    super(out, true, UTF_8);
  }

  /** The launcher sets the variable. */
  static boolean isWanted(Map<String, String> shell, List<String> arguments) {
    return shell.containsKey("APIARIST_ON_PATH") && Collections.disjoint(VERBATIM, arguments);
  }

  static void use(CommandLine commands) {
    System.setOut(new InstalledName(System.out));
    System.setErr(new InstalledName(System.err));
    commands.setOut(writer(System.out)).setErr(writer(System.err));
  }

  @Override
  public void print(@Nullable String text) {
    super.print(shorten(String.valueOf(text)));
  }

  private static PrintWriter writer(PrintStream out) {
    return new PrintWriter(out, true, UTF_8) {
      @Override
      public void write(String text) {
        super.write(shorten(text));
      }
    };
  }

  private static String shorten(String text) {
    return IN_ADVICE.matcher(text).replaceAll("");
  }
}
