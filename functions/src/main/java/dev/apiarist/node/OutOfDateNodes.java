package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.pass.ScheduledEvents;
import dev.apiarist.store.ControllerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which instances an upgrade replaces: those with another launch template than their group,
 * those with an earlier node script, and those that should report their use but lack the program.
 * An operator's upgrade also replaces those with a scheduled event.
 *
 * <p>An instance runs the node script of the current functions at each boot, whatever its launch
 * template is. So the script's version comes from the node. An instance without a node is not out
 * of date because of its script.
 *
 * @param oldScripts the instances whose node script is too old
 * @param unprotected the instances with any earlier node script
 * @param unmeasured the instances that lack the program
 * @param events the instances that AWS is going to replace
 */
public record OutOfDateNodes(
    Set<InstanceId> oldScripts,
    Set<InstanceId> unprotected,
    Set<InstanceId> unmeasured,
    Map<InstanceId, ScheduledEvent> events) {
  /**
   * The version of the node script. Raise it only for a change that running nodes need, because the
   * next upgrade replaces them all. Nodes without the label have version 1: their volume driver
   * cannot format encrypted volumes, and their firewall ignores {@code swarm.dataPort}. Version 2
   * lacks what docs/bootstrap.md describes.
   */
  public static final int SCRIPT_VERSION = 3;

  /** The oldest version with which all features of the functions work. */
  private static final int OLDEST_SUFFICIENT_VERSION = 2;

  /** Compares launch templates only. */
  public static final OutOfDateNodes BY_TEMPLATE =
      new OutOfDateNodes(Set.of(), Set.of(), Set.of(), Map.of());

  public static OutOfDateNodes of(List<Node> nodes, boolean measuresUsage) {
    return new OutOfDateNodes(
        withOldScripts(nodes),
        instances(nodes, node -> node.scriptVersion() < SCRIPT_VERSION),
        instances(
            nodes, node -> measuresUsage && !node.engineLabels().containsKey(LabelKeys.USAGE)),
        Map.of());
  }

  /**
   * Adds the instances with a scheduled event. Automatic upgrades leave them out, because {@code
   * autoUpgrade} only permits applying a deployment.
   */
  public OutOfDateNodes withScheduledEvents(ControllerMemory memory) {
    return new OutOfDateNodes(
        oldScripts, unprotected, unmeasured, new ScheduledEvents(memory).all());
  }

  public static Set<InstanceId> withOldScripts(List<Node> nodes) {
    return instances(nodes, node -> node.scriptVersion() < OLDEST_SUFFICIENT_VERSION);
  }

  private static Set<InstanceId> instances(List<Node> nodes, Predicate<Node> filter) {
    return nodes.stream()
        .filter(filter)
        .flatMap(node -> node.claimedInstance().filter(node::isBoundTo).stream())
        .collect(Collectors.toUnmodifiableSet());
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
    if (oldScripts.contains(member.instance())) {
      reasons.add("the node script is too old for this version of Apiarist");
    } else if (unprotected.contains(member.instance())) {
      reasons.add(
          "new nodes get grace periods at a reboot, higher kernel limits and protection from a"
              + " full disk, and workers by default a memory reserve");
    } else if (unmeasured.contains(member.instance())) {
      reasons.add("the node lacks the program that reports its use");
    }
    ScheduledEvent event = events.get(member.instance());
    if (event != null) {
      reasons.add(event.describe());
    }
    return reasons;
  }
}
