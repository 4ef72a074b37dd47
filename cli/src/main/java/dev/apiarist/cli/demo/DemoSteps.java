package dev.apiarist.cli.demo;

import static dev.apiarist.cli.access.CommandException.require;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.local.engine.Alertmanager;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Steps 2 to 7 and 9 of the demo. Each step changes the cluster and checks the result. */
record DemoSteps(
    ClusterProbe cluster, DemoActions actions, Alertmanager alertmanager, ClusterChecks checks) {
  static final String HELLO = "demo_hello";
  static final String EDGE = "demo_edge";
  private static final String FRONT = "front";
  private static final int MANAGERS = 3;
  private static final int HELLO_REPLICAS = 6;

  void awaitManagers() {
    checks.heading("2. Three managers form the swarm, then the first worker joins");
    checks.until(
        "three managers are in the quorum",
        () -> {
          long managers =
              cluster.swarm().nodes().stream()
                  .filter(n -> n.manager().map(m -> m.reachable()).orElse(false) && n.isReady())
                  .count();
          return Observation.of(managers == MANAGERS, managers + " of " + MANAGERS + " reachable");
        });
    checks.until(
        "all managers are in service",
        () -> {
          int inService = cluster.inService("managers").size();
          return Observation.of(
              inService == MANAGERS, inService + " of " + MANAGERS + " in service");
        });
    long initialised =
        cluster.subjects(DecisionKind.ENROLL, Outcome.WAITING, "firstManager").size();
    require(initialised == 1, "the swarm was initialised " + initialised + " times, not once");
    checks.success("exactly one manager initialised the swarm");
    checks.until(
        "the web group has one node in service", () -> checks.settled(ClusterChecks.WEB, 1));
    require(
        cluster.group(FRONT).members().isEmpty(), "the front group should have no instances yet");
    checks.success("the front group has no instances");
  }

  void deployServices() {
    checks.heading(
        "3. Deploy two services: hello (6 replicas), and edge on port 80 of a front-end node");
    actions.deploy("stacks/demo.yml", "demo");
    checks.begin("edge is pending: there is no front-end node");
    checks.until("hello runs", () -> checks.replicas(HELLO, HELLO_REPLICAS));
    require(
        !cluster.nodesOf(FRONT).isEmpty() || cluster.runningCount(EDGE) == 0,
        "edge runs although there is no front-end node");
  }

  void scaleFrontGroupFromZero() {
    checks.heading("4. The task of edge is pending, so Apiarist scales the front group from zero");
    checks.until(
        "the desired capacity of the front group is one",
        "desired capacity raised (front 0 → 1)",
        () -> checks.desired(FRONT, 1));
    checks.until(
        "the front group has one node in service", "in service", () -> checks.settled(FRONT, 1));
    checks.until("edge runs", "edge runs", () -> checks.replicas(EDGE, 1));
    checks.until(
        "edge answers requests to the load balancer",
        "edge answers requests from outside",
        actions::request);
    Node front = cluster.nodesOf(FRONT).getFirst();
    require(
        cluster.running(EDGE).keySet().equals(Set.of(front.id())),
        "edge runs on other nodes than the front-end node");
    for (Map<String, String> labels : List.of(front.nodeLabels(), front.engineLabels())) {
      require(
          "front-end".equals(labels.get("docker.role")),
          "docker.role=front-end is missing from " + labels.keySet());
    }
    checks.success(
        "edge runs only there, and the node has the node label and the engine label front-end");
    int desired = cluster.group(FRONT).desired();
    require(desired == 1, "the front group's desired capacity should be 1, not " + desired);
    // Swarm would spread the additional tasks unevenly over this node and the next one.
    checks.until("hello is spread over both nodes", () -> checks.balanced(HELLO, 2, 3));
    checks.until("no node is down, every service has all its replicas", checks::healthy);
  }

  void scaleUpByAlarm() {
    checks.heading("5. A CloudWatch alarm adds a worker: scale=up type=node");
    Set<NodeId> before = workers();
    checks.begin("alarm scale=up");
    DemoAlarm alarm = actions.raiseAlarm();
    checks.awaitRaisedCapacity();
    alarm.end();
    checks.until(
        "a new instance is launched",
        "instance launched",
        () ->
            Observation.of(
                cluster.group(ClusterChecks.WEB).members().size() == 2,
                checks.members(ClusterChecks.WEB)));
    checks.until(
        "its node joins the swarm",
        "node joined",
        () ->
            Observation.of(
                !before.containsAll(workers()), "nodes: " + cluster.swarm().nodes().size()));
    checks.awaitWorkerInService();
    checks.until(
        "hello has a task on the new node",
        "first task on the new node",
        () ->
            Observation.of(
                !before.containsAll(cluster.running(HELLO).keySet()), checks.spread(HELLO)));
    checks.until(
        "hello is spread evenly over all nodes",
        "hello spread evenly",
        () -> checks.balanced(HELLO, 3, 2));
  }

  void scaleDownByAlert() {
    checks.heading("6. An alert from Alertmanager removes a worker: scale=down, type=node");
    Set<InstanceId> before = cluster.inService(ClusterChecks.WEB);
    checks.begin("alert scale=down");
    actions.fireAlert(alertmanager);
    checks.awaitWorkerRemoval(before, HELLO, HELLO_REPLICAS);
    checks.until("no node is down, every service has all its replicas", checks::healthy);
  }

  void replaceKilledWorker() {
    checks.heading("7. A worker is killed without warning");
    Node victim = cluster.nodesOf(ClusterChecks.WEB).getFirst();
    InstanceId instance = victim.instance().orElseThrow();
    checks.begin("worker killed");
    actions.kill(instance);
    checks.until(
        "its group launches a replacement",
        "replacement launched",
        () ->
            Observation.of(
                cluster.group(ClusterChecks.WEB).members().stream()
                    .anyMatch(member -> !member.instance().equals(instance)),
                checks.members(ClusterChecks.WEB)));
    checks.until(
        "the dead node is removed from the swarm",
        "dead node removed",
        () ->
            Observation.of(
                !workers().contains(victim.id()), checks.availability(ClusterChecks.WEB)));
    checks.until(
        "the replacement is in service",
        "replacement in service",
        () -> checks.settled(ClusterChecks.WEB, 1));
    checks.until(
        "no node is down, every service has all its replicas",
        "all replicas back",
        checks::healthy);
  }

  void scaleExample(String address) {
    checks.heading("9. An application shows its work: " + address);
    actions.deployExample();
    checks.until("two workers do 20 jobs per second", () -> actions.worksWith(2));
    checks.begin("docker service scale example_worker=4");
    actions.scale("example_worker", 4);
    checks.until(
        "four workers do 40 jobs per second",
        "40 jobs per second instead of 20",
        () -> actions.worksWith(4));
  }

  private Set<NodeId> workers() {
    return cluster.swarm().nodes().stream()
        .filter(node -> node.role() == Node.Role.WORKER)
        .map(Node::id)
        .collect(Collectors.toUnmodifiableSet());
  }
}
