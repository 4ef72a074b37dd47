package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.Endpoints;
import java.util.HashMap;
import java.util.Map;

/** A CloudWatch alarm that asks for one more node. The local cloud measures no metrics. */
record DemoAlarm(Endpoints cloud) {
  private static final String NAME = "web-busy";

  void raise() {
    Map<String, String> alarm =
        new HashMap<>(
            Map.of(
                "AlarmName", NAME,
                "AlarmDescription", "apiarist: scale=up type=node group=" + ClusterChecks.WEB,
                "AlarmActions.member.1", cloud.output("AlarmTopicArn"),
                "Namespace", "AWS/EC2",
                "MetricName", "CPUUtilization",
                "Statistic", "Average",
                "Period", "300",
                "EvaluationPeriods", "1",
                "Threshold", "80",
                "ComparisonOperator", "GreaterThanThreshold"));
    // Without this action, Apiarist needs a minute or two to notice the end of the alarm.
    alarm.put("OKActions.member.1", cloud.output("AlarmTopicArn"));
    call("PutMetricAlarm", alarm);
    setState("ALARM");
  }

  /** Clears the alarm. Until then, Apiarist repeats its request and keeps the group's nodes. */
  void end() {
    setState("OK");
  }

  private void setState(String state) {
    call("SetAlarmState", Map.of("AlarmName", NAME, "StateValue", state, "StateReason", "demo"));
  }

  private void call(String action, Map<String, String> parameters) {
    cloud.aws().aws().query("monitoring", "2010-08-01", action, parameters);
  }
}
