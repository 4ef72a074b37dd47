package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.handler.WebhookFunction;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A router reads its configuration with a token that allows nothing else. */
class ConfigurationEndpointTest {
  private static final String TARGET = "/v1/routes?format=haproxy";

  private final TestWebhook bench = TestWebhook.standard();
  private String token = "";

  @BeforeEach
  void setUp() {
    new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", SecretRotation.NONE);
    token = Json.textAt(Json.parse(bench.post("/v1/app-token?request=routes").body()), "", "token");
    bench.storeRoutes("global\n", "{}");
  }

  private Answer get(String target, String... headers) {
    Map<String, String> all = new LinkedHashMap<>(Map.of("authorization", "Bearer " + token));
    for (int i = 0; i < headers.length; i += 2) {
      all.put(headers[i], headers[i + 1]);
    }
    return bench.send(TestWebhook.event("GET", target, all, ""));
  }

  @Test
  void haveTheFormatOfTheRouter() {
    assertThat(get(TARGET).body()).isEqualTo("global\n");
    assertThat(get("/v1/routes?format=traefik").body()).isEqualTo("{}");
    assertThat(get("/v1/routes").status()).isEqualTo(400);
  }

  @Test
  void canBeThoseOfOneTraefik() {
    String target = "/v1/routes?format=traefik&exposedByDefault=false&constraints=";

    assertThat(get("/v1/routes?format=traefik&exposedByDefault=true").status()).isEqualTo(409);
    assertThat(get(target + "Label(%60tier%60,%60public%60)").status()).isEqualTo(409);
    assertThat(get(target + "tier").body()).contains("Incorrect constraints: expected Label(");
    assertThat(get("/v1/routes?format=traefik&exposedByDefault=maybe").status()).isEqualTo(400);
  }

  @Test
  void reachTwoHundredRoutersWithOneReadInTwoSeconds() {
    WebhookFunction function = bench.function();
    String poll =
        Json.write(
            TestWebhook.event("GET", TARGET, Map.of("authorization", "Bearer " + token), ""));
    int before = bench.interruptions.calls().size();

    for (int request = 0; request < 200 * 12; request++) {
      assertThat(bench.sendTo(function, poll).status()).isEqualTo(200);
      bench.clock.advance(Duration.ofSeconds(5).dividedBy(200));
    }

    assertThat(bench.interruptions.calls().stream().skip(before))
        .filteredOn("LeaseStore.notes"::equals)
        .hasSize(30);
    bench.storeRoutes("changed", "{}");
    assertThat(bench.sendTo(function, poll).body()).isEqualTo("changed");
  }

  @Test
  void areReadWithoutAManager() {
    int before = bench.interruptions.calls().size();
    get(TARGET);

    assertThat(bench.interruptions.calls().subList(before, bench.interruptions.calls().size()))
        .containsExactly("ParameterStore.get", "LeaseStore.notes");
  }

  /** The tag is the beginning of the output of {@code sha256sum}. */
  @Test
  void areNotSentAgainWhileTheyAreUnchanged() {
    String tag = "\"" + TestWebhook.sha256("global\n").substring(0, 32) + "\"";

    assertThat(get(TARGET).headers()).containsEntry("ETag", tag);
    assertThat(get(TARGET, "if-none-match", tag))
        .isEqualTo(new Answer(304, Map.of("ETag", tag), ""));
    assertThat(get(TARGET, "if-none-match", "\"other\"").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/status",
    "POST, /v1/scale-nodes?scale=up&type=worker",
    "POST, /v1/replicate?container=0123456789ab",
  })
  void areAllThatTheTokenAllows(String method, String target) {
    Map<String, String> headers = Map.of("authorization", "Bearer " + token);

    assertThat(bench.send(TestWebhook.event(method, target, headers, "")).status()).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/app-token?service=routes", "/v1/app-token?service=web"})
  void needMoreThanTheTokenOfAnApp(String target) {
    token = Json.textAt(Json.parse(bench.post(target).body()), "", "token");

    assertThat(get(TARGET).status()).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"haproxy", "traefik", "traefik&exposedByDefault=false"})
  void comeBackAfterTheTableIsLost(String format) {
    bench.leases.removeNote("routes", "ROUTES#services");
    bench.leases.removeNote("routes", "ROUTES#unset ");
    bench.leases.removeNote("nodes", "ROUTER_TOKEN#services");

    assertThat(get("/v1/routes?format=" + format).status()).isEqualTo(409);

    assertThat(bench.leases.notes("nodes", bench.clock.instant()))
        .containsKey("ROUTER_TOKEN#services");
  }

  @Test
  void failWhileTheyCannotBeRead() {
    bench.leases.removeNote("routes", "ROUTES#services");
    assertThat(get(TARGET).status()).isEqualTo(409);

    bench.failing.before("notes", ErrorCode.CLOUD_UNAVAILABLE);
    assertThat(get(TARGET).status()).isEqualTo(500);
  }
}
