package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The endpoints behave like those of Docker Scaler. Services are rescheduled by a forced update.
 */
@DisplayName("POST /v1/reschedule-services and /v1/reschedule-service")
class RescheduleEndpointTest {
  private static final String ALL = "/v1/reschedule-services";
  private static final String ONE = "/v1/reschedule-service?service=";
  private static final Map<String, String> OPTED_IN = Map.of("com.df.reschedule", "true");

  private final TestWebhook bench = TestWebhook.standard();

  @BeforeEach
  void services() {
    bench.service("web", OPTED_IN);
    bench.service("plain", Map.of());
    bench.service("resfalse", Map.of("com.df.reschedule", "false"));
    bench.swarm.createGlobalService("globalsvc", OPTED_IN, List.of());
  }

  @Test
  void forcesAnUpdateOfOneService() {
    Answer answer = bench.post(ONE + "web");

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary()).isEqualTo("OK: Rescheduled service: web");
    assertThat(bench.swarm.forcedUpdates()).containsExactly(bench.swarm.service("web").id());
  }

  @ParameterizedTest
  @CsvSource({
    "resfalse,resfalse is not labeled with com.df.reschedule=true (com.df.reschedule=false)",
    "plain,plain is not labeled with com.df.reschedule=true (no label)"
  })
  void refusesAServiceThatDidNotOptIn(String service, String message) {
    Answer answer = bench.post(ONE + service);

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary()).isEqualTo("NOK: " + message);
    assertThat(bench.swarm.forcedUpdates()).isEmpty();
  }

  @Test
  void updatesAGlobalService() {
    assertThat(bench.post(ONE + "globalsvc").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"BAD", "''"})
  void failsForAnUnknownService(String service) {
    Answer answer = bench.post(ONE + service);

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo(
            "NOK: Unable to inspect service %s: Error: No such service: %s"
                .formatted(service, service));
  }

  @ParameterizedTest
  @CsvSource({
    "IN_PROGRESS,an update or rollback of it is in progress",
    "PAUSED,an update or rollback of it is paused half-way"
  })
  void refusesAServiceWithAnUnfinishedUpdate(Service.UpdateStatus update, String why) {
    bench.swarm.setUpdateStatus(bench.swarm.service("web").id(), update);

    Answer one = bench.post(ONE + "web");
    assertThat(one.status()).isEqualTo(409);
    assertThat(one.summary()).isEqualTo("NOK: web is not rescheduled: " + why);
    assertThat(bench.journal.decisions().getLast().outcome()).isEqualTo(Decision.Outcome.REFUSED);

    Answer all = bench.post(ALL);
    assertThat(all.status()).isEqualTo(200);
    assertThat(all.summary()).isEqualTo("OK: globalsvc rescheduled; skipped web: " + why);
    assertThat(bench.journal.decisions().getLast().reason()).endsWith("skipped web: " + why);
    assertThat(bench.swarm.forcedUpdates()).containsExactly(bench.swarm.service("globalsvc").id());
  }

  @Test
  void refusesAllServicesDuringAPause() {
    PauseParameter.write(bench.parameters, new Pause("alice", Optional.empty()));

    Answer answer = bench.post(ALL);

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary())
        .isEqualTo(
            "NOK: No service is rescheduled: Apiarist is paused by alice until ./apiarist resume");
    assertThat(bench.journal.decisions().getLast().outcome()).isEqualTo(Decision.Outcome.REFUSED);
    assertThat(bench.swarm.forcedUpdates()).isEmpty();
  }

  @Test
  void skipsAServiceThatCouldLeaveItsLocalVolume() {
    bench.swarm.change(bench.swarm.service("web").id(), it -> it.localVolumes());
    bench.swarm.change(bench.swarm.service("globalsvc").id(), it -> it.localVolumes());

    Answer one = bench.post(ONE + "web");

    assertThat(one.status()).isEqualTo(409);
    assertThat(one.summary()).contains("empty local volume", "node.hostname==NODE");
    assertThat(bench.post(ALL).summary()).startsWith("OK: globalsvc rescheduled; skipped web: ");
    assertThat(bench.swarm.forcedUpdates()).containsExactly(bench.swarm.service("globalsvc").id());
  }

  @Test
  void updatesAServiceWithALocalVolumeThatIsPinnedOrMayMove() {
    bench.service("cache", Map.of("com.df.reschedule", "true", "apiarist.evacuate", "true"));
    bench.swarm.change(bench.swarm.service("cache").id(), it -> it.localVolumes());
    bench.swarm.change(
        bench.swarm.service("web").id(),
        it -> it.localVolumes().constraints(List.of("node.hostname==one")));

    assertThat(bench.post(ALL).summary()).isEqualTo("OK: web, globalsvc, cache rescheduled");
  }

  @Test
  void doesNotRepeatTheRunOfAJob() {
    bench.service("report", Map.of("com.df.reschedule", "true", "apiarist.cron", "@daily"));
    bench.swarm.change(
        bench.swarm.service("report").id(), it -> it.restarts(Service.RestartPolicy.NEVER));
    bench.swarm.change(bench.swarm.service("web").id(), it -> it.mode(Service.Mode.REPLICATED_JOB));

    assertThat(bench.post(ONE + "report").summary()).contains("would run again");
    assertThat(bench.post(ONE + "web").summary()).contains("would run again");
    assertThat(bench.swarm.forcedUpdates()).isEmpty();
  }

  @Test
  void reportsAFailedUpdate() {
    bench.failing.before("forceUpdate", ErrorCode.STALE_VERSION);

    Answer answer = bench.post(ONE + "web");

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo(
            "NOK: Unable to reschedule service: forceUpdate was told to fail: STALE_VERSION");
  }

  @ParameterizedTest
  @CsvSource({"'',''", "'',garbage", "?service=plain,''"})
  void updatesEveryServiceThatOptedIn(String query, String body) {
    Answer answer = bench.post(ALL + query, body);

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary()).isEqualTo("OK: web, globalsvc rescheduled");
    assertThat(bench.swarm.forcedUpdates()).hasSize(2);
    bench
        .journal
        .assertDecisions(DecisionKind.RESCHEDULE, Subject.other("services"), Decision.Outcome.DONE)
        .flatExtracting(Decision::concerns)
        .containsExactlyInAnyOrder(Subject.service("web"), Subject.service("globalsvc"));
  }

  @Test
  void continuesAfterAServiceThatFails() {
    bench.failing.beforeArgument("forceUpdate", "service-web", ErrorCode.STALE_VERSION);

    Answer answer = bench.post(ALL);

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary()).isEqualTo("NOK: web failed to reschedule (globalsvc succeeded)");
  }

  @Test
  void reportsThatEveryServiceFailed() {
    bench.failing.before("forceUpdate", ErrorCode.REFUSED);

    assertThat(bench.post(ALL).summary()).isEqualTo("NOK: web, globalsvc failed to reschedule");
  }

  @Test
  void stopsWhenTheSwarmBecomesUnreachable() {
    bench.failing.before("forceUpdate", ErrorCode.SWARM_UNREACHABLE);

    assertThat(bench.post(ALL).summary()).isEqualTo("NOK: web, globalsvc failed to reschedule");
    assertThat(bench.interruptions.calls()).containsOnlyOnce("SwarmClient.forceUpdate");
  }

  @Test
  void reportsThatServicesCannotBeListed() {
    bench.swarm.setUnresponsive(true);

    Answer answer = bench.post(ALL);

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.summary())
        .isEqualTo("NOK: Unable to get service list to reschedule: no manager answered in time");
  }

  @Test
  void reportsThatNoServiceOptedIn() {
    TestWebhook bare = TestWebhook.standard();
    bare.service("plain", Map.of());

    assertThat(bare.post(ALL).summary()).isEqualTo("OK: No services to reschedule");
  }

  @Test
  void acceptsTheLabelOfApiarist() {
    bench.service("ours", Map.of("apiarist.reschedule", "true"));

    assertThat(bench.post(ONE + "ours").status()).isEqualTo(200);
  }

  @Test
  void prefersTheLabelOfApiarist() {
    bench.service("ours", Map.of("apiarist.reschedule", "false", "com.df.reschedule", "true"));

    assertThat(bench.post(ONE + "ours").summary())
        .isEqualTo(
            "NOK: ours is not labeled with com.df.reschedule=true (apiarist.reschedule=false)");
    assertThat(bench.post(ALL).summary()).isEqualTo("OK: web, globalsvc rescheduled");
  }

  @Test
  void updatesAServiceOncePerSecond() {
    assertThat(bench.post(ONE + "web").summary()).isEqualTo("OK: Rescheduled service: web");
    bench.clock.advance(Duration.ofMillis(999));
    assertThat(bench.post(ONE + "web").summary()).isEqualTo("OK: Rescheduled service: web");
    assertThat(bench.post(ALL).summary()).isEqualTo("OK: web, globalsvc rescheduled");
    assertThat(bench.swarm.forcedUpdates()).hasSize(2);

    bench.swarm.setUpdateStatus(bench.swarm.service("web").id(), Service.UpdateStatus.COMPLETED);
    bench.clock.advance(Duration.ofMillis(1));
    bench.post(ONE + "web");

    assertThat(bench.swarm.forcedUpdates()).hasSize(3);
  }

  @Test
  void retriesAFailedUpdate() {
    bench.failing.before("forceUpdate", ErrorCode.SWARM_UNAVAILABLE);
    assertThat(bench.post(ONE + "web").status()).isEqualTo(500);
    bench.failing.reset();

    assertThat(bench.post(ONE + "web").status()).isEqualTo(200);
    assertThat(bench.swarm.forcedUpdates()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"claim", "claimedUntil"})
  void updatesAServiceWhenTheLeaseCannotBeStored(String call) {
    bench.failing.before(call, ErrorCode.CLOUD_UNAVAILABLE);

    assertThat(bench.post(ONE + "web").summary()).isEqualTo("OK: Rescheduled service: web");
    assertThat(bench.swarm.forcedUpdates()).hasSize(1);
  }

  @Test
  void updatesAServiceOnRetryWhenTheFunctionWasKilled() {
    for (int call = 0; ; call++) {
      TestWebhook fresh = TestWebhook.standard();
      fresh.service("web", OPTED_IN);
      fresh.interruptions.killBeforeCall(call);
      boolean killed = killed(fresh);
      fresh.failing.revive();
      fresh.interruptions.killBeforeCall(Interruptions.NEVER);
      fresh.post(ALL);
      assertThat(fresh.swarm.forcedUpdates())
          .as("killed before call %d", call)
          .hasSizeBetween(1, 2);
      if (!killed) {
        assertThat(call).as("number of calls").isGreaterThanOrEqualTo(4);
        return;
      }
    }
  }

  private static boolean killed(TestWebhook bench) {
    try {
      bench.post(ALL);
      return false;
    } catch (FunctionKilledError killed) {
      return true;
    }
  }
}
