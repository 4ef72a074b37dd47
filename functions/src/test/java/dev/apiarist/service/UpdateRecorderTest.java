package dev.apiarist.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.snapshot.SwarmReader;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows the controller a service in each state that Swarm gives it during a release. */
class UpdateRecorderTest {
  private static final ServiceId ID = new ServiceId("s1");
  private static final String BEGUN = "waiting: it is being updated from web:1 to web:2";
  private static final String UPDATED = "done: it is updated from web:1 to web:2";

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final Map<String, @Nullable Object> service =
      Json.object("ID", ID.value(), "Spec", spec("web:1"));

  @BeforeEach
  void deploy() {
    cluster.workers(1);
    pass();
  }

  @Test
  void recordsTheStartAndTheEndOfAnUpdateUnderItsStack() {
    update("web:2");
    pass();
    pass();
    reach("completed");
    pass();
    pass();

    assertThat(entries()).containsExactly(BEGUN, UPDATED);
    Decision last = cluster.journal.decisions(DecisionKind.UPDATE).getLast();
    assertThat(last.isAbout("shop")).isTrue();
    assertThat(last.inputs())
        .containsEntry("image", "web:2")
        .containsEntry("previousImage", "web:1");
  }

  @Test
  void waitsForSwarmToBeginAnUpdate() {
    cluster.swarm.settle();
    write(spec("web:2"));
    pass();
    start("updating");
    pass();

    assertThat(entries()).containsExactly(BEGUN);
  }

  @Test
  void findsAnUpdateWhoseTracesAnotherWriteHasRemoved() {
    update("web:2");
    write(spec("web:2"));
    pass();

    assertThat(entries()).containsExactly(UPDATED);
  }

  @Test
  void recordsOtherSettingsWithoutTheirValues() {
    write(spec("web:1"));
    template("ContainerSpec").put("Env", List.of("PASSWORD=hunter2"));
    pass();

    assertThat(entries()).containsExactly("done: it is updated with the same image web:1");
    assertThat(cluster.journal.decisions().toString()).doesNotContain("hunter2");
  }

  @Test
  void ignoresReplicasLabelsConstraintsAndFieldsOfANewerEngine() {
    write(spec("web:1"));
    Json.objectAt(service, "Spec", "Mode", "Replicated").put("Replicas", 3);
    Json.objectAt(service, "Spec", "Labels").put("team", "shop");
    template().put("Placement", Map.of("Constraints", List.of("node.role==worker")));
    pass();
    for (String spec : List.of("Spec", "PreviousSpec")) {
      Json.objectAt(service, spec, "TaskTemplate", "ContainerSpec").put("OomScoreAdj", 0);
    }
    pass();

    assertThat(entries()).isEmpty();
  }

  @Test
  void aWriteDuringAnUpdateIsNoSecondUpdate() {
    update("web:2");
    pass();
    release("web:2");

    assertThat(entries()).containsExactly(BEGUN, UPDATED);
  }

  @Test
  void aReturnToAnEarlierSpecificationIsARollbackAlsoAfterARestart() {
    release("web:2");
    update("web:2");
    template().put("ForceUpdate", 1);
    reach("completed");
    pass();
    release("web:3");
    release("web:1");
    release("web:2");

    assertThat(entries())
        .containsExactly(
            UPDATED,
            "done: it is restarted with the same image web:2",
            "done: it is updated from web:2 to web:3",
            "done: it is rolled back from web:3 to web:1",
            UPDATED);
  }

  @Test
  void findsAnUpdateAndDockersRollbackBetweenTwoPasses() {
    update("web:2");
    write(spec("web:1"));
    start("rollback_completed");
    pass();

    assertThat(entries()).containsExactly("done: it is rolled back from web:2 to web:1");
  }

  @Test
  void recordsSwarmsRollbackAsAFailure() {
    update("web:2");
    pass();
    rollBackAutomatically();
    pass();
    reach("rollback_completed");
    pass();

    assertThat(entries())
        .containsExactly(
            BEGUN,
            "failed: it is being rolled back by Swarm from web:2 to web:1, because new tasks failed or ended",
            "done: it is rolled back by Swarm from web:2 to web:1");
  }

  @Test
  void findsTheImageAndTheErrorOfAnUpdateThatFailedBetweenTwoPasses() {
    update("web:2");
    failTasks();
    cluster.swarm.tick();
    rollBackAutomatically();
    show();
    cluster.swarm.settle();
    reach("rollback_completed");
    pass();

    assertThat(entries())
        .containsExactly(
            "failed: it is rolled back by Swarm from web:2 to web:1, because new tasks failed or ended: exit (3)");
  }

  @Test
  void recordsAPauseOnce() {
    update("web:2");
    failTasks();
    reach("paused");
    pass();
    pass();

    assertThat(entries())
        .containsExactly(
            "failed: it has a paused update from web:1 to web:2, because new tasks failed or ended: exit (3)");
  }

  @Test
  void showsWhatDiffersBetweenTwoImagesWithOneTag() {
    release("a.example/web:1");
    release("a.example/web:1@sha256:" + "f".repeat(64));

    assertThat(entries())
        .containsExactly(
            "done: it is updated from web:1 to a.example/web:1",
            "done: it is updated from web:1 to web:1@fffffff");
  }

  @Test
  void repeatsNothingAfterALostTableAndFollowsARunningUpdate() {
    service.put("CreatedAt", now());
    release("web:2");
    cluster.leases.clear();
    pass();
    update("web:3");
    cluster.leases.clear();
    pass();
    reach("completed");
    pass();

    assertThat(entries()).containsExactly(UPDATED, "done: it is updated from web:2 to web:3");
  }

  @Test
  void recordsANewServiceButNoOneOffCommand() {
    service.putAll(Map.of("ID", "s2", "CreatedAt", now()));
    pass();
    service.put("ID", "s3");
    Json.objectAt(service, "Spec")
        .put("Labels", Map.of("apiarist.runUntil", "2099-01-01T00:00:00Z"));
    template().put("RestartPolicy", Map.of("Condition", "none"));
    pass();

    assertThat(entries()).containsExactly("done: it is created with the image web:1");
  }

  @Test
  void anIdlePassMakesNoCall() {
    release("web:2");
    ClusterState state = new ClusterState(cluster.cluster(), new HashMap<>(), true);
    assertThat(state.services()).hasSize(1);
    int calls = cluster.interruptions.count();

    new UpdateRecorder(cluster.cluster().journalWriter(DecisionKind.UPDATE), cluster.clock)
        .run(state, (_, step) -> step.run());

    assertThat(cluster.interruptions.count()).isEqualTo(calls);
  }

  @Test
  void theStatusShowsARollbackOfAStackBeforeTheNextPass() {
    release("web:2");
    assertThat(status()).doesNotContainKeys("updates", "lockedStacks");
    cluster.swarm.lockStack("shop", cluster.clock.instant().plusSeconds(90));
    cluster.swarm.lockStack("expired", cluster.clock.instant());
    update("web:1");
    show();

    assertThat(Json.textsAt(status(), "lockedStacks")).containsExactly("shop");
    assertThat(Json.objectAt(Json.listAt(status(), "updates").getFirst()))
        .containsEntry("what", "is being rolled back")
        .containsEntry("detail", "from web:2 to web:1 (0 of 1 up to date)");
  }

  private Map<String, @Nullable Object> status() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.clients(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return new StatusReport("test", "", List.of())
        .write(ClusterStatus.read(cluster.clients(), observer, List.of()), cluster.clock.instant());
  }

  private static Map<String, @Nullable Object> spec(String image) {
    return Json.parseObject(
        """
        {"Name": "shop_web", "Labels": {"com.docker.stack.namespace": "shop"},
         "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {"ContainerSpec": {"Image": "%s"}}}
        """
            .formatted(image));
  }

  private Map<String, @Nullable Object> template(String... path) {
    return Json.objectAt(Json.at(service, "Spec", "TaskTemplate"), path);
  }

  private void release(String image) {
    update(image);
    reach("completed");
    pass();
  }

  private void update(String image) {
    write(spec(image));
    start("updating");
  }

  /** As moby/swarmkit {@code manager/controlapi/service.go} does. */
  private void write(Map<String, @Nullable Object> spec) {
    cluster.clock.advance(Duration.ofSeconds(10));
    service.put("PreviousSpec", service.put("Spec", spec));
    service.put("UpdatedAt", now());
    service.remove("UpdateStatus");
  }

  private void rollBackAutomatically() {
    service.put("Spec", service.remove("PreviousSpec"));
    reach("rollback_started");
  }

  private void start(String state) {
    service.put("UpdateStatus", Json.object("State", state, "StartedAt", now()));
  }

  private void reach(String state) {
    Json.objectAt(service, "UpdateStatus").put("State", state);
  }

  private void failTasks() {
    show();
    cluster.swarm.orchestrate();
    cluster.swarm.fail(ID, "exit (3)");
  }

  private void show() {
    cluster.swarm.put(SwarmReader.readService(service));
  }

  private void pass() {
    show();
    cluster.pass();
  }

  private String now() {
    return cluster.clock.instant().toString();
  }

  private List<String> entries() {
    return cluster.journal.decisions(DecisionKind.UPDATE).stream()
        .map(it -> it.outcome().word() + ": " + it.reason())
        .toList();
  }
}
