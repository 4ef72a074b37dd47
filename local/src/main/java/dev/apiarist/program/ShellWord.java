package dev.apiarist.program;

/** Writes text for a POSIX shell. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns one word that the shell reads as exactly this text. */
  public static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** Like {@link #quote}, but leaves a plain word as it is, for commands that people read. */
  public static String quoteIfNeeded(String text) {
    return text.matches("[\\w@:=./-]+") ? text : quote(text);
  }
}
