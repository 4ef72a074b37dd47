package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.MutualExclusion;
import dev.apiarist.request.ReplicaChanges.Purpose;
import dev.apiarist.request.ReplicaChanges.Refusal;
import dev.apiarist.request.ScaleRequest.Direction;
import dev.apiarist.service.PendingRollout;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Changes the replicas of a service as requested. Each notification is handled once, even if the
 * function is killed halfway and the sender retries. The update fails and is decided again if
 * somebody else has changed the service. This class does not wait for the new tasks; the controller
 * checks whether they start.
 */
public record ServiceScaler(
    ScalingPolicy.ServiceDefaults rules, ClusterClients clients, RequestJournal journal) {
  private static final Pattern ID = Pattern.compile("[0-9a-z]{25}");

  /** Adds the state of the service to the inputs of the journal entry. */
  ScaleResult scale(DecisionKind kind, ScaleRequest.Replicas request, Map<String, String> inputs) {
    try {
      return new MutualExclusion(clients.leases(), clients.locks(), clients.clock(), journal::warn)
          .run(
              "service#" + resolveName(request.service()),
              "scaling " + request.service(),
              lock -> new Attempt(request, Optional.empty(), lock).scale(kind, inputs));
    } catch (DependencyException failed) {
      return journal
          .write(kind, Subject.service(request.service()), ScaleResult.failed("", failed), inputs)
          .withService(request.service(), OptionalInt.empty());
    }
  }

  /**
   * Scales a service as its labels ask, unless it has changed since the controller read it. Only a
   * change is written to the journal, because the controller asks again every minute. The message
   * of a refusal is only its reason.
   *
   * @param loadInputs further inputs of the journal entry
   * @throws DependencyException if the service cannot be locked or changed
   */
  public ScaleResult scaleByLabels(ByLabels decision, int to, Map<String, String> loadInputs) {
    Service seen = decision.seen();
    ScaleRequest.Replicas request =
        new ScaleRequest.Replicas(
            new ScaleRequest.Origin(
                ScaleRequest.Source.LABELS,
                "labels",
                Optional.of(seen.id() + "#" + seen.version()),
                "",
                Optional.empty()),
            seen.name(),
            to > seen.replicas().orElse(0) ? Direction.UP : Direction.DOWN,
            OptionalLong.empty(),
            OptionalLong.of(to));
    Optional<ByLabels> labels = Optional.of(decision);
    Map<String, String> inputs = request.inputs();
    inputs.putAll(loadInputs);
    return new MutualExclusion(clients.leases(), clients.locks(), clients.clock(), journal::warn)
        .run(
            "service#" + seen.name(),
            "scaling " + seen.name(),
            lock -> new Attempt(request, labels, lock).scale(DecisionKind.SCALE_SERVICE, inputs));
  }

  /**
   * A decision of the controller, for this version of a service.
   *
   * @param changes answers with the tasks that were read together with the service
   * @param earlier the replicas before a deployment took some away. No cool-down delays them
   */
  public record ByLabels(Service seen, ReplicaChanges changes, int earlier, String reason) {}

  /** Describes why a service cannot be read. Docker Scaler returns Docker's own message. */
  public static String describeFailure(DependencyException failed, String service) {
    return failed.code() == ErrorCode.NOT_FOUND
        ? "Error: No such service: " + service
        : String.valueOf(failed.getMessage());
  }

  /** Resolves an ID to the name, so that requests with either of them use the same lock. */
  private String resolveName(String nameOrId) {
    if (ID.matcher(nameOrId).matches()) {
      try {
        return clients.directory().stored().service(nameOrId).name();
      } catch (DependencyException unreadable) {
        journal.warn("service " + nameOrId + " is locked by its ID", unreadable);
      }
    }
    return nameOrId;
  }

  /** One request. It is decided again whenever somebody else has changed the service meanwhile. */
  private final class Attempt implements SwarmClient.ReplicaChoice {
    private final ScaleRequest.Replicas request;
    private final Optional<ByLabels> byLabels;
    private final ScalingHistory history;
    private @Nullable ScaleResult result;
    private ScalingHistory.@Nullable Change change;
    private @Nullable ServiceId service;
    private @Nullable ReplicaChanges changes;

    Attempt(
        ScaleRequest.Replicas request,
        Optional<ByLabels> byLabels,
        MutualExclusion.LockHandle lock) {
      this.byLabels = byLabels;
      this.request = request;
      this.history =
          new ScalingHistory(lock, clients.clock(), request.origin(), request.direction());
    }

    ScaleResult scale(DecisionKind kind, Map<String, String> inputs) {
      Service before;
      try {
        before =
            clients
                .directory()
                .callWithPause(
                    (swarm, stored) -> {
                      changes =
                          byLabels
                              .map(ByLabels::changes)
                              .orElseGet(() -> ReplicaChanges.forRequest(clients, swarm, rules))
                              .with(stored);
                      return swarm.changeReplicas(request.service(), this);
                    },
                    () -> service == null);
      } catch (DependencyException failed) {
        ScaleResult failure = failure(failed);
        if (byLabels.isPresent()) {
          throw failed;
        }
        // Alerts outlive their service. The response stays that of Docker Scaler.
        boolean isGone =
            failed.code() == ErrorCode.NOT_FOUND
                && request.origin().source() == ScaleRequest.Source.ALERTMANAGER;
        Subject subject = Subject.service(request.service());
        if (!isGone) {
          journal.write(kind, subject, failure, inputs);
        } else if (!journal.isRepeated(failure)) {
          journal.recordNoChange(
              kind, subject, "it does not exist, so its alert is ignored", inputs);
        }
        return failure.withService(request.service(), OptionalInt.empty());
      }
      if (byLabels.isPresent() && !Objects.requireNonNull(result).changed()) {
        return result;
      }
      addService(before, inputs);
      ScaleResult changed =
          journal
              .write(kind, Subject.of(before), Objects.requireNonNull(result), inputs)
              .withService(before.name(), before.replicas());
      // After the journal entry: if the function is killed in between, the retry writes it again.
      if (change != null) {
        history.finish(change);
      }
      return changed;
    }

    private ScaleResult failure(DependencyException failed) {
      if (service == null) {
        return ScaleResult.failed(
            failed.code(),
            "docker inspect failed in ScalerService: "
                + describeFailure(failed, request.service()));
      }
      if (!failed.code().managersUnreachable()) {
        dropChange();
      } else if (change != null && request.origin().identity().isEmpty()) {
        // The update may have succeeded without a response, and no retry will check it.
        history.finish(change);
      }
      return ScaleResult.failed("", failed);
    }

    @Override
    public OptionalInt replicas(Service now) {
      dropChange();
      service = now.id();
      Optional<ScaleResult> earlier = finishEarlier(now);
      result = earlier.isPresent() ? earlier.get() : decide(now);
      boolean isUp = request.direction() == Direction.UP;
      if (byLabels.isEmpty() && (isUp || change != null) && rules.labelsOf(now).scales()) {
        int replicas = change == null ? now.replicas().orElseThrow() : change.to();
        RequestedReplicas.store(
            clients.memory(), now, request.direction(), replicas, clients.now());
      }
      return change == null ? OptionalInt.empty() : OptionalInt.of(change.to());
    }

    private void dropChange() {
      if (change != null) {
        dropChange(change);
        change = null;
      }
    }

    private void dropChange(ScalingHistory.Change begun) {
      history.dropUnfinished();
      try {
        PendingRollout.remove(
            clients.leases(), Objects.requireNonNull(service), begun.at().toString());
      } catch (DependencyException failed) {
        journal.warn("the pending rollout of " + request.service() + " was not removed", failed);
      }
    }

    /**
     * Finishes a change that a killed function has begun. If the replicas show that it had no
     * effect, it is dropped and the retry decides again.
     *
     * @return the result, when the change was made for this request
     */
    private Optional<ScaleResult> finishEarlier(Service now) {
      Optional<ScalingHistory.Change> unfinished = history.unfinished();
      if (unfinished.isEmpty()) {
        return Optional.empty();
      }
      ScalingHistory.Change earlier = unfinished.get();
      if (!now.replicas().equals(OptionalInt.of(earlier.to()))) {
        dropChange(earlier);
        return Optional.empty();
      }
      ScaleResult changed =
          ScalingPolicy.ofService(now, rules)
              .replicasChanged(request.service(), earlier.from(), earlier.to());
      return history.finishEarlier(
          earlier,
          changed,
          it -> journal.write(DecisionKind.SCALE_SERVICE, Subject.of(now), it, Map.of()));
    }

    private ScaleResult decide(Service now) {
      if (byLabels.filter(it -> it.seen().version() != now.version()).isPresent()) {
        return ScaleResult.of(ScaleResult.Kind.UNCHANGED, "it has just been changed");
      }
      ScalingPolicy policy = ScalingPolicy.ofService(now, rules);
      ScaleResult wanted =
          ReplicaChanges.whyNever(now, request.service())
              .orElseGet(() -> policy.decide(now.replicas().orElseThrow(), request));
      if (wanted.size().isEmpty()) {
        return wanted;
      }
      ScaleResult.Size size = wanted.size().get();
      if (history.isHandled()) {
        return ScaleResult.of(
            ScaleResult.Kind.UNCHANGED,
            "Notification already handled: %s stays at %d replicas"
                .formatted(now.name(), size.from()));
      }
      Optional<Refusal> refusal = whyNot(now, size.to());
      int to = refusal.map(Refusal::allowed).orElse(size.to());
      if (to == size.from()) {
        return refused(now, size, refusal.orElseThrow());
      }
      if (to == 0 && now.keepsFiles()) {
        // The controller watches the service from now on, and so sees if its user starts it again.
        new ServiceStops(clients, clients.memory()).noteRunning(now);
      }
      change = history.begin(size.from(), to);
      PendingRollout.of(now, to, change.at(), change.at().toString()).store(clients.leases());
      String message = policy.replicasChanged(request.service(), size.from(), to).message();
      Optional<String> reason =
          byLabels
              .map(ByLabels::reason)
              .or(() -> refusal.filter(it -> it.limit().isMaximum()).map(Refusal::why));
      return ScaleResult.changed(size.from(), to, message + reason.map(": "::concat).orElse(""));
    }

    /**
     * Asks the {@link ReplicaChanges}. Labels ask about the controller's own read of the service,
     * because revisions can be compared only within one read.
     */
    private Optional<Refusal> whyNot(Service now, int to) {
      ReplicaChanges limits = Objects.requireNonNull(changes);
      Optional<String> coolDown = history.findObstacle(rules.windows(), Optional.empty());
      if (coolDown.isPresent()) {
        int restores = byLabels.map(ByLabels::earlier).orElse(0);
        limits = limits.with(new ReplicaChanges.CoolDown(coolDown.get(), restores));
      }
      Service service = byLabels.map(ByLabels::seen).orElse(now);
      return limits.whyNot(service, to, Purpose.of(request.origin().source()));
    }

    private ScaleResult refused(Service now, ScaleResult.Size size, Refusal refusal) {
      if (byLabels.isPresent()) {
        return ScaleResult.of(ScaleResult.Kind.REFUSED, refusal.why());
      }
      String why = refusal.withAdvice(now);
      if (refusal.limit().isMaximum()) {
        return ScalingPolicy.atOneReplica(request.service(), size.from(), why);
      }
      if (refusal.limit() == ReplicaChanges.Limit.LABELS) {
        return ScaleResult.of(
            ScaleResult.Kind.UNCHANGED,
            "%s stays at %d replicas, because its labels ask for them: %s"
                .formatted(request.service(), size.from(), why));
      }
      ScaleResult refused = ScalingPolicy.refused(request.service(), size, why);
      // As with labels, the owner of a stopped service hears that work may be waiting.
      return refusal.limit() == ReplicaChanges.Limit.SWITCHED_OFF
          ? ScaleResult.of(ScaleResult.Kind.IMPOSSIBLE, refused.message())
          : refused;
    }
  }

  private void addService(Service service, Map<String, String> inputs) {
    inputs.put("id", service.id().value());
    inputs.put("version", String.valueOf(service.version()));
    service.replicas().ifPresent(now -> inputs.put("replicas", String.valueOf(now)));
    service.previousImage().ifPresent(image -> inputs.put("previousImage", image));
    ScalingPolicy policy = ScalingPolicy.ofService(service, rules);
    inputs.put("min", String.valueOf(policy.min()));
    inputs.put("max", String.valueOf(policy.max()));
    if (!policy.ignored().isEmpty()) {
      inputs.put("ignoredLabels", String.join(", ", policy.ignored()));
    }
  }
}
