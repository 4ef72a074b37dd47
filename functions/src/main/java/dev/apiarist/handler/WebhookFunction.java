package dev.apiarist.handler;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestStreamHandler;
import dev.apiarist.http.FunctionUrlEvents;
import dev.apiarist.http.HttpApi;
import dev.apiarist.http.HttpRequest;
import dev.apiarist.http.HttpResponse;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.ScaleResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the functions {@code webhook} and {@code alarms}. Handles requests to the HTTP API
 * behind a Function URL (payload format 2.0), and events of SNS and CloudWatch alarms. Refused
 * requests and defects are logged without headers, query and body. An event that fails with a
 * retryable error fails the invocation, so that AWS delivers it again.
 */
public record WebhookFunction(HttpApi api) implements RequestStreamHandler {
  private static final String NAME = "webhook";

  public WebhookFunction() {
    this(api(new Wiring(EnvironmentVariables.ofProcess())));
  }

  static HttpApi api(Wiring wiring) {
    ClusterClients clients = wiring.cluster();
    return new HttpApi(
        wiring.environment().requests(),
        clients,
        wiring.aws().snsEndpoint(),
        wiring.observer(clients),
        // Looked up on use, because the function alarms has no queue and serves no routers.
        body -> wiring.controllerQueue().send(body),
        System.out::println);
  }

  @Override
  public void handleRequest(InputStream input, OutputStream output, Context context)
      throws IOException {
    Map<String, @Nullable Object> event;
    try {
      event = Json.parseObject(input);
    } catch (JsonException malformed) {
      LogLine.write(context, "WARN", NAME, "400", "not a JSON object");
      write(
          output, HttpResponse.nok(400, "Not a Function URL event (payload format 2.0)"), Map.of());
      return;
    }
    HttpRequest request = new HttpRequest(event);
    write(
        output,
        request.isValid() ? handleRequest(request, context) : handleEvent(event, context),
        event);
  }

  private HttpResponse handleRequest(HttpRequest request, Context context) {
    try {
      HttpResponse response = api.handle(request);
      if (response.status() >= 400) {
        LogLine.write(context, "WARN", NAME, String.valueOf(response.status()), request.toString());
      }
      return response;
    } catch (RuntimeException defect) {
      LogLine.defect(context, NAME, defect);
      return HttpResponse.nok(
          500, "Internal error, see the log of request " + context.getAwsRequestId());
    }
  }

  /** Handles an event. The response is only seen in manual invocations. */
  private HttpResponse handleEvent(Map<String, @Nullable Object> event, Context context) {
    if (Json.textAt(event, "", "detail-type").equals("Scheduled Event")) {
      return HttpResponse.ok("A schedule only keeps the function active: nothing changed");
    }
    List<String> messages = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    boolean refused = false;
    for (ScaleResult result : api.handle(event)) {
      messages.add(result.message());
      if (result.isRetryable()) {
        failures.add(result.message());
      } else if (result.status() >= 400) {
        LogLine.write(context, "WARN", NAME, "event refused", result.message());
        refused = true;
      } else if (result.kind() == ScaleResult.Kind.IGNORED) {
        LogLine.write(context, "INFO", NAME, "event ignored", result.message());
      }
    }
    if (!failures.isEmpty()) {
      throw new IllegalStateException("to be retried: " + String.join("; ", failures));
    }
    String all = String.join("; ", messages);
    return refused ? HttpResponse.nok(400, all) : HttpResponse.ok(all);
  }

  private static void write(
      OutputStream output, HttpResponse response, Map<String, @Nullable Object> event)
      throws IOException {
    output.write(FunctionUrlEvents.encode(response, event).getBytes(StandardCharsets.UTF_8));
  }
}
