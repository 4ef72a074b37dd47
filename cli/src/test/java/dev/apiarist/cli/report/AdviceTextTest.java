package dev.apiarist.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.UsageJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Advice and use in a terminal, for a snapshot with a week of use. */
class AdviceTextTest {
  private static final Path BUSY =
      Path.of("src/test/resources/dev/apiarist/cli/report/console/busy.json");

  private final Path folder;
  private final Path snapshot;

  /** YAML would read the name of the service {@code shop_true} as a boolean. */
  AdviceTextTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Map<String, @Nullable Object> tree =
        Json.objectAt(
            Json.parse(Files.readString(BUSY).replace("shop_checkout", "shop_true")),
            "plan",
            "snapshot");
    ClusterSnapshot measured = MeasuredCluster.snapshot(tree);
    tree.put("usage", Json.parse(UsageJson.write(measured.usage())));
    snapshot = Files.writeString(folder.resolve("snapshot.json"), Json.write(tree));
  }

  @Test
  void thePlanHasTheKillsAndOnlyTheLargestChanges() {
    String text = plan();

    assertThat(text).contains(MeasuredCluster.KILLED + ": killed for lack of memory 2 times");
    assertThat(text.lines().filter(it -> it.endsWith("reservations:"))).hasSize(3);
    long all = plan("--advice").lines().filter(it -> it.endsWith("reservations:")).count();
    assertThat(all).isGreaterThan(3);
    assertThat(text).endsWith("plan --advice has the lines of all " + all + "\n");
    assertThat(Json.listAt(Json.parse(plan("--format", "json")), "advice", "services"))
        .hasSize((int) all);
  }

  @Test
  void saysWhyThereIsNoAdvice() throws IOException {
    Map<String, @Nullable Object> tree = Json.parseObject(Files.readString(snapshot));
    Json.objectAt(tree, "usage").keySet().removeAll(List.of("serviceHours", "kills"));
    Files.writeString(snapshot, Json.write(tree));
    assertThat(plan("--advice"))
        .startsWith("# No advice yet for ")
        .endsWith(": that needs three days of use. The first can come in 3 days\n");

    tree.remove("usage");
    Files.writeString(snapshot, Json.write(tree));
    assertThat(plan("--advice")).isEqualTo("# No advice: no node reports its use\n");
    assertThat(AdviceText.whole(Map.of())).isEqualTo("# No advice: the reservations fit\n");
  }

  @Test
  @Tag("slow") // It needs the docker command.
  void dockerAcceptsTheLinesOfAStack() throws IOException, InterruptedException {
    String shop =
        plan("--advice").replaceFirst("(?s).*(# stack shop\n.*?)(\n# stack .*|\\z)", "$1");
    Path lines = Files.writeString(folder.resolve("advice.yml"), shop);
    Path stack =
        Files.writeString(
            folder.resolve("stack.yml"),
            """
            services:
              "true":
                image: checkout
                deploy: {replicas: 60, resources: {reservations: {cpus: "1", memory: 1G}}}
            """);
    Process docker;
    try {
      docker =
          new ProcessBuilder(
                  "docker", "stack", "config", "-c", stack.toString(), "-c", lines.toString())
              .redirectErrorStream(true)
              .start();
    } catch (IOException missing) {
      docker = Assumptions.abort("there is no docker command");
    }
    String merged = new String(docker.getInputStream().readAllBytes(), UTF_8);

    assertThat(docker.waitFor()).as(merged).isZero();
    assertThat(merged)
        .containsSubsequence(
            "\"true\":",
            "replicas: 60",
            "cpus: \"0.34\"",
            "memory: \"" + (360 << 20),
            "image: checkout");
  }

  @Test
  void theDetailsOfAServiceHaveItsLinesAndItsLastDay() {
    assertThat(DetailsText.of(() -> ClusterReports.read(snapshot), "shop_true", 0))
        .contains("Advice: it reserves 1 CPU and 1G", "memory: 360M", "0.25 CPUs and 293 MiB")
        .containsPattern("CPU in 24 h +[▁-█]{24} up to 0\\.\\d+ CPUs");
    assertThat(DetailsText.of(() -> ClusterReports.read(snapshot), MeasuredCluster.SILENT, 0))
        .contains("use unknown")
        .containsPattern("[▁-█]{21}··· up to");
  }

  @Test
  void theStatusTellsUnknownUseFromNone() {
    Map<String, @Nullable Object> status =
        Json.parseObject(
            """
            {"cluster": "shop",
             "nodes": [{"node": "n1", "instanceType": "t4g.small"}, {"node": "n2"}],
             "services": [{"service": "web", "running": 1}, {"service": "mail", "running": 1}],
             "use": {"nodes": {"n1": {"cpuPercent": 0, "memoryPercent": 31}},
                     "services": {"web": {"nanoCpus": 250000000, "memoryBytes": 104857600}}}}
            """);

    assertThat(StatusParts.nodes(status, "INSTANCE", id -> id).replaceAll(" +", " "))
        .contains("GROUP TYPE CPU % MEMORY % INSTANCE", "t4g.small 0 31 -", "- ? ? -");
    assertThat(StatusText.services(status, url -> url).lines())
        .anyMatch(it -> it.matches("web .* 0.25 CPUs, 100 MiB"))
        .anyMatch(it -> it.matches("mail .* \\?"));
  }

  private String plan(String... more) {
    PlanCommand command = new PlanCommand();
    List<String> words = new ArrayList<>(List.of("--snapshot", snapshot.toString()));
    words.addAll(List.of(more));
    new CommandLine(command).parseArgs(words.toArray(String[]::new));
    return command.render();
  }
}
