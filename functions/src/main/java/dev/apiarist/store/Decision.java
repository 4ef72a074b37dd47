package dev.apiarist.store;

import dev.apiarist.cluster.Hostnames;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the journal: what was done or refused, and why.
 *
 * @param kind the word of a {@link DecisionKind}, or one that only another version knows
 * @param inputs the facts that the decision is based on; must not contain secrets
 * @param concerns the other groups, nodes and services that the reason is about
 * @param hostnames by the node and instance IDs in this decision, so that they outlast the nodes
 */
public record Decision(
    Instant at,
    String kind,
    Subject subject,
    Outcome outcome,
    String reason,
    Map<String, String> inputs,
    Set<Subject> concerns,
    Map<String, String> hostnames) {
  /** The member with the subject's type. Some decisions about capacity also have it as an input. */
  public static final String SUBJECT_TYPE = "subjectType";

  /** The inputs that name the group, its size, the node or the stack of a decision. */
  private static final List<String> NAMES =
      List.of("group", "size", "instance", "node", "hostname", "stack");

  public Decision {
    inputs = Map.copyOf(inputs);
    concerns = Set.copyOf(concerns);
    hostnames = Map.copyOf(hostnames);
  }

  public Decision(
      Instant at,
      String kind,
      Subject subject,
      Outcome outcome,
      String reason,
      Map<String, String> inputs,
      Set<Subject> concerns) {
    this(at, kind, subject, outcome, reason, inputs, concerns, Map.of());
  }

  public Decision(
      Instant at,
      DecisionKind kind,
      Subject subject,
      Outcome outcome,
      String reason,
      Map<String, String> inputs) {
    this(at, kind.word(), subject, outcome, reason, inputs, Set.of());
  }

  public boolean is(DecisionKind wanted) {
    return kind.equals(wanted.word());
  }

  /** Whether the subject, its group, its node or anything that it concerns has this name. */
  public boolean isAbout(String name) {
    return Stream.concat(
            Stream.concat(Stream.of(subject), concerns.stream()).map(Subject::name),
            NAMES.stream().flatMap(it -> Stream.ofNullable(inputs.get(it))))
        .anyMatch(it -> name.equals(it) || Hostnames.isCalled(hostname(it), name));
  }

  /** Returns the hostname that an ID or a name stands for; empty text if it is not a node's. */
  private String hostname(String name) {
    boolean isHostname = hostnames.containsValue(name) || subject.equals(Subject.node(name));
    return hostnames.getOrDefault(name, isHostname ? name : "");
  }

  /** Returns the subject or the reason as people read it: with short hostnames in place of IDs. */
  public String named(String text) {
    return Hostnames.NONE.and(hostnames.values()).in(new NodeNames(hostnames).in(text));
  }

  /** Returns the members of the decision in {@code GET /v1/decisions}. */
  public Map<String, @Nullable Object> tree() {
    Map<String, @Nullable Object> tree =
        Json.object(
            "at",
            at.toString(),
            "kind",
            kind,
            "subject",
            subject.name(),
            "outcome",
            outcome.word(),
            "reason",
            reason,
            "inputs",
            new TreeMap<>(inputs));
    if (subject.type() != Subject.Type.OTHER) {
      tree.put(SUBJECT_TYPE, subject.type().word());
    }
    if (!concerns.isEmpty()) {
      tree.put(
          "concerns",
          concerns.stream()
              .sorted(Comparator.comparing(Subject::type).thenComparing(Subject::name))
              .map(it -> Json.object("type", it.type().word(), "name", it.name()))
              .toList());
    }
    if (!hostnames.isEmpty()) {
      tree.put("hostnames", new TreeMap<>(hostnames));
    }
    return tree;
  }

  public enum Outcome {
    DONE,
    REFUSED,
    WAITING,
    FORCED,
    FAILED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
