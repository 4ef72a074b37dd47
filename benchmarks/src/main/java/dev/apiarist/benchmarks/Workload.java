package dev.apiarist.benchmarks;

import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.fake.ServiceDraft;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Services whose replicas change over a day. Two more run on every node. */
record Workload(String name, List<Job> jobs) {
  private static final List<Job> AGENTS =
      List.of(
          new Job("logs", 0.05, 0.0625, 0, 0, Hours.ALL),
          new Job("metrics", 0.05, 0.125, 0, 0, Hours.ALL));

  static final List<Workload> ALL =
      List.of(
          new Workload("web", small(40)),
          new Workload(
              "memory",
              List.of(
                  new Job("search", 1, 12, 0, 3, Hours.ALL),
                  new Job("queue", 1, 6, 0, 3, Hours.ALL),
                  new Job("cache", 0.5, 4, 0, 3, Hours.ALL),
                  new Job("orders", 0.5, 3, 0, 6, Hours.OFFICE),
                  new Job("reports", 1, 7, 0, 2, Hours.OFFICE))),
          new Workload(
              "mixed",
              small(20),
              new Job("search", 1, 8, 0, 3, Hours.ALL),
              new Job("api", 1, 2, 0, 8, Hours.OFFICE),
              new Job("orders", 0.5, 3, 0, 4, Hours.OFFICE),
              new Job("render", 2, 2, 0, 4, Hours.OFFICE)),
          new Workload(
              "gpu",
              small(12),
              new Job("infer", 2, 10, 1, 4, Hours.OFFICE),
              new Job("embed", 3, 12, 1, 2, Hours.ALL)),
          new Workload(
              "batch",
              small(10),
              new Job("import", 1, 2, 0, 40, Hours.NIGHT),
              new Job("train", 3.5, 12, 0, 8, Hours.NIGHT)));

  Workload {
    jobs = Stream.of(AGENTS, jobs).flatMap(List::stream).toList();
  }

  private Workload(String name, List<Job> small, Job... others) {
    this(name, Stream.concat(small.stream(), Stream.of(others)).toList());
  }

  /** Web services of 2 to 6 replicas. */
  private static List<Job> small(int count) {
    double[] cpus = {0.1, 0.25, 0.1, 0.5};
    double[] gib = {0.125, 0.25, 0.5, 0.5, 1};
    return IntStream.range(0, count)
        .mapToObj(i -> new Job("web" + i, cpus[i % 4], gib[i % 5], 0, 2 + i % 5, Hours.OFFICE))
        .toList();
  }

  /** Returns the processors, GiB and GPUs that all replicas reserve. */
  double[] reserved(double hour) {
    return reserved(it -> it.replicas(hour));
  }

  /** Whether nodes of a size can run all tasks that need no GPU. */
  boolean fitsOn(NodeSize size) {
    double[] agents = reservedOnEachNode();
    return jobs.stream()
        .filter(it -> it.gpus() == 0)
        .allMatch(
            it ->
                it.cpus() + agents[0] <= size.room()[0] && it.gib() + agents[1] <= size.room()[1]);
  }

  double[] reservedOnEachNode() {
    return reserved(it -> it.isAgent() ? 1 : 0);
  }

  private double[] reserved(ToIntFunction<Job> tasks) {
    return IntStream.range(0, 3)
        .mapToDouble(
            i -> jobs.stream().mapToDouble(it -> it.reserved()[i] * tasks.applyAsInt(it)).sum())
        .toArray();
  }

  static Resources resources(double... amounts) {
    return new Resources(
        Math.round(amounts[0] * 1e9),
        Math.round(amounts[1] * (1L << 30)),
        amounts[2] == 0
            ? List.of()
            : List.of(new Resources.Generic("NVIDIA-GPU", (long) amounts[2], false)));
  }

  enum Hours {
    ALL,
    /** All replicas at 13:00, and 40 % of them at 1:00. */
    OFFICE,
    /** Runs from 1:00 to 3:30. */
    NIGHT
  }

  /**
   * A service.
   *
   * @param most its replicas at the busiest hour; 0 for one task on every node
   */
  record Job(String name, double cpus, double gib, int gpus, int most, Hours hours) {
    boolean isAgent() {
      return most == 0;
    }

    int replicas(double hour) {
      return switch (hours) {
        case ALL -> most;
        case OFFICE ->
            (int) Math.ceil(most * (0.7 - 0.3 * Math.cos((hour - 1) / 12 * Math.PI)) - 1e-9);
        case NIGHT -> hour >= 1 && hour < 3.5 ? most : 0;
      };
    }

    double[] reserved() {
      return new double[] {cpus, gib, gpus};
    }

    ServiceDraft describe(ServiceDraft service) {
      return service
          .mode(isAgent() ? Service.Mode.GLOBAL : Service.Mode.REPLICATED)
          .template(TaskTemplate.PLAIN.withReservation(resources(reserved())))
          .constraints(gpus > 0 ? List.of("node.labels.gpu==true") : List.of());
    }
  }
}
