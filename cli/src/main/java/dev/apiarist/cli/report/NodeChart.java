package dev.apiarist.cli.report;

import static dev.apiarist.autoscaling.plan.ResourceText.count;
import static dev.apiarist.autoscaling.plan.ResourceText.cpus;
import static dev.apiarist.autoscaling.plan.ResourceText.gib;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cli.view.Reports;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.UseReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Draws the reserved CPUs and memory of nodes as bars, and adds their use if it is known. */
record NodeChart(ClusterSnapshot snapshot, Reports reports) {
  private static final int BAR_LENGTH = 20;

  List<String> header() {
    String counts =
        "%s: %s, %s, %s"
            .formatted(
                snapshot.takenAt(),
                count(snapshot.swarm().nodes().size(), "node"),
                count(snapshot.swarm().services().size(), "service"),
                count(reports.pendingTasks(), "pending task"));
    return snapshot.usage().nodes().isEmpty()
        ? List.of(counts)
        : List.of(counts, "The bars show what tasks reserve, not what they use.");
  }

  /** Returns each group with its nodes, after an empty line. */
  List<String> groups() {
    List<String> lines = new ArrayList<>();
    List<Node> rest = new ArrayList<>(snapshot.swarm().nodes());
    for (Pool pool : reports.pools()) {
      Set<NodeId> ids = pool.members().stream().flatMap(it -> it.node().stream()).collect(toSet());
      List<Node> nodes = rest.stream().filter(it -> ids.contains(it.id())).toList();
      rest.removeIf(it -> ids.contains(it.id()));
      lines.addAll(List.of("", pool.own().title() + (pool.own().isForeign() ? "" : limits(pool))));
      lines.addAll(lines(nodes, pool.hasSizes()));
    }
    if (!rest.isEmpty()) {
      lines.addAll(List.of("", snapshot.groups().isEmpty() ? "nodes" : reports.titleOfOthers()));
      lines.addAll(lines(rest, false));
    }
    return lines;
  }

  private String limits(Pool pool) {
    long growth = reports.growth(pool.name());
    return ": desired %d, min %d, max %d".formatted(pool.desired(), pool.min(), pool.max())
        + CostCeiling.dollars(pool.sizes()).map(", at most $%d a month"::formatted).orElse("")
        + (growth == 0 ? "" : " -> grows to " + (pool.desired() + growth));
  }

  /** Returns the nodes that are above the limit now, but are not among the hot ones. */
  Stream<String> busyNodes(Set<NodeId> hot) {
    return snapshot.swarm().nodes().stream()
        .filter(it -> !hot.contains(it.id()))
        .filter(it -> snapshot.usage().of(it.id()).filter(Usage.NodeUse::isHot).isPresent())
        .map(it -> "! " + name(it) + ": it uses " + use(it).orElseThrow());
  }

  /**
   * One line for each node, with aligned columns. Unschedulable nodes without tasks share a line.
   *
   * @param withTypes whether lines name the instance type
   */
  private List<String> lines(List<Node> all, boolean withTypes) {
    Map<String, List<Node>> unschedulable = new LinkedHashMap<>();
    List<Node> nodes = new ArrayList<>();
    for (Node node : all) {
      if (node.isSchedulable() || !reports.tasks(node).isEmpty()) {
        nodes.add(node);
      } else {
        unschedulable.computeIfAbsent(state(node), it -> new ArrayList<>()).add(node);
      }
    }
    int width = nodes.stream().mapToInt(node -> name(node).length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (Node node : nodes) {
      Resources reserved = reports.reserved(node);
      Resources size = node.resources();
      lines.add(
          "  %s  cpu [%s] %-9s  memory [%s] %-9s  %s%s"
              .formatted(
                  name(node) + " ".repeat(width - name(node).length()),
                  bar(reserved.nanoCpus(), size.nanoCpus()),
                  cpus(reserved.nanoCpus()) + "/" + cpus(size.nanoCpus()),
                  bar(reserved.memoryBytes(), size.memoryBytes()),
                  gib(reserved.memoryBytes()) + "/" + gib(size.memoryBytes()) + " GiB",
                  count(reports.tasks(node).size(), "task")
                      + use(node).map(", uses "::concat).orElse("")
                      + (withTypes ? type(node) : "")
                      + volumes(node),
                  node.isSchedulable() ? "" : ", unschedulable (" + state(node) + ")"));
    }
    unschedulable.forEach(
        (state, idle) ->
            lines.add(
                "  %s without tasks (%s)%s"
                    .formatted(count(idle.size(), "node"), state, names(idle))));
    return lines;
  }

  /** Apiarist's own managers usually run no tasks, so their names do not matter. */
  private String names(List<Node> idle) {
    return idle.stream().allMatch(it -> it.role() == Node.Role.MANAGER && it.instance().isPresent())
        ? ""
        : idle.stream().map(this::name).collect(joining(", ", ": ", ""));
  }

  /** Such as {@code 97 % of its CPU and 12 % of its memory}. */
  private Optional<String> use(Node node) {
    Resources size = node.resources();
    return snapshot
        .usage()
        .of(node.id())
        .map(Usage.NodeUse::current)
        .map(
            it ->
                "%d %% of its CPU and %d %% of its memory"
                    .formatted(
                        UseReport.percent(it.nanoCpus(), size.nanoCpus()),
                        UseReport.percent(it.memoryBytes(), size.memoryBytes())));
  }

  private static String type(Node node) {
    return node.instanceType().isEmpty() ? "" : ", " + node.instanceType();
  }

  /** The block volumes that its tasks use. They move with their tasks. */
  private String volumes(Node node) {
    Set<String> used = new TreeSet<>();
    for (Task task : reports.tasks(node)) {
      String service = reports.service(task.service().value());
      task.revision().template().blockMounts().forEach(it -> used.add(it.nameFor(task, service)));
    }
    return used.isEmpty() ? "" : ", block volumes " + String.join(", ", used);
  }

  private String name(Node node) {
    return reports.names.of(node.id().value());
  }

  private static String bar(long used, long all) {
    int cells =
        all <= 0 ? 0 : (int) Math.min(BAR_LENGTH, Math.round((double) used * BAR_LENGTH / all));
    return "#".repeat(cells) + ".".repeat(BAR_LENGTH - cells);
  }

  private static String state(Node node) {
    return node.state().name().toLowerCase(Locale.ROOT) + ", " + node.availability().word();
  }
}
