package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.node.Snapshots;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.MutualExclusion;
import dev.apiarist.pass.MutualExclusion.LockHandle;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out scale requests of every origin. AWS may deliver an event several times: it is handled
 * only once, unless it failed and can be retried.
 */
public record ScaleRequestHandler(
    String defaultWorkerGroup,
    ScalingPolicy.Windows windows,
    Duration alarmRepeat,
    ScalingPolicy.ServiceDefaults defaults,
    Snapshots snapshots,
    ClusterClients clients,
    RequestJournal journal) {
  private static final ScaleResult HANDLED =
      ScaleResult.of(Kind.IGNORED, "Already handled: nothing changed");

  /** Handles all elements. If one throws, the others are still handled, then it is rethrown. */
  public static <T> List<ScaleResult> handleEach(List<T> all, Function<T, ScaleResult> handler) {
    List<ScaleResult> results = new ArrayList<>();
    @Nullable RuntimeException defect = null;
    for (T each : all) {
      try {
        results.add(handler.apply(each));
      } catch (RuntimeException thrown) {
        defect = defect == null ? thrown : defect;
      }
    }
    if (defect != null) {
      throw defect;
    }
    return results;
  }

  /** Handles a request without checking whether it was handled before. */
  public ScaleResult handle(ScaleRequest request) {
    Origin origin = request.origin();
    // The origin of an HTTP request is named after its kind.
    DecisionKind kind =
        Stream.of(DecisionKind.values())
            .filter(it -> origin.isSynchronous() && it.word().equals(origin.name()))
            .findFirst()
            .orElse(DecisionKind.EVENT);
    Map<String, String> inputs = request.inputs();
    if (origin.isTooOld(clients.now()) && !(request instanceof ScaleRequest.NoChange)) {
      String why =
          "Too old: it was sent at %s, more than %d minutes ago"
              .formatted(origin.at().orElseThrow(), ScaleRequest.MAX_AGE.toMinutes());
      return journal.write(
          kind, Subject.other(origin.name()), ScaleResult.of(Kind.IGNORED, why), inputs);
    }
    ScaleResult done = carryOut(request, kind, inputs, journal.of(origin.from()));
    ScaleResult result =
        AlertLabels.findWrongStep(request.alerts()).map(done::withMistake).orElse(done);
    FailedRequest.remember(origin, result, journal);
    if (origin.isAlarm()) {
      followAlarm(request, result);
    }
    return result;
  }

  /** Notes whether the alerts that were sent to people were meant to scale. */
  public void review(AlertNotification notification) {
    if (!notification.hasScalingType()) {
      return;
    }
    // Another receiver may scale by the same alerts, and has problems of its own.
    Sender alerts = notification.sender();
    Sender sender = new Sender(alerts.phrase(), "people " + alerts.id(), "");
    Optional<String> why =
        notification.isResolved() ? Optional.empty() : notification.findWrongDirection();
    FailedRequest.remember(
        new Origin(
            ScaleRequest.Source.ALERTMANAGER, "", Optional.empty(), "", Optional.empty(), sender),
        ScaleResult.of(why.isPresent() ? Kind.INVALID : Kind.IGNORED, why.orElse("")),
        journal);
  }

  /**
   * Notes that an alarm or alert asks for more replicas, or has ended. {@link NodeScaler} notes
   * requests for nodes. A failure is only logged, because the request has been carried out.
   */
  private void followAlarm(ScaleRequest request, ScaleResult result) {
    Origin origin = request.origin();
    try {
      if (request instanceof ScaleRequest.Replicas it
          && it.direction() == ScaleRequest.Direction.UP
          && !result.service().isEmpty()) {
        String target = LastingRequest.ofService(result.service());
        LastingRequest.store(clients.memory(), target, origin, alarmRepeat, clients.now());
      } else if (request instanceof ScaleRequest.NoChange it && it.hasEnded()) {
        String id = origin.from().id();
        LastingRequest.end(
            clients.memory(),
            lasting ->
                !id.isEmpty()
                    && lasting.sender().id().equals(id)
                    && !origin.isBefore(lasting.last()),
            clients.now());
      }
    } catch (DependencyException failed) {
      journal.warn("unable to note the request of " + origin.sender(), failed);
    }
  }

  private ScaleResult carryOut(
      ScaleRequest request, DecisionKind kind, Map<String, String> inputs, RequestJournal journal) {
    Origin origin = request.origin();
    Subject sender = Subject.other(origin.name());
    ServiceScaler services = new ServiceScaler(defaults, clients, journal);
    return switch (request) {
      case ScaleRequest.Nodes scaling ->
          new AlertGroups(defaultWorkerGroup, clients, journal)
              .scale(
                  scaling,
                  new NodeScaler(
                          defaultWorkerGroup, windows, alarmRepeat, snapshots, clients, journal)
                      ::scale);
      case ScaleRequest.Replicas scaling ->
          services.scale(DecisionKind.SCALE_SERVICE, scaling, inputs);
      case ScaleRequest.Replicate scaling ->
          new ReplicateHandler(clients.directory(), services, journal).scale(scaling);
      case ScaleRequest.NoChange noChange ->
          journal.write(
              kind,
              origin.isSynchronous() ? Subject.other("notification") : sender,
              ScaleResult.of(Kind.IGNORED, noChange.reason()),
              inputs);
      case ScaleRequest.Invalid invalid -> {
        if (!origin.isSynchronous()) {
          journal.count("InvalidEvents");
        }
        yield journal.write(
            kind,
            origin.isSynchronous() ? Subject.REQUEST : sender,
            ScaleResult.of(Kind.INVALID, invalid.reason()),
            inputs);
      }
    };
  }

  public ScaleResult handleEvent(ScaleRequest request) {
    return withLock(request, lock -> lock.note().isEmpty() ? handle(request, lock) : HANDLED);
  }

  /**
   * Handles an alarm that is still raised. There are two cases:
   *
   * <ul>
   *   <li>Its event has not arrived yet but still may: handles the event now, so that a late
   *       delivery changes nothing.
   *   <li>Otherwise handles the repeated request, once per period. A period in which the event
   *       itself was handled is skipped.
   * </ul>
   */
  public ScaleResult handleRepeated(
      ScaleRequest event, Instant raised, ScaleRequest repeat, Instant period) {
    return withLock(
        event,
        lock -> {
          if (lock.note().isEmpty()) {
            return raised.plus(ScaleRequest.MAX_AGE).isBefore(clients.now())
                ? handleEvent(repeat)
                : handle(event, lock);
          }
          return Instant.parse(lock.note()).isBefore(period) ? handleEvent(repeat) : HANDLED;
        });
  }

  /** Runs the work while holding the event's lock. Its note is the time when it was handled. */
  private ScaleResult withLock(ScaleRequest event, Function<LockHandle, ScaleResult> work) {
    try {
      return new MutualExclusion(clients.leases(), clients.locks(), clients.clock(), journal::warn)
          .run("delivery#" + event.origin().delivery(), "handling the same event", work);
    } catch (DependencyException failed) {
      // A retryable code, so that AWS delivers the event again.
      return ScaleResult.failed(
          ErrorCode.CLOUD_UNAVAILABLE, "unable to lock the event: " + failed.getMessage());
    }
  }

  private ScaleResult handle(ScaleRequest event, LockHandle lock) {
    ScaleResult result = handle(event);
    if (!result.isRetryable()) {
      lock.setNote(clients.now().toString());
    }
    return result;
  }
}
