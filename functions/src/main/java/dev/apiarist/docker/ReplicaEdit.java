package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.snapshot.SwarmReader;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Changes the number of replicas of a service. A callback chooses the new number from the service
 * as it was just read.
 *
 * <p>After an attempt without an answer, it first checks whether that update was applied. Otherwise
 * a relative change could be made twice.
 */
final class ReplicaEdit implements SpecEdit.Edit {
  private final SwarmClient.ReplicaChoice choice;
  private @Nullable Service last;
  private @Nullable Sent sent;
  private @Nullable Sent before;

  private record Sent(Service before, int replicas) {}

  ReplicaEdit(SwarmClient.ReplicaChoice choice) {
    this.choice = choice;
  }

  @Override
  public boolean apply(Map<String, @Nullable Object> object) {
    Service now = SwarmReader.readService(object);
    if (sent != null && tookEffect(sent, now)) {
      last = sent.before();
      return false;
    }
    last = now;
    OptionalInt replicas = choice.replicas(now);
    if (replicas.isEmpty() || replicas.equals(now.replicas())) {
      return false;
    }
    edit(object, now.surge(), replicas.getAsInt());
    before = sent;
    sent = new Sent(now, replicas.getAsInt());
    return true;
  }

  @Override
  public void refused() {
    sent = before;
  }

  Service last() {
    if (last == null) {
      throw new IllegalStateException("the service was not read");
    }
    return last;
  }

  /** After an update without an answer, it says that the update may have been applied. */
  DependencyException reportedFailure(DependencyException failed) {
    return sent == null || failed.code() == ErrorCode.SWARM_UNREACHABLE
        ? failed
        : new DependencyException(
            ErrorCode.SWARM_UNREACHABLE,
            "an update was sent and not answered; after that: " + failed.getMessage(),
            failed);
  }

  private static boolean tookEffect(Sent sent, Service now) {
    return now.id().equals(sent.before().id())
        && now.version() != sent.before().version()
        && now.replicas().equals(OptionalInt.of(sent.replicas()));
  }

  /** Keeps the tasks of a surge, and removes a label that does not match their number. */
  private static void edit(
      Map<String, @Nullable Object> tree, Optional<Surge> surge, int replicas) {
    SurgeEdit.replicated(tree).put("Replicas", replicas);
    SleepEdit.removeLabel(tree);
    surge
        .map(it -> it.withReplicas(replicas))
        .ifPresentOrElse(it -> SurgeEdit.write(tree, it), () -> SurgeEdit.removeLabel(tree));
  }
}
