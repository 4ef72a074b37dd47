package dev.apiarist.fake.scenario;

import static dev.apiarist.cluster.Node.Availability.ACTIVE;
import static dev.apiarist.cluster.Node.Availability.DRAIN;
import static dev.apiarist.cluster.Node.Availability.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.port.RegistryLogin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The scenarios that change nodes, and need the swarm for themselves. */
final class NodeScenarios extends Script {
  private static final int JOB_DELAY = 7;

  NodeScenarios(Stage stage) {
    super(stage);
  }

  // ---- Writes to nodes

  public void aWriteThatLeavesANodeActiveStopsTheOldTasksOfUnfinishedReleases() {
    App proxy = app().global().updates(1, 1);
    App shop = app().replicas(3).startsFirst();
    ServiceId shopId = stage.deploy(shop);
    ServiceId proxyId = start(proxy, 3);
    awaitRunning(shopId, 3);
    stage.deploy(proxy.broken());
    stage.deploy(shop.on("none"));
    awaitUpdate(proxyId, Service.UpdateStatus.PAUSED);
    List<String> old =
        Stage.WORKERS.stream()
            .map(Stage.Worker::name)
            .filter(name -> !tasks(proxyId, isOn(name).and(Task::isRunning)).isEmpty())
            .toList();
    assertThat(old).hasSize(2);

    set(PAUSE, old.getFirst());
    label(old.getFirst());
    label(old.getLast());
    awaitRunning(proxyId, 1);
    rest();
    assertThat(running(proxyId)).hasSize(1);
    assertThat(running(shopId)).hasSize(2);

    set(ACTIVE, old.getFirst());
    awaitRunning(proxyId, 0);
    awaitRunning(shopId, 1);
  }

  public void aTaskIsRejectedWhenItsNodeLosesALabelAndItsContainerStopsInItsOwnTime() {
    label("a");
    ServiceId id = start(app().constraint("node.labels.note==x").stopsIn(6), 1);

    swarm.changeNode(node("a").id(), NodeChange.withoutLabel("note"));

    Task rejected = awaitTask(id, task -> task.state() == Task.State.REJECTED);
    assertThat(rejected.error()).isEqualTo("assigned node no longer meets constraints");
    stage.pass(Duration.ofSeconds(1));
    assertThat(stage.containers(id)).containsExactly(rejected.id());
  }

  public void aDemotionRejectsTheTasksThatNeedAManager() {
    swarm.changeNode(node("c").id(), NodeChange.role(Node.Role.MANAGER));
    eventually(() -> assertThat(node("c").manager()).isPresent());
    ServiceId id = start(app().constraint("node.role==manager"), 1);

    swarm.changeNode(node("c").id(), NodeChange.role(Node.Role.WORKER));

    awaitTask(id, task -> task.state() == Task.State.REJECTED);
    eventually(() -> assertThat(node("c").manager()).isEmpty());
  }

  public void aWriteToAnOverbookedNodeRejectsATask() {
    long mostOfANode = node("a").resources().memoryBytes() / 3 * 2;
    ServiceId first = start(app().on("a").reserves(mostOfANode), 1);
    ServiceId global = stage.deploy(app().global().on("a").reserves(mostOfANode));
    awaitTask(global, Task::isPendingOnItsNode);

    label("a");

    eventually(
        () ->
            assertThat(swarm.tasksOn(node("a").id()))
                .filteredOn(task -> List.of(first, global).contains(task.service()))
                .filteredOn(task -> task.state() == Task.State.REJECTED)
                .hasSize(1));
  }

  public void anUpdateLeavesOutTheGlobalTaskOfAPausedNodeUnlessItBreaksAConstraint() {
    App proxy = app().global().updates(0, 0);
    ServiceId id = start(proxy, 3);
    List<String> before = running(id);
    set(PAUSE, "a");

    stage.deploy(proxy.released());
    eventually(() -> assertThat(running(id)).hasSize(3).filteredOn(before::contains).hasSize(1));
    assertThat(tasks(id, isOn("a"))).singleElement().matches(Task::isRunning);
    stage.deploy(proxy.constraint("engine.labels.zone==west"));

    eventually(() -> assertThat(tasks(id, isOn("a"))).singleElement().matches(Task::hasEnded));
  }

  /**
   * In the slot that is being updated, the resumed update may stop the old task before the check.
   */
  public void aNewLeaderChecksAllNodesAndDeletesDeadSlots() {
    App shop = app().startsFirst().replicas(2);
    App worker = app().countsSignals();
    ServiceId shopId = stage.deploy(shop);
    ServiceId workerId = start(worker, 1);
    awaitRunning(shopId, 2);
    stage.deploy(shop.on("none"));
    stage.deploy(worker.replicas(0));
    awaitTask(shopId, Task::hasNoSuitableNode);
    Task stopping = awaitTask(workerId, Script::isStopping);
    awaitSignals(workerId, 1);

    stage.electLeader();

    eventually(
        () ->
            assertThat(tasks(shopId, Task::hasEnded))
                .hasSize(2)
                .anyMatch(it -> it.state() == Task.State.REJECTED));
    eventually(() -> assertThat(listed(workerId)).isEmpty());
    assertThat(stage.containers(workerId)).containsExactly(stopping.id());
    awaitSignals(workerId, 2);
  }

  public void aNewLeaderRepeatsOnlyAFailedRunInAJobMode() {
    ServiceId failed = stage.deploy(app().job("ReplicatedJob").exits(0, 1));
    ServiceId completed = stage.deploy(app().job("ReplicatedJob").exits(0, 0));
    ServiceId replicated = stage.deploy(app().restartsOn("none").exits(0, 1));
    List.of(failed, completed, replicated).forEach(id -> awaitTask(id, Task::hasEnded));
    rest();
    assertThat(stage.started(failed)).hasSize(1);

    stage.electLeader();

    eventually(() -> assertThat(stage.started(failed)).hasSize(2));
    rest();
    assertThat(stage.started(completed)).hasSize(1);
    assertThat(stage.started(replicated)).hasSize(1);
  }

  // ---- Limited restarts

  public void aSlotWithoutAttemptsStaysDeadAfterItsWindowUntilAnUpdateIsForced() {
    set(PAUSE, "b", "c");
    App app = app().worksOnlyOn("a").attempts(2, 4);
    ServiceId id = start(app, 1);
    set(ACTIVE, "b");
    set(DRAIN, "a");
    eventually(() -> assertThat(swarm.tasksOf(id)).hasSize(3).noneMatch(Task::isActive));
    set(PAUSE, "b");
    set(ACTIVE, "a");
    stage.pass(Duration.ofSeconds(4));
    stage.deploy(app.relabelled());
    rest();
    assertThat(swarm.tasksOf(id)).hasSize(3).noneMatch(Task::isActive);

    swarm.forceUpdate(id);

    awaitRunning(id, 1);
  }

  /** The window of the second drain ends when the task started, and later when it stopped. */
  public void aMissingSlotIsFilledOnlyWhenItsServiceIsWritten() {
    set(PAUSE, "b", "c");
    App app = app().attempts(1, 5);
    ServiceId id = start(app, 1);
    set(ACTIVE, "b");
    set(DRAIN, "a");
    awaitTask(id, isOn("b").and(Task::isRunning));
    stage.pass(Duration.ofSeconds(5));
    set(ACTIVE, "c");
    set(DRAIN, "b");
    eventually(() -> assertThat(swarm.tasksOf(id)).allMatch(Task::hasEnded));
    rest();
    assertThat(swarm.tasksOf(id)).noneMatch(Task::isActive);

    stage.deploy(app.relabelled());

    awaitRunning(id, 1);
  }

  // ---- A job that waits in its restart delay

  public void aDrainMovesARepeatingJobWhenItsDelayEndsAndItRunsOnTime() {
    Task waiting = drainRepeatingJob();
    rest();
    assertThat(ids(waiting.service(), Task::isActive)).containsExactly(waiting.id());

    assertThat(nextRun(waiting)).isBetween(delays(1), delays(2).minusSeconds(1));
  }

  public void removingTheDrainedNodeOfARepeatingJobCostsItOneRun() {
    Task waiting = drainRepeatingJob();

    swarm.removeNode(node("c").id(), true);

    assertThat(nextRun(waiting)).isBetween(delays(2), delays(3).minusSeconds(1));
  }

  public void endingTheDrainOfARepeatingJobCostsItOneRunToo() {
    Task waiting = drainRepeatingJob();
    rest();

    set(PAUSE, "c");

    assertThat(nextRun(waiting)).isBetween(delays(2), delays(3).minusSeconds(1));
  }

  private Task drainRepeatingJob() {
    set(PAUSE, "a", "b");
    ServiceId id = stage.deploy(app().exits(0, 0).restartDelay(JOB_DELAY));
    Task waiting = awaitTask(id, task -> task.state() == Task.State.READY && isWaiting(task));
    set(ACTIVE, "a");
    set(DRAIN, "c");
    return waiting;
  }

  /** Returns how long after the creation of a waiting task its job runs on another node. */
  private Duration nextRun(Task waiting) {
    Task run = awaitTask(waiting.service(), isOn("a").and(it -> it.state() == Task.State.COMPLETE));
    assertThat(stage.started(waiting.service())).hasSize(2).doesNotContain(waiting.id());
    return between(waiting, run);
  }

  public void aRepeatingJobStartsOneDelayAfterItsTaskWasCreated() {
    ServiceId id = stage.deploy(app().exits(0, 0).restartDelay(JOB_DELAY));
    Task waiting = awaitTask(id, task -> task.state() == Task.State.READY && isWaiting(task));

    Task run = awaitTask(id, task -> task.id().equals(waiting.id()) && task.hasEnded());

    assertThat(between(waiting, run)).isBetween(delays(1), delays(2).minusSeconds(1));
  }

  private static Duration between(Task waiting, Task run) {
    Instant created = waiting.createdAt().orElseThrow();
    return Duration.between(created, run.statusUpdatedAt().orElseThrow());
  }

  private static Duration delays(int times) {
    return Duration.ofSeconds(JOB_DELAY).multipliedBy(times);
  }

  private static boolean isWaiting(Task task) {
    return task.desiredState() == Task.State.READY;
  }

  // ---- Moving a task

  public void endingASurgeRightAfterADrainRemovesOnlyTheReplacement() {
    App app = app().replicas(3).stopsIn(8);
    ServiceId id = start(app, 3);
    Predicate<Task> leaves = isOn("a");
    List<String> old = ids(id, leaves);
    set(PAUSE, "a");
    assertThat(swarm.beginSurge(service(id), 1, stage.now().plusSeconds(300))).isTrue();
    awaitRunning(id, 4);
    List<String> staying = ids(id, leaves.negate());

    set(DRAIN, "a");
    Task replacement = awaitTask(id, task -> isWaiting(task) && task.holdsResources());
    assertThat(swarm.endSurge(service(id))).isTrue();

    eventually(() -> assertThat(listed(id)).doesNotContain(replacement.id()));
    assertThat(running(id)).isEqualTo(staying);
    assertThat(ids(id, Script::isStopping)).isEqualTo(old);
    assertThat(stage.started(id)).hasSize(4).doesNotContain(replacement.id());
  }

  /** Each service goes from three tasks to one, and then meets another change. */
  public void eachWriteOfAServiceSignalsTheStoppingTasksOfItsDeadSlotsOnceMore() {
    Function<String, App> worker = node -> app().replicas(3).on(node).countsSignals();
    App labelled = worker.apply("a");
    App released = worker.apply("a");
    ServiceId label = stage.deploy(labelled);
    ServiceId release = stage.deploy(released);
    ServiceId down = stage.deploy(worker.apply("a"));
    ServiceId up = stage.deploy(worker.apply("b"));
    ServiceId surge = stage.deploy(worker.apply("b"));
    ServiceId login = stage.deploy(worker.apply("b"));
    ServiceId drain = stage.deploy(worker.apply("c"));
    List<ServiceId> all = List.of(label, release, down, up, surge, login, drain);
    all.forEach(id -> awaitRunning(id, 3));
    all.forEach(id -> stage.scale(id, 1));
    all.forEach(id -> awaitSignals(id, 1, 1));

    stage.deploy(labelled.replicas(1).relabelled());
    stage.deploy(released.replicas(1).released());
    stage.scale(down, 0);
    stage.scale(up, 2);
    swarm.beginSurge(service(surge), 1, stage.now().plusSeconds(300));
    swarm.renewRegistryLogin(service(login), new RegistryLogin("localhost:1", "user", "new"));
    set(DRAIN, "c");

    rest();
    List.of(label, login).forEach(id -> awaitSignals(id, 2, 2));
    List.of(down, release).forEach(id -> awaitSignals(id, 1, 2, 2));
    // The new task revives one slot.
    List.of(up, surge).forEach(id -> awaitSignals(id, 1, 2));
    awaitSignals(drain, 1, 1, 1);

    stage.deploy(labelled.relabelled());
    stage.scale(drain, 0);

    rest();
    // No write reaches a deleted task, or the drained one while it has a successor.
    awaitSignals(label, 2, 2);
    awaitSignals(drain, 1, 2, 2);
    assertThat(listed(label)).hasSize(1);
    assertThat(stage.containers(label)).hasSize(3);
  }

  private void awaitSignals(ServiceId id, Integer... counts) {
    eventually(() -> assertThat(stage.stopSignals(id)).containsExactlyInAnyOrder(counts));
  }

  private void set(Node.Availability availability, String... workers) {
    for (String worker : workers) {
      swarm.changeNode(node(worker).id(), NodeChange.availability(availability));
    }
  }

  private void label(String worker) {
    swarm.changeNode(node(worker).id(), NodeChange.labels(Map.of("note", "x")));
  }
}
