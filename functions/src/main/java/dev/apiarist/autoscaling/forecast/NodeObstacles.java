package dev.apiarist.autoscaling.forecast;

import static java.util.stream.Collectors.joining;

import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.Scenario;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains a pending task by the nodes that the swarm has. No advice sends a service with local
 * data to another node, because it would start empty there.
 */
public record NodeObstacles(PlanningContext context, TaskSpecRevision revision) {
  private static final int NAMED = 3;

  /** Whether Apiarist runs none of the groups. */
  boolean isForeignSwarm() {
    return isForeignSwarm(context);
  }

  public static boolean isForeignSwarm(PlanningContext context) {
    return Group.isForeignSwarm(context.groups.stream().map(GroupForecast::facts).toList());
  }

  public boolean keepsData() {
    return keepsData(context, revision.service());
  }

  public static boolean keepsData(PlanningContext context, ServiceId id) {
    return context.service(id).filter(Service::keepsFiles).isPresent();
  }

  /** Whether a pending task replaces one that has left its data on a node. */
  boolean hasLeftData() {
    if (!keepsData()) {
      return false;
    }
    List<Task> tasks = context.observed.tasksOf(revision.service());
    Set<Long> pending =
        tasks.stream().filter(Task::isPending).map(Task::slot).collect(Collectors.toSet());
    return tasks.stream()
        .anyMatch(task -> task.node().isPresent() && pending.contains(task.slot()));
  }

  /** Finds nodes that are Down, paused or drained, if the constraints allow no other node. */
  public Optional<Obstacle> stoppedNodes() {
    List<Node> allowed = allowed();
    if (allowed.stream().anyMatch(Node::isSchedulable)) {
      return Optional.empty();
    }
    List<Node> stopped = allowed.stream().filter(this::canReturn).toList();
    if (stopped.isEmpty()) {
      return Optional.empty();
    }
    String nodes =
        stopped.stream()
            .limit(NAMED)
            .map(node -> node.name() + ", which is " + state(node))
            .collect(joining(", or for "));
    return Optional.of(
        new Obstacle(
            "it waits for "
                + nodes
                + (keepsData() && stopped.size() == 1 ? " and has its data" : ""),
            stopped.stream().limit(NAMED).map(NodeObstacles::restart).collect(joining(", or ")),
            stopped.getFirst().state() != Node.State.DOWN));
  }

  /** Apiarist itself pauses the nodes that it removes, and drains its managers. */
  private boolean canReturn(Node node) {
    return (node.state() == Node.State.DOWN || node.availability() != Node.Availability.ACTIVE)
        && !Removal.isLeaving(node)
        && !node.nodeLabels().containsKey(LabelKeys.CORDONED)
        && !(node.role() == Node.Role.MANAGER
            && node.instance().isPresent()
            && node.availability() == Node.Availability.DRAIN)
        && (keepsData() || fitsWhenEmpty(node.id()));
  }

  private boolean fitsWhenEmpty(NodeId node) {
    return Scenario.of(context.swarm.only(task -> false), context.now)
        .withActiveNode(node)
        .nodesFor(List.of(revision))
        .containsKey(node);
  }

  private static String state(Node node) {
    if (node.state() == Node.State.DOWN) {
      return "Down";
    }
    return node.availability() == Node.Availability.PAUSE ? "paused" : "drained";
  }

  /** Returns the advice for a node that a pending task waits for. */
  public static String restart(Node node) {
    return node.state() == Node.State.DOWN
        ? "start the machine of " + node.name()
        : "docker node update --availability active " + node.id();
  }

  /** Returns what to do about a constraint that nothing meets. */
  String remedy(String constraint) {
    return wholeHostname()
        .map("a constraint needs the whole hostname: node.hostname=="::concat)
        .orElseGet(() -> usualRemedy(constraint));
  }

  /** Finds the hostname whose short form a constraint asks for in vain. */
  private Optional<String> wholeHostname() {
    return Constraint.parseAll(constraints()).orElse(List.of()).stream()
        .filter(it -> it.key() == Constraint.Key.HOSTNAME && it.isEqual())
        .flatMap(
            it ->
                Hostnames.find(it.value(), context.swarm.nodes(), Node::hostname).stream()
                    .map(Node::hostname)
                    .filter(whole -> !whole.equals(it.value())))
        .findFirst();
  }

  private String usualRemedy(String constraint) {
    boolean isLabel = constraint.contains(".labels.");
    if (hasLostNode()) {
      return "the node with its data is gone. Get the files back: docs/runbook.md#files-from-a-kept-disk. Or remove this constraint to start empty";
    }
    if (keepsData()) {
      return (isLabel ? "label" : "change the constraint to match") + " the node that has its data";
    }
    return isLabel
        ? "remove the constraint or " + addLabel(isForeignSwarm())
        : "remove the constraint";
  }

  /** Whether the service is pinned to the node of its data, and that node takes tasks. */
  boolean isPinnedToOpenNode() {
    return context
            .service(revision.service())
            .flatMap(DataPin::of)
            .flatMap(DataPin::node)
            .isPresent()
        && allowed().stream().anyMatch(Node::isSchedulable);
  }

  private boolean hasLostNode() {
    return context
        .service(revision.service())
        .flatMap(DataPin::byAnyone)
        .filter(pin -> !isForeignSwarm() && pin.nodeAmong(context.swarm.nodes()).isEmpty())
        .isPresent();
  }

  /** A cluster's new nodes get their labels from the group, so a label set by hand is lost. */
  public static String addLabel(boolean hasNoGroupToTag) {
    return hasNoGroupToTag ? "label a node" : "give a group the label as a docker.* tag";
  }

  /** Explains without groups why more workers do not help. */
  List<Obstacle> inForeignSwarm() {
    List<Obstacle> unmet =
        constraints().stream()
            .filter(
                constraint ->
                    context.swarm.nodes().stream()
                        .noneMatch(node -> Constraint.areMet(node, List.of(constraint))))
            .map(constraint -> new Obstacle(constraint + " matches no node", remedy(constraint)))
            .toList();
    if (!unmet.isEmpty()) {
      return unmet;
    }
    List<Node> allowed = allowed();
    if (allowed.isEmpty()) {
      return List.of(
          new Obstacle(
              "no node meets all its constraints: " + String.join(", ", constraints()),
              remedy(String.join(", ", constraints()))));
    }
    if (allowed.stream().noneMatch(this::isLargeEnough)) {
      Node largest =
          allowed.stream()
              .max(Comparator.comparingLong(node -> node.resources().memoryBytes()))
              .orElseThrow();
      return List.of(
          new Obstacle(
              GroupCompatibility.shortage(
                  revision.template().reservation(),
                  largest.name() + ", its largest possible node,",
                  largest.resources(),
                  new HashSet<>()),
              hasLeftData() ? "reserve less" : "reserve less, or add a larger worker"));
    }
    if (hasLeftData()) {
      return List.of(
          new Obstacle(
              "it needs the node that has its data",
              "make room on that node, or start it: docker service ps %s names it"
                  .formatted(context.name(revision.service()))));
    }
    return List.of();
  }

  /** The obstacle of a task that may run on some nodes, but on no new worker. */
  Obstacle noRoom() {
    List<Node> allowed = allowed();
    return new Obstacle(
        "its constraints allow only %s%s, where it does not fit"
            .formatted(
                allowed.stream().limit(NAMED).map(Node::name).collect(joining(", ")),
                allowed.size() > NAMED ? " and " + (allowed.size() - NAMED) + " more" : ""),
        "make room there: docker service ps --no-trunc %s says what is missing"
            .formatted(context.name(revision.service())));
  }

  private boolean isLargeEnough(Node node) {
    Resources needed = revision.template().reservation();
    return needed.nanoCpus() <= node.resources().nanoCpus()
        && needed.memoryBytes() <= node.resources().memoryBytes();
  }

  private List<Node> allowed() {
    return context.swarm.nodes().stream()
        .filter(node -> Constraint.areMet(node, constraints()))
        .toList();
  }

  private List<String> constraints() {
    return revision.template().requirements().constraints();
  }
}
