package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.BlockVolumes.Snapshot;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.json.Json;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the block volumes of a cluster's services, and the kept disks of its former nodes. */
@Command(
    name = "volumes",
    header = "List block volumes and kept disks, with their size and cost.",
    description = {
      "A volume is kept when its service, its node or the cluster is removed.",
      "See docs/data.md."
    })
public final class VolumesCommand implements Callable<Integer> {
  private static final Comparator<Volume> ORDER =
      Comparator.comparing(Volume::name).thenComparing(Volume::zone);

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Option(
      names = "--json",
      description =
          "Print `volumes`, each with `volume`, `id`, `zone`, `gibibytes`, `type`, `failed`, `instance`, `usedPercent`, `dollarsPerMonth` and `newestSnapshot` (`id` and `at`), and `keptDisks` as in the status. What is absent or unknown is `null`.")
  private boolean json;

  @Override
  public Integer call() {
    Cluster cluster = options.cluster();
    BlockVolumes ec2 = cluster.aws().blockVolumes(cluster.name());
    List<KeptDisk> disks =
        cluster.aws().nodeDisks(cluster.name()).list().stream()
            .filter(disk -> !disk.isOnItsInstance())
            .toList();
    if (json) {
      System.out.println(json(ec2.volumes(), disks, cluster::status, ec2::snapshots));
    } else {
      print(ec2.volumes(), disks, cluster::status, ec2::snapshots, Advice.out());
    }
    return 0;
  }

  static String json(
      List<Volume> volumes,
      List<KeptDisk> disks,
      Supplier<Map<String, @Nullable Object>> statusReader,
      Supplier<List<Snapshot>> snapshotReader) {
    Map<String, @Nullable Object> status = statusFor(volumes, disks, statusReader);
    List<Snapshot> snapshots = readIfPossible("the snapshots", snapshotReader).orElse(List.of());
    return Json.write(
        Json.object(
            "volumes",
            volumes.stream().sorted(ORDER).map(it -> json(it, status, snapshots)).toList(),
            "keptDisks",
            KeptDiskText.reports(disks, status)));
  }

  private static Map<String, @Nullable Object> json(
      Volume volume, Map<String, @Nullable Object> status, List<Snapshot> snapshots) {
    Optional<Long> used =
        volume.instance().flatMap(_ -> VolumeText.usedPercent(status, volume.id()));
    double price = VolumePrice.perMonth(volume.options());
    return Json.object(
        "volume", volume.name(),
        "id", volume.id(),
        "zone", volume.zone(),
        "gibibytes", volume.options().gibibytes(),
        "type", volume.options().type(),
        "failed", volume.state() == State.FAILED,
        "instance", volume.instance().map(Object::toString).orElse(null),
        "usedPercent", used.orElse(null),
        "dollarsPerMonth", Double.isNaN(price) ? null : Math.round(100 * price) / 100.0,
        "newestSnapshot",
            volume
                .newestOf(snapshots)
                .map(it -> Json.object("id", it.id(), "at", it.startedAt().toString()))
                .orElse(null));
  }

  /** The status says how full an attached volume is, and when a kept disk goes. */
  private static Map<String, @Nullable Object> statusFor(
      List<Volume> volumes, List<KeptDisk> disks, Supplier<Map<String, @Nullable Object>> reader) {
    if (!disks.isEmpty()) {
      return readIfPossible("the cluster's status", reader).orElse(Map.of());
    }
    return volumes.stream().anyMatch(it -> it.instance().isPresent())
        ? readIfPossible("how full the volumes are", reader).orElse(Map.of())
        : Map.of();
  }

  static void print(
      List<Volume> volumes,
      List<KeptDisk> disks,
      Supplier<Map<String, @Nullable Object>> statusReader,
      Supplier<List<Snapshot>> snapshotReader,
      PrintStream out) {
    Map<String, @Nullable Object> status = statusFor(volumes, disks, statusReader);
    printBlockVolumes(volumes, status, snapshotReader, out);
    if (!disks.isEmpty()) {
      out.print("\n" + KeptDiskText.list(KeptDiskText.reports(disks, status)));
    }
  }

  private static void printBlockVolumes(
      List<Volume> volumes,
      Map<String, @Nullable Object> status,
      Supplier<List<Snapshot>> snapshotReader,
      PrintStream out) {
    if (volumes.isEmpty()) {
      out.println("There are no block volumes. docs/data.md says how a service gets one.");
      return;
    }
    Optional<List<Snapshot>> snapshots = readIfPossible("the snapshots", snapshotReader);
    List<String> headings =
        new ArrayList<>(
            List.of("VOLUME", "ZONE", "GIB", "TYPE", "$ A MONTH", "ATTACHED TO", "ID", "USED"));
    if (snapshots.isPresent()) {
      headings.add("NEWEST SNAPSHOT");
    }
    List<List<String>> rows =
        volumes.stream()
            .sorted(ORDER)
            .map(
                it ->
                    List.of(
                        it.name(),
                        it.zone(),
                        String.valueOf(it.options().gibibytes()),
                        it.options().type(),
                        VolumePrice.text(it.options()),
                        place(it),
                        it.id(),
                        VolumeText.used(status, it.id(), it.instance().isPresent()),
                        snapshots.flatMap(it::newestOf).map(Snapshot::describe).orElse("none")))
            .map(it -> it.subList(0, headings.size()))
            .toList();
    out.print(Table.of(headings, rows) + VolumeText.explainUnknown(rows));
    out.print(
        """
        Dollars: list prices of us-east-1, without snapshots. To delete a volume with its data:
          aws ec2 delete-volume --volume-id vol-…
        EC2 refuses this until the volume is detached, ten minutes after its last task.
        """);
  }

  /** The list is useful also without a permission, or while the cluster does not answer. */
  private static <T> Optional<T> readIfPossible(String what, Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (CommandException | DependencyException failed) {
      Advice.err().println("apiarist: cannot read " + what + ": " + failed.getMessage());
      return Optional.empty();
    }
  }

  private static String place(Volume volume) {
    return volume.state() == State.FAILED
        ? "(failed)"
        : volume.instance().map(Object::toString).orElse("-");
  }
}
