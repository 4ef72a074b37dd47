package dev.apiarist.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that restart together, and that need each other without saying so. */
class JointRestartTest extends StackScenario {
  private static final String SLOW = " health starts=25 monitor=5";

  @ParameterizedTest
  @ValueSource(
      strings = {"", "replicas=2", "health", "depends_on=cache", "failure_action=continue"})
  void aProxyMayFailWhileItsUpstreamRestarts(String words) {
    String proxy = " needs=api monitor=5 " + words;
    deploy("cache:1", "api:1" + SLOW, "proxy:1" + proxy);

    deploy("cache:1", "api:2" + SLOW, "proxy:2" + proxy);
    assertThat(stack.running()).containsOnly("api:2", "cache:1", "proxy:2");
    rollBack();
    assertThat(stack.running()).containsOnly("api:1", "cache:1", "proxy:1");
  }

  @Test
  void theUpstreamMayBeNew() {
    deploy("proxy:1");

    deploy("api:2" + SLOW, "proxy:2 needs=api");
  }

  @Test
  void aChainStartsLinkByLink() {
    deploy("auth:1", "api:1", "proxy:1");

    deploy("auth:2" + SLOW, "api:2 needs=auth" + SLOW, "proxy:2 needs=api monitor=5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crashes",
        "crashes=4",
        "health crashes=2",
        "health unhealthy",
        "crashes attempts=1"
      })
  void twoServicesThatCrashAreSoonRolledBack(String flaw) {
    deploy("api:1 monitor=5", "proxy:1 monitor=5");
    Instant start = stack.engine.time.instant();

    failToDeploy("api:2 " + flaw, "proxy:2 " + flaw);

    assertThat(stack.running()).containsExactly("api:1", "proxy:1");
    assertThat(stack.engine.time.instant()).isBefore(start.plusSeconds(60));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--timeout=60", "--timeout=1800"})
  void aServiceThatNeverStartsDelaysARollbackByFiveMinutesAtMost(String timeout) {
    deploy("api:1 monitor=5", "web:1 port=80 monitor=5");
    Instant start = stack.engine.time.instant();

    failToDeploy("api:2 health starts=9999", "web:2 port=80 delay=900 crashes", timeout);

    assertThat(stack.running()).containsExactly("api:1", "web:1");
    assertThat(stack.engine.time.instant()).isBefore(start.plusSeconds(330));
  }

  @Test
  void aGuessRepeatsNoUpdateThatSwarmHasReverted() {
    deploy("api:1", "web:1");

    assertThat(failToDeploy("api:2" + SLOW, "web:2 crashes failure_action=rollback"))
        .doesNotContain("shop_web: is resumed");
  }

  @Test
  void aGuessGivesAJobNoFurtherAttempts() {
    deploy("api:1");

    failToDeploy("api:2" + SLOW, "seed:1 job restart=on-failure attempts=1 crashes");

    assertThat(stack.started()).filteredOn("seed:1"::equals).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void aLinkOfAChainMayFailMoreOftenThanSwarmLists() {
    String db = " volume=data on=a" + SLOW;
    deploy("db:1" + db, "api:1", "proxy:1");

    deploy("db:2" + db, "api:2 needs=db delay=1" + SLOW, "proxy:2 needs=api delay=1 monitor=5");

    assertThat(stack.started()).filteredOn("api:2"::equals).hasSizeGreaterThan(6);
  }

  @Test
  void aLateCrashIsNotForgivenBecauseAnotherServiceWasStarting() {
    deploy("api:1", "web:1");

    failToDeploy("api:2" + SLOW, "web:2 crashes=20 monitor=2 delay=1", "--watch=3");

    assertThat(stack.running()).containsExactly("api:1", "web:1");
  }

  @Test
  void aLateCrashDoesNotSpreadWhileAJobRuns() {
    String web = " replicas=4 health starts=15 monitor=2";
    deploy("web:1" + web);

    failToDeploy("web:2 crashes=8 delay=30" + web, "report:1 job completes=100");

    assertThat(stack.started()).filteredOn("web:2"::equals).hasSize(2);
  }

  @Test
  void aLateCrashIsRolledBackSoonAfterItsDependencyHasStarted() {
    String web = " replicas=4 health starts=15 monitor=2 depends_on=db";
    deploy("db:1", "web:1" + web);
    Instant start = stack.engine.time.instant();

    assertThat(failToDeploy("db:2 health starts=100", "web:2 crashes=8" + web))
        .contains("warning: Swarm has not paused the update");

    assertThat(stack.running()).containsOnly("db:1", "web:1");
    assertThat(stack.engine.time.instant()).isBefore(start.plusSeconds(300));
  }

  @Test
  void aClientMayNeedTheNewVersionWhileTheOldOneServes() {
    deploy("api:1 start-first" + SLOW, "web:1");

    deploy("api:2 start-first" + SLOW, "web:2 needs=api:2 monitor=5");

    assertThat(stack.running()).containsExactly("api:2", "web:2");
  }
}
