package dev.apiarist.fake.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.RegistryLogin;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The scenarios that change no node, so that they can share a swarm at the same time. */
final class ServiceScenarios extends Script {
  ServiceScenarios(Stage stage) {
    super(stage);
  }

  // ---- Tasks that stop slowly

  public void aStoppingTaskWithoutRestartsKeepsItsSlotUntilAnUpdateIsForced() {
    ServiceId id = start(app().restartsOn("none").stopsIn(60), 1);
    stage.scale(id, 0);
    awaitTask(id, Script::isStopping);
    stage.scale(id, 1);
    rest();
    assertThat(swarm.tasksOf(id)).noneMatch(Task::isDesired);

    stage.scale(id, 0);
    swarm.forceUpdate(id);
    rest();
    assertThat(swarm.tasksOf(id)).noneMatch(Task::isDesired);
    stage.scale(id, 1);

    awaitTask(id, Task::isDesired);
    assertThat(swarm.tasksOf(id)).anyMatch(Script::isStopping);
  }

  public void theWriteAfterAScaleDownDeletesAStoppingTaskAndFreesItsRoom() {
    long mostOfANode = node("a").resources().memoryBytes() / 3 * 2;
    App worker = app().on("a").reserves(mostOfANode).stopsIn(12);
    ServiceId id = start(worker, 1);
    ServiceId next = stage.deploy(app().on("a").reserves(mostOfANode));
    stage.deploy(worker.replicas(0));
    Task stopping = awaitTask(id, Script::isStopping);
    rest();
    assertThat(listed(id)).containsExactly(stopping.id());
    assertThat(tasks(next, Task::hasNoSuitableNode)).hasSize(1);

    stage.deploy(worker.relabelled());

    eventually(() -> assertThat(listed(id)).isEmpty());
    eventually(() -> assertThat(tasks(next, Task::holdsResources)).hasSize(1));
    assertThat(stage.containers(id)).containsExactly(stopping.id());
    eventually(() -> assertThat(stage.containers(id)).isEmpty());
  }

  public void theStateHasStoppingTasksWithATimeAfterTheRequestToStop() {
    App updated = app().stopsIn(8);
    App scaled = app().stopsIn(8);
    List<ServiceId> both = List.of(start(updated, 1), start(scaled, 1));
    Instant requested = stage.now();

    stage.deploy(updated.released());
    stage.deploy(scaled.replicas(0));

    eventually(
        () ->
            assertThat(swarm.state().tasks())
                .filteredOn(task -> both.contains(task.service()) && isStopping(task))
                .allSatisfy(
                    task -> assertThat(task.updatedAt().orElseThrow()).isAfterOrEqualTo(requested))
                .extracting(Task::desiredState)
                .containsExactlyInAnyOrder(Task.State.SHUTDOWN, Task.State.REMOVE));
  }

  public void theStartOfAnUpdateIsAWriteThatDeletesAStoppingTask() {
    App worker = app().replicas(2).stopsIn(8);
    ServiceId id = start(worker, 2);
    List<String> both = running(id);

    stage.deploy(worker.replicas(1).released());

    eventually(() -> assertThat(listed(id)).filteredOn(both::contains).hasSize(1));
    assertThat(stage.containers(id)).containsExactlyInAnyOrderElementsOf(both);
  }

  public void aScaleDownLeavesTheEarlierTasksOfASlotUntilTheNextWrite() {
    App app = app();
    ServiceId id = start(app, 1);
    List<String> first = running(id);
    stage.deploy(app.released());
    awaitTask(id, task -> task.isRunning() && !first.contains(task.id()));
    awaitUpdate(id, Service.UpdateStatus.COMPLETED);

    stage.deploy(app.replicas(0));
    eventually(() -> assertThat(listed(id)).isEqualTo(first));
    stage.deploy(app.relabelled());

    eventually(() -> assertThat(listed(id)).isEmpty());
  }

  // ---- Restarts

  public void onFailureRestartsNoTaskThatSucceedsAndItsSlotKeepsItsPlace() {
    App job = app().restartsOn("on-failure").exits(0, 0);
    ServiceId id = stage.deploy(job);
    ServiceId failing = stage.deploy(app().restartsOn("on-failure").exits(0, 1));
    awaitTask(id, task -> task.state() == Task.State.COMPLETE && !task.isActive());
    eventually(() -> assertThat(listed(failing)).hasSizeGreaterThan(1));
    stage.scale(failing, 0);

    stage.deploy(job.replicas(2));

    awaitTask(id, task -> task.slot() == 2 && task.hasEnded());
    rest();
    assertThat(swarm.tasksOf(id)).extracting(Task::slot).containsExactlyInAnyOrder(1L, 2L);
  }

  public void noneRestartsNoTaskUntilARelease() {
    App app = app().restartsOn("none").broken();
    ServiceId id = stage.deploy(app);
    Task failed = awaitTask(id, task -> task.hasFailed() && !task.isActive());
    stage.deploy(app.relabelled());
    rest();
    assertThat(listed(id)).containsExactly(failed.id());

    stage.deploy(app.worksOnlyOn(""));

    awaitRunning(id, 1);
  }

  public void aSlotKeepsFiveTasksOrOneMoreThanItsAttempts() {
    ServiceId usual = stage.deploy(app().broken());
    ServiceId limited = stage.deploy(app().broken().attempts(6, 0));
    Set<String> seen = new HashSet<>();

    eventually(
        () -> {
          seen.addAll(listed(usual));
          assertThat(seen).hasSizeGreaterThan(7);
          assertThat(listed(usual)).hasSize(5);
          assertThat(swarm.tasksOf(limited)).hasSize(7).noneMatch(Task::isActive);
        });
  }

  // ---- Placement

  public void aTaskNeedsANodeOfItsPlatform() {
    String platforms = "TaskTemplate.Placement.Platforms";
    ServiceId windows = stage.deploy(app().set(platforms, List.of(Map.of("OS", "windows"))));
    ServiceId linux = stage.deploy(app().set(platforms, List.of(Map.of("OS", "linux"))));

    awaitTask(windows, Task::hasNoSuitableNode);
    awaitTask(linux, Task::holdsResources);
  }

  public void aTaskNeedsFreeGenericResources() {
    Object gpu = Map.of("DiscreteResourceSpec", Map.of("Kind", "GPU", "Value", 1));
    ServiceId id =
        stage.deploy(
            app()
                .replicas(3)
                .set("TaskTemplate.Resources.Reservations.GenericResources", List.of(gpu)));

    awaitTask(id, Task::hasNoSuitableNode);
    assertThat(tasks(id, isOn("a"))).hasSize(2);
  }

  public void aPreferenceSpreadsOverZonesBeforeNodes() {
    Object zones = Map.of("Spread", Map.of("SpreadDescriptor", "engine.labels.zone"));
    ServiceId id =
        stage.deploy(app().replicas(6).set("TaskTemplate.Placement.Preferences", List.of(zones)));

    eventually(() -> assertThat(tasks(id, Task::holdsResources)).hasSize(6));
    assertThat(tasks(id, isOn("a"))).hasSize(3);
  }

  // ---- Updates

  public void aParallelUpdateStopsSeveralTasksBeforeItPauses() {
    App app = app().replicas(3).updates(2, 1);
    ServiceId id = start(app, 3);

    stage.deploy(app.broken());

    awaitUpdate(id, Service.UpdateStatus.PAUSED);
    rest();
    assertThat(running(id)).hasSize(1);
  }

  public void anUpdatePausesOnlyAboveItsRatioOfFailures() {
    App app = app().replicas(3).updates(1, 1).set("UpdateConfig.MaxFailureRatio", 0.5);
    ServiceId id = start(app, 3);

    stage.deploy(app.broken());

    awaitUpdate(id, Service.UpdateStatus.PAUSED);
    rest();
    assertThat(running(id)).hasSize(1);
  }

  public void anUpdateThatContinuesAfterFailuresStopsAllTasks() {
    App app = app().replicas(2).set("UpdateConfig.FailureAction", "continue");
    ServiceId id = start(app, 2);

    stage.deploy(app.broken());

    awaitRunning(id, 0);
    awaitUpdate(id, Service.UpdateStatus.COMPLETED);
  }

  public void anUpdateThatStartsFirstAndContinuesLeavesNoOldTask() {
    App app = app().startsFirst().set("UpdateConfig.FailureAction", "continue");
    ServiceId id = start(app, 1);

    stage.deploy(app.broken());

    awaitRunning(id, 0);
  }

  public void aFailedUpdateIsRolledBackIfItAsksForThat() {
    App app = app().replicas(2).updates(1, 1).set("UpdateConfig.FailureAction", "rollback");
    ServiceId id = start(app, 2);
    List<String> before = running(id);

    stage.deploy(app.broken());

    awaitTask(id, task -> task.isRunning() && !before.contains(task.id()));
    assertThat(running(id)).hasSize(2).containsAnyElementsOf(before);
  }

  public void aRollbackHasItsOwnPaceAndStopsFirst() {
    App app = app().replicas(3).updates(0, 0).startsFirst().rollsBack(2, 60).stopsIn(3);
    ServiceId id = start(app, 3);
    List<String> first = running(id);
    stage.deploy(app.released());
    eventually(() -> assertThat(running(id)).hasSize(3).doesNotContainAnyElementsOf(first));
    List<String> second = running(id);

    stage.rollBack(id);

    awaitRunning(id, 1);
    awaitRunning(id, 3);
    rest();
    assertThat(running(id)).filteredOn(second::contains).hasSize(1);
  }

  public void newConstraintsReplaceOnlyTheTasksThatBreakThemUntilTheNextRelease() {
    App app = app().replicas(3).updates(0, 0);
    ServiceId id = start(app, 3);
    List<String> west = ids(id, isOn("a").negate());

    stage.deploy(app.constraint("engine.labels.zone==west"));
    eventually(() -> assertThat(ids(id, isOn("a").negate().and(Task::isRunning))).hasSize(3));
    assertThat(running(id)).containsAll(west);
    swarm.forceUpdate(id);

    eventually(() -> assertThat(running(id)).hasSize(3).doesNotContainAnyElementsOf(west));
  }

  public void writingTheEarlierSpecificationKeepsItsRemainingTasks() {
    App app = app().replicas(2).updates(1, 1);
    ServiceId id = start(app, 2);
    List<String> before = running(id);
    stage.deploy(app.broken());
    awaitUpdate(id, Service.UpdateStatus.PAUSED);

    stage.deploy(app.worksOnlyOn(""));

    awaitRunning(id, 2);
    awaitUpdate(id, Service.UpdateStatus.COMPLETED);
    assertThat(running(id)).filteredOn(before::contains).hasSize(1);
  }

  public void anotherPortReplacesTheTasks() {
    App app = app().on("none").publishes(8001);
    ServiceId id = stage.deploy(app);
    Task first = awaitTask(id, Task::hasNoSuitableNode);

    stage.deploy(app.publishes(8002));

    awaitTask(id, task -> task.isActive() && !task.id().equals(first.id()));
  }

  public void aTakenPortAndAnotherModeAreRefused() {
    App app = app().replicas(0).publishes(8003);
    stage.deploy(app);

    assertThatThrownBy(() -> stage.deploy(app().publishes(8003)))
        .hasMessageContaining("is already in use");
    assertThatThrownBy(() -> stage.deploy(app.global()))
        .hasMessageContaining("mode change is not allowed");
  }

  // ---- Job modes

  public void eachWriteInAJobModeStopsItsRunAndBeginsAnother() {
    App job = app().job("ReplicatedJob");
    ServiceId id = stage.deploy(job);
    Task first = awaitTask(id, task -> task.state() == Task.State.RUNNING);

    stage.deploy(job.relabelled());

    eventually(() -> assertThat(stage.containers(id)).hasSize(1).doesNotContain(first.id()));
  }

  public void theGlobalJobModeRunsOnceOnEachNode() {
    ServiceId id = stage.deploy(app().job("GlobalJob").exits(0, 0));

    eventually(() -> assertThat(tasks(id, Task::isComplete)).hasSize(3));
    rest();
    assertThat(swarm.tasksOf(id)).extracting(Task::node).hasSize(3).doesNotHaveDuplicates();
  }

  // ---- Writes that change nothing

  public void writingAServiceAgainRestartsNothing() {
    ServiceId id = start(app().replicas(2), 2);
    List<String> before = running(id);
    Service seen = service(id);

    swarm.removeSurplusTasks(seen);

    rest();
    assertThat(service(id).version()).isGreaterThan(seen.version());
    assertThat(listed(id)).isEqualTo(before).isEqualTo(running(id));
  }

  public void writingAServiceAgainResumesItsPausedUpdate() {
    App app = app().replicas(2).updates(1, 1);
    ServiceId id = start(app, 2);
    stage.deploy(app.broken());
    awaitUpdate(id, Service.UpdateStatus.PAUSED);
    // Swarm ignores the same specification while the paused update still finishes its slot.
    awaitTask(id, task -> task.state() == Task.State.SHUTDOWN);
    rest();
    rest();
    assertThat(running(id)).hasSize(1);

    swarm.removeSurplusTasks(service(id));

    awaitRunning(id, 0);
  }

  public void scalingToTheCountOfASurgeEndsItButANewLoginDoesNot() {
    ServiceId id = stage.deploy(app().replicas(2).on("none"));
    assertThat(swarm.beginSurge(service(id), 1, stage.now().plusSeconds(300))).isTrue();
    assertThat(
            swarm.renewRegistryLogin(
                service(id), new RegistryLogin("localhost:1", "user", "secret")))
        .isTrue();
    assertThat(service(id).surge()).isPresent();
    assertThat(service(id).replicas()).hasValue(2);

    stage.scale(id, 3);

    assertThat(service(id).surge()).isEmpty();
    assertThat(service(id).replicas()).hasValue(3);
  }
}
