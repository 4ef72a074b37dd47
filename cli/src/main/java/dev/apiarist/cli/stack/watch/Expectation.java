package dev.apiarist.cli.stack.watch;

import dev.apiarist.cluster.Workload.Kind;
import java.util.Set;

/**
 * What a service must show. A plan fixes this before its first write.
 *
 * @param dependsOn the services that its stack file names
 * @param failsRelease whether its failure ends the plan. Otherwise it is reported at the end
 */
public record Expectation(Kind kind, Change change, Set<String> dependsOn, boolean failsRelease) {
  /** What the release does to the service. */
  public enum Change {
    /** It stays as in a successful release. One working task is enough. */
    NONE,
    /** It is new. Its tasks get several attempts. */
    CREATE,
    /** It keeps its containers, or is tried again. Its tasks get several attempts. */
    START,
    /** Its tasks are replaced. The first failure counts. */
    UPDATE,
    /**
     * It returns to a version that has worked. Its tasks get several attempts, and an update that
     * Swarm stops is resumed.
     */
    RESTORE
  }
}
