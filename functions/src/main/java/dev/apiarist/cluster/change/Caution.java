package dev.apiarist.cluster.change;

import dev.apiarist.settings.Section;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a pool's recent nodes and requests have taught the plans.
 *
 * @param doubt why it may be unable to get a working node. It then keeps those that it has
 * @param losesNodes whether its new instances die young, so that other pools grow first
 * @param idlePurchases how often it has bought a node back for tasks that keep failing
 * @param delaysReturn whether the last attempt to bring work back to it is too recent for another
 * @param request describes a request for more nodes that still lasts. The pool then keeps its nodes
 */
public record Caution(
    Optional<String> doubt,
    boolean losesNodes,
    int idlePurchases,
    boolean delaysReturn,
    Optional<String> request) {
  public static final Caution NONE =
      new Caution(Optional.empty(), false, 0, false, Optional.empty());

  private static final Duration SHORTEST_DELAY = Duration.ofMinutes(10);
  private static final Duration LONGEST_DELAY = Duration.ofHours(12);

  /** Returns how much longer than usual its unneeded nodes stay. */
  public Duration removalDelay() {
    return idlePurchases == 0
        ? Duration.ZERO
        : Backoff.after(idlePurchases, SHORTEST_DELAY, LONGEST_DELAY);
  }

  static Caution read(Section section) {
    return new Caution(
        section.text("doubt"),
        section.isOn("losesNodes", false),
        section.integer("idlePurchases", 0, 0, Integer.MAX_VALUE),
        section.isOn("delaysReturn", false),
        section.text("request"));
  }

  Map<String, @Nullable Object> write() {
    Map<String, @Nullable Object> tree =
        new TreeMap<>(
            Map.of(
                "losesNodes",
                losesNodes,
                "idlePurchases",
                idlePurchases,
                "delaysReturn",
                delaysReturn));
    doubt.ifPresent(it -> tree.put("doubt", it));
    request.ifPresent(it -> tree.put("request", it));
    return tree;
  }
}
