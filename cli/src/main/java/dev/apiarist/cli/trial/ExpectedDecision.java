package dev.apiarist.cli.trial;

import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A journal entry that a check waits for. Its reason is left out, so that it can be reworded.
 *
 * @param about groups, nodes or services, as {@link Decision#isAbout} finds them
 * @param inputs the entry may have further ones
 */
record ExpectedDecision(
    DecisionKind kind, Outcome outcome, List<String> about, Map<String, String> inputs) {
  /** The value of an input that only has to exist. */
  static final String ANY = "*";

  static ExpectedDecision done(DecisionKind kind, String subject, Map<String, String> inputs) {
    return new ExpectedDecision(kind, Outcome.DONE, List.of(subject), inputs);
  }

  boolean matches(Decision decision) {
    return decision.is(kind)
        && decision.outcome() == outcome
        && about.stream().allMatch(decision::isAbout)
        && decision.inputs().keySet().containsAll(inputs.keySet())
        && inputs.entrySet().stream()
            .allMatch(it -> it.getValue().equals(ANY) || decision.inputs().entrySet().contains(it));
  }

  @Override
  public String toString() {
    return "%s %s about %s with %s"
        .formatted(kind.word(), outcome.word(), String.join(" and ", about), new TreeMap<>(inputs));
  }
}
