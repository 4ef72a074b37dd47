package dev.apiarist.cli.access;

import static java.util.stream.Collectors.joining;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.CallLog;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.aws.UrlEncoding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.LocationTrait;

/**
 * A server in place of AWS, which refuses each operation that has no answer. An operation is an
 * action such as {@code DescribeVpcs}, or a method and a path.
 *
 * <p>Answers are JSON as the AWS CLI prints it. The SDK's models turn them into XML, so that the
 * names of the elements are those of AWS.
 */
public final class FakeAws implements AutoCloseable {
  private static final AwsCaller USER =
      new AwsCaller("123456789012", "arn:aws:iam::123456789012:user/test", "shell");

  private final CallLog log = CallLog.fromClassPath();
  private final Map<String, Function<HttpCall, HttpAnswer>> answers = new ConcurrentHashMap<>();
  private final List<HttpCall> calls = new CopyOnWriteArrayList<>();
  private final HttpEndpoint server = HttpEndpoint.open("aws", "127.0.0.1", 0, this::handle);

  /** Returns a server whose requests and answers the judges compare with AWS's models. */
  public static FakeAws judged() {
    FakeAws aws = new FakeAws();
    // The record of calls starts with the first resource.
    aws.log.resource("AWS::IAM::User", "test", Map.of());
    return aws;
  }

  /** Variables that lead to this server, and to no profile of the user. */
  public Map<String, String> shell() {
    return new HashMap<>(
        Map.of(
            "HOME", "/nonexistent",
            "AWS_REGION", "eu-west-1",
            "AWS_ACCESS_KEY_ID", "shell",
            "AWS_SECRET_ACCESS_KEY", "secret",
            "AWS_ENDPOINT_URL", server.uri().toString()));
  }

  public List<HttpCall> calls() {
    return calls;
  }

  /** Who signed each call, such as {@code KEY/eu-west-1/ec2}. */
  public List<String> signers() {
    return calls.stream()
        .flatMap(call -> call.header("authorization").stream())
        .map(it -> it.replaceFirst(".*Credential=([^/]+)/\\d+(/[^/]+/[^/]+)/.*", "$1$2"))
        .toList();
  }

  public void on(String operation, Function<HttpCall, HttpAnswer> answer) {
    answers.put(operation, answer);
  }

  public void answer(String operation, String json) {
    answer(operation, _ -> json);
  }

  /** Computes the answer from the request's parameters. */
  public void answer(String operation, Function<Map<String, String>, String> json) {
    on(
        operation,
        call ->
            operation.contains("/")
                ? HttpAnswer.text(200, "application/json", json.apply(parameters(call)))
                : xml(call, operation, Json.parse(json.apply(parameters(call)))));
  }

  public void fail(String operation, String code, String message) {
    on(operation, _ -> error(code, message));
  }

  public static HttpAnswer error(String code, String message) {
    return HttpAnswer.text(
        400,
        "text/xml",
        "<ErrorResponse><Error><Code>%s</Code><Message>%s</Message></Error></ErrorResponse>"
            .formatted(code, message));
  }

  public HttpAnswer handle(HttpCall call) {
    calls.add(call);
    String operation = parameters(call).getOrDefault("Action", call.method() + " " + call.path());
    HttpAnswer answer = answers.getOrDefault(operation, _ -> error("AccessDenied", "")).apply(call);
    log.call(USER, service(call), call, answer);
    return answer;
  }

  private static String service(HttpCall call) {
    return call.header("authorization").orElse("").replaceFirst(".*/(\\w+)/aws4_request.*", "$1");
  }

  private static Map<String, String> parameters(HttpCall call) {
    if (call.text().startsWith("{")) {
      Map<String, String> members = new HashMap<>();
      Json.parseObject(call.text()).forEach((name, value) -> members.put(name, "" + value));
      return members;
    }
    return UrlEncoding.decodeForm(call.rawQuery() + call.text());
  }

  private static HttpAnswer xml(HttpCall call, String action, @Nullable Object answer) {
    String service = service(call);
    String model = "software.amazon.awssdk.services.%s.model.%sResponse".formatted(service, action);
    try {
      String members =
          members((SdkPojo) Class.forName(model).getMethod("builder").invoke(null), answer);
      String result = service.equals("ec2") ? members : element(action + "Result", members);
      return HttpAnswer.text(200, "text/xml", element(action + "Response", result));
    } catch (ReflectiveOperationException unknown) {
      throw new IllegalArgumentException("the SDK has no " + model, unknown);
    }
  }

  private static String members(SdkPojo shape, @Nullable Object json) {
    return shape.sdkFields().stream()
        .filter(field -> Json.at(json, field.memberName()) != null)
        .map(field -> write(field, Json.at(json, field.memberName())))
        .collect(joining());
  }

  private static String write(SdkField<?> field, @Nullable Object json) {
    String content =
        switch (json) {
          case Map<?, ?> _ -> members(field.constructor().get(), json);
          case List<?> items ->
              items.stream()
                  .map(it -> write(field.getTrait(ListTrait.class).memberFieldInfo(), it))
                  .collect(joining());
          case null, default -> String.valueOf(json);
        };
    return element(field.getTrait(LocationTrait.class).unmarshallLocationName(), content);
  }

  private static String element(String name, String content) {
    return "<%1$s>%2$s</%1$s>".formatted(name, content);
  }

  @Override
  public void close() {
    server.close();
  }
}
