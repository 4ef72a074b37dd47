package dev.apiarist.cli.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;

/** Asks the operator before a step that cannot be undone. */
public record Prompt(BufferedReader in, PrintStream out) {
  public static Prompt standard() {
    return new Prompt(
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())), System.out);
  }

  public void requireName(String cluster, String purpose) {
    if (!ask("Type the cluster's name to " + purpose + ": ").equals(cluster)) {
      throw new CommandException("this is not the cluster's name: nothing was changed");
    }
  }

  public void requireYes(String question) {
    if (!ask(question + " [y/N] ").matches("(?i)y|yes")) {
      throw new CommandException("nothing was changed");
    }
  }

  /** Returns only if the user agrees at a terminal. The command needs the flag {@code --yes}. */
  public void confirm(String question, boolean hasTerminal) {
    if (!hasTerminal) {
      throw new CommandException(
          "nothing was changed, because there is no terminal to ask: %s\n  To agree, add --yes"
              .formatted(question));
    }
    requireYes(question);
  }

  private String ask(String question) {
    out.print(question);
    out.flush();
    try {
      String line = in.readLine();
      return line == null ? "" : line.strip();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
