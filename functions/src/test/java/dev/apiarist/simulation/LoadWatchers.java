package dev.apiarist.simulation;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.fake.CpuWatcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** The nodes' way to the table: their regular reports, and their wakes when a load rises. */
final class LoadWatchers {
  private final World world;
  private final Map<Machine, CpuWatcher> watchers = new HashMap<>();
  private final Map<Machine, Report> lastReports = new HashMap<>();
  private final Map<Machine, Long> quietUntil = new HashMap<>();

  LoadWatchers(World world) {
    this.world = world;
  }

  private CpuWatcher watcher(Machine machine) {
    return watchers.computeIfAbsent(machine, _ -> new CpuWatcher());
  }

  /** Sends a report with the rises, and takes the thresholds from the answer. */
  void send(Machine machine, Report report) {
    CpuWatcher watcher = watcher(machine);
    Map<String, Long> rises = watcher.rises();
    watcher.adopt(world.usageReports.thresholdsOf(machine.id()));
    lastReports.put(machine, report);
    world.usageReports.put(
        machine.id(),
        report.with(new LoadWatch(machine.id().value(), watcher.thresholds(), rises)));
  }

  void sample(Machine machine, Supplier<Map<String, Long>> milliCpus) {
    CpuWatcher watcher = watcher(machine);
    CpuWatcher.Action action =
        watcher.sample(watcher.thresholds().isEmpty() ? Map.of() : milliCpus.get());
    if (action == CpuWatcher.Action.NOTHING || world.now < quietUntil.getOrDefault(machine, 0L)) {
      return;
    }
    send(machine, Objects.requireNonNull(lastReports.get(machine)));
    if (action == CpuWatcher.Action.REPORT || wake(machine)) {
      watcher.hasSpoken();
    }
  }

  /** A lost wake is accepted, and then has no effect. */
  private boolean wake(Machine machine) {
    if (world.faults.happens(world.story.cluster().number("lostWakes", 0))) {
      return true;
    }
    world.log(machine + " wakes the controller for load");
    if (world.functions.enroll(machine, Map.of("phase", "load"))
        instanceof EnrollResponse.Accepted) {
      return true;
    }
    quietUntil.put(machine, world.now + 2 * CpuWatcher.INTERVAL);
    return false;
  }
}
