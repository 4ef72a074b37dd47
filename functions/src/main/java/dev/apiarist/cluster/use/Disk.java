package dev.apiarist.cluster.use;

/**
 * How full the disk with a node's images, containers and local volumes is, as {@code df} shows it.
 * A large disk has room also at a high percentage.
 */
public record Disk(int blocksPercent, long freeMib, int inodesPercent) {
  public static final int NEARLY_FULL_PERCENT = 90;
  public static final int NEARLY_FULL_FREE_GIB = 10;

  public Disk {
    if (Math.max(blocksPercent, inodesPercent) > 100) {
      throw new IllegalArgumentException("a disk cannot be more than full");
    }
  }

  public int percent() {
    return Math.max(blocksPercent, inodesPercent);
  }

  /** Whether {@code apiarist-prune.sh} removes all that it may. */
  public boolean isNearlyFull() {
    return reaches(NEARLY_FULL_PERCENT, NEARLY_FULL_FREE_GIB);
  }

  /** Whether a pull is likely to fail. A failed pull frees its files, so 100 % need not last. */
  public boolean isFull() {
    return reaches(95, 5);
  }

  private boolean reaches(int percent, long freeGib) {
    return (blocksPercent >= percent && freeMib < freeGib << 10) || inodesPercent >= percent;
  }

  /** Returns a sentence about its node. */
  public String describe() {
    return "its disk is %d %% full%s"
        .formatted(percent(), inodesPercent > blocksPercent ? ", counting inodes" : "");
  }
}
