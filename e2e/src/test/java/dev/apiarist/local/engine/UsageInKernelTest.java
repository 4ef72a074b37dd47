package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.ScriptFiles;
import dev.apiarist.cli.access.DockerStats;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures real containers with a node's program and {@code --stats-from}, see usage-machine.sh.
 */
@Tag("integration")
@Tag("daily")
class UsageInKernelTest {
  private final SwarmState swarm = new TestCluster().nodes("1").snapshot().swarm();

  @TempDir private Path shared;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void measuresCpuMemoryAndKillsWithCgroupsOfVersion(int version) throws IOException {
    Files.writeString(
        shared.resolve("apiarist-usage"),
        ScriptFiles.read("apiarist-usage.sh")
            .replace("@USAGE_INTERVAL@", "2")
            .replaceAll("@[A-Z_]+@", "none"));
    List<String> command = new ArrayList<>();
    read(new Command.Result(0, "", ""), command);
    Files.write(shared.resolve("command"), command);

    String console = UserModeLinux.run(Map.of("/shared", shared), "usage-machine.sh " + version);

    assertThat(shared.resolve("report")).as(console).exists();
    // The engine hangs during this report. The CPU is limited to 0.2, which a busy host distorts.
    assertThat(reported("busy").getFirst()).isBetween(10L, 1000L);
    assertThat(reported("heap").get(1)).isBetween(50L, 60L);
    assertThat(text("report")).contains(";" + id("killed") + " killed").containsOnlyOnce("killed");
    assertThat(Long.parseLong(text("report").split("[ ;]", -1)[1])).isBetween(60L, 2048L);

    UsageReports.Report stats = read(new Command.Result(0, text("stats"), ""), command);
    assertThat(stats.containers()).containsOnlyKeys(id("busy"), id("heap"));
    assertThat(use(stats, "busy").nanoCpus()).isGreaterThan(use(stats, "heap").nanoCpus());
    assertThat(use(stats, "heap").memoryBytes() >> 20).isBetween(50L, 110L);
  }

  /** Notes the command that {@code --stats-from} runs, and answers it. */
  private UsageReports.Report read(Command.Result answer, List<String> command) {
    DockerStats stats =
        new DockerStats(
            "unix:///run/{name}.sock",
            asked -> {
              command.addAll(asked);
              return answer;
            });
    return Objects.requireNonNull(stats.read(swarm, Instant.EPOCH).reports().get(new NodeId("1")));
  }

  private Resources use(UsageReports.Report report, String container) throws IOException {
    return Objects.requireNonNull(report.containers().get(id(container))).use();
  }

  /** Returns a container's CPU, memory and cache. */
  private List<Long> reported(String container) throws IOException {
    String id = id(container);
    return Stream.of(text("report").split(";", -1))
        .filter(entry -> entry.startsWith(id))
        .flatMap(entry -> Stream.of(entry.split(" ", -1)).skip(1))
        .map(Long::valueOf)
        .toList();
  }

  private String id(String container) throws IOException {
    return UsageReports.shortId(text(container));
  }

  private String text(String file) throws IOException {
    return Files.readString(shared.resolve(file)).strip();
  }
}
