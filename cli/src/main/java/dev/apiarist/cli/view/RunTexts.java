package dev.apiarist.cli.view;

import org.jspecify.annotations.Nullable;

/** Describes the runs of scheduled jobs. */
public final class RunTexts {
  private RunTexts() {}

  /** Whether a service of the status has a run that still waits for a node. */
  public static boolean isWaiting(@Nullable Object service) {
    JsonValue status = new JsonValue(service);
    return status.at("lastRun").is("waiting")
        && status.number("running") < status.number("desired");
  }

  /** Returns a run's start and state; empty text if the status has no such run. */
  static String describe(JsonValue run) {
    String state = run.is("waiting") ? "waiting for a node" : run.text("state");
    String since = Format.when(!run.text("since").equals(run.text("at")), run.text("since"));
    return Format.join(", ", run.text("at"), state)
        + Format.prefixed(state.equals("running") ? " since " : " at ", since);
  }
}
