package dev.apiarist.cli.access;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.advice.AdviceJson;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.snapshot.SnapshotWriter;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads what the console and {@code status --watch} show. */
@FunctionalInterface
public interface ClusterReports {
  /** The maximum number of decisions in a response of the API. */
  int DECISIONS = 100;

  /** Returns {@code status}, {@code decisions} and {@code plan} as the API answers them. */
  Map<String, @Nullable Object> read();

  /** Returns only the status. */
  default Map<String, @Nullable Object> status() {
    return Json.objectAt(read(), "status");
  }

  /** Returns what is known sooner than the rest. Empty if everything takes equally long. */
  default Map<String, @Nullable Object> first() {
    return Map.of();
  }

  /** The latest decisions about a service, group or instance. Empty if there is no journal. */
  default List<@Nullable Object> decisions(String subject) {
    return List.of();
  }

  /** The last lines of a job's failed run as the API answers them, or a message why not. */
  default Map<String, @Nullable Object> runLog(String service) {
    return Json.object("message", "only the cluster's webhook has them");
  }

  /**
   * Asks a running cluster.
   *
   * @param webhook finds its webhook, at first and after each failure
   */
  static ClusterReports of(Supplier<WebhookClient> webhook) {
    return new WebhookReports(webhook.get(), webhook, _ -> {});
  }

  /** Reads a swarm that Apiarist does not run. */
  static Map<String, @Nullable Object> read(
      SwarmClient managers, Snapshots.UsageSource usage, Instant now) {
    SnapshotWriter writer = new SnapshotWriter(Long.MAX_VALUE);
    SwarmState swarm = managers.history(writer::reset);
    String text = Snapshots.write(writer, swarm, usage, now);
    ClusterSnapshot snapshot = Snapshots.parse(text);
    // Problems also depend on what a snapshot leaves out, such as health checks.
    ClusterStatus status =
        ClusterStatus.of(
            managers,
            new ClusterSnapshot(
                    now, swarm, snapshot.groups(), snapshot.capacity(), snapshot.restrictions())
                .with(snapshot.usage()));
    return Json.object(
        "status", new StatusReport("", "", List.of()).write(status, now),
        "plan",
            answer(
                CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT),
                snapshot,
                Json.parseObject(text)));
  }

  /** Reads a file of {@code ./apiarist snapshot}, or a saved {@code state.json} of the console. */
  static Map<String, @Nullable Object> read(Path file) {
    Map<String, @Nullable Object> saved = Snapshots.read(file, Json::parseObject);
    if (!saved.containsKey("plan")) {
      ClusterSnapshot snapshot = Snapshots.read(file, SnapshotReader::read);
      CapacityPlan plan = CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT);
      Map<String, @Nullable Object> status =
          new StatusReport("", "", List.of())
              .write(ClusterStatus.of(snapshot, plan), snapshot.takenAt());
      // The snapshot has its groups, but not the cluster's name. It cannot prove that all is well.
      status.keySet().removeAll(List.of("cluster", "groups", "summary"));
      saved = Json.object("status", status, "plan", answer(plan, snapshot, saved));
    }
    saved.put("saved", true);
    return saved;
  }

  private static Map<String, @Nullable Object> answer(
      CapacityPlan plan, ClusterSnapshot snapshot, Map<String, @Nullable Object> tree) {
    return Json.object(
        "plan",
        Json.parse(CapacityPlanJson.withAdvice(plan, AdviceJson.write(snapshot))),
        "snapshot",
        tree);
  }
}
