package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The instances in service that the swarm lacks. No scale-down chooses them, because one may run
 * the only current database. After a restore, Apiarist replaces such workers and keeps their disks.
 */
public record MissingNodes(ControllerMemory memory) {
  public static final String WHY_STAY =
      "the swarm has no node for it, so its containers and data are unknown. Check them, and terminate it";

  /** When an instance in service was first seen without a node. */
  public static final Kind<Instant> SINCE = Kind.since("MISSING_NODE", Duration.ofDays(2));

  /** The swarm has lacked the instance since it was restored. */
  public static final Kind<Boolean> LEFT_BY_RESTORE =
      Kind.present("LEFT_BY_RESTORE", Duration.ofDays(30));

  public static List<InstanceId> find(List<Group> groups, List<Node> nodes) {
    Set<InstanceId> known =
        nodes.stream().flatMap(it -> it.instance().stream()).collect(Collectors.toSet());
    return groups.stream()
        .flatMap(it -> it.members().stream())
        .filter(it -> it.isInService() && !known.contains(it.instance()))
        .map(Group.Member::instance)
        .toList();
  }

  /** Notes the instances that a restored swarm lacks, before the controller trusts its leader. */
  public void noteAll(List<Group> groups, List<Node> nodes) {
    for (InstanceId instance : find(groups, nodes)) {
      memory.restart(SINCE, instance.value());
      memory.put(LEFT_BY_RESTORE, instance.value(), true);
    }
  }

  public boolean isLeftByRestore(InstanceId instance) {
    return memory.has(LEFT_BY_RESTORE, instance.value());
  }

  /** Notes that an instance has a node. */
  public void forget(InstanceId instance) {
    memory.forget(SINCE, instance.value());
    memory.forget(LEFT_BY_RESTORE, instance.value());
  }

  /** Returns why an instance without a node must stay. One that is still joining need not. */
  Optional<String> whyStay(InstanceId instance) {
    return memory.has(SINCE, instance.value()) ? Optional.of(WHY_STAY) : Optional.empty();
  }
}
