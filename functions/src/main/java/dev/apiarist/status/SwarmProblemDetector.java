package dev.apiarist.status;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.Quorum;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.ClusterStatus.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the problems that any swarm can have, also one that Apiarist does not run.
 *
 * @param managers empty if the swarm is known only from a snapshot
 * @param problems receives the problems
 */
record SwarmProblemDetector(
    Optional<SwarmClient> managers,
    ClusterSnapshot snapshot,
    CapacityPlan plan,
    List<Problem> problems) {

  /** Finds the problems of a swarm that Apiarist does not run, the most urgent ones first. */
  void detect() {
    int managers = Quorum.of(state().nodes()).members();
    checkQuorum(
        state().nodes().size(),
        managers == 1
            ? "promote two workers: docker node promote NODE"
            : "start the others, or demote and remove them");
    NodeProblemDetector nodes = new NodeProblemDetector(this);
    for (Node node : state().nodes()) {
      if (node.state() == Node.State.DOWN) {
        nodes.reportDown(node, "it is Down", "start its machine, or remove it: ");
      }
    }
    new ServiceProblemDetector(this, Map.of()).detect();
    // Nothing carries out the plan of such a swarm.
    for (CapacityPlan.CapacityIncrease growth : plan.scaleUp()) {
      add(growth.group().title(), growth.why(), "add " + growth.what());
    }
    nodes.detect();
    checkNetworks();
    checkEngineVersions();
    checkAutolock();
  }

  SwarmState state() {
    return snapshot.swarm();
  }

  Instant now() {
    return snapshot.takenAt();
  }

  Optional<Node> node(NodeId id) {
    return state().node(id);
  }

  /** Returns all tasks of a service, also those that have ended. */
  List<Task> history(Service service) {
    return managers
        .map(it -> it.tasksOf(service.id()))
        .orElseGet(() -> state().tasksOf(service.id()));
  }

  void add(String subject, String what, String action) {
    problems.add(new Problem(subject, what, action));
  }

  void removeProblemsOf(Set<String> subjects) {
    problems.removeIf(it -> subjects.contains(it.subject()));
  }

  /** Adds a problem as {@link Problem#see} describes it. */
  void see(String subject, String what, String words, String page) {
    problems.add(Problem.see(subject, what, words, page));
  }

  /**
   * @param desired how many managers there should be
   * @param repair what to do about unreachable managers
   */
  void checkQuorum(int desired, String repair) {
    Quorum quorum = Quorum.of(state().nodes());
    if (quorum.reachable() == quorum.needed() && desired > 1) {
      add(
          "managers",
          "%d of %d are reachable: one more failure stops the swarm"
              .formatted(quorum.reachable(), quorum.members()),
          repair);
    } else if (quorum.members() % 2 == 0) {
      add(
          "managers",
          "their number is even: %d tolerate only as many failures as %d"
              .formatted(quorum.members(), quorum.members() - 1),
          adviceForEvenManagers());
    }
  }

  private String adviceForEvenManagers() {
    List<Node> all = state().nodes().stream().filter(it -> it.manager().isPresent()).toList();
    long inCluster = all.stream().filter(it -> it.instance().isPresent()).count();
    if (inCluster == 0) {
      return "promote a worker, or demote a manager";
    }
    return inCluster == all.size()
        ? "wait if a manager is being replaced. Otherwise demote the manager that was promoted by hand"
        : "the cluster has launched %d of them. Take over one of your own managers: ./apiarist takeover CLUSTER shows which can leave"
            .formatted(inCluster);
  }

  void checkNetworks() {
    for (OverlayNetwork network : state().networks()) {
      if (network.isNearlyFull()) {
        see(
            "network " + network.name(),
            "%d of its %d addresses are used, and no task starts without one"
                .formatted(network.used(), network.addresses()),
            "replace it with a larger network: ",
            "docs/runbook.md#tasks-stay-new");
      }
    }
  }

  void checkAutolock() {
    if (managers.filter(SwarmClient::isAutolocked).isPresent()) {
      add(
          "managers",
          "autolock is on: a manager that restarts waits for its key, and no backup can be"
              + " restored",
          "docker swarm update --autolock=false");
    }
  }

  void checkEngineVersions() {
    EngineCompatibility.whyNoEdits(state().nodes())
        .map(why -> "no service is scaled or rescheduled, because " + why)
        .or(() -> EngineCompatibility.olderManager(state().nodes()))
        .ifPresent(
            why ->
                see(
                    "managers",
                    why,
                    "give all managers the newer version: ",
                    "docs/upgrade.md#docker-versions"));
    EngineCompatibility.conflict(
            state().nodes(), () -> managers.map(SwarmClient::networks).orElse(List.of()))
        .ifPresent(
            why ->
                see(
                    "nodes",
                    why,
                    "give all nodes the same version: ",
                    "docs/upgrade.md#docker-versions"));
  }
}
