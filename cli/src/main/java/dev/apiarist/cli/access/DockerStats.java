package dev.apiarist.cli.access;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the use of a foreign swarm with {@code docker stats} on each node. It changes nothing.
 *
 * @param docker runs a command
 */
public record DockerStats(HostPattern target, Function<List<String>, Command.Result> docker) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A jump host's sshd refuses some connections above 10 that have not logged in yet. */
  private static final int AT_ONCE = 8;

  private static final String FORMAT = "{{.ID}} {{.CPUPerc}} {{.MemUsage}}";
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

  /** An engine that cannot measure memory shows {@code 0B / 0B}. */
  private static final Pattern LINE =
      Pattern.compile(
          "([0-9a-f]{12})\\S* (\\d{1,6}\\.\\d+)% (\\d{1,4}(?:\\.\\d+)?)(B|[KMGT]iB) / (?!0B).+");

  public DockerStats(String target, Function<List<String>, Command.Result> docker) {
    this(new HostPattern("--stats-from", target), docker);
  }

  DockerStats(String target) {
    this(target, command -> Command.run(TIMEOUT, Map.of(), command));
  }

  /** Asks the Ready nodes. A node's use is the sum of its containers. */
  public Reading read(SwarmState swarm, Instant now) {
    Map<Node, CompletableFuture<Map<String, Container>>> answers = new LinkedHashMap<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(AT_ONCE)) {
      for (Node node : swarm.nodes().stream().filter(Node::isReady).toList()) {
        answers.put(node, CompletableFuture.supplyAsync(() -> ask(node, swarm), executor));
      }
    }
    Map<NodeId, Report> reports = new HashMap<>();
    List<String> unknown = new ArrayList<>();
    answers.forEach(
        (node, answer) -> {
          if (answer.isCompletedExceptionally()
              && answer.exceptionNow() instanceof ProgramException failed) {
            unknown.add(
                Excerpt.printable(Excerpt.of(node.name() + ": " + failed.getMessage(), 500)));
          } else {
            reports.put(node.id(), report(answer.join(), now));
          }
        });
    return new Reading(reports, unknown);
  }

  private Map<String, Container> ask(Node node, SwarmState swarm) {
    String option = target.dockerOption(node);
    Command.Result result =
        docker.apply(List.of("docker", option, "stats", "--no-stream", "--format", FORMAT));
    if (!result.succeeded()) {
      throw new ProgramException(result.error().isEmpty() ? "docker failed" : result.error());
    }
    Map<String, Container> containers = parse(result.output());
    if (containers.isEmpty() && !result.output().isEmpty()) {
      throw new ProgramException("docker stats has no values there");
    }
    List<String> expected =
        swarm.tasks().stream()
            .filter(task -> task.runsOn(node))
            .map(Task::container)
            .flatMap(it -> it.map(UsageReports::shortId).stream())
            .toList();
    if (!expected.isEmpty() && expected.stream().noneMatch(containers::containsKey)) {
      throw new ProgramException(
          target.host(node) + " runs none of its tasks, so it may be another engine");
    }
    return containers;
  }

  /** The memory includes recently used files, because {@code docker stats} has only the sum. */
  private static Map<String, Container> parse(String output) {
    Map<String, Container> containers = new HashMap<>();
    for (Matcher line : output.lines().map(LINE::matcher).filter(Matcher::matches).toList()) {
      long nanoCpus = Math.round(Double.parseDouble(line.group(2)) * 1e7);
      long unit = 1L << (10 * UNITS.indexOf(line.group(4)));
      long bytes = Math.round(Double.parseDouble(line.group(3)) * unit);
      containers.put(line.group(1), new Container(new Resources(nanoCpus, bytes), 0));
    }
    return containers;
  }

  private static Report report(Map<String, Container> containers, Instant now) {
    Resources sum =
        containers.values().stream().map(Container::use).reduce(Resources.NONE, Resources::plus);
    return new Report(now, sum, containers, Set.of());
  }

  /**
   * The answers of the nodes.
   *
   * @param unknown the name of each node without a report, and the reason
   */
  public record Reading(Map<NodeId, Report> reports, List<String> unknown) {
    private static final int MOST_NAMED = 5;

    /** Says what was read, and what is unknown. */
    List<String> notes() {
      List<String> notes = new ArrayList<>();
      notes.add(
          "docker stats gave the use of %d of %d nodes at this moment. Peaks may be higher"
              .formatted(reports.size(), reports.size() + unknown.size()));
      unknown.stream().limit(MOST_NAMED).forEach(it -> notes.add("use is unknown on " + it));
      if (unknown.size() > MOST_NAMED) {
        notes.add("use is unknown on %d more".formatted(unknown.size() - MOST_NAMED));
      }
      return notes;
    }
  }
}
