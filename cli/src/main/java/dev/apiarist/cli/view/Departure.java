package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.count;
import static dev.apiarist.cli.view.Format.monthly;
import static dev.apiarist.cli.view.Format.or;
import static dev.apiarist.cli.view.Format.prefixed;
import static dev.apiarist.cli.view.Format.when;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.group.Group;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The planned removal of a node, or the replacement of nodes with cheaper ones.
 *
 * @param nodes their IDs
 * @param isForeign whether Apiarist did not launch them
 * @param entry its part of the plan
 */
public record Departure(
    List<String> nodes,
    boolean isReplacement,
    boolean adviceOnly,
    boolean isForeign,
    Change change,
    JsonValue entry) {

  public static List<Departure> read(Reports reports) {
    Set<String> leaving =
        reports.plan.each("scaleDown").map(it -> it.text("node")).collect(toSet());
    return Stream.concat(reports.plan.each("scaleDown"), reports.plan.each("replace"))
        .map(it -> read(reports, it, leaving))
        .toList();
  }

  private static Departure read(Reports reports, JsonValue it, Set<String> leaving) {
    boolean isReplacement = it.has("nodes");
    boolean adviceOnly = it.is("adviceOnly") || reports.isForeign;
    boolean isForeign = reports.isExample(it.text("group"));
    List<String> nodes = isReplacement ? it.texts("nodes") : List.of(it.text("node"));
    String group = reports.title(it.text("group"));
    String will =
        isReplacement
            ? "will be replaced" + soon(reports.now, it.time("startsAt"))
            : "will leave " + group + soon(reports.now, it.time("leavesAt"));
    Change change =
        new Change(
            nodes.stream().map(reports.names::of).toList(),
            adviceOnly ? when(!isForeign, "of " + group) : will,
            why(reports, it, 1),
            true,
            it.each("moves").map(move -> move(reports, move, leaving)).toList());
    return new Departure(nodes, isReplacement, adviceOnly, isForeign, change, it);
  }

  /** Merges departures that differ only in their nodes, and adds up their figures. */
  static List<Change> together(Reports reports, Stream<Departure> departures) {
    return Format.alike(departures, it -> List.of(it.change.what(), it.change.why()))
        .map(equal -> merge(reports, equal))
        .toList();
  }

  private static Change merge(Reports reports, List<Departure> equal) {
    Departure first = equal.getFirst();
    List<String> about = equal.stream().flatMap(it -> it.change.about().stream()).toList();
    return new Change(
        about, first.change.what(), why(reports, first.entry, equal.size()), true, List.of());
  }

  /** Returns what the details of one of its nodes say. */
  Note note() {
    return new Note(adviceOnly ? "It could go" : "It " + change.what(), change.why());
  }

  /** Explains an entry of the plan that stands for a number of equal ones. */
  private static String why(Reports reports, JsonValue it, int times) {
    List<String> unreserved = reports.plan.texts("unreserved", "services");
    boolean isEstimate =
        it.each("moves").anyMatch(move -> unreserved.contains(move.text("service")));
    String effect =
        prefixed(
                isEstimate ? "; may save " : "; saves ",
                monthly(times * it.number("dollarsPerMonth")))
            + prefixed("; this ", reports.plain(it.text("waits")));
    if (it.has("nodes")) {
      int nodes = times * (int) Math.max(1, it.number("count"));
      Optional<Group> by = reports.group(it.text("group"));
      return "the tasks fit with "
          + by.map(group -> CapacityPlan.nodesOf(group, nodes)).orElse(count(nodes, "new node"))
          + ResourceText.cost(
              " for ", by.flatMap(group -> CapacityPlan.dollarsPerMonth(group, nodes)))
          + " instead"
          + effect;
    }
    long tasks = times * it.each("moves").mapToLong(move -> move.number("count")).sum();
    return (tasks == 0
            ? "no task would have to move"
            : count(tasks, "task") + " would move to other nodes")
        + when(isEstimate, ", based on an estimate of their needs")
        + effect;
  }

  /** Leaves out nodes that the plan removes too. Tasks go where those of such a node go. */
  private static String move(Reports reports, JsonValue move, Set<String> leaving) {
    String service = move.text("service");
    List<String> to = new ArrayList<>(move.texts("to"));
    if (to.stream().anyMatch(leaving::contains)) {
      // The simulation of the last removal has placed the tasks of all.
      reports
          .plan
          .each("scaleDown")
          .flatMap(removal -> removal.each("moves"))
          .filter(other -> other.text("service").equals(service))
          .forEach(other -> to.addAll(other.texts("to")));
      to.removeAll(leaving);
    }
    long tasks = move.number("count");
    List<String> targets = reports.targets(to);
    String where =
        or(String.join(targets.size() > tasks ? " or " : ", ", targets), "a node that stays");
    return count(tasks, "task") + " of " + reports.service(service) + " to " + where;
  }

  /** Apiarist removes nodes once a minute. */
  private static String soon(Instant now, Optional<Instant> time) {
    return time.filter(now::isBefore)
        .map(at -> Collections.max(List.of(at, now.plusSeconds(60))))
        .map(at -> " in about " + Format.between(now, at))
        .orElse("");
  }
}
