package dev.apiarist.controller.load;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.fake.CpuWatcher;
import dev.apiarist.fake.InMemoryUsageReports;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A worker of a {@link MeasuredService}. It reports every 30 seconds, and when a load rises. */
final class MeasuredNode {
  static final int SAMPLES_PER_REPORT = 30 / CpuWatcher.INTERVAL;

  private final InstanceId instance;
  private final InMemoryUsageReports table;
  private final LoadWakes wakes;
  private final CpuWatcher watcher = new CpuWatcher();
  private final List<Map<String, Long>> sinceReport = new ArrayList<>();
  private Report report = new Report(Instant.EPOCH, Resources.NONE, Map.of(), Set.of());
  private Instant quietUntil = Instant.EPOCH;

  MeasuredNode(InstanceId instance, InMemoryUsageReports table, LoadWakes wakes) {
    this.instance = instance;
    this.table = table;
    this.wakes = wakes;
  }

  /** Takes the CPU of the last five seconds, in thousandths by container. */
  void sample(Map<String, Long> milliCpus, Instant now) {
    sinceReport.add(milliCpus);
    CpuWatcher.Action action = watcher.sample(milliCpus);
    if (action == CpuWatcher.Action.NOTHING || now.isBefore(quietUntil)) {
      return;
    }
    send();
    if (action == CpuWatcher.Action.REPORT
        || wakes.send(LoadWakes.Sender.WORKER, List.of(Subject.of(instance))).isEmpty()) {
      watcher.hasSpoken();
    } else {
      quietUntil = now.plusSeconds(2L * CpuWatcher.INTERVAL);
    }
  }

  /** Sends the means of the containers that have run since the last regular report. */
  void report(Instant now) {
    Map<String, Container> containers = new HashMap<>();
    Resources total = Resources.NONE;
    for (String id : sinceReport.getLast().keySet()) {
      if (sinceReport.getFirst().containsKey(id)) {
        long sum = 0;
        for (Map<String, Long> sample : sinceReport) {
          sum += sample.getOrDefault(id, 0L);
        }
        Resources mean = Resources.ofMilliAndMib(sum / sinceReport.size(), 0);
        containers.put(id, new Container(mean, 0));
        total = total.plus(mean);
      }
    }
    sinceReport.clear();
    report = new Report(now, total, containers, Set.of());
    send();
  }

  private void send() {
    Map<String, Long> rises = watcher.rises();
    watcher.adopt(table.thresholdsOf(instance));
    table.put(instance, report.with(new LoadWatch(instance.value(), watcher.thresholds(), rises)));
  }

  void terminate() {
    table.expire(instance);
  }
}
