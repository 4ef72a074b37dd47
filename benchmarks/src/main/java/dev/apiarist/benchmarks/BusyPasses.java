package dev.apiarist.benchmarks;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.simulation.CostMeter.Cost;
import dev.apiarist.simulation.LargeCluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Compares the controller's busy passes and {@code status} in a swarm and in one of ten times its
 * size. The exit status is 1 when a limit is exceeded.
 */
public final class BusyPasses {
  private static final int ROUNDS = 5;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private BusyPasses() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) {
    Map<String, Growth> rows = new LinkedHashMap<>();
    // The first rounds also warm the JVM up, so their times are not the best.
    for (int round = 0; round < ROUNDS; round++) {
      Map<String, Cost<?>> large = measure(5000);
      measure(500)
          .forEach(
              (row, small) ->
                  rows.merge(
                      row,
                      new Growth(small, Objects.requireNonNull(large.get(row))),
                      Growth::best));
    }
    System.out.println(Growth.HEADING);
    rows.forEach((row, growth) -> System.out.println(growth.line(row)));
    System.exit(rows.values().stream().allMatch(Growth::isLinear) ? 0 : 1);
  }

  static Map<String, Cost<?>> measure(int nodes) {
    Map<String, Cost<?>> passes = new LinkedHashMap<>();
    LargeCluster cluster = new LargeCluster(nodes, 0.2);
    passes.put("nodes are unneeded", cluster.passAfter(MINUTE));
    passes.put(
        "removals begin",
        first(
            cluster,
            Duration.ofMinutes(11),
            it -> it.swarm().nodes().stream().anyMatch(Removal::isLeaving)));
    passes.put(
        "their surges begin",
        first(
            cluster,
            Duration.ofSeconds(2),
            it -> it.swarm().services().stream().anyMatch(Service::hasSurge)));
    passes.put("their surges wait", cluster.passAfter(Duration.ofSeconds(2)));

    cluster = new LargeCluster(nodes, 0);
    cluster.passAfter(MINUTE);
    passes.put("nodes report their use", cluster.passAfter(MINUTE));
    passes.put("status, with use", StatusCosts.ofCluster(cluster));
    cluster.overloadEveryTenthNode();
    passes.put(
        "a relief begins", first(cluster, MINUTE, it -> Relief.isUnderWay(it.swarm().nodes())));

    cluster = new LargeCluster(nodes, 0.28);
    cluster.passAfter(MINUTE);
    cluster.killEveryTenthNode();
    passes.put("a tenth is Down", cluster.passAfter(MINUTE));
    passes.put("status, a tenth is Down", StatusCosts.ofCluster(cluster));
    passes.put(
        "repairs begin",
        first(cluster, Duration.ofMinutes(15), LargeCluster::hasTerminatedInstances));

    // That swarm has four times as many tasks on each node.
    passes.put("status, Docker context", StatusCosts.ofDockerContext(nodes * 2 / 5));
    return passes;
  }

  /** Returns the first pass that has an effect. */
  private static Cost<?> first(
      LargeCluster cluster, Duration interval, Predicate<LargeCluster> effect) {
    for (int count = 0; count < 10; count++) {
      Cost<?> pass = cluster.passAfter(interval);
      if (effect.test(cluster)) {
        return pass;
      }
    }
    throw new IllegalStateException("ten passes have not had the expected effect");
  }
}
