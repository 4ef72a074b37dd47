package dev.apiarist.cli.trial;

import static dev.apiarist.cli.trial.Checks.WEB;

import dev.apiarist.cluster.Node;
import dev.apiarist.store.DecisionKind;
import java.util.Map;

/**
 * Lets the alarm of {@code scaling.pendingTasks} add a node to an empty group, and waits until that
 * node has left again. The alarm is part of the stack, so nothing of it outlives the cluster.
 */
final class AlarmCheck {
  /** The group does not grow for pending tasks by itself, so only the alarm can have asked. */
  private static final ExpectedDecision ADDED =
      ExpectedDecision.done(DecisionKind.SCALE_NODES, WEB, Map.of("from", "0", "to", "1"));

  private AlarmCheck() {}

  /**
   * A group behind a load balancer cannot be deployed without a node, so its minimum is lowered.
   */
  static void run(TrialCluster cluster) {
    setMinimum(cluster, 0);
    try {
      cluster.awaitNodes(WEB, 0);
      removeNode(cluster, addNode(cluster));
    } finally {
      setMinimum(cluster, 1);
    }
  }

  private static Node addNode(TrialCluster cluster) {
    cluster.services().create("pending", Services.on(WEB) + "--reserve-memory 16m", Services.IDLE);
    setLocalAlarm(cluster, "ALARM");
    cluster.awaitDecision(ADDED);
    setLocalAlarm(cluster, "OK");
    cluster.awaitReplicas("pending", 1);
    return cluster.awaitNodes(WEB, 1).getFirst();
  }

  private static void removeNode(TrialCluster cluster, Node node) {
    cluster.services().remove("pending");
    cluster.awaitNodes(WEB, 0);
    String instance = node.instance().orElseThrow().value();
    cluster.awaitDecision(
        ExpectedDecision.done(
            DecisionKind.LEAVE, instance, Map.of("seconds", ExpectedDecision.ANY)));
  }

  /** On AWS, the controller's metric changes the state. The local cloud evaluates no metric. */
  private static void setLocalAlarm(TrialCluster cluster, String state) {
    if (cluster.isLocal()) {
      String alarm = cluster.trial().cluster().names().prefixed(WEB + "-scale-up");
      Map<String, String> request =
          Map.of("AlarmName", alarm, "StateValue", state, "StateReason", "trial");
      cluster.aws().aws().query("monitoring", "2010-08-01", "SetAlarmState", request);
    }
  }

  private static void setMinimum(TrialCluster cluster, int nodes) {
    String group = cluster.trial().cluster().names().prefixed(WEB);
    Map<String, String> request =
        Map.of("AutoScalingGroupName", group, "MinSize", Integer.toString(nodes), "MaxSize", "1");
    cluster.aws().aws().query("autoscaling", "2011-01-01", "UpdateAutoScalingGroup", request);
  }
}
