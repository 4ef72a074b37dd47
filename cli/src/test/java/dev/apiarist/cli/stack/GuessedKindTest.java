package dev.apiarist.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.release.ObservedKind;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services whose restart policy or health check suggests the wrong kind. */
class GuessedKindTest extends StackScenario {
  private static final String SERVER = " label=apiarist.kind=server";
  private static final String JOB = " label=apiarist.kind=job";

  private static String mailer(int tag) {
    return "mailer:" + tag + " restart=none";
  }

  private static String migrate(int tag) {
    return "migrate:" + tag + " restart=on-failure health completes";
  }

  /** Leaves a record in the format of {@code compat/0.4/releases.json}. */
  private void deployWithVersion04(String... services) {
    stack.deployByHand(services);
    stack.pass(40);
    Map<String, Object> specs = new TreeMap<>();
    swarm().state().services().forEach((name, it) -> specs.put(name, it.spec().json()));
    String number = Long.toString(new Releases(swarm()).read().nextNumber());
    store(number, Map.of("services", specs));
  }

  private void store(String label, Object content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream zip = new GZIPOutputStream(Base64.getEncoder().wrap(packed))) {
      zip.write(Json.write(content).getBytes(UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    String name = swarm().configName("release") + "-" + label;
    swarm().createConfig(name, Map.of("apiarist.release", label), packed.toString(UTF_8));
  }

  @Test
  void readsTheStoredWordForARepeatingJob() {
    store(
        "kinds-1a2b3c4d", Map.of("shop_mailer", Map.of("kind", "SERVER", "guess", "SLEEPING_JOB")));

    assertThat(new Releases(swarm()).read().observedKinds().values())
        .map(ObservedKind::guess)
        .containsExactly(Kind.REPEATING_JOB);
  }

  @Nested
  class AServerWithoutRestartsFromVersion04 {
    @BeforeEach
    void deployTwice() {
      deployWithVersion04(mailer(1), "web:1");
      deployWithVersion04(mailer(2), "web:2");
    }

    @Test
    void needsItsLabelWhichRestartsNothing() {
      assertThat(failToDeploy(mailer(2), "web:3"))
          .contains("shop_mailer: ", "apiarist.kind: server");
      assertThat(stack.running()).containsExactly("mailer:2", "web:2");

      deploy(mailer(2) + SERVER, "web:2");
      assertThat(stack.started()).containsOnlyOnce("mailer:2");
    }

    @Test
    void returnsToAReleaseWithoutTheLabel() {
      deploy(mailer(3) + SERVER, "web:3");
      assertThat(stack.running()).containsExactly("mailer:3", "web:3");

      rollBack();
      assertThat(stack.running()).containsExactly("mailer:2", "web:2");
    }

    @Test
    void isRolledBack() {
      rollBack();

      assertThat(stack.running()).containsExactly("mailer:1", "web:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {" crashes", " completes"})
    void failsAReleaseByExiting(String exit) {
      failToDeploy(mailer(3) + SERVER + exit, "web:3");

      assertThat(stack.running()).containsExactly("mailer:2", "web:2");
    }

    @Test
    void isNotRecordedByADryRun() {
      assertThat(rollBack("--dry-run")).contains("shop_mailer will be restored");
      assertThat(swarm().stored(Stored.CONFIGS)).hasSize(2);
    }
  }

  @Nested
  class AJobWithAHealthCheckFromVersion04 {
    @BeforeEach
    void deployTwice() {
      deployWithVersion04(migrate(1), "web:1");
      deployWithVersion04(migrate(2), "web:2");
    }

    @Test
    void needsItsLabelWhichRunsNothing() {
      assertThat(failToDeploy(migrate(2), "web:2")).contains("apiarist.kind: job");

      deploy(migrate(2) + JOB, "web:2");
      assertThat(stack.started()).containsOnlyOnce("migrate:2");
    }

    @Test
    void getsANewImage() {
      deploy(migrate(3) + JOB, "web:3");

      assertThat(stack.started()).containsOnlyOnce("migrate:3");
    }

    @Test
    void doesNotRunAgainInARollback() {
      rollBack();

      assertThat(stack.running()).containsExactly("web:1");
      assertThat(stack.started()).containsOnlyOnce("migrate:1");
    }

    @Test
    void doesNotRunAgainAfterAFailedRelease() {
      failToDeploy(migrate(3) + JOB + " crashes", "web:3");

      assertThat(stack.services()).containsExactly("web");
      assertThat(stack.started()).containsOnlyOnce("migrate:2");
    }

    @Test
    void isNotStoppedWhileItRuns() {
      stack.deployByHand(migrate(3) + "=600");
      stack.pass(10);

      assertThat(failToDeploy(migrate(4) + JOB, "web:2")).contains("its run has not ended");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          " port=80",
          " label=apiarist.port=80 label=apiarist.servicePath=/",
          " label=apiarist.kind=server",
          " restart=any"
        })
    void becomesAServerIfItsFileSaysSo(String word) {
      assertThat(failToDeploy(migrate(3) + word, "web:2")).contains("exited with status 0");
    }
  }

  @Nested
  class OtherServicesFromVersion04 {
    @Test
    void aServerWithALongRestartDelayIsRolledBack() {
      deployWithVersion04("mailer:1 delay=60");
      deployWithVersion04("mailer:2 delay=60");

      rollBack();

      assertThat(stack.running()).containsExactly("mailer:1");
    }

    @Test
    void aRunningJobThatHasCompletedBeforeStaysAJob() {
      deployWithVersion04(mailer(1) + " completes");
      deployWithVersion04(mailer(2) + " completes=600");

      assertThat(failToDeploy(mailer(3))).contains("its run has not ended");
    }

    @Test
    void aFirstRunDecidesOnlyAfterADay() {
      deployWithVersion04(mailer(1));

      assertThat(failToDeploy(mailer(2))).contains("its run has not ended", "apiarist.kind=server");
      assertThat(stack.running()).containsExactly("mailer:1");

      stack.pass(24 * 3600);
      assertThat(failToDeploy(mailer(2))).contains("apiarist.kind: server");
    }

    @Test
    void aWorkerWithAHealthCheckNeedsItsLabel() {
      deployWithVersion04("queue:1 health completes=100");
      stack.pass(220);

      assertThat(failToDeploy("queue:2 health completes=3")).contains("apiarist.kind: worker");
    }

    @Test
    void anUnhealthyServerIsNoWorker() {
      deployWithVersion04("api:1 health unhealthy");

      assertThat(failToDeploy("api:2 health unhealthy")).contains("failed its health check");
    }

    @Test
    void aTaskThatHasRunForADayOutweighsAnEarlierExit() {
      deployWithVersion04(mailer(1) + " completes");
      deployWithVersion04(mailer(2));
      stack.pass(24 * 3600);

      assertThat(failToDeploy(mailer(3))).contains("apiarist.kind: server");
    }

    @Test
    void aServerThatExitsLaterStaysAServer() {
      String server = "api:1 restart=on-failure health completes=100";
      deployWithVersion04(server);
      deploy(server);
      stack.pass(100);

      assertThat(failToDeploy(server)).contains("exited with status 0");
    }

    @Test
    void theTasksOfAFailedReleaseDecideNothing() {
      deployWithVersion04("api:1 restart=on-failure health replicas=0");
      String broken = "api:2 restart=on-failure health unhealthy replicas=1";
      failToDeploy(broken, "--no-rollback");

      assertThat(failToDeploy(broken)).doesNotContain("counts as a job", "apiarist.kind: job");
    }
  }

  @Nested
  class WithoutVersion04 {
    @Test
    void aWaitNamesTheLabelAtOnce() {
      stack.deployByHand(mailer(1));
      stack.pass(40);
      deploy(mailer(1));

      assertThat(failToDeploy(mailer(2))).containsSubsequence("apiarist.kind=server", "timed out");
    }

    @Test
    void aPausedUpdateAndItsRollbackNameTheLabel() {
      stack.deployByHand(migrate(1), "web:1");
      stack.pass(40);
      stack.deployByHand(migrate(2));
      stack.pass(40);

      assertThat(failToDeploy(migrate(2), "web:2")).containsPattern("paused.*apiarist.kind");
      assertThat(failToRollBack()).containsPattern("it is not working.*apiarist.kind");
    }

    @Test
    void aRollbackThatSkipsAServiceNamesTheLabel() {
      deploy("mailer:1 delay=60");
      deploy("mailer:2 delay=60");

      assertThat(failToRollBack()).containsPattern("it may be a job.*apiarist.kind=server");
    }

    @Test
    void theFirstExitOfASetUpThatLoopsAdvisesTheRestartCondition() {
      String output = failToDeploy("setup:1 completes");

      assertThat(output.lines().filter(it -> it.contains("exited with status 0")))
          .isNotEmpty()
          .allMatch(it -> it.matches(".*condition: none.*apiarist.kind=worker.*"));
    }
  }
}
