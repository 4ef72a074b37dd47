package dev.apiarist.cluster.group;

import dev.apiarist.cluster.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * What users call a group: the Auto Scaling groups that share a name in {@code apiarist.yaml}. Most
 * pools have one. A pool with the key {@code sizes} has one more for each size of its nodes.
 *
 * @param name constraints, policies, requests, locks, metrics and the journal use it
 * @param sizes sorted by their short names; never empty
 */
public record Pool(String name, List<Group> sizes) implements Fleet {
  public Pool {
    sizes =
        sizes.size() == 1
            ? List.copyOf(sizes)
            : sizes.stream().sorted(Comparator.comparing(Group::shortName)).toList();
  }

  /** Returns the pools of groups, in the order of their first groups. */
  public static List<Pool> of(List<Group> groups) {
    Map<String, List<Group>> byName = new LinkedHashMap<>();
    groups.forEach(
        group -> byName.computeIfAbsent(group.pool(), _ -> new ArrayList<>()).add(group));
    return byName.entrySet().stream().map(it -> new Pool(it.getKey(), it.getValue())).toList();
  }

  public static Optional<Pool> named(String name, List<Group> groups) {
    List<Group> sizes = groups.stream().filter(group -> group.pool().equals(name)).toList();
    return sizes.isEmpty() ? Optional.empty() : Optional.of(new Pool(name, sizes));
  }

  /** Returns the group of the pool's own instance type. It has the nodes of the minimum. */
  public Group own() {
    return sizes.getFirst();
  }

  /**
   * Whether the pool has the key {@code sizes}. Asks the last size, because during a deployment
   * {@link #own} may lack the tag.
   */
  public boolean hasSizes() {
    return sizes.getLast().hasSizes();
  }

  public Node.Role role() {
    return own().role();
  }

  @Override
  public int min() {
    return sum(Group::min);
  }

  /** The limit for all sizes together. Each size has it too, so that it can have all the nodes. */
  public int max() {
    int max = 0;
    for (Group size : sizes) {
      max = Math.max(max, size.max());
    }
    return max;
  }

  @Override
  public int desired() {
    return sum(Group::desired);
  }

  @Override
  public List<Group.Member> members() {
    return sizes.size() == 1
        ? own().members()
        : sizes.stream().flatMap(size -> size.members().stream()).toList();
  }

  /** Returns the members, followed by the instances of the warm pool. */
  public List<Group.Member> allInstances() {
    List<Group.Member> all = new ArrayList<>(members());
    all.addAll(own().warmPool());
    return all;
  }

  private int sum(ToIntFunction<Group> number) {
    return sizes.stream().mapToInt(number).sum();
  }
}
