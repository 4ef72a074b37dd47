package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.fake.FakeAutoScalingGroups;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** A group of a story: one Auto Scaling group for each size, or none for foreign nodes. */
final class Pool {
  final Line line;
  final Node.Role role;

  /** The first has the minimum of the pool. */
  final Map<GroupName, Size> sizes = new LinkedHashMap<>();

  boolean isDeleted;
  long shortageUntil;
  long badBootUntil;

  /** When AWS last had no instance for it, or one ended that could not join. */
  long launchFailedAt = -1;

  /** When an instance last joined, and when one last crashed or was interrupted while young. */
  long joinedAt = -1;

  long diedYoungAt = -1;

  /** When it was last at its maximum, and an upgrade said that it needs a higher one. */
  long tooFullToUpgradeAt = -1;

  private final FakeAutoScalingGroups asg;

  Pool(FakeAutoScalingGroups asg, Line line, Node.Role role) {
    this.asg = asg;
    this.line = line;
    this.role = role;
    if (line.kind() == Kind.GROUP) {
      Size own = line.has("type") ? Size.of(line.text("type")) : Size.SMALL;
      int max = line.number("max", 30);
      create(name(), own, Math.min(max, line.number("min", 0)), max);
      for (Size size : Size.ALL) {
        if (line.has("sizes") && !size.equals(own)) {
          create(name() + "." + size.name(), size, 0, max);
        }
      }
    }
  }

  private void create(String name, Size size, int min, int max) {
    Map<String, String> tags =
        new HashMap<>(line.has("sizes") ? Map.of(Group.POOL_TAG, name()) : Map.of());
    if (line.has("ceiling")) {
      tags.put(CostCeiling.TAG, line.text("ceiling"));
    }
    GroupName group = asg.create(name, role, min, max, tags);
    asg.setInstanceTypes(group, List.of(size.name()));
    asg.setZones(group, zones().toArray(String[]::new));
    if (line.has("spot")) {
      asg.useSpot(group);
    }
    sizes.put(group, size);
  }

  List<String> zones() {
    return FakeAutoScalingGroups.ZONES.subList(0, line.has("zonal") ? 1 : 3);
  }

  String name() {
    return line.text("name");
  }

  dev.apiarist.cluster.group.Pool view() {
    return new dev.apiarist.cluster.group.Pool(
        name(), sizes.keySet().stream().map(asg::view).toList());
  }

  boolean isAtMaximum() {
    var view = view();
    return Math.max(view.desired(), view.instancesInDesiredCapacity()) >= view.max();
  }

  /** What it may still spend in a month. */
  double dollarsLeft() {
    return dollarsLeft(Group::desired);
  }

  private double dollarsLeft(ToIntFunction<Group> nodes) {
    return line.number("ceiling", Integer.MAX_VALUE)
        - sizes.entrySet().stream()
            .mapToDouble(it -> nodes.applyAsInt(asg.view(it.getKey())) * monthly(it.getValue()))
            .sum();
  }

  /** Whether it can afford none of these sizes. Surplus instances cost money too. */
  boolean isAtCeiling(Predicate<Size> which) {
    double left = dollarsLeft(it -> Math.max(it.desired(), it.instancesInDesiredCapacity()));
    return line.has("ceiling")
        && sizes.values().stream().filter(which).allMatch(it -> monthly(it) > left);
  }

  private static double monthly(Size size) {
    return size.dollarsPerHour() * NodeTemplate.HOURS_PER_MONTH;
  }

  void resize(int min, int max) {
    GroupName first = view().own().name();
    sizes
        .keySet()
        .forEach(group -> asg.resize(group, group.equals(first) ? Math.min(min, max) : 0, max));
  }

  void delete() {
    isDeleted = true;
    sizes.keySet().forEach(asg::delete);
  }

  /** Changes the desired capacity of its first size, within the bounds of the pool. */
  void changeDesired(int by) {
    var all = view();
    Group first = all.own();
    int room = Math.max(0, all.max() - all.desired());
    asg.setDesiredCapacity(
        first.name(), Math.max(first.min(), first.desired() + Math.min(by, room)));
  }
}
