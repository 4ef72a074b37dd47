package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.controller.health.HealthAlarms;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.status.ClusterStatus.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service should run one task, and its tasks have failed. */
class ServiceProblemDetectorTest {
  private static final TaskTemplate WITH_VOLUME =
      TaskTemplates.withVolumes(new BlockVolumes.Mount("eu-west-1a", "data", Map.of()));

  private final TestCluster cluster =
      new TestCluster().nodes("n1").service("web", it -> it.replicas(1));
  private final TaskSpecRevision revision = cluster.revision("web");

  private Map<String, String> incompleteSince = Map.of();
  private String node = "n1";
  private int slot = 1;

  @BeforeEach
  void start() {
    cluster.swarm.init(new InstanceId("i-00000000000000001"), "10.0.0.1", Map.of());
  }

  @Test
  void aTaskThatHasReplacedAFailedOneIsNoProblem() {
    failed(revision, 3600, 6);
    running(revision, 5);

    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"on, shop:latest, 1", "on, shop:latest@sha256:12ab, 0", "advise, shop:latest, 0"})
  void aReliefMayDeployANewerImageIfSwarmKnowsNoDigest(String relieve, String image, int count) {
    cluster.policy("{\"relieve\": \"%s\"}".formatted(relieve));
    cluster.swarm.change(revision.service(), it -> it.image(image));
    running(revision, 5);

    assertThat(problems())
        .hasSize(count)
        .allMatch(it -> it.startsWith("a relief may deploy a newer image of web"));
  }

  @Test
  void aTaskMayFailAgainUntilItRunsClearlyLongerThanThoseBefore() {
    failed(revision, 30, 22);
    failed(revision, 22, 14);
    running(revision, 7);
    assertThat(problems()).containsExactly("its tasks fail: exit code 1");

    cluster.clock.advance(Duration.ofSeconds(2));
    assertThat(problems()).as("Swarm shows late that it has failed").hasSize(1);
    cluster.clock.advance(Duration.ofSeconds(30));
    assertThat(problems()).isEmpty();
  }

  @Test
  void theLackOfANodeHidesEarlierErrors() {
    failed(revision, 250, 240);
    task(
        revision,
        Task.State.PENDING,
        Task.State.RUNNING,
        180,
        180,
        "no suitable node (2 nodes not available for new tasks)");
    incompleteSince =
        Map.of(revision.service().value(), cluster.clock.instant().minusSeconds(180).toString());

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("no suitable node")
        .doesNotContain("exit code");
  }

  @Test
  void rejectionsAreOverWhenATaskRuns() {
    task(revision, Task.State.REJECTED, Task.State.SHUTDOWN, 8, 7, "No such image");
    running(revision, 2);

    assertThat(problems()).isEmpty();
  }

  @Test
  void failuresElsewhereAreOverWhenATaskRunsOnTheNodeThatCameBack() {
    node = "other";
    failed(revision, 22, 7);
    node = "n1";
    running(revision, 2);
    assertThat(problems()).containsExactly("its tasks fail: exit code 1");

    Rollback rollback =
        new Rollback(
            Optional.empty(),
            "",
            Duration.ZERO,
            Optional.empty(),
            cluster.clock.instant(),
            Optional.empty(),
            "");
    cluster.swarm.changeNode(
        new NodeId("n1"),
        new NodeChange(
            Optional.empty(),
            Optional.empty(),
            Map.of(LabelKeys.ROLLBACK, rollback.labelValue()),
            Set.of()));
    assertThat(problems()).isEmpty();
  }

  @Test
  void failuresOfAnAdditionalTaskAreOverWhenItsSlotIsGone() {
    slot = 2;
    failed(revision, 100, 90);
    slot = 1;
    task(revision, Task.State.STARTING, Task.State.RUNNING, 2, 2, "");

    assertThat(problems()).isEmpty();
  }

  @Test
  void aProgramThatEndsAtOnceStaysAProblemWhileItStartsAgain() {
    failed(revision, 8, 7);
    assertThat(problems()).containsExactly("its tasks fail: exit code 1");

    running(revision, 2);
    assertThat(problems()).containsExactly("its tasks fail: exit code 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed to create task for container: failed to create shim task: OCI runtime create"
            + " failed: runc create failed: unable to start container process: ",
        "failed to create shim task: OCI runtime create failed: runc create failed: unable to start"
            + " container process: error during container init: ",
        "OCI runtime create failed: container_linux.go:380: starting container process caused: ",
        "error while mounting volume '/var/lib/apiarist/volumes/shop_data/apiarist-data':"
            + " VolumeDriver.Mount: "
      })
  void namesTheCauseForWhichNoContainerStarts(String preamble) {
    String cause = "exec: \"nosuchprogram\": executable file not found in $PATH: unknown";
    task(
        revision,
        Task.State.FAILED,
        Task.State.SHUTDOWN,
        8,
        7,
        "starting container failed: " + preamble + cause);

    assertThat(problems()).containsExactly("its tasks fail: " + cause);
  }

  @Test
  void aGroupThatCannotKeepItsHeadroomIsAProblem() {
    running(revision, 60);
    cluster
        .group("front", 1, 1, "n1")
        .policy(
            "{\"groups\": {\"front\": {\"headroom\": {\"tasks\": 9, \"NanoCPUs\": 1000000000}}}}");

    assertThat(problems())
        .containsExactly("group front cannot grow for its headroom: it is at its maximum of 1");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, '', raise groups.front.max",
    "1, 900, '', 'reserve less, or add a group with larger instances'",
    "0, 0, node.labels.disk==ssd, remove the constraint or give a group the label as a docker.* tag",
    "0, 0, node.hostname==x, remove the constraint"
  })
  void tasksThatWaitInVainNameWhatWouldHelp(int cpus, int gib, String constraint, String action) {
    cluster
        .group("front", 1, 1, "n1")
        .service("big", cpus, gib, constraint.isEmpty() ? new String[0] : new String[] {constraint})
        .pending("big", 9);

    assertThat(detect())
        .filteredOn(problem -> problem.subject().equals("big"))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.action()).isEqualTo(action);
              assertThat(problem.page()).endsWith("#a-group-does-not-grow");
            });
  }

  @Test
  void aConstraintWithAShortHostnameIsToldTheWholeOne() {
    cluster
        .node("n9", node -> node.hostname = "ip-10-0-0-9.ec2.internal")
        .group("front", 1, 1, "n9")
        .service("db", 0, 0, "node.hostname == ip-10-0-0-9")
        .pending("db", 1);

    assertThat(detect())
        .filteredOn(problem -> problem.subject().equals("db"))
        .singleElement()
        .satisfies(
            it -> assertThat(it.action()).endsWith("node.hostname==ip-10-0-0-9.ec2.internal"));
  }

  @Test
  void aJobWhoseVolumesKeepSeveralNodesIsAProblem() {
    cluster
        .service(
            "dump",
            it ->
                it.replicas(0)
                    .localVolumes()
                    .restarts(Service.RestartPolicy.NEVER)
                    .labels(Map.of("apiarist.cron", "@daily")))
        .labelled("n2", "apiarist.data", "dump:1");
    assertThat(problems()).noneMatch(it -> it.contains("local volumes"));

    cluster.labelled("n3", "apiarist.data", "dump:1");

    assertThat(problems()).anyMatch(it -> it.contains("local volumes on 2 nodes"));
  }

  @Test
  void aNewVersionIsNotBlamedForTheFailuresOfTheOldOne() {
    TaskSpecRevision old =
        new TaskSpecRevision(revision.service(), revision.number() + 1, revision.template());
    failed(old, 30, 22);
    failed(old, 22, 14);
    running(revision, 1);

    assertThat(problems()).isEmpty();
  }

  @Test
  void aPastFailureSaysNothingAboutATaskThatStarts() {
    cluster.service("web", it -> it.replicas(2));
    failed(revision, 3600, 100);
    running(revision, 90);
    task(revision, Task.State.STARTING, Task.State.RUNNING, 1, 1, "");

    assertThat(problems()).isEmpty();
  }

  @Test
  void aTaskIsNotHealthyWhileItsProgramMayEndAgain() {
    task(revision, Task.State.COMPLETE, Task.State.SHUTDOWN, 60, 40, "");
    task(revision, Task.State.COMPLETE, Task.State.SHUTDOWN, 40, 20, "");
    running(revision, 15);
    incompleteSince = Map.of("web", cluster.clock.instant().minusSeconds(180).toString());

    assertThat(problems())
        .containsExactly(
            "0 of 1 tasks run, for 3 minutes now: its container exits without an error");

    cluster.service("web", it -> it.replicas(1).healthCheck());
    assertThat(problems()).singleElement().asString().endsWith("Its health check may stop it");
  }

  @Test
  void aFailingHealthCheckShowsWithoutTheControllersMemory() {
    cluster.service("web", it -> it.replicas(1).healthCheck());
    task(revision, Task.State.COMPLETE, Task.State.SHUTDOWN, 40, 20, "");
    task(revision, Task.State.STARTING, Task.State.RUNNING, 15, 15, "");
    assertThat(problems()).as("one end may be an accident").isEmpty();

    task(revision, Task.State.COMPLETE, Task.State.SHUTDOWN, 60, 40, "");

    assertThat(problems())
        .containsExactly(
            "0 of 1 tasks run, and new ones keep ending: its container exits without an error. Its health check may stop it");
  }

  @ParameterizedTest
  @CsvSource({"READY", "SHUTDOWN"})
  void aGlobalServiceIsAProblemAlsoBetweenTwoAttemptsOnANode(Task.State desired) {
    cluster.nodes("n2").service("web", it -> it.mode(Service.Mode.GLOBAL));
    slot = 0;
    running(revision, 3600);
    node = "n2";
    task(revision, Task.State.REJECTED, desired, 3, 2, "no such path");
    assertThat(problems()).containsExactly("its tasks fail: no such path");

    cluster.service("web", it -> it.mode(Service.Mode.GLOBAL).constraints(List.of("node.id==n1")));
    assertThat(problems()).as("the node no longer needs a task").isEmpty();
  }

  @Test
  void aCrashLeadsToTheLog() {
    task(revision, Task.State.FAILED, Task.State.SHUTDOWN, 8, 7, "task: non-zero exit (1)");

    assertThat(detect())
        .containsExactly(
            new Problem("web", "its tasks fail: non-zero exit (1)", "docker service logs web")
                .about(HealthAlarms.TASKS));
  }

  @Test
  void aServiceWithoutRestartsLeftStaysAProblem() {
    failed(revision, 700, 600);

    assertThat(problems()).containsExactly("0 of 1 tasks run, for 10 minutes now: exit code 1");
  }

  @Test
  void aJobWithoutRestartsLeftIsAProblemUntilItSucceeds() {
    cluster.service(
        "web", it -> it.mode(Service.Mode.REPLICATED_JOB).replicas(OptionalInt.empty()));
    failed(revision, 700, 600);
    assertThat(problems()).containsExactly("its tasks fail: exit code 1");

    task(revision, Task.State.COMPLETE, Task.State.COMPLETE, 500, 400, "");
    assertThat(problems()).isEmpty();
  }

  @Test
  void settingsThatLeaveNoTimeToMoveABlockVolumeAreProblems() {
    running(revision, 3600);
    UnaryOperator<ServiceDraft> settings =
        it ->
            it.startsFirst()
                .stopGracePeriod(Duration.ofMinutes(2))
                .restarts(Service.RestartPolicy.LIMITED);
    cluster.service("web", settings);
    assertThat(problems()).isEmpty();

    cluster.service("web", it -> settings.apply(it).template(WITH_VOLUME));

    assertThat(detect())
        .extracting(Problem::action)
        .containsExactly(
            "set update_config.order to stop-first",
            "set stop_grace_period to 90s or less",
            "remove restart_policy.max_attempts");
  }

  @Test
  void aTaskWithABlockVolumeMayStopFor90Seconds() {
    running(revision, 3600);
    cluster.service("web", it -> it.template(WITH_VOLUME).stopGracePeriod(Duration.ofSeconds(90)));

    assertThat(problems()).isEmpty();
  }

  @Test
  void aStuckTaskThatCannotBeReleasedNamesTheCommand() {
    cluster.group("workers", 1, 3, "n1");
    cluster.service("web", it -> it.slotUse(Service.SlotUse.DATA));
    cluster.pending("web", 1, cluster.clock.instant().minusSeconds(90));

    assertThat(detect())
        .filteredOn(it -> it.what().startsWith("its stuck tasks cannot be released: "))
        .extracting(Problem::action)
        .containsExactly("docker service update --force web");
  }

  @Test
  void anUpdateWaitsForATaskThatWasStartingWhenItsNodeDied() {
    running(revision, 500);
    cluster.nodes("dead").unavailable("dead", Node.State.DOWN, Node.Availability.ACTIVE);
    node = "dead";
    task(revision, Task.State.STARTING, Task.State.SHUTDOWN, 600, 600, "");
    assertThat(problems()).as("no update is in progress").isEmpty();

    cluster.service("web", it -> it.update(Service.UpdateStatus.IN_PROGRESS));

    assertThat(problems())
        .containsExactly("its update may be waiting for a task on host-dead, which is Down");
  }

  @Test
  void anUpdateWaitsForATaskThatItCreatedForARemovedNode() {
    running(revision, 500);
    node = "removed";
    task(revision, Task.State.PENDING, Task.State.RUNNING, 600, 600, "");
    cluster.service("web", it -> it.update(Service.UpdateStatus.IN_PROGRESS));

    assertThat(problems()).contains("its update may be waiting for a task on a removed node");
  }

  @ParameterizedTest
  @CsvSource({"WORKER, or memoryReserve: false", "MANAGER, a larger managers.instanceType"})
  void namesTheSmallestNodeOnWhichATaskCannotUseItsReservation(Node.Role role, String remedy) {
    nodeOfFourGib("a", role, "600");
    nodeOfFourGib("b", role, "768");
    cluster.service("db", 0, 3.5).running("db", "a", "b", "n1");

    assertThat(detect())
        .singleElement()
        .satisfies(
            it -> {
              assertThat(it.subject()).isEqualTo("db");
              assertThat(it.what())
                  .endsWith(
                      "it reserves 3584M, but all containers on host-b can use only 3328M together");
              assertThat(it.action()).contains(remedy);
            });
  }

  @ParameterizedTest
  @CsvSource({"2049, 1", "2048, 0", "'', 0", "3G, 0", "99999999999999999999, 0"})
  void comparesEachReservationAloneWithWhatTheReserveLeaves(String reserve, int count) {
    nodeOfFourGib("a", Node.Role.WORKER, reserve);
    cluster.service("db", 0, 2).running("db", "a", "a");

    assertThat(problems()).hasSize(count);
  }

  @Test
  void aTaskThatHasLeftASmallNodeIsNoProblem() {
    nodeOfFourGib("a", Node.Role.WORKER, "768");
    cluster.service("db", 0, 3.5).failed("db", "a", 1, Duration.ofHours(1)).running("db", "n1");

    assertThat(problems()).isEmpty();
  }

  private void nodeOfFourGib(String id, Node.Role role, String reserve) {
    cluster.node(
        id,
        it -> {
          it.role = role;
          it.engineLabels = Map.of(LabelKeys.MEMORY_RESERVE, reserve);
        });
  }

  private List<String> problems() {
    return detect().stream().map(Problem::what).toList();
  }

  private List<Problem> detect() {
    List<Problem> problems = new ArrayList<>();
    SwarmProblemDetector swarm =
        new SwarmProblemDetector(
            Optional.of(cluster.swarm), cluster.snapshot(), cluster.plan(), problems);
    new ServiceProblemDetector(swarm, incompleteSince).detect();
    return problems;
  }

  private void failed(TaskSpecRevision of, long createdAgo, long failedAgo) {
    task(of, Task.State.FAILED, Task.State.SHUTDOWN, createdAgo, failedAgo, "exit code 1");
  }

  private void running(TaskSpecRevision of, long startedAgo) {
    task(of, Task.State.RUNNING, Task.State.RUNNING, startedAgo, startedAgo, "");
  }

  private void task(
      TaskSpecRevision of,
      Task.State state,
      Task.State desired,
      long created,
      long since,
      String error) {
    Optional<Instant> updated = Optional.of(cluster.clock.instant().minusSeconds(since));
    cluster.task(
        new Task(
            "t" + cluster.swarm.tasks().size(),
            slot,
            of,
            Optional.of(new NodeId(node)),
            Optional.empty(),
            state,
            desired,
            error,
            List.of(),
            Optional.of(cluster.clock.instant().minusSeconds(created)),
            updated,
            updated));
  }
}
