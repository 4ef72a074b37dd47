package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths and methods are routed as in Docker Scaler. */
@DisplayName("Routing")
class RouteTest {
  private final TestWebhook bench = TestWebhook.standard();

  @Test
  void answersPingWithoutABody() {
    Answer answer = bench.send("GET", "/v1/ping", "");

    assertThat(answer).isEqualTo(new Answer(200, Map.of(), ""));
  }

  @Test
  void answersAHeadRequestToPing() {
    assertThat(bench.send("HEAD", "/v1/ping", "")).isEqualTo(new Answer(200, Map.of(), ""));
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource({
    "POST,/v1/ping",
    "GET,/v1/scale-nodes",
    "PUT,/v1/scale-nodes",
    "DELETE,/v1/scale-nodes",
    "OPTIONS,/v1/scale-nodes",
    "HEAD,/v1/scale-nodes",
    "GET,/v1/scale-service",
    "PUT,/v1/scale-service",
    "DELETE,/v1/scale-service",
    "OPTIONS,/v1/scale-service",
    "GET,/v1/reschedule-services",
    "GET,/v1/reschedule-service?service=web",
    "GET,/v1/replicate?container=0123456789ab",
    "GET,/v1/app-token?service=web",
    "GET,/v1/promote",
    "POST,/v1/status",
    "POST,/v1/decisions",
    "PUT,/v1/routes",
  })
  void answersAWrongMethodWith405(String method, String target) {
    assertThat(bench.send(method, target, "")).isEqualTo(new Answer(405, Map.of(), ""));
  }

  @Test
  void answersAWrongMethodWith404IfRescheduleServiceHasNoQuery() {
    assertNotFound(bench.send("GET", "/v1/reschedule-service", ""));
  }

  @ParameterizedTest(name = "{0} with body {1}")
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "/v1/reschedule-service,``",
        "/v1/reschedule-service,{\"groupLabels\":{\"service\":\"web\"}}",
        "/v1/reschedule-service?svc=web,``"
      })
  void answersRescheduleServiceWithoutAServiceWith404(String target, String body) {
    assertNotFound(bench.post(target, body));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/scale-nodes/",
        "/v1/scale-service/",
        "/scale-service",
        "/V1/scale-service",
        "/v1/Scale-Service",
        "/scale-nodes",
        "/V1/scale-nodes",
        "/v1/Scale-Nodes",
        "/",
        "/v1",
        "/v1/",
        "/v2/ping"
      })
  void answersAnUnknownPathWith404(String target) {
    assertNotFound(bench.post(target + "?scale=up&type=worker"));
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1//scale-nodes", "/v1/scale-nodes//", "/v1/../v1/scale-nodes"})
  void doesNotNormalizePaths(String path) {
    assertNotFound(bench.post(path + "?scale=up&type=worker"));
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"//v1/scale-nodes", "///v1/scale-nodes"})
  void acceptsADoubleSlashBeforeThePath(String path) {
    assertThat(bench.post(path + "?scale=up&type=worker").status()).isEqualTo(200);
    assertThat(bench.desired("web")).isEqualTo(2);
  }

  @Nested
  class WithAPathPrefix {
    @ParameterizedTest(name = "prefix {0}")
    @ValueSource(strings = {"/scaler", "/a/b", "/v1"})
    void servesTheApiWithAndWithoutThePrefix(String prefix) {
      bench.prefix = prefix;

      assertThat(bench.send("GET", "/v1/ping", "").status()).isEqualTo(200);
      assertThat(bench.send("GET", prefix + "/v1/ping", "").status()).isEqualTo(200);
      assertNotFound(bench.send("GET", "/other/v1/ping", ""));
      assertNotFound(bench.send("GET", prefix + "x/v1/ping", ""));
      assertNotFound(bench.send("GET", prefix + prefix + "/v1/ping", ""));
      assertThat(bench.send("GET", "/" + prefix + "/v1/ping", "").status()).isEqualTo(200);
    }

    @Test
    void acceptsAPrefixWithoutALeadingSlash() {
      bench.prefix = "scaler";

      assertThat(bench.send("GET", "/v1/ping", "").status()).isEqualTo(200);
      assertThat(bench.send("GET", "/scaler/v1/ping", "").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", ""})
    void treatsAnEmptyPrefixAsNone(String prefix) {
      bench.prefix = prefix;

      assertThat(bench.send("GET", "/v1/ping", "").status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "GET"})
  void disablesNodeScalingWithoutAWorkerGroup(String method) {
    bench.defaultGroup = "";

    assertNotFound(bench.send(method, "/v1/scale-nodes?scale=up&type=worker", ""));
  }

  private static void assertNotFound(Answer answer) {
    assertThat(answer.status()).isEqualTo(404);
    assertThat(answer.body()).isEqualTo("404 page not found\n");
    assertThat(answer.headers()).containsEntry("Content-Type", "text/plain; charset=utf-8");
  }
}
