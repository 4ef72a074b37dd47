package dev.apiarist.e2e;

import dev.apiarist.program.Wait;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;

/** Prints what a long test is doing, with the time. */
final class Progress {
  private Progress() {}

  static void say(String progress) {
    System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + progress);
  }

  /** Says what the test waits for, and waits. */
  static void await(String what, Wait wait, BooleanSupplier condition) {
    say("waiting for " + what);
    wait.until(what, condition);
  }
}
