package dev.apiarist.e2e.scheduler;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.e2e.scheduler.StepRunner.Difference;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the simulation with Swarm on random sequences of steps, until there are enough cases.
 */
final class RandomizedComparison implements AutoCloseable {
  private static final Path SNAPSHOTS = Path.of("target", "scheduler-differences");
  private static final int REPORT_EVERY = 20;
  private static final int MAX_LOST_SWARMS = 10;
  private static final Duration SHRINK_LIMIT = Duration.ofMinutes(4);

  private final NodeImage image;
  private final long seed;
  private final int cases;
  private final long startNanos;
  private final List<String> differences = new ArrayList<>();
  private int comparedCases;
  private int partlyComparedCases;
  private int lostSwarms;
  private ReusableSwarm swarm;
  private StepRunner runner;

  RandomizedComparison(NodeImage image, long seed, int cases) {
    this.image = image;
    this.seed = seed;
    this.cases = cases;
    this.swarm = new ReusableSwarm(image);
    this.runner = new StepRunner(swarm);
    this.startNanos = System.nanoTime();
  }

  /**
   * Runs the comparison.
   *
   * @return the differences, each with its seed, its sequence, a snapshot file and both results
   */
  List<String> run() {
    for (int sequence = 0; comparedCases < cases; sequence++) {
      List<Step> steps = StepGenerator.generate(seed, sequence);
      Optional<Difference> difference = runSteps(steps, this::countCase);
      if (difference.isPresent()) {
        report(sequence, steps, difference.get());
      }
    }
    return differences;
  }

  /**
   * Runs the steps and replaces the swarm when it fails.
   *
   * <p>Managers of engines before 28 may crash when a service is removed together with one of its
   * tasks (a nil pointer in swarmkit's {@code SetServiceTasksRemove}). On a busy machine, a manager
   * whose role changes may not come back.
   */
  private Optional<Difference> runSteps(List<Step> steps, StepRunner.Listener listener) {
    try {
      return runner.run(steps, seed, listener);
    } catch (DependencyException | ProgramException lost) {
      if (++lostSwarms > MAX_LOST_SWARMS) {
        throw lost;
      }
      System.out.println("scheduler: the swarm failed, starting another: " + lost.getMessage());
      swarm.close();
      swarm = new ReusableSwarm(image);
      runner = new StepRunner(swarm);
      return Optional.empty();
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  @Override
  public void close() {
    swarm.close();
  }

  private void report(int sequence, List<Step> steps, Difference first) {
    System.out.printf(
        "scheduler: simplifying seed %d, sequence %d: %s%n", seed, sequence, first.differences());
    List<Difference> seen = new ArrayList<>(List.of(first));
    long end = System.nanoTime() + SHRINK_LIMIT.toNanos();
    List<Step> shrunk =
        new Shrinker(
                candidate -> {
                  Optional<Difference> repeated =
                      System.nanoTime() < end
                          ? runSteps(candidate, isFullyCompared -> {})
                          : Optional.empty();
                  repeated.ifPresent(seen::add);
                  return repeated.isPresent();
                })
            .shrink(steps.subList(0, first.step() + 1));
    Difference difference = seen.getLast();
    Path file = writeSnapshot(seed + "-" + sequence, difference.swarm());
    String text =
        "seed %d, sequence %d, step %d, reproduced %d times, %s: %s%n  after %s"
            .formatted(
                seed,
                sequence,
                first.step(),
                seen.size() - 1,
                file,
                String.join("; ", difference.differences()),
                shrunk);
    differences.add(text);
    System.out.println("scheduler: " + text);
  }

  /**
   * Writes a swarm as a snapshot for {@code ./apiarist plan}, with one line for each node, service
   * or task.
   *
   * @return the path of the file
   */
  private static Path writeSnapshot(String name, EngineSnapshot swarm) {
    List<String> members = new ArrayList<>();
    members.add("\"takenAt\":" + Json.write(swarm.takenAt().toString()));
    members.add(writeList("nodes", swarm.nodes()));
    members.add(writeList("services", swarm.services()));
    members.add(writeList("tasks", swarm.tasks()));
    members.add("\"groups\":[]");
    try {
      Files.createDirectories(SNAPSHOTS);
      Path file = SNAPSHOTS.resolve(name + ".json");
      return Files.writeString(file, "{" + String.join(",\n", members) + "}\n").toAbsolutePath();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static String writeList(String name, List<@Nullable Object> elements) {
    return "\"%s\":[\n%s]"
        .formatted(name, String.join(",\n", elements.stream().map(Json::write).toList()));
  }

  private void countCase(boolean isFullyCompared) {
    if (!isFullyCompared) {
      partlyComparedCases++;
      return;
    }
    comparedCases++;
    if (comparedCases % REPORT_EVERY == 0) {
      System.out.printf(
          "scheduler: seed %d, %d of %d cases in %d s, %d more partly compared, %d differences%n",
          seed,
          comparedCases,
          cases,
          elapsed().toSeconds(),
          partlyComparedCases,
          differences.size());
    }
  }
}
