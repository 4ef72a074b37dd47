package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.MetricLine;
import dev.apiarist.store.Subject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes decisions to the journal. If that fails, the failure is only logged: an error response
 * would make Alertmanager retry a request that succeeded.
 *
 * @param sender a result is left out if this sender's last request failed in the same way
 */
public record RequestJournal(
    String cluster,
    ClusterClients clients,
    Consumer<String> log,
    Set<Subject> concerns,
    Sender sender) {
  private static final int MAX_REASON = 1000;
  private static final int MAX_VALUE = 200;

  public RequestJournal(String cluster, ClusterClients clients, Consumer<String> log) {
    this(cluster, clients, log, Set.of(), Sender.named(""));
  }

  /** Returns a journal whose decisions are also found under these subjects. */
  public RequestJournal concerning(Set<Subject> others) {
    return new RequestJournal(cluster, clients, log, others, sender);
  }

  /** Returns a journal for the results of one sender's request. */
  RequestJournal of(Sender other) {
    return new RequestJournal(cluster, clients, log, concerns, other);
  }

  public ScaleResult write(
      DecisionKind kind, Subject subject, ScaleResult result, Map<String, String> inputs) {
    if (isRepeated(result)) {
      return result;
    }
    Map<String, String> all = new LinkedHashMap<>(inputs);
    result.failure().ifPresent(code -> all.put("code", code.name()));
    if (result.changed()) {
      result.size().ifPresent(size -> all.put("from", String.valueOf(size.from())));
      result.size().ifPresent(size -> all.put("to", String.valueOf(size.to())));
    }
    switch (result.kind()) {
      case UNCHANGED, IGNORED -> recordNoChange(kind, subject, result.message(), all);
      case CHANGED -> record(kind, subject, Outcome.DONE, result.message(), all);
      case FAILED -> record(kind, subject, Outcome.FAILED, result.message(), all);
      case INVALID, FORBIDDEN, UNKNOWN, REFUSED, IMPOSSIBLE, UNSUPPORTED ->
          record(kind, subject, Outcome.REFUSED, result.message(), all);
    }
    return result;
  }

  /** Whether the sender's last request failed in the same way. */
  boolean isRepeated(ScaleResult result) {
    return FailedRequest.isRepeated(sender, result, this);
  }

  /** Writes a decision. Long texts are cut to the size of an entry. */
  public void record(
      DecisionKind kind,
      Subject subject,
      Outcome outcome,
      String reason,
      Map<String, String> inputs) {
    Map<String, String> excerpts = new LinkedHashMap<>();
    inputs.forEach((name, value) -> excerpts.put(name, Excerpt.of(value, MAX_VALUE)));
    Decision decision =
        new Decision(
            clients.now(),
            kind.word(),
            new Subject(subject.type(), Excerpt.of(subject.name(), MAX_VALUE)),
            outcome,
            Excerpt.of(reason, MAX_REASON),
            excerpts,
            concerns);
    try {
      clients.journal().record(decision);
    } catch (DependencyException failed) {
      warn(
          "unable to write to the journal: "
              + kind.word()
              + " "
              + decision.subject()
              + " "
              + outcome,
          failed);
    }
  }

  /** Writes a decision that changed nothing. No notification is sent for it. */
  public void recordNoChange(
      DecisionKind kind, Subject subject, String reason, Map<String, String> inputs) {
    Map<String, String> withoutEffect = new LinkedHashMap<>(inputs);
    withoutEffect.put("effect", "none");
    record(kind, subject, Outcome.REFUSED, reason, withoutEffect);
  }

  public void count(String metric) {
    log.accept(MetricLine.of("Apiarist/" + cluster, Map.of(), Map.of(metric, 1), clients.now()));
  }

  /** Logs a failure that does not affect the response. */
  public void warn(String what, DependencyException failed) {
    log.accept(
        Json.write(
            Json.object(
                "level", "WARN",
                "message", Excerpt.of(what, MAX_REASON),
                "code", failed.code().name(),
                "cause", Excerpt.of(String.valueOf(failed.getMessage()), MAX_REASON))));
  }
}
