package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Task;
import dev.apiarist.store.Decision.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job runs twice by its label, each time from zero nodes. */
@Tag("integration")
class ScheduledJobTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 0, max: 1}
      capacity: {scaleDown: on, consolidateAfter: 0s}
      """;

  @Test
  void aNodeComesForEachRunAndLeavesAfterIt(@TempDir Path directory) throws IOException {
    try (SmallCloud cloud = SmallCloud.start(directory, CONFIGURATION)) {
      String image = cloud.images().publishWhoami("1");
      cloud.await("a manager", () -> !cloud.cluster().swarm().nodes().isEmpty());
      WatchedCloud watched = new WatchedCloud(cloud);

      cloud.run(
          "docker service create --quiet --detach --name report --replicas 0 --restart-condition none"
              + " --reserve-memory 16m --entrypoint sh --env STATUS=0 --label %s %s -c 'sleep 20; exit $STATUS'"
                  .formatted(soon(), image));
      awaitRun(cloud, watched);

      assertThat(cloud.journal("job", "report", Outcome.DONE)).hasSize(1);
      assertThat(watched.statusOf("report", "lastRun", "state")).isEqualTo("completed");
      assertThat(watched.statusOf("report", "nextRun")).endsWith(":00Z");
      assertThat(watched.problems("report")).isEmpty();

      cloud.run("docker service update --quiet --detach --env-add STATUS=3 report");
      watched.awaitPasses();
      assertThat(watched.tasks("report", _ -> true)).as("after a deployment").isEmpty();
      cloud.run("docker service update --quiet --detach --label-add " + soon() + " report");
      awaitRun(cloud, watched);

      assertThat(cloud.journal("job", "report", Outcome.FAILED)).hasSize(1);
      assertThat(watched.problems("report")).singleElement().asString().contains("exit (3)");
    }
  }

  private static String soon() {
    ZonedDateTime due = ZonedDateTime.now(ZoneId.of("Europe/Berlin")).plusSeconds(70);
    return "apiarist.cron='%d * * * * Europe/Berlin'".formatted(due.getMinute());
  }

  private static void awaitRun(SmallCloud cloud, WatchedCloud watched) {
    assertThat(cloud.workers()).isEmpty();
    cloud.await("a run", () -> !watched.runningTasks("report").isEmpty());
    List<String> run = watched.runningTasks("report");
    // Only its run keeps the node now, and the controller is killed during it.
    cloud.cloud().services().ec2().backdateLaunches(Duration.ofHours(1));
    cloud.killController();
    cloud.await(
        "no worker",
        () -> {
          assertThat(watched.tasks("report", _ -> true)).map(Task::id).isSubsetOf(run);
          return cloud.workers().isEmpty();
        });
    assertThat(watched.service("report").replicas()).hasValue(0);
  }
}
