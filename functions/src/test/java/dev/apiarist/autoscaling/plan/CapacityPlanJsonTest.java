package dev.apiarist.autoscaling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Compares the plan of a saved snapshot byte by byte. */
class CapacityPlanJsonTest {
  private static InputStream resource(String name) {
    return Objects.requireNonNull(
        CapacityPlanJsonTest.class.getResourceAsStream("/dev/apiarist/autoscaling/" + name));
  }

  private static String plan() throws IOException {
    try (InputStream in = resource("saved.json")) {
      ClusterSnapshot snapshot = SnapshotReader.read(in);
      return CapacityPlanJson.write(CapacityPlanner.plan(snapshot, new SimulationRuns(10, 1)));
    }
  }

  @Test
  void matchesTheSavedPlan() throws IOException {
    try (InputStream golden = resource("saved-plan.json")) {
      assertThat(plan() + "\n")
          .isEqualTo(new String(golden.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void isDeterministic() throws IOException {
    assertThat(plan()).isEqualTo(plan());
  }

  @Test
  void writesEveryMemberOfAnEmptyPlan() {
    assertThat(CapacityPlanJson.write(new TestCluster().plan()))
        .isEqualTo(
            """
            {"simulation":{"orders":10,"alwaysFits":true,"placed":{},"unplaced":[]},"pending":[],\
            "scaleUp":[],"scaleDown":[],"releaseStuckTasks":[],"refused":[]}\
            """);
  }
}
