package dev.apiarist.cli.view;

import static dev.apiarist.cli.view.Format.count;
import static dev.apiarist.cli.view.Format.when;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cli.view.Problems.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What there is to say about a whole cluster. */
public final class Overview {
  public final List<PendingTasks> waiting;

  /** The nodes that could go. */
  public final List<Change> unneeded;

  public final List<Refusal> refused;

  /** What happens now and next. */
  public final List<Change> doing;

  /** What happened, the latest first. */
  public final List<JournalEntry> before;

  /** Says that the journal does not answer. */
  public final String silent;

  public final Reports reports;
  final List<GroupView> groups;
  final List<ServiceView> services;
  final List<JournalEntry> journal;
  final List<Problem> problems;
  final AdviceView advice;
  private final List<Change> releases;

  /** One line about the cluster, with the level {@code ok}, {@code work} or {@code problem}. */
  final Note summary;

  /**
   * Reads the answers of the API.
   *
   * @param json the answers of {@code /v1/status}, {@code /v1/decisions} and {@code
   *     /v1/plan?snapshot=true} as {@code status}, {@code decisions} and {@code plan}. Each may be
   *     missing
   */
  public Overview(Map<String, @Nullable Object> json) {
    JsonValue tree = new JsonValue(json);
    reports = Reports.read(tree);
    List<Departure> departures = Departure.read(reports);
    groups = GroupView.read(reports, departures);
    services = ServiceView.read(reports);
    advice = AdviceView.read(reports.plan.at("advice").value());
    journal =
        tree.each("decisions", "decisions").map(it -> JournalEntry.read(reports, it)).toList();
    Problems found = new Problems(reports);
    problems = found.merged();
    waiting = PendingTasks.read(reports, found::isShown);
    // A node that the plan replaces stays only until the cheaper one has joined.
    Set<String> leaving = departures.stream().flatMap(it -> it.nodes().stream()).collect(toSet());
    Stream<JsonValue> refusals = reports.plan.each("refused").filter(it -> !found.isShown(it));
    refused = Refusal.summary(reports, refusals.filter(it -> !leaving.contains(it.text("node"))));
    unneeded = Departure.together(reports, departures.stream().filter(Departure::adviceOnly));
    releases = Stream.concat(Releases.lockedStacks(reports), Releases.updates(reports)).toList();
    doing =
        Stream.of(
                releases.stream(),
                Releases.starts(reports),
                Change.doing(reports, groups, departures, journal).stream())
            .flatMap(it -> it)
            .toList();
    before =
        JournalEntry.latest(
            journal.stream().filter(it -> !found.isShown(it)).toList(), doing, reports.now);
    silent = Format.prefixed("The journal does not answer: ", tree.text("decisions", "message"));
    summary = summary(reports.status, found.problems.size());
  }

  /** A snapshot has no summary. */
  private static Note summary(JsonValue status, int problems) {
    if (status.has("summary")) {
      return new Note(status.text("summary", "level"), status.text("summary", "text"));
    }
    return problems > 0
        ? new Note("problem", count(problems, "problem"))
        : new Note("work", "A saved swarm");
  }

  /** Returns the figures below the summary. A label is the address of a subject. */
  List<Note> facts() {
    int nodes = reports.nodes.size();
    long running = services.stream().mapToLong(ServiceView::running).sum();
    long pending = waiting.stream().mapToLong(PendingTasks::count).sum();
    int changes =
        doing.stream().filter(it -> !it.isPlanned()).mapToInt(it -> it.about().size()).sum();
    long saves = dollars("scaleDownSaves");
    return Note.of(
        "",
        reports.status.text("pause", "text"),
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
        when(changes > 0 && !reports.isForeign, count(changes, "change") + " under way"),
        "",
        Format.monthly(dollars("dollarsPerMonth")),
        NodeState.UNNEEDED.word,
        when(saves > 0, "$" + Format.number(saves) + " could be saved"));
  }

  private long dollars(String member) {
    return reports.status.each("groups").mapToLong(it -> it.number(member)).sum();
  }

  /** Returns the problems of a subject, each with this label. */
  List<Note> problems(String address, String label) {
    return problems.stream()
        .filter(it -> it.about().contains(address))
        .map(it -> new Note(label, it.text(), it.action(), it.docs()))
        .toList();
  }

  /** Returns the release of a stack, or the update of a service, if it is unfinished. */
  Stream<Change> releases(String name) {
    return releases.stream().filter(it -> it.about().contains(name));
  }

  /** Returns the nodes, and the instances that have none. */
  List<NodeView> nodes() {
    return groups.stream().flatMap(it -> it.nodes().stream()).toList();
  }

  /** Whether any part of the cluster has this name. */
  public boolean has(String name) {
    return !Subject.find(this, name).kind().isEmpty();
  }

  public boolean isStack(String name) {
    return Subject.find(this, name).kind().equals("stack");
  }

  public List<String> nodeIds() {
    return nodes().stream().map(NodeView::id).toList();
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
