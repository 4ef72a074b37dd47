package dev.apiarist.cli.release.needs;

import dev.apiarist.cluster.Hash;
import dev.apiarist.json.Json;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * The queue that takes the messages which the workers of another queue keep failing at, and its
 * alarm. Both have one name.
 *
 * @param source the name of the other queue
 */
public record DeadLetters(String source) {
  /** A deployment, a Spot interruption or a short outage of a database also costs an attempt. */
  private static final int ATTEMPTS = 10;

  private static final String SUFFIX = "-dead-letters";
  private static final String FIFO = ".fifo";
  private static final int LONGEST_NAME = 80;

  public String name() {
    String type = source.endsWith(FIFO) ? FIFO : "";
    String stem = source.substring(0, source.length() - type.length());
    if (source.length() + SUFFIX.length() > LONGEST_NAME) {
      stem = stem.substring(0, 50) + "-" + HexFormat.of().formatHex(Hash.sha256(source), 0, 4);
    }
    return stem + SUFFIX + type;
  }

  /** Returns the other queue's attribute {@code RedrivePolicy}, given the ARN of this one. */
  static String redrivePolicy(String arn) {
    return Json.write(Json.object("deadLetterTargetArn", arn, "maxReceiveCount", ATTEMPTS));
  }

  /** Returns the parameters of {@code PutMetricAlarm}. */
  Map<String, String> alarm(String topicArn) {
    Map<String, String> alarm = new TreeMap<>();
    alarm.put("AlarmName", name());
    alarm.put(
        "AlarmDescription",
        "Messages of the queue %s have failed %d times. Fix their worker, and move them back from %s with a redrive. SQS deletes a message after 14 days.\napiarist: notify"
            .formatted(source, ATTEMPTS, name()));
    alarm.put("AlarmActions.member.1", topicArn);
    alarm.put("Namespace", "AWS/SQS");
    alarm.put("MetricName", "ApproximateNumberOfMessagesVisible");
    alarm.put("Dimensions.member.1.Name", "QueueName");
    alarm.put("Dimensions.member.1.Value", name());
    alarm.put("Statistic", "Maximum");
    alarm.put("Period", "300");
    alarm.put("EvaluationPeriods", "1");
    alarm.put("ComparisonOperator", "GreaterThanThreshold");
    alarm.put("Threshold", "0");
    alarm.put("TreatMissingData", "notBreaching");
    return alarm;
  }
}
