package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may leave now. Every class that chooses a node asks here, and {@link
 * RemovalPurpose} says what it may ignore. A node must <em>stay</em> until something changes, or it
 * <em>waits</em> for something that ends by itself.
 *
 * <p>Whether the node's tasks fit elsewhere is a matter of plans. The {@link ShrinkRules} have the
 * limits of whole groups. Pauses and windows are the matter of the {@code Gate}, and managers also
 * need the consent of the {@code Quorum}.
 */
public final class RemovalRules {
  /** A Down node may only be cut off, or reboot, for so long. */
  private static final Duration TIME_TO_RETURN = Duration.ofMinutes(15);

  private final PlanningContext context;
  private final RemovalCheck check;
  private final Faults faults;
  private @Nullable Map<NodeId, UnfinishedWork> repeatingJobs;

  /** What the controller remembers about nodes that do not work. */
  public interface Faults {
    /** For those who choose only working nodes, such as plans. */
    Faults NONE =
        new Faults() {
          @Override
          public Optional<String> whyMissing(InstanceId instance) {
            return Optional.empty();
          }

          @Override
          public Optional<String> outageOf(Node down) {
            return Optional.empty();
          }
        };

    /** Describes the {@link RemovalLimit#MISSING_NODE} of an instance that has no node. */
    Optional<String> whyMissing(InstanceId instance);

    /** Describes the {@link RemovalLimit#OUTAGE} of a Down node. */
    Optional<String> outageOf(Node down);
  }

  /**
   * What a node waits for.
   *
   * @param why a clause that calls the node "it"
   * @param until when the wait ends, if that is known
   */
  public record Wait(RemovalLimit limit, String why, Optional<Instant> until) {
    /** Returns a sentence about the node. */
    public String describe(Node node) {
      String help = limit == RemovalLimit.REPEATING_JOB ? ": see docs/rules.md#repeating-jobs" : "";
      return node.name() + " waits, because " + why + help;
    }
  }

  public RemovalRules(SwarmState swarm, Faults faults, Instant now) {
    this(PlanningContext.of(swarm, now), faults);
  }

  /**
   * For nodes that Apiarist did not launch: see {@link RemovalCheck#RemovalCheck(ClusterSnapshot)}.
   */
  public RemovalRules(ClusterSnapshot snapshot) {
    this(new PlanningContext(snapshot, SimulationRuns.DEFAULT), Faults.NONE);
  }

  public RemovalRules(PlanningContext context, Faults faults) {
    this.context = context;
    this.check = new RemovalCheck(context);
    this.faults = faults;
  }

  /** Returns the rules for the next node, after this one has been chosen. */
  public RemovalRules after(NodeId chosen) {
    SwarmState rest = context.observed.with(Node.Availability.PAUSE, it -> it.id().equals(chosen));
    return new RemovalRules(rest, faults, context.now);
  }

  public SwarmState swarm() {
    return context.observed;
  }

  /** Returns the facts on which the answers rest. */
  public RemovalCheck check() {
    return check;
  }

  /** Returns all reasons why a node must stay, the gravest first. */
  public List<Blocker> reasonsToStay(Node node, RemovalPurpose purpose) {
    EvictionBlockers blockers = check.evictionBlockers();
    List<Blocker> reasons = new ArrayList<>(blockers.all(node));
    reasons.removeIf(it -> !purpose.heeds(RemovalLimit.of(it.kind())));
    purpose.check(RemovalLimit.LONG_JOB, () -> blockers.longJob(node)).ifPresent(reasons::add);
    purpose.check(RemovalLimit.REJECTED, () -> blockers.rejected(node)).ifPresent(reasons::add);
    purpose
        .check(RemovalLimit.LACKED_ROOM, () -> blockers.lackedRoom(node))
        .ifPresent(reasons::add);
    return reasons;
  }

  /** Returns the gravest reason why a node must stay. */
  public Optional<Blocker> whyStay(Node node, RemovalPurpose purpose) {
    return reasonsToStay(node, purpose).stream().findFirst();
  }

  /** Returns why an instance must stay, which may have no node. */
  public Optional<String> whyStay(
      InstanceId instance, Optional<Node> node, RemovalPurpose purpose) {
    return node.isPresent()
        ? whyStay(node.get(), purpose).map(Blocker::why)
        : purpose.check(RemovalLimit.MISSING_NODE, () -> faults.whyMissing(instance));
  }

  /** Returns all that a node waits for, apart from its reasons to stay. */
  public List<Wait> waits(Node node, RemovalPurpose purpose) {
    List<Wait> waits = new ArrayList<>();
    for (RemovalLimit limit : RemovalLimit.values()) {
      purpose.check(limit, () -> waitFor(limit, node)).ifPresent(waits::add);
    }
    return waits;
  }

  /** Returns the first of the {@link #waits}. */
  public Optional<Wait> whyWait(Node node, RemovalPurpose purpose) {
    return waits(node, purpose).stream().findFirst();
  }

  /** Returns what one limit would let a node wait for, whatever the purpose is. */
  public Optional<Wait> waitFor(RemovalLimit limit, Node node) {
    return switch (limit) {
      case UNKNOWN_STATE -> withoutEnd(limit, unknownState(node));
      case RECENTLY_DOWN -> withoutEnd(limit, recentFailure(node));
      case OUTAGE ->
          withoutEnd(
              limit, EvictionBlockers.isDown(node) ? faults.outageOf(node) : Optional.empty());
      case REPEATING_JOB -> repeatingJob(node);
      case ROUTER_UPDATE ->
          withoutEnd(limit, RouterUpdate.whyKeep(node, context.observed, context.now));
      default -> Optional.empty();
    };
  }

  private static Optional<Wait> withoutEnd(RemovalLimit limit, Optional<String> why) {
    return why.map(it -> new Wait(limit, it, Optional.empty()));
  }

  private static Optional<String> unknownState(Node node) {
    return node.state() == Node.State.UNKNOWN
        ? Optional.of("the state of its node is unknown")
        : Optional.empty();
  }

  private Optional<String> recentFailure(Node node) {
    Instant recently = context.now.minus(TIME_TO_RETURN);
    return EvictionBlockers.isDown(node) && node.updatedAt().filter(recently::isBefore).isPresent()
        ? Optional.of("it has only just gone Down, and may return")
        : Optional.empty();
  }

  private Optional<Wait> repeatingJob(Node node) {
    if (repeatingJobs == null) {
      repeatingJobs = UnfinishedWork.distantRuns(context.observed, context.now);
    }
    return Optional.ofNullable(repeatingJobs.get(node.id()))
        .map(
            it ->
                new Wait(
                    RemovalLimit.REPEATING_JOB,
                    it.describe(),
                    Optional.of(it.until().minus(UnfinishedWork.LEAD))));
  }
}
