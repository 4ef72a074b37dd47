package dev.apiarist.fake;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.UsageReports;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes' reports in memory. A report stays until its instance sends another. */
public final class InMemoryUsageReports implements UsageReports {
  private final Map<InstanceId, Report> reports = new ConcurrentHashMap<>();

  public void put(InstanceId instance, Report report) {
    reports.put(instance, report);
  }

  /** Removes a report, as the table's time to live does. */
  public void expire(InstanceId instance) {
    reports.remove(instance);
  }

  @Override
  public Map<InstanceId, Report> read() {
    return Map.copyOf(reports);
  }

  @Override
  public Map<InstanceId, Report> readLatest() {
    return read();
  }

  @Override
  public void setThresholds(String key, String thresholds) {
    reports.replaceAll(
        (_, report) ->
            report
                .watch()
                .filter(it -> it.key().equals(key))
                .map(it -> report.with(new LoadWatch(key, thresholds, it.rises())))
                .orElse(report));
  }

  /** Returns the thresholds that an instance gets in the answer to its next report. */
  public String thresholdsOf(InstanceId instance) {
    return Optional.ofNullable(reports.get(instance))
        .flatMap(Report::watch)
        .map(LoadWatch::thresholds)
        .orElse("");
  }
}
