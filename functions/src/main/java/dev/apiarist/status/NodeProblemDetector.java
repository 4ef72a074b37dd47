package dev.apiarist.status;

import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.NodeRecheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Finds nodes that run no tasks, and global services that have no node. */
final class NodeProblemDetector {
  /** Longer than a reboot for maintenance takes. */
  private static final Duration LONG_DRAIN = Duration.ofMinutes(30);

  private static final Duration SILENCE = Duration.ofMinutes(5);
  private static final int MAX_NAMES = 5;

  private final SwarmProblemDetector swarm;

  /** Created for the first node that needs it. */
  private @Nullable RemovalCheck check;

  NodeProblemDetector(SwarmProblemDetector swarm) {
    this.swarm = swarm;
  }

  void detect() {
    swarm.state().nodes().forEach(this::checkDrained);
    checkStalledReleases();
    swarm.state().services().stream().filter(Service::isGlobal).forEach(this::checkGlobal);
    checkReports();
  }

  /** One problem for each cause, because an update or an outage concerns all nodes alike. */
  private void checkReports() {
    Usage usage = swarm.snapshot().usage();
    List<String> old = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (Node node : swarm.state().nodes()) {
      Usage.Missing missing = usage.missing().get(node.id());
      if (missing != null && !missing.since().plus(SILENCE).isAfter(swarm.now())) {
        boolean canReport =
            missing.hasReported() || node.engineLabels().containsKey(LabelKeys.USAGE);
        (canReport ? silent : old).add(node.name());
      }
    }
    if (!old.isEmpty()) {
      swarm.add(
          "use",
          "nodes of an earlier version do not report their use: " + some(old),
          "./apiarist upgrade replaces them");
    }
    if (!silent.isEmpty()) {
      swarm.add(
          "use",
          "no report from " + some(silent) + " for 5 minutes, so plans assume the use there",
          "run journalctl -u apiarist-usage on the node");
    }
  }

  private static String some(List<String> names) {
    return ResourceText.some(names.stream().sorted().toList(), MAX_NAMES);
  }

  /**
   * Reports a node that is Down. Its data is named before the command that removes it.
   *
   * @param advice what to do if it has no data; the command that removes it follows
   */
  void reportDown(Node node, String what, String advice) {
    Optional<String> data = data(node);
    swarm.add(
        node.id().value(),
        what + data.map(", and "::concat).orElse(""),
        (data.isPresent() ? "start its machine. If the data is lost or not needed: " : advice)
            + removal(node));
  }

  /** Swarm removes no manager, not even one that is Down. */
  private static String removal(Node node) {
    return (node.role() == Node.Role.MANAGER ? "docker node demote " + node.id() + " && " : "")
        + "docker node rm --force "
        + node.id();
  }

  /** Says which data is on a node, such as {@code db has a local volume on it}. */
  Optional<String> data(Node node) {
    if (check == null) {
      check = new RemovalCheck(swarm.snapshot());
    }
    return check.blockers(node).stream()
        .filter(it -> it.kind() == RemovalCheck.Blocker.Kind.DATA && it.service().isPresent())
        .map(RemovalCheck.Blocker::why)
        .reduce((one, other) -> one + "; " + other);
  }

  private void checkStalledReleases() {
    NodeRecheck recheck = new NodeRecheck(swarm.state());
    BiConsumer<String, String> report =
        (subject, what) ->
            swarm.see(
                subject,
                what,
                "deploy a corrected version, or roll it back; ",
                "docs/rules.md#stalled-releases");
    for (Node node : swarm.state().nodes().stream().filter(Node::isHeld).toList()) {
      String what = "it is paused for up to an hour. When it becomes active, Swarm may stop ";
      recheck.risk(node).ifPresent(risk -> report.accept(node.id().value(), what + risk));
    }
    recheck.endangered(swarm.now()).values().stream()
        .distinct()
        .map(
            "a change of a node could stop %s. So some labels, reliefs and removals wait"
                ::formatted)
        .forEach(what -> report.accept("nodes", what));
  }

  private void checkDrained(Node node) {
    boolean isForgotten =
        node.role() == Node.Role.WORKER
            && node.isReady()
            && node.availability() == Node.Availability.DRAIN
            && !isLeaving(node)
            && node.updatedAt().filter(at -> at.plus(LONG_DRAIN).isBefore(swarm.now())).isPresent();
    if (isForgotten) {
      Optional<String> data = data(node);
      swarm.add(
          node.id().value(),
          "it is drained, so its machine costs money without running tasks"
              + data.map(", and "::concat).orElse(""),
          "docker node update --availability active "
              + node.id()
              + (data.isPresent() || node.instance().isPresent()
                  ? ""
                  : ". Or terminate its machine, if it has no files that you need"));
    }
  }

  private boolean isLeaving(Node node) {
    return Removal.isLeaving(node)
        || node.nodeLabels().containsKey(LabelKeys.CORDONED)
        || swarm.snapshot().groups().stream()
            .flatMap(group -> group.members().stream())
            .anyMatch(it -> it.isTerminating() && it.node().equals(Optional.of(node.id())));
  }

  /** Such a service wants no tasks, so Swarm shows it as complete: 0/0. */
  private void checkGlobal(Service service) {
    if (service.constraints().isEmpty()
        || isForAbsentWindows(service)
        || swarm.snapshot().groups().stream().anyMatch(group -> mayLaunchFor(service, group))) {
      return;
    }
    List<Node> allowed = allowed(service);
    String constraints = String.join(", ", service.constraints());
    if (allowed.isEmpty()) {
      swarm.add(
          service.name(),
          "this global service runs nowhere: no node meets " + constraints,
          service.keepsFiles()
              ? "correct its constraints, or label a node. If it has run before, choose the nodes with its data: it starts empty on any other node"
              : "correct its constraints, or " + NodeObstacles.addLabel(hasNoGroupToTag()));
    } else if (allowed.stream().allMatch(node -> node.availability() == Node.Availability.DRAIN)) {
      Node node = allowed.getFirst();
      swarm.add(
          service.name(),
          "this global service runs nowhere: only drained nodes meet " + constraints,
          node.role() == Node.Role.MANAGER && node.instance().isPresent()
              ? "remove the constraint or set managers.availability: active, and activate the present managers"
              : "docker node update --availability active " + node.id());
    }
  }

  /** Stack files such as Portainer's have an agent for each operating system. */
  private boolean isForAbsentWindows(Service service) {
    return Constraint.parseAll(service.constraints()).orElse(List.of()).stream()
        .filter(
            it ->
                it.key() == Constraint.Key.OS
                    && it.isEqual()
                    && it.value().equalsIgnoreCase("windows"))
        .anyMatch(it -> swarm.state().nodes().stream().noneMatch(it::isMetBy));
  }

  private boolean hasNoGroupToTag() {
    List<Group> groups = swarm.snapshot().groups();
    return groups.isEmpty() || Group.isForeignSwarm(groups);
  }

  /** A group of workers may have no nodes for a while. Its agents then have nothing to do. */
  private static boolean mayLaunchFor(Service service, Group group) {
    return !group.isForeign()
        && group.role() == Node.Role.WORKER
        && group
            .template()
            .map(template -> template.node(new NodeId("+"), group.role()))
            .map(node -> Constraint.areMet(node, service.constraints()))
            .orElse(group.desired() == 0);
  }

  private List<Node> allowed(Service service) {
    return swarm.state().nodes().stream()
        .filter(node -> Constraint.areMet(node, service.constraints()))
        .toList();
  }
}
