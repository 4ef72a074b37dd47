package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.json.Json;
import dev.apiarist.settings.ServiceRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The SQS queues that a stack's labels name.
 *
 * @param account the beginning of the account's ARNs in IAM
 * @param roleArn returns the ARN for the name of one of the cluster's roles
 */
public record Queues(
    AwsAccess aws, String account, UnaryOperator<String> roleArn, List<Spec> services) {
  /** A message must stay hidden for longer than its job can take, or a second worker gets it. */
  private static final Duration VISIBILITY_MARGIN = Duration.ofMinutes(5);

  private static final Duration LONGEST_VISIBILITY = Duration.ofHours(12);

  private static final String STATEMENT = "ApiaristRoles";
  private static final String VISIBILITY = "VisibilityTimeout";

  private static final List<String> ACTIONS =
      List.of(
          "sqs:ChangeMessageVisibility",
          "sqs:DeleteMessage",
          "sqs:GetQueueAttributes",
          "sqs:GetQueueUrl",
          "sqs:ReceiveMessage",
          "sqs:SendMessage");

  /** Returns the queues that scale a service. */
  public static List<LoadSource.Queue> of(Service service) {
    return ServiceLabels.named(service, "queue").stream()
        .flatMap(it -> service.label(it).stream())
        .flatMap(it -> LoadSource.Queue.parse(it.strip()).stream())
        .toList();
  }

  /** Returns the name of a service's role. */
  static Optional<String> roleOf(Service service) {
    return service
        .awsRole()
        .filter(it -> ServiceRole.problemOfPath(it).isEmpty())
        .map(it -> it.replace("/", ""));
  }

  /** A queue with a URL or an ARN is somebody else's. */
  private List<String> names() {
    return services.stream()
        .flatMap(it -> of(it.service()).stream())
        .filter(it -> it.account().isEmpty())
        .map(LoadSource.Queue::name)
        .distinct()
        .toList();
  }

  public List<MissingResource> missing() {
    return names().stream()
        .filter(it -> !exists(it))
        .map(it -> new MissingResource("the queue " + it, () -> create(it)))
        .toList();
  }

  private boolean exists(String name) {
    return MissingResource.exists(
        "the queue " + name,
        () -> url(name),
        "QueueDoesNotExist",
        "AWS.SimpleQueueService.NonExistentQueue");
  }

  /** Returns a queue's URL without its last slash and its name; empty if there is no queue. */
  public Optional<String> baseUrl() {
    return names().stream().findFirst().map(it -> url(it).replaceFirst("/[^/]*$", ""));
  }

  /** Returns the address of SQS in a result of {@link #baseUrl}. */
  public static String endpointOf(String baseUrl) {
    return baseUrl.replaceFirst("/[^/]*$", "");
  }

  private String url(String name) {
    return Json.textAt(call("GetQueueUrl", Map.of("QueueName", name)), "", "QueueUrl");
  }

  private void create(String name) {
    Map<String, String> attributes = new TreeMap<>();
    attributes.put(VISIBILITY, Long.toString(visibility(name).toSeconds()));
    policy(name).ifPresent(it -> attributes.put("Policy", it));
    if (name.endsWith(".fifo")) {
      attributes.put("FifoQueue", "true");
    }
    var _ = call("CreateQueue", Map.of("QueueName", name, "Attributes", attributes));
  }

  private Duration longestJob(String name) {
    return services.stream()
        .map(Spec::service)
        .filter(it -> of(it).contains(new LoadSource.Queue(name)))
        .map(Service::stopGracePeriod)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private Duration visibility(String name) {
    Duration wanted = longestJob(name).plus(VISIBILITY_MARGIN);
    return wanted.compareTo(LONGEST_VISIBILITY) < 0 ? wanted : LONGEST_VISIBILITY;
  }

  /**
   * Lets the roles of the stack's services use the queue. Unlike a principal, the condition still
   * matches after the cluster has been created again
   * (https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_principal.html#principal-roles).
   */
  private Optional<String> policy(String name) {
    List<String> roles = roles();
    if (roles.isEmpty()) {
      return Optional.empty();
    }
    String queue = account.replace(":iam::", ":sqs:" + aws.requiredRegion() + ":") + ":" + name;
    Map<String, Object> statement = new TreeMap<>();
    statement.put("Sid", STATEMENT);
    statement.put("Effect", "Allow");
    statement.put("Principal", Map.of("AWS", "*"));
    statement.put("Action", ACTIONS);
    statement.put("Resource", queue);
    statement.put("Condition", Map.of("ArnEquals", Map.of("aws:PrincipalArn", roles)));
    return Optional.of(
        Json.write(Json.object("Version", "2012-10-17", "Statement", List.of(statement))));
  }

  private List<String> roles() {
    return services.stream()
        .flatMap(it -> roleOf(it.service()).stream())
        .distinct()
        .map(roleArn)
        .toList();
  }

  /** Says how the stack has outgrown the queues that exist. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (String queue : names()) {
      Map<String, String> attributes = attributes(queue);
      List<String> refused = new ArrayList<>(roles());
      refused.removeAll(admittedRoles(attributes).orElseGet(this::roles));
      for (String role : refused) {
        warnings.add(
            "the policy of the queue %s does not admit %s. If that role needs the queue, add it there"
                .formatted(queue, role));
      }
      String hidden = attributes.get(VISIBILITY);
      if (hidden != null && Long.parseLong(hidden) < longestJob(queue).toSeconds()) {
        warnings.add(
            "the queue %s hides a message for %s s, less than its worker's stop_grace_period, so a second worker can get it. Raise its %s"
                .formatted(queue, hidden, VISIBILITY));
      }
    }
    return warnings;
  }

  /** Empty for a missing queue, and for one that the caller may not read. */
  private Map<String, String> attributes(String name) {
    try {
      Map<String, ?> request =
          Map.of("QueueUrl", url(name), "AttributeNames", List.of("Policy", VISIBILITY));
      return Json.texts(Json.objectAt(call("GetQueueAttributes", request), "Attributes"));
    } catch (DependencyException unknown) {
      return Map.of();
    }
  }

  /** Empty unless the command has written the queue's policy. */
  private static Optional<List<String>> admittedRoles(Map<String, String> attributes) {
    return Json.listAt(Json.parseOrNull(attributes.getOrDefault("Policy", "")), "Statement")
        .stream()
        .filter(it -> STATEMENT.equals(Json.at(it, "Sid")))
        .map(it -> Json.at(it, "Condition", "ArnEquals", "aws:PrincipalArn"))
        .map(it -> Json.textsAt(Json.oneOrMany(it)))
        .findFirst();
  }

  private Object call(String operation, Map<String, ?> request) {
    return aws.json("sqs", "1.0", "AmazonSQS." + operation, request);
  }
}
