package dev.apiarist.local.aws;

import dev.apiarist.json.Json;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Serves all AWS services on one port. The SigV4 credential scope of a request names its service.
 * {@code X-Amz-Target} (AWS JSON) or {@code Action} (AWS Query) names its operation. Unknown
 * services and operations return status 400 with their name.
 */
public final class AwsEndpoint implements AutoCloseable {
  private final Map<String, AwsService> services = new ConcurrentHashMap<>();
  private final List<Function<HttpCall, Optional<HttpAnswer>>> pages = new CopyOnWriteArrayList<>();
  private final Authenticator authenticator;
  private final HttpEndpoint server;

  /**
   * Opens the endpoint.
   *
   * @param host the address on which it listens
   * @param port 0 for any free port
   * @throws PortTakenException when the port is in use
   */
  public AwsEndpoint(String host, int port, Authenticator authenticator) {
    this.authenticator = authenticator;
    this.server = HttpEndpoint.open("AWS endpoint", host, port, this::answer);
  }

  /** Adds a service. */
  public void add(AwsService service) {
    services.put(service.signingName(), service);
  }

  /** Puts another service in front of each present one. */
  public void wrap(UnaryOperator<AwsService> wrapper) {
    services.replaceAll((_, service) -> wrapper.apply(service));
  }

  /**
   * Adds a handler for unsigned requests. It returns empty for requests that it does not handle.
   */
  public void addHandler(Function<HttpCall, Optional<HttpAnswer>> page) {
    pages.add(page);
  }

  /** Adds a handler for unsigned requests whose path starts with a prefix. */
  public void addHandler(String prefix, Function<HttpCall, HttpAnswer> page) {
    addHandler(call -> Optional.of(call).filter(it -> it.path().startsWith(prefix)).map(page));
  }

  /** The value for {@code AWS_ENDPOINT_URL}. */
  public URI uri() {
    return server.uri();
  }

  @Override
  public void close() {
    server.close();
  }

  private HttpAnswer answer(HttpCall call) {
    Optional<SigV4> signature = SigV4.of(call);
    if (signature.isEmpty()) {
      HttpAnswer page = page(call);
      if (SigV4.isPresigned(call)) {
        authenticator.callLog().presignedCall(call, page);
      }
      return page;
    }
    String service = signature.get().service();
    AwsCaller caller;
    try {
      caller = authenticator.authenticate(call, signature.get());
    } catch (AwsException error) {
      return errorResponse(call, service, error);
    }
    HttpAnswer answer = answer(call, signature.get(), caller);
    authenticator.callLog().call(caller, service, call, answer);
    return answer;
  }

  private HttpAnswer page(HttpCall call) {
    return pages.stream()
        .flatMap(page -> page.apply(call).stream())
        .findFirst()
        .orElseGet(
            () ->
                errorResponse(
                    call,
                    "",
                    new AwsException(
                        403,
                        "MissingAuthenticationToken",
                        "Request is missing a SigV4 signature")));
  }

  private HttpAnswer answer(HttpCall call, SigV4 signature, AwsCaller caller) {
    String service = signature.service();
    try {
      AwsResponse response = dispatch(call, signature, caller);
      HttpAnswer answer = HttpAnswer.text(response.status(), contentType(call), response.body());
      for (Map.Entry<String, String> header : response.headers().entrySet()) {
        answer = answer.with(header.getKey(), header.getValue());
      }
      return answer.with("x-amzn-RequestId", UUID.randomUUID().toString());
    } catch (AwsException error) {
      return errorResponse(call, service, error);
    } catch (RuntimeException broken) {
      return errorResponse(
          call, service, new AwsException(500, "InternalFailure", "local cloud failed: " + broken));
    }
  }

  private AwsResponse dispatch(HttpCall call, SigV4 signature, AwsCaller caller) {
    String target = call.header("x-amz-target").orElse("");
    String operation =
        isQuery(call)
            ? UrlEncoding.decodeForm(call.rawQuery() + "&" + call.text()).getOrDefault("Action", "")
            : target.substring(target.lastIndexOf('.') + 1);
    AwsService service = services.get(signature.service());
    if (service == null) {
      throw AwsException.unsupported(
          "service %s, operation %s (supported services: %s)"
              .formatted(
                  signature.service(),
                  operation.isEmpty() ? call.method() + " " + call.path() : operation,
                  new TreeMap<>(services).keySet()));
    }
    operation = service.restAction(call).orElse(operation);
    AwsRequest request = new AwsRequest(signature.service(), operation, call, caller);
    authenticator.authorize(
        caller, service.permissionPrefix() + ":" + operation, "*", service.conditionKeys(request));
    return service.handle(request);
  }

  private static boolean isQuery(HttpCall call) {
    return call.header("content-type").orElse("").startsWith("application/x-www-form-urlencoded")
        || call.rawQuery().contains("Action=");
  }

  private static String contentType(HttpCall call) {
    return isQuery(call)
        ? "text/xml"
        : call.header("content-type").orElse("application/x-amz-json-1.1");
  }

  private static HttpAnswer errorResponse(HttpCall call, String service, AwsException error) {
    String body;
    if (!isQuery(call) && !service.equals("route53")) {
      body = Json.write(Map.of("__type", error.code(), "message", error.text()));
    } else {
      // EC2 uses its own variant of the Query protocol.
      XmlWriter xml =
          service.equals("ec2")
              ? new XmlWriter("Response").open("Errors").open("Error")
              : new XmlWriter("ErrorResponse").open("Error");
      body = xml.text("Code", error.code()).text("Message", error.text()).end();
    }
    return HttpAnswer.text(error.status(), contentType(call), body)
        .with("x-amzn-ErrorType", error.code());
  }
}
