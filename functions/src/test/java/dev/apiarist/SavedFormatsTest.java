package dev.apiarist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.bootstrap.EnrollHandler;
import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.DeployedMax;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.cluster.port.IdentityProof;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.volume.VolumeRequests;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.fake.FakeParameters;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.request.BoundKeys;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.Section;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.snapshot.UsageJson;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads what the released versions stored. */
class SavedFormatsTest {
  private static final Pause PAUSE =
      new Pause("alice", Optional.of(Instant.parse("2026-11-21T12:21:40Z")));

  @ParameterizedTest
  @EnumSource
  void plansFromASnapshot(SavedFormats version) throws IOException {
    ClusterSnapshot cluster = version.snapshot("snapshot.json");
    SavedFormats.assertKept(
        version.json("plan.json"),
        Json.parse(CapacityPlanJson.write(CapacityPlanner.plan(cluster, SimulationRuns.DEFAULT))));
  }

  @Test
  void readsTheUseAndTheUpdateSettingsOfASnapshot() throws IOException {
    ClusterSnapshot cluster = SavedFormats.V3.snapshot("snapshot.json");

    assertThat(cluster.usage().peaks())
        .containsEntry(
            new ServiceId("db"), new Usage.Peak(Resources.ofMilliAndMib(100, 300), false));
    assertThat(cluster.usage().curves().services().get(new ServiceId("files")))
        .endsWith(new Usage.Hour(Instant.parse("2026-11-21T10:00:00Z"), 1370, 3167));
    SavedFormats.assertKept(
        Json.at(SavedFormats.V3.json("snapshot.json"), "usage"),
        Json.parse(UsageJson.write(cluster.usage())));
    assertThat(cluster.restrictions().pause()).contains(PAUSE);
    assertThat(cluster.swarm().services())
        .extracting(Service::updateConfig, Service::stopGracePeriod)
        .containsOnly(
            tuple(
                new UpdateConfig(2, Duration.ofSeconds(10), Duration.ofSeconds(20), 0.25f),
                Duration.ofSeconds(30)));
  }

  @Test
  void readsTheDailyPeaksAndTheUpgradeOfASnapshot() throws IOException {
    ClusterSnapshot cluster = SavedFormats.V4.snapshot("snapshot.json");

    assertThat(cluster.usage().peak(new ServiceId("db")).orElseThrow().days())
        .containsExactly(
            new Usage.Hour(Instant.parse("2026-11-21T00:00:00Z"), 700, 900),
            new Usage.Hour(Instant.parse("2026-11-22T00:00:00Z"), 500, 600));
    assertThat(cluster.restrictions().upgrading()).containsExactly("web");
  }

  /** The program on a node replaces its saved roles with this answer. */
  @ParameterizedTest
  @EnumSource(from = "V4")
  void tellsANodeItsRoles(SavedFormats version) {
    EnrollTestCluster cluster = EnrollTestCluster.withSecrets();
    Section file =
        Section.of("", Json.parseObject("{\"roles\": {\"tools\": {\"groups\": [\"managers\"]}}}"));
    EnrollHandler enroll =
        new EnrollHandler(
            cluster.clients(),
            cluster.firstManager,
            cluster.trigger(),
            cluster.sts,
            EnrollSettings.read("demo", file));
    Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();

    assertThat(
            enroll.handle(
                EnrollTestCluster.arn(manager, Node.Role.MANAGER), "{\"phase\":\"roles\"}"))
        .isInstanceOfSatisfying(
            EnrollResponse.Text.class,
            it -> assertThat(Json.parse(it.body())).isEqualTo(version.json("roles.json")));
  }

  @Test
  void notesThatANodeIsStopping() {
    EnrollTestCluster cluster = EnrollTestCluster.withSecrets();
    cluster.launch("managers", Node.Role.MANAGER, 1);
    Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
    String arn = EnrollTestCluster.arn(worker, Node.Role.WORKER);

    assertThat(send(cluster, arn, SavedFormats.V5.text("stopping-request.json")))
        .isInstanceOf(EnrollResponse.Accepted.class);
    assertThat(cluster.clients().memory().has(VolumeRequests.NODE_STOPPING, worker.id().value()))
        .isTrue();
  }

  @Test
  void notesTheNodesThatAManagersGossipDoesNotReach() {
    EnrollTestCluster cluster = EnrollTestCluster.withSecrets();
    Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
    String arn = EnrollTestCluster.arn(manager, Node.Role.MANAGER);

    assertThat(send(cluster, arn, SavedFormats.V6.text("gossip-request.json")))
        .isInstanceOf(EnrollResponse.Accepted.class);
    assertThat(
            cluster.leases.note(
                "nodes", "GOSSIP_UNREACHED#" + manager.id(), cluster.clock.instant()))
        .hasValueSatisfying(it -> assertThat(it).contains("10.0.0.3"));
  }

  /** Sends a saved request to enroll. Its proof has expired, so this STS confirms any proof. */
  private static EnrollResponse send(EnrollTestCluster cluster, String arn, String request) {
    IdentityProof.TokenService sts =
        new IdentityProof.TokenService() {
          @Override
          public String host() {
            return cluster.sts.host();
          }

          @Override
          public String signer(IdentityProof proof, String name) {
            return arn;
          }
        };
    return new EnrollHandler(
            cluster.clients(),
            cluster.firstManager,
            cluster.trigger(),
            sts,
            EnrollSettings.read("demo", Section.of("", Json.parseObject("{}"))))
        .handle(arn, request);
  }

  @Test
  void readsTheTasksThatARouterReaches() {
    String header = SavedFormats.V6.text("router-report.txt").strip().split(": ", 2)[1];

    ResponseCounters counters =
        ResponseCounters.read(header, SavedFormats.V6.text("routes.cfg")).orElseThrow();

    assertThat(counters.responses()).isEqualTo(Map.of("shop", new Responses(3, 3, 2)));
    assertThat(counters.reachable()).isEqualTo(Map.of("shop", 1L));
  }

  /** The script of a running router sets these variables, and rewrites this line when it stops. */
  @Test
  void writesWhatARouterNeedsIntoItsRoutes() {
    TestWebhook cluster = TestWebhook.standard();
    cluster.service("shop", Map.of("apiarist.port", "80", "apiarist.servicePath", "/"));
    String routes = RouterConfiguration.haproxy(cluster.swarm.services(), (_, _) -> {});

    assertThat(List.of(SavedFormats.V6.text("routes.cfg"), routes))
        .allSatisfy(
            it ->
                assertThat(it)
                    .contains(
                        "${DRAIN_SECONDS-",
                        "${BUFFER_BYTES-",
                        "${MAX_HEADERS-",
                        "\n  acl has_successor "));
  }

  /** The label has a hash of the task template, so the hash function is part of the format. */
  @Test
  void recognizesTheTaskTemplateThatFailedInARollback() throws IOException {
    ClusterSnapshot cluster = SavedFormats.V3.snapshot("snapshot.json");

    assertThat(cluster.swarm().services())
        .filteredOn(
            it -> Rollback.failureOf(it, cluster.swarm().nodes(), cluster.takenAt()).isPresent())
        .extracting(Service::name)
        .containsExactly("db");
  }

  @Test
  void readsTheGroupsOfAnExistingSwarm() throws IOException {
    assertThat(SavedFormats.V3.snapshot("existing-swarm-snapshot.json").groups())
        .extracting(it -> it.tags().get(Group.LIKE_TAG))
        .containsExactly("ip-10-9-0-2", "ip-10-9-0-1");
  }

  @ParameterizedTest
  @EnumSource(from = "V3")
  void readsTheCeilingFromTheTagsOfAGroup(SavedFormats version) {
    TestCluster cluster = new TestCluster();
    cluster.asg.create(
        "web", Node.Role.WORKER, 0, 1, Json.texts(Json.objectAt(version.json("group-tags.json"))));

    assertThat(CostCeiling.dollars(cluster.asg.view())).contains(900);
  }

  @Test
  void readsTheDeployedMaximumFromTheTagsOfAGroup() {
    Map<String, String> tags = Json.texts(Json.objectAt(SavedFormats.V5.json("group-tags.json")));

    assertThat(DeployedMax.isOnlyMaxSizeRaised(tags, 11)).isFalse();
    assertThat(DeployedMax.isOnlyMaxSizeRaised(tags, 12)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(from = "V5")
  void readsTheKeysOfBoundsFromTheTagsOfTheManagers(SavedFormats version) {
    Map<String, String> tags = Json.texts(Json.objectAt(version.json("manager-tags.json")));

    assertThat(BoundKeys.tags(BoundKeys.read(tags)).values())
        .containsExactlyInAnyOrder("scale.min", "scale.max");
  }

  /** Users' rules in SNS and EventBridge match these words. */
  @ParameterizedTest
  @CsvSource({"V5, 10", "V6, 17"})
  void keepsTheProblemsOfAlarms(SavedFormats version, int count) throws IOException {
    assertThat(version.inputs(DecisionKind.ALARM, Alarms.TOPIC))
        .hasSize(count)
        .isSubsetOf(RecordedInterface.constants(Version.class, Pattern.compile("[a-z-]+")));
  }

  @Test
  void readsTheCautionsOfSnapshots() {
    List<Map<String, @Nullable Object>> snapshots =
        Json.objectAt(SavedFormats.V5.json("reports.json")).values().stream()
            .map(it -> Json.objectAt(it, "snapshot"))
            .filter(it -> Json.at(it, "policy", "cautions") != null)
            .toList();

    assertThat(snapshots).isNotEmpty();
    for (Object saved : snapshots) {
      byte[] text = Json.write(saved).getBytes(StandardCharsets.UTF_8);
      Map<String, @Nullable Object> policy = new HashMap<>();
      SnapshotReader.read(new ByteArrayInputStream(text)).restrictions().writeTo(policy);
      SavedFormats.assertKept(
          Json.at(saved, "policy", "cautions"), Json.parse(Json.write(policy.get("cautions"))));
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V3")
  void staysPaused(SavedFormats version) {
    assertThat(PauseParameter.find(parameters(version))).contains(PAUSE);
  }

  @ParameterizedTest
  @EnumSource
  void keepsAClustersSecrets(SavedFormats version) {
    FakeParameters parameters = new FakeParameters();
    Map<String, String> saved = parameters(version);
    String digests = saved.remove("digests");
    saved.forEach(parameters::put);

    ClusterSetup.Digests present =
        new ClusterSetup(parameters, new MutableClock())
            .createSecrets("shop", new SecretRotation(2, true, 1));

    assertThat(present.webhookTokenSha256() + " " + present.alertTokenSha256()).isEqualTo(digests);
    assertThat(parameters.get(List.copyOf(saved.keySet()))).isEqualTo(saved);
  }

  private static Map<String, String> parameters(SavedFormats version) {
    Map<String, String> saved = new HashMap<>();
    for (String line : version.text("parameters.txt").lines().toList()) {
      String[] parts = line.split(" ", 2);
      // Scanners for secrets would report the real header.
      String value = String.valueOf(Json.parse(parts[1])).replace("EXAMPLE", "PRIVATE KEY");
      saved.put(parts[0], value);
    }
    return saved;
  }
}
