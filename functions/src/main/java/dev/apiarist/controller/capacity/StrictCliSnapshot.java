package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.Usage.Curves;
import dev.apiarist.cluster.use.Usage.Hour;
import dev.apiarist.cluster.use.Usage.NodeUse;
import dev.apiarist.cluster.use.Usage.Peak;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A snapshot for the CLIs of 0.3 and 0.4, which refuse an unknown key. Their requests are the same,
 * so both get only the keys of 0.3. Leave out each new key of snapshots here.
 */
public final class StrictCliSnapshot {
  /** With more nodes, two further plans take too long for a request. */
  private static final int MAX_NODES_TO_COMPARE = 1000;

  private StrictCliSnapshot() {}

  /**
   * Leaves out the newer keys of the policy, the disks, and {@code days}. The plans of 0.4 also
   * find the week's peaks in the curves. But there they can raise the advised reservations, so they
   * go there only if the plan may depend on them.
   */
  public static ClusterSnapshot adapt(ClusterSnapshot whole) {
    ClusterSnapshot withDays =
        new ClusterSnapshot(
            whole.takenAt(),
            whole.swarm(),
            whole.groups(),
            withOldKeys(whole.capacity()),
            withOldKeys(whole.restrictions()),
            withoutDisks(whole.usage()));
    Usage usage = withoutDays(withDays.usage());
    ClusterSnapshot plain = withDays.with(usage);
    return usage.equals(withDays.usage()) || isKnownToPlanAlike(plain, withDays)
        ? plain
        : plain.with(usage.with(curvesWithDays(whole.usage())));
  }

  private static boolean isKnownToPlanAlike(ClusterSnapshot one, ClusterSnapshot other) {
    return one.swarm().nodes().size() <= MAX_NODES_TO_COMPARE && plan(one).equals(plan(other));
  }

  private static String plan(ClusterSnapshot snapshot) {
    return CapacityPlanJson.write(CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT));
  }

  /** A setting that has its default is not written. */
  private static CapacitySettings withOldKeys(CapacitySettings all) {
    return new CapacitySettings(
        all.standard(),
        all.groups(),
        all.releaseStuckTasks(),
        all.stuckAfter(),
        all.use(),
        all.autoUpgrade(),
        CapacitySettings.DEFAULT.replaceFailingNodes(),
        CapacitySettings.DEFAULT.returnToPreferred());
  }

  private static ScalingRestrictions withOldKeys(ScalingRestrictions all) {
    return new ScalingRestrictions(
        all.backOff(),
        all.scaleUpBlocked(),
        all.unneededNodes(),
        all.unneededSince(),
        all.replaced(),
        all.relieved(),
        all.pause(),
        all.running(),
        Set.of(),
        Map.of(),
        Map.of());
  }

  private static Usage withoutDisks(Usage all) {
    Map<NodeId, NodeUse> nodes = new HashMap<>(all.nodes());
    nodes.replaceAll((_, it) -> new NodeUse(it.current(), it.cpuHotSince(), it.memoryHotSince()));
    return new Usage(
        all.isMomentary(),
        nodes,
        all.tasks(),
        all.peaks(),
        all.overhead(),
        all.missing(),
        all.kills(),
        all.curves());
  }

  private static Usage withoutDays(Usage all) {
    Map<ServiceId, Peak> peaks = new HashMap<>(all.peaks());
    peaks.replaceAll((_, peak) -> new Peak(peak.use(), peak.isSettled()));
    return new Usage(
        all.isMomentary(),
        all.nodes(),
        all.tasks(),
        peaks,
        all.overhead(),
        all.missing(),
        all.kills(),
        all.curves());
  }

  private static Curves curvesWithDays(Usage usage) {
    Map<ServiceId, List<Hour>> services = new HashMap<>(usage.curves().services());
    usage.peaks().forEach((id, peak) -> services.merge(id, peak.days(), StrictCliSnapshot::raise));
    return new Curves(services, usage.curves().nodes());
  }

  /** Raises the busiest hour of each day to its peak. A day without hours gets one. */
  private static List<Hour> raise(List<Hour> curve, List<Hour> days) {
    TreeMap<Instant, Hour> hours = new TreeMap<>();
    curve.forEach(hour -> hours.put(hour.start(), hour));
    for (Hour day : days) {
      Hour busiest =
          hours.subMap(day.start(), day.start().plus(Duration.ofDays(1))).values().stream()
              .max(Comparator.comparingInt(Hour::milliCpus))
              .orElse(day);
      Resources use = busiest.use().max(day.use());
      hours.put(
          busiest.start(), new Hour(busiest.start(), (int) use.milliCpus(), (int) use.memoryMib()));
    }
    return List.copyOf(hours.values());
  }
}
