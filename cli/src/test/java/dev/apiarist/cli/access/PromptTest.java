package dev.apiarist.cli.access;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

class PromptTest {
  private static Prompt typing(String input) {
    return new Prompt(
        new BufferedReader(new StringReader(input)),
        new PrintStream(OutputStream.nullOutputStream()));
  }

  @Test
  void theLackOfATerminalIsNoYes() {
    assertThatThrownBy(() -> typing("y\n").confirm("Go on?", false))
        .hasMessageContainingAll("nothing was changed", "Go on?", "add --yes");
  }

  @Test
  void goesOnOnlyAfterAYes() {
    assertThatCode(() -> typing("y\n").confirm("Go on?", true)).doesNotThrowAnyException();
    assertThatThrownBy(() -> typing("\n").confirm("Go on?", true))
        .hasMessage("nothing was changed");
  }
}
