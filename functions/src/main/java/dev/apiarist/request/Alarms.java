package dev.apiarist.request;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The CloudWatch alarms of this account and region. */
@FunctionalInterface
public interface Alarms {
  /** Lists the alarms in state ALARM, or fails with a {@code DependencyException}. */
  List<ActiveAlarm> raised();

  /** An alarm in state ALARM; without a start if CloudWatch's value cannot be parsed. */
  record ActiveAlarm(
      String arn, String name, String description, Optional<Instant> since, Set<String> actions) {
    Sender sender() {
      return Sender.ofAlarm(arn, name, description);
    }
  }
}
