package dev.apiarist.controller.recovery;

import static java.util.Comparator.comparing;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.node.lifecycle.TerminationHandler;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Keeps stopped managers from forming a second swarm if someone starts them again. They are
 * terminated before a recovery, except for one that is sure to be a minority. That one keeps a
 * second copy of the state, in case the survivor fails to start.
 */
record StoppedManagers(ClusterState state, List<Instance> toTerminate) {
  /** Since when, by address: the survivor knows its peers only by that, and EC2 soon forgets it. */
  static final Kind<Instant> TERMINATED = Kind.since("MANAGER_TERMINATED", Duration.ofDays(1));

  /** In a disrupted zone, a termination may never end. */
  private static final Duration TIME_TO_TERMINATE = Duration.ofMinutes(2);

  /**
   * Prefers to keep the first of these, unless another is less easy to terminate.
   *
   * @param lost those of them that may stay too, if they cannot be terminated
   * @param keepsOne whether one of them alone is sure to be a minority
   */
  static StoppedManagers of(
      ClusterState state,
      List<Instance> stopped,
      List<String> lost,
      boolean keepsOne,
      Instant now) {
    return new StoppedManagers(
        state,
        stopped.stream()
            .filter(it -> !lost.contains(it.id().value()) || canTerminate(state, it, now))
            .sorted(
                comparing((Instance it) -> state.memory().has(TERMINATED, it.privateAddress()))
                    .thenComparing(it -> wouldBeReplaced(state, it)))
            .skip(keepsOne ? 1 : 0)
            .toList());
  }

  private static boolean canTerminate(ClusterState state, Instance stopped, Instant now) {
    Instant since = state.memory().get(TERMINATED, stopped.privateAddress()).orElse(now);
    return wouldBeReplaced(state, stopped) && now.isBefore(since.plus(TIME_TO_TERMINATE));
  }

  /** Returns why the operator must terminate some of them. */
  Optional<String> refusal() {
    List<Instance> kept = toTerminate.stream().filter(it -> !wouldBeReplaced(state, it)).toList();
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        """
        stopped managers could form a second swarm if they start again, and their group does not replace them now
        Terminate these, which deletes their local volumes, and run this command again:
          aws ec2 terminate-instances --instance-ids %s
        To keep instances that will never run again, add --lost %s\
        """
            .formatted(ids(kept, " "), ids(kept, ",")));
  }

  /** Returns a line to append to an answer; empty if none must be terminated. */
  String announcement() {
    return toTerminate.isEmpty()
        ? ""
        : "\nBefore that, Apiarist terminates %s, so that the stopped managers cannot form a second swarm"
            .formatted(ids(toTerminate, " "));
  }

  /** Returns what the recovery must wait for. */
  Optional<String> terminate(TerminationHandler terminations, Instant now) {
    if (toTerminate.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder errors = new StringBuilder();
    for (Instance manager : toTerminate) {
      manager.network().addresses().forEach(it -> state.memory().since(TERMINATED, it, now));
      try {
        terminations.terminateWithoutDrain(
            state, manager.id(), "it is stopped, and could form a second swarm");
      } catch (DependencyException failed) {
        errors.append(": ").append(failed.reason());
      }
    }
    return Optional.of(
        """
        waiting for %1$s to terminate%3$s
        If that hangs: aws ec2 terminate-instances --instance-ids %1$s
        If that hangs too, because of a disrupted zone, run this command with --lost %2$s\
        """
            .formatted(ids(toTerminate, " "), ids(toTerminate, ","), errors));
  }

  /**
   * Whether its group terminates a stopped instance anyway. Otherwise someone may want to keep it:
   * https://docs.aws.amazon.com/autoscaling/ec2/userguide/as-suspend-resume-processes.html
   */
  private static boolean wouldBeReplaced(ClusterState state, Instance stopped) {
    return state.groups().stream().anyMatch(it -> replaces(it, stopped.id()));
  }

  private static boolean replaces(Group group, InstanceId stopped) {
    return group
        .member(stopped)
        .filter(it -> it.isTerminating() || (it.isInService() && replacesStopped(group)))
        .isPresent();
  }

  private static boolean replacesStopped(Group group) {
    return Collections.disjoint(
        group.suspendedProcesses(), List.of("HealthCheck", "ReplaceUnhealthy", "Terminate"));
  }

  private static String ids(List<Instance> instances, String separator) {
    return InstanceId.join(instances.stream().map(Instance::id), separator);
  }
}
