package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.count;
import static dev.apiarist.cli.view.Format.join;
import static dev.apiarist.cli.view.Format.monthly;
import static dev.apiarist.cli.view.Format.prefixed;
import static dev.apiarist.cli.view.Format.verb;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.group.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happens to some nodes, groups or services, or could happen.
 *
 * @param about their addresses
 * @param what the words after their names
 * @param isPlanned whether it has not begun. Nodes may still be needed until they leave
 * @param steps further lines, for which only {@code plan} has room
 */
public record Change(
    List<String> about, String what, String why, boolean isPlanned, List<String> steps) {
  Change(String about, String what, String why, boolean isPlanned) {
    this(List.of(about), what, why, isPlanned, List.of());
  }

  public String title() {
    return join(" ", Format.some(about), what);
  }

  public String text() {
    return title() + ": " + why;
  }

  /** Returns it as a sentence of its subject's details. */
  Note note() {
    return new Note("It " + what, why);
  }

  public static Stream<Change> increases(Reports reports) {
    return reports.plan.each("scaleUp").map(it -> increase(reports, it));
  }

  static Change increase(Reports reports, JsonValue increase) {
    String name = increase.text("group");
    Optional<Group> group = reports.group(name);
    int from = (int) increase.number("from");
    int to = (int) increase.number("to");
    String why = reports.plain(increase.text("why"));
    String cost = prefixed(" for ", monthly(increase.number("dollarsPerMonth")));
    String what = "grows from " + from + " to " + count(to, "node");
    if (reports.isExample(name)) {
      String like = " like " + group.orElseThrow().tags().get(Group.LIKE_TAG);
      what = "add " + count(to - from, "more worker") + reports.shorten(like);
      return new Change(List.of(), what + cost, why, false, List.of());
    } else if (reports.takesBack(increase) > 0) {
      what = "takes back " + count(reports.takesBack(increase), "leaving node");
      return new Change(reports.address(name), what, why, false);
    } else if (reports.isForeign) {
      what = "needs " + count(to, "node") + " instead of " + from;
    } else if (group.filter(Group::hasSizes).isPresent()) {
      what = "grows by " + CapacityPlan.nodesOf(group.orElseThrow(), to - from);
    }
    return new Change(reports.address(name), what + cost, why, false);
  }

  public static Stream<Change> stuckTasks(Reports reports) {
    return reports.plan.each("releaseStuckTasks").map(it -> stuckTasks(reports, it));
  }

  private static Change stuckTasks(Reports reports, JsonValue stuck) {
    String service = reports.service(stuck.text("service"));
    String what =
        reports.isForeign ? "needs docker service update --force " + service : "is scheduled again";
    return new Change(service, what, reports.plain(stuck.text("why")), false);
  }

  /** Returns what Apiarist does now and next, or what the user of another swarm could do. */
  static List<Change> doing(
      Reports reports,
      List<GroupView> groups,
      List<Departure> departures,
      List<JournalEntry> journal) {
    List<Change> changes = new ArrayList<>(inProgress(reports, groups, journal).toList());
    Set<String> leaving =
        groups.stream()
            .flatMap(it -> it.nodes().stream())
            .filter(it -> it.state() == NodeState.LEAVES)
            .map(NodeView::id)
            .collect(Collectors.toSet());
    Stream.concat(HotNodes.read(reports), increases(reports)).forEach(changes::add);
    changes.addAll(
        Departure.together(
            reports,
            departures.stream()
                .filter(it -> !it.adviceOnly())
                .filter(it -> it.isReplacement() || !leaving.containsAll(it.nodes()))));
    stuckTasks(reports).forEach(changes::add);
    for (JsonValue it : blockedVolumes(reports).toList()) {
      String what = "needs its volume " + it.text("volume");
      changes.add(new Change(it.text("service"), what, reports.plain(it.text("reason")), true));
    }
    return changes;
  }

  /** Returns the removals and rollbacks that have begun. */
  public static Stream<Change> removals(Reports reports, List<Departure> departures) {
    return inProgress(reports, GroupView.read(reports, departures), List.of())
        .filter(it -> !it.why.isEmpty());
  }

  private static Stream<Change> inProgress(
      Reports reports, List<GroupView> groups, List<JournalEntry> journal) {
    return groups.stream()
        .filter(_ -> !reports.isForeign)
        .flatMap(
            group ->
                Format.alike(
                        group.nodes().stream().filter(NodeView::isMoving),
                        it -> List.of(it.state(), progress(it, journal)))
                    .map(nodes -> move(nodes, group, journal)));
  }

  static Stream<JsonValue> blockedVolumes(Reports reports) {
    return reports.status.each("volumes").filter(it -> it.text("state").matches("waiting|refused"));
  }

  private static Change move(List<NodeView> nodes, GroupView group, List<JournalEntry> journal) {
    NodeView first = nodes.getFirst();
    String does =
        first.step().equals("rollback")
            ? verb(nodes.size(), "return") + " to"
            : verb(nodes.size(), first.state() == NodeState.JOINS ? "join" : "leave");
    String what = does + " " + (group.key().isEmpty() ? "the swarm" : group.name());
    List<String> about = nodes.stream().map(NodeView::name).toList();
    return new Change(about, what, progress(first, journal), false, List.of());
  }

  private static String progress(NodeView node, List<JournalEntry> journal) {
    return node.step().isEmpty()
        ? journal.stream()
            .filter(it -> it.about().contains(node.name()))
            .map(JournalEntry::why)
            .findFirst()
            .orElse("")
        : "step " + node.step() + ": " + NodeView.meaning(node.step());
  }
}
