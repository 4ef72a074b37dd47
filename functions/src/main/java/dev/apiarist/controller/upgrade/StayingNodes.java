package dev.apiarist.controller.upgrade;

import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalLimit;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.pass.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The out-of-date nodes that an upgrade cannot replace, and why. */
final class StayingNodes {
  private static final int MAX_REASON_LENGTH = 2000;

  /** A job that has run for longer may never end, so its node counts as one that must stay. */
  private static final Duration LONGEST_JOB = Duration.ofDays(1);

  private final ClusterState state;
  private final OutOfDateNodes outOfDate;
  private final Instant now;
  private @Nullable RemovalRules rules;

  StayingNodes(ClusterState state, OutOfDateNodes outOfDate, Instant now) {
    this.state = state;
    this.outOfDate = outOfDate;
    this.now = now;
  }

  Stream<Group.Member> outOfDate() {
    return state.groups().stream().flatMap(it -> it.members().stream()).filter(outOfDate::contains);
  }

  boolean hasFailed() {
    return outOfDate().flatMap(member -> blockers(member).stream()).anyMatch(Blocker::isFailure);
  }

  /** Returns the services whose failures keep some of these nodes. */
  Stream<Service> failing(List<Group.Member> members) {
    Set<ServiceId> ids =
        members.stream()
            .flatMap(member -> blockers(member).stream())
            .filter(Blocker::isFailure)
            .flatMap(it -> it.service().stream())
            .collect(Collectors.toSet());
    return state.services().stream().filter(it -> ids.contains(it.id()));
  }

  boolean mayLeave(Group.Member member) {
    return blockers(member).isEmpty() && distantRun(member).isEmpty();
  }

  /** Names a job after which one of these nodes can leave. Empty if a failure keeps any of them. */
  Optional<String> awaitedJob(List<Group.Member> members) {
    if (members.stream().flatMap(it -> blockers(it).stream()).anyMatch(Blocker::isFailure)) {
      return Optional.empty();
    }
    return members.stream()
        .flatMap(it -> (blockers(it).isEmpty() ? distantRun(it) : runningJob(it)).stream())
        .findFirst();
  }

  /** Whether a node can leave as soon as the jobs that run on it have ended. */
  boolean leavesAfterRunningJob(Group.Member member) {
    return runningJob(member).isPresent() && distantRun(member).isEmpty();
  }

  private Optional<String> runningJob(Group.Member member) {
    List<Blocker> all = blockers(member);
    return all.stream()
        .findFirst()
        .filter(_ -> all.stream().allMatch(it -> endsWithJob(it, member)))
        .map(it -> name(member) + " waits, because " + it.why());
  }

  private boolean endsWithJob(Blocker blocker, Group.Member member) {
    Optional<NodeId> node = state.nodeOf(member.instance()).map(Node::id);
    return (blocker.kind() == Blocker.Kind.NOT_RESTARTED || blocker.kind() == Blocker.Kind.RUN)
        && state.services().stream()
            .filter(it -> blocker.service().equals(Optional.of(it.id())))
            .filter(Service::runsToCompletion)
            .flatMap(it -> state.tasksOf(it).stream())
            .filter(it -> it.node().equals(node))
            .anyMatch(it -> it.holdsResources() && it.created().plus(LONGEST_JOB).isAfter(now));
  }

  /** A manager is drained at once, and waits for the run then. */
  private Optional<String> distantRun(Group.Member member) {
    return state
        .nodeOf(member.instance())
        .filter(node -> node.role() == Node.Role.WORKER)
        .flatMap(
            node -> rules().waitFor(RemovalLimit.REPEATING_JOB, node).map(it -> it.describe(node)));
  }

  private RemovalRules rules() {
    if (rules == null) {
      rules = NodeFaults.rules(state, now);
    }
    return rules;
  }

  private List<Blocker> blockers(Group.Member member) {
    RemovalPurpose purpose =
        lacksNewManager(member) ? RemovalPurpose.MANAGER_WITHOUT_SUCCESSOR : RemovalPurpose.UPGRADE;
    return state
        .nodeOf(member.instance())
        .map(node -> rules().reasonsToStay(node, purpose))
        .orElse(List.of());
  }

  /** No manager is bought during a run, because an even number of managers must not last. */
  private boolean lacksNewManager(Group.Member member) {
    return state.groups().stream()
        .filter(it -> it.role() == Node.Role.MANAGER && it.members().contains(member))
        .anyMatch(it -> it.desired() <= it.min());
  }

  /** Returns a line for each reason and its remedy, because hundreds of nodes may share one. */
  String describe(List<Group.Member> members) {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (Group.Member member : members) {
      for (Blocker blocker : blockers(member)) {
        byReason
            .computeIfAbsent(Excerpt.printable(blocker.describe()), _ -> new ArrayList<>())
            .add(name(member));
      }
    }
    return Excerpt.of(
        byReason.entrySet().stream()
            .map(it -> String.join(", ", it.getValue()) + " must stay: " + it.getKey())
            .collect(Collectors.joining("\n")),
        MAX_REASON_LENGTH);
  }

  private String name(Group.Member member) {
    return state.nodeOf(member.instance()).map(Node::name).orElse(member.instance().value());
  }
}
