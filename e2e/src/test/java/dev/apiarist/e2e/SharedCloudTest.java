package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.maintain.PauseSwitch;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs tests that break no manager and need only one worker, one after the other in one cloud. */
@Tag("integration")
@Order(1)
class SharedCloudTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      registryMirror: http://127.0.0.1:5001
      webhook:
        pathPrefix: /scaler
      groups:
        web: {min: 1, max: 2}
        front: {min: 0, max: 5}
        wide: {min: 0, max: 10}
      """;

  @AutoClose private static SmallCloud cloud;

  @BeforeAll
  static void start(@TempDir Path home) throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
  }

  /** The cloud, with one worker in service and without the services and data of earlier tests. */
  static SmallCloud withoutServices() {
    cloud.await("one worker", () -> cloud.workers().size() == 1);
    cloud.awaitInService(cloud.workers().getFirst());
    cloud.await("both nodes", () -> cloud.cluster().swarm().nodes().size() == 2);
    cloud.run("docker service ls -q | xargs -r docker service rm");
    cloud.giveUpLocalData();
    return cloud;
  }

  /** First, because it expects only its own entries in the journal. */
  @Nested
  @Order(1)
  class Replicator extends ReplicatorCompatibilityTest {}

  @Nested
  @Order(2)
  class DockerScaler extends DockerScalerCompatibilityTest {}

  /** By now the nodes have had the time for their first report. */
  @Nested
  @Order(3)
  class Nodes {
    @Test
    void reportTheirUse() {
      UsageReports reports = cloud.aws().usageReports(UsageReports.table("small"));

      cloud.await(
          "a report of each node",
          () -> {
            Set<InstanceId> reporting = reports.read().keySet();
            return cloud.cluster().swarm().nodes().stream()
                .allMatch(node -> node.instance().filter(reporting::contains).isPresent());
          });
    }
  }

  @Nested
  @Order(3)
  class APause {
    @Test
    void refusesFewerReplicasUntilTheOperatorResumes() {
      withoutServices().deploy("paused", 2);
      WebhookApi api = WebhookApi.of(cloud);
      String fewer = "/v1/scale-service?service=paused&scale=down";
      PauseSwitch commands = PauseSwitch.of(cloud.forCommands());

      commands.pause(new Pause("alice", Optional.empty()));
      try {
        assertThat(api.send("POST", fewer, "").statusCode()).isEqualTo(409);
        assertThat(api.send("GET", "/v1/status", "").body()).contains("is paused by alice");
      } finally {
        commands.resume("bob");
      }

      assertThat(api.send("POST", fewer, "").body()).contains("from 2 to 1 replicas");
      cloud.await(
          "both entries",
          () -> cloud.journal("pause", "cluster", Decision.Outcome.DONE).size() == 2);
    }
  }

  @Nested
  @Order(3)
  class Exec extends ExecTest {}

  /** Last, because it leaves a second worker. */
  @Nested
  @Order(4)
  class PrivateImages extends PrivateImageTest {}
}
