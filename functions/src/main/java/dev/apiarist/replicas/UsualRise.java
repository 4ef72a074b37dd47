package dev.apiarist.replicas;

import java.util.ArrayList;
import java.util.List;

/**
 * By how much a service's CPU use often rises while a new node and task start. It learns in small
 * steps, so one spike teaches little, and it fades while the load is calm.
 *
 * @param recent the use in each of the last minutes, oldest first
 */
public record UsualRise(long nanoCpus, List<Long> recent) {
  public static final UsualRise NONE = new UsualRise(0, List.of());

  /** About as long as a new node and task take. */
  public static final int MINUTES = 3;

  /** It halves in twelve hours. */
  private static final double KEPT_PER_MINUTE = Math.pow(0.5, 1.0 / 720);

  private static final double STEP = 0.05;

  public UsualRise {
    recent = List.copyOf(recent);
  }

  /**
   * Returns it a minute later.
   *
   * @param isComplete false if the use may be too low. It must not make a later one look like a
   *     rise
   * @param perTask what one task should use. It makes the first steps large enough
   */
  public UsualRise after(long use, boolean isComplete, long perTask) {
    double usual = nanoCpus * KEPT_PER_MINUTE;
    double rise = recent.size() < MINUTES ? 0 : use - recent.getFirst();
    if (rise > usual) {
      usual = Math.min(rise, usual + STEP * Math.max((double) perTask, usual));
    }
    List<Long> next = new ArrayList<>(recent);
    if (isComplete) {
      next.add(use);
    } else if (!recent.isEmpty()) {
      next.add(Math.max(use, recent.getLast()));
    }
    return new UsualRise(
        (long) usual, next.subList(Math.max(0, next.size() - MINUTES), next.size()));
  }

  /** Returns it after a minute whose use cannot be compared with others, such as in a release. */
  public UsualRise afterGap() {
    return new UsualRise((long) (nanoCpus * KEPT_PER_MINUTE), List.of());
  }
}
