package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happens to some nodes, groups or services, or could happen.
 *
 * @param about their addresses
 * @param verb gets an s for a single subject; empty if {@code rest} needs none
 * @param isPlanned whether it has not begun. Nodes may still be needed until they leave
 */
public record Change(List<String> about, String verb, String rest, String why, boolean isPlanned) {
  private Change(String about, String rest, String why, boolean isPlanned) {
    this(List.of(about), "", rest, why, isPlanned);
  }

  /** Returns the words after the subjects. */
  String what() {
    return Words.join(" ", Words.when(!verb.isEmpty(), Words.verb(about.size(), verb)), rest);
  }

  public String title() {
    return Words.join(" ", Words.some(about), what());
  }

  /** Returns the nodes that could go, if the user allowed it. */
  static List<Change> unneeded(Answers answers, List<Departure> departures) {
    return together(
        departures.stream()
            .filter(Departure::adviceOnly)
            .map(
                it -> {
                  String of =
                      Words.when(!answers.isExample(it.group()), "of " + answers.title(it.group()));
                  return new Change(answers.node(it.node()), of, it.why(), true);
                }));
  }

  /** Returns what Apiarist does now and next, or what the user of another swarm could do. */
  static List<Change> doing(
      Answers answers, List<GroupView> groups, List<Departure> departures, List<Entry> journal) {
    List<Change> changes = new ArrayList<>();
    List<String> leaving = new ArrayList<>();
    for (GroupView group : answers.isForeign ? List.<GroupView>of() : groups) {
      for (NodeView node : group.nodes()) {
        if (node.state() == NodeState.LEAVES) {
          leaving.add(node.id());
        }
        if (!node.step().isEmpty()
            || List.of(NodeState.JOINS, NodeState.LEAVES).contains(node.state())) {
          changes.add(move(node, group.key().isEmpty() ? "the swarm" : group.name(), journal));
        }
      }
    }
    HotNodes.read(answers).forEach(changes::add);
    answers.plan.each("scaleUp").forEach(it -> changes.add(growth(answers, it)));
    for (Departure it : departures) {
      if (!answers.isForeign
          && !it.adviceOnly()
          && (it.isReplacement() || !leaving.contains(it.node()))) {
        String what =
            it.isReplacement() ? "will be replaced" : "will leave " + answers.title(it.group());
        changes.add(new Change(answers.node(it.node()), what + it.when(), it.why(), true));
      }
    }
    String release =
        answers.isForeign ? "needs docker service update --force" : "is scheduled again";
    for (Tree it : answers.plan.each("releaseStuckTasks").toList()) {
      changes.add(
          new Change(
              answers.service(it.text("service")), release, answers.plain(it.text("why")), false));
    }
    for (Tree it : blockedVolumes(answers).toList()) {
      String what = "needs its volume " + it.text("volume");
      changes.add(new Change(it.text("service"), what, answers.plain(it.text("reason")), true));
    }
    return together(changes.stream());
  }

  static Stream<Tree> blockedVolumes(Answers answers) {
    return answers
        .status
        .each("volumes")
        .filter(it -> List.of("waiting", "refused").contains(it.text("state")));
  }

  private static Change move(NodeView node, String group, List<Entry> journal) {
    List<String> about = List.of(node.name());
    String why =
        node.step().isEmpty()
            ? journal.stream()
                .filter(it -> it.about().equals(about))
                .map(Entry::why)
                .findFirst()
                .orElse("")
            : "step " + node.step() + ": " + NodeView.meaning(node.step());
    return node.step().equals("rollback")
        ? new Change(about, "return", "to " + group, why, false)
        : new Change(about, node.state() == NodeState.JOINS ? "join" : "leave", group, why, false);
  }

  private static Change growth(Answers answers, Tree growth) {
    String group = growth.text("group");
    long from = growth.number("from");
    long to = growth.number("to");
    String what;
    if (answers.isForeign) {
      what =
          answers.isExample(group)
              ? "are too few: add " + (to - from)
              : "needs " + to + " nodes instead of " + from;
    } else if (answers.size(group).isEmpty()) {
      what = "grows from " + from + " to " + to + " nodes";
    } else {
      what = "grows by " + count(to - from, "node") + " of " + answers.size(group);
    }
    return new Change(answers.address(group), what, answers.plain(growth.text("why")), false);
  }

  /** Merges changes that differ only in their subject. */
  private static List<Change> together(Stream<Change> changes) {
    return changes
        .collect(groupingBy(it -> List.of(it.verb, it.rest, it.why), LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(
            equal -> {
              Change it = equal.getFirst();
              List<String> about =
                  equal.stream().flatMap(one -> one.about.stream()).distinct().toList();
              return new Change(about, it.verb, it.rest, it.why, it.isPlanned);
            })
        .toList();
  }
}
