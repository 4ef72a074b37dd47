package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Locks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When scaling a service is refused, and how repeated notifications are handled. */
class ServiceScalerGuardsTest {
  private static final String UP = "/v1/scale-service?service=web&scale=up";
  private static final String DOWN = "/v1/scale-service?service=web&scale=down";

  private final TestWebhook bench = TestWebhook.standard();
  private final ServiceId web = bench.swarm.createService("web", 2, Map.of(), List.of());

  @BeforeEach
  void remember() {
    bench.rememberManagers();
  }

  @Nested
  class AService {
    @ParameterizedTest
    @CsvSource({
      "IN_PROGRESS,an update or rollback of it is in progress. Ask again when it has ended",
      "PAUSED,'an update or rollback of it is paused half-way. Deploy a fix, or roll it back'"
    })
    void isNotScaledDuringAnUpdate(Service.UpdateStatus update, String why) {
      bench.swarm.setUpdateStatus(web, update);

      assertRefused(bench.post(UP), "web is not scaled from 2 to 3 replicas: " + why);
      assertThat(bench.swarm.service("web").updateStatus()).isEqualTo(update);
      assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void reportsItsBoundEvenDuringAnUpdate() {
      bench.swarm.scale(web, 5);
      bench.swarm.setUpdateStatus(web, Service.UpdateStatus.IN_PROGRESS);

      assertThat(bench.post(UP).summary()).startsWith("OK: web is already scaled to the maximum");
    }

    @Test
    void hasACoolDownForEachDirection() {
      bench.services = TestWebhook.services(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);

      assertThat(bench.post(UP).status()).isEqualTo(200);
      assertRefused(
          bench.post(UP),
          "web is not scaled from 3 to 4 replicas: it cools down until 2026-11-21T08:03:00Z");
      assertThat(bench.post(DOWN).summary()).contains("from 3 to 2");
      bench.clock.advance(Duration.ofMinutes(3));
      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
    }

    @Test
    void isNotScaledDownSoonAfterARequestToScaleUp() {
      bench.services = TestWebhook.services(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(5));

      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
      bench.clock.advance(Duration.ofMinutes(4));
      assertRefused(
          bench.post(DOWN),
          "web is not scaled from 3 to 2 replicas: it is in the stabilization window after a request to scale up,"
              + " until 2026-11-21T08:05:00Z");
      bench.clock.advance(Duration.ofMinutes(1));
      assertThat(bench.post(DOWN).summary()).contains("from 3 to 2");
      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
    }

    @Test
    void isScaledUpAfterARequestBelowItsMinimum() {
      bench.services = TestWebhook.services(Duration.ZERO, Duration.ofMinutes(5), Duration.ZERO);
      bench.swarm.scale(web, 1);

      assertThat(bench.post(DOWN).summary()).contains("already descaled to the minimum");
      assertThat(bench.post(UP).summary()).contains("from 1 to 2");
      assertThat(bench.post(DOWN).summary()).contains("from 2 to 1");
      assertRefused(
          bench.post(UP),
          "web is not scaled from 1 to 2 replicas: it is in the stabilization window after a scale-down,"
              + " until 2026-11-21T08:05:00Z");
    }

    @Test
    void isScaledByOneRequestAtATime() {
      bench.swarm.betweenReadAndWrite(
          () -> {
            Answer meanwhile = bench.post(UP);
            assertThat(meanwhile.status()).isEqualTo(500);
            assertThat(meanwhile.summary()).isEqualTo("NOK: another request is scaling web");
          });

      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
      assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void hasOneCoolDownForItsNameAndItsId() {
      bench.services = TestWebhook.services(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);

      ServiceId id = new ServiceId("9mnpnzenvg8p8tdbtq4wvbkcz");
      bench.swarm.createService(id, "api", 2);

      assertThat(bench.post("/v1/scale-service?scale=up&service=api").status()).isEqualTo(200);
      assertThat(bench.post("/v1/scale-service?scale=up&service=" + id).summary())
          .contains("it cools down until 2026-11-21T08:03:00Z");
    }

    @Test
    void hasNoCoolDownWhenItWasNotScaled() {
      bench.services = TestWebhook.services(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);
      bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 2));
      assertThat(bench.post(UP).status()).isEqualTo(500);
      bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 5));
      assertThat(bench.post(UP).summary()).contains("already scaled to the maximum");
      bench.swarm.betweenReadAndWrite(() -> {});
      bench.swarm.scale(web, 2);

      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
    }

    @Test
    void hasAPendingRolloutOnlyWhenItWasScaled() {
      bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 5));
      assertThat(bench.post(UP).summary()).contains("already scaled to the maximum");
      bench.swarm.betweenReadAndWrite(() -> {});
      assertThat(bench.leases.notes("converging", bench.clock.instant())).isEmpty();

      assertThat(bench.post(DOWN).summary()).contains("from 5 to 4");
      assertThat(bench.leases.notes("converging", bench.clock.instant())).hasSize(1);
    }

    @Test
    void prefersTheLabelsOfApiarist() {
      bench.swarm.createService(
          "ours",
          2,
          Map.of(
              "com.df.scaleMax", "3",
              "apiarist.scaleMax", "9",
              "apiarist.scaleUpBy", "4",
              "com.df.scaleMin", "2",
              "apiarist.scaleMin", "none"),
          List.of());

      assertThat(bench.post("/v1/scale-service?service=ours&scale=up").summary())
          .isEqualTo("OK: Scaling ours from 2 to 6 replicas (min: 2, max: 9)");
    }

    @Test
    void usesTheConfiguredLabelsAndDefaults() {
      bench.services =
          new ScalingPolicy.ServiceDefaults(
              2,
              20,
              3,
              2,
              new ScalingPolicy.ServiceDefaults.Labels("x.min", "x.max", "x.up", "x.down"),
              ScalingPolicy.Windows.NONE);
      bench.swarm.createService(
          "other", 6, Map.of("com.df.scaleMax", "1", "x.max", "8"), List.of());

      assertThat(bench.post("/v1/scale-service?service=other&scale=up").summary())
          .isEqualTo("OK: Scaling other from 6 to 8 replicas (min: 2, max: 8)");
      assertThat(bench.post("/v1/scale-service?service=other&scale=down").summary())
          .isEqualTo("OK: Scaling other from 8 to 6 replicas (min: 2, max: 8)");
    }
  }

  @Nested
  class TheManagers {
    @Test
    void areDiscoveredWhenTheirStoredAddressesFail() {
      bench.parameters.put("managers", "[{\"instance\":\"i-1\",\"address\":\"10.255.0.1\"}]");

      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
    }

    @Test
    void areDiscoveredWhenNoAddressIsStored() {
      bench.parameters.put("managers", "[]");

      assertThat(bench.post(UP).summary()).contains("from 2 to 3");
    }
  }

  @Nested
  class UnreachableManagers {
    @Test
    void areCalledOnceBeforeOthers() {
      bench.parameters.put("managers", "[{\"instance\":\"i-1\",\"address\":\"10.255.0.1\"}]");

      bench.post(UP);

      assertThat(swarmCalls())
          .containsExactly("SwarmClient.changeReplicas", "SwarmClient.changeReplicas");
    }

    @Test
    void areCalledOnceWithoutOthers() {
      bench.swarm.setUnresponsive(true);

      assertThat(bench.post(UP).summary()).contains("no manager answers at [10.");
      assertThat(swarmCalls()).containsExactly("SwarmClient.changeReplicas");
    }

    private List<String> swarmCalls() {
      return bench.interruptions.calls().stream()
          .filter(it -> it.startsWith("SwarmClient."))
          .toList();
    }
  }

  @Nested
  class ANotification {
    private static final String TARGET = "/v1/scale-service";

    @Test
    void isHandledOnceButItsRepetitionAgain() {
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
      bench.clock.advance(Duration.ofSeconds(179));

      assertThat(bench.post(TARGET, alert("a")).summary())
          .isEqualTo("OK: Notification already handled: web stays at 3 replicas");

      bench.clock.advance(Duration.ofSeconds(2));
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 3 to 4");
    }

    @Test
    void isHandledRightAfterAnotherOne() {
      bench.post(TARGET, alert("a"));

      assertThat(bench.post(TARGET, alert("b")).summary()).contains("from 3 to 4");
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("already handled");
    }

    @Test
    void isRefusedWhileItsFirstAttemptIsRunning() {
      bench.swarm.betweenReadAndWrite(
          () -> {
            bench.swarm.betweenReadAndWrite(() -> {});
            Answer meanwhile = bench.post(TARGET, alert("a"));
            assertThat(meanwhile.status()).isEqualTo(500);
            assertThat(meanwhile.summary()).isEqualTo("NOK: another request is scaling web");
          });

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
      assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void waitsForAnotherOneAndBothAreHandled() {
      Locks.Lock another =
          bench
              .locks
              .take(
                  "capacity#service#web",
                  bench.clock.instant(),
                  Duration.ofMinutes(1),
                  Duration.ZERO)
              .orElseThrow();
      bench.locks.whileWaiting(
          () -> {
            bench.locks.release(another, "");
            assertThat(bench.post(TARGET, alert("b")).summary()).contains("from 2 to 3");
          });

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 3 to 4");
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("already handled");
      assertThat(bench.post(TARGET, alert("b")).summary()).contains("already handled");
      assertThat(replicas()).isEqualTo(4);
    }

    @Test
    void isHandledDespiteAConflictWithAManualChange() {
      bench.swarm.betweenReadAndWrite(
          () -> {
            bench.swarm.betweenReadAndWrite(() -> {});
            bench.swarm.scale(web, 3);
          });

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 3 to 4");
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("already handled");
      assertThat(replicas()).isEqualTo(4);
    }

    @Test
    void isNotRepeatedWhenTheFunctionWasKilledAfterTheUpdate() {
      bench.interruptions.before(
          "Journal.record",
          () -> {
            throw new FunctionKilledError("before the journal");
          });
      assertThat(kill(bench)).isTrue();
      bench.failing.revive();
      bench.clock.advance(Duration.ofSeconds(61));

      assertThat(bench.post(UP).summary()).contains("from 3 to 4");
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("already handled");
      assertThat(replicas()).isEqualTo(4);
    }

    @Test
    void isRecognisedOnRetryWhenItsResponseWasLost() {
      bench.failing.after("changeReplicas", ErrorCode.SWARM_UNREACHABLE);
      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(500);
      bench.failing.reset();

      assertThat(bench.post(TARGET, alert("a")).summary())
          .isEqualTo("OK: Scaling web from 2 to 3 replicas (min: 1, max: 5)");
      assertThat(bench.journal.decisions().getLast().outcome()).isEqualTo(Decision.Outcome.DONE);
      assertThat(bench.journal.decisions().getLast().inputs())
          .containsEntry("from", "2")
          .containsEntry("to", "3");
      assertThat(bench.post(TARGET, alert("a")).summary()).contains("already handled");
      assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void isRecognisedOnRetryAtTheMaximum() {
      bench.swarm.scale(web, 4);
      bench.failing.after("changeReplicas", ErrorCode.SWARM_UNREACHABLE);
      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(500);
      bench.failing.reset();

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("Scaling web from 4 to 5");
      assertThat(bench.post(TARGET, alert("a")).summary())
          .contains("already scaled to the maximum");
    }

    @Test
    void startsACoolDownEvenIfItsResponseWasLost() {
      bench.services = TestWebhook.services(Duration.ofMinutes(5), Duration.ZERO, Duration.ZERO);
      bench.failing.after("changeReplicas", ErrorCode.SWARM_UNREACHABLE);
      bench.post(TARGET, alert("a"));
      bench.failing.reset();

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
      assertRefused(
          bench.post(TARGET, alert("b")),
          "web is not scaled from 3 to 4 replicas: it cools down until 2026-11-21T08:05:00Z");
    }

    @Test
    void isNotRepeatedWhenItsChangeWasReverted() {
      bench.post(TARGET, alert("a"));
      bench.swarm.scale(web, 2);
      bench.clock.advance(Duration.ofSeconds(61));

      assertThat(bench.post(TARGET, alert("a")).summary())
          .isEqualTo("OK: Notification already handled: web stays at 2 replicas");
      assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void isNotMistakenForHandledAfterAnotherChange() {
      killBetweenReadAndWrite();
      bench.swarm.scale(web, 4);
      bench.clock.advance(Duration.ofSeconds(61));

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 4 to 5");
    }

    @Test
    void isNotBlockedByTheCoolDownOfAnotherChange() {
      bench.services = TestWebhook.services(Duration.ofMinutes(5), Duration.ZERO, Duration.ZERO);
      killBetweenReadAndWrite();
      bench.clock.advance(Duration.ofSeconds(61));

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
      assertThat(bench.leases.notes("converging", bench.clock.instant())).hasSize(1);
    }

    @Test
    void isHandledOnRetryWhenAConflictHadReachedTheBound() {
      bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 5));
      assertThat(bench.post(TARGET, alert("a")).summary())
          .contains("already scaled to the maximum");
      bench.swarm.betweenReadAndWrite(() -> {});
      bench.swarm.scale(web, 4);

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 4 to 5");
    }

    @Test
    void isHandledOnRetryAfterAConflict() {
      bench.swarm.betweenReadAndWrite(
          () -> {
            bench.swarm.scale(web, 2);
            bench.swarm.setUpdateStatus(web, Service.UpdateStatus.IN_PROGRESS);
          });
      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(409);
      bench.swarm.betweenReadAndWrite(() -> {});
      bench.swarm.setUpdateStatus(web, Service.UpdateStatus.COMPLETED);

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
    }

    private void killBetweenReadAndWrite() {
      bench.swarm.betweenReadAndWrite(
          () -> {
            throw new FunctionKilledError("before the update");
          });
      assertThat(kill(bench)).isTrue();
      bench.failing.revive();
      bench.swarm.betweenReadAndWrite(() -> {});
    }

    @Test
    void isHandledOnRetryAfterARefusalByTheSwarm() {
      bench.swarm.betweenReadAndWrite(() -> bench.swarm.scale(web, 2));
      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(500);
      bench.swarm.betweenReadAndWrite(() -> {});

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 2 to 3");
    }

    @Test
    void isHandledOnRetryAfterACoolDown() {
      bench.services = TestWebhook.services(Duration.ofSeconds(30), Duration.ZERO, Duration.ZERO);
      bench.post(UP);
      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(409);
      bench.clock.advance(Duration.ofSeconds(31));

      assertThat(bench.post(TARGET, alert("a")).summary()).contains("from 3 to 4");
    }

    @Test
    void isNotHandledWhenTheLockTableIsUnavailable() {
      bench.failing.before("write", ErrorCode.CLOUD_UNAVAILABLE);

      assertThat(bench.post(TARGET, alert("a")).status()).isEqualTo(500);
      assertThat(replicas()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void isHandledOnceWhenTheFunctionIsKilledAtAnyCall(int coolDownMinutes) {
      for (int call = 0; call < 20; call++) {
        TestWebhook fresh = TestWebhook.standard();
        fresh.services =
            TestWebhook.services(Duration.ofMinutes(coolDownMinutes), Duration.ZERO, Duration.ZERO);
        fresh.swarm.createService("web", 2, Map.of(), List.of());
        fresh.rememberManagers();
        fresh.interruptions.killBeforeCall(call);
        boolean killed = kill(fresh);
        fresh.interruptions.killBeforeCall(-1);
        fresh.failing.revive();
        for (int seconds : List.of(1, 30, 61)) {
          fresh.clock.advance(Duration.ofSeconds(seconds));
          fresh.post(TARGET, alert("a"));
        }
        assertThat(fresh.swarm.service("web").replicas())
            .as("killed before call %d", call)
            .hasValue(3);
        assertThat(fresh.journal.decisions())
            .as("journal after being killed before call %d", call)
            .extracting(Decision::reason)
            .contains("Scaling web from 2 to 3 replicas (min: 1, max: 5)");
        if (!killed) {
          assertThat(call).as("number of calls").isGreaterThanOrEqualTo(4);
          return;
        }
      }
      throw new AssertionError("more calls than expected");
    }

    private static boolean kill(TestWebhook bench) {
      try {
        bench.post(TARGET, alert("a"));
        return false;
      } catch (FunctionKilledError killed) {
        return true;
      }
    }

    private static String alert(String fingerprint) {
      return "{\"version\":\"4\",\"groupKey\":\"g\",\"status\":\"firing\",\"alerts\":[{\"status\":"
          + "\"firing\",\"startsAt\":\"2026-11-21T08:00:00Z\",\"fingerprint\":\""
          + fingerprint
          + "\"}],\"groupLabels\":{\"service\":\"web\",\"scale\":\"up\"}}";
    }
  }

  private int replicas() {
    return bench.swarm.service("web").replicas().orElseThrow();
  }

  private void assertRefused(Answer answer, String why) {
    assertThat(answer.summary()).isEqualTo("NOK: " + why);
    assertThat(answer.status()).isEqualTo(409);
    Decision last = bench.journal.decisions().getLast();
    assertThat(last.outcome()).isEqualTo(Decision.Outcome.REFUSED);
    assertThat(last.reason()).isEqualTo(why);
  }
}
