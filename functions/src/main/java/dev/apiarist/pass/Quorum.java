package dev.apiarist.pass;

import dev.apiarist.cluster.Node;
import java.util.Collection;
import java.util.Optional;

/**
 * The Raft quorum of the managers: more than half of all members must be reachable.
 *
 * <p>Dead members count until they are demoted (moby/swarmkit {@code manager/state/raft},
 * CanRemoveMember). The rules here are stricter than Swarm's, which would allow a demotion from two
 * healthy managers to one.
 *
 * @param members all members, including dead ones
 * @param reachable members that the leader can reach, including the leader itself
 */
public record Quorum(int members, int reachable) {
  public Quorum {
    if (members < 0 || reachable < 0 || reachable > members) {
      throw new IllegalArgumentException(
          reachable + " of " + members + " managers cannot be reachable");
    }
  }

  public static Quorum of(Collection<Node> nodes) {
    long members = nodes.stream().filter(node -> node.manager().isPresent()).count();
    long reachable = nodes.stream().filter(Node::isReachableManager).count();
    return new Quorum((int) members, (int) reachable);
  }

  public int needed() {
    return members / 2 + 1;
  }

  public boolean hasQuorum() {
    return reachable >= needed();
  }

  public Quorum without(boolean isReachable) {
    return new Quorum(members - 1, isReachable ? reachable - 1 : reachable);
  }

  /**
   * Returns why a manager must not join now; empty when it may.
   *
   * <p>Raft may count a new member before its engine takes part. So the swarm must keep its quorum
   * even if the new member never becomes reachable. When all members are reachable a manager may
   * always join, because there is no other way from one manager to three.
   */
  public Optional<String> whyNotAdd() {
    return reachable == members || new Quorum(members + 1, reachable).hasQuorum()
        ? Optional.empty()
        : Optional.of(
            "%d of %d managers are reachable: the dead one must be removed first"
                .formatted(reachable, members));
  }

  /**
   * Returns why a manager must not be demoted now; empty when it may.
   *
   * <ul>
   *   <li>An unreachable manager may be demoted while the others have a quorum.
   *   <li>A reachable one may be demoted only when all others are reachable too, and at least two
   *       managers, or the desired number, remain.
   * </ul>
   */
  public Optional<String> whyNotRemove(boolean isReachable, int desired) {
    if (members <= 1) {
      return Optional.of("it is the last manager");
    }
    if (!hasQuorum()) {
      return Optional.of(
          "%d of %d managers are reachable and %d are needed"
              .formatted(reachable, members, needed()));
    }
    if (isReachable && reachable < members) {
      return Optional.of(
          "another manager is unreachable (%d of %d are reachable)".formatted(reachable, members));
    }
    if (isReachable && members == 2 && desired > 1) {
      return Optional.of("only one manager would be left");
    }
    return without(isReachable).hasQuorum()
        ? Optional.empty()
        : Optional.of("the managers left would not be enough for a quorum");
  }

  /**
   * Returns why a working manager cannot leave before Apiarist has repaired another one. Apiarist
   * repairs only those that it has launched.
   */
  public static Optional<String> awaitedRepair(Collection<Node> nodes, Node leaving) {
    return nodes.stream()
        .filter(_ -> leaving.isReachableManager() && leaving.role() == Node.Role.MANAGER)
        .filter(it -> it.manager().isPresent() && it.instance().isPresent())
        .filter(it -> !it.id().equals(leaving.id()) && !(it.isReachableManager() && it.isReady()))
        .findFirst()
        .map(it -> "manager " + it.name() + " is unreachable");
  }

  /**
   * Returns why this manager must not be demoted now. Applies the rules of {@link
   * #whyNotRemove(boolean, int)} and allows only one change of managers at a time. A node that is
   * not a Raft member, such as the remains of a failed join, does not affect the quorum.
   *
   * @param terminated whether the instance is known to be terminated, even if the managers still
   *     show it as reachable
   */
  public static Optional<String> whyNotRemove(
      Collection<Node> nodes, Node leaving, boolean terminated, int desired) {
    Optional<String> changing = awaitedRoleChange(nodes, leaving);
    return leaving.manager().isEmpty()
        ? changing
        : changing.or(
            () -> {
              Quorum quorum =
                  terminated || leaving.state() == Node.State.DOWN
                      ? of(nodes)
                      : withReadyOthers(nodes, leaving);
              return terminated && leaving.isReachableManager()
                  ? new Quorum(quorum.members(), quorum.reachable() - 1)
                      .whyNotRemove(false, desired)
                  : quorum.whyNotRemove(leaving.isReachableManager(), desired);
            });
  }

  /** For some seconds after an election, a dead manager may be shown as reachable. */
  private static Quorum withReadyOthers(Collection<Node> nodes, Node leaving) {
    long reachable =
        nodes.stream()
            .filter(it -> it.isReachableManager() && (it.isReady() || it.id().equals(leaving.id())))
            .count();
    return new Quorum(of(nodes).members(), (int) reachable);
  }

  /** A manager that is neither a Raft member nor Ready is the remains of a failed join. */
  static boolean isChangingRole(Node node) {
    return (node.manager().isPresent() && node.role() == Node.Role.WORKER)
        || (node.isManagerOutsideRaft() && node.isReady());
  }

  /** Returns which other manager must finish its promotion or demotion first. */
  public static Optional<String> awaitedRoleChange(Collection<Node> nodes, Node except) {
    return nodes.stream()
        .filter(node -> !node.id().equals(except.id()) && isChangingRole(node))
        .findFirst()
        .map(other -> "manager " + other.name() + " is changing its role");
  }
}
