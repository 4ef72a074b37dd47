package dev.apiarist.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Suggests a known key for a misspelled or renamed one. */
public final class KeySuggestion {
  /**
   * The successors of renamed keys and kinds, by the old name in lower case. The nearest spelling
   * can mean the opposite: {@code scaleUp} for AWS's term {@code scaleIn}.
   */
  private static final Map<String, String> SUCCESSORS =
      Map.ofEntries(
          Map.entry("scalein", "scaleDown"),
          Map.entry("sustainedfor", "consolidateAfter"),
          Map.entry("atonce", "maxUnavailable"),
          Map.entry("heal", "releaseStuckTasks"),
          Map.entry("healafter", "stuckAfter"),
          Map.entry("actions", "kinds"),
          Map.entry("outcomes", "results"),
          Map.entry("scale-in", "scale-down"),
          Map.entry("sweep", "controller"),
          Map.entry("signal", "event"),
          Map.entry("message", "event"));

  private KeySuggestion() {}

  /** Returns the successor of a renamed setting, or the nearest candidate for any other. */
  public static Optional<String> forSetting(String written, Collection<String> candidates) {
    Optional<String> successor = successor(written);
    return successor.isPresent()
        ? successor.filter(candidates::contains)
        : nearest(written, candidates);
  }

  /** Returns the present name of a renamed key. */
  static Optional<String> successor(String written) {
    return Optional.ofNullable(SUCCESSORS.get(written.toLowerCase(Locale.ROOT)));
  }

  /**
   * Returns the candidate with the smallest edit distance, if it is small enough for a typing error
   * or the written key begins with the candidate, as {@code maxSize} with {@code max}. The start of
   * a long key, such as {@code maxDollars}, counts as a typing error.
   */
  public static Optional<String> nearest(String written, Collection<String> candidates) {
    int reach = Math.max(2, written.length() / 3);
    Predicate<String> isNear =
        it -> distance(written, it) <= reach || (written.length() > 8 && it.startsWith(written));
    return candidates.stream()
        .filter(isNear.or(it -> it.length() > 2 && written.startsWith(it)))
        .min(
            Comparator.comparing((String it) -> !isNear.test(it))
                .thenComparingInt(it -> distance(written, it)));
  }

  /** The Levenshtein distance without regard to case. */
  public static int distance(String first, String second) {
    String left = first.toLowerCase(Locale.ROOT);
    String right = second.toLowerCase(Locale.ROOT);
    int[] above = new int[right.length() + 1];
    for (int column = 0; column <= right.length(); column++) {
      above[column] = column;
    }
    for (int row = 1; row <= left.length(); row++) {
      int[] current = new int[right.length() + 1];
      current[0] = row;
      for (int column = 1; column <= right.length(); column++) {
        int change = left.charAt(row - 1) == right.charAt(column - 1) ? 0 : 1;
        int replaced = above[column - 1] + change;
        current[column] = Math.min(replaced, 1 + Math.min(above[column], current[column - 1]));
      }
      above = current;
    }
    return above[right.length()];
  }
}
