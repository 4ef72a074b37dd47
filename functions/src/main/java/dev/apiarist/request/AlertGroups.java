package dev.apiarist.request;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.ScaleRequest.Nodes;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.IgnoredAlertLabels;
import dev.apiarist.store.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends a notification's request for nodes to the group that its alerts name.
 *
 * <ul>
 *   <li>An alert whose {@code group} is unknown shrinks no group. If the name resembles a group's,
 *       it grows none either. Any other name may have another purpose, so it is ignored, and
 *       reported. If Alertmanager groups by it, it is the request's own group, and so is refused.
 *   <li>Alerts that name different groups are refused.
 *   <li>Alerts that name no group ask for the default one, also beside an alert that names one.
 * </ul>
 */
record AlertGroups(String defaultGroup, ClusterClients clients, RequestJournal journal) {
  private static final int MAX_LABELS = 300;

  ScaleResult scale(Nodes request, Function<Nodes, ScaleResult> scaler) {
    if (request.alerts().isEmpty()) {
      return scaler.apply(request);
    }
    List<String> labels =
        request.alerts().stream()
            .map(AlertLabels::group)
            .filter(it -> !it.isEmpty())
            .distinct()
            .sorted()
            .toList();
    Set<String> known;
    try {
      known = labels.isEmpty() ? Set.of() : groupNames();
    } catch (DependencyException failed) {
      return write(request, ScaleResult.failed("node scaling failed: ", failed));
    }
    List<String> named = labels.stream().filter(known::contains).toList();
    if (named.size() > 1) {
      return write(request, differentGroups(named));
    }
    List<String> unknown =
        labels.stream().filter(it -> !known.contains(it) && !it.equals(request.group())).toList();
    List<String> refused =
        unknown.stream()
            .filter(
                it ->
                    request.direction() == ScaleRequest.Direction.DOWN
                        || KeySuggestion.nearest(it, known).isPresent())
            .toList();
    Nodes valid =
        request.withAlerts(
            request.alerts().stream().filter(it -> !refused.contains(it.group())).toList());
    String ignored = findIgnored(valid, unknown.stream().filter(it -> !refused.contains(it)));
    if (valid.alerts().isEmpty()) {
      remember(request.origin().sender(), ignored);
      return write(request, ScaleResult.of(Kind.INVALID, unknownGroup(refused.getFirst(), known)));
    }
    ScaleResult result = combine(split(valid, known).stream().map(scaler).toList());
    remember(request.origin().sender(), ignored);
    if (!refused.isEmpty()) {
      result = result.withMistake(unknownGroup(refused.getFirst(), known));
    }
    return ignored.isEmpty() ? result : result.and("The label " + ignored + " had no effect");
  }

  private static String unknownGroup(String name, Set<String> known) {
    return "The label group=%s names no group, so its alert changes nothing. %s the label has another purpose, add group= to the webhook's URL"
        .formatted(
            Excerpt.of(Excerpt.printable(name), MAX_LABELS),
            KeySuggestion.nearest(name, known).map("Did you mean %s? If"::formatted).orElse("If"));
  }

  private Set<String> groupNames() {
    return Pool.of(clients.groups().groups()).stream().map(Pool::name).collect(toSet());
  }

  private static ScaleResult differentGroups(List<String> named) {
    return ScaleResult.of(
        Kind.INVALID,
        "The alerts name different groups: %s. Run apiarist monitoring again, or add group to group_by in your own Alertmanager"
            .formatted(String.join(", ", named)));
  }

  /** Returns one request for the named group, and one for the alerts that name none. */
  private List<Nodes> split(Nodes request, Set<String> known) {
    Map<String, List<AlertLabels>> byGroup =
        request.alerts().stream()
            .collect(groupingBy(it -> groupOf(it, request, known), LinkedHashMap::new, toList()));
    List<Nodes> parts = new ArrayList<>();
    byGroup.forEach((group, alerts) -> parts.add(part(request, group, alerts)));
    return parts;
  }

  /** Returns empty text if the request's node or role selects the group. */
  private String groupOf(AlertLabels alert, Nodes request, Set<String> known) {
    if (known.contains(alert.group())) {
      return alert.group();
    }
    if (!request.group().isEmpty()) {
      return request.group();
    }
    return request.node().isEmpty() && request.role() == Node.Role.WORKER ? defaultGroup : "";
  }

  private static Nodes part(Nodes request, String group, List<AlertLabels> alerts) {
    return new Nodes(
        request.origin(),
        request.role(),
        request.direction(),
        request.by().isPresent() ? request.by() : AlertLabels.step(alerts, request.direction()),
        group,
        request.service(),
        request.node(),
        alerts,
        request.force());
  }

  /**
   * Joins the messages. A retryable failure decides the status, because a prompt retry does not
   * change the other group again. A refusal does not hide a change, because Alertmanager would
   * repeat the notification before its time.
   */
  private static ScaleResult combine(List<ScaleResult> results) {
    Comparator<ScaleResult> weight =
        Comparator.comparing(ScaleResult::isRetryable)
            .thenComparing(ScaleResult::changed)
            .thenComparingInt(ScaleResult::status);
    return results.stream()
        .sorted(weight.reversed())
        .reduce((first, other) -> first.and(other.message()))
        .orElseThrow();
  }

  /** Lists the labels without effect, each with its reason; empty text if there are none. */
  private static String findIgnored(Nodes request, Stream<String> unknownGroups) {
    List<String> ignored = new ArrayList<>();
    unknownGroups.forEach(it -> ignored.add("group=" + it + " (no such group)"));
    OptionalLong step = AlertLabels.step(request.alerts(), request.direction());
    if (step.isPresent() && request.by().isPresent() && !step.equals(request.by())) {
      ignored.add(
          "by=%d (the URL has by=%d)".formatted(step.getAsLong(), request.by().getAsLong()));
    }
    return Excerpt.of(Excerpt.printable(String.join(", ", ignored)), MAX_LABELS);
  }

  /** A failure is only logged, because the request has been carried out. */
  private void remember(String sender, String ignored) {
    try {
      IgnoredAlertLabels.store(clients.memory(), sender, ignored);
    } catch (DependencyException failed) {
      journal.warn("unable to store the ignored labels of " + sender, failed);
    }
  }

  private ScaleResult write(Nodes request, ScaleResult result) {
    return journal.write(DecisionKind.SCALE_NODES, Subject.REQUEST, result, request.inputs());
  }
}
