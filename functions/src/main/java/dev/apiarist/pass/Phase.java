package dev.apiarist.pass;

import dev.apiarist.store.JournalWriter;

/**
 * A phase of the controller's pass. Each can be repeated or interrupted, and an error in one does
 * not stop the others.
 *
 * @param journal records errors that concern a single group, node or service
 */
public record Phase(String name, Rhythm rhythm, Needs needs, JournalWriter journal, Action action) {
  public enum Rhythm {
    PASS,
    MINUTE
  }

  /** What a phase needs. From {@code NODES} on, each value includes the one before it. */
  public enum Needs {
    /** Only AWS; the phase must expect that no manager answers. */
    NOTHING,
    /**
     * The services and tasks, from any leader. Only for a phase that can do no harm after an
     * election.
     */
    LEADER,
    /** Managers whose node states can be trusted. */
    NODES,
    /** The services and tasks too. To read them takes seconds in a large swarm. */
    TASKS,
    /** Much memory too: it is skipped for minutes when it may have killed the function. */
    MEMORY
  }

  @FunctionalInterface
  public interface Action {
    /** Takes the next step for each group, node or service, within the guard. */
    void run(ClusterState state, Guard guard);
  }
}
