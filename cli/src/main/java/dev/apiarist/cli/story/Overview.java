package dev.apiarist.cli.story;

import static dev.apiarist.cli.story.Words.count;
import static dev.apiarist.cli.story.Words.when;

import dev.apiarist.cli.story.Obstacles.Problem;
import dev.apiarist.cli.story.Obstacles.Refusal;
import dev.apiarist.cli.story.Obstacles.Waiting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What there is to say about a whole cluster. */
public final class Overview {
  public final List<Waiting> waiting;

  /** The nodes that could go. */
  public final List<Change> unneeded;

  public final List<Refusal> refused;

  /** What happens now and next. */
  public final List<Change> doing;

  /** What happened, the latest first. */
  public final List<Entry> before;

  /** Says that the journal does not answer. */
  public final String silent;

  final Answers answers;
  final List<GroupView> groups;
  final List<ServiceView> services;
  final List<Entry> journal;
  final List<Problem> problems;
  final AdviceView advice;

  /** Why there is no plan. */
  final String unread;

  /** One line about the cluster, with the level {@code ok}, {@code work} or {@code problem}. */
  final Saying summary;

  /**
   * Reads the answers of the API.
   *
   * @param reports the answers of {@code /v1/status}, {@code /v1/decisions} and {@code
   *     /v1/plan?snapshot=true} as {@code status}, {@code decisions} and {@code plan}. Each may be
   *     missing, or come from an earlier version
   */
  public Overview(Map<String, @Nullable Object> reports) {
    Tree tree = new Tree(reports);
    answers = new Answers(tree);
    List<Departure> departures = Departure.read(answers);
    groups = GroupView.read(answers, departures);
    services = ServiceView.read(answers);
    advice = AdviceView.read(answers.plan.at("advice").value());
    journal = tree.each("decisions", "decisions").map(it -> Entry.read(answers, it)).toList();
    Obstacles obstacles = new Obstacles(answers, services);
    problems = obstacles.merged();
    waiting = obstacles.waiting();
    refused = obstacles.refused(departures);
    unneeded = Change.unneeded(answers, departures);
    doing = Change.doing(answers, groups, departures, journal);
    before =
        Entry.latest(
            journal.stream().filter(it -> !obstacles.isTold(it)).toList(), doing, answers.now);
    silent = Words.prefixed("The journal does not answer: ", tree.text("decisions", "message"));
    unread = tree.text("plan", "message");
    summary = summary(answers.status, obstacles.problems.size());
  }

  /** Earlier versions of the webhook have no summary, and a plain snapshot has no status. */
  private static Saying summary(Tree status, int problems) {
    if (status.has("summary")) {
      return new Saying(status.text("summary", "level"), status.text("summary", "text"));
    }
    return problems > 0
        ? new Saying("problem", count(problems, "problem"))
        : new Saying("work", status.has("groups") ? "No problems" : "A saved swarm");
  }

  /** Returns the figures below the summary. A label is the address of a story. */
  List<Saying> facts() {
    int nodes = answers.nodes.size();
    long running = services.stream().mapToLong(ServiceView::running).sum();
    long pending = waiting.stream().mapToLong(Waiting::count).sum();
    int changes =
        doing.stream().filter(it -> !it.isPlanned()).mapToInt(it -> it.about().size()).sum();
    long saves = dollars("scaleDownSaves");
    return Saying.of(
        "",
        answers.status.text("pause", "text"),
        "",
        when(
            nodes > 0,
            count(nodes, "node", "run")
                + " "
                + count(running, "task")
                + " of "
                + count(services.size(), "service")),
        "",
        when(pending > 0, count(pending, "task", "wait")),
        "",
        when(changes > 0 && !answers.isForeign, count(changes, "change") + " under way"),
        "",
        Words.monthly(dollars("dollarsPerMonth")),
        NodeState.UNNEEDED.word,
        when(saves > 0, "$" + Words.number(saves) + " could be saved"));
  }

  private long dollars(String member) {
    return answers.status.each("groups").mapToLong(it -> it.number(member)).sum();
  }

  /** Returns the problems of a subject, each with this label. */
  List<Saying> problems(String address, String label) {
    return problems.stream()
        .filter(it -> it.about().contains(address))
        .map(it -> new Saying(label, it.text(), it.action(), it.docs()))
        .toList();
  }

  /** Returns the nodes, and the instances that have none. */
  List<NodeView> nodes() {
    return groups.stream().flatMap(it -> it.nodes().stream()).toList();
  }

  /** Returns the names of all nodes, services and groups. */
  public List<String> names() {
    return Stream.of(
            nodes().stream().map(NodeView::name),
            services.stream().map(ServiceView::name),
            groups.stream().map(GroupView::name))
        .flatMap(it -> it)
        .toList();
  }
}
