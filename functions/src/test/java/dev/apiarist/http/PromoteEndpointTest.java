package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.fake.FakeInspections;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code POST /v1/promote} creates a service from a plain container. */
class PromoteEndpointTest {
  private static final String ID = "0123456789abcdef".repeat(4);

  private final TestWebhook bench = TestWebhook.standard();

  @Test
  void createsAServiceAndAReport() {
    Answer answer = bench.post("/v1/promote", "[" + FakeInspections.json(ID, "plain") + "]");

    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    assertThat(answer.summary())
        .isEqualTo("OK: Created service plain; 2 settings differ, see report");
    assertThat(answer.body())
        .contains("\"id\":\"service-plain\"")
        .contains("{\"key\":\"State\",\"kind\":\"lost\",\"text\":\"memory")
        .doesNotContain("\"spec\"");
    assertThat(bench.swarm.service("plain").replicas()).hasValue(1);
    assertThat(bench.swarm.service("plain").labels()).containsEntry("apiarist.promotedFrom", ID);
  }

  @Test
  void recordsTheDroppedSettingsWithoutTheirValues() {
    bench.post(
        "/v1/promote",
        FakeInspections.json(ID, "plain").replace("\"Env\": []", "\"Env\": [\"PASSWORD=hush\"]"));

    Decision decision = bench.journal.decisions(DecisionKind.PROMOTE).getFirst();
    assertThat(decision.subject().name()).isEqualTo("plain");
    assertThat(decision.outcome()).isEqualTo(Decision.Outcome.DONE);
    assertThat(decision.inputs()).containsEntry("container", ID).containsEntry("lost", "State");
    assertThat(decision.toString()).doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dry-run", "dry-run=True", "dry-run=1"})
  void showsTheServiceInADryRunWithoutCreatingIt(String dryRun) {
    Answer answer = bench.post("/v1/promote?" + dryRun, FakeInspections.json(ID, "plain"));

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary()).startsWith("OK: Would create service plain; 2 settings differ");
    assertThat(Json.textAt(Json.parse(answer.body()), "", "spec", "Name")).isEqualTo("plain");
    assertThat(bench.swarm.services()).isEmpty();
  }

  @Test
  void reportsSettingsThatTheEngineDrops() {
    bench.swarm.ignoreField("Init");

    Answer answer =
        bench.post(
            "/v1/promote",
            FakeInspections.json(ID, "plain")
                .replace("\"NetworkMode\"", "\"Init\": true, \"NetworkMode\""));

    assertThat(answer.body())
        .contains("\"key\":\"Spec.TaskTemplate.ContainerSpec.Init\"")
        .contains("this swarm's engines do not support this setting");
  }

  @Test
  void attachesTheNetworksOfTheSwarm() {
    String back = bench.swarm.createNetwork("back");

    Answer answer =
        bench.post(
            "/v1/promote?dry-run",
            FakeInspections.json(ID, "plain")
                .replace(
                    "\"Networks\": {",
                    "\"Networks\": {\"back\": {\"NetworkID\": \"" + back + "\"}, "));

    assertThat(Json.listAt(Json.parse(answer.body()), "spec", "TaskTemplate", "Networks"))
        .containsExactly(Map.of("Target", back));
  }

  @Test
  void findsAContainerOnAManager() {
    bench.swarm.addContainer(ID, FakeInspections.of(ID, "plain"));

    assertThat(bench.post("/v1/promote?container=" + ID.substring(0, 12) + "&name=fresh").summary())
        .startsWith("OK: Created service fresh");
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/promote,400,No docker inspect output in the body",
    "/v1/promote?container=short,400,Incorrect container ID",
    "/v1/promote?container=abcdefabcdef,404,No manager runs container",
  })
  void explainsWhatToSendWithoutABody(String target, int status, String why) {
    Answer answer = bench.post(target);

    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.summary()).startsWith("NOK: " + why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.b", "-x", "x-", "a/b", "x%20y"})
  void refusesAnInvalidServiceName(String name) {
    Answer answer = bench.post("/v1/promote?name=" + name, FakeInspections.json(ID, "plain"));

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).contains("?name=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?dry-run"})
  void refusesAnExistingServiceName(String query) {
    bench.service("plain", Map.of());

    Answer answer = bench.post("/v1/promote" + query, FakeInspections.json(ID, "plain"));

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.summary()).contains("Service plain already exists");
    assertThat(bench.swarm.services()).hasSize(1);
  }

  @Test
  void returnsTheExistingServiceOnRetry() {
    bench.post("/v1/promote", FakeInspections.json(ID, "plain"));

    Answer answer = bench.post("/v1/promote", FakeInspections.json(ID, "plain"));

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary())
        .isEqualTo("OK: Service plain was already created from this container");
    assertThat(answer.body()).contains("\"id\":\"service-plain\"", "\"report\"");
    assertThat(bench.swarm.services()).hasSize(1);
  }

  @Test
  void refusesHostAccessUnlessItIsAllowed() {
    String inspection =
        FakeInspections.json(ID, "plain")
            .replace(
                "\"NetworkMode\"",
                "\"Binds\": [\"/var/run/docker.sock:/docker.sock\"], \"NetworkMode\"");

    Answer refused = bench.post("/v1/promote", inspection);
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.summary())
        .contains("the host's files at /docker.sock", "webhook.promoteHostAccess: true");
    assertThat(bench.swarm.services()).isEmpty();

    bench.promoteHostAccess = true;
    assertThat(bench.post("/v1/promote", inspection).summary())
        .startsWith("OK: Created service plain");
  }

  @Test
  void refusesAContainerWithAnAwsRole() {
    bench.promoteHostAccess = true;
    String role = "\"Env\": [\"AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/orders\"]";

    Answer refused =
        bench.post("/v1/promote", FakeInspections.json(ID, "plain").replace("\"Env\": []", role));

    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.summary()).contains("gives it an AWS role");
    assertThat(bench.swarm.services()).isEmpty();
  }

  /** The engine ignores letter case and would use the second key. */
  @Test
  void dropsABindWhoseKeyHasAnotherLetterCase() {
    String inspection =
        FakeInspections.json(ID, "plain")
            .replace(
                "\"NetworkMode\"",
                "\"Mounts\": [{\"Type\": \"tmpfs\", \"Source\": \"/\", \"Target\": \"/h\","
                    + " \"type\": \"bind\"}], \"NetworkMode\"");

    Answer answer = bench.post("/v1/promote?dry-run", inspection);

    assertThat(answer.body())
        .contains("{\"key\":\"HostConfig.Mounts./h.type\",\"kind\":\"unknown\"")
        .contains("\"Type\":\"tmpfs\"")
        .doesNotContain("bind\"");
  }

  @Test
  void mountsATargetWithATrailingSlashOnce() {
    Answer answer =
        bench.post(
            "/v1/promote?dry-run",
            FakeInspections.json(ID, "plain")
                .replace("\"NetworkMode\"", "\"Binds\": [\"data:/data/\"], \"NetworkMode\"")
                .replace(
                    "\"Mounts\": []",
                    "\"Mounts\": [{\"Type\": \"volume\", \"Name\": \"data\", \"Destination\":"
                        + " \"/data\", \"Driver\": \"local\"}]"));

    assertThat(
            Json.listAt(
                Json.parse(answer.body()), "spec", "TaskTemplate", "ContainerSpec", "Mounts"))
        .singleElement()
        .satisfies(mount -> assertThat(Json.textAt(mount, "", "Target")).isEqualTo("/data"));
    assertThat(answer.body()).doesNotContain("unknown");
  }

  @Test
  void refusesAnImageWithAShortId() {
    String inspection =
        FakeInspections.json(ID, "plain")
            .replace("\"Image\": \"sha256:1\"", "\"Image\": \"sha256:4bcff63911fcb4\"")
            .replace("example.org/plain:1", "4bcff63911fc");

    Answer answer = bench.post("/v1/promote", inspection);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).contains("no name in a registry");
  }

  @Test
  void reportsARemovedEntrypoint() {
    String image =
        "{\"Id\": \"sha256:1\", \"RootFS\": {}, \"Config\": {\"Entrypoint\": [\"/entry\"]}}";

    Answer answer =
        bench.post(
            "/v1/promote?dry-run", "[" + FakeInspections.json(ID, "plain") + "," + image + "]");

    assertThat(answer.body()).contains("{\"key\":\"Config.Entrypoint\",\"kind\":\"lost\"");
  }

  @Test
  void refusesAnInvalidBody() {
    Answer answer = bench.post("/v1/promote", "nonsense");

    assertThat(answer.status()).isEqualTo(400);
    assertThat(bench.journal.recent(1).getFirst().outcome()).isEqualTo(Decision.Outcome.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({"REFUSED,409", "SWARM_UNAVAILABLE,500"})
  void returnsTheErrorOfTheSwarm(ErrorCode code, int status) {
    bench.failing.before("createService", code);

    assertThat(bench.post("/v1/promote", FakeInspections.json(ID, "plain")).status())
        .isEqualTo(status);
  }
}
