package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorAlarmTest {
  private static final List<String> ROUTERS = List.of("aaaaaaaaaaaa", "bbbbbbbbbbbb");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final ServiceId shop = cluster.swarm.createService("shop", 1, labels("0.5%"), List.of());

  private static Map<String, String> labels(String share) {
    return Map.of("apiarist.port", "80", "apiarist.servicePath", "/", "apiarist.errorAlarm", share);
  }

  @BeforeEach
  void startTwoRouters() {
    cluster.launch(1);
    cluster.runUntilIdle();
    ServiceId router = cluster.swarm.createService("router", 2, Map.of(), List.of());
    cluster.swarm.settle();
    List<Task> tasks = cluster.swarm.tasksOf(router);
    cluster.swarm.identify(tasks.getFirst(), "first", ROUTERS.getFirst() + "0".repeat(52));
    cluster.swarm.identify(tasks.getLast(), "second", ROUTERS.getLast() + "0".repeat(52));
  }

  @Test
  void isRaisedOnceAtTheShareOfTheLabelAndEndsBelowIt() {
    serve(6, 2, 600, 2);
    assertThat(alarms()).isEmpty();

    serve(10, 2, 600, 3);
    assertThat(alarms())
        .extracting(Decision::reason)
        .containsExactly(
            "too many of its requests fail for apiarist.errorAlarm=0.5%: 20 a second,"
                + " 0.5% with status 5xx (30 of 6000 in 5 minutes)");

    serve(17, 2, 600, 0);
    assertThat(alarms())
        .extracting(Decision::outcome)
        .containsExactlyInAnyOrder(Outcome.FAILED, Outcome.DONE);
  }

  @ParameterizedTest(name = "{0} routers report {1} requests")
  @CsvSource({"0, 0", "1, 600", "2, 0"})
  void staysWhileARecoveryIsUnknown(int routers, int count) {
    serve(5, 2, 600, 600);
    serve(25, routers, count, 0);

    assertThat(alarms()).extracting(Decision::outcome).containsExactly(Outcome.FAILED);
  }

  @Test
  void endsWithItsLabel() {
    serve(5, 2, 600, 600);
    cluster.swarm.change(shop, it -> it.labels(labels("")));
    serve(17, 2, 600, 600);

    assertThat(alarms())
        .extracting(Decision::outcome)
        .containsExactlyInAnyOrder(Outcome.FAILED, Outcome.DONE);
  }

  private void serve(int minutes, int routers, int count, int errors) {
    for (int minute = 0; minute < minutes; minute++) {
      for (String router : ROUTERS.subList(0, routers)) {
        RouterResponses.store(
            new ResponseCounters(
                router, Map.of("shop", new Responses(60, count, errors)), Map.of()),
            cluster.clients().memory(),
            cluster.clock.instant());
      }
      cluster.nextMinute();
    }
  }

  private List<Decision> alarms() {
    return cluster.journal.decisions(DecisionKind.ALARM);
  }
}
