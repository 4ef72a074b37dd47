package dev.apiarist.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Counts the stories that violate each invariant with a budget, and says when they are too many.
 */
final class Budgets {
  private static final int PERCENT = 1;

  private final int stories;
  private final int allowed;
  private final Tally<Invariant> used = new Tally<>();

  private Budgets(int stories, int allowed) {
    this.stories = stories;
    this.allowed = allowed;
  }

  /** The share is rounded up: one seed cannot show that a rate is too high, however short a run. */
  static Budgets forSeeds(int seeds) {
    return new Budgets(seeds, Math.ceilDiv(seeds * PERCENT, 100));
  }

  /** A saved story shows one behaviour, so it has no budget. */
  static Budgets forSavedStories(int stories) {
    return new Budgets(stories, 0);
  }

  /** Counts the violations of one story, and returns those that no budget covers. */
  List<Violation> charge(List<Violation> violations) {
    violations.stream().map(Violation::invariant).distinct().forEach(used::count);
    return violations.stream()
        .filter(it -> it.invariant().isPromise() || used.of(it.invariant()) > allowed)
        .toList();
  }

  /** Returns a line with the rate of each budget. */
  String rates() {
    return Arrays.stream(Invariant.values())
        .filter(it -> !it.isPromise())
        .map(this::rate)
        .collect(
            Collectors.joining(
                ", ",
                "Budgets (each may fail in %d of %d stories): ".formatted(allowed, stories),
                ""));
  }

  private String rate(Invariant invariant) {
    int count = used.of(invariant);
    return String.format(
        Locale.ROOT, "%s %d (%.2f%%)", invariant.word(), count, 100.0 * count / stories);
  }
}
