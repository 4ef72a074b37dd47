package dev.apiarist.cli.stack;

/**
 * How far the release of a service has come.
 *
 * @param task the ID of the task that has failed; may be empty
 * @param works whether it is done, or at least one task has passed the watch
 */
record Progress(State state, String text, String task, boolean works) {
  enum State {
    WAITING,
    DONE,
    FAILED
  }
}
