package dev.apiarist.node;

import dev.apiarist.autoscaling.Buyback;
import dev.apiarist.autoscaling.stay.RemovalLimit;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.node.RemovalOrder.Candidate;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the workers that leave for a request, instead of leaving the choice to Auto Scaling. A
 * plain call terminates them at once, because its client expects that. The nodes of an alarm leave
 * like unneeded ones, and come back if their tasks do not run elsewhere.
 */
public record GroupScaleDown(ClusterClients clients, Snapshots snapshots) {
  /** When a pool last began to remove an unneeded node. Without this, requests ask no manager. */
  public static final Kind<Instant> SHRINKING =
      Kind.since("SHRINKING", Duration.ofHours(2)).in("unneeded");

  /** Who asks for fewer nodes. */
  public enum Requester {
    /**
     * An alarm or an alert. It repeats its request, so it removes only nodes whose tasks fit
     * elsewhere, and that Apiarist would not buy again.
     */
    ALARM,
    /** A person or a program. It removes only nodes whose tasks fit elsewhere. */
    CALL,
    /** A call with {@code force}, which may leave tasks pending. */
    FORCED_CALL
  }

  /** The instances that leave, and why they are fewer than requested, if they are. */
  public record Result(List<InstanceId> leaving, Optional<String> shortfall) {}

  /**
   * Removes {@code count} workers for a request, but not below the group's minimum. The desired
   * capacity falls with each termination.
   *
   * @throws dev.apiarist.cluster.DependencyException when the swarm or AWS fails; removals that
   *     have started continue
   */
  public Result removeWorkers(GroupCapacity.LockedPool locked, int count, Requester requester) {
    Pool pool = locked.pool();
    boolean isAlarm = requester == Requester.ALARM;
    Optional<String> obstacle = obstacle(clients, pool.sizes());
    if (obstacle.isPresent() || pool.desired() <= pool.min()) {
      return refuse(
          pool, count, obstacle.orElse("the group is at its minimum of " + pool.min()), List.of());
    }
    SwarmView view = clients.directory().open();
    SwarmState swarm = view.api().state();
    Optional<Buyback> buyback =
        isAlarm
            ? Optional.of(new Buyback(snapshots.snapshotOf(swarm), pool.name()))
            : Optional.empty();
    Optional<String> kept = buyback.flatMap(Buyback::whyNotShrink);
    if (kept.isPresent()) {
      return refuse(pool, count, kept.get(), List.of());
    }
    Choice choice = choose(pool, swarm, count, requester, buyback);
    List<Candidate> chosen = choice.chosen();
    if (chosen.isEmpty()) {
      return refuse(pool, count, choice.limit(), choice.concerns());
    }
    chosen.forEach(candidate -> remove(locked, view, candidate, isAlarm));
    String shortfall = "%d of %d leave: %s".formatted(chosen.size(), count, choice.limit());
    return new Result(
        chosen.stream().map(Candidate::instance).toList(),
        chosen.size() < count ? Optional.of(shortfall) : Optional.empty());
  }

  /** The chosen instances, and why there are no more. */
  private record Choice(List<Candidate> chosen, String limit, List<Subject> concerns) {}

  private Choice choose(
      Pool pool, SwarmState read, int count, Requester requester, Optional<Buyback> buyback) {
    RemovalPurpose purpose =
        requester == Requester.ALARM ? RemovalPurpose.ALARM : RemovalPurpose.REQUEST;
    Instant now = clients.now();
    ControllerMemory memory = clients.memory();
    SwarmState swarm = SwarmMemory.complete(read, memory, now);
    RemovalRules rules =
        new RemovalRules(swarm, new NodeFaults(memory, pool.sizes(), swarm.nodes()), now);
    RequestChooser chooser = new RequestChooser(pool, swarm.nodes(), requester, buyback);
    int allowed = Math.min(count, chooser.aboveMinimum());
    UsageStore store = clients.usageStore();
    UsePolicy use = snapshots.usePolicy();
    Usage usage = store.read(store.history(), swarm, use);
    RemovalOrder order =
        RemovalOrder.of(pool.name(), chooser.candidates(), swarm, usage, use, count, now)
            .withLast(it -> isNeededByRouterUpdate(it, rules));

    RemovalOrder.Choice choice = order.choose(rules, purpose, allowed, chooser);
    String limit =
        choice.chosen().size() >= allowed
            ? "the group's minimum is " + pool.min()
            : chooser.whyFewer(order, choice);
    return new Choice(choice.chosen(), limit, choice.concerns());
  }

  /** Whether a router's update relies on it. A plain request does not wait, but prefers others. */
  private static boolean isNeededByRouterUpdate(Candidate candidate, RemovalRules rules) {
    return candidate
        .node()
        .flatMap(it -> rules.waitFor(RemovalLimit.ROUTER_UPDATE, it))
        .isPresent();
  }

  /** Returns why no instance of these sizes of a pool can leave now. */
  public static Optional<String> obstacle(ClusterClients clients, List<Group> sizes) {
    if (sizes.getFirst().role() == Node.Role.MANAGER) {
      return Optional.of("managers are never chosen for scale-down");
    }
    return sizes.stream()
        .filter(size -> !size.members().isEmpty())
        .flatMap(size -> GroupCapacity.suspension(clients.groups(), size, "Terminate").stream())
        .findFirst();
  }

  private Result refuse(Pool pool, int count, String why, List<Subject> concerns) {
    new ScaleDownJournal(clients.journals()).refuse(pool, count, why, concerns);
    return new Result(List.of(), Optional.of(why));
  }

  private void remove(
      GroupCapacity.LockedPool locked, SwarmView view, Candidate chosen, boolean isAlarm) {
    String remark = ", and it has the fewest tasks to move; not all of them fit elsewhere";
    String why = "it is chosen for scale-down: its group was asked to shrink";
    new ScaleDownJournal(clients.journals())
        .chosen(locked.pool(), chosen, chosen.fitting() ? why : why + remark);
    if (isAlarm && chosen.tasks() > 0) {
      beginRemoval(locked.pool(), view, chosen.node().orElseThrow());
    } else {
      terminate(locked, view, chosen);
    }
  }

  /** Hands a node to the controller, which terminates it when its tasks run elsewhere. */
  private void beginRemoval(Pool pool, SwarmView view, Node node) {
    clients.memory().renew(SHRINKING, pool.name(), clients.now());
    Removal removal = Removal.begin(node, Removal.Cause.UNNEEDED, clients.now());
    view.api().changeNode(node.id(), removal.change(Map.of()));
  }

  /** Terminates an instance. Its termination hook drains it. */
  private void terminate(GroupCapacity.LockedPool locked, SwarmView view, Candidate chosen) {
    locked.remove(chosen.instance());
    // If this fails, the next pass cordons the node, because its termination hook is pending.
    chosen
        .node()
        .filter(node -> node.isReady() && node.availability() == Availability.ACTIVE)
        .ifPresent(node -> view.api().changeNode(node.id(), cordon(clients.now())));
  }

  public static NodeChange cordon(Instant now) {
    return new NodeChange(
        Optional.of(Availability.PAUSE),
        Optional.empty(),
        Map.of(LabelKeys.CORDONED, now.toString()),
        Set.of(LabelKeys.PAUSED_FOR));
  }

  public static NodeChange uncordon() {
    return new NodeChange(
        Optional.of(Availability.ACTIVE), Optional.empty(), Map.of(), Set.of(LabelKeys.CORDONED));
  }
}
