package dev.apiarist.controller.job;

import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run of a scheduled job.
 *
 * @param at when its service was scaled to 1, or the due time of a skipped run
 * @param since when it got its state
 */
public record Run(Instant at, State state, Instant since) {
  static final Run NONE = new Run(Instant.EPOCH, State.NONE, Instant.EPOCH);

  public enum State {
    NONE,
    /** The write that starts the run may or may not have reached Swarm. */
    STARTING,
    /** It has no node. Earlier versions lack this state, so JSON has a key for it. */
    WAITING,
    RUNNING,
    COMPLETED,
    FAILED,
    SKIPPED
  }

  boolean isOpen() {
    return state == State.STARTING || state == State.WAITING || state == State.RUNNING;
  }

  boolean hasEnded() {
    return !isOpen() && state != State.NONE;
  }

  /** Returns it as the status shows it; empty if there is no run. */
  public Map<String, @Nullable Object> report() {
    State shown = state == State.WAITING ? State.STARTING : state;
    return state == State.NONE ? Json.object() : tree("at", shown.name().toLowerCase(Locale.ROOT));
  }

  Map<String, @Nullable Object> write() {
    return tree("startedAt", (state == State.WAITING ? State.RUNNING : state).name());
  }

  private Map<String, @Nullable Object> tree(String startKey, String word) {
    Map<String, @Nullable Object> tree =
        Json.object(startKey, at.toString(), "state", word, "since", since.toString());
    if (state == State.WAITING) {
      tree.put("waiting", true);
    }
    return tree;
  }

  static Run read(Map<String, @Nullable Object> tree) {
    String at = Json.textAt(tree, Instant.EPOCH.toString(), "startedAt");
    State state = State.valueOf(Json.textAt(tree, State.NONE.name(), "state"));
    return new Run(
        Instant.parse(at),
        tree.containsKey("waiting") ? State.WAITING : state,
        Instant.parse(Json.textAt(tree, at, "since")));
  }
}
