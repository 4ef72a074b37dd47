package dev.apiarist.cli.demo;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Steps 2 to 5 of the monitoring demo. They change the number of pending jobs and check that
 * Prometheus, Alertmanager and Apiarist scale the cluster. It shrinks first, because a group keeps
 * its nodes for 17 minutes after an alert for more.
 */
record MonitoringSteps(
    ClusterProbe cluster, DemoActions actions, Monitoring monitoring, ClusterChecks checks) {
  private static final String HELLO = "demo_hello";
  private static final String QUEUE = "demo_queue";
  private static final String BUSY = "demo_queue_busy";
  private static final String IDLE = "demo_queue_idle";
  private static final int HELLO_REPLICAS = 6;
  private static final int JOBS = 6;

  void deployMonitoring() {
    checks.heading("2. Deploy Prometheus, Alertmanager and node-exporter as services of the swarm");
    checks.until(
        "the web group has one node in service", () -> checks.settled(ClusterChecks.WEB, 1));
    actions.deployMonitoringStack();
    checks.until("Prometheus runs", () -> checks.replicas(Monitoring.PROMETHEUS, 1));
    checks.until("Alertmanager runs", () -> checks.replicas(Monitoring.ALERTMANAGER, 1));
    actions.deploy("stacks/monitoring/demo.yml", "demo");
    checks.until("the queue runs", () -> checks.replicas(QUEUE, 1));
    checks.until("hello runs", () -> checks.replicas(HELLO, HELLO_REPLICAS));
    checks.until("Prometheus scrapes node-exporter on every worker", this::allNodesScraped);
    checks.until("Prometheus scrapes the queue, which is empty", () -> pendingJobs(0));
    checks.until("Prometheus scrapes the groups from the webhook", () -> desiredCapacity("1"));
  }

  void addSecondWorker() {
    checks.heading("3. One job is pending, and a CloudWatch alarm adds a worker");
    monitoring.setPendingJobs(1);
    checks.until("Prometheus counts the job", () -> pendingJobs(1));
    checks.begin("alarm scale=up");
    DemoAlarm alarm = actions.raiseAlarm();
    checks.awaitRaisedCapacity();
    alarm.end();
    awaitSecondWorker();
  }

  void scaleDownWithoutLoad() {
    checks.heading("4. No jobs are pending");
    Set<InstanceId> before = cluster.inService(ClusterChecks.WEB);
    checks.begin("no jobs are pending");
    monitoring.setPendingJobs(0);
    checks.until("the rule fires in Prometheus", "rule fires", () -> inPrometheus(IDLE, "firing"));
    checks.awaitWorkerRemoval(before, HELLO, HELLO_REPLICAS);
    checks.until("Prometheus no longer scrapes the removed node", this::allNodesScraped);
    awaitResolved(IDLE);
    checks.until("no node is down, every service has all its replicas", checks::healthy);
  }

  void scaleUpUnderLoad() {
    checks.heading("5. Six jobs are pending, and the alerting rule allows three for each node");
    checks.begin("six jobs are pending");
    monitoring.setPendingJobs(JOBS);
    checks.until("the rule fires in Prometheus", "rule fires", () -> inPrometheus(BUSY, "firing"));
    checks.until("Alertmanager has the alert", () -> inAlertmanager(BUSY, true));
    checks.awaitRaisedCapacity();
    awaitSecondWorker();
    awaitResolved(BUSY);
    checks.until("Prometheus has the new desired capacity", () -> desiredCapacity("2"));
  }

  private void awaitSecondWorker() {
    checks.awaitWorkerInService();
    checks.until(
        "Prometheus scrapes the new node",
        "Prometheus scrapes the new node",
        this::allNodesScraped);
    checks.until(
        "hello is spread evenly over both nodes",
        "hello spread evenly",
        () -> checks.balanced(HELLO, 2, HELLO_REPLICAS / 2));
  }

  private void awaitResolved(String alert) {
    checks.until("the alert is inactive in Prometheus", () -> inPrometheus(alert, "inactive"));
    checks.until(
        "the alert is resolved in Alertmanager",
        "alert resolved",
        () -> inAlertmanager(alert, false));
  }

  private Observation allNodesScraped() {
    Set<NodeId> scraped = monitoring.scrapedNodes();
    Set<NodeId> workers =
        cluster.nodesOf(ClusterChecks.WEB).stream().map(Node::id).collect(Collectors.toSet());
    return Observation.of(
        scraped.equals(workers), scraped.size() + " of " + workers.size() + " nodes scraped");
  }

  private Observation pendingJobs(int expected) {
    String jobs = monitoring.pendingJobs().orElse("unknown");
    return Observation.of(jobs.equals(Integer.toString(expected)), "pending jobs: " + jobs);
  }

  private Observation desiredCapacity(String expected) {
    String desired = monitoring.desiredCapacity(ClusterChecks.WEB).orElse("unknown");
    return Observation.of(desired.equals(expected), "desired capacity of web: " + desired);
  }

  private Observation inPrometheus(String alert, String expected) {
    String state = monitoring.alertState(alert);
    return Observation.of(state.equals(expected), alert + " is " + state);
  }

  private Observation inAlertmanager(String alert, boolean expected) {
    Optional<Set<String>> alerts = monitoring.alertmanagerAlerts();
    return Observation.of(
        alerts.filter(names -> names.contains(alert) == expected).isPresent(),
        alerts.map(names -> "alerts " + names).orElse("Alertmanager does not answer"));
  }
}
