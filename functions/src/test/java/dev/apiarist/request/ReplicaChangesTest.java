package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LongJobs;
import dev.apiarist.store.PauseParameter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What calls, alerts and alarms get from each guard of scaling by labels. */
class ReplicaChangesTest {
  enum Sender {
    CALL,
    ALERT,
    ALARM
  }

  private final TestWebhook bench = TestWebhook.standard();
  private final ServiceId app;

  ReplicaChangesTest() {
    bench.joinWorkers("web");
    bench.rememberManagers();
    app = bench.swarm.createService("app", 0, Map.of(), List.of());
  }

  @Nested
  class AnyService {
    AnyService() {
      scale(3);
    }

    @ParameterizedTest
    @EnumSource
    void startsFromZero(Sender sender) {
      scale(0);

      assertThat(up(sender, 2)).isEqualTo("OK: Scaling app from 0 to 2 replicas (min: 1, max: 5)");
    }

    @ParameterizedTest
    @EnumSource
    void isHeldByItsLabel(Sender sender) {
      label("apiarist.autoscale", "false");

      assertThat(List.of(up(sender, 1), down(sender)))
          .allMatch(it -> it.contains("its label apiarist.autoscale holds its replicas"));
      assertThat(replicas()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void waitsForItsUpdate(Sender sender) {
      bench.swarm.setUpdateStatus(app, Service.UpdateStatus.IN_PROGRESS);

      assertThat(List.of(up(sender, 1), down(sender))).allMatch(it -> it.contains("in progress"));
      assertThat(replicas()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void onlyGrowsDuringAPause(Sender sender) {
      PauseParameter.write(bench.parameters, new Pause("alice", Optional.empty()));

      assertThat(down(sender)).endsWith("paused by alice until ./apiarist resume");
      assertThat(up(sender, 1)).contains("Scaling app from 3 to 4");
    }

    @ParameterizedTest
    @EnumSource
    void coolsDown(Sender sender) {
      bench.services = TestWebhook.services(Duration.ofHours(1), Duration.ZERO, Duration.ZERO);
      up(sender, 1);

      assertThat(up(sender, 1)).contains("it cools down until");
      assertThat(replicas()).isEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource
    void isScaledWhileItsStackIsDeployed(Sender sender) {
      label(StackDeployment.NAMESPACE, "shop");
      bench.swarm.lockStack("shop", bench.clock.instant().plus(Duration.ofHours(1)));

      assertThat(down(sender)).contains("Scaling app from 3 to 2");
      assertThat(up(sender, 1)).contains("Scaling app from 2 to 3");
    }

    @ParameterizedTest
    @EnumSource
    void isScaledWhileANodeLeaves(Sender sender) {
      Node node = bench.swarm.nodes().getLast();
      Removal removal = Removal.begin(node, Removal.Cause.UNNEEDED, bench.clock.instant());
      bench.swarm.changeNode(node.id(), removal.change(Map.of()));

      assertThat(down(sender)).contains("Scaling app from 3 to 2");
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheAdditionalTasksOfItsSurge(Sender sender) {
      bench.swarm.beginSurge(service(), 2, bench.clock.instant().plus(Surge.TIMEOUT));

      down(sender);

      assertThat(replicas()).isEqualTo(2);
      assertThat(service().tasks()).hasValue(4);
    }

    @ParameterizedTest
    @EnumSource
    void isScaledRightAfterAChangeOfLeader(Sender sender) {
      bench.swarm.changeLeader(bench.swarm.nodes().get(1).id());

      assertThat(down(sender)).contains("Scaling app from 3 to 2");
    }

    @ParameterizedTest
    @EnumSource
    void isNotRepeatedIfItIsAOneOffCommand(Sender sender) {
      scale(1);
      bench.swarm.change(app, it -> it.restarts(Service.RestartPolicy.NEVER));
      label("apiarist.runUntil", "2100-01-01T00:00:00Z");

      assertThat(up(sender, 1)).contains("is a one-off command");
      assertThat(replicas()).isOne();
    }
  }

  @Nested
  class WithALocalVolume {
    WithALocalVolume() {
      bench.swarm.change(app, it -> it.localVolumes());
      label("apiarist.scaleMin", "0");
      scale(1);
    }

    @ParameterizedTest
    @EnumSource
    void staysOffIfItsUserHasStoppedIt(Sender sender) {
      up(sender, 1);
      scale(0);

      assertThat(up(sender, 1))
          .startsWith("NOK: app is not scaled from 0 to 1 replicas: it is switched off")
          .contains("empty local volume", "node.hostname==NODE", "docker service scale app=1");
      assertThat(replicas()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void keepsItsLastReplica(Sender sender) {
      assertThat(down(sender)).contains("already descaled to the minimum number of 1");
    }

    @ParameterizedTest
    @EnumSource
    void startsIfItIsPinned(Sender sender) {
      scale(0);
      pin();

      assertThat(up(sender, 1)).contains("Scaling app from 0 to 1");
    }

    @ParameterizedTest
    @EnumSource
    void startsIfApiaristHasStoppedIt(Sender sender) {
      stopByRequest();
      unpin();

      assertThat(up(sender, 1)).contains("Scaling app from 0 to 1");
      scale(0);
      assertThat(up(sender, 1)).contains("it is switched off");
    }

    @Test
    void staysOffWhileTheJournalCannotTellWhoStoppedIt() {
      stopByRequest();
      unpin();
      bench.failing.before("recent", ErrorCode.CLOUD_UNAVAILABLE);

      assertThat(up(Sender.CALL, 1)).startsWith("NOK");
      assertThat(replicas()).isZero();

      bench.failing.reset();
      assertThat(up(Sender.CALL, 1)).contains("Scaling app from 0 to 1");
    }

    private void stopByRequest() {
      pin();
      assertThat(down(Sender.CALL)).contains("Scaling app from 1 to 0");
    }

    private void pin() {
      String node = bench.swarm.nodes().getLast().id().value();
      bench.swarm.change(app, it -> it.constraints(List.of("node.id==" + node)));
    }

    private void unpin() {
      bench.swarm.change(app, it -> it.constraints(List.of()));
    }
  }

  @Nested
  class AScheduledJob {
    AScheduledJob() {
      bench.swarm.change(app, it -> it.restarts(Service.RestartPolicy.NEVER));
      label("apiarist.cron", "0 3 * * *");
    }

    @ParameterizedTest
    @EnumSource
    void runsOnceAndKeepsItsSchedule(Sender sender) {
      assertThat(up(sender, 3)).contains("Scaling app from 0 to 1", "one run at a time");

      assertThat(up(sender, 1))
          .startsWith("OK: app is already scaled to the maximum number of 1 replicas")
          .contains("one run at a time", "Ask again when");
      assertThat(replicas()).isOne();
      assertThat(service().isScheduled()).isTrue();
    }

    @Test
    void runsOnceWhateverTheDefaultMinimumIs() {
      ScalingPolicy.ServiceDefaults standard = bench.services;
      bench.services =
          new ScalingPolicy.ServiceDefaults(2, 5, 1, 1, standard.labels(), standard.windows());

      assertThat(up(Sender.CALL, 1)).contains("Scaling app from 0 to 1");
    }

    @Test
    void isNotReplicated() {
      scale(1);

      assertThat(replicate().summary()).contains("one run at a time");
      assertThat(replicas()).isOne();
    }

    @Test
    void isNotSwitchedOffBetweenItsRuns() {
      bench.swarm.change(app, it -> it.localVolumes());

      assertThat(up(Sender.CALL, 1)).contains("Scaling app from 0 to 1");
    }

    @ParameterizedTest
    @EnumSource
    void waitsUntilThePreviousRunHasStopped(Sender sender) {
      keepTasksBusy();
      scale(1);
      scale(0);

      assertThat(up(sender, 1)).startsWith("NOK").contains("its previous run has not stopped");
      assertThat(replicas()).isZero();

      finishTasks();
      assertThat(up(sender, 1)).contains("Scaling app from 0 to 1");
    }

    @Test
    void waitsForADeletedTaskFromItsTimeAsAWorker() {
      bench.swarm.change(app, it -> it.restarts(Service.RestartPolicy.ALWAYS));
      keepTasksBusy();
      scale(1);
      scale(0);
      LongJobs.record(
          new ClusterState(bench.clients, new HashMap<>(), true), bench.clock.instant());
      scale(0);
      bench.swarm.change(app, it -> it.restarts(Service.RestartPolicy.NEVER));
      assertThat(bench.swarm.tasksOf(app)).isEmpty();

      assertThat(up(Sender.CALL, 1)).contains("its previous run has not stopped");
    }
  }

  @Nested
  class WithABlockVolume {
    @ParameterizedTest
    @EnumSource
    void getsOneReplicaAtMost(Sender sender) {
      mount("data");

      assertThat(up(sender, 3)).contains("Scaling app from 0 to 1");
      assertThat(up(sender, 1))
          .startsWith("OK: app is already scaled to the maximum number of 1 replicas")
          .contains("its block volume data can have only one task", "{{.Task.Slot}}");
      assertThat(replicas()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
      "'{{.Service.Name}}-{{ .Task.Slot }}', 'logs-{{.Task.Slot}}', 2",
      "'data-{{.Task.Slot}}', '{{.Service.Name}}', 1"
    })
    void isReplicatedOnlyIfEachVolumeBelongsToASlot(String first, String second, int expected) {
      mount(first, second);
      scale(1);

      replicate();

      assertThat(replicas()).isEqualTo(expected);
    }

    @Test
    void losesReplicasThatCannotStartButGetsNoMore() {
      mount("data");
      scale(3);

      assertThat(up(Sender.CALL, 1)).contains("maximum number of 1 replicas (there are 3)");
      assertThat(down(Sender.CALL)).contains("Scaling app from 3 to 2");
    }

    private void mount(String... names) {
      BlockVolumes.Mount[] mounts = new BlockVolumes.Mount[names.length];
      for (int i = 0; i < names.length; i++) {
        mounts[i] = new BlockVolumes.Mount("eu-west-1a", names[i], Map.of());
      }
      bench.swarm.change(app, it -> it.template(TaskTemplates.withVolumes(mounts)));
    }
  }

  @Nested
  class WhileATaskFinishesALongJob {
    WhileATaskFinishesALongJob() {
      keepTasksBusy();
      scale(4);
      scale(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"ALERT", "ALARM"})
    void aRepeatedStepDownWaits(Sender sender) {
      assertThat(down(sender)).startsWith("NOK").contains("a task of app is finishing its work");
      bench.swarm.settle();
      assertThat(bench.swarm.stopSignals(app)).containsExactly(1);

      finishTasks();
      assertThat(down(sender)).contains("Scaling app from 3 to 2");
    }

    @Test
    void aCallDoesNotWait() {
      assertThat(down(Sender.CALL)).contains("Scaling app from 3 to 2");
    }

    @ParameterizedTest
    @EnumSource
    void aStepUpDoesNotWait(Sender sender) {
      assertThat(up(sender, 1)).contains("Scaling app from 3 to 4");
    }
  }

  private String up(Sender sender, int by) {
    return send(sender, "up", by);
  }

  private String down(Sender sender) {
    return send(sender, "down", 1);
  }

  /** Each request comes a minute later, and is a new one. */
  private String send(Sender sender, String direction, int by) {
    bench.clock.advance(Duration.ofMinutes(1));
    String now = bench.clock.instant().toString();
    String fields = "service=app&scale=%s&by=%d".formatted(direction, by);
    Answer answer =
        switch (sender) {
          case CALL -> bench.post("/v1/scale-service?" + fields);
          case ALERT -> bench.post("/v1/scale-service?" + fields, alert(now));
          case ALARM -> bench.sendRaw(alarm(fields.replace('&', ' '), now));
        };
    return answer.summary();
  }

  private static String alert(String now) {
    return """
        {"version": "4", "groupKey": "g", "status": "firing",
         "alerts": [{"status": "firing", "startsAt": "%s", "fingerprint": "a"}]}"""
        .formatted(now);
  }

  private static String alarm(String fields, String now) {
    return Json.write(
        Json.object(
            "source",
            "aws.cloudwatch",
            "alarmArn",
            "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:load",
            "alarmData",
            Json.object(
                "alarmName", "load",
                "state", Map.of("value", "ALARM", "timestamp", now),
                "configuration", Map.of("description", "apiarist: type=service " + fields))));
  }

  private Answer replicate() {
    String task = "9mnpnzenvg8p8tdbtq4wvbkcz";
    bench.swarm.identify(bench.swarm.tasksOf(app).getFirst(), task, "ab".repeat(32));
    return bench.post("/v1/replicate?task=" + task);
  }

  /** Tasks get 20 minutes to stop, and need them. */
  private void keepTasksBusy() {
    bench.swarm.change(app, it -> it.stopGracePeriod(Duration.ofMinutes(20)));
    bench.swarm.simulate(
        (task, ticks) ->
            task.state() == Task.State.RUNNING
                ? Optional.empty()
                : Agent.INSTANT.advance(task, ticks),
        1);
  }

  private void finishTasks() {
    bench.swarm.simulate(Agent.INSTANT, 1);
    bench.swarm.settle();
  }

  private void label(String key, String value) {
    bench.swarm.change(app, it -> it.labels(Map.of(key, value)));
  }

  /** As its user does with Docker's command. */
  private void scale(int replicas) {
    bench.swarm.scale(app, replicas);
    bench.swarm.settle();
  }

  private Service service() {
    return bench.swarm.service(app);
  }

  private int replicas() {
    return service().replicas().orElseThrow();
  }
}
