package dev.apiarist.request;

import dev.apiarist.cluster.Service;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.request.ReplicaChanges.Limit;
import dev.apiarist.request.ReplicaChanges.Purpose;
import dev.apiarist.request.ReplicaChanges.Refusal;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Raises services to the minimum in their own labels. {@code docker stack deploy} sets the number
 * of replicas in its file, or one, whatever the labels say. Services without replicas are switched
 * off and stay so.
 *
 * @param rules the defaults for services; their minimum does not count here
 */
public record MinimumReplicas(ClusterClients clients, ScalingPolicy.ServiceDefaults rules) {
  public MinimumReplicas {
    rules =
        new ScalingPolicy.ServiceDefaults(
            0, rules.max(), rules.upBy(), rules.downBy(), rules.labels(), rules.windows());
  }

  public void raise(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      if (missing(service).isPresent()) {
        guard.run(Subject.of(service), () -> raise(state, service));
      }
    }
  }

  private void raise(ClusterState state, Service service) {
    JournalWriter journal = clients.journalWriter(DecisionKind.SCALE_SERVICE);
    ReplicaChanges changes = ReplicaChanges.inPass(clients, state, rules);
    int from = service.replicas().orElseThrow();
    int to = missing(service).orElseThrow();
    Optional<Refusal> refusal = changes.whyNot(service, to, Purpose.MINIMUM);
    if (refusal.isEmpty()) {
      String what =
          "it is scaled from %d to %d replicas, the minimum in its labels".formatted(from, to);
      journal.record(Subject.of(service), Outcome.DONE, what, Map.of("from", from, "to", to));
      state.swarm().changeReplicas(service.id().value(), now -> allowed(changes, now));
      return;
    }
    String why = "it stays below the minimum in its labels: " + refusal.get().why();
    if (!refusal.get().limit().isUsersBound()) {
      state.unmetNeeds().put(Subject.of(service), why);
    }
    if (refusal.get().limit() == Limit.OLDER_MANAGERS) {
      journal.recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of(), Duration.ofHours(1));
    }
  }

  /** Decides again, because the service may have changed since the pass read it. */
  private OptionalInt allowed(ReplicaChanges changes, Service now) {
    return missing(now).stream()
        .filter(to -> changes.whyNot(now, to, Purpose.MINIMUM).isEmpty())
        .findFirst();
  }

  /** Returns the minimum of a service that has fewer replicas; empty when nothing is to be done. */
  private OptionalInt missing(Service service) {
    ScalingPolicy policy = ScalingPolicy.ofService(service, rules);
    int replicas = service.replicas().orElse(0);
    return ReplicaChanges.whyNever(service, service.name()).isEmpty()
            && replicas > 0
            && replicas < policy.min()
            && policy.min() <= policy.max()
        ? OptionalInt.of(policy.min())
        : OptionalInt.empty();
  }
}
