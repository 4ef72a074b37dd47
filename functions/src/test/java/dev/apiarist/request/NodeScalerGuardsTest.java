package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.store.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When scale-nodes refuses a request, and which group it selects. */
class NodeScalerGuardsTest {
  private static final String UP = "/v1/scale-nodes?scale=up&type=worker";
  private static final String DOWN = "/v1/scale-nodes?scale=down&type=worker";

  private final TestWebhook bench = TestWebhook.standard();

  @Nested
  class ScalingAGroup {
    @Test
    void isRefusedDuringAnInstanceRefresh() {
      bench.asg.setRefreshing(TestWebhook.name("web"), true);

      assertRefused(
          bench.post(UP),
          "an instance refresh is in progress. Cancel it, and use ./apiarist upgrade to replace"
              + " nodes. To cancel it, run aws autoscaling cancel-instance-refresh"
              + " --auto-scaling-group-name "
              + TestWebhook.name("web"));
      assertThat(bench.desired("web")).isEqualTo(1);
    }

    @Test
    void isRefusedWhileLaunchesAreSuspended() {
      bench.asg.suspend(TestWebhook.name("web"), "Launch");

      assertRefused(bench.post(UP), "its process Launch is suspended");
    }

    @Test
    void upWorksWhileTerminationsAreSuspended() {
      bench.asg.suspend(TestWebhook.name("web"), "Terminate");

      assertRefused(bench.post(DOWN), "its process Terminate is suspended");
      assertThat(bench.post(UP).status()).isEqualTo(200);
    }

    @Test
    void isRefusedDuringItsCoolDown() {
      bench.windows =
          new ScalingPolicy.Windows(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);

      assertThat(bench.post(UP).status()).isEqualTo(200);
      assertRefused(bench.post(UP), "it cools down until 2026-11-21T08:03:00Z");
      bench.clock.advance(Duration.ofMinutes(3));
      assertThat(bench.post(UP).summary()).endsWith("from 2 to 3");
    }

    @Test
    void hasACoolDownForEachDirection() {
      bench.windows =
          new ScalingPolicy.Windows(Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO);

      assertThat(bench.post(UP).summary()).endsWith("from 1 to 2");
      assertThat(bench.post(DOWN).summary()).endsWith("from 2 to 1");
      assertRefused(bench.post(DOWN), "it cools down until 2026-11-21T08:03:00Z");
      assertRefused(bench.post(UP), "it cools down until 2026-11-21T08:03:00Z");
    }

    @Test
    void downIsRefusedSoonAfterARequestToScaleUp() {
      bench.windows =
          new ScalingPolicy.Windows(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(5));
      bench.desired("web", 5);

      assertThat(bench.post(UP).summary()).contains("already scaled to the maximum");
      bench.clock.advance(Duration.ofMinutes(4));
      assertThat(bench.post(UP).summary()).contains("already scaled to the maximum");
      bench.clock.advance(Duration.ofMinutes(4));
      assertRefused(
          bench.post(DOWN),
          "it is in the stabilization window after a request to scale up, until 2026-11-21T08:09:00Z");
      bench.clock.advance(Duration.ofMinutes(1));
      assertThat(bench.post(DOWN).summary()).endsWith("from 5 to 4");
      assertThat(bench.post(UP).summary()).endsWith("from 4 to 5");
    }

    @Test
    void upIsNotDelayedByARequestBelowTheMinimum() {
      bench.windows =
          new ScalingPolicy.Windows(Duration.ZERO, Duration.ofMinutes(5), Duration.ZERO);
      bench.desired("web", 0);

      assertThat(bench.post(DOWN).summary()).contains("already descaled to the minimum");
      assertThat(bench.post(UP).summary()).endsWith("from 0 to 1");
    }

    @Test
    void upIsRefusedSoonAfterAChangeDownOfTheSameGroup() {
      bench.windows =
          new ScalingPolicy.Windows(Duration.ZERO, Duration.ofMinutes(5), Duration.ZERO);
      bench.group("front", Node.Role.WORKER, 0, 4, 1);

      assertThat(bench.post(DOWN).summary()).endsWith("from 1 to 0");
      assertRefused(
          bench.post(UP),
          "it is in the stabilization window after a scale-down, until 2026-11-21T08:05:00Z");
      assertThat(bench.post(UP + "&group=front").summary()).endsWith("from 1 to 2");
    }

    @Test
    void isNotDelayedWithoutACoolDown() {
      assertThat(bench.post(UP).status()).isEqualTo(200);
      assertThat(bench.post(UP).summary()).endsWith("from 2 to 3");
    }

    @Test
    void respectsTheCoolDownOfTheAutoscaler() {
      bench.leases.claim(
          "cooldown#apiarist-test-web", bench.clock.instant(), Duration.ofSeconds(30));

      assertRefused(bench.post(UP), "it cools down until 2026-11-21T08:00:30Z");
    }

    @Test
    void isRefusedWhileAnotherRequestHoldsTheLock() {
      bench.locks.take(
          "capacity#web", bench.clock.instant(), Duration.ofSeconds(30), Duration.ZERO);

      Answer answer = bench.post(UP);

      assertThat(answer.status()).isEqualTo(500);
      assertThat(answer.summary())
          .isEqualTo("NOK: node scaling failed: another request is changing group web");
      assertThat(bench.desired("web")).isEqualTo(1);
    }
  }

  @Nested
  class LabelsOfTheService {
    @Test
    void areRefusedWhenTheyContradictEachOther() {
      bench.service(
          "odd", Map.of("com.df.scaleWorkerNodeMin", "4", "com.df.scaleWorkerNodeMax", "2"));

      Answer answer = bench.post(UP + "&service=odd");

      assertThat(answer.status()).isEqualTo(400);
      assertThat(answer.summary()).contains("at least 4 and at most 2 worker nodes");
      assertThat(bench.desired("web")).isEqualTo(1);
    }

    @Test
    void mayDisableScalingWithAStepOfZero() {
      bench.service("still", Map.of("com.df.scaleWorkerNodeUpBy", "0"));

      assertThat(bench.post(UP + "&service=still").summary())
          .isEqualTo("OK: worker nodes stay at 1: the service's labels say to scale up by 0");
    }

    @Test
    void arePreferredWithTheNamesOfApiarist() {
      bench.service(
          "ours", Map.of("com.df.scaleWorkerNodeUpBy", "1", "apiarist.scaleWorkerNodeUpBy", "3"));

      assertThat(bench.post(UP + "&service=ours").summary()).endsWith("from 1 to 4");
    }

    @Test
    void areIgnoredAndRecordedWhenTheyAreInvalid() {
      bench.service(
          "bad", Map.of("com.df.scaleWorkerNodeMax", "many", "com.df.scaleWorkerNodeUpBy", "-2"));

      assertThat(bench.post(UP + "&service=bad").summary()).endsWith("from 1 to 2");
      assertThat(bench.journal.decisions().getLast().inputs())
          .containsEntry(
              "ignoredLabels", "com.df.scaleWorkerNodeMax=many, com.df.scaleWorkerNodeUpBy=-2");
    }
  }

  @Nested
  class WorkerGroups {
    @Test
    void areSelectedByTheQuery() {
      bench.group("front", Node.Role.WORKER, 0, 2, 0);

      assertThat(bench.post(UP + "&group=front").summary()).endsWith("from 0 to 1");
      assertThat(bench.desired("web")).isEqualTo(1);
    }

    @Test
    void areSelectedByAGroupLabel() {
      bench.group("front", Node.Role.WORKER, 0, 2, 0);

      assertThat(bench.post(UP, "{\"groupLabels\":{\"group\":\"front\"}}").summary())
          .endsWith("from 0 to 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"back", "managers", "apiarist-test-web", "WEB"})
    void areListedWhenTheRequestedOneDoesNotExist(String group) {
      bench.group("front", Node.Role.WORKER, 0, 2, 0);

      Answer answer = bench.post(UP + "&group=" + group);

      assertThat(answer.status()).isEqualTo(400);
      assertThat(answer.summary())
          .isEqualTo("NOK: Unknown worker group: " + group + ", known are: web, front");
    }

    @Test
    void keepANodeWithTheOnlyReplicaOfADatabase() {
      bench.joinWorkers("web");
      bench.swarm.mountVolume(bench.swarm.createService("db", 1, Map.of(), List.of()));
      bench.swarm.settle();

      assertRefused(bench.post(DOWN), "db has a local volume on it");
      assertThat(bench.desired("web")).isEqualTo(1);
      assertThat(bench.asg.terminations()).isEmpty();
    }
  }

  private void assertRefused(Answer answer, String why) {
    assertThat(answer.summary()).startsWith("NOK: ").endsWith(": " + why);
    assertThat(answer.status()).isEqualTo(409);
    Decision last = bench.journal.decisions().getLast();
    assertThat(last.outcome()).isEqualTo(Decision.Outcome.REFUSED);
    assertThat(last.reason()).endsWith(why);
  }
}
