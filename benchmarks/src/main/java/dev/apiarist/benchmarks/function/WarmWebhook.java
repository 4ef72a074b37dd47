package dev.apiarist.benchmarks.function;

import dev.apiarist.local.iam.ResourcePolicies;
import dev.apiarist.local.lambda.FunctionUrlServer;
import dev.apiarist.local.lambda.LambdaFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The deployed artifact's webhook function in a separate JVM, called over its function URL. AWS and
 * the managers are fakes that record the calls.
 */
public final class WarmWebhook implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final TemporaryDirectory temporaryDirectory;
  private final FakeServices services;
  private final LambdaFunction function;
  private final FunctionUrlServer url;
  private final HttpClient client = HttpClient.newHttpClient();

  private WarmWebhook(
      TemporaryDirectory temporaryDirectory,
      FakeServices services,
      LambdaFunction function,
      FunctionUrlServer url) {
    this.temporaryDirectory = temporaryDirectory;
    this.services = services;
    this.function = function;
    this.url = url;
  }

  /**
   * The response to a request.
   *
   * @param calls the function's calls to AWS and Docker, in order
   */
  public record Reply(int status, String body, List<String> calls) {
    public Reply {
      calls = List.copyOf(calls);
    }
  }

  /**
   * Prepares the function. Its JVM starts with the first request.
   *
   * @param checkout a checkout that has been built
   */
  public static WarmWebhook start(Path checkout) {
    TemporaryDirectory temporaryDirectory = TemporaryDirectory.create();
    FakeServices services = FakeServices.start(Certificates.create(FakeServices.MANAGER_ADDRESS));
    ResourcePolicies permissions = new ResourcePolicies();
    permissions.allow(MeasuredFunction.ARN, "*", "lambda:InvokeFunctionUrl");
    LambdaFunction function =
        MeasuredFunction.of(
            checkout.resolve("functions/target/apiarist-lambda.zip"),
            "dev.apiarist.handler.WebhookFunction",
            services,
            temporaryDirectory.directory(),
            List.of());
    FunctionUrlServer url =
        new FunctionUrlServer(
            function,
            FunctionUrlServer.AuthType.NONE,
            MeasuredFunction.IDENTITIES,
            permissions,
            0,
            "127.0.0.1");
    WarmWebhook webhook = new WarmWebhook(temporaryDirectory, services, function, url);
    webhook.reset();
    return webhook;
  }

  /** Restores the initial state of AWS and the swarm, without joining nodes. */
  public void reset() {
    services.reset(false);
  }

  /** Sends a request without body. */
  public Reply send(String method, String target) {
    return send(method, target, "");
  }

  /**
   * Sends a request with the token.
   *
   * @param target path and query, without a leading slash
   */
  public Reply send(String method, String target, String body) {
    services.clearCalls();
    HttpRequest request =
        HttpRequest.newBuilder(url.localUrl().resolve(target))
            .timeout(TIMEOUT)
            .header("Authorization", "Bearer " + MeasuredFunction.TOKEN)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      return new Reply(answer.statusCode(), answer.body(), services.calls());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    client.close();
    url.close();
    function.close();
    services.close();
    temporaryDirectory.close();
  }
}
