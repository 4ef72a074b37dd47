package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.release.StackLock;
import dev.apiarist.cli.stack.watch.Waiter;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentTest extends StackScenario {
  private static final String SLOW = " volume=data on=a health starts=60";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas=2                                | 2 | To keep them, set the label apiarist.scaleMax to 3 or more
          replicas=2 label=com.df.scaleMax=2        | 2 | To keep them, set the label apiarist.scaleMax to 3 or more
          replicas=2 label=apiarist.autoscale=false | 2 | The label apiarist.autoscale makes each deployment apply the number in the stack file
          replicas=0 label=apiarist.scaleMin=1      | 0 | The stack file switches the service off
          """)
  void thePlanSaysWhenItLowersReplicas(String words, int replicas, String advice) {
    deploy("web:1 replicas=2");
    stack.scaleByHand("web", 3);

    assertThat(deploy("web:1 " + words))
        .contains("warning: shop_web: its replicas will go from 3 to " + replicas + ". " + advice);
    assertThat(stack.running()).hasSize(replicas);
  }

  @ParameterizedTest
  @CsvSource({"replicas=2 label=apiarist.scaleMax=3, 3", "replicas=3, 3", "replicas=4, 4"})
  void thePlanDoesNotWarnOfReplicasThatStay(String words, int replicas) {
    deploy("web:1 replicas=2");
    stack.scaleByHand("web", 3);

    assertThat(deploy("web:2 " + words)).doesNotContain("warning");
    assertThat(stack.running()).hasSize(replicas);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"depends_on=db", "", "failure_action=rollback", "attempts=2", "start-first"})
  void aSlowDatabaseFailsNoRelease(String words) {
    String web = " replicas=2 needs=db monitor=5 " + words;
    deploy("db:1" + SLOW, "web:1" + web);

    assertThat(deploy("db:2" + SLOW, "web:2" + web)).containsOnlyOnce("shop_web: is resumed");
    assertThat(stack.running()).containsExactly("db:2", "web:2", "web:2");
  }

  @Test
  void twoFailingServicesDoNotExcuseEachOther() {
    assertThat(failToDeploy("a:1 crashes depends_on=b", "b:1 crashes depends_on=a"))
        .contains("the release has failed");
  }

  @ParameterizedTest
  @CsvSource({
    "web:missing,                      no digest",
    "web:2 constraint=node.role=a,     key==value",
    "web:2 memory=1,                   4 MiB",
    "web:2 global,                     cannot change its mode",
    "web:2 port=80,                    belongs to shop_api",
    "web:2 label=apiarist.migration=x, true or false",
    "web:2 label=apiarist.migration=1, mode: replicated-job",
    "seed:1 job start-first,           update_config",
    "store:1 migration volume=data,    several nodes"
  })
  void aKnownFaultChangesNoService(String service, String cause) {
    deploy("api:1 port=80", "web:1");

    assertThat(failToDeploy("api:2 port=80", service)).contains(cause, "No service has changed");
    assertThat(stack.spec("api").image().name()).isEqualTo("api:1");
  }

  @Test
  void undoesARenameThatFails() {
    deploy("web:1 port=80");

    failToDeploy("front:2 port=80 crashes", "--prune");

    assertThat(stack.services()).containsExactly("web");
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void restoresAServiceWithAVolumeIfNoNewTaskCouldStart() {
    deploy("app:1 volume=uploads on=a");

    failToDeploy("app:missing volume=uploads on=a", "--resolve-image=never");

    assertThat(stack.running()).containsExactly("app:1");
  }

  @Test
  void anOldFaultDoesNotUndoTheFixOfAnotherService() {
    deploy("web:1", "worker:1 needs=db", "db:1");
    stack.scaleByHand("db", 0);
    stack.pass(10);
    stack.restartByHand("worker");
    stack.pass(30);

    assertThat(failToDeploy("web:2", "worker:1 needs=db", "--prune"))
        .contains("except for shop_worker");
    assertThat(stack.running()).contains("web:2");
    assertThat(stack.services()).contains("db");
  }

  @Test
  void aReleaseThatFailedItsCheckIsNeverATarget() {
    deploy("web:1");
    failToDeploy("web:2", "--check=false", "--no-rollback");

    failToDeploy("web:3 crashes");

    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void namesTheFlagThatAPrivateImageNeeds() {
    stack.engine.registry.requireLogin("login");
    deploy("web:1", "--with-registry-auth");

    assertThat(failToDeploy("web:1")).contains("so it keeps", "--with-registry-auth");
    assertThat(failToDeploy("web:2")).contains("No service has changed", "--with-registry-auth");
  }

  @Test
  void anIgnoredLabelIsNoRefusedRoute() {
    String route = " label=apiarist.port=80 label=apiarist.servicePath=/";

    assertThat(deploy("web:1" + route + " label=apiarist.protocol=H2"))
        .containsOnlyOnce("warning")
        .contains("warning: shop_web: its label apiarist.protocol", "H2. The label has no effect")
        .doesNotContain("refuses");
  }

  @Test
  void requestsThePageAfterTheServicesAndBeforeTheUsersCheck() {
    deploy("web:1");

    assertThat(deploy("web:2", "--probe=web:2", "--check=true"))
        .containsSubsequence(
            "the check will request http://shop.test/", "the check will run",
            "the check: requests http://shop.test/", "the check: is running");
  }

  @Test
  void aFailedPagePrintsTheLogOfItsServiceAndRollsBack() {
    deploy("web:1");

    assertThat(failToDeploy("web:2", "--probe=web:3"))
        .containsSubsequence(
            "shop_web has logged", "the check: http://shop.test/ answers 500", "It is rolled back");
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void aReleaseThatTimedOutBeforeItsPageWasRequestedIsNeverATarget() {
    deploy("web:1");
    failToDeploy("web:2 health starts=30", "--probe=web:2", "--timeout=10");
    stack.pass(120);

    failToDeploy("web:3 crashes");

    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void waitsForTheLockOfAKilledCommandForUnderTwoMinutes() {
    new StackLock(swarm(), "another command")
        .acquire(new Waiter(stack.engine.time, Duration.ZERO, _ -> {}));
    Instant killed = stack.engine.time.instant();

    assertThat(failToDeploy("web:1", "--timeout=60")).contains("is locked by another command");
    assertThat(stack.services()).isEmpty();
    deploy("web:1");
    assertThat(stack.engine.time.instant()).isBefore(killed.plusSeconds(120));
  }

  @Test
  void writesNothingAfterItHasLostItsLock() {
    stack.engine.time.after(
        10, () -> swarm().stored(Stored.CONFIGS, "apiarist.lock").forEach(swarm()::remove));

    assertThat(failToDeploy("migrate:1 migration completes=60", "web:1"))
        .contains("the lock of shop is lost");
    assertThat(stack.services()).doesNotContain("web");
  }

  @Test
  void repeatsNoJobThatHasOutlastedItsWatch() {
    String job = "seed:1 restart=on-failure completes=30";
    assertThat(deploy(job)).contains("counts as a server");
    stack.pass(60);

    assertThat(failToDeploy(job, "web:1")).contains("except for shop_seed", "apiarist.kind");
    deploy(job + " label=apiarist.kind=job", "web:1");

    assertThat(stack.started()).containsExactly("seed:1", "web:1");
  }

  @Test
  void writesNoServerWhileItWaitsForARunningJob() {
    deploy("api:1", "backfill:1 job completes=600", "--detach");
    stack.pass(10);

    assertThat(failToDeploy("api:2 crashes", "backfill:2 job completes"))
        .contains("its run has not ended");
    assertThat(stack.running()).containsExactly("api:1", "backfill:1");
  }

  @Test
  void aNewServiceWithoutANodeDelaysNoRollback() {
    deploy("web:1");

    assertThat(failToDeploy("web:2 crashes", "cache:1 volume=cache on=nowhere"))
        .contains("It is rolled back");
  }

  @Test
  void aRepetitionStillWaitsForAllNewReplicas() {
    deploy("web:1 memory=1024");

    failToDeploy("web:1 memory=1024 replicas=70", "--timeout=15");

    assertThat(failToDeploy("web:1 memory=1024 replicas=70", "--timeout=15")).contains("timed out");
  }

  @Test
  void oneFailedRunOfARepeatingJobHoldsNoDeploymentBack() {
    String job = "report:1 delay=600 needs=db completes=3";
    deploy("db:1");
    deploy("db:1", job);
    stack.scaleByHand("db", 0);
    stack.pass(630);

    assertThat(deploy("db:1", job)).contains("shop_report is unchanged");
  }

  @Test
  void namesTheWaitOfAnUpdateConfig() {
    deploy("web:1");

    assertThat(failToDeploy("web:2 monitor=600", "--timeout=320"))
        .contains(
            "1 of 1 updated tasks run: Swarm waits for the delay and monitor of its update_config");
  }

  @ParameterizedTest
  @ValueSource(strings = {"web:1", "web:2"})
  void aServerThatWasStoppedBeforeItsFirstSuccessIsNoFinishedJob(String web) {
    String queue = " restart=on-failure monitor=5";
    failToDeploy("queue:1" + queue, "web:1", "--check=false");
    deploy("queue:2" + queue, "web:1", "--detach");
    stack.pass(60);
    stack.engine.swarm.complete(stack.id("queue"));
    stack.pass(10);

    assertThat(failToDeploy("queue:2" + queue, web))
        .contains("except for shop_queue", "apiarist.kind");
    assertThat(stack.started()).containsOnlyOnce("queue:2");
  }

  @Test
  void aLongJobOfADetachedReleaseCountsAsFinished() {
    String job = "seed:1 restart=on-failure completes=30";
    deploy(job, "--detach");
    stack.pass(60);

    assertThat(deploy(job)).contains("counts as a job");
  }

  @Test
  void aNewDatabaseIsNotExcusedByItsOwnClient() {
    failToDeploy("db:1 volume=data on=a health starts=12 crashes=2", "web:1 depends_on=db");

    assertThat(stack.started()).filteredOn("db:1"::equals).hasSize(3);
  }

  @Test
  void aBrokenVersionThatSwarmHasRestoredDoesNotFailItsFix() {
    String db = " volume=data on=a starts=2 delay=1 monitor=2";
    String api = " health needs=db replicas=2 delay=1 monitor=2 failure_action=rollback";
    failToDeploy("db:1" + db, "api:1 crashes=2" + api);

    assertThat(deploy("db:2" + db, "api:2" + api, "--watch=3")).contains("shop_api: is resumed");
    assertThat(stack.running()).containsExactly("api:2", "api:2", "db:2");
  }
}
