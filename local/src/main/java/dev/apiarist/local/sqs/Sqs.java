package dev.apiarist.local.sqs;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * SQS over AWS JSON 1.0: standard queues, their attributes, and single messages. A queue's URL is
 * {@code <endpoint>/<account>/<name>}.
 */
public final class Sqs implements AwsService {
  /** The largest message, in bytes of UTF-8. */
  private static final int MAX_MESSAGE_BYTES = 1024 * 1024;

  private final String account;
  private final String region;
  private final URI forTasks;
  private final InstantSource clock;
  private final Map<String, Queue> queues = new ConcurrentSkipListMap<>();

  /**
   * Creates SQS for an account.
   *
   * @param forTasks an endpoint that tasks can reach too, for the URLs that users get
   */
  public Sqs(String account, String region, URI forTasks, InstantSource clock) {
    this.forTasks = forTasks;
    this.region = region;
    this.clock = clock;
    this.account = account;
  }

  /** Adds a queue. */
  public void add(Queue queue) {
    if (queues.putIfAbsent(queue.name(), queue) != null) {
      throw new IllegalArgumentException("the queue " + queue.name() + " already exists");
    }
  }

  /** A queue by its ARN. */
  public Optional<Queue> byArn(String arn) {
    return queues.values().stream().filter(queue -> queue.arn().equals(arn)).findFirst();
  }

  /** The URL of a queue. */
  public String url(URI endpoint, String queueName) {
    return endpoint + "/" + account + "/" + queueName;
  }

  @Override
  public String signingName() {
    return "sqs";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "CreateQueue" -> create(request);
      case "GetQueueUrl" -> url(queue(required(request.json(Set.of("QueueName")), "QueueName")));
      case "GetQueueAttributes" -> attributes(request);
      case "SendMessage" -> send(request);
      case "ReceiveMessage" -> receive(request);
      case "DeleteMessage" -> {
        var body = request.json(Set.of("QueueUrl", "ReceiptHandle"));
        queue(body).delete(required(body, "ReceiptHandle"));
        yield AwsResponse.json(Map.of());
      }
      default -> throw request.unsupported();
    };
  }

  /** As in SQS, a request that matches an existing queue returns that queue. */
  private AwsResponse create(AwsRequest request) {
    var body = request.json(Set.of("QueueName", "Attributes", "tags"));
    String name = required(body, "QueueName");
    Map<String, String> given = Json.texts(Json.objectAt(body, "Attributes"));
    // No policy of a container's role is evaluated here, so neither is that of a queue.
    AwsRequest.requireKnown(
        request.name(),
        given.keySet(),
        it -> it.matches("VisibilityTimeout|MessageRetentionPeriod|RedrivePolicy|Policy"));
    if (!name.matches("[\\w-]{1,80}")) {
      throw invalid(
          "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length");
    }
    QueueSettings standard = QueueSettings.DEFAULTS;
    QueueSettings settings =
        new QueueSettings(
            duration(given, "VisibilityTimeout", standard.visibility(), 0, 43_200),
            duration(given, "MessageRetentionPeriod", standard.retention(), 60, 1_209_600),
            Optional.ofNullable(given.get("RedrivePolicy")).map(this::redrive));
    String arn = "arn:aws:sqs:%s:%s:%s".formatted(region, account, name);
    Queue queue = queues.computeIfAbsent(name, _ -> new Queue(name, arn, settings, clock));
    if (!given.isEmpty() && !queue.settings().equals(settings)) {
      throw error(
          "QueueNameExists", "A queue already exists with the same name and different attributes");
    }
    return url(queue);
  }

  private static Duration duration(
      Map<String, String> attributes, String name, Duration standard, int least, int most) {
    String seconds = attributes.getOrDefault(name, Long.toString(standard.toSeconds()));
    if (!seconds.matches("\\d{1,7}")
        || Integer.parseInt(seconds) < least
        || Integer.parseInt(seconds) > most) {
      throw error("InvalidAttributeValue", "Invalid value for the parameter " + name + ".");
    }
    return Duration.ofSeconds(Integer.parseInt(seconds));
  }

  private QueueSettings.Redrive redrive(String policy) {
    Map<String, @Nullable Object> fields = Json.objectAt(Json.parseOrNull(policy));
    Optional<Queue> target = byArn(Json.textAt(fields, "", "deadLetterTargetArn"));
    String count = String.valueOf(fields.get("maxReceiveCount"));
    if (target.isEmpty() || !count.matches("[1-9]\\d{0,2}|1000")) {
      throw invalid("Value " + policy + " for parameter RedrivePolicy is invalid.");
    }
    return new QueueSettings.Redrive(target.get(), Integer.parseInt(count));
  }

  private AwsResponse url(Queue queue) {
    return AwsResponse.json(Map.of("QueueUrl", url(forTasks, queue.name())));
  }

  /** Without names, SQS returns no attributes. */
  private AwsResponse attributes(AwsRequest request) {
    var body = request.json(Set.of("QueueUrl", "AttributeNames"));
    Queue queue = queue(body);
    Queue.Depth depth = queue.depth();
    Map<String, String> attributes =
        new TreeMap<>(
            Map.of(
                "QueueArn", queue.arn(),
                "VisibilityTimeout", String.valueOf(queue.settings().visibility().toSeconds()),
                "MessageRetentionPeriod", String.valueOf(queue.settings().retention().toSeconds()),
                "ApproximateNumberOfMessages", String.valueOf(depth.visible()),
                "ApproximateNumberOfMessagesNotVisible", String.valueOf(depth.inFlight()),
                "ApproximateNumberOfMessagesDelayed", "0"));
    Set<String> names = Set.copyOf(Json.textsAt(body, "AttributeNames"));
    if (!names.contains("All")) {
      AwsRequest.requireKnown(request.name(), names, attributes::containsKey);
      attributes.keySet().retainAll(names);
    }
    return AwsResponse.json(attributes.isEmpty() ? Map.of() : Map.of("Attributes", attributes));
  }

  private AwsResponse send(AwsRequest request) {
    var body = request.json(Set.of("QueueUrl", "MessageBody", "MessageAttributes"));
    String text = required(body, "MessageBody");
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_BYTES) {
      throw invalid(
          "One or more parameters are invalid. Reason: Message must be shorter than 1048576"
              + " bytes.");
    }
    String id = queue(body).send(text, Json.objectAt(body, "MessageAttributes"));
    return AwsResponse.json(
        Json.object("MessageId", id, "MD5OfMessageBody", MessageJson.md5(text)));
  }

  private AwsResponse receive(AwsRequest request) {
    var body =
        request.json(
            Set.of(
                "QueueUrl",
                "MaxNumberOfMessages",
                "VisibilityTimeout",
                "WaitTimeSeconds",
                "AttributeNames",
                "MessageSystemAttributeNames",
                "MessageAttributeNames"));
    Queue queue = queue(body);
    long most = Json.longAt(body, 1, "MaxNumberOfMessages");
    if (most < 1 || most > 10) {
      throw invalid("MaxNumberOfMessages must be between 1 and 10, not " + most);
    }
    Duration visibility =
        seconds(body, "VisibilityTimeout", Duration.ofHours(12))
            .orElse(queue.settings().visibility());
    Duration wait = seconds(body, "WaitTimeSeconds", Duration.ofSeconds(20)).orElse(Duration.ZERO);
    try {
      List<?> messages =
          queue.receive((int) most, visibility, wait).stream().map(MessageJson::received).toList();
      return AwsResponse.json(messages.isEmpty() ? Map.of() : Map.of("Messages", messages));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      throw new AwsException(503, "ServiceUnavailable", "the local cloud is closing");
    }
  }

  private Queue queue(Map<String, @Nullable Object> body) {
    String url = required(body, "QueueUrl");
    return queue(url.substring(url.lastIndexOf('/') + 1));
  }

  private Queue queue(String name) {
    Queue queue = queues.get(name);
    if (queue == null) {
      throw error("QueueDoesNotExist", "The specified queue does not exist: " + name);
    }
    return queue;
  }

  private static Optional<Duration> seconds(
      Map<String, @Nullable Object> body, String name, Duration most) {
    if (!(body.get(name) instanceof Number number)) {
      return Optional.empty();
    }
    Duration value = Duration.ofSeconds(number.longValue());
    if (value.isNegative() || value.compareTo(most) > 0) {
      throw invalid(
          "Value %s for parameter %s is invalid. Reason: Must be between 0 and %d, if provided."
              .formatted(number, name, most.toSeconds()));
    }
    return Optional.of(value);
  }

  private static String required(Map<String, @Nullable Object> body, String name) {
    if (body.get(name) instanceof String text && !text.isEmpty()) {
      return text;
    }
    throw error("MissingParameter", "The request must contain the parameter " + name);
  }

  private static AwsException invalid(String message) {
    return error("InvalidParameterValue", message);
  }

  private static AwsException error(String code, String message) {
    return new AwsException(400, "com.amazonaws.sqs#" + code, message);
  }
}
