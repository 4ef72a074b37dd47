package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Services.on;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** How a node bears a memory leak and a reboot. */
final class SurvivalChecks {
  static final String LEAK = "leak";
  static final String NEIGHBOUR = "neighbour";
  private static final String RESIDENT = "resident";

  /** The reservation keeps a cheaper node from replacing this one during a check. */
  private static final String ON_SIZED = on(Checks.SIZED) + CapacityChecks.LARGE;

  /**
   * Takes 8 MiB a second, up to 3 GiB of the node's 2. A fast leak would end before it could stall
   * the node.
   */
  private static final String LEAKING =
      """
      for _ in $(seq 384); do echo; sleep 1; done |
        awk 'BEGIN { s = "x"; for (i = 0; i < 23; i++) s = s s } { kept[NR] = s NR }'
      """;

  /** Longer than the engine's default of 10 seconds, and far shorter than EC2 waits. */
  private static final int STOP_SECONDS = 30;

  /**
   * The first task counts its seconds after SIGTERM in a file on the node. Tasks print {@code
   * ready} during the same boot, and that count after it.
   */
  private static final String SLOW_TO_STOP =
      """
      boot=$(cat /proc/sys/kernel/random/boot_id)
      stop() { trap '' TERM; for _ in $(seq %d); do sleep 1; echo >>trial/seconds; done; sync; exit; }
      trap exit TERM
      if mkdir trial 2>/dev/null; then touch trial/seconds "trial/$boot"; sync; trap stop TERM; fi
      while :; do
        if [ -e "trial/$boot" ]; then echo ready; else wc -l <trial/seconds; fi
        sleep 1
      done
      """
          .formatted(STOP_SECONDS);

  /** Amazon Linux has {@code /tmp} in memory. Without the label, the folder would keep the node. */
  private static final String WITH_GRACE =
      " --stop-signal TERM --stop-grace-period 1m --mount type=bind,source=/var/tmp,target=/host --workdir /host"
          + " --label apiarist.disposable=true";

  private SurvivalChecks() {}

  static void leak(TrialCluster cluster) {
    Services services = cluster.services();
    services.create(NEIGHBOUR, ON_SIZED, Services.IDLE);
    cluster.awaitReplicas(NEIGHBOUR, 1);
    Node node = cluster.awaitNodes(Checks.SIZED, 1).getFirst();
    String neighbour = services.runningTasks(NEIGHBOUR).iterator().next();
    services.create(LEAK, on(node) + "--restart-condition none", LEAKING);
    cluster.until(
        "the leaking task is killed", () -> killsOnlyTheLeak(services.swarm(), node, neighbour));
    // A node may report the end of the neighbour after that of the leak.
    services.create("newcomer", on(node), Services.IDLE);
    cluster.awaitReplicas("newcomer", 1);
    cluster.until(
        "its neighbour still runs", () -> killsOnlyTheLeak(services.swarm(), node, neighbour));
  }

  /**
   * Fails as soon as anything else is harmed. If the node was Down between two reads, Swarm has
   * replaced the neighbour.
   *
   * @param neighbour the ID of the task that ran before the leak
   */
  static Observation killsOnlyTheLeak(SwarmClient swarm, Node node, String neighbour) {
    require(
        swarm.nodes().stream().anyMatch(it -> it.id().equals(node.id()) && it.isReady()),
        "the node is no longer Ready");
    require(
        tasks(swarm, NEIGHBOUR).stream()
            .anyMatch(it -> it.id().equals(neighbour) && it.isRunning()),
        "the neighbour of the leaking task has stopped");
    List<Task> ended = tasks(swarm, LEAK).stream().filter(Task::hasEnded).toList();
    if (ended.isEmpty()) {
      return Observation.of(false, "the leaking task has not ended");
    }
    String error = ended.getFirst().describeError();
    require(error.contains("exit (137)"), "the leaking task ended without being killed: " + error);
    return Observation.of(true, error);
  }

  private static List<Task> tasks(SwarmClient swarm, String service) {
    return swarm.tasksOf(swarm.service(service).id());
  }

  /** Local nodes have no systemd, so nothing gives their tasks a grace period. */
  static void reboot(TrialCluster cluster) {
    if (cluster.isLocal()) {
      rebootWithIdleTask(cluster);
    } else {
      rebootWithSlowTask(cluster);
    }
  }

  private static void rebootWithIdleTask(TrialCluster cluster) {
    Services services = cluster.services();
    services.create(RESIDENT, on(Checks.SIZED), Services.IDLE);
    cluster.awaitReplicas(RESIDENT, 1);
    Set<String> before = services.runningTasks(RESIDENT);
    rebootAndAwait(
        cluster,
        () -> {
          Set<String> now = services.runningTasks(RESIDENT);
          return Observation.of(now.size() == 1 && !now.equals(before), "running tasks: " + now);
        });
  }

  private static void rebootWithSlowTask(TrialCluster cluster) {
    Services services = cluster.services();
    services.create(RESIDENT, ON_SIZED + WITH_GRACE, SLOW_TO_STOP);
    cluster.until("the task is ready", () -> services.prints(RESIDENT, "ready"::equals));
    rebootAndAwait(cluster, () -> services.prints(RESIDENT, SurvivalChecks::hasRebootedGracefully));
  }

  private static void rebootAndAwait(TrialCluster cluster, Supplier<Observation> newTask) {
    Node before = cluster.awaitNodes(Checks.SIZED, 1).getFirst();
    Map<String, String> instance = Map.of("InstanceId.1", before.instance().orElseThrow().value());
    var _ = cluster.aws().aws().list("ec2", "2016-11-15", "RebootInstances", instance);
    cluster.until("the node runs a new task after its reboot", newTask);
    Node after = cluster.awaitNodes(Checks.SIZED, 1).getFirst();
    require(after.id().equals(before.id()), "the node %s replaced it".formatted(after.name()));
  }

  /** Reads a task's line. Fails if the reboot has cut the first task short. */
  static boolean hasRebootedGracefully(String line) {
    if (!line.matches("\\d+")) {
      return false;
    }
    require(
        Integer.parseInt(line) >= STOP_SECONDS,
        "the task got %s of the %d seconds that it needs to stop".formatted(line, STOP_SECONDS));
    return true;
  }
}
