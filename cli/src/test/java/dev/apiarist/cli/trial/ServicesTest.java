package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.TestCluster;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ServicesTest {
  private final TestCluster cluster = new TestCluster().nodes("n1").service("probe", 0, 1);

  @Test
  void judgesTheLastLineOfTheRunningTask() {
    cluster.running("probe", "n1");

    assertThat(isRefused(cluster.swarm::tasks, "403").expected()).isTrue();
    assertThat(isRefused(cluster.swarm::tasks, "200"))
        .isEqualTo(Observation.of(false, "probe prints '200'"));
  }

  @Test
  void keepsWaitingIfTheTaskStartsJustAfterTheRead() {
    Supplier<List<Task>> readAndStart =
        () -> {
          List<Task> seen = cluster.swarm.tasks();
          cluster.running("probe", "n1");
          return seen;
        };

    assertThat(isRefused(readAndStart, "200"))
        .isEqualTo(Observation.of(false, "0 tasks of probe run"));
  }

  private static Observation isRefused(Supplier<List<Task>> tasks, String line) {
    return Services.prints("probe", tasks, _ -> line, "403"::equals);
  }
}
