package dev.apiarist.benchmarks;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.handler.WebhookFunction;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the webhook function's own time for a request. AWS and Docker are in-memory fakes. Every
 * scale request is a new notification and must change something; otherwise an exception is thrown.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class RequestOverhead {
  /** Longer than Apiarist remembers a notification, so that each one is a new request. */
  private static final Duration INTERVAL = Duration.ofHours(6);

  private static final String PING = request("GET", "/v1/ping", "");
  private static final String SERVICE_UP =
      notification("/v1/scale-service", "web", ScaleRequest.Direction.UP);
  private static final String SERVICE_DOWN =
      notification("/v1/scale-service", "web", ScaleRequest.Direction.DOWN);
  private static final String NODES_UP =
      notification("/v1/scale-nodes?by=1&type=worker", "", ScaleRequest.Direction.UP);

  TestWebhook webhook = TestWebhook.standard();
  private WebhookFunction function = webhook.function();

  /** Uses new fakes for each iteration, because they record every call. */
  @Setup(Level.Iteration)
  public void reset() {
    webhook = TestWebhook.standard();
    webhook.service("web", Map.of());
    webhook.rememberManagers();
    function = webhook.function();
  }

  @Benchmark
  public String ping() {
    return send(PING);
  }

  /** Scales service web, alternating between up and down. */
  @Benchmark
  public String scaleService() {
    int before = replicas();
    String response = send(before == 1 ? SERVICE_UP : SERVICE_DOWN);
    require(replicas() == (before == 1 ? 2 : 1), response);
    return response;
  }

  /** Scales the worker group up by one, then resets it. */
  @Benchmark
  public String scaleNodes() {
    String response = send(NODES_UP);
    require(webhook.desired("web") == 2, response);
    webhook.asg.setDesiredCapacity(TestWebhook.name("web"), 1);
    return response;
  }

  private int replicas() {
    return webhook.swarm.service("web").replicas().orElseThrow();
  }

  private String send(String event) {
    webhook.clock.advance(INTERVAL);
    String response = webhook.invoke(function, event);
    require(response.startsWith("{\"statusCode\":200"), response);
    return response;
  }

  private static void require(boolean changed, String response) {
    if (!changed) {
      throw new IllegalStateException("the request failed or changed nothing: " + response);
    }
  }

  private static String notification(
      String target, String service, ScaleRequest.Direction direction) {
    return request(
        "POST",
        target,
        """
        {"receiver":"scale","status":"firing","alerts":[{"status":"firing","labels":
        {"alertname":"high","service":"%1$s","scale":"%2$s"},"annotations":{"summary":"High"},
        "startsAt":"2026-11-21T02:18:16.57Z","endsAt":"0001-01-01T00:00:00Z","generatorURL":
        "http://prometheus:9090/graph?g0.expr=1","fingerprint":"718627c34b71a754"}],"groupLabels":
        {"service":"%1$s","scale":"%2$s"},"commonLabels":{"alertname":"high"},"commonAnnotations":
        {},"externalURL":"http://alertmanager:9093","version":"4","groupKey":"{}:{scale=%2$s}",
        "truncatedAlerts":0}
        """
            .formatted(service, direction.word()));
  }

  private static String request(String method, String target, String body) {
    Map<String, String> headers =
        Map.of("authorization", "Bearer " + TestWebhook.TOKEN, "content-type", "application/json");
    return Json.write(TestWebhook.event(method, target, headers, body));
  }
}
