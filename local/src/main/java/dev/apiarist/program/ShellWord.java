package dev.apiarist.program;

/** Writes text for a POSIX shell. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns one word that the shell reads as exactly this text. */
  public static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
