package dev.apiarist.simulation;

/**
 * A broken promise, or a missed goal.
 *
 * @param detail a few words that tell causes apart; may be empty
 * @param at the second of the history
 */
record Violation(Invariant invariant, String detail, long at, String what) {
  /** Returns a name such as {@code dip/drain/chosen}, by which violations are counted. */
  String kind() {
    return invariant.word() + (detail.isEmpty() ? "" : "/" + detail);
  }

  @Override
  public String toString() {
    return kind() + " at " + at + ": " + what;
  }
}
