package dev.apiarist.cluster.group;

import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Decides how many nodes a pool may buy within its {@code maxDollarsPerMonth}. Every node counts at
 * the On-Demand price of its dearest type, so the answer does not change with the Spot market. A
 * ceiling removes no node.
 *
 * @param price returns the dollars for an hour of a size; empty if they are unknown
 */
public record CostCeiling(Pool pool, Function<Group, Optional<Double>> price) {
  /** The tag of a group with the ceiling of its pool. */
  public static final String TAG = "apiarist:max-dollars-per-month";

  /** Its key in a group of {@code apiarist.yaml}, of a snapshot and of the status. */
  public static final String KEY = "maxDollarsPerMonth";

  /** Reads the key of a group in {@code apiarist.yaml}. */
  public static Optional<Integer> read(Section group) {
    return group.optional(Quantities.INTEGER, KEY, 1, 10_000_000);
  }

  /** Returns the ceiling of a pool. During a deployment its sizes may differ. */
  public static Optional<Integer> dollars(List<Group> sizes) {
    return sizes.stream()
        .map(size -> size.tags().getOrDefault(TAG, ""))
        .filter(text -> !text.isEmpty() && text.matches("\\d{1,9}"))
        .map(Integer::valueOf)
        .min(Integer::compare);
  }

  /**
   * Returns how many more nodes of a size the pool may get. That is none if a price is unknown.
   *
   * @param nodes the number of nodes that each size has without them
   */
  public int room(Group size, ToIntFunction<Group> nodes) {
    Optional<Integer> ceiling = dollars(pool.sizes());
    if (ceiling.isEmpty()) {
      return Integer.MAX_VALUE;
    }
    double room = (ceiling.get() - cost(nodes)) / monthly(size);
    return room >= 1 ? (int) room : 0;
  }

  /**
   * Returns what the nodes leave of the ceiling in a month. All of it if their price is unknown.
   */
  public double unspentDollars() {
    double cost = cost(Group::desired);
    return Math.max(0, dollars(pool.sizes()).orElseThrow() - (Double.isNaN(cost) ? 0 : cost));
  }

  /** Says why there is no {@link #room}. */
  public String whyNoRoom(Group size, ToIntFunction<Group> nodes) {
    int ceiling = dollars(pool.sizes()).orElseThrow();
    return Double.isNaN(cost(nodes) + monthly(size))
        ? "it has a ceiling of $%d a month, but the price of its nodes is unknown"
            .formatted(ceiling)
        : "another node would exceed its ceiling of $%d a month".formatted(ceiling);
  }

  /**
   * Returns the sizes whose unknown price stops the pool's growth: its own size, and those with
   * nodes. Plans can do without any other size.
   */
  public List<Group> sizesThatLackAPrice() {
    if (dollars(pool.sizes()).isEmpty() || pool.max() <= pool.min()) {
      return List.of();
    }
    return pool.sizes().stream()
        .filter(size -> size.equals(pool.own()) || size.desired() > 0)
        .filter(size -> price.apply(size).isEmpty())
        .toList();
  }

  /** Not a number if the price of a node is unknown. */
  private double cost(ToIntFunction<Group> nodes) {
    return pool.sizes().stream()
        .filter(size -> nodes.applyAsInt(size) > 0)
        .mapToDouble(size -> nodes.applyAsInt(size) * monthly(size))
        .sum();
  }

  private double monthly(Group size) {
    return price.apply(size).orElse(Double.NaN) * NodeTemplate.HOURS_PER_MONTH;
  }
}
