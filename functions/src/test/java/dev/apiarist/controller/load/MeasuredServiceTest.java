package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeasuredServiceTest {
  /** Two tasks with a target of 0.7 CPUs. Their node reports 15 and 45 seconds into each minute. */
  private final MeasuredService service = new MeasuredService(70, true, 4, 2, 12);

  /** Lets some tasks use the same CPU for a time, and returns the replicas. */
  private int run(int seconds, int tasks, double cpusOfEach) {
    double[] cpus = new double[tasks];
    Arrays.fill(cpus, cpusOfEach);
    int replicas = 0;
    for (int i = 0; i < seconds; i += 5) {
      replicas = service.step(tasks, cpus);
    }
    return replicas;
  }

  @ParameterizedTest
  @ValueSource(ints = {600, 615, 635})
  void addsReplicasOneStepAfterTheThirdHighSample(int quietSeconds) {
    run(quietSeconds, 2, 0.6);

    assertThat(run(15, 2, 0.9)).isEqualTo(2);
    assertThat(run(5, 2, 0.9)).isEqualTo(3);
    assertThat(service.wakes()).isEqualTo(1);
  }

  @Test
  void addsNothingForASpikeOfFiveSeconds() {
    run(630, 2, 0.6);
    run(5, 2, 1);

    assertThat(run(120, 2, 0.6)).isEqualTo(2);
    assertThat(service.wakes()).isZero();
  }

  @Test
  void isNotWokenByTasksThatAreBusyWithTheirStart() {
    assertThat(run(115, 2, 1)).isEqualTo(2);
    assertThat(service.wakes()).isZero();
  }

  @Test
  void isWokenAgainIfTheNewTasksAreOverloadedToo() {
    run(600, 2, 0.6);
    assertThat(run(50, 2, 1)).isEqualTo(3);

    run(60, 3, 1);

    assertThat(service.wakes()).isEqualTo(2);
  }

  /** As with long connections. The node wakes the controller again when it learns of a new task. */
  @ParameterizedTest
  @ValueSource(ints = {600, 615, 635})
  void addsNoFurtherReplicasForNewTasksThatStayIdle(int quietSeconds) {
    int replicas = run(quietSeconds, 2, 0.6);

    for (int second = 0; second < 300; second += 5) {
      double[] cpus = new double[replicas];
      Arrays.fill(cpus, 0, 2, 1);
      replicas = service.step(replicas, cpus);
    }

    assertThat(replicas).isEqualTo(3);
  }
}
