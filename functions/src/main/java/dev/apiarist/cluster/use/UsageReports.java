package dev.apiarist.cluster.use;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the nodes report about their own use, twice a minute.
 *
 * <p>Only the sender of a report is proven. Its content is well-formed and has no negative number,
 * but it may be old, exceed the node's size, or name the containers of another node.
 */
public interface UsageReports {
  /** A report names a container by this many leading characters of its ID. */
  int ID_LENGTH = 12;

  /**
   * Returns the last report of each instance, also of instances that were terminated recently.
   * Malformed reports are left out.
   *
   * @throws DependencyException if the reports cannot be read
   */
  Map<InstanceId, Report> read();

  /** Like {@link #read}, but misses no report that has just been sent. It costs twice as much. */
  Map<InstanceId, Report> readLatest();

  /**
   * Gives a node {@link CpuThreshold}s, which it gets in the answer to its next report.
   *
   * @param key that of its {@link LoadWatch}. Nothing happens if the item has expired
   */
  void setThresholds(String key, String thresholds);

  /** Returns the name of a cluster's table. No other table has it, as no cluster name has a dot. */
  static String table(String cluster) {
    return "apiarist-" + cluster + ".usage";
  }

  /** Returns the name that reports have for a {@link Task#container}. */
  static String shortId(String container) {
    return container.substring(0, Math.min(ID_LENGTH, container.length()));
  }

  /**
   * The use of one node. CPU is the mean since its previous report, and memory is the current use.
   *
   * @param at the time according to the node; it may be in the future
   * @param node the use of the whole machine with its containers, without the file cache
   * @param containers by {@link #shortId}; a container is missing from the first report after its
   *     start
   * @param killed the containers in which the kernel killed a process for lack of memory within the
   *     last ten minutes, by {@link #shortId}; most of them have ended
   * @param disk empty for the nodes of earlier versions and of the local cloud
   * @param volumes the mounted block volumes by name; empty for the nodes of earlier versions
   * @param watch empty for the nodes of earlier versions
   */
  record Report(
      Instant at,
      Resources node,
      Map<String, Container> containers,
      Set<String> killed,
      Optional<Disk> disk,
      Map<String, VolumeSpace> volumes,
      Optional<LoadWatch> watch) {
    public Report {
      containers = Map.copyOf(containers);
      killed = Set.copyOf(killed);
      volumes = Map.copyOf(volumes);
    }

    public Report(
        Instant at,
        Resources node,
        Map<String, Container> containers,
        Set<String> killed,
        Optional<Disk> disk,
        Map<String, VolumeSpace> volumes) {
      this(at, node, containers, killed, disk, volumes, Optional.empty());
    }

    public Report(
        Instant at,
        Resources node,
        Map<String, Container> containers,
        Set<String> killed,
        Optional<Disk> disk) {
      this(at, node, containers, killed, disk, Map.of());
    }

    public Report(
        Instant at, Resources node, Map<String, Container> containers, Set<String> killed) {
      this(at, node, containers, killed, Optional.empty());
    }

    public Report with(LoadWatch other) {
      return new Report(at, node, containers, killed, disk, volumes, Optional.of(other));
    }
  }

  /**
   * The use of one container.
   *
   * @param use its memory is what the kernel cannot reclaim
   * @param cacheBytes the cache of recently used files; {@code docker stats} adds it to the memory
   */
  record Container(Resources use, long cacheBytes) {}
}
