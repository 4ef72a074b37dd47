package dev.apiarist.benchmarks.use;

import dev.apiarist.benchmarks.use.CpuRows.Goals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Prints the comparisons. The exit status is 1 if a goal is missed. */
public final class UseBenchmark {
  /** In tasks at their target. Noise matters most where a load just fits its replicas. */
  private static final List<Double> STEADY_LOADS = List.of(0.9, 0.94, 1.0, 1.9, 3.8, 8.5, 20.0);

  private UseBenchmark() {}

  public static void main(String[] arguments) {
    Loads loads;
    try {
      loads = loads(List.of(arguments));
    } catch (IllegalArgumentException wrong) {
      System.err.println("bench use: " + wrong.getMessage());
      System.exit(2);
      return;
    }
    List<Consumer<Report>> tables = new ArrayList<>();
    CpuRows byCpu = CpuRows.of(loads.services());
    Goals goals = arguments.length == 0 ? Goals.GENERATED : Goals.TRACES;
    tables.add(report -> byCpu.compareMethods(goals, report));
    tables.add(byCpu::compareServices);
    tables.add(report -> CpuRows.steady(STEADY_LOADS, 3, report));
    loads.queues().forEach(queue -> tables.add(report -> QueueRows.compare(queue, report)));
    loads
        .swarms()
        .forEach(
            (name, traces) -> tables.add(report -> new NodeRows(traces, report).compare(name)));
    int cpus = Runtime.getRuntime().availableProcessors();
    List<Report> reports = new ArrayList<>();
    tables.stream()
        .gather(Gatherers.mapConcurrent(cpus, UseBenchmark::fill))
        .forEach(
            report -> {
              System.out.print(report);
              reports.add(report);
            });
    System.exit(reports.stream().anyMatch(Report::hasMissed) ? 1 : 0);
  }

  static Loads loads(List<String> arguments) {
    if (arguments.isEmpty()) {
      return Loads.seeded();
    }
    if (arguments.size() != 2 || !arguments.getFirst().equals("--traces")) {
      throw new IllegalArgumentException("the only option is --traces FOLDER");
    }
    return Loads.read(Path.of(arguments.getLast()));
  }

  private static Report fill(Consumer<Report> table) {
    Report report = new Report();
    table.accept(report);
    return report;
  }
}
