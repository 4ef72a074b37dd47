package dev.apiarist.controller.upgrade;

import static java.util.Comparator.comparing;

import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Removal.Cause;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.ManagerProbe;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the manager that leaves when there are more than configured. The leader is last, unless
 * it does not answer.
 */
record ManagerChooser(ClusterClients clients, ClusterState state, OutOfDateNodes outOfDate) {
  /**
   * Removes an old manager during an upgrade. Otherwise it removes one of the fullest zone, a new
   * one if possible. Returns the progress.
   */
  String remove(Group group, boolean upgrading) {
    RemovalRules rules = NodeFaults.rules(state, clients.now());
    ManagerProbe probe = new ManagerProbe(clients.managers(), state);
    Group.Member leaving =
        group.members().stream()
            .filter(Group.Member::isInService)
            .min(
                comparing(
                        (Group.Member it) ->
                            state
                                .nodeOf(it.instance())
                                .flatMap(node -> rules.whyStay(node, RemovalPurpose.MANAGER))
                                .isPresent())
                    .thenComparing(it -> !(upgrading && outOfDate.contains(it)))
                    // A manager that does not answer keeps all others from leaving.
                    .thenComparing(
                        it -> state.nodeOf(it.instance()).filter(probe::failsProbe).isEmpty())
                    .thenComparing(it -> upgrading && isLeader(it))
                    // Auto Scaling would launch the only manager of a zone again.
                    .thenComparingLong(it -> -countInZone(group, it.zone()))
                    .thenComparing(
                        it ->
                            state
                                .nodeOf(it.instance())
                                .filter(node -> !rules.check().blockers(node).isEmpty())
                                .isPresent())
                    .thenComparing(outOfDate::contains)
                    .thenComparing(this::isLeader))
            .orElseThrow();
    Optional<Node> node = state.nodeOf(leaving.instance());
    String name = node.map(Node::name).orElse(leaving.instance().value());
    Optional<String> obstacle =
        rules
            .whyStay(leaving.instance(), node, RemovalPurpose.MANAGER)
            .map(it -> name + " must stay: " + it)
            .or(
                () ->
                    node.flatMap(it -> Quorum.whyNotRemove(state.nodes(), it, false, group.min())))
            .or(
                () ->
                    node.flatMap(it -> rules.whyWait(it, RemovalPurpose.MANAGER))
                        .map(RemovalRules.Wait::why))
            .or(() -> GroupCapacity.suspension(clients.groups(), group, "Terminate"))
            .or(() -> node.flatMap(probe::whyKeep));
    if (obstacle.isPresent()) {
      return "waiting: " + obstacle.get();
    }
    Cause cause = upgrading && outOfDate.contains(leaving) ? Cause.UPGRADE : Cause.SURPLUS;
    String why = cause == Cause.UPGRADE ? cause.text() : "there are more managers than configured";
    clients
        .capacity()
        .remove(
            group,
            locked -> {
              clients
                  .journalWriter(DecisionKind.UPGRADE)
                  .record(
                      Subject.of(leaving.instance()),
                      Outcome.DONE,
                      "it leaves: " + why,
                      Map.of(
                          "managers",
                          group.instancesInDesiredCapacity(),
                          "configured",
                          group.min()));
              node.filter(Node::isReady)
                  .ifPresentOrElse(
                      it -> NodeRemover.begin(state, it, cause, clients.now()),
                      () -> locked.removeSurplusFirst(leaving.instance()));
            });
    return "removing manager " + name;
  }

  private boolean isLeader(Group.Member member) {
    return state.nodeOf(member.instance()).filter(Node::isLeader).isPresent();
  }

  private static long countInZone(Group group, String zone) {
    return group.members().stream().filter(it -> it.zone().equals(zone)).count();
  }
}
