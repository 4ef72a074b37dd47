package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.replicas.ReplicaRule;
import dev.apiarist.request.ScalingRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each task reserves 0.1 CPUs. The calm load needs two tasks, and a burst needs eight. */
class ReserveTest extends AutoscalerScenario {
  private static final double CALM = 0.13;
  private static final double BURST = 0.53;

  /** Returns the replicas when the window has forgotten the last burst. */
  private int afterBursts(int count) {
    for (int i = 0; i < count; i++) {
      load(CALM);
      minutes(5);
      load(BURST);
      minutes(4);
    }
    load(CALM);
    return minutes(20);
  }

  private ScalingRecord record() {
    return ScalingRecord.of(cluster.swarm.service(id), cluster.clients().memory());
  }

  private long learnt() {
    return record().reserve().rise().nanoCpus();
  }

  @Test
  void aServiceWithFrequentBurstsKeepsEnoughToBearTheNextOne() {
    service(2, "cpu=70%");

    assertThat(afterBursts(30)).isEqualTo(6);

    assertThat(reason())
        .matches(
            "its tasks use 0.13 CPUs.*; 4 of them are a reserve, because its use often rises by 0.39\\d? CPUs within 3 minutes");
    assertThat(record().needed()).isEqualTo(2);
    assertThat(request(-2)).contains("a reserve");
    assertThat(minutes(1)).isEqualTo(6);
  }

  @Test
  void aReserveThatIsSwitchedOffLeavesLikeOtherReplicas() {
    service(2, "cpu=70%");
    afterBursts(30);
    Map<String, String> labels = new HashMap<>(cluster.swarm.service(id).labels());
    labels.put("apiarist.reserve", "off");

    cluster.swarm.edit(id, it -> it.labels(labels));

    assertThat(minutes(1)).isEqualTo(6);
    assertThat(reason()).doesNotContain("reserve");
    assertThat(minutes(20)).isEqualTo(2);
  }

  @Test
  void replicasThatItNeededRecentlyAreNoReserve() {
    service(2, "cpu=70%");
    afterBursts(30);
    load(0.27);
    minutes(3);
    load(CALM);

    int replicas = minutes(5);

    assertThat(replicas - record().reserve().heldOf(replicas)).isEqualTo(4);
  }

  @Test
  void replicasThatAUserHasSetAreNoReserve() {
    service(2, "cpu=70%");
    afterBursts(30);

    scale(7);

    assertThat(minutes(5)).isEqualTo(7);
    assertThat(record().reserve().heldOf(7)).isZero();
  }

  @Test
  void itMakesWayAlsoWhileAReportIsMissing() {
    service(2, "cpu=70%");
    afterBursts(30);
    silent.put(
        running().getFirst().node().orElseThrow(),
        new Usage.Missing(cluster.clock.instant(), true));
    cluster.clients().memory().put(ScalingRecord.SCALING, id.value(), limitedToNothing(record()));

    assertThat(minutes(1)).isEqualTo(2);
  }

  private ScalingRecord limitedToNothing(ScalingRecord last) {
    var same = new ReplicaRule.Result(last.replicas(), last.needed(), "", Map.of(), last.window());
    return last.afterEarlyStep(
        last.version(), same, last.reserve().limitedTo(0, cluster.clock.instant()));
  }

  @Test
  void theReserveFadesWhileTheLoadIsCalm() {
    service(2, "cpu=70%");
    afterBursts(30);

    assertThat(minutes(12 * 60)).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"cpu=70%, reserve=, 1", "cpu=70%, reserve=off, 30"})
  void oneSpikeOrTheLabelLeavesNoReserve(String target, String label, int bursts) {
    service(2, target, label);

    assertThat(afterBursts(bursts)).isEqualTo(2);
    assertThat(reason()).doesNotContain("reserve");
  }

  @Test
  void aCalmServiceAboveItsReservationGetsNothingExtra() {
    service(2, "cpu=200%");
    load(0.39);

    assertThat(minutes(20)).isEqualTo(2);
  }

  @Test
  void theReserveAloneIsNoNeedBeyondTheMaximum() {
    service(2, "cpu=70%", "scaleMax=4");

    assertThat(afterBursts(30)).isEqualTo(4);

    assertThat(record().excess()).isEmpty();
  }

  @Test
  void itLearnsNothingFromTasksThatStart() {
    service(2, "cpu=70%");
    load(0.1);
    minutes(5);
    Set<String> old = running().stream().map(Task::id).collect(Collectors.toSet());
    cpus = task -> old.contains(task.id()) ? 0.05 : age(task) < 100 ? 1 : 0;

    scale(8);
    minutes(10);

    assertThat(learnt()).isZero();
  }

  @Test
  void itLearnsNothingFromARelease() {
    service(2, "cpu=70%");
    load(0.05);
    minutes(5);

    cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.IN_PROGRESS);
    load(CALM);
    minutes(1);
    cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.COMPLETED);
    minutes(10);

    assertThat(learnt()).isZero();
  }

  @Test
  void itLearnsNothingFromAReportThatReturns() {
    service(2, "cpu=70%");
    load(0.05);
    minutes(5);

    silent.put(
        running().getFirst().node().orElseThrow(),
        new Usage.Missing(cluster.clock.instant(), true));
    load(CALM);
    minutes(10);
    silent.clear();
    minutes(10);

    assertThat(learnt()).isZero();
  }

  @Test
  void itLearnsNothingFromTasksThatGetANodeAgain() {
    service(2, "cpu=70%", "scaleMin=2");
    resources(1500, Resources.NONE);
    cpus = _ -> 0.5;
    minutes(5);
    NodeId lost = running().getFirst().node().orElseThrow();

    cluster.swarm.kill(lost);
    minutes(5);
    assertThat(running()).hasSize(1);
    cluster.swarm.revive(lost);
    minutes(10);

    assertThat(running()).hasSize(2);
    assertThat(learnt()).isZero();
  }

  @Test
  void itComesBackAsAReserveAfterAnUpdateHasRefusedIt() {
    service(2, "cpu=70%");
    afterBursts(30);

    scale(2);
    cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.IN_PROGRESS);
    assertThat(minutes(1)).isEqualTo(2);
    assertThat(reason()).startsWith("it needs 2 and 4 as a reserve, but ");
    cluster.swarm.setUpdateStatus(id, Service.UpdateStatus.COMPLETED);

    assertThat(minutes(1)).isEqualTo(6);
    assertThat(record().reserve().heldOf(6)).isEqualTo(4);
  }

  @Test
  void anIdleWorkerStillGoesToZero() {
    service(2, "cpu=70%", "scaleMin=0", scheduleOfAnotherDay(1));
    afterBursts(30);

    cpus = _ -> 0.015;

    assertThat(minutes(20)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"reserve=on, true", "reserve=off, false", "scaleDownAfter=10m, false"})
  void onlyALongWaitWithTheReserveShortensTheWaitOfNodes(String label, boolean isShort) {
    service(4, "cpu=70%", label);
    load(CALM);

    while (minutes(1) == 4) {
      assertThat(freedPools()).isEmpty();
    }

    assertThat(freedPools()).hasSize(isShort ? 1 : 0);
    minutes(3);
    assertThat(freedPools()).isEmpty();
  }

  private List<String> freedPools() {
    return cluster.clients().memory().subjects(ClusterObserver.FREED);
  }
}
