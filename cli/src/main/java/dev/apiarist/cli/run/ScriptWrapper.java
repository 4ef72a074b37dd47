package dev.apiarist.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads {@code sh -c SCRIPT apiarist-NAME ARGUMENTS}, by which a container runs a script
 * of Apiarist. Deployed services have this form, so it must not change.
 */
public final class ScriptWrapper {
  private static final List<String> SHELL = List.of("sh", "-c");
  private static final String PREFIX = "apiarist-";

  /** The index of the name. The script precedes it, and the arguments follow it. */
  private static final int NAME = SHELL.size() + 1;

  private ScriptWrapper() {}

  /** Returns the {@code $0} of a script such as {@code health}. */
  public static String nameOf(String script) {
    return PREFIX + script;
  }

  /**
   * Returns the command that runs a script.
   *
   * @param name a result of {@link #nameOf}
   */
  public static List<String> wrap(String name, String text, List<String> arguments) {
    List<String> command = new ArrayList<>(SHELL);
    command.addAll(List.of(text, name));
    command.addAll(arguments);
    return command;
  }

  /** Returns the text of the script with this name. Words such as {@code CMD} may precede it. */
  public static Optional<String> textIn(List<String> command, String name) {
    int at = command.indexOf(name);
    return at > 0 ? Optional.of(command.get(at - 1)) : Optional.empty();
  }

  /** Returns a command without its wrapper, if it has one. */
  static List<String> unwrap(List<String> command) {
    boolean isWrapped =
        command.size() > NAME
            && command.subList(0, SHELL.size()).equals(SHELL)
            && command.get(NAME).startsWith(PREFIX);
    return isWrapped ? command.subList(NAME + 1, command.size()) : command;
  }
}
