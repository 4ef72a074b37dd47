package dev.apiarist.autoscaling.shrink;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.shrink.Consolidation.Candidate;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.FinishingTasks;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.group.Pool;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What an unneeded node waits for before it leaves. It stays unneeded meanwhile. */
final class RemovalWaits {
  /** A node that waits keeps others from being chosen, and an update may never end. */
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);

  private final PlanningContext context;
  private final boolean isOwnChoice;
  private final List<Service> updating;
  private final RemovalRules rules;

  /**
   * @param isOwnChoice false if the user has asked for fewer nodes
   */
  RemovalWaits(PlanningContext context, RemovalRules rules, boolean isOwnChoice) {
    this.context = context;
    this.isOwnChoice = isOwnChoice;
    this.updating =
        context.swarm.services().stream()
            .filter(it -> it.updateStatus() == Service.UpdateStatus.IN_PROGRESS)
            .toList();
    this.rules = rules;
  }

  /** Returns why other nodes are chosen instead. */
  Optional<String> whyStay(NodeId node) {
    return longUpdate(node).or(() -> boughtForUpgrade(node));
  }

  /** A job may start while the new node boots. The upgrade would buy another after each run. */
  private Optional<String> boughtForUpgrade(NodeId node) {
    Comparator<Node> byJoin = Comparator.comparing(it -> it.joinedAt().orElse(Instant.EPOCH));
    return context.groups.stream()
        .filter(_ -> !context.activities.contains(Activity.UPGRADE))
        .filter(it -> context.restrictions.upgrading().contains(it.name()))
        .flatMap(it -> it.nodes().stream().max(byJoin).stream())
        .filter(newest -> newest.id().equals(node))
        .findFirst()
        .map(_ -> "it replaces an out-of-date node that waits for a job");
  }

  /** No node is drained during an update of its services. */
  private Optional<String> longUpdate(NodeId node) {
    return updating.stream()
        .filter(it -> isOwnChoice && !isRecent(it) && context.nodesOf(it.id()).contains(node))
        .findFirst()
        .map(it -> "it runs " + it.name() + ", whose update has taken over an hour");
  }

  Optional<Instant> unneededSince(Candidate candidate) {
    return Optional.ofNullable(
        context.restrictions.unneededSince().get(candidate.node().id().value()));
  }

  /** Empty if that is not known yet. */
  Optional<Instant> leavesAt(Candidate candidate) {
    return due(candidate)
        .flatMap(due -> waitAt(candidate, due).map(Gate.Wait::until).orElse(Optional.of(due)));
  }

  /** Returns why the node would not leave now, even if it had been unneeded for long enough. */
  Optional<String> why(Candidate candidate) {
    return waitAt(candidate, context.now).map(Gate.Wait::why);
  }

  /** Returns why the node would not leave if its replacement joined now. */
  Optional<Gate.Wait> beforeReplacement(Candidate candidate) {
    return Activity.REPLACEMENT
        .whyWait(context.activities)
        .or(() -> update(candidate))
        .or(() -> ofRules(candidate, context.now));
  }

  /**
   * An upgrade or a takeover changes where Swarm puts a node's tasks, and the nodes that it has
   * bought look unneeded until the old ones have left. Other empty nodes need not wait for it. Nor
   * does a pool above its maximum, for which an upgrade waits itself.
   */
  private Optional<Gate.Wait> otherActivity(Candidate candidate) {
    Pool pool = context.pool(candidate.group()).facts();
    Set<Activity> others = new HashSet<>(context.activities);
    if ((candidate.tasks() == 0 || pool.desired() > pool.max())
        && !context.restrictions.upgrading().contains(candidate.group().name())) {
      others.removeAll(Set.of(Activity.UPGRADE, Activity.TAKEOVER));
    }
    return Activity.SCALE_DOWN.whyWait(others);
  }

  private Optional<Instant> due(Candidate candidate) {
    return unneededSince(candidate)
        .map(since -> since.plus(candidate.group().policy().consolidateAfter()));
  }

  /** Returns what the node would wait for at some time. Only own choices wait for other changes. */
  private Optional<Gate.Wait> waitAt(Candidate candidate, Instant time) {
    Optional<Gate.Wait> change = isOwnChoice ? otherChange(candidate, time) : Optional.empty();
    return change.or(() -> ofRules(candidate, time)).or(() -> gate(candidate, time));
  }

  private Optional<Gate.Wait> otherChange(Candidate candidate, Instant time) {
    return otherActivity(candidate)
        .or(() -> update(candidate))
        .or(() -> idlePurchases(candidate, time))
        .or(() -> finishingTask(candidate, time));
  }

  /** Returns the pause or the closed window. An empty node waits for neither. */
  private Optional<Gate.Wait> gate(Candidate candidate, Instant time) {
    return candidate.tasks() == 0
        ? Optional.empty()
        : context.gate.at(time).whyWait(candidate.group().pool());
  }

  /** The removal would wait for the task too, but with a paused node, which holds up reliefs. */
  private Optional<Gate.Wait> finishingTask(Candidate candidate, Instant time) {
    FinishingTasks finishing =
        new FinishingTasks(context.observed, Collections.max(List.of(time, context.now)));
    return candidate.moves().keySet().stream()
        .flatMap(id -> context.service(id).stream())
        .filter(Service::allowsAdditionalTasks)
        .flatMap(it -> finishing.atRisk(it, due(candidate).orElse(time)).stream())
        .max(Comparator.comparing(UnfinishedWork::until))
        .map(it -> new Gate.Wait("waits, because " + it.describe(), Optional.of(it.until())));
  }

  private Optional<Gate.Wait> idlePurchases(Candidate candidate, Instant time) {
    Duration delay = context.caution(candidate.group()).removalDelay();
    Instant until = due(candidate).orElse(context.now).plus(delay);
    return Optional.of(
            new Gate.Wait(
                "waits, because its group keeps buying nodes for tasks that fail",
                Optional.of(until)))
        .filter(_ -> delay.isPositive() && until.isAfter(time));
  }

  /** Returns the first wait of the {@link RemovalRules} that lasts beyond this time. */
  private Optional<Gate.Wait> ofRules(Candidate candidate, Instant time) {
    return rules.waits(candidate.node(), RemovalPurpose.UNNEEDED).stream()
        .filter(it -> it.until().map(time::isBefore).orElse(true))
        .findFirst()
        .map(it -> new Gate.Wait("waits, because " + it.why(), it.until()));
  }

  /** An update moves tasks that no plan foresees. */
  private Optional<Gate.Wait> update(Candidate candidate) {
    return updating.stream()
        .filter(this::isRecent)
        .filter(it -> context.nodesOf(it.id()).contains(candidate.node().id()) || changesNeeds(it))
        .findFirst()
        .map(
            it ->
                new Gate.Wait("waits for the end of the update of " + it.name(), Optional.empty()));
  }

  private boolean isRecent(Service updated) {
    return updated.updateStartedAt().filter(context.now.minus(LONGEST_WAIT)::isBefore).isPresent();
  }

  /** Whether the tasks that an update has yet to start may not fit where the old ones run. */
  private boolean changesNeeds(Service service) {
    TaskTemplate next = service.currentRevision().template();
    return !service.isGlobal()
        && context.swarm.tasksOf(service.id()).stream()
            .filter(Task::isDesired)
            .map(it -> it.revision().template())
            .anyMatch(
                it ->
                    !it.reservation().equals(next.reservation())
                        || !it.requirements().equals(next.requirements()));
  }
}
