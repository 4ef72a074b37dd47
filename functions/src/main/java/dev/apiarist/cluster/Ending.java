package dev.apiarist.cluster;

/** The verdict on a task. {@link TaskError} has the cause of a failure. */
public enum Ending {
  /** It has not ended, or through no fault of its own. */
  NONE,
  AS_INTENDED,
  /** With status 0, although it should keep running. A failed health check can end so. */
  UNEXPECTED_EXIT,
  FAILED;

  /**
   * Judges a task.
   *
   * @param mayComplete whether its service's tasks are meant to end, which {@link Workload} knows
   */
  public static Ending of(Task task, boolean mayComplete) {
    if (task.isComplete()) {
      return mayComplete ? AS_INTENDED : UNEXPECTED_EXIT;
    }
    return hasFailed(task) ? FAILED : NONE;
  }

  /** Whether a task has failed, whatever its service is meant to do. */
  public static boolean hasFailed(Task task) {
    return task.hasFailed() && !isAwaitingVolume(task);
  }

  /** Whether Swarm has only given up one attempt to mount a block volume. */
  public static boolean isAwaitingVolume(Task task) {
    return !task.revision().template().blockMounts().isEmpty()
        && task.failedBy(TaskError.VOLUME_WAIT);
  }

  public boolean isFailure() {
    return this == UNEXPECTED_EXIT || this == FAILED;
  }
}
