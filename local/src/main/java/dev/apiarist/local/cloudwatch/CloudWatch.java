package dev.apiarist.local.cloudwatch;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.iam.ResourcePolicies;
import dev.apiarist.local.lambda.Lambda;
import dev.apiarist.local.lambda.LambdaFunction;
import dev.apiarist.local.sns.Sns;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * CloudWatch over AWS Query: PutMetricData, GetMetricData, PutMetricAlarm, SetAlarmState and
 * DescribeAlarms. Writes also work over AWS JSON, which the AWS CLI uses. Alarms ignore the
 * metrics, so only SetAlarmState changes the state of an alarm. It runs the alarm's actions as
 * CloudWatch does, but fails when a topic or function does not permit an action.
 */
public final class CloudWatch implements AwsService {
  private static final String NAMESPACE = "http://monitoring.amazonaws.com/doc/2010-08-01/";
  private static final Set<String> STATES = Set.of("OK", "ALARM", "INSUFFICIENT_DATA");
  private static final Map<String, String> ACTIONS =
      Map.of(
          "AlarmActions",
          "ALARM",
          "OKActions",
          "OK",
          "InsufficientDataActions",
          "INSUFFICIENT_DATA");

  /** The supported parameters. The metric and the threshold have no effect. */
  private static final Set<String> ALARM_PARAMETERS =
      Set.of(
          "AlarmName",
          "AlarmDescription",
          "ActionsEnabled",
          "AlarmActions",
          "OKActions",
          "InsufficientDataActions",
          "MetricName",
          "Namespace",
          "Dimensions.Name",
          "Dimensions.Value",
          "Statistic",
          "Period",
          "EvaluationPeriods",
          "Threshold",
          "ComparisonOperator",
          "TreatMissingData",
          "Unit");

  private final String account;
  private final String region;
  private final Sns sns;
  private final Lambda lambda;
  private final ResourcePolicies policies;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Map<String, Alarm> alarms = new ConcurrentSkipListMap<>();

  /** Creates CloudWatch without alarms. */
  public CloudWatch(
      String account,
      String region,
      Sns sns,
      Lambda lambda,
      ResourcePolicies policies,
      InstantSource clock) {
    this.account = account;
    this.region = region;
    this.sns = sns;
    this.lambda = lambda;
    this.policies = policies;
    this.clock = clock;
    this.metrics = new Metrics(clock);
  }

  /**
   * Creates an alarm from a template's properties and returns its ARN. Its state is
   * INSUFFICIENT_DATA.
   */
  public String add(String name, Map<String, @Nullable Object> properties) {
    return put(
        name,
        Json.textAt(properties, "", "AlarmDescription"),
        Json.textAt(properties, "true", "ActionsEnabled"),
        list -> Json.listAt(properties, list).stream().map(String::valueOf).toList());
  }

  @Override
  public String signingName() {
    return "monitoring";
  }

  @Override
  public String permissionPrefix() {
    return "cloudwatch";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "PutMetricAlarm" -> putMetricAlarm(request);
      case "SetAlarmState" -> setAlarmState(request);
      case "DescribeAlarms" -> describe(request);
      case "PutMetricData" -> {
        metrics.put(fields(request, Metrics.PUT_PARAMETERS));
        yield done(request);
      }
      case "GetMetricData" ->
          AwsResponse.xml(
              metrics.get(request.form(Metrics.GET_PARAMETERS), request.result(NAMESPACE)).end());
      default -> throw request.unsupported();
    };
  }

  private static boolean isJson(AwsRequest request) {
    return request.http().header("x-amz-target").isPresent();
  }

  /** Returns the parameters with their names in the Query protocol. */
  private static Map<String, String> fields(AwsRequest request, Set<String> known) {
    if (!isJson(request)) {
      return request.form(known);
    }
    Map<String, String> fields = new HashMap<>();
    request.json().forEach((name, value) -> flatten(name, value, fields));
    return request.known(fields, known);
  }

  private static void flatten(String name, @Nullable Object tree, Map<String, String> fields) {
    if (tree instanceof Map<?, ?> map) {
      map.forEach((key, value) -> flatten(name + "." + key, value, fields));
    } else if (tree instanceof List<?> list) {
      for (int index = 0; index < list.size(); index++) {
        flatten(name + ".member." + (index + 1), list.get(index), fields);
      }
    } else if (tree != null) {
      fields.put(name, tree.toString());
    }
  }

  private static AwsResponse done(AwsRequest request) {
    return isJson(request)
        ? AwsResponse.json(Map.of())
        : AwsResponse.xml(new XmlWriter(request.operation() + "Response", NAMESPACE).end());
  }

  private AwsResponse putMetricAlarm(AwsRequest request) {
    Map<String, String> form = fields(request, ALARM_PARAMETERS);
    put(
        form.getOrDefault("AlarmName", ""),
        form.getOrDefault("AlarmDescription", ""),
        form.getOrDefault("ActionsEnabled", "true"),
        list -> AwsRequest.list(form, list));
    return done(request);
  }

  private String put(
      String name, String description, String enabled, Function<String, List<String>> listed) {
    Map<String, List<String>> actions = new ConcurrentSkipListMap<>();
    ACTIONS.forEach((list, state) -> actions.put(state, listed.apply(list)));
    Alarm alarm =
        new Alarm(
            "arn:aws:cloudwatch:" + region + ":" + account + ":alarm:" + name,
            name,
            description,
            enabled.equals("true"),
            actions,
            "INSUFFICIENT_DATA",
            "Unchecked: Initial alarm creation",
            clock.instant());
    alarms.merge(
        name, alarm, (old, changed) -> changed.withState(old.state(), old.reason(), old.since()));
    return alarm.arn();
  }

  private AwsResponse setAlarmState(AwsRequest request) {
    Map<String, String> form = fields(request, Set.of("AlarmName", "StateValue", "StateReason"));
    String state = form.getOrDefault("StateValue", "");
    if (!STATES.contains(state)) {
      throw new AwsException(400, "InvalidFormat", "StateValue must be one of " + STATES);
    }
    Alarm before = alarms.get(form.getOrDefault("AlarmName", ""));
    if (before == null) {
      throw new AwsException(404, "ResourceNotFound", "the alarm does not exist");
    }
    if (!before.state().equals(state)) {
      Alarm now = before.withState(state, form.getOrDefault("StateReason", ""), clock.instant());
      alarms.put(now.name(), now);
      now.currentActions().forEach(action -> runAction(action, now, before));
    }
    return done(request);
  }

  private void runAction(String action, Alarm now, Alarm before) {
    if (action.startsWith("arn:aws:sns:")) {
      requirePermission(action, "cloudwatch.amazonaws.com", "sns:Publish");
      String subject = now.state() + ": \"" + now.name() + "\" in " + region;
      sns.publish(action, now.notification(account, before.state()), subject);
    } else {
      requirePermission(action, "lambda.alarms.cloudwatch.amazonaws.com", "lambda:InvokeFunction");
      LambdaFunction function =
          lambda.find(action).orElseThrow(() -> AwsException.unsupported("the action " + action));
      lambda.invokeAsync(function, Bytes.utf8(now.event(account, region, before)));
    }
  }

  private void requirePermission(String action, String principal, String operation) {
    if (!policies.allows(action, principal, operation)) {
      throw new AwsException(
          400, "ValidationError", action + " does not permit " + operation + " to " + principal);
    }
  }

  private AwsResponse describe(AwsRequest request) {
    Map<String, String> form =
        request.form(Set.of("StateValue", "MaxRecords", "NextToken", "AlarmTypes"));
    String state = form.getOrDefault("StateValue", "");
    XmlWriter answer = request.result(NAMESPACE).open("MetricAlarms");
    for (Alarm alarm : alarms.values()) {
      if (state.isEmpty() || alarm.state().equals(state)) {
        describe(alarm, answer);
      }
    }
    return AwsResponse.xml(answer.close().open("CompositeAlarms").close().end());
  }

  private static void describe(Alarm alarm, XmlWriter answer) {
    answer
        .open("member")
        .text("AlarmName", alarm.name())
        .text("AlarmArn", alarm.arn())
        .text("AlarmDescription", alarm.description())
        .text("ActionsEnabled", alarm.actionsEnabled())
        .open("AlarmActions");
    alarm.actions().getOrDefault("ALARM", List.of()).forEach(it -> answer.text("member", it));
    Instant since = alarm.since();
    answer
        .close()
        .text("StateValue", alarm.state())
        .text("StateReason", alarm.reason())
        .text("StateUpdatedTimestamp", since)
        .text("StateTransitionedTimestamp", since)
        .close();
  }
}
