package dev.apiarist.request;

import dev.apiarist.request.ScaleRequest.Direction;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The labels {@code group} and {@code by} of one firing alert.
 *
 * @param group empty text if the alert has none
 * @param by empty unless it is a whole number of at least 1
 */
public record AlertLabels(String group, OptionalLong by) {
  static AlertLabels read(String group, String by) {
    OptionalLong step = IntegerParser.parse(by);
    return new AlertLabels(group, step.orElse(0) > 0 ? step : OptionalLong.empty());
  }

  /**
   * Returns the step of alerts that fire together; empty for the default. If they differ, capacity
   * wins: the largest step up counts, and the smallest step down if each alert has one.
   */
  static OptionalLong step(List<AlertLabels> alerts, Direction direction) {
    LongStream steps = alerts.stream().flatMapToLong(it -> it.by.stream());
    if (direction == Direction.UP) {
      return steps.max();
    }
    return alerts.stream().allMatch(it -> it.by.isPresent()) ? steps.min() : OptionalLong.empty();
  }
}
