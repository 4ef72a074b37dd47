package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How nodes join, report and are replaced. */
final class NodeChecks {
  private static final String MANAGERS = "managers";

  /** The default of {@code timeouts.join}. The manual promises no shorter time. */
  private static final int JOIN_SECONDS = 600;

  private NodeChecks() {}

  static void join(TrialCluster cluster) {
    cluster.until(
        "all instances are in service",
        () -> {
          List<Group> groups = cluster.state().autoScaling().groups();
          int wanted = groups.stream().mapToInt(Group::desired).sum();
          int ready = inService(cluster).size();
          return Observation.of(ready > 0 && ready == wanted, ready + " of " + wanted);
        });
  }

  static void connect(TrialCluster cluster) {
    cluster.awaitOutput("connect", cluster.name());
    for (Pool group : Pool.of(cluster.state().autoScaling().groups())) {
      if (group.min() > 0) {
        cluster.awaitNodes(group.name(), group.min());
      }
    }
    awaitQuorum(cluster);
    keepVersions(cluster, "versions.txt");
  }

  static void keepVersions(TrialCluster cluster, String file) {
    Services services = cluster.services();
    String kernel = services.docker("info --format '{{.OperatingSystem}}, {{.KernelVersion}}'");
    cluster.trial().keep(file, kernel + "\n" + services.docker("node ls") + "\n");
  }

  private static void awaitQuorum(TrialCluster cluster) {
    int managers = cluster.state().group(MANAGERS).desired();
    cluster.awaitNodes(MANAGERS, managers);
    cluster.until(
        "all managers are reachable, and one leads",
        () -> {
          List<Node> nodes = cluster.state().swarm().nodes();
          long reachable = nodes.stream().filter(Node::isReachableManager).count();
          long leaders = nodes.stream().filter(Node::isLeader).count();
          return Observation.of(
              reachable == managers && leaders == 1,
              reachable + " reachable, " + leaders + " leading");
        });
  }

  /** Local nodes share one machine's CPUs, so their time says nothing. */
  static void joinInTime(TrialCluster cluster) {
    for (InstanceId instance : inService(cluster)) {
      cluster.awaitDecision(joined(instance));
    }
    List<Decision> joins = cluster.decisions(DecisionKind.ENROLL);
    joins.forEach(it -> cluster.trial().log().line(it.subject().name() + ": " + it.reason()));
    for (Decision decision : joins) {
      require(
          !hasWarning(decision) && (!isSlow(decision) || cluster.isLocal()),
          decision.subject() + ": " + decision.reason());
    }
  }

  static ExpectedDecision joined(InstanceId instance) {
    return ExpectedDecision.done(
        DecisionKind.ENROLL, instance.value(), Map.of("seconds", ExpectedDecision.ANY));
  }

  static boolean hasWarning(Decision join) {
    return join.inputs().containsKey("warning");
  }

  static boolean isSlow(Decision join) {
    return Long.parseLong(join.inputs().getOrDefault("seconds", "0")) > JOIN_SECONDS;
  }

  static void reportUse(TrialCluster cluster) {
    var reports = cluster.aws().usageReports(UsageReports.table(cluster.name()));
    cluster.until(
        "each node has reported its use",
        () -> {
          Set<InstanceId> silent = new HashSet<>(inService(cluster));
          silent.removeAll(reports.read().keySet());
          return Observation.of(silent.isEmpty(), "without a report: " + silent);
        });
  }

  static void replaceLeader(TrialCluster cluster) {
    String swarm = cluster.state().swarm().swarmId();
    InstanceId leader =
        cluster.state().swarm().nodes().stream()
            .filter(Node::isLeader)
            .flatMap(node -> node.instance().stream())
            .findFirst()
            .orElseThrow();
    cluster.services().close();
    cluster.state().autoScaling().terminate(leader);
    cluster.until(
        "another instance has replaced " + leader,
        () -> {
          List<Group.Member> members = cluster.state().group(MANAGERS).members();
          return Observation.of(
              members.size() == 3
                  && members.stream()
                      .allMatch(it -> it.isInService() && !it.instance().equals(leader)),
              members.stream().map(it -> it.instance() + " " + it.lifecycleState()).toList() + "");
        });
    // The context of a local cluster names one manager.
    cluster.awaitOutput("connect", cluster.name());
    awaitQuorum(cluster);
    require(cluster.state().swarm().swarmId().equals(swarm), "the managers form a new swarm");
  }

  static void areUpToDate(TrialCluster cluster) {
    String output = cluster.apiarist("upgrade");
    require(output.contains("All nodes are up to date."), output);
  }

  static Set<InstanceId> inService(TrialCluster cluster) {
    return cluster.state().autoScaling().groups().stream()
        .flatMap(group -> group.members().stream())
        .filter(Group.Member::isInService)
        .map(Group.Member::instance)
        .collect(toSet());
  }
}
