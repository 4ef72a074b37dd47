package dev.apiarist.benchmarks;

import dev.apiarist.autoscaling.CapacityPlan;
import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cluster.ClusterSnapshot;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the plan for a swarm with pending tasks, and its two largest steps. It simulates ten
 * orders. The benchmarks have the names of {@link PlanTimings.Step}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class WholePlan {
  private static final SimulationRuns ORDERS = new SimulationRuns(10, 1);

  @Param({"100", "300", "1000", "3000", "5000"})
  public int nodes;

  private byte[] file = {};
  private ClusterSnapshot snapshot = read(LargeSwarm.snapshot(1));

  /** Creates only the snapshot that is measured, because another would take part of the heap. */
  @Setup
  public void setUp(BenchmarkParams run) {
    createSnapshot(run.getBenchmark().endsWith(".sizes") ? NodeSize.ANY : List.of());
  }

  void createSnapshot(List<NodeSize> sizes) {
    file = LargeSwarm.snapshot(nodes, sizes);
    snapshot = read(file);
  }

  private static ClusterSnapshot read(byte[] file) {
    return SnapshotReader.read(new ByteArrayInputStream(file));
  }

  @Benchmark
  public ClusterSnapshot read() {
    return read(file);
  }

  @Benchmark
  public SimulationResult pass() {
    return Scenario.of(snapshot.swarm(), snapshot.takenAt()).run(ORDERS);
  }

  @Benchmark
  public CapacityPlan plan() {
    return CapacityPlanner.plan(snapshot, ORDERS);
  }

  @Benchmark
  public CapacityPlan sizes() {
    return plan();
  }
}
