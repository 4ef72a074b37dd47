package dev.apiarist.settings;

import static dev.apiarist.settings.Quantities.BYTES;
import static dev.apiarist.settings.Quantities.DURATION;
import static dev.apiarist.settings.Quantities.INTEGER;
import static dev.apiarist.settings.Quantities.LONG;
import static dev.apiarist.settings.Quantities.NANO_CPUS;
import static java.time.Duration.ZERO;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The autoscaling settings of a cluster.
 *
 * @param standard the settings of groups that {@code groups} does not contain
 * @param groups the settings of groups by short name
 * @param releaseStuckTasks whether stuck tasks are released
 * @param stuckAfter how long a task must be pending, although it fits, to count as stuck
 * @param autoUpgrade whether out-of-date nodes are replaced without a command
 * @param replaceFailingNodes whether workers that fail their tasks are paused and replaced
 * @param returnToPreferred whether work moves back to groups of a higher priority
 */
public record CapacitySettings(
    GroupPolicy standard,
    Map<String, GroupPolicy> groups,
    boolean releaseStuckTasks,
    Duration stuckAfter,
    UsePolicy use,
    boolean autoUpgrade,
    boolean replaceFailingNodes,
    boolean returnToPreferred) {
  /**
   * A member of a function's settings. It says that the stack is from 0.8 or later, where a file
   * without {@code scaleDown} means {@code on}.
   */
  public static final String SHRINKS_BY_DEFAULT = "shrinks";

  /**
   * What a snapshot's policy leaves out, and what a program assumes without the cluster's settings.
   * It removes no node. A configuration file has the same defaults, except for {@code scaleDown}.
   */
  public static final CapacitySettings DEFAULT =
      new CapacitySettings(
          new GroupPolicy(
              true, ScaleDown.ADVISE, Optional.empty(), 10, 0, Optional.empty(), List.of()),
          Map.of(),
          true,
          Duration.ofSeconds(10),
          UsePolicy.DEFAULT,
          false,
          true,
          false);

  /** Reads the section {@code capacity} and those of the groups. */
  public static CapacitySettings read(Section root) {
    return read(root, ScaleDown.ON);
  }

  /**
   * Reads the settings that a stack has given to a function. In an update and its rollback, the
   * code can meet the settings of an earlier stack, which keep their meaning.
   */
  public static CapacitySettings readDeployed(Section root) {
    return read(root, root.has(SHRINKS_BY_DEFAULT) ? ScaleDown.ON : ScaleDown.ADVISE);
  }

  private static CapacitySettings read(Section root, ScaleDown unset) {
    CapacitySettings cluster = root.section("capacity", it -> cluster(it, unset, false));
    return cluster.with(
        root.sections("groups", (name, group) -> GroupPolicy.read(group, root, cluster.standard)));
  }

  /**
   * Reads the policy of a snapshot (docs/scaling-nodes.md). Its groups have no section {@code
   * capacity}.
   */
  public static CapacitySettings readPolicy(Section policy) {
    CapacitySettings cluster = cluster(policy, DEFAULT.standard.scaleDown, true);
    return cluster.with(
        policy.sections(
            "groups", (name, group) -> GroupPolicy.read(group, cluster.standard, true, true)));
  }

  public static CapacitySettings readCluster(Section section) {
    return cluster(section, ScaleDown.ON, false);
  }

  private static CapacitySettings cluster(Section section, ScaleDown unset, boolean saved) {
    return new CapacitySettings(
        GroupPolicy.read(section, DEFAULT.standard.with(unset), saved, saved),
        Map.of(),
        section.isOn("releaseStuckTasks", DEFAULT.releaseStuckTasks),
        section.duration("stuckAfter", DEFAULT.stuckAfter, ZERO, Duration.ofHours(1)),
        UsePolicy.read(section),
        section.isOn("autoUpgrade", DEFAULT.autoUpgrade),
        section.isOn("replaceFailingNodes", DEFAULT.replaceFailingNodes),
        section.isOn("returnToPreferred", DEFAULT.returnToPreferred));
  }

  private CapacitySettings with(Map<String, GroupPolicy> named) {
    return new CapacitySettings(
        standard,
        named,
        releaseStuckTasks,
        stuckAfter,
        use,
        autoUpgrade,
        replaceFailingNodes,
        returnToPreferred);
  }

  public CapacitySettings with(UsePolicy other) {
    return new CapacitySettings(
        standard,
        groups,
        releaseStuckTasks,
        stuckAfter,
        other,
        autoUpgrade,
        replaceFailingNodes,
        returnToPreferred);
  }

  public GroupPolicy of(String group) {
    return groups.getOrDefault(group, standard);
  }

  /** Writes the policy of a snapshot, without defaults. */
  public Map<String, @Nullable Object> writePolicy() {
    Map<String, @Nullable Object> tree = standard.write(DEFAULT.standard);
    putChanged(tree, "releaseStuckTasks", releaseStuckTasks, true);
    putChanged(tree, "stuckAfter", stuckAfter, DEFAULT.stuckAfter);
    use.writeTo(tree);
    putChanged(tree, "autoUpgrade", autoUpgrade, DEFAULT.autoUpgrade);
    putChanged(tree, "replaceFailingNodes", replaceFailingNodes, DEFAULT.replaceFailingNodes);
    putChanged(tree, "returnToPreferred", returnToPreferred, DEFAULT.returnToPreferred);
    Map<String, @Nullable Object> named = new LinkedHashMap<>();
    groups.keySet().stream()
        .sorted()
        .forEach(name -> putChanged(named, name, of(name).write(standard), Map.of()));
    putChanged(tree, "groups", named, Map.of());
    return tree;
  }

  private static void putChanged(
      Map<String, @Nullable Object> tree, String name, Object value, Object standard) {
    if (!value.equals(standard)) {
      tree.put(
          name,
          switch (value) {
            case Boolean on -> on ? "on" : "off";
            case Duration time -> DURATION.write(time);
            case ScaleDown mode -> mode.name().toLowerCase(Locale.ROOT);
            default -> value;
          });
    }
  }

  public enum ScaleDown {
    OFF,
    ADVISE,
    ON
  }

  /**
   * The autoscaling settings of a group.
   *
   * @param scaleUp whether it gets nodes for pending tasks
   * @param scaleDown whether unneeded nodes are removed
   * @param chosenWait the key {@code consolidateAfter}, if the user has set it
   * @param maxUnavailable how many nodes can be terminating at the same time
   * @param priority decides between equally suitable groups; the highest gets the nodes
   * @param headroom spare capacity to keep free
   * @param windows when Apiarist may begin to move its tasks; empty for any time
   */
  public record GroupPolicy(
      boolean scaleUp,
      ScaleDown scaleDown,
      Optional<Duration> chosenWait,
      int maxUnavailable,
      int priority,
      Optional<Headroom> headroom,
      List<Schedule> windows) {

    /**
     * Reads the settings of a group, which inherits those of the cluster. A group with several
     * sizes shrinks by default in stacks before 0.8 too.
     */
    public static GroupPolicy read(Section group, Section root, GroupPolicy cluster) {
      boolean hasAlarm = group.section("scaling").has("pendingTasks");
      GroupPolicy inherited =
          new GroupPolicy(
              cluster.scaleUp && !hasAlarm,
              group.has("sizes")
                  ? readScaleDown(root.section("capacity"), ScaleDown.ON)
                  : cluster.scaleDown,
              cluster.chosenWait,
              cluster.maxUnavailable,
              0,
              Optional.empty(),
              cluster.windows);
      return group.section("capacity", section -> read(section, inherited, true, false));
    }

    private static GroupPolicy read(
        Section section, GroupPolicy inherited, boolean isGroup, boolean saved) {
      return new GroupPolicy(
          section.isOn("scaleUp", inherited.scaleUp),
          readScaleDown(section, inherited.scaleDown),
          readChosenWait(section, inherited),
          section.integer("maxUnavailable", inherited.maxUnavailable, 1, 500),
          isGroup
              ? section.integer(
                  "priority", inherited.priority, saved ? Integer.MIN_VALUE : -1000, 1000)
              : 0,
          isGroup && section.has("headroom")
              ? section
                  .optionalSection("headroom", room -> Headroom.read(room, saved))
                  .filter(room -> room.tasks > 0)
              : inherited.headroom,
          readWindows(section, inherited.windows));
    }

    /** Returns how long a node must be unneeded before it is removed. */
    public Duration consolidateAfter() {
      return chosenWait.orElse(Duration.ofMinutes(10));
    }

    private GroupPolicy with(ScaleDown other) {
      return new GroupPolicy(
          scaleUp, other, chosenWait, maxUnavailable, priority, headroom, windows);
    }

    private static Optional<Duration> readChosenWait(Section section, GroupPolicy inherited) {
      String key = "consolidateAfter";
      Duration wait = section.duration(key, inherited.consolidateAfter(), ZERO, Duration.ofDays(7));
      return section.has(key) ? Optional.of(wait) : inherited.chosenWait;
    }

    private static List<Schedule> readWindows(Section section, List<Schedule> inherited) {
      List<Schedule> own = section.values("windows", List.of(), Schedule::parse);
      return section.has("windows") ? own : inherited;
    }

    private static ScaleDown readScaleDown(Section section, ScaleDown fallback) {
      return section.choice("scaleDown", fallback, ScaleDown.values());
    }

    private Map<String, @Nullable Object> write(GroupPolicy inherited) {
      Map<String, @Nullable Object> tree = new LinkedHashMap<>();
      putChanged(tree, "scaleUp", scaleUp, inherited.scaleUp);
      putChanged(tree, "scaleDown", scaleDown, inherited.scaleDown);
      if (!chosenWait.equals(inherited.chosenWait)) {
        tree.put("consolidateAfter", DURATION.write(consolidateAfter()));
      }
      putChanged(tree, "maxUnavailable", maxUnavailable, inherited.maxUnavailable);
      putChanged(tree, "priority", priority, inherited.priority);
      if (!windows.equals(inherited.windows)) {
        tree.put("windows", windows.stream().map(Schedule::toString).toList());
      }
      if (!headroom.equals(inherited.headroom)) {
        tree.put("headroom", headroom.map(Headroom::write).orElse(null));
      }
      return tree;
    }
  }

  /**
   * Spare capacity to keep free, expressed as tasks that could start at any time.
   *
   * @param nanoCpus the billionths of a CPU that each task reserves
   */
  public record Headroom(int tasks, long nanoCpus, long memoryBytes, List<String> constraints) {
    private static Headroom read(Section section, boolean saved) {
      return new Headroom(
          section.required(INTEGER, "tasks", saved ? 0 : 1, 1000),
          saved
              ? section.quantity(LONG, "NanoCPUs", 0L, 0L, Long.MAX_VALUE)
              : section.quantity(NANO_CPUS, "cpus", 0L, 0L, 1000_000_000_000L),
          saved
              ? section.quantity(LONG, "MemoryBytes", 0L, 0L, Long.MAX_VALUE)
              : section.quantity(BYTES, "memory", 0L, 0L, 24L << 40),
          section.texts("constraints", List.of()));
    }

    private Map<String, @Nullable Object> write() {
      Map<String, @Nullable Object> tree = new LinkedHashMap<>(Map.of("tasks", tasks));
      putChanged(tree, "NanoCPUs", nanoCpus, 0L);
      putChanged(tree, "MemoryBytes", memoryBytes, 0L);
      putChanged(tree, "constraints", constraints, List.of());
      return tree;
    }
  }
}
