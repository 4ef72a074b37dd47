package dev.apiarist.cli.view;

/** Describes the runs of scheduled jobs. */
final class RunTexts {
  private RunTexts() {}

  /** Returns a run's start and state; empty text if the status has no such run. */
  static String describe(JsonValue run) {
    String state = run.is("waiting") ? "waiting for a node" : run.text("state");
    String since = Format.when(!run.text("since").equals(run.text("at")), run.text("since"));
    return Format.join(", ", run.text("at"), state)
        + Format.prefixed(state.equals("running") ? " since " : " at ", since);
  }
}
