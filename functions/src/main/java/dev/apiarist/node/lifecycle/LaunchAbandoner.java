package dev.apiarist.node.lifecycle;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Abandons failed launches and prevents endless retries.
 *
 * <p>Auto Scaling replaces an abandoned instance at once. After several failures in a row, the
 * group's desired capacity is lowered to the instances in service and the group cools down.
 * Launches that fail during or shortly after an outage of the managers do not count, and neither do
 * those into a warm pool: fewer nodes would not end them.
 */
record LaunchAbandoner(ClusterClients clients, LifecycleActions actions) {
  private static final int CONSOLE_LENGTH = 2000;

  /** A launch was abandoned, and no launch of the group has succeeded since. */
  private static final Kind<Boolean> ABANDONED = Kind.present("ABANDONED", Duration.ofDays(1));

  /** Completes the hook last, so everything before it can be repeated. */
  void abandon(
      ControllerMemory memory, PendingLifecycleAction launch, String reason, boolean outage) {
    Group group = launch.group();
    Map<String, Object> inputs = launch.inputs();
    inputs.put("seconds", launch.age(clients.now()).toSeconds());
    if (outage) {
      inputs.put("managersUnreachable", true);
    }
    if (!memory.has(PendingLifecycleAction.BOOTSTRAP_FAILED, launch.instance().value())) {
      inputs.put("console", endOfConsole(launch.instance()));
    }
    JournalWriter journalWriter = clients.journalWriter(DecisionKind.JOIN);
    journalWriter.record(Subject.of(launch.instance()), Outcome.FAILED, reason, inputs);
    Upgrade.running(memory)
        .ifPresent(
            upgrade ->
                upgrade.report(
                    memory,
                    Upgrade.Status.STOPPED,
                    "%s of group %s did not join: %s"
                        .formatted(launch.instance(), group.shortName(), reason)));
    if (!launch.member().isWarm()) {
      Doubt.raise(
          memory,
          group.pool(),
          Doubt.Cause.LAUNCH,
          "an instance did not join: " + reason,
          clients.now());
    }
    if (launch.isManager()) {
      clients.managerChange().end(launch.instance());
    } else if (!outage && !launch.member().isWarm()) {
      memory.put(ABANDONED, key(group, launch.instance().value()), true);
      if (countAbandoned(memory, group) >= NodeLifecyclePolicy.MAX_ABANDONED_LAUNCHES) {
        // If the group is locked now, the next abandoned launch starts the cool-down.
        GroupCapacity capacity = clients.capacity();
        capacity.change(
            group,
            locked -> {
              String desired = coolDown(locked);
              record(locked.group(), desired, journalWriter);
              forget(memory, group);
            });
        otherSizes(group).forEach(size -> capacity.change(size, this::coolDown));
      }
    }
    actions.complete(memory, launch, Group.LifecycleHook.Result.ABANDON);
  }

  private String endOfConsole(InstanceId instance) {
    try {
      String output = clients.instances().consoleOutput(instance);
      String text = Excerpt.withoutJoinTokens(output).replaceAll("[\\p{Cntrl}&&[^\n]]", "").strip();
      return text.substring(Math.max(0, text.length() - CONSOLE_LENGTH));
    } catch (DependencyException failed) {
      return "cannot be read: " + failed.getMessage();
    }
  }

  static void forget(ControllerMemory memory, Group group) {
    memory.retain(ABANDONED, launch -> !launch.startsWith(key(group, "")));
  }

  /** Counts abandoned instances, so a repeated step counts once. */
  private static long countAbandoned(ControllerMemory memory, Group group) {
    return memory.subjects(ABANDONED).stream()
        .filter(launch -> launch.startsWith(key(group, "")))
        .count();
  }

  private static String key(Group group, String instance) {
    return group.pool() + "#" + instance;
  }

  /** They have the same machine image, so their launches would fail too. */
  private List<Group> otherSizes(Group group) {
    return group.hasSizes()
        ? clients.groups().groups().stream()
            .filter(it -> it.pool().equals(group.pool()) && !it.name().equals(group.name()))
            .toList()
        : List.of();
  }

  private static int inService(Group group) {
    return (int) group.members().stream().filter(Group.Member::isInService).count();
  }

  /** Returns what happens to the desired capacity. */
  private String coolDown(GroupCapacity.LockedGroup locked) {
    Group group = locked.group();
    int lowered = Math.max(group.min(), inService(group));
    String desired = "stays " + group.desired();
    if (lowered < group.desired() && clients.groups().refreshInProgress(group.name())) {
      desired += " (an instance refresh is in progress)";
    } else if (lowered < group.desired()) {
      locked.lowerDesiredCapacity(lowered);
      desired = "is lowered to " + lowered;
    }
    clients
        .leases()
        .claim(LeaseKeys.coolDown(group.name()), clients.now(), NodeLifecyclePolicy.COOL_DOWN);
    return desired;
  }

  private void record(Group group, String desired, JournalWriter journalWriter) {
    journalWriter.record(
        Subject.of(group),
        Outcome.REFUSED,
        "its last %d launches were abandoned: desired %s, and it cools down until %s"
            .formatted(
                NodeLifecyclePolicy.MAX_ABANDONED_LAUNCHES,
                desired,
                clients.now().plus(NodeLifecyclePolicy.COOL_DOWN)),
        Map.of(
            "group", group.pool(),
            "desired", group.desired(),
            "inService", inService(group),
            "min", group.min()));
  }
}
