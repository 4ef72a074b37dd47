package dev.apiarist.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.report.StatusText;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.status.UseReport;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Of two nodes, only n1 reports. */
class DiskTextTest {
  @Test
  void theStatusHasAColumn() {
    assertThat(StatusText.of(Json.parseObject(answers()), "", it -> it, it -> it))
        .containsPattern("MEMORY % +DISK %")
        .containsPattern("n1 .* 0 +0 +97 ")
        .containsPattern("n2 .* \\? +\\? +\\? ");
  }

  @Test
  void theDetailsOfANodeHaveAllFigures() {
    Overview cluster = Clusters.read(answers());

    assertThat(Subject.find(cluster, "n1").facts())
        .contains(
            new Note("disk", "97% full, 900 MiB free, 4% of inodes used"),
            new Note("memory reserve", "487 MiB, kept from containers"));
    assertThat(Subject.find(cluster, "n2").facts()).extracting(Note::label).doesNotContain("disk");
  }

  private static String answers() {
    SwarmState swarm = new TestCluster().nodes("n1", "n2").snapshot().swarm();
    Instant now = Instant.EPOCH;
    Report report =
        new Report(now, Resources.NONE, Map.of(), Set.of(), Optional.of(new Disk(97, 900, 4)));
    Usage usage = new UsageReading(Map.of(new NodeId("n1"), report), swarm, now).momentary();
    return """
        {"status": {"nodes": [{"node": "n1"}, {"node": "n2"}], "use": %s},
         "plan": {"snapshot": {"takenAt": "2026-12-24T10:02:00Z", "services": [], "tasks": [],
           "nodes": [{"ID": "n1", "Description": {"Engine": {"Labels": {"apiarist.memory-reserve": "487"}}}}, {"ID": "n2"}]}}}
        """
        .formatted(Json.write(UseReport.write(swarm, usage, now).orElseThrow()));
  }
}
