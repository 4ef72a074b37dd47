package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Checks.SIZED;
import static dev.apiarist.cli.trial.Checks.WORK;
import static dev.apiarist.cli.trial.Services.on;

import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** How groups grow and shrink. */
final class CapacityChecks {
  /** One such task fits on a t4g.small, and none on a t4g.micro. */
  static final String LARGE = "--reserve-memory 1100m";

  static final String SCALE_UP = "{\"scale\": \"up\", \"type\": \"node\", \"group\": \"front\"}";

  static final ExpectedDecision AT_MAXIMUM =
      new ExpectedDecision(
          DecisionKind.SCALE_NODES,
          Outcome.REFUSED,
          List.of(Checks.FRONT),
          Map.of("scale", "up", "effect", "none", "desired", "2", "max", "2"));

  static final ExpectedDecision BOUGHT_SIZE =
      new ExpectedDecision(
          DecisionKind.CAPACITY,
          Outcome.DONE,
          List.of(SIZED, "search"),
          Map.of(
              "from",
              "0",
              "to",
              "1",
              "forRelief",
              "false",
              "instanceType",
              "t4g.small",
              "dollarsPerMonth",
              ExpectedDecision.ANY));

  private CapacityChecks() {}

  static ExpectedDecision rolledBack(Node node) {
    return new ExpectedDecision(
        DecisionKind.REMOVAL,
        Outcome.FAILED,
        List.of(node.instance().orElseThrow().value()),
        Map.of("step", "rollback", "service", "licensed"));
  }

  /**
   * Fills the group {@code work}, and returns its two nodes, which stay until they are released.
   */
  static List<Node> grow(TrialCluster cluster) {
    activate(cluster);
    cluster.services().create("large", on(WORK) + LARGE + " --replicas 2", Services.IDLE);
    cluster.awaitReplicas("large", 2);
    List<Node> nodes = cluster.awaitNodes(WORK, 2);
    nodes.forEach(node -> change(cluster, node, "--label-add " + LabelKeys.PROTECT + "=true"));
    cluster.services().remove("large");
    return nodes;
  }

  /** An earlier check may have left a node drained or paused. */
  static void activate(TrialCluster cluster) {
    cluster.state().nodesOf(WORK).stream()
        .filter(node -> node.availability() != Node.Availability.ACTIVE)
        .forEach(node -> change(cluster, node, "--availability active"));
  }

  private static void release(TrialCluster cluster, Node node) {
    change(cluster, node, "--label-add " + LabelKeys.PROTECT + "=false");
  }

  /** Docker refuses the change if the controller has changed the node at the same moment. */
  static void change(TrialCluster cluster, Node node, String option) {
    cluster.until(
        node.name() + " gets " + option,
        () ->
            Observation.of(
                true, cluster.services().docker("node update " + option + " " + node.id())));
  }

  static void refuseAtMaximum(TrialCluster cluster) {
    Map<String, String> outputs =
        cluster.isLocal()
            ? Endpoints.read(cluster.trial().checkout()).outputs()
            : cluster.trial().cluster().stack().outputs();
    cluster
        .aws()
        .topic(Objects.requireNonNull(outputs.get("AlarmTopicArn")))
        .publish("trial", SCALE_UP);
    cluster.awaitDecision(AT_MAXIMUM);
    int desired = cluster.state().group(Checks.FRONT).desired();
    require(desired == 2, "the desired capacity is " + desired);
  }

  /** The service ends on every node but one, for a reason that no plan can see. */
  static void rollBack(TrialCluster cluster) {
    List<Node> nodes = grow(cluster);
    Node home = nodes.getFirst();
    Services services = cluster.services();
    change(cluster, nodes.getLast(), "--availability pause");
    services.create(
        "licensed",
        on(WORK) + "--replicas 2 --reserve-memory 16m --env NODE={{.Node.ID}}",
        "[ $NODE = %s ] && %s; exit 1".formatted(home.id(), Services.IDLE));
    cluster.awaitReplicas("licensed", 2);
    change(cluster, nodes.getLast(), "--availability active");
    Set<String> tasks = services.runningTasks("licensed");

    release(cluster, home);
    cluster.until(
        home.name() + " is chosen, and comes back",
        () -> {
          require(
              services.runningTasks("licensed").containsAll(tasks),
              "a task of licensed was stopped, although it runs on no other node");
          Node now =
              services.swarm().nodes().stream()
                  .filter(node -> node.id().equals(home.id()))
                  .findFirst()
                  .orElseThrow();
          return Observation.of(
              Rollback.of(now).isPresent() && now.isSchedulable(),
              "%s, removal: %s, rollback: %s"
                  .formatted(
                      now.availability().word(),
                      now.nodeLabels().getOrDefault(LabelKeys.REMOVAL, "none"),
                      Rollback.of(now).map(Rollback::error).orElse("none")));
        });
    change(cluster, home, "--label-add " + LabelKeys.PROTECT + "=true");
    cluster.awaitDecision(rolledBack(home));
  }

  static void shrink(TrialCluster cluster) {
    activate(cluster);
    for (Node node : cluster.state().nodesOf(WORK)) {
      release(cluster, node);
      // Apiarist gives an unreachable node more than ten minutes.
      if (!node.isReady() && cluster.isLocal()) {
        cluster.state().autoScaling().terminateAndDecrement(node.instance().orElseThrow());
      }
    }
    cluster.awaitNodes(WORK, 0);
    int desired = cluster.state().group(WORK).desired();
    require(desired == 0, "the desired capacity is " + desired);
  }

  /** Scale-down only advises, so nothing but the maximum removes a node. */
  static String withLowerMaximum(String configuration) {
    return configuration.replace("work: {max: 2,", "work: {max: 1, capacity: {scaleDown: advise},");
  }

  /** Both nodes must stay during the deployment, which must not wait for them. */
  static void lowerMaximum(TrialCluster cluster) {
    List<Node> nodes = grow(cluster);
    cluster.trial().deploy(CapacityChecks::withLowerMaximum);
    int before = cluster.state().group(WORK).instancesInDesiredCapacity();
    require(before == 2, "both nodes must stay, but the group has " + before);
    release(cluster, nodes.getLast());
    Node kept = cluster.awaitNodes(WORK, 1).getFirst();
    require(kept.id().equals(nodes.getFirst().id()), "the protected node has left");
    int after = cluster.state().group(WORK).desired();
    require(after == 1, "the desired capacity is " + after);
    release(cluster, kept);
  }

  static void buySize(TrialCluster cluster) {
    cluster.services().create("search", on(SIZED) + LARGE, Services.IDLE);
    cluster.awaitDecision(BOUGHT_SIZE);
    cluster.awaitReplicas("search", 1);
    String type = cluster.awaitNodes(SIZED, 1).getFirst().instanceType();
    require(type.equals("t4g.small"), "the node's type is " + type);
  }
}
