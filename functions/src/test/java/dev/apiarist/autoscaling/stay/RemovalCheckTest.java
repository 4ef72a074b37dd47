package dev.apiarist.autoscaling.stay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apiarist has launched the nodes called own, but not those called old. */
class RemovalCheckTest {
  private final TestCluster cluster = new TestCluster().nodes("old1", "old2");

  RemovalCheckTest() {
    NodeId manager =
        cluster.swarm.init(new InstanceId("i-00000000000000009"), "10.0.0.9", Map.of());
    cluster.swarm.changeNode(manager, NodeChange.availability(Node.Availability.DRAIN));
    own("own1", "i-00000000000000001");
    own("own2", "i-00000000000000002");
  }

  @ParameterizedTest
  @CsvSource({
    "global-search-cluster, search-a, search has a local volume on it",
    "global-search-cluster, search-c, search has a local volume on it",
    "stopped-database, n2, 'orders does not run now, and may have a local volume on it"
        + " (node.labels.holds == orders)'",
    "image-on-one-node, builder, blog was rejected by every other node that could run it",
    "bound-volume, w1, 'site mounts /mnt/shared/pages writable, and may keep files there'"
  })
  void aPlanKeepsANodeOfAnUntidySwarm(String file, String node, String why) throws IOException {
    ClusterSnapshot snapshot;
    try (InputStream in =
        getClass().getResourceAsStream("/dev/apiarist/autoscaling/untidy/" + file + ".json")) {
      snapshot = SnapshotReader.read(Objects.requireNonNull(in));
    }
    CapacityPlan plan = CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT);

    assertThat(plan.scaleDown()).noneMatch(it -> it.node().value().equals(node));
    assertThat(plan.rejections())
        .filteredOn(it -> it.node().filter(new NodeId(node)::equals).isPresent())
        .singleElement()
        .satisfies(it -> assertThat(it.why()).isEqualTo(why))
        .satisfies(it -> assertThat(it.action()).isNotEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "monitoring_prometheus, --no-should-decrement-desired-capacity --instance-id i-00000000000000001",
    "monitoring_grafana, --no-should-decrement-desired-capacity --instance-id i-00000000000000001",
    "shop_db, 'move the data to a block volume or a network volume. If it is a cache, add the label apiarist.disposable=true'"
  })
  void namesARemedyThatTheServiceHas(String service, String remedy) {
    cluster.service(service, ServiceDraft::localVolumes).running(service, "own1");

    assertThat(new RemovalCheck(cluster.snapshot()).blockers(node("own1")))
        .singleElement()
        .satisfies(it -> assertThat(it.remedy()).endsWith(remedy));
  }

  @Nested
  class APinnedService {
    @Test
    void keepsItsNodeAlsoWhileItsTaskIsPending() {
      cluster.service("licence", 0, 0, "node.hostname==host-old1").pending("licence", 1);

      assertThat(why("old1"))
          .containsExactly("licence can run only here (node.hostname==host-old1)");
      assertThat(why("old2")).isEmpty();
    }

    @Test
    void keepsNoNodeWhileAnotherOneHasItsLabel() {
      label("old1", "old2");
      cluster.service("db", 0, 0, "node.labels.db==true").running("db", "old1");
      assertThat(why("old1")).isEmpty();

      cluster.swarm.changeNode(id("old2"), NodeChange.availability(Node.Availability.DRAIN));
      assertThat(why("old1")).containsExactly("db can run only here (node.labels.db==true)");
    }

    @Test
    void keepsOnlyOneOfTwoLeavingNodes() {
      label("own1", "own2");
      cluster.service("db", 0, 0, "node.labels.db==true").running("db", "own1", "own2");
      for (String name : List.of("own1", "own2")) {
        Removal removal = Removal.begin(node(name), Removal.Cause.UPGRADE, cluster.clock.instant());
        cluster.swarm.changeNode(id(name), removal.change(Map.of()));
      }

      assertThat(why("own1")).isEmpty();
      assertThat(why("own2")).hasSize(1);
    }

    @Test
    void keepsNoNodeIfANewNodeOfAGroupCouldRunIt() {
      cluster.node("old3", it -> it.resources = TestCluster.machine(8, 32).resources());
      cluster.service("big", 6, 1).running("big", "old3").group("small", 0, 3);
      assertThat(why("old3")).containsExactly("big can run on no other node");

      cluster.size("large.8x32", 3, "m7g.2xlarge", 0);
      assertThat(why("old3")).isEmpty();
    }

    @Test
    void keepsNoNodeForALabelOfItsGroup() {
      cluster.service("web", 0, 0, "node.labels.apiarist.group==own1").running("web", "own1");

      assertThat(why("own1")).isEmpty();
    }

    @Test
    void doesNotHoldUpTheRepairOfADeadNode() {
      cluster.service("licence", 0, 0, "node.id==own1").running("licence", "own1");
      cluster.swarm.state(id("own1"), Node.State.DOWN);

      assertThat(why("own1")).isEmpty();
    }
  }

  @Nested
  class AGlobalService {
    @Test
    void keepsNodesOnlyIfAConstraintTiesItToThem() {
      global("agent", it -> it.writableBind("/var/lib/agent")).running("agent", "old1", "own1");
      global(
              "store",
              it -> it.localVolumes().constraints(List.of("node.labels.apiarist.group==own1")))
          .running("store", "own1");

      assertThat(why("old1")).isEmpty();
      assertThat(why("own1")).containsExactly("store has a local volume on it");
    }

    @Test
    void withAVolumeKeepsOnlyOldNodes() {
      global("store", ServiceDraft::localVolumes).running("store", "old1", "own1");

      assertThat(why("old1")).containsExactly("store has a local volume on it");
      assertThat(why("own1")).isEmpty();
    }

    @Test
    void keepsANodeThatWasLabelledForIt() {
      label("own1");
      global("proxy", it -> it.constraints(List.of("node.labels.db==true")))
          .running("proxy", "own1");

      assertThat(why("own1"))
          .containsExactly(
              "proxy runs on it, and would not run on a new node (node.labels.db==true)");
    }

    @Test
    void keepsAnOldNodeUntilTheClusterRunsIt() {
      label("old1");
      global("proxy", it -> it.constraints(List.of("node.labels.db==true")))
          .running("proxy", "old1");
      assertThat(why("old1")).hasSize(1);

      label("own1");
      assertThat(why("old1"))
          .containsExactly("proxy runs on it, but on none of the cluster's nodes");

      cluster.running("proxy", "own1");
      assertThat(why("old1")).isEmpty();
    }

    @Test
    void withoutConstraintsKeepsTheOldNodesThatRunItIfItHasOnlyFailedInTheCluster() {
      global("proxy", it -> it)
          .running("proxy", "old1")
          .task("proxy", "old2", Task.State.PREPARING, Task.State.RUNNING);
      assertThat(why("old1")).isEmpty();

      cluster
          .task("proxy", "own1", Task.State.REJECTED, Task.State.SHUTDOWN)
          .task("proxy", "own1", Task.State.PREPARING, Task.State.RUNNING);
      assertThat(why("old1"))
          .containsExactly("proxy runs on it, but on none of the cluster's nodes");
      assertThat(why("old2")).isEmpty();
    }

    @Test
    void withDataAlsoSaysThatItFailsInTheClusterButNotHowToStartItThere() {
      label("old1");
      global("proxy", it -> it.writableBind("/srv").constraints(List.of("node.labels.db==true")))
          .running("proxy", "old1");
      String data = "proxy mounts /srv writable, and may keep files there";
      assertThat(why("old1")).containsExactly(data);

      label("own1");
      cluster.task("proxy", "own1", Task.State.REJECTED, Task.State.SHUTDOWN);
      assertThat(why("old1"))
          .containsExactly(data, "proxy runs on it, but on none of the cluster's nodes");
    }

    @Test
    void getsTenMinutesToStartInTheCluster() {
      label("old1", "own1");
      global("proxy", it -> it.constraints(List.of("node.labels.db==true")))
          .running("proxy", "old1")
          .task("proxy", "own1", Task.State.PREPARING, Task.State.RUNNING);
      assertThat(why("old1")).isEmpty();
      assertThat(GlobalServices.starting(cluster.snapshot().swarm(), cluster.clock.instant()))
          .isPresent();

      cluster.clock.advance(Duration.ofMinutes(10));
      assertThat(why("old1")).hasSize(1);
      assertThat(GlobalServices.starting(cluster.snapshot().swarm(), cluster.clock.instant()))
          .isEmpty();
    }

    private TestCluster global(String name, UnaryOperator<ServiceDraft> change) {
      return cluster.service(name, it -> change.apply(it.mode(Service.Mode.GLOBAL)));
    }
  }

  @Nested
  class Data {
    @Test
    void inABindMountKeepsEveryNode() {
      cluster.service("files", it -> it.writableBind("/srv")).running("files", "old1", "own1");

      assertThat(why("old1"))
          .containsExactly("files mounts /srv writable, and may keep files there")
          .isEqualTo(why("own1"));
    }

    @Test
    void inABindMountIsOnlyPossibleAndHasAWayOut() {
      cluster
          .service("files", it -> it.writableBind("/srv"))
          .running("files", "old1")
          .task("files", "old2", Task.State.FAILED, Task.State.SHUTDOWN);
      RemovalCheck check = new RemovalCheck(cluster.snapshot());

      assertThat(check.blocker(cluster.swarm.node(id("old1"))).orElseThrow().remedy())
          .startsWith("add :ro");
      assertThat(check.blocker(cluster.swarm.node(id("old2"))).orElseThrow().describe())
          .startsWith("files ran on it, and may have left files in /srv: copy the data")
          .endsWith("./apiarist takeover CLUSTER host-old2 --force");
    }

    @Test
    void keepsTheOldNodeOnWhichAServiceRanButNotOneThatRejectedIt() {
      cluster
          .service("db", it -> it.localVolumes().replicas(1))
          .task("db", "old1", Task.State.FAILED, Task.State.SHUTDOWN)
          .task("db", "old2", Task.State.REJECTED, Task.State.SHUTDOWN)
          .running("db", "own1");

      assertThat(why("old1")).containsExactly("db ran on it, and has left a local volume");
      assertThat(why("old2")).isEmpty();
    }

    @Test
    void keepsTheOldNodeOnWhichSwarmHasRejectedARunningTask() {
      cluster.service("db", it -> it.localVolumes().replicas(1)).running("db", "own1");
      cluster.task(
          new Task(
              "evicted",
              1,
              cluster.revision("db"),
              Optional.of(id("old1")),
              Optional.of("container"),
              Task.State.REJECTED,
              Task.State.SHUTDOWN,
              "assigned node no longer meets constraints",
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));

      assertThat(why("old1")).containsExactly("db ran on it, and has left a local volume");
    }

    @Test
    void mayBeOnEveryNodeThatMeetsTheConstraintsOfItsService() {
      cluster
          .service("store", it -> it.mode(Service.Mode.GLOBAL).localVolumes())
          .service("files", it -> it.writableBind("/srv").constraints(List.of("node.id!=old2")))
          .service("web", 0, 0);
      RemovalCheck check = new RemovalCheck(cluster.snapshot());

      assertThat(check.servicesThatMayHaveData(node("old1"))).containsExactly("files", "store");
      assertThat(check.servicesThatMayHaveData(node("old2"))).containsExactly("store");
    }

    @Test
    void ofAScheduledJobKeepsAllOldNodesAlsoWhileItRunsElsewhere() {
      cluster
          .service(
              "dump",
              it ->
                  it.localVolumes()
                      .replicas(1)
                      .restarts(Service.RestartPolicy.NEVER)
                      .labels(Map.of("apiarist.cron", "@daily")))
          .running("dump", "own1");

      assertThat(why("old1"))
          .containsExactly("dump runs on a schedule, and may have a local volume on it");
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
        node.role==worker | own1      | give the job a block or anonymous volume. Then, if
        node.role==worker | own1 own2 | give the job a block or anonymous volume, or pin it
        node.id==own1     | own1 own2 | give the job a block or anonymous volume. Then, if
        node.id==own2     | own1 own2 | if the data of dump is not needed
        """)
    void ofAScheduledJobNeedsAPinByHandOnlyOnSeveralNodes(
        String constraint, String homes, String remedy) {
      cluster.service(
          "dump",
          it ->
              it.localVolumes()
                  .replicas(0)
                  .restarts(Service.RestartPolicy.NEVER)
                  .constraints(List.of(constraint))
                  .labels(Map.of("apiarist.cron", "@daily")));
      for (String home : homes.split(" ", -1)) {
        cluster.swarm.changeNode(id(home), NodeChange.labels(Map.of(LabelKeys.DATA, "dump:1")));
      }

      assertThat(new RemovalCheck(cluster.snapshot()).blockers(node("own1")))
          .anySatisfy(it -> assertThat(it.remedy()).startsWith(remedy));
    }

    @Test
    void ofAStoppedServiceKeepsAllOldNodesWhileItsPlaceIsUnknown() {
      cluster.service("db", it -> it.localVolumes().replicas(0));
      assertThat(why("old1"))
          .containsExactly("db does not run now, and may have a local volume on it");
      assertThat(why("own1")).isEmpty();

      cluster.swarm.changeNode(id("own1"), NodeChange.labels(Map.of(LabelKeys.DATA, "db:1")));
      assertThat(why("old1")).isEmpty();
      assertThat(why("own1")).containsExactly("db ran on it, and has left a local volume");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0", "2h, 0"})
    void ofAStoppedServiceIsProtectedOnTheNodeThatItSelects(String protect, int reasons) {
      cluster.service(
          "db",
          it ->
              it.replicas(0)
                  .labels(Map.of(LabelKeys.PROTECT, protect))
                  .constraints(List.of("node.id==own1")));

      assertThat(why("own1")).hasSize(reasons);
      assertThat(why("own2")).isEmpty();
    }
  }

  @Nested
  class ARejection {
    ARejection() {
      cluster.service("blog", 0.1, 0.1, "node.hostname!=host-old1", "node.hostname!=host-old2");
      cluster.running("blog", "own1").group("web", 0, 9, "own1");
      cluster.task("blog", "own2", Task.State.REJECTED, Task.State.SHUTDOWN);
    }

    @Test
    void keepsANodeOnlyInPlans() {
      assertThat(cluster.plan().scaleDown()).isEmpty();
      assertThat(why("own1")).isEmpty();
    }

    @Test
    void isOverWhenTheNodeHasRunTheService() {
      cluster.clock.advance(Duration.ofMinutes(1));
      cluster.task("blog", "own2", Task.State.SHUTDOWN, Task.State.SHUTDOWN);

      assertThat(cluster.plan().scaleDown()).hasSize(1);
    }
  }

  private void own(String name, String instance) {
    cluster.node(
        name,
        it -> {
          it.nodeLabels.put(LabelKeys.INSTANCE, instance);
          it.nodeLabels.put(LabelKeys.GROUP, name);
          it.nodeLabels.put(LabelKeys.MANAGED, LabelKeys.GROUP);
        });
  }

  private void label(String... nodes) {
    for (String node : nodes) {
      cluster.swarm.changeNode(id(node), NodeChange.labels(Map.of("db", "true")));
    }
  }

  private List<String> why(String node) {
    return new RemovalCheck(cluster.snapshot())
        .blockers(node(node)).stream().map(Blocker::why).toList();
  }

  private Node node(String name) {
    return cluster.swarm.node(id(name));
  }

  private static NodeId id(String name) {
    return new NodeId(name);
  }
}
