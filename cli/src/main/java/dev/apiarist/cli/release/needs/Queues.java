package dev.apiarist.cli.release.needs;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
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
 * @param alarmTopic the name of the topic that passes alarms to the cluster
 */
public record Queues(
    AwsAccess aws,
    String account,
    UnaryOperator<String> roleArn,
    String alarmTopic,
    List<Spec> services) {
  /** A message must stay hidden for longer than its job can take, or a second worker gets it. */
  private static final Duration VISIBILITY_MARGIN = Duration.ofMinutes(5);

  private static final Duration LONGEST_VISIBILITY = Duration.ofHours(12);

  private static final Duration LONGEST_RETENTION = Duration.ofDays(14);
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

  private List<String> names() {
    return namesIn(services);
  }

  /** Returns the queues of a stack. A queue with a URL or an ARN is somebody else's. */
  public static List<String> namesIn(List<Spec> services) {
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
    return new SqsQueue(aws, name).exists();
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
    return new SqsQueue(aws, name).url();
  }

  /** Creates the queue itself last, so that the next run completes an interrupted one. */
  private void create(String name) {
    DeadLetters deadLetters = new DeadLetters(name);
    if (!exists(deadLetters.name())) {
      create(deadLetters.name(), new TreeMap<>());
    }
    var _ =
        aws.query(
            "monitoring",
            "2010-08-01",
            "PutMetricAlarm",
            deadLetters.alarm(arn("sns", alarmTopic)));
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("RedrivePolicy", DeadLetters.redrivePolicy(arn("sqs", deadLetters.name())));
    attributes.put(VISIBILITY, Long.toString(visibility(name).toSeconds()));
    policy(name).ifPresent(it -> attributes.put("Policy", it));
    create(name, attributes);
  }

  private void create(String name, Map<String, String> attributes) {
    attributes.put("MessageRetentionPeriod", Long.toString(LONGEST_RETENTION.toSeconds()));
    if (name.endsWith(".fifo")) {
      attributes.put("FifoQueue", "true");
    }
    var _ = call("CreateQueue", Map.of("QueueName", name, "Attributes", attributes));
  }

  private String arn(String service, String name) {
    return account.replace(":iam::", ":" + service + ":" + aws.requiredRegion() + ":") + ":" + name;
  }

  private Duration longestJob(String name) {
    return longestJob(name, services.stream().map(Spec::service).toList());
  }

  private static Duration longestJob(String name, List<Service> workers) {
    return workers.stream()
        .filter(it -> of(it).contains(new LoadSource.Queue(name)))
        .map(Service::stopGracePeriod)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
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
    Map<String, Object> statement = new TreeMap<>();
    statement.put("Sid", STATEMENT);
    statement.put("Effect", "Allow");
    statement.put("Principal", Map.of("AWS", "*"));
    statement.put("Action", ACTIONS);
    statement.put("Resource", arn("sqs", name));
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

  /**
   * Refuses a release whose jobs would outgrow the timeout that the command has given their queue.
   * The workers of any other queue may extend the timeout themselves.
   *
   * @param running the services until now
   * @param awsCommand the beginning of a command that the user can paste
   */
  public void requireTimeForLongerJobs(List<Service> running, String awsCommand) {
    for (String queue : names()) {
      if (longestJob(queue).compareTo(longestJob(queue, running)) > 0) {
        Map<String, String> attributes = attributes(queue);
        if (admittedRoles(attributes).isPresent() && isTooShort(queue, attributes)) {
          throw new CommandException(
              "the queue %s hides a message for less than its worker's new stop_grace_period, so a long job would run twice. First run:\n    %s sqs set-queue-attributes --queue-url %s --attributes %s=%d"
                  .formatted(
                      queue, awsCommand, url(queue), VISIBILITY, visibility(queue).toSeconds()));
        }
      }
    }
  }

  private boolean isTooShort(String queue, Map<String, String> attributes) {
    String hidden = attributes.get(VISIBILITY);
    return hidden != null
        && Long.parseLong(hidden)
            < Math.min(longestJob(queue).toSeconds(), LONGEST_VISIBILITY.toSeconds());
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
      if (isTooShort(queue, attributes)) {
        warnings.add(
            "the queue %s hides a message for %s s, less than its worker's stop_grace_period, so a second worker can get it. Raise its %s"
                .formatted(queue, attributes.get(VISIBILITY), VISIBILITY));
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
