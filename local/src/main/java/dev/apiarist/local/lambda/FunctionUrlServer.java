package dev.apiarist.local.lambda;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.aws.SigV4;
import dev.apiarist.local.aws.UrlEncoding;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.ResourcePolicies;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a function's URL on a separate port: on loopback for this machine, and on another address
 * for nodes. With {@code AWS_IAM}, requests must be signed by a role with the permission {@code
 * lambda:InvokeFunctionUrl}.
 */
public final class FunctionUrlServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int MAX_BODY_BYTES = 6 * 1024 * 1024;

  private final LambdaFunction function;
  private final AuthType authType;
  private final Identities identities;
  private final ResourcePolicies permissions;
  private final List<HttpEndpoint> endpoints;

  /** How callers are authenticated. */
  public enum AuthType {
    /** Not at all. */
    NONE,
    /** By their signature. */
    AWS_IAM
  }

  /**
   * Opens the URL.
   *
   * @param port the first port to try, followed by the next ones. 0 for any free port
   * @param nodeAddress an address of this machine that nodes can reach, or loopback if there are no
   *     nodes
   */
  public FunctionUrlServer(
      LambdaFunction function,
      AuthType authType,
      Identities identities,
      ResourcePolicies permissions,
      int port,
      String nodeAddress) {
    this.function = function;
    this.authType = authType;
    this.identities = identities;
    this.permissions = permissions;
    List<String> hosts = Stream.of(LOOPBACK, nodeAddress).distinct().toList();
    this.endpoints =
        HttpEndpoint.openSamePort("url-" + function.settings().name(), hosts, port, this::answer);
  }

  /** The URL on loopback, with a trailing slash, as in Lambda. */
  public URI localUrl() {
    return URI.create(endpoints.getFirst().uri() + "/");
  }

  /** The URL for nodes, with a trailing slash. */
  public URI nodeUrl() {
    return URI.create(endpoints.getLast().uri() + "/");
  }

  /** The function. */
  public LambdaFunction function() {
    return function;
  }

  @Override
  public void close() {
    endpoints.forEach(HttpEndpoint::close);
  }

  private HttpAnswer answer(HttpCall call) {
    if (call.body().size() > MAX_BODY_BYTES) {
      return message(413, "Request must be smaller than 6291456 bytes");
    }
    try {
      Optional<AwsCaller> caller = authorize(call);
      String event = event(call, caller);
      InvocationResult result = function.invoke(Bytes.utf8(event));
      return result.failed() ? message(502, "Internal Server Error") : answer(result.payload());
    } catch (AwsException refused) {
      return message(refused.status(), refused.text());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return message(503, "Service Unavailable");
    }
  }

  private Optional<AwsCaller> authorize(HttpCall call) {
    return switch (authType) {
      case NONE -> {
        if (!permissions.allows(function.settings().arn(), "*", "lambda:InvokeFunctionUrl")) {
          throw forbidden("Forbidden");
        }
        yield Optional.empty();
      }
      case AWS_IAM -> {
        SigV4 signature = SigV4.of(call).orElseThrow(() -> forbidden("Forbidden"));
        if (!signature.service().equals("lambda")) {
          throw forbidden("Credential should be scoped to correct service: 'lambda'.");
        }
        AwsCaller caller = identities.authenticate(call, signature);
        identities.authorize(caller, "lambda:InvokeFunctionUrl", function.settings().arn());
        yield Optional.of(caller);
      }
    };
  }

  /** An event in payload format 2.0, with the fields that the functions read. */
  private static String event(HttpCall call, Optional<AwsCaller> caller) {
    Map<String, Object> context = new LinkedHashMap<>();
    caller.ifPresent(
        signer -> context.put("authorizer", Map.of("iam", Map.of("userArn", signer.arn()))));
    context.put("http", Map.of("method", call.method(), "sourceIp", call.remoteAddress()));
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("version", "2.0");
    event.put("rawPath", UrlEncoding.decode(call.path()));
    event.put("rawQueryString", call.rawQuery());
    event.put("headers", call.headers());
    event.put("requestContext", context);
    boolean text =
        call.header("content-type").orElse("").matches("(?i)(text/|application/(json|xml)).*");
    if (call.body().size() > 0) {
      event.put(
          "body", text ? call.text() : Base64.getEncoder().encodeToString(call.body().toArray()));
    }
    event.put("isBase64Encoded", call.body().size() > 0 && !text);
    return Json.write(event);
  }

  /** Converts the function's return value to an HTTP response. */
  private static HttpAnswer answer(Bytes payload) {
    Map<String, @Nullable Object> tree = Json.parseObject(payload.text());
    String body = Json.textAt(tree, "", "body");
    HttpAnswer answer =
        new HttpAnswer(
            (int) Json.longAt(tree, 200, "statusCode"),
            Map.of(),
            Boolean.TRUE.equals(tree.get("isBase64Encoded"))
                ? Bytes.of(Base64.getDecoder().decode(body))
                : Bytes.utf8(body));
    for (Map.Entry<String, @Nullable Object> header : Json.objectAt(tree, "headers").entrySet()) {
      answer = answer.with(header.getKey(), String.valueOf(header.getValue()));
    }
    return answer;
  }

  private static AwsException forbidden(String message) {
    return new AwsException(403, "AccessDeniedException", message);
  }

  private static HttpAnswer message(int status, String message) {
    return HttpAnswer.text(status, "application/json", Json.write(Map.of("Message", message)));
  }
}
