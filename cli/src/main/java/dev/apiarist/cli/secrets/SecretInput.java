package dev.apiarist.cli.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Objects;

/** Reads a secret's value from the user, and never shows it. */
final class SecretInput {
  /**
   * The limit of a standard parameter. An advanced one costs money, and cannot become standard
   * again
   * (https://docs.aws.amazon.com/systems-manager/latest/userguide/parameter-store-advanced-parameters.html).
   */
  private static final int MAX_BYTES = 4096;

  private SecretInput() {}

  static String read(String name) {
    try {
      if (Terminal.isAttached()) {
        return ask(Objects.requireNonNull(System.console()), name);
      }
      if (isInputTerminal()) {
        throw new CommandException(
            "the terminal would show the value, because the output is redirected. Remove the redirection, or pass the value as standard input");
      }
      return read(System.in);
    } catch (IOException failed) {
      throw new CommandException("cannot read the value: " + failed.getMessage(), failed);
    }
  }

  /** The second question also catches a pasted text of several lines, which would be cut off. */
  private static String ask(Console console, String name) {
    char[] value = console.readPassword("The value of %s: ", name);
    if (value == null || value.length == 0) {
      throw empty();
    }
    if (!Arrays.equals(value, console.readPassword("The same again: "))) {
      throw new CommandException(
          "the two values differ, so nothing was stored. Pass a value with several lines as standard input");
    }
    return checked(new String(value));
  }

  /** Java has no console as soon as the output is redirected. */
  private static boolean isInputTerminal() throws IOException {
    ProcessBuilder test = new ProcessBuilder("sh", "-c", "test -t 0");
    return test.redirectInput(ProcessBuilder.Redirect.INHERIT).start().onExit().join().exitValue()
        == 0;
  }

  /** A single line loses the line end that {@code echo} adds. A key in PEM keeps all of its. */
  static String read(InputStream input) throws IOException {
    int longest = MAX_BYTES + "\r\n".length();
    byte[] bytes = input.readNBytes(longest + 1);
    if (bytes.length > longest) {
      throw tooLarge();
    }
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return checked(text.replaceFirst("\\A([^\r\n]*)\r?\n\\z", "$1"));
    } catch (CharacterCodingException binary) {
      throw new CommandException(
          "the value is not UTF-8 text. Encode it, for example with base64", binary);
    }
  }

  private static String checked(String value) {
    if (value.isEmpty()) {
      throw empty();
    }
    if (value.getBytes(UTF_8).length > MAX_BYTES) {
      throw tooLarge();
    }
    return value;
  }

  private static CommandException tooLarge() {
    return new CommandException(
        "the value is too large, so nothing was stored. A standard parameter holds 4 KB\n  Store it in Secrets Manager, and label the secret with apiarist.from: secretsmanager:NAME");
  }

  private static CommandException empty() {
    return new CommandException("the value is empty, so nothing was stored");
  }
}
