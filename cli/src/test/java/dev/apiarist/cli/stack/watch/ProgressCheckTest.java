package dev.apiarist.cli.stack.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.EngineJson;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressCheckTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

  private final List<@Nullable Object> tasks = new ArrayList<>();
  private Map<String, @Nullable Object> live = service("");
  private Optional<Kind> seen = Optional.empty();
  private Change change = Change.UPDATE;

  private static Map<String, @Nullable Object> service(String template) {
    return EngineJson.live(EngineJson.spec(1, "", template));
  }

  /** Adds a task of the present version, which has had its state for some seconds. */
  private Map<String, @Nullable Object> task(String state, String desired, int age, String error) {
    var task =
        EngineJson.json(
            """
            {'ID':'t%d','ServiceID':'web','Slot':1,'NodeID':'n1','DesiredState':'%s',
             'CreatedAt':'%s','Status':{'State':'%s','Timestamp':'%3$s','Err':'%s'}}
            """
                .formatted(tasks.size(), desired, NOW.minusSeconds(age), state, error));
    task.put("Spec", Json.at(live, "Spec", "TaskTemplate"));
    tasks.add(task);
    return task;
  }

  private LiveService observed() {
    return new LiveService(live, tasks, EngineJson.workers("n1"));
  }

  private String progress(String... earlier) {
    Kind kind = new Workload(observed().service(), List.of()).kind(seen, NOW);
    Progress it =
        new ProgressCheck(
                observed(),
                kind,
                change,
                task -> !Set.of(earlier).contains(task.id()),
                observed().currentTasks().toList(),
                Duration.ofSeconds(30),
                NOW)
            .progress();
    return it.state() + " " + it.text();
  }

  @ParameterizedTest
  @CsvSource({"29, WAITING", "30, DONE"})
  void watchesANewTask(int age, String state) {
    task("running", "running", age, "");

    assertThat(progress()).startsWith(state);
  }

  @Test
  void countsOldTasksOnlyIfJustThePlacementHasChanged() {
    task("running", "running", 900, "");

    live = service("'ContainerSpec':{'Image':'web:2'}");
    assertThat(progress()).startsWith("WAITING 0 of 1");
    live = service("'Placement':{'Constraints':['node.role==worker']}");
    assertThat(progress()).startsWith("DONE");
    live = service("'Placement':{'Constraints':['node.role==manager']}");
    assertThat(progress()).startsWith("WAITING 0 of 1");
  }

  @Test
  void failsAnUpdateForOneCrashButNotForAnEarlierOne() {
    task("failed", "shutdown", 50, "exit (3)");
    task("running", "running", 40, "");

    assertThat(progress()).isEqualTo("FAILED a task has failed: exit (3)");
    assertThat(progress("t0")).startsWith("DONE");
  }

  @ParameterizedTest
  @CsvSource({
    "use another name for the restored volume, FAILED",
    "it is not available yet: EC2 is creating it, WAITING"
  })
  void showsWhyATaskLacksItsVolume(String error, String state) {
    live =
        service(
            "'ContainerSpec':{'Mounts':[{'Type':'volume','Source':'data','VolumeOptions':{'DriverConfig':{'Name':'ebs-us-east-1a'}}}]}");
    task("failed", "shutdown", 20, "starting container failed: VolumeDriver.Mount: " + error);
    task("starting", "running", 10, "");

    assertThat(progress()).startsWith(state).contains(error);
  }

  @Test
  void givesANewServiceThreeAttempts() {
    change = Change.START;
    task("running", "running", 1, "");
    task("failed", "shutdown", 20, "no database");
    task("failed", "shutdown", 10, "no database");
    assertThat(progress()).startsWith("WAITING");

    task("failed", "shutdown", 5, "no database");
    assertThat(progress()).startsWith("FAILED");
  }

  @Test
  void failsAfterSwarmsOwnRollback() {
    task("running", "running", 900, "");
    task("rejected", "shutdown", 9, "No such image").put("Spec", Map.of("ForceUpdate", 1));
    live.put("UpdateStatus", Map.of("State", "rollback_completed", "Message", "rolled back"));

    assertThat(progress()).startsWith("FAILED").contains("No such image", "rolled back");
  }

  @Test
  void failsForAServerThatExitsWithZero() {
    task("complete", "shutdown", 1, "");

    assertThat(progress()).startsWith("FAILED").contains("health check");
  }

  @ParameterizedTest
  @CsvSource({"SERVER, FAILED", "JOB, DONE"})
  void tellsAServerFromAJobByItsLastRelease(Kind earlier, String result) {
    seen = Optional.of(earlier);
    live = service("'RestartPolicy':{'Condition':'on-failure'}");
    task("complete", "shutdown", 1, "");

    assertThat(progress()).startsWith(result);
  }

  @Test
  void countsNoRunOfTheSameVersionInAnEarlierRelease() {
    live = service("'RestartPolicy':{'Condition':'none'}");
    task("complete", "shutdown", 900, "");
    task("complete", "shutdown", 500, "").put("Spec", Map.of("ForceUpdate", 1));

    assertThat(progress()).startsWith("WAITING 0 of 1");
  }

  @Test
  void waitsUntilSwarmHasCreatedATaskOfAGlobalService() {
    Json.objectAt(live, "Spec").put("Mode", Map.of("Global", Map.of()));

    assertThat(progress()).startsWith("WAITING 0 of 1");
  }

  @Test
  void saysThatATaskHasNoAddressOnlyAfterAWhile() {
    task("new", "running", 2, "");

    assertThat(progress()).endsWith("a task is new");
  }

  @Test
  void findsThatSwarmHasGivenUpBeforeTheRelease() {
    change = Change.NONE;
    task("failed", "shutdown", 900, "no database");

    assertThat(progress("t0")).startsWith("STALLED");
    assertThat(observed().givenUp(Kind.SERVER)).isPresent();
  }

  @Test
  void tellsAPausedUpdateFromAServiceThatSwarmHasGivenUp() {
    change = Change.NONE;
    live.put("UpdateStatus", Map.of("State", "paused"));
    task("failed", "shutdown", 900, "no database");
    task("running", "running", 800, "");

    assertThat(progress("t0")).startsWith("STALLED");
    assertThat(observed().givenUp(Kind.SERVER)).isEmpty();
  }

  @Test
  void saysThatACrashedTaskWaitsForItsNextAttempt() {
    change = Change.CREATE;
    task("failed", "shutdown", 3, "no database");
    task("ready", "ready", 2, "");

    assertThat(progress()).endsWith("Swarm waits before the next attempt");
  }

  @Test
  void failsForAGlobalServiceThatSwarmHasGivenUp() {
    change = Change.START;
    Json.objectAt(live, "Spec").put("Mode", Map.of("Global", Map.of()));
    task("failed", "shutdown", 5, "exit (1)");

    assertThat(progress()).startsWith("FAILED");
  }

  @ParameterizedTest
  @CsvSource({"running, running, true", "complete, shutdown, false"})
  void renewsALoginOnlyIfNoTaskWouldRunAgain(String state, String desired, boolean isSafe) {
    live = service("'RestartPolicy':{'Condition':'none'}");
    task(state, desired, 900, "");

    assertThat(observed().survivesNewLogin()).isEqualTo(isSafe);
  }

  @Test
  void acceptsTheQuickRunOfARepeatingJob() {
    live = service("'RestartPolicy':{'Delay':86400000000000}");
    live.put("UpdateStatus", Map.of("State", "paused"));
    task("complete", "shutdown", 1, "");
    task("ready", "ready", 1, "");

    assertThat(progress()).startsWith("DONE");
  }

  @Test
  void waitsUntilThePresentRunOfAJobHasCompleted() {
    Json.objectAt(live, "Spec").put("Mode", Map.of("ReplicatedJob", Map.of()));
    live.put("JobStatus", Map.of("JobIteration", Map.of("Index", 1)));
    task("complete", "complete", 900, "");
    var run = task("running", "complete", 100, "");
    run.put("JobIteration", Map.of("Index", 1));
    assertThat(progress()).startsWith("WAITING");
    assertThat(observed().hasContainerAtWork()).isTrue();

    Json.objectAt(run, "Status").put("State", "complete");
    assertThat(progress()).startsWith("DONE");
    assertThat(observed().hasContainerAtWork()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"pending, no suitable node, no suitable node", "new, '', no address"})
  void saysWhyATaskIsPending(String state, String error, String reason) {
    task(state, "ready", 100, error);

    assertThat(progress()).startsWith("WAITING").contains(reason);
  }
}
