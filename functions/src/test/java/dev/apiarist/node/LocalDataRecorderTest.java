package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.CapacityTestCluster;
import dev.apiarist.data.DataNote;
import dev.apiarist.fake.TestCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalDataRecorderTest {
  private final CapacityTestCluster cluster = new CapacityTestCluster().launchGroup("web", 1, 1);

  @Test
  void keepsTheNoteOfAStoppedServiceThatStartsAgainWithFewerReplicas() {
    cluster.service("db", it -> it.replicas(0).localVolumes());
    ServiceId db = cluster.revision("db").service();
    note(db.value() + ":3");
    cluster.pass();

    cluster.swarm.scale(db, 1);

    assertThat(notes())
        .singleElement()
        .matches(it -> it.replicas() == 1 && it.unusedSince().isEmpty());
  }

  @Test
  void theRemedyNamesEveryServiceWhoseNoteItRemoves() {
    cluster
        .service("cache", it -> it.replicas(0).localVolumes())
        .service("db", it -> it.replicas(0).localVolumes());
    String notes =
        "%s:1,%s:1"
            .formatted(
                cluster.revision("cache").service().value(),
                cluster.revision("db").service().value());
    note(notes);

    RemovalCheck check = new RemovalCheck(cluster.swarm.state(), cluster.clock.instant());

    assertThat(check.blocker(cluster.nodesOf("web").getFirst()).orElseThrow().remedy())
        .startsWith("if the data of cache and db is not needed");
  }

  @ParameterizedTest(name = "completed jobs: {0}, notes: {1}")
  @CsvSource({"1, 1", "2, 0"})
  void labelsANodeOnlyWhenSwarmCannotStopATaskWithDataForIt(int jobs, int notes) {
    String node = cluster.firstNode("web");
    cluster
        .service("db", it -> it.replicas(1).localVolumes().template(TestCluster.reserving(1, 1)))
        .running("db", node)
        .service(
            "job",
            it -> it.mode(Service.Mode.REPLICATED_JOB).template(TestCluster.reserving(1, 1)));
    for (int i = 0; i < jobs; i++) {
      cluster.task("job", node, Task.State.COMPLETE, Task.State.COMPLETE);
    }

    cluster.pass();

    assertThat(notes()).hasSize(notes);

    cluster.swarm.scale(cluster.revision("db").service(), 0);
    cluster.swarm.settle();
    cluster.pass();

    assertThat(notes()).hasSize(1);
  }

  @ParameterizedTest(name = "deployed {0} seconds ago")
  @CsvSource({"10, true", "600, false"})
  void goesOnWhileANewServiceStartsWithoutItsNote(int age, boolean goesOn) {
    Instant deployed = cluster.clock.instant().minusSeconds(age);
    cluster.service("db", it -> it.replicas(1).localVolumes().deployedAt(deployed));
    cluster.task("db", cluster.firstNode("web"), Task.State.PREPARING, Task.State.RUNNING);

    cluster.pass();

    assertThat(notes()).isEmpty();
    assertThat(cluster.inProgress.containsKey("data of db")).isEqualTo(goesOn);
  }

  private List<DataNote> notes() {
    return DataNote.read(cluster.nodesOf("web").getFirst(), cluster.swarm.services());
  }

  private void note(String value) {
    cluster.swarm.changeNode(
        cluster.nodesOf("web").getFirst().id(), NodeChange.labels(Map.of(LabelKeys.DATA, value)));
  }
}
