package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether Apiarist may write a service now. Every write that can wait asks here first.
 * Scheduled runs and writes that bring stopped tasks back do not ask. Changes of the replicas have
 * their own table, in {@code ReplicaChanges}.
 *
 * @param services the services with the changes of this pass
 * @param stackLocks reads the expiry of each lock, by stack. It is called last, and only for a
 *     service of a stack
 */
public record ServiceWrites(
    SwarmState swarm,
    List<Service> services,
    Supplier<Map<String, Instant>> stackLocks,
    Instant now) {

  /** What a write can wait for, in the order of the checks. */
  public enum Cause {
    /** A write would resume a paused update, and Swarm could no longer roll the update back. */
    UPDATE,
    SURGE,
    /** See {@link StackDeployment}. */
    DEPLOYMENT,
    /** See {@link FinishingTasks}. */
    FINISHING_TASK,
    /** {@code ./apiarist stack} holds the lock, also during a migration and a check. */
    STACK_LOCK
  }

  /** What a write is for. */
  public enum Write {
    RELIEF,
    REBALANCING,
    REPEATED_SCALE_DOWN,
    /** The start of a removal. The plan has its other waits, which have time limits. */
    MOVE_OFF_UNNEEDED_NODE,
    /** Additional tasks for a leaving node, or in place of stuck tasks. */
    SURGE,
    LONGER_SURGE,
    END_OF_SURGE,
    END_OF_OVERDUE_SURGE,
    DATA_PIN,
    SLEEP,
    /** Removes the mark from a service that somebody else has woken. */
    END_OF_SLEEP,
    CONSTRAINT_CLEANUP;

    /** A write that a deployment may need, or that has a deadline, must not wait for the lock. */
    private Set<Cause> waitsFor() {
      return switch (this) {
        case RELIEF, REBALANCING, SLEEP, END_OF_SLEEP -> EnumSet.allOf(Cause.class);
        case REPEATED_SCALE_DOWN ->
            EnumSet.of(Cause.UPDATE, Cause.SURGE, Cause.DEPLOYMENT, Cause.FINISHING_TASK);
        case LONGER_SURGE, END_OF_SURGE ->
            EnumSet.of(Cause.UPDATE, Cause.DEPLOYMENT, Cause.FINISHING_TASK);
        case CONSTRAINT_CLEANUP -> EnumSet.of(Cause.UPDATE, Cause.FINISHING_TASK, Cause.STACK_LOCK);
        case MOVE_OFF_UNNEEDED_NODE -> EnumSet.of(Cause.STACK_LOCK);
        case END_OF_OVERDUE_SURGE -> EnumSet.of(Cause.UPDATE, Cause.FINISHING_TASK);
        case SURGE, DATA_PIN -> EnumSet.of(Cause.UPDATE, Cause.DEPLOYMENT);
      };
    }
  }

  /** Why a write waits. */
  public record Wait(Service service, Cause cause, String why) {}

  public boolean allow(Service service, Write write) {
    return whyWait(service, write).isEmpty();
  }

  public Optional<Wait> whyWait(Service service, Write write) {
    for (Cause cause : write.waitsFor()) {
      Optional<String> why = find(cause, service);
      if (why.isPresent()) {
        return Optional.of(new Wait(service, cause, why.get()));
      }
    }
    return Optional.empty();
  }

  /** Returns why one of the services that a plan would move must wait. Plans know no locks. */
  public Optional<Wait> firstWait(List<ServiceId> moving, Write write) {
    return services.stream()
        .filter(it -> moving.contains(it.id()))
        .flatMap(it -> whyWait(it, write).stream())
        .findFirst();
  }

  /** Returns why a service has this cause for a wait. */
  public Optional<String> find(Cause cause, Service service) {
    String deployed = "its stack is being deployed";
    return switch (cause) {
      case UPDATE -> service.updateStatus().unfinishedReason();
      case SURGE -> when(service.hasSurge(), "it has additional tasks");
      case DEPLOYMENT -> when(StackDeployment.isInProgress(service, services, now), deployed);
      case FINISHING_TASK ->
          new FinishingTasks(swarm, now).atRisk(service).map(UnfinishedWork::describe);
      case STACK_LOCK -> when(isLocked(service), deployed);
    };
  }

  private boolean isLocked(Service service) {
    String stack = service.labels().get(StackDeployment.NAMESPACE);
    return stack != null && now.isBefore(stackLocks.get().getOrDefault(stack, now));
  }

  private static Optional<String> when(boolean holds, String why) {
    return holds ? Optional.of(why) : Optional.empty();
  }
}
