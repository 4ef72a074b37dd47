package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;

import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The planned removal of a node, or its replacement with a cheaper one.
 *
 * @param group the group as the plan names it
 * @param when such as {@code " in about 9 min"}
 */
record Departure(
    String node, String group, boolean isReplacement, boolean adviceOnly, String when, String why) {

  static List<Departure> read(Answers answers) {
    return Stream.concat(
            answers.plan.each("scaleDown").map(it -> removal(answers, it)),
            answers
                .plan
                .each("replace")
                .flatMap(it -> it.each("nodes").map(node -> replacement(answers, it, node.text()))))
        .toList();
  }

  private static Departure removal(Answers answers, Tree it) {
    long tasks = it.each("moves").mapToLong(move -> move.number("count")).sum();
    String why =
        tasks == 0
            ? "no task would have to move"
            : count(tasks, "task")
                + " would move to other nodes"
                + Words.when(isEstimate(answers, it), ", based on an estimate of their needs");
    String when = soon(answers.now, it.time("leavesAt"));
    return new Departure(
        it.text("node"), it.text("group"), false, it.is("adviceOnly"), when, why + waits(it));
  }

  private static Departure replacement(Answers answers, Tree it, String node) {
    long nodes = Math.max(1, it.number("count"));
    String why =
        String.join(
            " ",
            count(nodes, "node") + " of",
            Words.or(answers.size(it.text("group")), "the group's own type") + " instead",
            isEstimate(answers, it) ? "may save" : Words.verb(nodes, "save"),
            "$" + Words.number(it.number("dollarsPerMonth")) + " a month");
    String when = soon(answers.now, it.time("startsAt"));
    return new Departure(node, it.text("group"), true, it.is("adviceOnly"), when, why + waits(it));
  }

  private static String waits(Tree change) {
    return Words.prefixed("; this ", change.text("waits"));
  }

  /** Whether a change moves tasks that reserve nothing. */
  private static boolean isEstimate(Answers answers, Tree change) {
    List<String> unreserved = Json.textsAt(answers.plan.value(), "unreserved", "services");
    return change.each("moves").anyMatch(move -> unreserved.contains(move.text("service")));
  }

  /** Apiarist removes nodes once a minute. */
  private static String soon(Instant now, Optional<Instant> time) {
    return time.filter(now::isBefore)
        .map(at -> Collections.max(List.of(at, now.plusSeconds(60))))
        .map(at -> " in about " + Words.between(now, at))
        .orElse("");
  }
}
