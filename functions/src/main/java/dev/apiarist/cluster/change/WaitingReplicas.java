package dev.apiarist.cluster.change;

import dev.apiarist.settings.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replicas that a service needs, and does not get yet, because the present nodes lack the CPU for
 * them. Plans count them as pending tasks that only a new node can run.
 *
 * @param milliCpus what each of them will use
 */
public record WaitingReplicas(Instant since, int count, long milliCpus) {
  /** The controller may pause for 15 seconds, and no replica waits for over five minutes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(280);

  public WaitingReplicas withCount(int other) {
    return new WaitingReplicas(since, other, milliCpus);
  }

  public boolean hasTimedOut(Instant now) {
    return !now.isBefore(since.plus(TIMEOUT));
  }

  public static WaitingReplicas read(Section section) {
    return new WaitingReplicas(
        ScalingRestrictions.time(section, "since"),
        section.integer("count", 0, 0, Integer.MAX_VALUE),
        section.integer("milliCpus", 0, 0, Integer.MAX_VALUE));
  }

  public Map<String, @Nullable Object> write() {
    return new TreeMap<>(Map.of("since", since.toString(), "count", count, "milliCpus", milliCpus));
  }
}
