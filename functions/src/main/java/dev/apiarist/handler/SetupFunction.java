package dev.apiarist.handler;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.CloudFormationCustomResourceEvent;
import dev.apiarist.aws.AwsClients;
import dev.apiarist.aws.LambdaInvoker;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.bootstrap.setup.CustomResourceRequest;
import dev.apiarist.bootstrap.setup.FunctionCheck;
import dev.apiarist.bootstrap.setup.MaxSize;
import dev.apiarist.bootstrap.setup.StackCheck;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Version;
import dev.apiarist.controller.ingress.PublishedPorts;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Provides the stack's custom resources, which create the cluster's secrets and check its functions
 * before the first instance boots. It always sends a response, because CloudFormation would
 * otherwise wait until the timeout of the resource.
 *
 * @param cluster the cluster that the function belongs to
 * @param setup called once per request with the KMS key for secrets; its exceptions become a
 *     failure response
 * @param closePorts closes the ports that services have opened at the load balancer with this ARN
 */
public record SetupFunction(
    String cluster,
    StackCheck stackCheck,
    Function<Optional<String>, ClusterSetup> setup,
    FunctionCheck functionCheck,
    MaxSize maxSize,
    Consumer<String> closePorts)
    implements RequestHandler<CloudFormationCustomResourceEvent, Map<String, String>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ATTEMPTS = 3;

  public SetupFunction() {
    Wiring wiring = new Wiring(EnvironmentVariables.ofProcess());
    this(
        wiring.environment().cluster(),
        new StackCheck(wiring.aws().stackResources(), AwsClients::sleep),
        key -> new ClusterSetup(wiring.parameters(key), wiring.clock()),
        new FunctionCheck(
            new LambdaInvoker(wiring.aws())::invoke,
            wiring.parameters(Optional.empty()),
            wiring.clock(),
            AwsClients::sleep),
        new MaxSize(
            wiring.aws().autoScalingGroups(wiring.environment().cluster()), AwsClients::sleep),
        loadBalancer ->
            PublishedPorts.closeAll(
                wiring.aws().loadBalancer(loadBalancer, wiring.environment().cluster()),
                AwsClients::sleep));
  }

  @Override
  public Map<String, String> handleRequest(
      CloudFormationCustomResourceEvent event, Context context) {
    CustomResourceRequest request =
        new CustomResourceRequest(
            CustomResourceRequest.Change.of(required(event.getRequestType(), "RequestType")),
            URI.create(required(event.getResponseUrl(), "ResponseURL")),
            required(event.getStackId(), "StackId"),
            required(event.getRequestId(), "RequestId"),
            required(event.getLogicalResourceId(), "LogicalResourceId"),
            Json.texts(Json.objectAt(event.getResourceProperties())),
            Json.texts(Json.objectAt(event.getOldResourceProperties())));
    try {
      put(request, respond(request, context));
    } catch (IOException unanswered) {
      throw new UncheckedIOException(unanswered);
    }
    return Map.of();
  }

  private static String required(@Nullable String value, String name) {
    if (value == null || value.isEmpty()) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }

  private String respond(CustomResourceRequest request, Context context) {
    try {
      return request.successResponse(change(request, context));
    } catch (DependencyException failure) {
      return failed(request, context, failure.code() + ": " + failure.getMessage());
    } catch (IllegalArgumentException refused) {
      return failed(request, context, String.valueOf(refused.getMessage()));
    } catch (RuntimeException defect) {
      LogLine.defect(context, "setup", defect);
      return request.failureResponse("see the log of request " + context.getAwsRequestId());
    }
  }

  /** Makes the requested change and returns the resource's attributes. */
  private Map<String, String> change(CustomResourceRequest request, Context context) {
    Map<String, String> properties = request.properties();
    boolean isDeletion = request.change() == CustomResourceRequest.Change.DELETE;
    switch (stackCheck.require(request)) {
      case StackCheck.FUNCTION_CHECK -> {
        if (request.change() == CustomResourceRequest.Change.CREATE) {
          functionCheck.require(
              List.of(properties.getOrDefault("Functions", "").split(",", -1)),
              Duration.ofMillis(context.getRemainingTimeInMillis()));
        }
      }
      case StackCheck.MAX_SIZE -> {
        return maxSize.attributes(properties);
      }
      case StackCheck.PUBLISHED_PORTS -> {
        if (isDeletion) {
          closePorts.accept(properties.getOrDefault("LoadBalancer", ""));
        }
      }
      default -> {
        ClusterSetup work = setup.apply(Optional.ofNullable(properties.get("SecretsKey")));
        if (!isDeletion) {
          return create(request, work);
        }
        work.deleteSecrets();
      }
    }
    return Map.of();
  }

  private Map<String, String> create(CustomResourceRequest request, ClusterSetup work) {
    String requested = request.properties().getOrDefault("Cluster", "");
    if (!requested.equals(cluster)) {
      throw new IllegalArgumentException(
          "the property Cluster is '%s', but this is the function of '%s'"
              .formatted(requested, cluster));
    }
    stackCheck.requireVersion(request);
    ClusterSetup.Digests digests =
        work.createSecrets(requested, SecretRotation.of(request.properties()));
    work.requireIdentity(request);
    return Map.of(
        "WebhookTokenSha256", digests.webhookTokenSha256(),
        "AlertTokenSha256", digests.alertTokenSha256(),
        "CodeVersion", Version.current());
  }

  private static String failed(CustomResourceRequest request, Context context, String reason) {
    LogLine.write(context, "ERROR", "setup", request.toString(), reason);
    return request.failureResponse(reason);
  }

  /** Sends the response. The URL is signed for a request without a content type. */
  private static void put(CustomResourceRequest request, String response) throws IOException {
    HttpRequest put =
        HttpRequest.newBuilder(request.responseUrl())
            .timeout(TIMEOUT)
            .PUT(HttpRequest.BodyPublishers.ofString(response))
            .build();
    IOException last = new IOException("never tried");
    try (HttpClient client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build()) {
      for (int i = 0; i < MAX_ATTEMPTS; i++) {
        try {
          int status = client.send(put, HttpResponse.BodyHandlers.discarding()).statusCode();
          if (status / 100 == 2) {
            return;
          }
          last = new IOException("CloudFormation's bucket answered with HTTP " + status);
        } catch (IOException unreachable) {
          last = new IOException("CloudFormation's bucket was not reached", unreachable);
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
    throw last;
  }
}
