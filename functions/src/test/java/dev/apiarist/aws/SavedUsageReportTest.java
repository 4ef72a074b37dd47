package dev.apiarist.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.cluster.use.VolumeSpace;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes of released versions keep sending their reports after a deployment. */
class SavedUsageReportTest {
  @Test
  void hasTheUseOfTheNodeAndItsContainers() {
    assertThat(read(SavedFormats.V3))
        .containsOnlyKeys(new InstanceId("i-000000000000001a1"))
        .containsValue(
            new Report(
                Instant.parse("2026-12-30T06:39:43Z"),
                Resources.ofMilliAndMib(1500, 1024),
                Map.of(
                    "0123456789ab", new Container(Resources.ofMilliAndMib(200, 100), 60 << 20),
                    "4e1f0c9a7b2d", new Container(Resources.ofMilliAndMib(900, 300), 180 << 20)),
                Set.of("ba9876543210")));
  }

  @Test
  void ofVersionFourHasTheSameForm() {
    assertThat(read(SavedFormats.V4).values())
        .extracting(Report::containers)
        .containsExactly(
            Map.of("0123456789ab", new Container(Resources.ofMilliAndMib(0, 50), 150 << 20)));
  }

  @Test
  void ofVersionFiveHasTheDisk() {
    assertThat(read(SavedFormats.V5).values())
        .extracting(Report::disk)
        .containsExactly(Optional.of(new Disk(9, 50, 96)));
  }

  @Test
  void ofVersionSixHasTheVolumes() {
    assertThat(read(SavedFormats.V6).values())
        .extracting(Report::volumes)
        .containsExactly(Map.of("shop_data", new VolumeSpace(24, 3, 258_020)));
  }

  @Test
  void mayAlsoHaveTheDisk() {
    assertThat(disk("5 9;disk 100 0 7")).contains(new Disk(100, 0, 7));
    assertThat(disk("5 9;disk 3 900 7;later 1")).contains(new Disk(3, 900, 7));
    assertThat(disk("5 9;disk 3 900 101")).isEmpty();
    assertThat(disk("5 9;disk -3 900 7")).isEmpty();
  }

  @Test
  void mayAlsoHaveVolumes() {
    Report report = report("5 9;volume disk 100 1 9;volume a_b-1.c 2 3 973;volume wrong 101 0 9");

    assertThat(report.volumes())
        .isEqualTo(
            Map.of("disk", new VolumeSpace(100, 1, 9), "a_b-1.c", new VolumeSpace(2, 3, 973)));
    assertThat(report.disk()).isEmpty();
  }

  private static Optional<Disk> disk(String use) {
    return report(use).disk();
  }

  private static Report report(String use) {
    var item = Json.objectAt(SavedFormats.V4.json("usage-request.json"), "Item");
    item.put("use", Map.of("S", use));
    return readItem(item).values().iterator().next();
  }

  private static Map<InstanceId, Report> read(SavedFormats version) {
    return readItem(Json.objectAt(version.json("usage-request.json"), "Item"));
  }

  private static Map<InstanceId, Report> readItem(Object item) {
    try (FakeAwsServer aws = new FakeAwsServer()) {
      aws.answers(200, Json.write(Map.of("Items", List.of(item))));
      return new DynamoUsageReports(aws.sdk(), "saved").read();
    }
  }
}
