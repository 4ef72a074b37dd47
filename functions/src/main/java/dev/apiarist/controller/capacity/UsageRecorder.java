package dev.apiarist.controller.capacity;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageHistory;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.cluster.use.VolumeSpace;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.LeaseStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the nodes' reports once a minute, keeps their history, and gives each pass the use. After a
 * wake for load, it reads them again, but the history keeps only regular figures.
 */
public final class UsageRecorder {
  /** Writes are what measuring costs. A function that ends loses the readings in between. */
  private static final int READINGS_PER_WRITE = 3;

  private final Optional<UsageReports> usageReports;
  private final InstantSource clock;
  private final UsageStore store;
  private UsageHistory history = UsageHistory.EMPTY;
  private UsageHistory stored = UsageHistory.EMPTY;
  private int readingsUntilWrite;
  private Usage usage = Usage.NONE;
  private Map<InstanceId, Map<String, VolumeSpace>> volumes = Map.of();
  private Instant readAt = Instant.EPOCH;

  public UsageRecorder(
      Optional<UsageReports> usageReports, LeaseStore leases, InstantSource clock) {
    this.usageReports = usageReports;
    this.clock = clock;
    this.store = new UsageStore(usageReports, leases, clock);
  }

  public void run(ClusterState state) {
    if (usageReports.isEmpty()) {
      return;
    }
    UsePolicy policy = state.usePolicy();
    Instant now = clock.instant();
    if (!policy.interval().equals(UsePolicy.DEFAULT.interval())) {
      // The schedule starts the controller only once a minute.
      state.inProgress().put("use", "it is read every few seconds, last at " + now);
    }
    try {
      if (UsageHistory.isDue(readAt, now, policy)) {
        record(state, policy, now);
      }
      if (state.loadWakes().isFromNode()) {
        readRises(state);
      }
    } finally {
      state.usage(usage);
      state.mountedVolumes(volumes);
    }
  }

  private void record(ClusterState state, UsePolicy policy, Instant now) {
    usage = Usage.NONE;
    volumes = Map.of();
    // Another instance of the function may have taken the reading in between.
    if (UsageHistory.isDue(readAt.plus(policy.interval().dividedBy(2)), now, policy)) {
      stored = store.history();
      history = history.lastReading().isAfter(stored.lastReading()) ? history : stored;
      readingsUntilWrite = 0;
    }
    // If the reports cannot be read, the peaks still hold until the next try.
    usage = history.usage(new UsageReading(Map.of(), state.swarmState(), now), policy);
    readAt = now;
    UsageReading reading = read(usageReports.orElseThrow().read(), state);
    volumes = reading.volumes();
    UsageHistory before = history;
    if (!UsageHistory.isDue(before.lastReading(), now, policy)) {
      readAt = before.lastReading();
      usage = before.usage(reading, policy);
      return;
    }
    try {
      if (before.isHourOver(now, policy) || before.lacksWeeks()) {
        Usage.Curves curves = before.extend(store.curves(), state.swarmState(), now);
        history = before.with(curves, now, policy);
        store.save(curves);
      }
    } finally {
      // The history holds two hours, so the next hour repairs the curves.
      add(
          before.hasNewKills(reading)
              ? store.reading(state.complete(state.swarm().history()))
              : reading,
          policy);
    }
  }

  private void readRises(ClusterState state) {
    UsageReading reading = read(usageReports.orElseThrow().readLatest(), state);
    usage = history.usage(reading.withRises(), state.usePolicy());
  }

  private UsageReading read(Map<InstanceId, Report> reports, ClusterState state) {
    UsageReading reading = store.reading(reports, state.swarmState());
    state.loadWatches(reading.watches());
    return reading;
  }

  private void add(UsageReading reading, UsePolicy policy) {
    history = history.add(reading, policy);
    usage = history.usage(reading, policy);
    readingsUntilWrite = Math.max(0, readingsUntilWrite - 1);
    if ((readingsUntilWrite == 0 || !history.hasSameEvents(stored))
        && !history.write().equals(stored.write())) {
      store.save(history);
      stored = history;
      readingsUntilWrite = READINGS_PER_WRITE;
    }
  }
}
