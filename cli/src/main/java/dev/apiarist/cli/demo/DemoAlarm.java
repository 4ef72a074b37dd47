package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.Endpoints;
import java.util.Map;

/** A CloudWatch alarm that asks for one more node. The local cloud measures no metrics. */
record DemoAlarm(Endpoints cloud) {
  private static final String NAME = "web-busy";

  void raise() {
    call(
        "PutMetricAlarm",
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
    setState("ALARM");
  }

  /** Apiarist repeats the request of an alarm that lasts. */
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
