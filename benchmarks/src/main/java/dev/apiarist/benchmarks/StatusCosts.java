package dev.apiarist.benchmarks;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.Snapshots.UsageSource;
import dev.apiarist.cli.report.StatusText;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.simulation.CostMeter;
import dev.apiarist.simulation.CostMeter.Cost;
import dev.apiarist.simulation.LargeCluster;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Measures {@code status}, from the swarm's state to the text. {@code doctor} prints a part. */
final class StatusCosts {
  private StatusCosts() {}

  /** The webhook writes the status of a cluster, and the CLI prints it. */
  static Cost<String> ofCluster(LargeCluster cluster) {
    return cluster.measure(it -> text(Json.object("status", Json.parse(response(it)))));
  }

  /** The CLI reads a {@link LargeSwarm} through a Docker context, plans, and prints. */
  static Cost<String> ofDockerContext(int nodes) {
    Map<String, @Nullable Object> lists =
        Json.parseObject(new String(LargeSwarm.snapshot(nodes), StandardCharsets.UTF_8));
    Instant now = Instant.parse(Json.textAt(lists, "", "takenAt"));
    FakeSwarm managers = new FakeSwarm();
    managers.init(new InstanceId("i-00000000000000001"), "10.0.0.1", Map.of());
    managers.showElements(
        reader -> {
          for (String list : List.of("nodes", "services", "tasks")) {
            Json.listAt(lists, list).forEach(element -> reader.accept(list, element));
          }
        });
    return new CostMeter()
        .measure(() -> text(ClusterReports.read(managers, UsageSource.NONE, now)));
  }

  private static String response(ClusterClients clients) {
    ClusterObserver observer =
        new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS);
    ClusterStatus status = ClusterStatus.read(clients, observer, List.of());
    if (!status.errors().isEmpty()) {
      throw new IllegalStateException("the status is incomplete: " + status.errors());
    }
    return Json.write(new StatusReport("demo", "", List.of()).write(status, clients.now()));
  }

  private static String text(Map<String, @Nullable Object> reports) {
    return StatusText.of(reports, "INSTANCE", id -> id, address -> address);
  }
}
