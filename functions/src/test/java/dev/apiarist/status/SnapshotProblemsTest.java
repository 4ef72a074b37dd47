package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.ClusterStatus.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test compares the problems of a cluster with those of its snapshot. */
class SnapshotProblemsTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(2);

  @BeforeEach
  void backUp() {
    cluster.backups.uploadUrl("", new Backup(cluster.clock.instant(), "subnet-1", "10.0.0.1"));
  }

  @Test
  void aHealthyCluster() {
    cluster.swarm.createService("shop", 2, Map.of(), List.of());
    cluster.swarm.settle();

    assertThat(commonProblems()).isEmpty();
  }

  @Test
  void aManagerAndAWorkerAreDown() {
    Node manager =
        cluster.swarm.nodes().stream()
            .filter(it -> it.isReachableManager() && !it.isLeader())
            .findFirst()
            .orElseThrow();
    cluster.swarm.kill(manager.id());
    cluster.swarm.kill(cluster.node(workers.getFirst()).id());

    assertThat(commonProblems())
        .map(Problem::subject)
        .contains("managers", manager.instance().orElseThrow().value(), workers.getFirst().value());
  }

  @Test
  void noNodeMeetsAConstraint() {
    cluster.swarm.createService("shop", 2, Map.of(), List.of("node.labels.disk == nvme"));
    cluster.swarm.settle();

    assertThat(commonProblems()).map(Problem::subject).contains("shop");
  }

  private List<Problem> commonProblems() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    ClusterSnapshot snapshot = observer.observeText(cluster.swarm).snapshot();
    List<Problem> live = ClusterStatus.read(cluster.cluster(), observer, List.of()).problems();
    ClusterStatus saved =
        ClusterStatus.of(snapshot, CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT));
    assertThat(saved.problems()).isEqualTo(live);
    return live;
  }
}
