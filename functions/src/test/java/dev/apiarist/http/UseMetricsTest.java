package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.advice.RecentAdvice;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The way of use from the nodes' reports to the metrics, the status and the plan. */
class UseMetricsTest {
  private final TestCluster cluster = TestWebhook.standard();
  private final ClusterClients clients;
  private final ClusterObserver observer;

  /** The nodes n1 and n2 report, and n3 does not. Only web has a measured task. */
  UseMetricsTest() {
    cluster.measuresUsage = true;
    cluster.nodes("n1", "n2", "n3").group("all", 3, 3, "n1", "n2", "n3");
    for (String id : List.of("n1", "n2", "n3")) {
      InstanceId instance = cluster.instance(id);
      cluster.node(
          id,
          node -> {
            node.nodeLabels.putAll(
                Map.of(LabelKeys.INSTANCE, instance.value(), LabelKeys.PURCHASE, "spot"));
            node.engineLabels =
                Map.of(LabelKeys.INSTANCE, instance.value(), LabelKeys.INSTANCE_TYPE, "t4g.small");
          });
    }
    cluster.service("web", 1, 2).running("web", "n3").service("mail", 0, 0).running("mail", "n3");
    Optional<Instant> now = Optional.of(cluster.clock.instant());
    cluster.task(
        new Task(
            "measured",
            2,
            cluster.revision("web"),
            Optional.of(new NodeId("n1")),
            Optional.of("0123456789ab"),
            Task.State.RUNNING,
            Task.State.RUNNING,
            "",
            List.of(),
            now,
            now,
            now));
    report("n1", 1500, Map.of("0123456789ab", new Container(Resources.ofMilliAndMib(250, 100), 0)));
    report("n2", 500, Map.of());
    clients = cluster.clients();
    observer = new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS);
  }

  @Test
  void theMetricsLeaveOutWhatIsUnknown() {
    assertThat(
            new MetricsEndpoint(clients.groups(), clients.directory(), clients.journal(), observer)
                .handle()
                .body()
                .lines())
        .filteredOn(it -> it.matches("apiarist_.*\"(all|mail)\".*|apiarist_service.*"))
        .contains(
            "apiarist_group_used_cpu_percent{group=\"all\"} 50",
            "apiarist_group_highest_cpu_percent{group=\"all\"} 75",
            "apiarist_group_used_memory_percent{group=\"all\"} 25",
            "apiarist_group_unmeasured_nodes{group=\"all\"} 1",
            "apiarist_group_dollars_per_month{group=\"all\"} 43.8",
            "apiarist_group_instance_types{group=\"all\",instance_type=\"t4g.small\",purchase=\"spot\"} 3",
            "apiarist_service_used_cpus{service=\"web\"} 0.25",
            "apiarist_service_used_memory_bytes{service=\"web\"} 104857600",
            "apiarist_service_reserved_cpus{service=\"web\"} 1.0",
            "apiarist_service_memory_kills{service=\"web\"} 0")
        .noneMatch(it -> it.matches("apiarist_service_(used|memory_kills).*mail.*"));
  }

  @Test
  void theDashboardsAskOnlyForGroupAndServiceMetricsThatExist() throws IOException {
    Path folder = Path.of("../stacks/monitoring/grafana/dashboards");
    String dashboards =
        Files.readString(folder.resolve("groups.json"))
            + Files.readString(folder.resolve("services.json"));
    cluster.service("blog", it -> it.replicas(1));
    String metrics =
        new MetricsEndpoint(clients.groups(), clients.directory(), clients.journal(), observer)
            .handle()
            .body();

    assertThat(Pattern.compile("apiarist_(group|service)_\\w+").matcher(dashboards).results())
        .isNotEmpty()
        .allSatisfy(name -> assertThat(metrics).contains("\n" + name.group() + "{"));
  }

  @Test
  void theStatusHasTheLastDayWithItsGaps() {
    saveHours(2, 5);

    Object use =
        new StatusReport("test", "", List.of())
            .write(ClusterStatus.read(clients, observer, List.of()), clients.now())
            .get("use");

    assertThat(Json.objectAt(use, "nodes")).containsOnlyKeys("n1", "n2");
    assertThat(Json.objectAt(use, "nodes", "n1")).containsEntry("cpuPercent", 75L);
    assertThat(Json.objectAt(use, "services")).containsOnlyKeys("web");
    assertThat(Json.write(Json.at(use, "services", "web", "day", "milliCpus")))
        .isEqualTo("[" + "null,".repeat(18) + "260,260,260,260,null,null]");
  }

  @Test
  void thePlanHasAdviceFromTheStoredHours() {
    saveAWeek();

    assertThat(
            List.of(
                observer.plan(cluster.swarm, 1),
                observer.plan(observer.observeText(cluster.swarm), 1)))
        .allSatisfy(it -> assertThat(it).contains("--reserve-cpu 0.3 --reserve-memory 480M web"));
  }

  @Test
  void theAdviceIsKeptUntilItIsOldOrTheSwarmChanges() {
    saveAWeek();
    RecentAdvice recent = new RecentAdvice();
    Supplier<Object> advice = () -> recent.of(observer.observe(cluster.swarm).snapshot());
    Object first = advice.get();
    assertThat(first).asString().contains("savedNodes");

    cluster.clock.advance(Duration.ofSeconds(10));
    assertThat(advice.get()).isSameAs(first);

    cluster.nodes("n9");
    Object second = advice.get();
    assertThat(second).isNotSameAs(first);

    cluster.clock.advance(Duration.ofMinutes(5));
    assertThat(advice.get()).isNotSameAs(second);
  }

  private void saveAWeek() {
    saveHours(1, 167);
    cluster.clock.advance(Duration.ofSeconds(1));
  }

  private void saveHours(int newest, int oldest) {
    Instant hour = cluster.clock.instant().truncatedTo(ChronoUnit.HOURS);
    List<Usage.Hour> hours =
        IntStream.rangeClosed(newest, oldest)
            .mapToObj(ago -> new Usage.Hour(hour.minus(Duration.ofHours(ago)), 260, 410))
            .toList();
    clients
        .usageStore()
        .save(new Usage.Curves(Map.of(new ServiceId("web"), hours.reversed()), Map.of()));
  }

  private void report(String node, long milliCpus, Map<String, Container> containers) {
    cluster.usageReports.put(
        cluster.instance(node),
        new Report(
            cluster.clock.instant(),
            Resources.ofMilliAndMib(milliCpus, 1024),
            containers,
            Set.of()));
  }
}
