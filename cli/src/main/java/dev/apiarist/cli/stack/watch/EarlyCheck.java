package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.StackState;
import java.util.Map;

/**
 * The request for a page during the watch. A bad version serves users until it is rolled back.
 *
 * @param service the one that gets the request
 */
record EarlyCheck(String service, Runnable request) {
  /**
   * Whether only the new version can answer, and all that it may need has started. A service with
   * the same image is usually a worker, which the page does not need.
   */
  boolean isDue(Map<String, WatchedService> watched, Dependencies dependencies, StackState state) {
    WatchedService checked = watched.get(service);
    return checked != null
        && checked.runsOnlyNewVersion(state)
        && dependencies.startingFor(service).isEmpty()
        && watched.values().stream()
            .filter(it -> !it.spec().image().equals(checked.spec().image()))
            .noneMatch(it -> it.isNewVersionStarting(state));
  }
}
