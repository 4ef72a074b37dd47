package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.json.Json;
import dev.apiarist.monitoring.PrometheusFiles;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.routing.ActivityReport;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the status, the alarms and the plan make of a service that sleeps behind two routers. */
class SleepHealthTest {
  private static final List<String> ROUTERS = List.of("aaaaaaaaaaaa", "bbbbbbbbbbbb");
  private static final String IDLE = "0/-1";
  private static final String WAITING = "0/0";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final ClusterObserver observer =
      new ClusterObserver(cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
  private final ServiceId wiki =
      cluster.swarm.createService(
          "our_wiki",
          2,
          Map.of(
              "apiarist.port", "80",
              "apiarist.servicePath", "/",
              "apiarist.sleepAfter", "2m",
              "apiarist.errorAlarm", "1%",
              "apiarist.alertName", "replicas",
              "apiarist.alertIf", "@replicas_less_than"),
          List.of());

  /** The routers' counters of the waiting backend, in the second of two samples. */
  private String waited = "0/0";

  @BeforeEach
  void fallAsleep() {
    cluster.workers(2);
    ServiceId router = cluster.swarm.createService("router", 2, Map.of(), List.of());
    cluster.swarm.settle();
    List<Task> tasks = cluster.swarm.tasksOf(router);
    cluster.swarm.identify(tasks.getFirst(), "first", ROUTERS.getFirst() + "0".repeat(52));
    cluster.swarm.identify(tasks.getLast(), "second", ROUTERS.getLast() + "0".repeat(52));
    pass(6, IDLE);
    assertThat(Sleep.of(service())).isPresent();
  }

  @Test
  void sleepIsShownAndIsNoProblem() {
    pass(15, IDLE);

    assertThat(shown()).containsEntry("asleep", true).containsEntry("incomplete", false);
    assertNoProblem();
    assertThat(observer.plan(cluster.swarm, 1)).doesNotContain("our_wiki");
    assertThat(rules()).isEmpty();
  }

  @Test
  void aWakeIsNoProblemEvenIfRequestsHaveWaitedInVain() {
    waited = "50/50";
    for (int minute = 0; minute < 7; minute++) {
      pass(1, WAITING);
      assertNoProblem();
    }

    assertThat(shown()).doesNotContainKey("asleep").containsEntry("desired", 2);
    assertThat(Json.write(rules())).contains("< 2", "\"for\":\"6m\"");
  }

  @Test
  void theStatusSaysWhyItStaysAwake() {
    for (int minute = 0; minute < 15; minute++) {
      report(ROUTERS.getFirst(), IDLE);
      cluster.nextMinute();
    }

    assertThat(shown()).doesNotContainKey("asleep");
    assertThat(status().problems())
        .anyMatch(it -> it.subject().equals("our_wiki") && it.what().contains("stays awake"));
  }

  @Test
  void theStatusSaysWhyAnIdleServiceDoesNotFallAsleep() {
    pass(1, WAITING);
    PauseParameter.write(cluster.parameters, new Pause("alice", Optional.empty()));
    pass(6, IDLE);

    assertThat(status().serviceNotes().get("staysAwake"))
        .singleElement()
        .asString()
        .containsSubsequence("our_wiki: ", "paused", "alice");
  }

  private void assertNoProblem() {
    assertThat(status().problems()).noneMatch(it -> it.toString().contains("our_wiki"));
    assertThat(cluster.journal.decisions(DecisionKind.ALARM)).isEmpty();
  }

  private void pass(int minutes, String activity) {
    for (int minute = 0; minute < minutes; minute++) {
      ROUTERS.forEach(it -> report(it, activity));
      cluster.run(Duration.ofSeconds(30));
      ROUTERS.forEach(it -> report(it, activity));
      cluster.run(Duration.ofSeconds(30));
      cluster.swarm.settle();
    }
  }

  private void report(String router, String activity) {
    Instant now = cluster.clock.instant();
    String routes = RouterConfiguration.haproxy(List.of(service()), (_, _) -> {});
    String samples =
        "%s 0 our_wiki=0/0/%2$d,our_wiki.waiting=0/0/0, 60 our_wiki=0/0/%2$d,our_wiki.waiting=%3$s/0,"
            .formatted(router, service().replicas().orElseThrow(), waited);
    RouterResponses.store(
        ResponseCounters.read(samples, routes).orElseThrow(), cluster.clients().memory(), now);
    ActivityReport report =
        ActivityReport.read(router + " 9999 our_wiki.waiting=" + activity + ",", routes, now)
            .orElseThrow();
    LoadWakes wakes = new LoadWakes(cluster.clients().leases(), cluster.clock, () -> {});
    RouterActivity.store(report, cluster.clients().memory(), wakes, now);
  }

  private Service service() {
    return cluster.swarm.service(wiki);
  }

  private Map<String, ?> rules() {
    return PrometheusFiles.of(
        ServiceDefaults.STANDARD::labelsOf,
        List.of(service()),
        TasksDomains.in(SwarmState.EMPTY, BundledClient.PROMETHEUS),
        (_, _) -> {});
  }

  private ClusterStatus status() {
    return ClusterStatus.read(cluster.cluster(), observer, List.of());
  }

  private Map<String, @Nullable Object> shown() {
    Object report = new StatusReport("", "", List.of()).write(status(), cluster.clock.instant());
    return Json.listAt(report, "services").stream()
        .map(it -> Json.objectAt(it))
        .filter(it -> "our_wiki".equals(it.get("service")))
        .findFirst()
        .orElseThrow();
  }
}
