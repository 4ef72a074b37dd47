package dev.apiarist.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDataTest {
  private static final Mount VOLUME = new Mount(Mount.Kind.LOCAL_VOLUME, "ledger", "/data", false);
  private static final Duration ALMOST_A_DAY = Duration.ofHours(23);

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @BeforeEach
  void addWorkers() {
    cluster.workers(2);
  }

  private ServiceId deploy(String name, int replicas, UnaryOperator<ServiceDraft> change) {
    ServiceId id = cluster.swarm.createService(name, 0, Map.of(), List.of("node.role==worker"));
    cluster.swarm.edit(id, it -> change.apply(it.replicas(replicas)));
    pass(Duration.ZERO);
    return id;
  }

  private ServiceId database(int replicas) {
    return deploy("db", replicas, it -> it.mount(VOLUME));
  }

  private void pass(Duration after) {
    cluster.clock.advance(after);
    cluster.swarm.settle();
    cluster.run(Duration.ofMinutes(2));
  }

  private SwarmState swarm() {
    Instant now = cluster.clock.instant();
    return SwarmMemory.complete(
        cluster.swarm.state(), new ControllerMemory(cluster.leases, now), now);
  }

  private NodeData data() {
    return new NodeData(swarm(), cluster.clock.instant());
  }

  private List<NodeId> staying() {
    RemovalCheck check = new RemovalCheck(swarm(), cluster.clock.instant());
    return swarm().nodes().stream()
        .filter(
            node ->
                check.blockers(node).stream()
                    .anyMatch(it -> it.kind() == RemovalCheck.Blocker.Kind.DATA))
        .map(Node::id)
        .toList();
  }

  private List<NodeId> holding() {
    return swarm().nodes().stream().filter(data()::holdsData).map(Node::id).toList();
  }

  @Nested
  class ARemovedService {
    private NodeId home;

    @BeforeEach
    void remove() {
      ServiceId db = database(1);
      home = staying().getFirst();
      cluster.swarm.removeService(db);
      pass(Duration.ZERO);
    }

    @Test
    void keepsItsNodeForADayAndItsNoteForGood() {
      pass(ALMOST_A_DAY);
      assertThat(staying()).containsExactly(home);

      pass(Duration.ofHours(1));
      assertThat(staying()).isEmpty();
      assertThat(holding()).containsExactly(home);
    }

    @Test
    void isNamedWithItsVolumeAndTheWayOut() {
      RemovalCheck check = new RemovalCheck(swarm(), cluster.clock.instant());

      assertThat(check.blocker(cluster.swarm.node(home)).orElseThrow().describe())
          .startsWith("db has left the volume ledger on it, which keeps it until 20")
          .endsWith("docker node update --label-rm apiarist.data " + home);
    }

    @Test
    void freesItsNodeAtTheUsersWord() {
      cluster.swarm.changeNode(home, NodeChange.withoutLabel(LabelKeys.DATA));
      pass(Duration.ZERO);

      assertThat(holding()).isEmpty();
    }

    @Test
    void leavesItsVolumeToBeFoundByAServiceOfAnyName() {
      Service next = new ServiceDraft(new ServiceId("new"), "postgres").mount(VOLUME).service();

      assertThat(data().nodesOf(next)).extracting(Node::id).containsExactly(home);
    }

    @Test
    void thatComesBackStoppedKeepsItsNodeWithoutLimit() {
      database(0);
      pass(Duration.ofDays(3));

      assertThat(staying()).containsExactly(home);
    }
  }

  @Test
  void fewerReplicasKeepTheOtherNodeForADay() {
    cluster.swarm.scale(database(2), 1);
    pass(Duration.ZERO);
    pass(ALMOST_A_DAY);
    assertThat(staying()).hasSize(2);

    pass(Duration.ofHours(1));
    assertThat(staying()).hasSize(1);
    assertThat(holding()).hasSize(2);
  }

  @Test
  void aVolumeThatGetsOtherOptionsUnderItsNameStaysInUse() {
    ServiceId db = database(1);
    List<NodeId> home = staying();

    cluster.swarm.edit(
        db, it -> it.mount(new Mount(Mount.Kind.OTHER_VOLUME, "ledger", "/data", false)));
    pass(Duration.ZERO);
    pass(Duration.ofDays(3));

    assertThat(staying()).isEqualTo(home).hasSize(1);
  }

  @Test
  void aStoppedServiceWithABindMountKeepsTheWorkersThatAreOlderThanNotes() {
    Node old =
        swarm().nodes().stream()
            .filter(it -> it.role() == Node.Role.WORKER)
            .findFirst()
            .orElseThrow();
    cluster.swarm.useFirstNodeScript(old.instance().orElseThrow());

    deploy("db", 0, it -> it.writableBind("/srv/db"));

    assertThat(staying()).containsExactly(old.id());
  }

  @Test
  void aCacheFreesANodeThatHasANote() {
    ServiceId db = database(1);

    cluster.swarm.edit(db, it -> it.labels(Map.of(Disposable.LABEL, "true")));
    pass(Duration.ZERO);

    assertThat(holding()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "db, LOCAL_VOLUME, /data, false, '', 1",
    "db, FOLDER, /data, false, '', 1",
    "db, OTHER_VOLUME, /data, false, '', 0",
    "db, LOCAL_VOLUME, /data, true, '', 0",
    "db, LOCAL_VOLUME, /data, false, True, 0",
    "db, LOCAL_VOLUME, /data, false, false, 1",
    "db, LOCAL_VOLUME, /data, false, '/cache, /data/', 0",
    "db, LOCAL_VOLUME, /data, false, /cache, 1",
    "db, LOCAL_VOLUME, /data, false, data, 1",
    "ingress_router, LOCAL_VOLUME, /var/lib/haproxy, false, '', 0",
    "registry_mirror, LOCAL_VOLUME, /var/lib/registry, false, '', 0",
    "registry_registry, LOCAL_VOLUME, /var/lib/registry, false, '', 1"
  })
  void tellsDataFromOtherMounts(
      String name, Mount.Kind kind, String target, boolean isReadOnly, String label, int nodes) {
    Mount mount =
        new Mount(kind, kind == Mount.Kind.FOLDER ? "/srv/a,b" : "files", target, isReadOnly);

    deploy(name, 1, it -> it.mount(mount).labels(Map.of(Disposable.LABEL, label)));

    assertThat(staying()).hasSize(nodes).isEqualTo(holding());
  }

  @ParameterizedTest
  @CsvSource({
    "node.role==worker, true",
    "node.platform.os == linux, true",
    "node.id!=none, true",
    "node.role == manager, false",
    "node.role!=worker, false",
    "node.labels.apiarist.group!=web, false",
    "node.labels.apiarist.group == data, false",
    "engine.labels.apiarist.group==data, false",
    "node.labels.store==true, false",
    "node.hostname==one, false"
  })
  void aGlobalServiceIsAnAgentUnlessAConstraintTiesIt(String constraint, boolean isAgent) {
    ServiceDraft store = new ServiceDraft(new ServiceId("s"), "store").mode(Service.Mode.GLOBAL);

    assertThat(NodeData.isAgent(store.constraints(List.of(constraint)).service()))
        .isEqualTo(isAgent);
  }
}
