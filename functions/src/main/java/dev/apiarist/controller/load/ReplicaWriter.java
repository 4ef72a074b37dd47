package dev.apiarist.controller.load;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaRule;
import dev.apiarist.request.ReplicaChanges;
import dev.apiarist.request.ReplicaChanges.Limit;
import dev.apiarist.request.ReplicaChanges.Purpose;
import dev.apiarist.request.ReplicaChanges.Refusal;
import dev.apiarist.request.ScaleResult;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.request.ServiceStops;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Gives a service the replicas that its labels ask for, as far as the guards and nodes allow. */
record ReplicaWriter(
    ClusterClients clients, ServiceScaler scaler, ClusterState state, NodeWait nodeWait) {
  /** The replicas that a service has got, and why they are not those that it needs. */
  record Reached(int replicas, Optional<String> obstacle) {}

  /** {@code earlier} is what the service had before a deployment took replicas away. */
  Reached write(Service service, int earlier, ReplicaRule.Result wanted) {
    int present = service.replicas().orElse(0);
    ReplicaChanges changes = ReplicaChanges.inPass(clients, state, scaler.rules());
    // The scaler asks again. Asking first saves its lock while the service has to wait.
    Optional<Refusal> refusal = changes.whyNot(service, wanted.replicas(), Purpose.LABELS);
    int allowed = refusal.map(Refusal::allowed).orElse(wanted.replicas());
    int waiting =
        scaler.rules().labelsOf(service).cpuTarget().isPresent()
            ? nodeWait.holdBack(service, Math.max(present, earlier), allowed)
            : 0;
    int to = allowed - waiting;
    String reason = wanted.reason();
    Optional<String> obstacle = refusal.map(Refusal::why);
    if (waiting > 0) {
      obstacle = Optional.of(NodeWait.describe(waiting));
      reason += "; " + obstacle.get();
    }
    if (to == present) {
      return refusal.isPresent() ? refused(service, refusal.get()) : new Reached(to, obstacle);
    }
    ServiceScaler.ByLabels decision = new ServiceScaler.ByLabels(service, changes, earlier, reason);
    Reached reached = scale(decision, to, wanted.inputs());
    if (reached.obstacle().isPresent() || reached.replicas() >= wanted.replicas()) {
      return reached;
    }
    return new Reached(reached.replicas(), Optional.of(obstacle.orElse("it cools down")));
  }

  private Reached scale(ServiceScaler.ByLabels decision, int wanted, Map<String, String> inputs) {
    Service service = decision.seen();
    ScaleResult result;
    try {
      result = scaler.scaleByLabels(decision, wanted, inputs);
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.BUSY) {
        throw failed;
      }
      return unchanged(service, failed.reason());
    }
    if (!result.changed()) {
      return unchanged(service, result.message());
    }
    int to = result.size().orElseThrow().to();
    state.inProgress().put(service.name(), "it was scaled to " + to);
    if (service.keepsFiles() && to > 0) {
      new ServiceStops(clients, state.memory()).noteRunning(service);
    }
    state.refresh(service);
    return new Reached(to, Optional.empty());
  }

  private Reached refused(Service service, Refusal refusal) {
    if (refusal.limit() == Limit.OLDER_MANAGERS) {
      String why = "it is not scaled by its labels: " + refusal.why();
      clients
          .journalWriter(DecisionKind.SCALE_SERVICE)
          .recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of(), Duration.ofHours(1));
    }
    String subject = refusal.limit() == Limit.PAUSE ? "scaling down waits while " : "";
    return unchanged(service, subject + refusal.why());
  }

  private static Reached unchanged(Service service, String why) {
    return new Reached(service.replicas().orElse(0), Optional.of(why));
  }
}
