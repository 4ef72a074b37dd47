package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.pass.ScheduledEvents;
import dev.apiarist.store.ControllerMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which instances an upgrade replaces: those with another launch template than their group,
 * those with an earlier node script or other {@link NodeSettings}, and those that should report
 * their use but lack the program. An upgrade also replaces those with a scheduled event.
 *
 * <p>An instance runs the node script of the current functions at each boot, whatever its launch
 * template is. So the script's version comes from the node. An instance without a node is not out
 * of date because of its script.
 *
 * @param outdatedScripts what the node script of each such instance lacks
 * @param events the instances that AWS is going to replace
 */
public record OutOfDateNodes(
    Map<InstanceId, String> outdatedScripts, Map<InstanceId, ScheduledEvent> events) {
  /** The version of the node script. Version 5 only tells the nodes of 0.8 from earlier ones. */
  public static final int SCRIPT_VERSION = 5;

  /**
   * The oldest version that is up to date. Raise it only for a change that running nodes need,
   * because the next upgrade replaces them all.
   */
  public static final int OLDEST_CURRENT_VERSION = 4;

  /** Compares launch templates only. */
  public static final OutOfDateNodes BY_TEMPLATE = new OutOfDateNodes(Map.of(), Map.of());

  public static OutOfDateNodes of(List<Group> groups, List<Node> nodes, boolean measuresUsage) {
    Map<InstanceId, Group> groupOf = new HashMap<>();
    groups.forEach(group -> group.members().forEach(it -> groupOf.put(it.instance(), group)));
    Map<InstanceId, String> reasons = new HashMap<>();
    for (Node node : nodes) {
      boundInstance(node)
          .ifPresent(
              id ->
                  whyOutdated(node, groupOf.get(id), measuresUsage)
                      .ifPresent(why -> reasons.put(id, why)));
    }
    return new OutOfDateNodes(reasons, Map.of());
  }

  private static Optional<String> whyOutdated(
      Node node, @Nullable Group group, boolean measuresUsage) {
    if (node.scriptVersion() < OLDEST_CURRENT_VERSION) {
      return Optional.of("the node script is too old for this version of Apiarist");
    }
    if (measuresUsage && !node.engineLabels().containsKey(LabelKeys.USAGE)) {
      return Optional.of("the node lacks the program that reports its use");
    }
    if (group != null && NodeSettings.haveChanged(group, node)) {
      return Optional.of("new nodes get other settings, such as registries or tags");
    }
    return Optional.empty();
  }

  /** Adds all instances with a scheduled event, as an operator's upgrade does. */
  public OutOfDateNodes withScheduledEvents(ControllerMemory memory) {
    return withEvents(new ScheduledEvents(memory).all());
  }

  /** Returns a copy with only these events. */
  public OutOfDateNodes withEvents(Map<InstanceId, ScheduledEvent> chosen) {
    return new OutOfDateNodes(outdatedScripts, chosen);
  }

  private static Optional<InstanceId> boundInstance(Node node) {
    return node.claimedInstance().filter(node::isBoundTo);
  }

  public boolean contains(Group.Member member) {
    return !reasons(member).isEmpty();
  }

  /** Returns why an instance is out of date; empty if it is not. */
  public List<String> reasons(Group.Member member) {
    List<String> reasons = new ArrayList<>();
    if (member.isOutOfDate()) {
      reasons.add("new nodes get another launch template, for example with a newer image");
    }
    Optional.ofNullable(outdatedScripts.get(member.instance())).ifPresent(reasons::add);
    ScheduledEvent event = events.get(member.instance());
    if (event != null) {
      reasons.add(event.describe());
    }
    return reasons;
  }
}
