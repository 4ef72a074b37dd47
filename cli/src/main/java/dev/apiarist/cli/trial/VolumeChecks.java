package dev.apiarist.cli.trial;

import static dev.apiarist.cli.access.CommandException.require;
import static dev.apiarist.cli.trial.Services.on;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How a block volume follows a task that appends rows to a file. */
final class VolumeChecks {
  private static final String ROWS = "rows";

  private static final String WRITER =
      """
      touch /data/rows; found=$(wc -l </data/rows)
      while echo row >>/data/rows && sync /data/rows; do
        echo $found $(wc -l </data/rows) $(df -Pm /data | awk 'END { print $2 }'); sleep 1
      done
      """;

  /** Sent from a task, so that it can only reach a node of the trial. */
  private static final String DISCONNECT =
      "sleep 3; for it in /sys/class/net/e*; do ip link set ${it##*/} down; done; " + Services.IDLE;

  /**
   * What the task prints.
   *
   * @param found the rows at its start
   */
  private record Disk(int found, int rows, int mebibytes) {}

  private VolumeChecks() {}

  static void attach(TrialCluster cluster) {
    start(cluster, CapacityChecks.grow(cluster).getFirst());
    await(cluster, "the task has a disk of 1 GiB", it -> it.mebibytes() / 100 == 9);
    cluster.awaitOutput("volumes", ROWS + " +\\S+ +1 ");
  }

  static void leaveDrainedNode(TrialCluster cluster) {
    move(cluster, node -> CapacityChecks.change(cluster, node, "--availability drain"));
  }

  static void leaveUnreachableNode(TrialCluster cluster) {
    String options = "--network host --cap-add NET_ADMIN --restart-condition none";
    move(cluster, node -> cluster.services().create("disconnect", on(node) + options, DISCONNECT));
  }

  static void grow(TrialCluster cluster) {
    Node node = cluster.state().nodesOf(Checks.WORK).getFirst();
    start(cluster, node);
    int rows = await(cluster, "the task writes", _ -> true).rows();
    cluster
        .services()
        .docker("service update --detach --mount-add %s rows".formatted(mount(node, 2)));
    cluster.awaitOutput("volumes", ROWS + " +\\S+ +2 ");
    // A mounted file system only grows with CAP_SYS_RESOURCE, which some container hosts lack.
    await(
        cluster,
        "a new task has the rows, and on AWS 2 GiB",
        it -> it.found() >= rows && (cluster.isLocal() || it.mebibytes() > 1800));
  }

  private static void move(TrialCluster cluster, Consumer<Node> event) {
    start(cluster, cluster.state().nodesOf(Checks.WORK).getFirst());
    int rows = await(cluster, "the task writes", _ -> true).rows();
    Node before = cluster.services().nodeOf(ROWS);
    event.accept(before);
    cluster.until(
        "the task runs on another node",
        () -> {
          Node now = cluster.services().nodeOf(ROWS);
          return Observation.of(!now.id().equals(before.id()), "it runs on " + now.name());
        });
    requireRows(await(cluster, "the task writes again", _ -> true), rows);
  }

  private static void requireRows(Disk disk, int written) {
    require(
        disk.found() >= written,
        "the new task found %d of %d rows".formatted(disk.found(), written));
  }

  private static void start(TrialCluster cluster, Node inZone) {
    CapacityChecks.activate(cluster);
    cluster.services().create(ROWS, on(Checks.WORK) + "--mount " + mount(inZone, 1), WRITER);
  }

  private static String mount(Node inZone, int gibibytes) {
    return "type=volume,source=rows,target=/data,volume-driver=ebs-%s,volume-opt=size=%dGiB"
        .formatted(inZone.nodeLabels().get(LabelKeys.ZONE), gibibytes);
  }

  private static Disk await(TrialCluster cluster, String what, Predicate<Disk> expected) {
    Disk[] seen = new Disk[1];
    Predicate<String> isExpected =
        line -> {
          if (!line.matches("\\d+ \\d+ \\d+")) {
            return false;
          }
          List<Integer> numbers = Stream.of(line.split(" ", -1)).map(Integer::valueOf).toList();
          seen[0] = new Disk(numbers.get(0), numbers.get(1), numbers.get(2));
          return expected.test(seen[0]);
        };
    cluster.until(
        what + " (rows at its start, rows now, MiB)",
        () -> cluster.services().prints(ROWS, isExpected));
    return seen[0];
  }
}
