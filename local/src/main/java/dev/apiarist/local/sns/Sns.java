package dev.apiarist.local.sns;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.UrlEncoding;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.iam.ResourcePolicies;
import dev.apiarist.local.lambda.Lambda;
import dev.apiarist.local.lambda.LambdaFunction;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * SNS over AWS Query: Publish, and Subscribe for URLs. The stack creates topics and the
 * subscriptions of functions. Functions are invoked asynchronously, and their permissions must
 * allow SNS. Messages to URLs are signed. The certificate is served at the path of {@code
 * SigningCertURL}.
 */
public final class Sns implements AwsService {
  private static final String CERTIFICATE = "/SimpleNotificationService-local.pem";
  private static final String NAMESPACE = "http://sns.amazonaws.com/doc/2010-03-31/";

  /** The largest message with its attributes, in bytes of UTF-8. */
  private static final int MAX_MESSAGE_BYTES = 256 * 1024;

  private final Lambda lambda;
  private final ResourcePolicies policies;
  private final InstantSource clock;
  private final Map<String, List<LambdaFunction>> subscribers = new ConcurrentSkipListMap<>();
  private final Map<String, List<HttpSubscription>> urls = new ConcurrentSkipListMap<>();
  private @Nullable SnsSigner signer;

  /** Creates SNS without topics. */
  public Sns(Lambda lambda, ResourcePolicies policies, InstantSource clock) {
    this.lambda = lambda;
    this.policies = policies;
    this.clock = clock;
  }

  /** Adds a topic. */
  public void add(String topicArn) {
    if (subscribers.putIfAbsent(topicArn, new CopyOnWriteArrayList<>()) != null) {
      throw new IllegalArgumentException("the topic " + topicArn + " already exists");
    }
  }

  /** Subscribes a function to a topic. */
  public void subscribe(String topicArn, LambdaFunction function) {
    Optional.ofNullable(subscribers.get(topicArn))
        .orElseThrow(() -> new IllegalArgumentException("there is no topic " + topicArn))
        .add(function);
  }

  @Override
  public String signingName() {
    return "sns";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "Publish" -> publish(request);
      case "Subscribe" -> subscribe(request);
      default -> throw request.unsupported();
    };
  }

  private AwsResponse publish(AwsRequest request) {
    Map<String, String> form =
        request.form(
            Set.of(
                "TopicArn",
                "Message",
                "Subject",
                "MessageAttributes.Name",
                "MessageAttributes.Value.DataType",
                "MessageAttributes.Value.StringValue"));
    String message = form.getOrDefault("Message", "");
    if (message.isEmpty() || message.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_BYTES) {
      throw new AwsException(
          400, "InvalidParameter", "Invalid parameter: Message is empty or too long");
    }
    String id =
        publish(form.getOrDefault("TopicArn", ""), message, form.get("Subject"), attributes(form));
    return AwsResponse.xml(request.result(NAMESPACE).text("MessageId", id).end());
  }

  /** Publishes a message of another service. */
  public void publish(String topic, String message, String subject) {
    publish(topic, message, subject, Map.of());
  }

  private String publish(
      String topic,
      String message,
      @Nullable String subject,
      Map<String, @Nullable Object> attributes) {
    requireTopic(topic);
    String id = UUID.randomUUID().toString();
    for (LambdaFunction function : subscribers.getOrDefault(topic, List.of())) {
      deliver(function, topic, notification(topic, id, message, subject, attributes));
    }
    for (HttpSubscription url : urls.getOrDefault(topic, List.of())) {
      if (url.isConfirmed()) {
        url.deliver(signed(notification(topic, id, message, subject, attributes)));
      }
    }
    return id;
  }

  private AwsResponse subscribe(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("TopicArn", "Protocol", "Endpoint"));
    String topic = form.getOrDefault("TopicArn", "");
    requireTopic(topic);
    if (!form.getOrDefault("Protocol", "").matches("https?")) {
      throw AwsException.unsupported("subscriptions other than http and https");
    }
    HttpSubscription url = new HttpSubscription(URI.create(form.getOrDefault("Endpoint", "")));
    urls.computeIfAbsent(topic, each -> new CopyOnWriteArrayList<>()).add(url);
    Map<String, @Nullable Object> message = new LinkedHashMap<>();
    message.put("Type", "SubscriptionConfirmation");
    message.put("MessageId", UUID.randomUUID().toString());
    message.put("Token", url.token());
    message.put("TopicArn", topic);
    message.put("Message", "You have chosen to subscribe to the topic " + topic + ".");
    message.put(
        "SubscribeURL",
        host(topic) + "/?Action=ConfirmSubscription&TopicArn=" + topic + "&Token=" + url.token());
    message.put("Timestamp", clock.instant().truncatedTo(ChronoUnit.MILLIS).toString());
    url.deliver(signed(message));
    return AwsResponse.xml(
        request.result(NAMESPACE).text("SubscriptionArn", "pending confirmation").end());
  }

  /** Handles unsigned requests for the certificate and for the confirmation of subscriptions. */
  public Optional<HttpAnswer> page(HttpCall call) {
    if (call.path().equals(CERTIFICATE)) {
      return Optional.of(HttpAnswer.text(200, "text/plain", signer().certificate()));
    }
    Map<String, String> query = UrlEncoding.decodeForm(call.rawQuery());
    if (!query.getOrDefault("Action", "").equals("ConfirmSubscription")) {
      return Optional.empty();
    }
    for (HttpSubscription url : urls.getOrDefault(query.getOrDefault("TopicArn", ""), List.of())) {
      if (url.token().equals(query.get("Token"))) {
        url.confirm();
        return Optional.of(
            HttpAnswer.text(
                200, "text/xml", new XmlWriter("ConfirmSubscriptionResponse", NAMESPACE).end()));
      }
    }
    return Optional.of(HttpAnswer.text(400, "text/plain", "the token is unknown"));
  }

  private void requireTopic(String topic) {
    if (!subscribers.containsKey(topic)) {
      throw new AwsException(404, "NotFound", "Topic does not exist");
    }
  }

  private Map<String, @Nullable Object> signed(Map<String, @Nullable Object> message) {
    message.put("SigningCertURL", host(Json.textAt(message, "", "TopicArn")) + CERTIFICATE);
    signer().sign(message);
    return message;
  }

  /** Created when it is needed, because generating the key takes a second. */
  private synchronized SnsSigner signer() {
    SnsSigner current = signer == null ? new SnsSigner() : signer;
    signer = current;
    return current;
  }

  private static String host(String topicArn) {
    return "https://sns." + topicArn.split(":", -1)[3] + ".amazonaws.com";
  }

  private void deliver(
      LambdaFunction function, String topic, Map<String, @Nullable Object> notification) {
    if (!policies.allows(function.settings().arn(), "sns.amazonaws.com", "lambda:InvokeFunction")) {
      function.log(
          "SNS has no permission to invoke this function: a message of " + topic + " is lost");
      return;
    }
    Map<String, @Nullable Object> record = new LinkedHashMap<>();
    record.put("EventSource", "aws:sns");
    record.put("EventVersion", "1.0");
    record.put("EventSubscriptionArn", topic + ":local");
    record.put("Sns", notification);
    lambda.invokeAsync(function, Bytes.utf8(Json.write(Map.of("Records", List.of(record)))));
  }

  private Map<String, @Nullable Object> notification(
      String topic,
      String id,
      String message,
      @Nullable String subject,
      Map<String, @Nullable Object> attributes) {
    return Json.object(
        "Type", "Notification",
        "MessageId", id,
        "TopicArn", topic,
        "Subject", subject,
        "Message", message,
        "Timestamp", clock.instant().truncatedTo(ChronoUnit.MILLIS).toString(),
        "MessageAttributes", attributes);
  }

  private static Map<String, @Nullable Object> attributes(Map<String, String> form) {
    Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
    for (String entry : AwsRequest.prefixes(form, "MessageAttributes.entry", "Name")) {
      attributes.put(
          form.getOrDefault(entry + "Name", ""),
          Map.of(
              "Type", form.getOrDefault(entry + "Value.DataType", "String"),
              "Value", form.getOrDefault(entry + "Value.StringValue", "")));
    }
    return attributes;
  }
}
