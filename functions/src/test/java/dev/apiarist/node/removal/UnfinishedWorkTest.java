package dev.apiarist.node.removal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.ServiceSettings;
import dev.apiarist.json.Json;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What operators see of jobs. The stories {@code job-*} of the simulation have their moves. */
class UnfinishedWorkTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final InstanceId instance = cluster.workers(1).getFirst();
  private final NodeId node = cluster.node(instance).id();
  private final ServiceId job = cluster.swarm.createService("job", 1, Map.of(), List.of());

  private void addProtectedWorker() {
    NodeId other = cluster.node(cluster.oldWorkers(1).getFirst()).id();
    cluster.swarm.changeNode(other, NodeChange.labels(Map.of(LabelKeys.PROTECT, "true")));
  }

  private ClusterStatus status() {
    return ClusterStatus.read(
        cluster.cluster(),
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels()),
        List.of());
  }

  private String report() {
    return Json.write(
        new StatusReport("demo", "", List.of()).write(status(), cluster.clock.instant()));
  }

  @Nested
  class ALongJobWhoseTaskSwarmHasDeleted {
    @BeforeEach
    void scaleAway() {
      cluster.swarm.edit(job, it -> it.stopGracePeriod(Duration.ofMinutes(30)));
      cluster.swarm.settle();
      addProtectedWorker();
      cluster.pass();
      cluster.swarm.ignoreStopSignals(node);
      cluster.swarm.scale(job, 0);
      cluster.swarm.settle();
      cluster.swarm.edit(job, it -> it.labels(Map.of("team", "blue")));
      cluster.swarm.settle();
      assertThat(cluster.swarm.tasksOf(job)).isEmpty();
      cluster.pass();
    }

    @Test
    void keepsItsNodeUntilTheGracePeriodHasPassed() {
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.run(Duration.ofMinutes(29));

      assertThat(cluster.swarm.node(node).isSchedulable()).isTrue();
      assertThat(report()).contains("a task of job is finishing its work, until ");
      assertThat(status().problems()).noneMatch(it -> it.subject().equals("job"));

      cluster.run(Duration.ofMinutes(3));

      assertThat(cluster.state(instance)).isEqualTo("gone");
    }

    @Test
    void isSparedByARequestForFewerNodes() {
      assertThat(cluster.shrink(1).shortfall().orElseThrow()).contains("finishing its work");
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void isPromisedNoMoreTimeThanItsSpotInstanceHas() {
      Instant end = cluster.clock.instant().plusSeconds(120);
      new SpotInterruptionHandler(cluster.cluster()).recordWarnings(List.of(instance));
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.journal.decisions(DecisionKind.LEAVE).getLast().reason())
          .contains("finishing its work, until " + end, "Spot instance");
    }

    @Test
    void isCutShortByATerminationAfterTheDrainTimeout() {
      cluster.asg.terminate(instance, true);
      cluster.run(Duration.ofMinutes(16));

      assertThat(cluster.state(instance)).isEqualTo("gone");
      assertThat(cluster.journal.decisions(DecisionKind.LEAVE))
          .filteredOn(it -> it.outcome() == Decision.Outcome.FORCED)
          .anyMatch(it -> it.reason().matches(".*after PT15M: a task of job .* cut short.*"));
    }
  }

  @Nested
  class ARepeatingJob {
    private static final Duration DELAY = Duration.ofMinutes(40);

    @BeforeEach
    void runOnce() {
      cluster.swarm.edit(job, it -> it.repeatDelay(DELAY));
      cluster.swarm.settle();
      addProtectedWorker();
      cluster.swarm.configure(
          job, new ServiceSettings((int) DELAY.dividedBy(LifecycleTestCluster.STEP), 0, false));
    }

    private void waitAfter(Task.State end) {
      cluster.swarm.simulate(
          (task, ticks) ->
              task.isRunning() ? Agent.Report.of(end) : Agent.INSTANT.advance(task, ticks),
          1);
      cluster.run(Duration.ofMinutes(12));
    }

    @Test
    void isHealthy() {
      waitAfter(Task.State.COMPLETE);

      assertThat(cluster.journal.decisions(DecisionKind.ALARM)).isEmpty();
      assertThat(status().problems()).noneMatch(it -> it.subject().equals("job"));
      assertThat(report()).contains("nextRun");
    }

    @Test
    void raisesTheAlarmAfterAFailedRun() {
      waitAfter(Task.State.FAILED);

      assertThat(cluster.journal.decisions(DecisionKind.ALARM)).hasSize(1);
      assertThat(status().problems()).anyMatch(it -> it.subject().equals("job"));
    }

    @Test
    void keepsItsNodeActiveUntilItsNextRunIsNear() {
      waitOnTheFirstNode();
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.run(Duration.ofMinutes(17));

      assertThat(cluster.swarm.node(node).isSchedulable()).isTrue();

      cluster.run(Duration.ofMinutes(10));

      assertThat(cluster.swarm.node(node).availability()).isEqualTo(Node.Availability.PAUSE);
      assertThat(report()).contains("\"waits\":\"the next run of job is due at ");

      cluster.run(Duration.ofMinutes(3));

      assertThat(cluster.state(instance)).isEqualTo("gone");
    }

    @Test
    void holdsUpNoTermination() {
      waitOnTheFirstNode();
      cluster.asg.terminate(instance, true);
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.state(instance)).isEqualTo("gone");
      assertThat(cluster.journal.decisions(DecisionKind.LEAVE))
          .anyMatch(it -> it.reason().endsWith("Swarm skips the next run of job"));
    }

    private void waitOnTheFirstNode() {
      cluster.swarm.edit(job, it -> it.constraints(List.of("node.id==" + node)));
      cluster.swarm.settle();
      waitAfter(Task.State.COMPLETE);
      cluster.swarm.edit(job, it -> it.constraints(List.of()));
    }
  }
}
