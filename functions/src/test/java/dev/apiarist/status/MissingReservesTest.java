package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.json.Json;
import dev.apiarist.settings.CapacitySettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A worker has 4 GiB. Unless a test changes its labels, its reserve is switched off. */
class MissingReservesTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final InstanceId old = cluster.workers(1).getFirst();

  @Test
  void namesAWorkerWithAnEarlierNodeScript() {
    cluster.swarm.useFirstNodeScript(old);

    assertThat(reported()).isEqualTo(List.of(Map.of("node", node(old).value())));
  }

  @Test
  void namesARebootedWorkerWhoseTasksWouldFit() {
    cluster.swarm.reserveMemory(node(old), 0);
    use(3500);

    assertThat(reported()).isEqualTo(List.of(Map.of("node", node(old).value())));
  }

  @Test
  void predictsAShortageBeforeAnyNodeHasAReserve() {
    cluster.swarm.reserveMemory(node(old), 0);
    use(3600);

    assertShortage(3600, 3566);
    assertThat(status().problems()).noneMatch(it -> it.what().contains("memory reserve"));
  }

  @Test
  void comparesWithANewNodeIfThereIsOne() {
    use(3500);
    cluster.swarm.reserveMemory(node(launch()), 700);

    assertShortage(3500, 3396);
  }

  @Test
  void leavesOutAWorkerWhoseReserveIsSwitchedOffEvenIfItIsOutOfDate() {
    cluster.asg.setTemplateVersion(cluster.web, "2");

    assertThat(reported()).isEmpty();
  }

  @Test
  void leavesOutAnOldWorkerIfNewNodesHaveNoReserve() {
    cluster.swarm.reserveMemory(node(old), 0);
    launch();

    assertThat(reported()).isEmpty();
  }

  private InstanceId launch() {
    cluster.asg.setTemplateVersion(cluster.web, "2");
    return cluster.workers(1).getFirst();
  }

  private NodeId node(InstanceId instance) {
    return cluster.swarm.nodesOf(instance).getFirst().id();
  }

  private void use(int mib) {
    cluster.swarm.createService("db", 1, Map.of(), List.of());
    cluster.swarm.settle();
    cluster.measureUsage(true);
    Resources use = Resources.ofMilliAndMib(100, mib);
    String id = cluster.swarm.tasks().getFirst().container().orElseThrow();
    var containers = Map.of(UsageReports.shortId(id), new UsageReports.Container(use, 0));
    for (int step = 0; step < 72; step++) {
      cluster.usageReports.put(
          old, new UsageReports.Report(cluster.clock.instant(), use, containers, Set.of()));
      cluster.step();
    }
  }

  private void assertShortage(long used, long usable) {
    Map<String, Object> worker =
        Map.of("node", node(old).value(), "usedMib", used, "usableMib", usable);
    assertThat(reported()).isEqualTo(List.of(worker));
  }

  private ClusterStatus status() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return ClusterStatus.read(cluster.cluster(), observer, List.of());
  }

  private List<?> reported() {
    return Json.listAt(
        new StatusReport("demo", "", List.of()).write(status(), cluster.clock.instant()),
        "withoutMemoryReserve");
  }
}
