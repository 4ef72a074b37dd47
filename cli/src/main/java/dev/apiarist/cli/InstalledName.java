package dev.apiarist.cli;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Prints advice with the command {@code apiarist} in a folder that has no {@code ./apiarist}. Much
 * of that advice comes from the functions, which cannot know how the command is installed.
 */
final class InstalledName {
  private static final Pattern IN_ADVICE = Pattern.compile("(?<![\\w./])\\./(?=apiarist )");

  /** What these print is data, or comes from the user's programs. */
  private static final Set<String> VERBATIM =
      Set.of("exec", "run", "logs", "snapshot", "completion", "--json", "json", "--format=json");

  private InstalledName() {}

  /** The launcher sets the variable. */
  static boolean isWanted(Map<String, String> shell, List<String> arguments) {
    return shell.containsKey("APIARIST_ON_PATH") && printsAdvice(arguments);
  }

  /** Whether the command's output is text for people, which may be edited. */
  static boolean printsAdvice(List<String> arguments) {
    return Collections.disjoint(VERBATIM, arguments);
  }

  static String shorten(String text) {
    return IN_ADVICE.matcher(text).replaceAll("");
  }
}
