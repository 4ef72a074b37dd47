package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack that Docker's command has deployed, with its finished jobs and its old faults. */
class InheritedStackTest extends StackScenario {
  private static final String GPU = "gpu:1 on=nowhere";
  private static final String SEED = "seed:1 completes secret=password ";
  private static final String SETUP = "setup:1 restart=none crashes";

  private void inherit(String... services) {
    stack.deployByHand(services);
    stack.pass(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {GPU, GPU + " secret=password"})
  void aServiceWithoutANodeHoldsNoReleaseBack(String gpu) {
    inherit("web:1", gpu);

    assertThat(failToDeploy("web:2", gpu, "--check=true"))
        .contains("the check: is running", "release 2, except for shop_gpu", "no suitable node");
    failToDeploy("web:3 crashes", gpu);

    assertThat(stack.running()).containsExactly("web:2");
  }

  @Test
  void aNewServiceWithoutANodeIsAwaitedOnlyOnce() {
    inherit("web:1");
    assertThat(failToDeploy("web:2", GPU)).contains("timed out");

    failToDeploy("web:3 crashes", GPU);

    assertThat(stack.running()).containsExactly("web:2");
    assertThat(failToDeploy("web:4", GPU))
        .contains("except for shop_gpu")
        .doesNotContain("timed out");
  }

  @Test
  void aVersionThatHasLostItsNodeIsNoOldFault() {
    inherit("web:1");
    failToDeploy("web:2 on=nowhere");

    assertThat(failToDeploy("web:2 on=nowhere")).contains("timed out");
  }

  @Test
  void aClusterGetsTenMinutesToAddANode() {
    stack.engine.swarm.join(
        "c",
        "10.0.0.3",
        Node.Role.WORKER,
        Node.Availability.ACTIVE,
        Map.of("apiarist.instance", "i-0123456789abcdef0"));
    inherit("web:1", GPU);

    assertThat(failToDeploy("web:2", GPU)).contains("timed out", "no node for 10 minutes");
    stack.pass(420);
    assertThat(failToDeploy("web:2", GPU, "--timeout=5")).contains("except for shop_gpu");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GPU,
        GPU + " secret=password",
        SETUP,
        SETUP + " secret=password",
        "legacy:1 crashes"
      })
  void aRollbackReturnsToADetachedReleaseBesideAnOldFault(String fault) {
    inherit("web:1", fault);
    deploy("web:2", fault, "--detach");
    stack.pass(60);

    failToDeploy("web:3 crashes", fault);

    assertThat(stack.running()).contains("web:2");
    assertThat(failToDeploy("web:4", fault)).contains("The release is not the cause");
  }

  @Test
  void aRollbackNeverReturnsToAReleaseThatFailedItsCheck() {
    inherit("web:1", GPU);
    assertThat(failToDeploy("web:2", GPU, "--check=false", "--no-rollback"))
        .contains("the release has failed");

    failToDeploy("web:3 crashes", GPU);

    assertThat(stack.running()).containsExactly("web:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart=none",
        "restart=on-failure",
        "restart=on-failure health",
        "job",
        "job completes=40"
      })
  void aJobDoesNotRunAgainForTheNameOfItsSecret(String words) {
    inherit("web:1 secret=password", SEED + words);

    assertThat(stack.deploy("web:1 secret=password", SEED + words).output())
        .contains(
            "shop_web will restart: Secrets", "shop_seed: it is left with its present secrets");
    stack.deploy("web:2 secret=password", SEED + words);
    stack.rollBack();

    assertThat(stack.started()).contains("web:2").containsOnlyOnce("seed:1");
  }

  @Test
  void aJobThatWasLeftMayGetALabel() {
    inherit(SEED + "restart=on-failure");

    deploy(SEED + "restart=on-failure label=apiarist.kind=job");

    assertThat(stack.started()).containsExactly("seed:1");
  }

  @Test
  void aChangedJobRunsWithTheVersionOfItsSecret() {
    inherit(SEED + "job");

    deploy("seed:2 job completes secret=password");
    assertThat(stack.spec("seed").configsAndSecrets()).containsValue("shop_password-000000000001");
    deploy("seed:2 job completes secret=password-000000000002");

    assertThat(stack.started()).containsExactly("seed:1", "seed:2", "seed:2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SETUP,
        SETUP + " secret=password",
        SETUP + " job",
        SETUP + " restart=on-failure secret=password"
      })
  void aJobThatHadFailedRollsNoReleaseBack(String setup) {
    inherit("web:1", setup);

    for (String web : List.of("web:1", "web:2", "web:3")) {
      assertThat(failToDeploy(web, setup))
          .contains("except for shop_setup. The release is not the cause");
      assertThat(stack.running()).contains(web);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SETUP + " env=A=1", SETUP + " migration"})
  void aChangedJobOrAMigrationStillFailsTheRelease(String changed) {
    inherit("web:1", SETUP);
    failToDeploy("web:1", SETUP);

    assertThat(failToDeploy("web:2", changed)).contains("the release has failed");
    assertThat(stack.running()).containsExactly("web:1");
  }

  @Test
  void aRollbackNamesAnOldJobThatFailsAndIsRemovedMeanwhile() {
    String setup = "setup:1 restart=none crashes=5";
    inherit("web:1", setup);

    assertThat(failToDeploy("web:2 crashes failure_action=rollback", setup))
        .contains("It is rolled back to release 1, except for shop_setup");
    assertThat(stack.services()).containsExactly("web");
  }

  @Test
  void aJobThatWasLeftRunsWhenItsSecretIsKnownToChange() {
    String seed = "seed:1 completes job secret=password";
    inherit("web:1 secret=password", seed);
    deploy("web:1 secret=password", seed);

    deploy("web:1 secret=password-000000000002", seed + "-000000000002");

    assertThat(stack.started()).filteredOn("seed:1"::equals).hasSize(2);
  }

  @Test
  void aJobThatHadWorkedIsNoOldFaultWhenItIsAddedAgain() {
    String seed = "seed:1 restart=none completes=5 needs=web:1";
    deploy("web:1");
    deploy("web:1", seed);
    deploy("web:2", "--prune");

    assertThat(failToDeploy("web:3", seed)).contains("the release has failed");
    assertThat(stack.running()).containsExactly("web:2");
  }
}
