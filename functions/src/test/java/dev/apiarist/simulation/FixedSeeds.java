package dev.apiarist.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The seeds that CI plays, and what they must show together. */
final class FixedSeeds {
  static final int FIRST = 1;
  static final int COUNT = 100;

  private FixedSeeds() {}

  static LongStream all() {
    return LongStream.range(FIRST, FIRST + COUNT);
  }

  /** Returns what is wrong with the census of all fixed seeds. */
  static List<String> problems(Census census) {
    return Stream.of(neverArmed(census), neverMeasured(census), aboveBounds(census))
        .flatMap(it -> it)
        .toList();
  }

  /** Only saved stories have expectations, and only later seeds have {@link Sleepers}. */
  private static Stream<String> neverArmed(Census census) {
    return Arrays.stream(Invariant.values())
        .filter(it -> it != Invariant.EXPECTATION && !it.isAboutSleep())
        .filter(it -> census.armed.of(it) == 0)
        .map(it -> "the check " + it.word() + " is never armed");
  }

  private static Stream<String> neverMeasured(Census census) {
    return Figure.of(census).stream()
        .filter(it -> Double.isNaN(it.value()))
        .map(it -> "\"%s\" is never measured".formatted(it.name().strip()));
  }

  private static Stream<String> aboveBounds(Census census) {
    return Figure.of(census).stream()
        .filter(it -> it.value() > it.bound())
        .map(it -> "\"%s\" is above %s: %s".formatted(it.name().strip(), it.bound(), it.text()));
  }
}
