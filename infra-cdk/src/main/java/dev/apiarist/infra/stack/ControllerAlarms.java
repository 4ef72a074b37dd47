package dev.apiarist.infra.stack;

import java.util.Map;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.cloudwatch.Alarm;
import software.amazon.awscdk.services.cloudwatch.ComparisonOperator;
import software.amazon.awscdk.services.cloudwatch.Metric;
import software.amazon.awscdk.services.cloudwatch.MetricOptions;
import software.amazon.awscdk.services.cloudwatch.TreatMissingData;
import software.amazon.awscdk.services.lambda.IFunction;
import software.constructs.Construct;

/**
 * Alarms for a controller that has stopped or starts too often. The controller publishes the number
 * of its completed passes every minute, even if no manager is reachable.
 */
final class ControllerAlarms extends Construct {
  private static final int MINUTES = 3;

  /** Normal values per hour are 60 from the schedule, and some hundreds in a busy cluster. */
  private static final int MOST_INVOCATIONS = 2000;

  /**
   * @param nodes created before the alarms, so that the controller has already run, and deleted
   *     after them, so that the stack's deletion raises no alarm
   */
  ControllerAlarms(
      Construct scope, ResourceNames resourceNames, IFunction controller, NodeGroups nodes) {
    super(scope, "ControllerAlarms");
    Alarm.Builder.create(this, "Passes")
        .alarmName(resourceNames.prefixed("controller-not-running"))
        .alarmDescription(
            "The controller has not completed a pass for 3 minutes, so nothing is repaired, scaled or reported. DynamoDB, Auto Scaling or the NAT gateway or instance may be down: see its log.")
        .metric(
            Metric.Builder.create()
                .namespace(resourceNames.metrics())
                .metricName("ControllerPasses")
                .dimensionsMap(Map.of("Function", FunctionKind.CONTROLLER.shortName()))
                .statistic("Sum")
                .period(Duration.minutes(1))
                .build())
        .comparisonOperator(ComparisonOperator.LESS_THAN_THRESHOLD)
        .threshold(1)
        .evaluationPeriods(MINUTES)
        .treatMissingData(TreatMissingData.BREACHING)
        .build();
    Alarm.Builder.create(this, "Invocations")
        .alarmName(resourceNames.prefixed("controller-invocations"))
        .alarmDescription("The controller was started more than 2,000 times in an hour.")
        .metric(
            controller.metricInvocations(
                MetricOptions.builder().statistic("Sum").period(Duration.hours(1)).build()))
        .comparisonOperator(ComparisonOperator.GREATER_THAN_THRESHOLD)
        .threshold(MOST_INVOCATIONS)
        .evaluationPeriods(1)
        .treatMissingData(TreatMissingData.NOT_BREACHING)
        .build();
    getNode().addDependency(nodes);
  }
}
