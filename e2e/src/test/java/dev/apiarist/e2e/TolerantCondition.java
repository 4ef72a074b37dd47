package dev.apiarist.e2e;

import java.util.function.BooleanSupplier;

/** A condition that counts as false while it throws a runtime exception. */
final class TolerantCondition implements BooleanSupplier {
  private final BooleanSupplier condition;
  private String failure = "";

  TolerantCondition(BooleanSupplier condition) {
    this.condition = condition;
  }

  @Override
  public boolean getAsBoolean() {
    failure = "";
    try {
      return condition.getAsBoolean();
    } catch (RuntimeException failed) {
      failure = "\n" + failed;
      return false;
    }
  }

  /** The message for a timeout, with the exception of the last try. */
  String describeTimeout(String what) {
    return "timed out waiting for " + what + failure;
  }
}
