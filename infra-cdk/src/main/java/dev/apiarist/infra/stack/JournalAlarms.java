package dev.apiarist.infra.stack;

import dev.apiarist.store.Remedies;
import java.util.List;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.cloudwatch.Metric;
import software.amazon.awscdk.services.logs.FilterPattern;
import software.amazon.awscdk.services.logs.MetricFilter;
import software.constructs.Construct;
import software.constructs.IConstruct;

/**
 * Alarms for decisions that need attention. Each function logs its decisions as lines of JSON, and
 * metric filters count them.
 */
final class JournalAlarms extends Construct {
  private static final List<FunctionKind> DECIDING =
      List.of(FunctionKind.CONTROLLER, FunctionKind.ENROLL);

  private static final Duration PERIOD = Duration.minutes(5);
  private static final String LAUNCHES = "AbandonedLaunches";

  private static final List<CountedDecision> COUNTED =
      List.of(
          new CountedDecision(
              LAUNCHES,
              "abandoned-launches",
              "{ $.decision = \"join\" && $.outcome = \"FAILED\" }",
              "An instance did not become a Ready node: see the join decisions."),
          new CountedDecision(
              "UnansweredLeaves",
              "retained-managers",
              "{ $.decision = \"leave\" && $.outcome = \"FAILED\" && $.reason = \"its"
                  + " termination hook timed out*\" }",
              "A manager's terminate hook has timed out, and Auto Scaling retains its instance: see"
                  + " the runbook."),
          new CountedDecision(
              "Alarms",
              "cluster-health",
              "{ $.decision = \"alarm\" && $.outcome = \"FAILED\" }",
              "A problem needs attention. For its cause, run ./apiarist doctor, or see the alarm decisions."));

  JournalAlarms(Construct scope, ResourceNames resourceNames, Functions functions) {
    super(scope, "JournalAlarms");
    COUNTED.forEach(counted -> count(counted, resourceNames, functions));
  }

  /**
   * Returns the alarms that the mail of the notify function replaces. That mail needs the table's
   * stream, and other targets can delay it, so CloudWatch still reports the cluster's health.
   */
  List<IConstruct> replacedByMail() {
    return List.of(getNode().findChild(LAUNCHES));
  }

  private void count(CountedDecision counted, ResourceNames resourceNames, Functions functions) {
    Construct scope = new Construct(this, counted.metric());
    for (FunctionKind kind : DECIDING) {
      MetricFilter.Builder.create(scope, kind.titleCase())
          .logGroup(functions.of(kind).getLogGroup())
          .filterPattern(FilterPattern.literal(counted.pattern()))
          .metricNamespace(resourceNames.metrics())
          .metricName(counted.metric())
          .metricValue("1")
          .build();
    }
    CountAlarm.aboveZero(
        scope,
        "Alarm",
        resourceNames.prefixed(counted.alarm()),
        Remedies.forCluster(resourceNames.cluster().value(), counted.description()),
        Metric.Builder.create()
            .namespace(resourceNames.metrics())
            .metricName(counted.metric())
            .statistic("Sum")
            .period(PERIOD)
            .build());
  }

  /**
   * A kind of decision with its metric and alarm.
   *
   * @param metric the metric's name in the cluster's namespace
   * @param alarm the end of the alarm's name
   * @param pattern the CloudWatch Logs filter for the logged decision
   * @param description the alarm's description
   */
  private record CountedDecision(String metric, String alarm, String pattern, String description) {}
}
