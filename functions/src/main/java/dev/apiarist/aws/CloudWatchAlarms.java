package dev.apiarist.aws;

import dev.apiarist.cluster.Times;
import dev.apiarist.request.Alarms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads active alarms from CloudWatch (query protocol, version 2010-08-01). */
record CloudWatchAlarms(AwsRetryClient aws) implements Alarms {
  private static final Map<String, String> ACTIVE =
      Map.of(
          "StateValue", "ALARM",
          "MaxRecords", "100",
          // By default, CloudWatch returns only metric alarms.
          "AlarmTypes.member.1", "MetricAlarm",
          "AlarmTypes.member.2", "CompositeAlarm",
          "AlarmTypes.member.3", "LogAlarm");

  @Override
  public List<Alarms.ActiveAlarm> raised() {
    String[] lists = {"MetricAlarms", "CompositeAlarms", "LogAlarms"};
    return aws.list("monitoring", "2010-08-01", "DescribeAlarms", ACTIVE, lists).stream()
        .map(CloudWatchAlarms::read)
        .toList();
  }

  private static Alarms.ActiveAlarm read(XmlElement alarm) {
    Set<String> actions =
        alarm.child("AlarmActions").children().stream()
            .map(XmlElement::text)
            .collect(Collectors.toSet());
    boolean actionsDisabled =
        alarm.text("ActionsEnabled").equals("false")
            || !alarm.text("ActionsSuppressedBy").isEmpty();
    return new Alarms.ActiveAlarm(
        alarm.text("AlarmArn"),
        alarm.text("AlarmName"),
        alarm.text("AlarmDescription"),
        since(alarm),
        actionsDisabled ? Set.of() : actions);
  }

  /** Prefers the time of the state transition, because the update time also changes without one. */
  private static Optional<Instant> since(XmlElement alarm) {
    String transition = alarm.text("StateTransitionedTimestamp");
    return Times.read(transition.isEmpty() ? alarm.text("StateUpdatedTimestamp") : transition);
  }
}
