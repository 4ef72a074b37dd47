package dev.apiarist.cli.trial;

import static dev.apiarist.cli.trial.TrialCluster.check;
import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The trial's cluster, and what is checked on it. Each check's number is its limit in minutes.
 * Lanes run side by side, so each one changes only its own group.
 */
final class Checks {
  /** Two nodes in different zones behind the load balancer. Their number never changes. */
  static final String FRONT = "front";

  /** Grows for pending tasks, holds the volumes, and shrinks to zero. */
  static final String WORK = "work";

  /** Follows its measured use. */
  static final String BUSY = "busy";

  /** Gets a node of another size than its own. AWS's Free plan allows both. */
  static final String SIZED = "sized";

  /** Gets its only node from an alarm, and runs the project of {@code init}. */
  static final String WEB = "web";

  /** The check that builds an image on this machine. */
  static final String GUIDE = "guide";

  /** Each check that uses the load balancer needs this one. */
  static final String LOAD_BALANCER = "load-balancer";

  private static final String DOCKER = "docker";
  private static final String ALARM = "alarm";

  /** The keys of {@link #WEB}, except for its type. */
  private static final String WEB_KEYS =
      "min: 1, max: 1, zone: 1, scaling: {pendingTasks: 1, upAfter: 1m}";

  /** The checks that need no other group than {@link #WEB}, in the small trial's order. */
  private static final List<String> SMALL =
      List.of(
          "nodes",
          DOCKER,
          ALARM,
          GUIDE,
          "join-time",
          "node-logs",
          "use-reports",
          "metadata",
          "backup",
          "doctor",
          "up-to-date",
          "systemd",
          "permissions",
          "functions");

  private static final String NO_IMAGE = "the local cloud has no image of ";

  private Checks() {}

  /** The cluster's {@code apiarist.yaml}. It has a load balancer only if the checks need one. */
  static String configuration(String cluster, boolean isLocal, List<Check> checks) {
    String ingress =
        "ingress: {group: front, ports: [80, %1$s, %2$s/udp], publish: %3$s-%3$s}"
            .formatted(
                TrafficChecks.TCP_PORT, TrafficChecks.UDP_PORT, TrafficChecks.PUBLISHED_PORT);
    return """
    cluster: %1$s
    managers: {count: 3, instanceType: t4g.small}
    groups:
      front: {min: 2, max: 2, instanceType: t4g.small}
      work: {max: 2, instanceType: t4g.small, zone: 1}
      busy: {max: 2, instanceType: t4g.small, tags: {%2$s}}
      sized: {max: 1, instanceType: t4g.micro, sizes: [t4g.small], capacity: {consolidateAfter: 1m}}
      web: {%6$s, instanceTypes: [m7i-flex.large, t3.medium]}
    %3$s
    capacity: {scaleDown: on, consolidateAfter: 10s, relieve: on, useInterval: %4$ss}
    timeouts: {watch: 10s, downGrace: %5$s}
    services: {queues: [%1$s, %1$s-jobs], cloudWatch: true}
    storage: {volumes: true}
    notify: none
    roles: {trial: {groups: [front]}, %1$s-worker: {groups: [web]}}
    """
        .formatted(
            cluster,
            isLocal ? "local-cpu-share: " + LoadChecks.LOCAL_CPU_PERCENT + "%" : "",
            includes(checks, LOAD_BALANCER) ? ingress : "",
            useInterval(isLocal).toSeconds(),
            isLocal ? "1m" : "3m",
            WEB_KEYS);
  }

  /** Like the cluster that {@code init} writes for a new account, with shorter waits. */
  static String smallConfiguration(String cluster, List<Check> checks) {
    return """
    cluster: %1$s
    managers: {count: 1, instanceType: t4g.small}
    functions: {memory: 512MiB}
    groups:
      web: {%2$s, instanceType: m7i-flex.large}
    %3$s
    capacity: {scaleDown: on, consolidateAfter: 10s}
    timeouts: {watch: 10s}
    notify: none
    logs: {containers: cloudwatch}
    services: {queues: [%1$s-jobs]}
    storage: {volumes: true}
    roles: {%1$s-worker: {groups: [web]}}
    """
        .formatted(cluster, WEB_KEYS, includes(checks, GUIDE) ? "ingress: {group: web}" : "");
  }

  static boolean includes(List<Check> checks, String name) {
    return checks.stream().map(Check::name).anyMatch(name::equals);
  }

  /** Returns the names of the checks that are not among the chosen ones. */
  static List<String> leftOut(List<Check> chosen) {
    return all().stream().map(Check::name).filter(name -> !includes(chosen, name)).toList();
  }

  /** How long a minute of measuring takes. */
  static Duration useInterval(boolean isLocal) {
    return Duration.ofSeconds(isLocal ? 2 : 5);
  }

  /** The checks, in the order in which they start. */
  static List<Check> all() {
    return Stream.of(
            start(),
            lane("nodes", nodes()),
            lane("traffic", traffic()),
            lane("work", work()),
            lane("busy", List.of(measuredUse())),
            lane("services", services()),
            lane("sized", sized()),
            lane(WEB, List.of(alarm())),
            List.of(guide().after(DOCKER, LOAD_BALANCER), manager()),
            lane("monitoring", monitoring()),
            lane("example", List.of(example())),
            lane("release", List.of(release(), role())),
            lane("commands", commands()),
            end())
        .flatMap(List::stream)
        .toList();
  }

  /** The checks of the small trial. They run one after another, because they share one worker. */
  static List<Check> small() {
    Map<String, Check> byName = all().stream().collect(toMap(Check::name, it -> it));
    // Here the guide's own page is the only one behind the load balancer.
    byName.put(GUIDE, guide());
    return lane("", SMALL.stream().map(byName::get).toList());
  }

  private static List<Check> lane(String name, List<Check> checks) {
    return checks.stream().map(check -> check.lane(name)).toList();
  }

  private static List<Check> start() {
    return List.of(
        check(
            "nodes",
            10,
            NodeChecks::join,
            "Instances install Docker, sign their requests and join."),
        check(
                DOCKER,
                5,
                NodeChecks::connect,
                "docker reaches a manager, on AWS through Session Manager. The managers have a leader.")
            .after("nodes"),
        check(
                "doctor",
                3,
                it -> it.awaitOutput("doctor", "no problems found"),
                "The webhook answers, and the doctor finds no problem.")
            .after("nodes"));
  }

  private static List<Check> nodes() {
    return List.of(
        check(
                "join-time",
                2,
                NodeChecks::joinInTime,
                "No node lacks a kernel module, log group or registry. On AWS, each joins within timeouts.join.")
            .after("nodes"),
        check("node-logs", 5, AccountChecks::findNodeLogs, "Nodes write their logs to CloudWatch.")
            .after("nodes"),
        check("use-reports", 5, NodeChecks::reportUse, "IAM lets each node report its use.")
            .after("nodes"),
        check(
                "metadata",
                2,
                AccountChecks::protectMetadata,
                "Instances have the metadata options that keep containers from their AWS role.")
            .after("nodes")
            .onlyOnAws("local instances have no metadata options"),
        check(
                "sns",
                3,
                CapacityChecks::refuseAtMaximum,
                "SNS reaches Apiarist, and a group's maximum holds.")
            .after("nodes"),
        check("backup", 6, it -> it.apiarist("backup"), "A manager stores a backup of the swarm.")
            .after("nodes"));
  }

  private static List<Check> traffic() {
    return List.of(
        check(
                LOAD_BALANCER,
                8,
                it -> TrafficChecks.serve(it, TrafficChecks.TCP_PORT),
                "The load balancer reaches a service.")
            .after(DOCKER),
        check(
                "publish",
                10,
                it -> TrafficChecks.serve(it, TrafficChecks.PUBLISHED_PORT),
                "A service opens a port of ingress.publish without a deployment.")
            .after(LOAD_BALANCER),
        check("udp", 8, TrafficChecks::echoDatagram, "A UDP port of the load balancer answers.")
            .after(LOAD_BALANCER),
        check(
                "overlay",
                4,
                TrafficChecks::crossZones,
                "Containers in different zones find each other by name, and exchange large packets.")
            .after(DOCKER),
        check(
                "routing-mesh",
                4,
                TrafficChecks::useMesh,
                "A virtual address and a published port reach a task on another node.")
            .after("overlay")
            .onlyOnAws("this machine's kernel may lack IPVS"));
  }

  private static List<Check> work() {
    return List.of(
        check(
                "pending-tasks",
                8,
                CapacityChecks::grow,
                "Pending tasks add nodes to an empty group.")
            .after(DOCKER),
        check(
                "rollback",
                10,
                CapacityChecks::rollBack,
                "A node comes back if its tasks do not run elsewhere, and none of them is stopped.")
            .after("pending-tasks"),
        check(
                "kept-disk",
                20,
                KeptDiskCheck::run,
                "A node with a local volume is terminated. Its service waits, and another node reads the file from its disk.")
            .after("pending-tasks"),
        check("volume", 8, VolumeChecks::attach, "A block volume is created, and reaches its task.")
            .after("pending-tasks"),
        check(
                "volume-drain",
                6,
                VolumeChecks::leaveDrainedNode,
                "The volume leaves a drained node with all its rows.")
            .after("volume"),
        check(
                "volume-growth",
                6,
                VolumeChecks::grow,
                "The volume grows, and keeps its rows. On AWS, its file system grows too.")
            .after("volume"),
        check(
                "volume-failure",
                12,
                VolumeChecks::leaveUnreachableNode,
                "The volume leaves an unreachable node with all its rows.")
            .after("volume"),
        check(
                "scale-down",
                25,
                CapacityChecks::shrink,
                "Unneeded nodes leave, until their group is empty. On AWS, so does the unreachable node.")
            .after("pending-tasks"));
  }

  private static Check measuredUse() {
    return check(
            "measured-use",
            25,
            LoadChecks::relieveAndShrink,
            "A hot node gets a second node, which leaves after the load. A service keeps its replicas throughout.")
        .after(DOCKER, "use-reports");
  }

  private static List<Check> services() {
    return List.of(
        check(
                "queue",
                6,
                LoadChecks::followQueue,
                "An SQS queue scales a service from zero replicas, and back.")
            .after(DOCKER),
        check("metric", 6, LoadChecks::followMetric, "A CloudWatch metric scales a service.")
            .after(DOCKER),
        check(
                "cpu",
                8,
                LoadChecks::followCpu,
                "A service follows its measured CPU use, up and down.")
            .after(DOCKER, "use-reports"));
  }

  private static List<Check> sized() {
    return List.of(
        check(
                "sizes",
                8,
                CapacityChecks::buySize,
                "A large task gets a node of its size, at AWS's price.")
            .after(DOCKER),
        check(
                "memory-leak",
                15,
                SurvivalChecks::leak,
                "A task that leaks memory is killed. Its node stays Ready, and its neighbour keeps running.")
            .after("sizes")
            .onlyOnAws("local nodes share this machine's memory"),
        check(
                "reboot",
                12,
                SurvivalChecks::reboot,
                "A node survives a reboot under the same ID. On AWS, its task gets its grace period.")
            .after("sizes"));
  }

  private static Check alarm() {
    return check(
            ALARM,
            30,
            AlarmCheck::run,
            "A CloudWatch alarm adds a node to an empty group. The node joins, and is later drained and removed.")
        .after(DOCKER);
  }

  private static Check guide() {
    return check(
            GUIDE,
            30,
            it -> new GuideCheck(it).run(),
            "The project of ./apiarist init is built, pushed and released twice, with its database, queue and secrets.")
        .after(DOCKER);
  }

  private static Check manager() {
    return check(
            "manager",
            15,
            NodeChecks::replaceLeader,
            "The leading manager is terminated, and a new one joins the same swarm.")
        .after(DOCKER);
  }

  private static List<Check> monitoring() {
    return List.of(
        check(
                "prometheus",
                10,
                MonitoringChecks::measureNodes,
                "Prometheus measures nodes and managers.")
            .after(DOCKER),
        check("cadvisor", 4, MonitoringChecks::measureContainers, "cAdvisor measures containers.")
            .after("prometheus")
            .onlyOnAws(NO_IMAGE + "cAdvisor"),
        check(
                "grafana",
                5,
                MonitoringChecks::showDashboards,
                "Grafana has its dashboards, and reaches Prometheus.")
            .after("prometheus")
            .onlyOnAws(NO_IMAGE + "Grafana"),
        check(
                "victorialogs",
                6,
                MonitoringChecks::searchLogs,
                "Vector sends the logs of containers to VictoriaLogs, where they can be searched.")
            .after(DOCKER)
            .onlyOnAws(NO_IMAGE + "VictoriaLogs or Vector"),
        check(
                "local-data",
                4,
                MonitoringChecks::removeStacks,
                "Nodes keep the data of removed stacks, until their label is removed.")
            .after(DOCKER));
  }

  private static Check role() {
    return check(
            "role",
            4,
            AccountChecks::assumeRole,
            "A container gets its AWS role, and its neighbour does not.")
        .after(DOCKER);
  }

  private static Check release() {
    return check(
            "release",
            8,
            ReleaseCheck::run,
            "An application is deployed, updated and rolled back with ./apiarist stack.")
        .after(DOCKER);
  }

  private static List<Check> commands() {
    return List.of(
        check(
                "exec",
                5,
                CommandChecks::exec,
                "./apiarist exec reaches a task on a worker, with arguments, input, output and exit status.")
            .after(DOCKER),
        check(
                "run",
                8,
                CommandChecks::run,
                "./apiarist run starts a copy of a service, with and without input, and removes it.")
            .after(DOCKER));
  }

  private static Check example() {
    return check(
            "example",
            12,
            TrafficChecks::runExample,
            "The example application runs behind the router.")
        .after(LOAD_BALANCER);
  }

  private static List<Check> end() {
    String noUpdates = "the local cloud cannot update a stack";
    return List.of(
        check("up-to-date", 5, NodeChecks::areUpToDate, "All nodes count as up to date.")
            .after("nodes"),
        check(
                "systemd",
                5,
                AccountChecks::findNoFailedUnit,
                "No unit of Docker, cloud-init or Apiarist has failed on a node.")
            .after(DOCKER)
            .onlyOnAws("local nodes have no systemd"),
        check(
            "permissions",
            5,
            AccountChecks::findNoDenial,
            "The logs and the journal show no call that IAM has denied."),
        check(
                "functions",
                3,
                AccountChecks::findNoFunctionError,
                "Lambda has counted no error, throttle or dropped run of a function. EventBridge has delivered lifecycle actions.")
            .onlyOnAws("the local cloud keeps no metrics of Lambda"),
        check(
                "no-difference",
                15,
                AccountChecks::deployUnchanged,
                "A second deployment of the same file changes neither the template nor a node.")
            .after("up-to-date")
            .onlyOnAws(noUpdates),
        check(
                "lower-max",
                25,
                CapacityChecks::lowerMaximum,
                "A deployment lowers a group's max without waiting for its nodes. Then the node that can leave is removed.")
            .after("scale-down")
            .onlyOnAws(noUpdates),
        check(
                "docker-29",
                60,
                AccountChecks::upgradeToDocker29,
                "A deployment and an upgrade replace all nodes with Ubuntu and Docker 29, and traffic still arrives.")
            .after("manager", LOAD_BALANCER, "routing-mesh", "local-data")
            .onlyOnAws(noUpdates));
  }
}
