package dev.apiarist.controller.upgrade;

import static dev.apiarist.pass.GroupCapacity.LONGEST_LAG;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.node.lifecycle.LifecycleActions;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.node.removal.WorkerChooser;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.Purchases.Limit;
import dev.apiarist.pass.Purchases.Purpose;
import dev.apiarist.pass.Purchases.Refusal;
import dev.apiarist.pass.Quorum;
import dev.apiarist.pass.Shortage;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Upgrade;
import dev.apiarist.store.Upgrade.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replaces out-of-date nodes when an operator or {@link AutoUpgrade} has requested it, and removes
 * managers that exceed the configured number, and workers that exceed a maximum.
 *
 * <ul>
 *   <li>Managers come first, one at a time and the leader last. Then each group of workers replaces
 *       a tenth of its nodes at a time; if it has several sizes, one size after the other.
 *   <li>A group first launches new nodes. Old ones leave when the new ones are in service.
 *   <li>While it only waits for jobs, it buys nothing, and holds back no other change.
 *   <li>The upgrade stops when a new node does not join. It goes on without the nodes that must
 *       stay, and ends as failed if one of them stays because of a rollback or a failed release.
 * </ul>
 */
public record NodeUpgrader(ClusterClients clients) {
  /** When the controller first saw a request to upgrade, by the request's ID. */
  private static final Kind<Instant> UPGRADE_SEEN = Kind.since("UPGRADE_SEEN", Duration.ofHours(1));

  /**
   * What a group does.
   *
   * @param isWaiting whether that may last for hours, in which the upgrade moves none of its tasks
   */
  private record Progress(String text, boolean isWaiting) {
    static Progress acting(String text) {
      return new Progress(text, false);
    }
  }

  /** Returns what is in progress. */
  public Optional<String> step(ClusterState state) {
    AutoUpgrade auto = new AutoUpgrade(clients, state);
    auto.requestIfDue();
    Step step = new Step(state, auto);
    if (state.isMinuteOver()) {
      new OutOfDateAlarm(clients, state, auto, step.staying).report();
    }
    new PoolMaximum(clients, state).enforce();
    return step.run();
  }

  /** Tells the operator why an upgrade that has begun makes no step. */
  public static void reportWaiting(ClusterState state, String why) {
    Upgrade.running(state.memory())
        .filter(it -> !it.progress().isEmpty())
        .ifPresent(it -> it.report(state.memory(), Status.RUNNING, "waiting: " + why));
  }

  private final class Step {
    private final ClusterState state;
    private final UpgradeCapacity capacity;
    private final OutOfDateNodes outOfDate;
    private final StayingNodes staying;
    private final AutoUpgrade auto;
    private Optional<Upgrade> upgrade;

    Step(ClusterState state, AutoUpgrade auto) {
      this.state = state;
      this.auto = auto;
      this.capacity = new UpgradeCapacity(clients, state);
      this.upgrade = Upgrade.running(state.memory());
      this.outOfDate = requestedNodes();
      this.staying = new StayingNodes(state, outOfDate, clients.now());
    }

    Optional<String> run() {
      Optional<String> newRequest =
          upgrade.filter(it -> it.progress().isEmpty()).map(it -> it.request().id());
      if (newRequest
          .filter(id -> !state.memory().hasLasted(LONGEST_LAG, UPGRADE_SEEN, id))
          .isPresent()) {
        return Optional.of("waiting for Auto Scaling to show the launch templates");
      }
      if (newRequest.isPresent() && forgetRollbacks()) {
        return Optional.of("trying the nodes again that came back");
      }
      if (newRequest.isPresent() && !isAutomatic()) {
        forgetShortages();
      }
      upgrade
          .filter(it -> !it.request().force())
          .flatMap(it -> EngineCompatibility.conflict(ownNodes(), state.swarm()::networks))
          .ifPresent(why -> stop(why + ". To upgrade all the same, use --force"));
      // Only one size of a pool acts, and the others may be waiting for it to shrink.
      List<Group> groups =
          Stream.concat(
                  state.groups().stream().filter(it -> capacity.before(it) < it.desired()),
                  state.groups().stream())
              .distinct()
              .toList();
      List<String> texts = new ArrayList<>();
      for (Node.Role role : Node.Role.values()) {
        Set<String> acting = new HashSet<>();
        for (Group group : groups) {
          // A group with a maximum of 0 is being deleted.
          if (group.role() == role && group.max() > 0 && !acting.contains(group.pool())) {
            Optional<Progress> progress = step(group);
            progress.ifPresent(it -> texts.add(group.shortName() + ": " + it.text()));
            progress.filter(it -> !it.isWaiting()).ifPresent(_ -> acting.add(group.pool()));
          }
        }
        if (!acting.isEmpty()) {
          return report(Progress.acting(String.join("; ", texts)));
        }
      }
      Optional<String> freed =
          state.groups().stream().filter(this::isFreed).map(Group::shortName).findFirst();
      if (freed.isPresent()) {
        upgrade = upgrade.map(it -> it.resume(freed.get()));
        return report(Progress.acting(freed.get() + ": its nodes no longer have to stay"));
      }
      if (!texts.isEmpty()) {
        return report(new Progress(String.join("; ", texts), true));
      }
      upgrade.ifPresent(
          it -> end(it, hasFailed(it) ? Status.STOPPED : Status.DONE, result(it), skipped(it)));
      return Optional.empty();
    }

    /** Returns what the next pass must follow up. For a wait, the pass of each minute suffices. */
    private Optional<String> report(Progress progress) {
      upgrade
          .map(it -> it.waiting(progress.isWaiting()))
          .ifPresent(it -> it.report(state.memory(), Status.RUNNING, progress.text()));
      return Optional.of(progress.text()).filter(_ -> !progress.isWaiting());
    }

    /** The operator may have removed the cause, for example with a higher quota. */
    private void forgetShortages() {
      state.groups().stream()
          .filter(group -> group.members().stream().anyMatch(outOfDate::contains))
          .forEach(it -> state.memory().forget(Shortage.KIND, it.shortName()));
    }

    /** Only an operator can have removed the cause of a failure. */
    private boolean forgetRollbacks() {
      Set<InstanceId> old = staying.outOfDate().map(Group.Member::instance).collect(toSet());
      return NodeRemover.forgetRollbacks(
          state,
          node -> node.instance().filter(old::contains).isPresent(),
          rollback -> !isAutomatic() || rollback.mayPassWithNewNodes());
    }

    /** An automatic upgrade does not fail because of groups that it has not tried. */
    private boolean hasFailed(Upgrade ended) {
      return ended.lacksRoom()
          || ((!isAutomatic() || !ended.skipped().isEmpty()) && staying.hasFailed());
    }

    private boolean isAutomatic() {
      return upgrade.filter(it -> it.request().isAutomatic()).isPresent();
    }

    private boolean includesNodeScripts() {
      return upgrade.filter(it -> it.request().nodeScripts()).isPresent();
    }

    private OutOfDateNodes requestedNodes() {
      if (!includesNodeScripts()) {
        return OutOfDateNodes.BY_TEMPLATE;
      }
      return isAutomatic()
          ? auto.outOfDate()
          : withNodeScripts().withScheduledEvents(state.memory());
    }

    private OutOfDateNodes withNodeScripts() {
      return OutOfDateNodes.of(state.groups(), state.nodes(), clients.usage().isPresent());
    }

    private String result(Upgrade done) {
      if (!done.skipped().isEmpty()) {
        return Upgrade.INCOMPLETE + " " + String.join("; ", done.whySkipped());
      }
      if (isAutomatic() && staying.outOfDate().anyMatch(Group.Member::countsInDesiredCapacity)) {
        return "the remaining out-of-date nodes are replaced later";
      }
      return includesNodeScripts() || withNodeScripts().equals(OutOfDateNodes.BY_TEMPLATE)
          ? "all nodes are up to date"
          : "all nodes have their group's launch template, but some have an older node script or other settings:"
              + " ./apiarist upgrade replaces them";
    }

    /** Others in the swarm may have old engines for as long as they like. */
    private List<Node> ownNodes() {
      return state.nodes().stream().filter(node -> node.instance().isPresent()).toList();
    }

    private void stop(String why, Group... concerned) {
      upgrade.ifPresent(it -> end(it, Status.STOPPED, why, List.of(concerned)));
      upgrade = Optional.empty();
    }

    private List<Group> skipped(Upgrade done) {
      return state.groups().stream()
          .filter(it -> done.skipped().containsKey(it.shortName()))
          .toList();
    }

    private void end(Upgrade ended, Status status, String why, List<Group> concerned) {
      clients
          .journalWriter(DecisionKind.UPGRADE)
          .concerning(
              concerned.stream()
                  .flatMap(it -> Stream.of(it.pool(), it.shortName()))
                  .map(Subject::group))
          .record(
              Subject.CLUSTER,
              status == Status.DONE ? Outcome.DONE : Outcome.FAILED,
              why,
              Map.of());
      ended.report(state.memory(), status, why);
    }

    /** Whether a group was skipped for nodes that had to stay, and one of them no longer has to. */
    private boolean isFreed(Group group) {
      return upgrade.filter(it -> it.blocked().contains(group.shortName())).isPresent()
          && (oldInService(group).stream().anyMatch(staying::mayLeave)
              || (group.role() == Node.Role.WORKER
                  && staying.awaitedJob(oldInService(group)).isPresent()));
    }

    private List<Group.Member> oldInService(Group group) {
      return group.members().stream()
          .filter(it -> it.isInService() && outOfDate.contains(it))
          .toList();
    }

    private void skip(Group group, String why, boolean isBlocked) {
      upgrade =
          upgrade.map(
              it -> it.skip(group.shortName(), clients.journals().nodeNames().in(why), isBlocked));
    }

    private Optional<Progress> step(Group group) {
      boolean isIncluded =
          upgrade.isPresent() && !upgrade.get().skipped().containsKey(group.shortName());
      int capacityBefore = capacity.before(group);
      boolean upgrading =
          isIncluded && (!isAutomatic() || auto.takesPart(group, group.desired() > capacityBefore));
      String leaving = leaving(group);
      if (!leaving.isEmpty() && (isIncluded || group.role() == Node.Role.MANAGER)) {
        return Optional.of(new Progress(leaving, onlyLingers(group) || keepsWaiting(group)));
      }
      if (!upgrading && group.desired() > capacityBefore) {
        return Optional.of(
            Progress.acting(
                awaitsManager(group)
                    ? "waiting for a manager to join"
                    : restore(group, capacityBefore)));
      }
      // Instances on standby are left alone.
      List<Group.Member> outdated =
          group.members().stream()
              .filter(it -> upgrading && outOfDate.contains(it))
              .filter(it -> it.countsInDesiredCapacity() || it.isTerminating())
              .toList();
      long old = outdated.stream().filter(it -> it.isTerminating() || staying.mayLeave(it)).count();
      int additional =
          (group.role() == Node.Role.MANAGER ? group.instancesInDesiredCapacity() : group.desired())
              - capacityBefore;
      if (old == 0 && !outdated.isEmpty()) {
        return waitOrSkip(group, outdated, capacityBefore);
      }
      // An instance that is still launching may have got its script before the last deployment.
      boolean hasUnknownScript =
          upgrading
              && includesNodeScripts()
              && group.members().stream().anyMatch(Group.Member::isLaunching);
      if (old == 0 && additional <= 0 && !hasUnknownScript) {
        return Optional.empty();
      }
      String remaining = old == 0 ? "" : old + " out of date, ";
      if (group.instancesInDesiredCapacity() < group.desired()
          || group.members().stream().anyMatch(it -> it.isLaunching() || it.isTerminating())) {
        return Optional.of(
            new Progress(remaining + "waiting for nodes to join or leave", keepsWaiting(group)));
      }
      // A manager whose replacement has joined leaves, because an even number must not last.
      Optional<Gate.Wait> paused =
          state
              .gate()
              .whyPaused()
              .filter(_ -> old > 0 && (additional <= 0 || group.role() == Node.Role.WORKER));
      if (paused.isPresent()) {
        return Optional.of(Progress.acting(remaining + "the upgrade " + paused.get().why()));
      }
      Optional<Service> router = RouterUpdate.inProgress(state.swarmState(), clients.now());
      if (router.isPresent()) {
        return router.map(
            it -> Progress.acting(remaining + "waiting for the update of " + it.name()));
      }
      if (additional <= 0 && state.pool(group).desired() > group.max()) {
        return Optional.of(aboveMaximum(group));
      }
      Optional<Doubt> doubt = doubtAboutSurplus(group).filter(_ -> additional <= 0);
      if (doubt.isPresent()) {
        return Optional.of(new Progress(remaining + doubt.get().describe(), true));
      }
      if (additional <= 0) {
        Progress launch = launch(group, (int) old);
        return Optional.of(new Progress(remaining + launch.text(), launch.isWaiting()));
      }
      return Optional.of(
          Progress.acting(
              remaining
                  + (group.role() == Node.Role.MANAGER
                      ? new ManagerChooser(clients, state, outOfDate).remove(group, upgrading)
                      : old == 0
                          ? restore(group, capacityBefore)
                          : removeWorkers(group, additional))));
    }

    /**
     * With a surplus, a higher desired capacity launches nothing, so no new node would work first.
     */
    private Optional<Doubt> doubtAboutSurplus(Group group) {
      return isAutomatic() && group.role() == Node.Role.WORKER && group.surplus() > 0
          ? Doubt.about(state.memory(), group.pool())
          : Optional.empty();
    }

    /** None of the group's out-of-date nodes can leave now. */
    private Optional<Progress> waitOrSkip(Group group, List<Group.Member> old, int capacityBefore) {
      // After a rollback, the failing tasks of a surge keep other nodes for a moment.
      Optional<Service> surging = staying.failing(old).filter(this::isSurging).findFirst();
      if (surging.isPresent()) {
        return surging.map(
            it -> Progress.acting("waiting for additional tasks of " + it.name() + " to stop"));
      }
      boolean hasGrown = group.desired() > capacityBefore;
      Optional<String> job = staying.awaitedJob(old);
      // An even number of managers must not last.
      if (job.isEmpty()
          || (group.role() == Node.Role.MANAGER && (hasGrown || group.surplus() > 0))) {
        skip(group, staying.describe(old), true);
        return step(group);
      }
      if (hasGrown && old.stream().noneMatch(staying::leavesAfterRunningJob)) {
        return Optional.of(Progress.acting(restore(group, capacityBefore)));
      }
      clients
          .journals()
          .writer(DecisionKind.UPGRADE, Duration.ofDays(1))
          .recordOnce(Subject.of(group), Outcome.WAITING, job.get(), Map.of());
      return Optional.of(new Progress(old.size() + " out of date, " + job.get(), true));
    }

    /** Nodes that come or leave for other reasons do not end a wait. */
    private boolean keepsWaiting(Group group) {
      return upgrade.filter(Upgrade::isWaiting).isPresent()
          && group.role() == Node.Role.WORKER
          && oldInService(group).stream().noneMatch(staying::mayLeave);
    }

    private boolean onlyLingers(Group group) {
      return state.nodes().stream()
          .filter(node -> Removal.of(node).isPresent() && group.hasInService(node))
          .allMatch(node -> Removal.isLingering(node, clients.now()));
    }

    /**
     * No node can be added. If the pool does not shrink, an operator's upgrade does without one.
     */
    private Progress aboveMaximum(Group group) {
      Pool pool = state.pool(group);
      boolean isStuck = new PoolMaximum(clients, state).isStuck(pool);
      if (isStuck && !isAutomatic() && group.desired() > group.min()) {
        return Progress.acting(removeWorkers(group, 1));
      }
      if (isStuck && state.gate().whyWait(pool.name()).isEmpty()) {
        return Progress.acting(skipForRoom(group, "the nodes above its maximum cannot leave"));
      }
      return new Progress("waiting for the group to shrink to its maximum", true);
    }

    private String skipForRoom(Group group, String cause) {
      return refuse(group, cause + ", so the group needs a higher max");
    }

    private String refuse(Group group, String why) {
      clients
          .journalWriter(DecisionKind.UPGRADE)
          .record(Subject.of(group), Outcome.REFUSED, why, Map.of());
      skip(group, why, false);
      upgrade = upgrade.map(Upgrade::lackingRoom);
      return why;
    }

    /**
     * The quorum may need a manager that has joined while its instance is still launching, and so
     * not protected from scale-in
     * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/ec2-auto-scaling-instance-protection.html).
     */
    private boolean awaitsManager(Group group) {
      Quorum quorum = Quorum.of(state.nodes());
      return group.role() == Node.Role.MANAGER
          && quorum.reachable() <= quorum.needed()
          && group.members().stream()
              .anyMatch(
                  it ->
                      it.isLaunching() && !LifecycleActions.isAnswered(state.memory(), group, it));
    }

    /** Also when the old nodes have ended by themselves, and Auto Scaling has replaced them. */
    private String restore(Group group, int before) {
      capacity.restore(group, before);
      return "reducing the desired capacity to " + before;
    }

    private boolean isSurging(Service service) {
      return service.surge().filter(surge -> clients.now().isBefore(surge.until())).isPresent();
    }

    private String leaving(Group group) {
      List<String> steps = new ArrayList<>();
      for (Node node : state.nodes()) {
        Removal.of(node)
            .filter(_ -> group.hasInService(node))
            .map(it -> node.hostname() + " is in step " + NodeRemover.progress(state, node, it))
            .ifPresent(steps::add);
      }
      return String.join(", ", steps);
    }

    private Progress launch(Group group, int old) {
      Purpose purpose = isAutomatic() ? Purpose.AUTOMATIC_UPGRADE : Purpose.UPGRADE;
      Optional<Refusal> refusal = state.purchases().whyNot(state.pool(group), group, 1, purpose);
      if (refusal.isPresent() && refusal.get().limit() == Limit.SHORTAGE) {
        stop(refusal.get().why(), group);
        return Progress.acting("stopped");
      }
      Quorum quorum = Quorum.of(state.nodes());
      if (group.role() == Node.Role.MANAGER && quorum.reachable() < quorum.members()) {
        return Progress.acting("waiting for an unreachable manager");
      }
      if (refusal.isPresent() && refusal.get().limit() == Limit.COOL_DOWN) {
        return new Progress(refusal.get().why(), true);
      }
      if (refusal.isPresent()) {
        return Progress.acting(refuse(group, refusal.get().why()));
      }
      capacity.add(group, old, upgrade.map(it -> it.request().maxUnavailable()).orElse(0), purpose);
      return Progress.acting("launching new nodes");
    }

    private Map<InstanceId, String> tooFull(Group group, List<Group.Member> old) {
      Map<InstanceId, String> reasons = new LinkedHashMap<>();
      if (upgrade.filter(it -> it.request().force()).isEmpty()) {
        UpgradeMemory memory =
            new UpgradeMemory(state.nodes(), state.tasks(), state.usage(), outOfDate);
        old.forEach(
            it -> memory.obstacle(group, it).ifPresent(why -> reasons.put(it.instance(), why)));
      }
      return reasons;
    }

    private String removeWorkers(Group group, int count) {
      List<Group.Member> free = oldInService(group).stream().filter(staying::mayLeave).toList();
      Map<InstanceId, Service> lacking = new UpgradeRoom(state, clients.now()).lacking(group, free);
      if (!free.isEmpty() && lacking.size() == free.size()) {
        return skipForRoom(
            group, "no other node has room for " + lacking.values().iterator().next().name());
      }
      Map<InstanceId, String> tooFull = tooFull(group, free);
      Predicate<Group.Member> which =
          it ->
              outOfDate.contains(it)
                  && !lacking.containsKey(it.instance())
                  && !tooFull.containsKey(it.instance());
      if (!tooFull.isEmpty() && free.stream().noneMatch(which)) {
        return refuse(group, tooFull.values().iterator().next());
      }
      new WorkerChooser(clients)
          .removeOutOfDate(state, group, which, count)
          .ifPresent(it -> skip(group, it.why(), it.isBlocked()));
      return "removing old nodes";
    }
  }
}
