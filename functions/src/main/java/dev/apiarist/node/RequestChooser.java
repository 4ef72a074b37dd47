package dev.apiarist.node;

import dev.apiarist.autoscaling.Buyback;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Fleet;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.node.RemovalOrder.Candidate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the instances of a pool for one request, and remembers those that it has taken. */
final class RequestChooser implements RemovalOrder.Chooser {
  /** Each buyback takes a whole plan to find, and a request has 30 seconds. */
  private static final int MAX_BUYBACKS = 3;

  private final Pool pool;
  private final List<Node> nodes;
  private final Requester requester;
  private final Optional<Buyback> buyback;
  private final Set<InstanceId> taken = new HashSet<>();
  private final List<String> buybacks = new ArrayList<>();
  private final List<InstanceId> spared = new ArrayList<>();

  /**
   * @param buyback present if only unneeded instances may leave
   */
  RequestChooser(Pool pool, List<Node> nodes, Requester requester, Optional<Buyback> buyback) {
    this.pool = pool;
    this.nodes = nodes;
    this.buyback = buyback;
    this.requester = requester;
  }

  /** Returns how many more instances the pool's minimum allows to leave. */
  int aboveMinimum() {
    return aboveMinimum(pool);
  }

  /**
   * Returns the desired capacity above the minimum. Leaving nodes count as gone, and use up a
   * surplus before the desired capacity.
   */
  private int aboveMinimum(Fleet group) {
    int leaving = group.leaving(nodes).size();
    long chosen = taken.stream().filter(it -> group.member(it).isPresent()).count();
    return group.desired() - Math.max(0, leaving - group.surplus()) - (int) chosen - group.min();
  }

  /**
   * Returns the members of the sizes that can shrink. Tasks may move to the nodes of the others.
   */
  List<Group.Member> candidates() {
    return pool.sizes().stream()
        .filter(size -> !isAtMinimum(size))
        .flatMap(size -> size.members().stream())
        .toList();
  }

  /**
   * Whether a size has no node to spare. AWS keeps the minimum of each size, and one has the
   * pool's.
   */
  private boolean isAtMinimum(Group size) {
    return pool.hasSizes() && aboveMinimum(size) <= 0;
  }

  @Override
  public Optional<String> whyStay(Candidate candidate) {
    return pool.sizes().stream()
        .filter(size -> isAtMinimum(size) && size.member(candidate.instance()).isPresent())
        .findFirst()
        .map(size -> "the group keeps " + size.min() + " nodes of its own type");
  }

  @Override
  public boolean takes(Candidate candidate, RemovalCheck check) {
    if (requester != Requester.FORCED_CALL && !candidate.fitting()) {
      spared.add(candidate.instance());
      return false;
    }
    if (buybacks.size() == MAX_BUYBACKS) {
      return false;
    }
    taken.add(candidate.instance());
    Optional<String> why = buyback.flatMap(it -> it.after(taken));
    if (why.isPresent()) {
      taken.remove(candidate.instance());
      buybacks.add(why.get());
    }
    return why.isEmpty();
  }

  /** Returns why no more instances were chosen. */
  String whyFewer(RemovalOrder order, RemovalOrder.Choice choice) {
    if (requester == Requester.CALL && !spared.isEmpty()) {
      String kept = choice.whyFewer().map(it -> it + "; ").orElse("");
      return kept
          + order
              .obstacle()
              .filter(it -> !kept.contains(it))
              .orElse("the tasks of " + spared.getFirst() + " do not fit elsewhere")
          + ". To remove a node anyway, add force=true";
    }
    return choice
        .whyFewer()
        .or(() -> buybacks.stream().findFirst())
        .or(() -> requester == Requester.ALARM ? order.obstacle() : Optional.empty())
        .orElse("it has no other worker");
  }
}
