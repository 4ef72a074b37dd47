package dev.apiarist.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.program.Command.Result;
import dev.apiarist.program.ProgramException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerStatsTest {
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
  private static final NodeId FIRST = new NodeId("a");

  private final TestCluster cluster = new TestCluster().nodes("a", "b").service("web", 0, 0);
  private final List<List<String>> commands = new CopyOnWriteArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** By the host or context. Other nodes time out. */
  private final Map<String, Result> answers = new ConcurrentHashMap<>();

  DockerStatsTest() {
    for (String node : List.of("a", "b")) {
      cluster.task(
          new Task(
              "web-" + node,
              0,
              cluster.revision("web"),
              Optional.of(new NodeId(node)),
              Optional.of(node.repeat(64)),
              Task.State.RUNNING,
              Task.State.RUNNING,
              "",
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
  }

  @Test
  void givesTasksTheirUseAndNodesTheSumOfAllContainers() {
    answer("a", container("a") + " 150.25% 1.5GiB / 4GiB\nffffffffffff 1.00% 512MiB / 4GiB");
    answer("b", container("b") + " 0.00% 0B / 64MiB");

    Usage usage = source("ssh://admin@{name}").read(swarm(), NOW);

    assertThat(usage.isMomentary()).isTrue();
    assertThat(usage.of(task("a")).orElseThrow().current().memoryBytes()).isEqualTo(1536L << 20);
    assertThat(usage.of(task("a")).orElseThrow().current().nanoCpus() / 10_000_000).isEqualTo(150);
    assertThat(usage.of(FIRST).orElseThrow().current().memoryBytes()).isEqualTo(2048L << 20);
    assertThat(usage.of(task("b")).orElseThrow().current()).isEqualTo(Resources.NONE);
    assertThat(notes)
        .containsExactly(
            "docker stats gave the use of 2 of 2 nodes at this moment. Peaks may be higher");
    assertThat(commands)
        .allSatisfy(it -> assertThat(it.subList(2, 4)).containsExactly("stats", "--no-stream"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | ID 0.00% 0B / 0B               | docker stats has no values there
          0 | ID -- -- / --                  | docker stats has no values there
          0 | ffffffffffff 1.00% 1MiB / 4GiB | ssh://admin@host-b runs none of its tasks, so it may be another engine
          1 | Permission denied              | Permission denied
          """)
  void saysWhyTheUseOfANodeIsUnknown(int status, String text, String reason) {
    answer("a", container("a") + " 1.00% 1MiB / 4GiB");
    answers.put("ssh://admin@host-b", new Result(status, text.replace("ID", container("b")), text));

    Usage usage = source("ssh://admin@{name}").read(swarm(), NOW);

    assertThat(usage.nodes()).containsOnlyKeys(FIRST);
    assertThat(usage.of(task("b"))).isEmpty();
    assertThat(notes.getFirst()).contains("1 of 2 nodes");
    assertThat(notes.getLast()).isEqualTo("use is unknown on host-b: " + reason);
  }

  @Test
  void knowsNothingIfNoNodeAnswersAndNamesOnlyFive() {
    cluster.nodes("c", "d", "e", "f", "g");
    cluster.unavailable("down", Node.State.DOWN, Node.Availability.ACTIVE);

    assertThat(source("{name}").read(swarm(), NOW)).isEqualTo(Usage.NONE);

    assertThat(commands).hasSize(7).allMatch(it -> it.get(1).startsWith("--context=host-"));
    assertThat(notes)
        .hasSize(7)
        .contains("use is unknown on host-a: docker did not finish in time")
        .endsWith("use is unknown on 2 more");
  }

  @Test
  void doesNotAskANodeWhoseNameIsNoHostName() {
    cluster.nodes("x@other.example/y");

    source("ssh://admin@{name}").read(swarm(), NOW);

    assertThat(commands).hasSize(2);
    assertThat(notes.getLast()).endsWith("its {name} is no host name or IPv4 address");
  }

  @Test
  void asksOnceAMinuteAndDoesNotRepeatItsNotes() {
    MomentaryUsage source = source("{name}");

    for (int seconds : List.of(0, 5, 59, 60)) {
      source.read(swarm(), NOW.plusSeconds(seconds));
    }

    assertThat(commands).hasSize(4);
    assertThat(notes).hasSize(3);
  }

  @Test
  void refusesOneHostForAllNodes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> source("ssh://admin@manager"))
        .withMessageContaining("{address} or {name}");
  }

  @Test
  void isRefusedForAClusterWhoseNodesReport() {
    assertThatThrownBy(() -> Cluster.onAws("shop", Map.of()).with(source("{name}")))
        .hasMessageContaining("--stats-from is for the swarm of a Docker context");
  }

  private MomentaryUsage source(String target) {
    return new MomentaryUsage(new DockerStats(target, this::run), notes::add);
  }

  private Result run(List<String> command) {
    commands.add(command);
    Result answer = answers.get(command.get(1).replaceFirst("^--\\w+=", ""));
    if (answer == null) {
      throw new ProgramException("docker did not finish in time");
    }
    return answer;
  }

  private void answer(String node, String output) {
    answers.put("ssh://admin@host-" + node, new Result(0, output, ""));
  }

  private SwarmState swarm() {
    return cluster.snapshot().swarm();
  }

  private Task task(String node) {
    return swarm().tasks().stream()
        .filter(it -> it.node().orElseThrow().value().equals(node))
        .findFirst()
        .orElseThrow();
  }

  private String container(String node) {
    return UsageReports.shortId(task(node).container().orElseThrow());
  }
}
