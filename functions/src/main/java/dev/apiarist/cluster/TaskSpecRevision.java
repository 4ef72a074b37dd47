package dev.apiarist.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A version of a service's task specification. Tasks of one revision are interchangeable: the
 * scheduler places them as a group and counts their failures together.
 *
 * @param number distinguishes the revisions of a service; the numbers have no particular order
 * @param stopGracePeriod how long a task may take to stop before it is killed
 * @param repeatDelay the restart delay after a task has exited with status 0; zero if Swarm does
 *     not restart such a task
 * @param networks the IDs of the networks in its specification
 * @param image empty text if it is unknown
 */
public record TaskSpecRevision(
    ServiceId service,
    long number,
    TaskTemplate template,
    Duration stopGracePeriod,
    Duration repeatDelay,
    Set<String> networks,
    String image) {
  /** Swarm's default (moby/swarmkit {@code api/defaults/service.go}). */
  public static final Duration STOP_GRACE_PERIOD = Duration.ofSeconds(10);

  /** Ordinary tasks stop or restart within this time. */
  public static final Duration BRIEFLY = Duration.ofMinutes(1);

  /** Creates a revision whose tasks stop and restart quickly. */
  public TaskSpecRevision(ServiceId service, long number, TaskTemplate template) {
    this(service, number, template, STOP_GRACE_PERIOD, Duration.ZERO, Set.of(), "");
  }

  public TaskSpecRevision withReservation(Resources other) {
    return new TaskSpecRevision(
        service,
        number,
        template.withReservation(other),
        stopGracePeriod,
        repeatDelay,
        networks,
        image);
  }

  public TaskSpecRevision withMoreConstraints(List<String> more) {
    TaskTemplate other =
        template.withRequirements(template.requirements().withMoreConstraints(more));
    return new TaskSpecRevision(
        service, number, other, stopGracePeriod, repeatDelay, networks, image);
  }

  /** Whether its tasks may finish a long job after they were asked to stop. */
  public boolean stopsSlowly() {
    return stopGracePeriod.compareTo(BRIEFLY) > 0;
  }

  /** Whether its restart delay is long enough to be a schedule. */
  public boolean repeats() {
    return repeatDelay.compareTo(BRIEFLY) >= 0;
  }

  @Override
  public int hashCode() {
    return service.hashCode() * 31 + Long.hashCode(number);
  }
}
