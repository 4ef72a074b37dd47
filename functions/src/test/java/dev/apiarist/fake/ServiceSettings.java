package dev.apiarist.fake;

/**
 * The settings of a service that only Swarm acts on. Times are ticks.
 *
 * @param restartDelay how long the replacement of a failed task waits
 * @param monitor for how long the end of a new task counts as a failure of its update
 * @param rollsBack whether such a failure rolls the update back. Otherwise it pauses the update
 * @param onlyOnFailure whether a task that exits with status 0 gets no replacement
 * @param maxAttempts how often a slot is restarted; 0 for no limit
 * @param window for how long a restart counts as an attempt; 0 for ever
 */
public record ServiceSettings(
    int restartDelay,
    int monitor,
    boolean rollsBack,
    boolean onlyOnFailure,
    int maxAttempts,
    int window) {
  static final ServiceSettings INSTANT = new ServiceSettings(0, 0, false);

  /** Creates the settings of a service whose tasks are always restarted. */
  public ServiceSettings(int restartDelay, int monitor, boolean rollsBack) {
    this(restartDelay, monitor, rollsBack, false, 0, 0);
  }

  public ServiceSettings withRestarts(boolean onlyOnFailure, int maxAttempts, int window) {
    return new ServiceSettings(
        restartDelay, monitor, rollsBack, onlyOnFailure, maxAttempts, window);
  }
}
