package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.handler.WebhookFunction;
import dev.apiarist.json.Json;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The token of Alertmanager and Prometheus can scale and read, but not start containers. */
class HttpApiAlertTokenTest {
  private final TestWebhook bench = TestWebhook.standard();

  @BeforeEach
  void setUp() {
    setUp(SecretRotation.NONE);
    bench.rememberManagers();
    bench.joinWorkers("web");
    bench.service("web", Map.of("com.df.reschedule", "true"));
    bench.swarm.settle();
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /v1/scale-nodes?scale=up&type=worker",
    "POST, /v1/scale-service?service=web&scale=up",
    "POST, /v1/replicate?container=CONTAINER",
    "POST, /v1/reschedule-services",
    "POST, /v1/reschedule-service?service=web",
    "POST, /v1/plan",
    "GET, /v1/status",
    "GET, /v1/checklist",
    "GET, /v1/decisions",
    "GET, /v1/metrics",
    "GET, /v1/rules/api/v1/label/files/values"
  })
  void scalesReplicatesReschedulesAndReads(String method, String target) {
    String container = bench.swarm.tasks().getFirst().container().orElseThrow();

    Answer answer = send(method, target.replace("CONTAINER", container), stored("alert-token"));

    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/v1/promote", "/v1/promote?container=0123456789ab&dry-run", "/v1/app-token"})
  void cannotStartContainersOrCreateTokens(String target) {
    String token = stored("alert-token");
    int before = bench.interruptions.calls().size();

    Answer answer = send("POST", target, token);

    assertThat(answer.status()).isEqualTo(403);
    assertThat(answer.summary()).contains("the owner's token, parameter webhook-token");
    assertThat(bench.interruptions.calls()).hasSize(before);
  }

  @Test
  void cannotWriteAboutServicesWithoutRules() {
    bench.storeRule("web.alertIf.rules");
    String target = "/v1/rules/api/v1/label/files/values?match[]=";

    send(
        "GET",
        target + "api.alertIf:%20any%20text%0Aweb.alertIf:%20parse%20error",
        stored("alert-token"));

    assertThat(bench.journal.decisions(DecisionKind.RULE))
        .singleElement()
        .satisfies(decision -> assertThat(decision.subject().name()).isEqualTo("web"));
  }

  @Test
  void isIndependentOfTheWebhookToken() {
    assertThat(stored("alert-token"))
        .matches("[0-9a-f]{64}")
        .isNotEqualTo(bench.digests)
        .isNotEqualTo(stored("app-token-keys"));
  }

  @Test
  void isValidDuringARotation() {
    String old = stored("alert-token");

    setUp(new SecretRotation(2, true, 1));
    assertThat(stored("alert-token")).isNotEqualTo(old);
    assertThat(send("GET", "/v1/status", old).status()).isEqualTo(200);
    assertThat(send("GET", "/v1/status", stored("alert-token")).status()).isEqualTo(200);

    setUp(new SecretRotation(2, false, 1));
    assertThat(send("GET", "/v1/status", old).status()).isEqualTo(401);
    assertThat(send("GET", "/v1/status", stored("alert-token")).status()).isEqualTo(200);
  }

  @Test
  void hasItsOwnRateLimit() {
    bench.requestsPerMinute = 1;
    WebhookFunction function = bench.function();
    String alerts = event("GET", "/v1/decisions", stored("alert-token"));
    assertThat(bench.sendTo(function, alerts).status()).isEqualTo(200);
    assertThat(bench.sendTo(function, alerts).status()).isEqualTo(503);

    String owner = event("GET", "/v1/decisions", stored("webhook-token"));
    assertThat(bench.sendTo(function, owner).status()).isEqualTo(200);
  }

  private void setUp(SecretRotation rotation) {
    ClusterSetup.Digests made =
        new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", rotation);
    bench.digests = made.webhookTokenSha256();
    bench.alertDigests = made.alertTokenSha256();
  }

  private String stored(String name) {
    return Objects.requireNonNull(bench.parameters.get(List.of(name)).get(name));
  }

  private Answer send(String method, String target, String token) {
    return bench.sendRaw(event(method, target, token));
  }

  private static String event(String method, String target, String token) {
    return Json.write(
        TestWebhook.event(method, target, Map.of("authorization", "Bearer " + token), ""));
  }
}
