package dev.apiarist.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.health.HealthAlarms;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusReportTest {
  private final TestWebhook bench = TestWebhook.standard();

  @Test
  void saysInOneLineHowTheClusterIs() {
    ServiceId web = new ServiceId("s1");
    bench.swarm.createService(web, "web", 2);
    bench.swarm.tick();
    assertThat(summary())
        .isEqualTo("{\"level\":\"work\",\"text\":\"1 service has too few tasks\"}");

    bench.joinWorkers("web");
    bench.swarm.settle();
    assertThat(summary()).isEqualTo("{\"level\":\"ok\",\"text\":\"No problems\"}");

    assertThat(summary(new ClusterStatus.Problem("web", "its tasks fail", "")))
        .isEqualTo("{\"level\":\"problem\",\"text\":\"1 problem\"}");
  }

  @Test
  void expectsNoMoreTasksOfAServiceThatHasDoneItsWork() {
    ServiceId migration = new ServiceId("s1");
    bench.joinWorkers("web");
    bench.swarm.createService(migration, "migration", 1);
    bench.swarm.settle();

    bench.swarm.complete(migration);

    assertThat(summary()).contains("No problems");
  }

  @Test
  void saysWhichServicesHaveTooFewTasks() {
    ServiceId web = new ServiceId("s1");
    bench.joinWorkers("web");
    bench.swarm.createService(web, "web", 1);
    bench.swarm.tick();
    assertThat(incomplete()).isEqualTo(true);

    bench.swarm.settle();
    assertThat(incomplete()).isEqualTo(false);
    assertThat(service("finished")).isEqualTo(false);

    bench.swarm.complete(web);
    assertThat(incomplete()).as("its work is done").isEqualTo(false);
    assertThat(service("finished")).isEqualTo(true);
    ClusterStatus.Problem label = new ClusterStatus.Problem("web", "its label is misspelt", "");
    assertThat(incomplete(label)).isEqualTo(false);
    assertThat(service("finished", label)).isEqualTo(true);
    ClusterStatus.Problem problem =
        new ClusterStatus.Problem("web", "0 of 1 tasks run", "").about(HealthAlarms.TASKS);
    assertThat(incomplete(problem)).isEqualTo(true);
    assertThat(service("finished", problem)).isEqualTo(false);
  }

  private @Nullable Object incomplete(ClusterStatus.Problem... problems) {
    return service("incomplete", problems);
  }

  private @Nullable Object service(String member, ClusterStatus.Problem... problems) {
    return Json.at(Json.listAt(report(problems), "services").getFirst(), member);
  }

  private String summary(ClusterStatus.Problem... problems) {
    return Json.write(report(problems).get("summary"));
  }

  private Map<String, @Nullable Object> report(ClusterStatus.Problem... problems) {
    ClusterStatus cluster =
        new ClusterStatus(
            List.of(),
            bench.swarm.state(),
            Usage.NONE,
            OutOfDateNodes.BY_TEMPLATE,
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(problems),
            List.of(),
            List.of(),
            Map.of(),
            AlarmNotes.NONE,
            List.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            RunningUpdates.NONE,
            RequestReport.NONE,
            Optional.empty(),
            Map.of());
    return new StatusReport("", "", List.of()).write(cluster, Instant.EPOCH);
  }
}
