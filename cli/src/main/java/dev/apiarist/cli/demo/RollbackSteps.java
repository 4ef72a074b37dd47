package dev.apiarist.cli.demo;

import static dev.apiarist.cli.access.CommandException.require;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Rollback;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Step 8 of the demo: an upgrade chooses a node, and the node comes back. */
record RollbackSteps(ClusterProbe cluster, DemoActions actions, ClusterChecks checks) {
  private static final String LICENSED = "rollback_licensed";

  void upgradeANodeThatAServiceNeeds() {
    checks.heading(
        "8. An upgrade that is meant to stop: a service needs a file that only the old worker has");
    // Tasks that can move would have to pass the watch, which takes a minute.
    actions.removeServices(DemoSteps.EDGE, DemoSteps.HELLO);
    InstanceId worker = cluster.inService(ClusterChecks.WEB).iterator().next();
    actions.createFile(worker, "/etc/licence");
    actions.deploy("stacks/rollback.yml", "rollback");
    checks.until("licensed runs", () -> checks.replicas(LICENSED, 2));
    Set<String> tasks = runningTasks();

    checks.begin("./apiarist upgrade");
    actions.makeOutOfDate(ClusterChecks.WEB);
    require(!actions.upgrade(), "the upgrade should have failed");
    checks.until(
        "the new node has left again",
        "rolled back, new node gone",
        () ->
            Observation.of(
                cluster.nodesOf(ClusterChecks.WEB).size() == 1
                    && cluster.inService(ClusterChecks.WEB).size() == 1,
                checks.availability(ClusterChecks.WEB)));
    checks.until("the old node takes tasks", () -> checks.settled(ClusterChecks.WEB, 1));

    Node node = cluster.nodesOf(ClusterChecks.WEB).getFirst();
    require(
        node.instance().equals(Optional.of(worker)) && Rollback.of(node).isPresent(),
        worker + " has not come back");
    checks.until("licensed has its two replicas", () -> checks.replicas(LICENSED, 2));
    require(runningTasks().equals(tasks), "a task of licensed was stopped");
    checks.success(worker + " came back, and no task of licensed was stopped");
    actions.removeServices(LICENSED);
  }

  private Set<String> runningTasks() {
    return cluster.runningTasks(LICENSED).stream().map(Task::id).collect(Collectors.toSet());
  }
}
