package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last request of an alarm or alert, if it cannot be carried out until somebody changes
 * something. {@link RequestProblems} announces it.
 *
 * @param at when the request last failed
 * @param due a failure at or after this time is a problem
 * @param hadAction whether CloudWatch has listed the alarm with an action for this cluster
 */
record FailedRequest(Sender sender, String reason, Instant at, Instant due, boolean hadAction) {
  /** By a hash of the sender's ID. The controller removes it when the sender has stopped. */
  static final ControllerMemory.Kind<FailedRequest> FAILED_REQUEST =
      ControllerMemory.Kind.of(
          "FAILED_REQUEST", Duration.ofDays(30), FailedRequest::read, FailedRequest::tree);

  /** An alert outlives its service or node by some minutes, until Prometheus resolves it. */
  private static final Duration ALERT_GRACE = Duration.ofMinutes(10);

  private static final int MAX_REASON = 500;

  /** Stores or removes the failure of a request's sender. A failure to do so is only logged. */
  static void remember(Origin origin, ScaleResult result, RequestJournal journal) {
    Sender sender = origin.from();
    boolean isPermanent = isPermanent(result) || result.mistake().isPresent();
    // An outage says nothing about the request.
    if (sender.id().isEmpty() || (!isPermanent && result.failure().isPresent())) {
      return;
    }
    ControllerMemory memory = journal.clients().memory();
    try {
      Optional<FailedRequest> earlier = memory.fetch(FAILED_REQUEST, key(sender));
      if (isPermanent) {
        memory.renew(
            FAILED_REQUEST, key(sender), next(earlier, origin, result, journal.clients().now()));
      } else if (earlier.isPresent()) {
        memory.forget(FAILED_REQUEST, key(sender));
      }
    } catch (DependencyException failed) {
      journal.warn("unable to store the result of " + sender.phrase(), failed);
    }
  }

  /** Whether the sender's last request failed in the same way. In doubt it did not. */
  static boolean isRepeated(Sender sender, ScaleResult result, RequestJournal journal) {
    if (sender.id().isEmpty() || !isPermanent(result)) {
      return false;
    }
    try {
      return journal
          .clients()
          .memory()
          .fetch(FAILED_REQUEST, key(sender))
          .filter(it -> it.reason.startsWith(reasonOf(result)))
          .isPresent();
    } catch (DependencyException failed) {
      journal.warn("unable to read the last result of " + sender.phrase(), failed);
      return false;
    }
  }

  private static String reasonOf(ScaleResult result) {
    String reason =
        isPermanent(result) ? result.message() : result.mistake().orElse(result.message());
    return Excerpt.of(Excerpt.printable(reason), MAX_REASON);
  }

  private static boolean isPermanent(ScaleResult result) {
    return switch (result.kind()) {
      case INVALID, FORBIDDEN, UNKNOWN, IMPOSSIBLE, UNSUPPORTED -> true;
      case FAILED -> result.failure().equals(Optional.of(ErrorCode.NOT_FOUND));
      case CHANGED, UNCHANGED, IGNORED, REFUSED -> false;
    };
  }

  private static FailedRequest next(
      Optional<FailedRequest> earlier, Origin origin, ScaleResult result, Instant now) {
    boolean mayPass =
        origin.source() == ScaleRequest.Source.ALERTMANAGER
            && result.kind() != ScaleResult.Kind.INVALID
            && result.mistake().isEmpty();
    return new FailedRequest(
        origin.from(),
        reasonOf(result),
        now,
        mayPass ? earlier.map(FailedRequest::due).orElse(now.plus(ALERT_GRACE)) : now,
        earlier.filter(FailedRequest::hadAction).isPresent());
  }

  /** An ARN can be longer than a key of the table. */
  static String key(Sender sender) {
    return RequestFingerprint.of(sender.id());
  }

  boolean isProblem() {
    return !at.isBefore(due);
  }

  FailedRequest withAction() {
    return new FailedRequest(sender, reason, at, due, true);
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object(
        "sender", sender.phrase(),
        "id", sender.id(),
        "revision", sender.revision(),
        "reason", reason,
        "at", at.toString(),
        "due", due.toString(),
        "hadAction", hadAction);
  }

  private static FailedRequest read(Map<String, @Nullable Object> tree) {
    return new FailedRequest(
        Sender.read(tree),
        Json.textAt(tree, "", "reason"),
        Instant.parse(Json.textAt(tree, "", "at")),
        Instant.parse(Json.textAt(tree, "", "due")),
        Boolean.TRUE.equals(tree.get("hadAction")));
  }
}
