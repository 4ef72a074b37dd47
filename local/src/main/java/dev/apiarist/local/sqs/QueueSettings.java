package dev.apiarist.local.sqs;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a queue.
 *
 * @param visibility how long a received message stays hidden
 * @param retention how long a message is kept
 * @param redrive empty without a dead-letter queue
 */
public record QueueSettings(Duration visibility, Duration retention, Optional<Redrive> redrive) {
  /** A message moves to the target instead of being received more often than this. */
  public record Redrive(Queue target, int maxReceiveCount) {}

  public QueueSettings(Duration visibility, Duration retention) {
    this(visibility, retention, Optional.empty());
  }

  /** AWS's defaults. */
  public static final QueueSettings DEFAULTS =
      new QueueSettings(Duration.ofSeconds(30), Duration.ofDays(4));
}
