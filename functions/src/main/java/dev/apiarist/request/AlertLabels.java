package dev.apiarist.request;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.request.ScaleRequest.Direction;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The labels of one firing alert that choose its group and step. A missing label is empty text.
 *
 * @param ifPending a service. The alert adds nodes only while a task of that service lacks room
 */
public record AlertLabels(String group, String by, String ifPending) {
  private static final int MAX_VALUE = 50;

  /**
   * Returns the step of alerts that fire together; empty for the default. If they differ, capacity
   * wins: the largest step up counts, and the smallest step down if each alert has one.
   */
  static OptionalLong step(List<AlertLabels> alerts, Direction direction) {
    LongStream steps = alerts.stream().flatMapToLong(it -> it.step().stream());
    if (direction == Direction.UP) {
      return steps.max();
    }
    return alerts.stream().allMatch(it -> it.step().isPresent())
        ? steps.min()
        : OptionalLong.empty();
  }

  private OptionalLong step() {
    OptionalLong step = IntegerParser.parse(by);
    return step.orElse(0) > 0 ? step : OptionalLong.empty();
  }

  /** Describes the first step that is no number. A step of 0 asks for the default. */
  static Optional<String> findWrongStep(List<AlertLabels> alerts) {
    return alerts.stream()
        .map(AlertLabels::by)
        .filter(by -> !by.isEmpty() && IntegerParser.parse(by).orElse(-1) < 0)
        .findFirst()
        .map(
            by ->
                "The step by=%s is ignored, because it is not a whole number of at least 1"
                    .formatted(Excerpt.of(Excerpt.printable(by), MAX_VALUE)));
  }
}
