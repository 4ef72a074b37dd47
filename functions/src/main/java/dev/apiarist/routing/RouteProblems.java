package dev.apiarist.routing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with the labels that describe the routes of a service.
 *
 * @param refusal why it gets no route, or not all of its routes
 * @param ignored why labels have no effect. They cost it no route
 */
public record RouteProblems(Optional<String> refusal, Set<String> ignored) {
  private static final String NO_EFFECT = "has no effect";

  static RouteProblems refused(@Nullable String reason) {
    return new RouteProblems(Optional.of(String.valueOf(reason)), Set.of());
  }

  /** Returns a warning for each ignored label, which says that the label has no effect. */
  public List<String> warnings() {
    return ignored.stream()
        .sorted()
        .map(it -> it.contains(NO_EFFECT) ? it : it + ". The label " + NO_EFFECT)
        .toList();
  }

  /** Returns all problems as one text; empty if there are none. */
  String text() {
    return Stream.concat(ignored.stream(), refusal.stream())
        .sorted()
        .collect(Collectors.joining("; "));
  }
}
