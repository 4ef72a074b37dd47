package dev.apiarist.cluster.use;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What every implementation of {@link UsageReports} does. */
public abstract class UsageReportsContract {
  protected static final InstanceId INSTANCE = new InstanceId("i-0123456789abcdef0");
  protected static final Instant NOW = Instant.parse("2026-11-21T00:00:30Z");

  /** Returns the port without any report. */
  protected abstract UsageReports empty();

  /** Sends a report to the last {@link #empty} port, as its node does. */
  protected abstract void send(InstanceId instance, Report report);

  @Test
  void hasTheLastReportOfAnInstance() {
    UsageReports reports = empty();
    assertThat(reports.read()).isEmpty();

    send(INSTANCE, report(NOW, 900));
    send(INSTANCE, report(NOW.plusSeconds(30), 250));

    await(reports, Map.of(INSTANCE, report(NOW.plusSeconds(30), 250)));
  }

  @Test
  void hasTheReportsOfAllInstancesWhateverTheirTime() {
    UsageReports reports = empty();
    Map<InstanceId, Report> sent = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      sent.put(
          new InstanceId("i-%017x".formatted(i)), report(NOW.plusSeconds(9000L * (i - 10)), i));
    }

    sent.forEach(this::send);

    await(reports, sent);
  }

  @Test
  void hasTheThresholdsThatANodeGetsWithItsNextReport() {
    UsageReports reports = empty();
    String key = "AROA1:" + INSTANCE;
    Map<String, Long> rises = Map.of("0123456789ab", 900L);
    send(INSTANCE, report(NOW, 250).with(new LoadWatch(key, "", rises)));

    for (String thresholds : List.of("0123456789ab 525 wake", "")) {
      reports.setThresholds(key, thresholds);

      assertThat(reports.readLatest())
          .containsExactly(
              Map.entry(INSTANCE, report(NOW, 250).with(new LoadWatch(key, thresholds, rises))));
    }
  }

  @Test
  void ignoresThresholdsForAnItemThatHasExpired() {
    UsageReports reports = empty();

    reports.setThresholds("AROA1:" + INSTANCE, "0123456789ab 525 wake");

    assertThat(reports.readLatest()).isEmpty();
  }

  /** A read may miss the newest writes. */
  protected static void await(UsageReports reports, Map<InstanceId, Report> expected) {
    Map<InstanceId, Report> read = reports.read();
    for (int attempt = 0; attempt < 1000 && !read.equals(expected); attempt++) {
      read = reports.read();
    }
    assertThat(read).isEqualTo(expected);
  }

  protected static Report report(Instant at, long milliCpus) {
    return new Report(
        at,
        new Resources((milliCpus + 10) * 1_000_000, 2048L << 20),
        Map.of(
            "0123456789ab",
            new Container(new Resources(milliCpus * 1_000_000, 300L << 20), 7L << 20)),
        Set.of("ba9876543210"));
  }
}
