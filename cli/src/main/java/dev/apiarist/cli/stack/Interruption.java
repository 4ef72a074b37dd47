package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.OvertakenException;
import java.util.function.Supplier;

/** What the command says and does at Ctrl-C. */
final class Interruption {
  private volatile String advice = "No service has changed";
  private volatile Runnable cleanUp = () -> {};

  /** Sets the sentences that say what continues, and what the user can do. */
  void advise(String text) {
    advice = text;
  }

  /** Runs a part of the command with this advice, which also follows a timeout or an error. */
  <T> T during(String text, Supplier<T> part) {
    advise(text);
    try {
      return part.get();
    } catch (OvertakenException overtaken) {
      throw overtaken; // The advice would undo the other change.
    } catch (CommandException stopped) {
      throw new CommandException(stopped.getMessage() + "\n  " + text, stopped);
    }
  }

  void cleanUpWith(Runnable action) {
    cleanUp = action;
  }

  void happen() {
    Advice.err().println("apiarist: interrupted. " + advice);
    cleanUp.run();
  }
}
