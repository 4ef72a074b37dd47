package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;
import static dev.apiarist.cli.story.Words.join;
import static dev.apiarist.cli.story.Words.prefixed;
import static dev.apiarist.cli.story.Words.when;

import java.util.List;
import java.util.stream.Stream;

/** Words the relief of a plan. */
final class HotNodes {
  private HotNodes() {}

  /** Returns a change for each hot node, with its cure or why it has none. */
  static Stream<Change> read(Answers answers) {
    Tree relief = answers.plan.at("relief");
    return relief
        .each("hot")
        .map(
            hot ->
                new Change(
                    List.of(answers.node(hot.text("node"))),
                    "run",
                    "hot",
                    answers.plain(
                        join(
                            "; ",
                            hot.text("what"),
                            hot.has("cause")
                                ? hot.text("cause")
                                : cure(answers, relief, hot.text("node")))),
                    true));
  }

  private static String cure(Answers answers, Tree relief, String node) {
    String restarts =
        Words.some(
            relief
                .each("restarts")
                .filter(it -> it.text("from").equals(node))
                .map(it -> answers.service(it.text("service")))
                .toList());
    long nodes = relief.number("buy", "to") - relief.number("buy", "from");
    String steps =
        join(
            ", then ",
            when(nodes > 0, "adds " + count(nodes, "node")),
            prefixed("restarts ", restarts));
    String who = relief.is("adviceOnly") ? "with capacity.relieve: on, Apiarist " : "Apiarist ";
    return answers.isForeign
        ? prefixed("it would help to move ", restarts)
        : join("; ", prefixed(who, steps), prefixed("this ", relief.text("waits")));
  }
}
