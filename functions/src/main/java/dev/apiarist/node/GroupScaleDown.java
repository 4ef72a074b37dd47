package dev.apiarist.node;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Fleet;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.node.RemovalOrder.Candidate;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Chooses the workers that leave for a request, instead of leaving the choice to Auto Scaling. It
 * terminates them at once, because the client expects the answer now.
 */
public record GroupScaleDown(ClusterClients clients, UsePolicy use) {
  /** The instances that leave, and why they are fewer than requested, if they are. */
  public record Removal(List<InstanceId> leaving, Optional<String> shortfall) {}

  /**
   * Terminates {@code count} workers for a request and lowers desired capacity accordingly, but not
   * below the group's minimum. Their termination hooks drain them.
   *
   * @param tasksMustFit whether to remove only nodes whose tasks all fit on other nodes. With
   *     several sizes they always must: the node may be the only one that is large enough
   * @throws dev.apiarist.cluster.DependencyException when the swarm or AWS fails; removals that
   *     have started continue
   */
  public Removal removeWorkers(GroupCapacity.LockedPool locked, int count, boolean tasksMustFit) {
    Pool pool = locked.pool();
    Optional<String> obstacle = obstacle(clients, pool.sizes());
    if (obstacle.isPresent() || pool.desired() <= pool.min()) {
      return refuse(
          pool, count, obstacle.orElse("the group is at its minimum of " + pool.min()), List.of());
    }
    SwarmView view = clients.directory().open();
    ControllerMemory memory = clients.memory();
    SwarmState swarm = SwarmMemory.complete(view.api().state(), memory, clients.now());
    Map<InstanceId, Size> sizes = new HashMap<>();
    for (Group each : pool.hasSizes() ? pool.sizes() : List.<Group>of()) {
      Size size = new Size(each.min(), new AtomicInteger(aboveMinimum(each, swarm.nodes())));
      each.members().forEach(member -> sizes.put(member.instance(), size));
    }
    Function<InstanceId, Optional<String>> minimumOfSize =
        instance -> Optional.ofNullable(sizes.get(instance)).flatMap(Size::whyNotShrink);
    // The tasks of others may move to the nodes of a size that is at its minimum.
    List<Group.Member> candidates =
        pool.members().stream().filter(it -> minimumOfSize.apply(it.instance()).isEmpty()).toList();
    UsageStore store = clients.usageStore();
    RemovalOrder order =
        RemovalOrder.of(
            pool.name(),
            candidates,
            swarm,
            store.read(store.history(), swarm, use),
            use,
            count,
            clients.now());
    boolean mustFit = tasksMustFit || pool.hasSizes();
    int allowed = Math.min(count, aboveMinimum(pool, swarm.nodes()));
    RemovalOrder.Choice choice =
        order.choose(
            new RemovalRules(
                swarm, new NodeFaults(memory, pool.sizes(), swarm.nodes()), clients.now()),
            RemovalPurpose.REQUEST,
            allowed,
            new RemovalOrder.Chooser() {
              @Override
              public Optional<String> whyStay(Candidate it) {
                return minimumOfSize.apply(it.instance());
              }

              @Override
              public boolean takes(Candidate it, RemovalCheck check) {
                boolean leaves = it.fitting() || !mustFit;
                Optional.ofNullable(sizes.get(it.instance()))
                    .filter(_ -> leaves)
                    .ifPresent(size -> size.spare.decrementAndGet());
                return leaves;
              }
            });
    List<Candidate> chosen = choice.chosen();
    String limit =
        chosen.size() >= allowed
            ? "the group's minimum is " + pool.min()
            : choice
                .whyFewer()
                .or(() -> order.obstacle().filter(it -> mustFit))
                .orElse("it has no other worker");
    if (chosen.isEmpty()) {
      return refuse(pool, count, limit, choice.concerns());
    }
    chosen.forEach(candidate -> terminate(locked, view, candidate));
    return new Removal(
        chosen.stream().map(Candidate::instance).toList(),
        Optional.of("%d of %d leave: %s".formatted(chosen.size(), count, limit))
            .filter(_ -> chosen.size() < count));
  }

  /** Nodes that are leaving count as gone. They use up a surplus before the desired capacity. */
  private static int aboveMinimum(Fleet group, List<Node> nodes) {
    int leaving = group.leaving(nodes).size();
    return group.desired() - Math.max(0, leaving - group.surplus()) - group.min();
  }

  /** AWS keeps the minimum of each size, and a pool has its minimum in one of them. */
  private record Size(int min, AtomicInteger spare) {
    Optional<String> whyNotShrink() {
      String why = "the group keeps " + min + " nodes of its own type";
      return Optional.of(why).filter(_ -> spare.get() <= 0);
    }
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

  private Removal refuse(Pool pool, int count, String why, List<Subject> concerns) {
    new ScaleDownJournal(clients.journals()).refuse(pool, count, why, concerns);
    return new Removal(List.of(), Optional.of(why));
  }

  private void terminate(GroupCapacity.LockedPool locked, SwarmView view, Candidate chosen) {
    String remark = ", and it has the fewest tasks to move; not all of them fit elsewhere";
    String why = "it is chosen for scale-down: its group was asked to shrink";
    new ScaleDownJournal(clients.journals())
        .chosen(locked.pool(), chosen, chosen.fitting() ? why : why + remark);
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
