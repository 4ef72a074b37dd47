package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.join;
import static dev.apiarist.cli.view.Format.or;
import static dev.apiarist.cli.view.Format.when;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A node, or an instance that has none.
 *
 * @param isIdle whether it is a manager that gets no tasks
 * @param step the step of its removal
 * @param cpus in billionths
 * @param tasks how many tasks of each service it has, by name
 * @param goes why the plan does not need it
 */
record NodeView(
    String id,
    String name,
    String hostname,
    String instance,
    String type,
    boolean isManager,
    boolean isLeader,
    boolean isIdle,
    NodeState state,
    String step,
    Share cpus,
    Share memory,
    List<Curve> curves,
    int count,
    Map<String, Long> tasks,
    String goes,
    List<Note> says,
    List<Note> facts) {

  /** What happens in each step of a removal. Only the last step cannot be rolled back. */
  private static final Map<String, String> STEPS =
      Map.of(
          "pause", "it gets no new tasks",
          "surge", "its tasks stop when new ones have kept running on other nodes",
          "deregister", "it leaves the load balancers, if it is in any",
          "drain", "its last tasks move, and must keep running on other nodes",
          "terminate", "its tasks run on other nodes, so it is removed",
          "rollback", "it takes tasks and connections again");

  /**
   * How much of a resource is reserved and used. Nothing is reserved without a snapshot.
   *
   * @param used {@link Curve#UNKNOWN} if it is not measured
   */
  record Share(long reserved, long used, long all) {
    /** The use arrives before the node's size, and is no share of anything until then. */
    static Share of(long reserved, JsonValue used, long all) {
      return new Share(reserved, used.has() && all > 0 ? used.number() : Curve.UNKNOWN, all);
    }

    boolean isMeasured() {
      return used != Curve.UNKNOWN;
    }

    String text(LongFunction<String> unit) {
      return when(
          all > 0,
          unit.apply(reserved)
              + " of "
              + unit.apply(all)
              + " reserved, "
              + (isMeasured() ? unit.apply(used) + " used" : "use unknown"));
    }
  }

  /**
   * @param id the node's ID, or else the instance's
   * @param group the name of its group, if Apiarist launches such nodes
   * @param lifecycle the state of its instance in the group
   * @param member what the status says about its instance
   */
  static NodeView read(
      Reports reports,
      List<Departure> departures,
      String id,
      String group,
      String lifecycle,
      JsonValue member) {
    Optional<Node> node = Optional.ofNullable(reports.nodes.get(id));
    Function<String, String> label = key -> node.map(it -> Reports.label(it, key)).orElse("");
    JsonValue status = reports.statusOfNode.getOrDefault(id, JsonValue.NONE);
    List<Task> tasks = node.map(reports::tasks).orElse(List.of());
    Optional<Departure> goes =
        departures.stream().filter(it -> it.nodes().contains(id)).findFirst();
    String step = reports.step(id);
    NodeState state =
        node.isPresent()
            ? state(node.get(), step, status, goes.filter(it -> !it.isReplacement()).isPresent())
            : stateWithoutNode(lifecycle, !reports.nodes.isEmpty());
    if (lifecycle.startsWith("Terminating")) {
      state = NodeState.LEAVES;
    } else if (state == NodeState.NORMAL && member.is("outOfDate")) {
      state = NodeState.OLD;
    }
    Optional<Node> manager = node.filter(it -> it.role() == Node.Role.MANAGER);
    String instance = node.isPresent() ? label.apply(LabelKeys.INSTANCE) : id;
    String type = label.apply(LabelKeys.INSTANCE_TYPE);
    String progress = or(reports.plain(status.text("removal", "waits")), meaning(step));
    JsonValue back = status.at("rollback");
    String cameBack =
        join(" did not run on other nodes: ", back.text("service"), back.text("error"));
    JsonValue use = reports.use.at("nodes", id);
    Resources size = node.map(Node::resources).orElse(Resources.NONE);
    Resources reserved = node.map(reports::reserved).orElse(Resources.NONE);
    Share cpus = Share.of(reserved.nanoCpus(), use.at("nanoCpus"), size.nanoCpus());
    Share memory = Share.of(reserved.memoryBytes(), use.at("memoryBytes"), size.memoryBytes());
    String hostname = node.map(Node::hostname).orElse("");
    return new NodeView(
        id,
        reports.names.of(id),
        hostname,
        instance,
        type,
        manager.isPresent(),
        node.filter(Node::isLeader).isPresent(),
        manager.filter(it -> it.availability() != Node.Availability.ACTIVE).isPresent(),
        state,
        step,
        cpus,
        memory,
        Curve.of(use.at("day"), cpus, memory),
        tasks.size(),
        tasks.stream()
            .map(it -> it.service().value())
            .filter(reports.services::containsKey)
            .collect(groupingBy(reports::service, TreeMap::new, counting())),
        goes.map(it -> it.change().why()).orElse(""),
        Note.known(
            Stream.of(
                new Note(
                    state.word, state == NodeState.BACK ? reports.plain(cameBack) : state.meaning),
                new Note("Why", node.map(NodeView::whyPaused).orElse("")),
                new Note("Step " + step, progress),
                goes.isPresent() ? goes.get().note() : stays(reports, id, status, group, state))),
        Note.of(
            "hostname",
            when(!reports.names.of(id).startsWith(hostname), hostname),
            "group",
            group,
            "instance",
            instance,
            "type",
            join(", ", type, label.apply(LabelKeys.PURCHASE)),
            "zone",
            or(label.apply(LabelKeys.ZONE), member.text("zone")),
            "address",
            node.map(Node::address).orElse(""),
            "Docker",
            node.map(Node::engineVersion).orElse(""),
            "launched",
            reports.plain(member.text("since")),
            "cost",
            Format.monthly(member.number("dollarsPerMonth")),
            "CPUs",
            cpus.text(Format::cpus),
            "memory",
            memory.text(Format::gibibytes),
            "memory reserve",
            node.map(Node::memoryReserveBytes)
                .filter(it -> it > 0)
                .map(it -> Format.memory(it) + ", kept from containers")
                .orElse(""),
            "disk",
            disk(use)));
  }

  /** Empty unless the controller will end the pause. */
  private static String whyPaused(Node node) {
    return when(
        node.isHeld(),
        "Swarm could stop tasks on an active node. It becomes active when that is safe");
  }

  private static String disk(JsonValue use) {
    return Format.when(
        use.has("diskPercent"),
        "%d%% full, %s free, %d%% of inodes used"
            .formatted(
                use.number("diskPercent"),
                Format.memory(use.number("diskFreeBytes")),
                use.number("inodesPercent")));
  }

  /** Whether it joins, leaves or returns now. */
  boolean isMoving() {
    return !step.isEmpty() || state == NodeState.JOINS || state == NodeState.LEAVES;
  }

  /** The plan does not look at single nodes of a group that cannot shrink. */
  private static Note stays(
      Reports reports, String id, JsonValue status, String group, NodeState state) {
    JsonValue refused = reports.refusalOfNode.getOrDefault(id, JsonValue.NONE);
    if (!refused.has() && (state == NodeState.NORMAL || state == NodeState.OLD)) {
      refused = status.at("stays");
      if (!refused.has()) {
        return reports
            .plan
            .each("refused")
            .filter(it -> !it.has("node") && it.text("what").startsWith("scale-down of"))
            .filter(it -> reports.title(it.text("subject")).equals(group))
            .map(it -> Refusal.read(reports, it).note())
            .findFirst()
            .orElse(new Note("", ""));
      }
    }
    return new Note("It stays", reports.plain(refused.text("why")), Refusal.remedy(refused), "");
  }

  static String meaning(String step) {
    return STEPS.getOrDefault(step, "");
  }

  private static NodeState state(Node node, String step, JsonValue status, boolean isUnneeded) {
    if (node.state() == Node.State.DOWN) {
      return NodeState.DOWN;
    } else if (!List.of("", "rollback").contains(step)) {
      return NodeState.LEAVES;
    } else if (node.availability() == Node.Availability.PAUSE) {
      return NodeState.PAUSED;
    } else if (node.availability() == Node.Availability.DRAIN && node.role() == Node.Role.WORKER) {
      return NodeState.DRAINED;
    } else if (isUnneeded) {
      return NodeState.UNNEEDED;
    }
    return status.has("rollback") ? NodeState.BACK : NodeState.NORMAL;
  }

  private static NodeState stateWithoutNode(String lifecycle, boolean managersAnswer) {
    if (lifecycle.startsWith("Pending")) {
      return NodeState.JOINS;
    }
    return managersAnswer ? NodeState.UNKNOWN : NodeState.NORMAL;
  }
}
