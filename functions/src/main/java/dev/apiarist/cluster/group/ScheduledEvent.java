package dev.apiarist.cluster.group;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What EC2 has announced to do to an instance. Auto Scaling replaces the instance at that time,
 * whatever the event is, so also for a reboot
 * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/health-checks-overview.html).
 *
 * @param code EC2's name, such as {@code instance-retirement}
 * @param notBefore its earliest start
 */
public record ScheduledEvent(String code, Instant notBefore) {
  /** Begins each description. */
  public static final String SCHEDULED = "AWS has scheduled ";

  public String describe() {
    return SCHEDULED + name() + " for " + notBefore.truncatedTo(ChronoUnit.SECONDS);
  }

  private String name() {
    return switch (code) {
      case "instance-retirement" -> "the instance's retirement";
      case "instance-stop" -> "a stop of the instance";
      case "instance-reboot", "system-reboot" -> "a reboot of the instance";
      case "system-maintenance" -> "maintenance of the instance's host";
      default -> "the event " + code;
    };
  }
}
