package dev.apiarist.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.http.HttpApi;
import dev.apiarist.http.HttpRequest;
import dev.apiarist.http.HttpResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookEnvironmentTest {
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "AWS_REGION", "eu-west-1",
              "AWS_ACCESS_KEY_ID", "AKIDEXAMPLE",
              "AWS_SECRET_ACCESS_KEY", "not-a-secret",
              "APIARIST_CLUSTER", "test",
              "APIARIST_TABLE", "apiarist-test",
              "APIARIST_PARAMETERS", "/apiarist/test",
              "APIARIST_DEFAULT_WORKER_GROUP", "web",
              "APIARIST_WEBHOOK_TOKEN_SHA256", TestWebhook.sha256(TestWebhook.TOKEN)));

  @Test
  void answersPingWithoutANetworkCall() {
    assertThat(call("GET", "/v1/ping").status()).isEqualTo(200);
  }

  @Test
  void answers500WhenAwsDoesNotRespond() throws IOException {
    try (ServerSocket closing = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + closing.getLocalPort());
    }

    HttpResponse answer = call("POST", "/v1/scale-nodes?scale=up&type=worker");

    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.body()).contains("node scaling failed: ");
  }

  @Test
  void refusesEveryTokenWhenNoneIsConfigured() {
    environment.remove("APIARIST_WEBHOOK_TOKEN_SHA256");

    assertThat(call("GET", "/v1/status").status()).isEqualTo(401);
  }

  @Test
  void disablesNodeScalingWithoutAWorkerGroup() {
    environment.remove("APIARIST_DEFAULT_WORKER_GROUP");

    assertThat(call("POST", "/v1/scale-nodes?scale=up&type=worker").status()).isEqualTo(404);
  }

  @Test
  void servesThePathPrefix() {
    environment.put("APIARIST_SETTINGS", "{\"webhook\": {\"pathPrefix\": \"/scaler\"}}");

    assertThat(call("GET", "/scaler/v1/ping").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"APIARIST_CLUSTER", "APIARIST_TABLE", "APIARIST_PARAMETERS", "AWS_REGION"})
  void namesAMissingVariable(String variable) {
    environment.remove(variable);

    assertThatThrownBy(this::api)
        .isInstanceOf(RuntimeException.class)
        .hasMessageContaining(variable);
  }

  private HttpApi api() {
    return WebhookFunction.api(new Wiring(new EnvironmentVariables(environment)));
  }

  private HttpResponse call(String method, String target) {
    return api()
        .handle(
            new HttpRequest(
                TestWebhook.event(
                    method, target, Map.of("authorization", "Bearer " + TestWebhook.TOKEN), "")));
  }
}
