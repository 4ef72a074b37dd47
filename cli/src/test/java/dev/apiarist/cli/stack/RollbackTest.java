package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.release.Releases;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackTest extends StackScenario {
  @Test
  void listsTheReleasesAndRestoresTheChosenOne() {
    deploy("web:1");
    deploy("web:2");
    failToDeploy("web:3 crashes");
    deploy("web:4");

    assertThat(failToRollBack("--to=3")).contains("no release 3 that has succeeded");
    rollBack("--to=1");
    assertThat(stack.running()).containsExactly("web:1");
    rollBack("--to=2");
    assertThat(stack.running()).containsExactly("web:2");
    assertThat(new ReleaseList(new Releases(swarm()).read()).table())
        .containsSubsequence(
            "withdrawn", "web:4", "failed", "web:3", "current", "web:2", "succeeded", "web:1");
  }

  @Test
  void asksBeforeItWithdrawsAGoodReleaseAfterAFailedOne() {
    deploy("web:1");
    deploy("web:2");
    failToDeploy("web:3 crashes");
    stack.confirmation = RollbackTest::decline;
    String warning = "the failed release 3 is already undone. This rollback would undo release 2";

    assertThat(rollBack("--dry-run")).contains(warning);
    assertThat(failToRollBack()).contains(warning, "declined: Roll back to release 1?");
    assertThat(failToRollBack("--service=web")).contains(warning, "declined");
    assertThat(stack.running()).containsExactly("web:2");

    stack.confirmation = _ -> {};
    assertThat(rollBack()).contains(warning);
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void asksNothingIfTheFailedReleaseRemainsOrTheTargetIsNamed() {
    deploy("web:1");
    deploy("web:2");
    failToDeploy("web:3 crashes", "--no-rollback");
    stack.confirmation = RollbackTest::decline;

    assertThat(rollBack()).doesNotContain("already undone");
    assertThat(rollBack("--to=1")).doesNotContain("already undone");
  }

  private static void decline(String question) {
    throw new CommandException("declined: " + question);
  }

  @Test
  void aRepeatedDeploymentDoesNotDisplaceTheTarget() {
    deploy("web:1");
    deploy("web:2");
    stack.scaleByHand("web", 3);
    deploy("web:2");

    rollBack();

    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void undoesOnlyTheLastOfSeveralDetachedDeployments() {
    for (String web : List.of("web:1", "web:2", "web:3")) {
      deploy(web, "--detach");
      stack.pass(60);
    }

    rollBack();

    assertThat(stack.running()).containsExactly("web:2");
  }

  @Test
  void restoresAScheduledJobWithoutARun() {
    deploy("dump:1 cron volume=dumps");
    deploy("dump:2 cron volume=dumps");

    rollBack();

    assertThat(stack.spec("dump").image().name()).isEqualTo("dump:1");
    assertThat(stack.started()).isEmpty();
  }

  @Test
  void restoresTheOtherServicesIfAPortIsTaken() {
    deploy("app:1 port=80", "worker:1");
    deploy("app:2", "proxy:1 port=80", "worker:2");

    assertThat(failToRollBack()).contains("belongs to shop_proxy");
    assertThat(stack.running()).containsExactly("app:2", "proxy:1", "worker:1");
  }

  @ParameterizedTest
  @CsvSource({
    "--quiet, 0, web:1, No such image",
    "--with-registry-auth, 0, web:1, No such image",
    "--with-registry-auth=false, 1, web:2, No such image",
    "--with-registry-auth=false, 1, web:2, failed to resolve reference"
  })
  void leavesNoServiceDownAfterItsLoginHasExpired(
      String flag, int status, String running, String error) {
    stack.engine.containers.pullError = error;
    stack.engine.registry.requireLogin("old");
    deploy("web:1", "--with-registry-auth");
    deploy("web:2", "--with-registry-auth");
    stack.engine.containers.forgetImages();
    stack.scaleByHand("web", 4);
    stack.pass(30);
    stack.engine.registry.requireLogin("new");

    TestStack.Result result = stack.rollBack(flag);

    assertThat(result.status()).as(result.output()).isEqualTo(status);
    assertThat(stack.running()).hasSize(4).containsOnly(running);
  }

  @Test
  void aSecondAttemptSendsTheLoginThatTheFirstOneLacked() {
    stack.engine.registry.requireLogin("old");
    deploy("web:1 monitor=5", "--with-registry-auth");
    failToDeploy("web:2 crashes", "--with-registry-auth", "--no-rollback");
    stack.engine.containers.forgetImages();
    stack.engine.registry.requireLogin("new");
    failToRollBack("--with-registry-auth=false");

    rollBack("--with-registry-auth");

    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void doesNotUndoTheRollbackOfOneService() {
    deploy("web:1", "worker:1");
    deploy("web:2", "worker:2");

    rollBack("--service=web");
    rollBack("--service=web");
    rollBack();

    assertThat(stack.running()).containsExactly("web:1", "worker:1");
  }

  @Test
  void aServiceThatWasNotPrunedDisplacesNoTarget() {
    deploy("web:1", "worker:1 needs=db", "db:1", "old:1");
    stack.scaleByHand("db", 0);
    stack.pass(10);
    stack.restartByHand("worker");
    stack.pass(30);
    String[] files = {"web:2", "worker:1 needs=db", "db:1 replicas=0", "--prune"};
    failToDeploy(files);
    assertThat(failToDeploy(files)).contains("shop_old is not removed", "as release 2");
    stack.scaleByHand("db", 1);
    stack.pass(60);

    rollBack();

    assertThat(stack.running()).containsExactly("db:1", "old:1", "web:1", "worker:1");
  }

  @Test
  void repeatingTheRollbackOfASkippedDatabaseGoesNoFurther() {
    for (int i = 1; i <= 3; i++) {
      deploy("web:" + i, "db:" + i + " volume=data on=a");
    }
    failToRollBack();
    rollBack("--service=db");

    assertThat(failToRollBack("--service=db")).contains("release 2 already", "add --to 1");

    assertThat(stack.running()).containsExactly("db:2", "web:2");
  }

  @Test
  void namesAServerThatWasDownBeforeTheMigrationFailed() {
    deploy("web:1 restart=none port=80 crashes=30");
    stack.pass(60);

    String output = failToDeploy("migrate:2 migration crashes", "web:2 port=80");

    assertThat(output).contains("shop_web: it is not working").doesNotContain("still runs");
  }

  @Test
  void waitsForASkippedDatabaseThatIsStillStarting() {
    String db = " volume=data on=a health starts=60";
    deploy("db:1" + db, "web:1 needs=db monitor=5");
    deploy("db:2" + db, "web:2 needs=db monitor=5", "--detach");
    stack.pass(10);

    assertThat(failToRollBack())
        .contains("shop_db: it keeps its newer")
        .doesNotContain("not working");

    assertThat(stack.running()).containsExactly("db:2", "web:1");
  }

  @Test
  void listsWhyReleasesHaveFailedWithoutTheirLogsOrChecks() {
    deploy("web:1");
    assertThat(failToDeploy("web:2 crashes")).contains("the log of");
    failToDeploy("web:3", "--check=hunter2");

    assertThat(notesOfTheList())
        .contains(
            "Release 2 has failed: shop_web: a task has failed: non-zero exit (1)",
            "Release 3 has failed: the check: it has exited with status 1")
        .doesNotContain("the log of", "hunter2");
  }

  @Test
  void namesAServerThatWasStoppedBeforeTheMigrationFailed() {
    String queue = "queue:1 restart=on-failure";
    String seed = "seed:1 restart=on-failure completes";
    deploy(queue, seed);
    stack.engine.swarm.complete(stack.id("queue"));
    stack.pass(10);

    assertThat(failToDeploy("migrate:2 migration crashes", queue, seed))
        .contains("shop_queue has exited")
        .endsWith("except for shop_queue");
  }

  @ParameterizedTest
  @CsvSource({"web:1 needs=api", "web:1 needs=api port=80 health"})
  void aDetachedReleaseThatBrokeAnUnchangedServiceIsNoTarget(String web) {
    deploy("api:1", web);
    deploy("api:2 starts=9999", web, "--detach");
    stack.pass(10);
    stack.engine.swarm.complete(stack.id("web"));
    stack.pass(120);

    failToDeploy("api:3 crashes", web);

    assertThat(stack.running()).containsExactly("api:1", "web:1");
  }

  @Test
  void aServiceThatHasNeverWorkedStaysAnOldFaultInLaterReleases() {
    String legacy = "legacy:1 crashes";
    stack.deployByHand("web:1", legacy);
    stack.pass(20);
    failToDeploy("web:2", legacy);
    deploy("web:3", legacy, "--detach");
    stack.pass(60);

    failToDeploy("web:4 crashes", legacy);

    assertThat(stack.running()).contains("web:3");
  }

  @Test
  void aReleaseThatBrokeAnUnchangedServiceDoesNotPassByBeingRepeated() {
    String web = "web:1 needs=api delay=1";
    String api = "api:2 starts=9999 monitor=60";
    deploy("api:1", web);
    stack.engine.time.after(20, () -> stack.engine.swarm.complete(stack.id("web")));
    assertThat(failToDeploy(api, web, "--no-rollback")).contains("has failed: shop_web");

    assertThat(failToDeploy(api, web)).contains("It is rolled back to release 1");
    assertThat(stack.running()).containsExactly("api:1", "web:1");
  }

  @Test
  void theSavedCauseNamesBothAProxyAndItsCrashingUpstream() {
    deploy("cache:1", "proxy:1", "web:1");

    failToDeploy("cache:2", "proxy:2 needs=web delay=1", "web:2 starts=9 crashes=3");

    assertThat(notesOfTheList())
        .contains("shop_proxy: a task has failed", "shop_web: a task has failed")
        .doesNotContain("shop_cache");
  }

  @Test
  void aServiceThatRunsAPlaceholderIsNoTarget() {
    deploy("db:1");
    stack.deployByHand("db:1 placeholder");
    stack.pass(60);

    failToDeploy("db:2 crashes");

    assertThat(stack.spec("db").runsPlaceholder()).isFalse();
  }

  @Test
  void warnsIfTheOnlyTargetRunsAPlaceholder() {
    stack.deployByHand("db:1 placeholder");
    stack.pass(60);

    assertThat(failToDeploy("db:2 crashes")).contains("it only runs a placeholder");
  }

  private String notesOfTheList() {
    return String.join("\n", new ReleaseList(new Releases(swarm()).read()).notes());
  }
}
