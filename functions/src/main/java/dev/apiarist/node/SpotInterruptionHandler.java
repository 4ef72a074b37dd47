package dev.apiarist.node;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces Spot instances that EC2 is about to interrupt.
 *
 * <p>EC2 sends one event, two minutes before the interruption
 * (https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-instance-termination-notices.html).
 */
public record SpotInterruptionHandler(ClusterClients clients) {
  /** EC2 announced that it will reclaim a Spot instance within two minutes. */
  public static final Kind<Instant> SPOT_INTERRUPTION =
      Kind.since("SPOT_INTERRUPTION", Duration.ofMinutes(15));

  /** Auto Scaling has accepted the termination, but may still list the instance as in service. */
  private static final Kind<Boolean> SPOT_TERMINATED =
      Kind.present("SPOT_TERMINATED", SPOT_INTERRUPTION.lifetime());

  private static final Duration NOTICE = Duration.ofMinutes(2);

  /**
   * Stores interruption warnings and cordons the nodes of these instances.
   *
   * <p>If one of the two fails, the other is still done. It does not take the controller's lease,
   * so it never waits for a running pass. It can safely run twice. The controller does not uncordon
   * a node whose instance is terminating.
   *
   * @param instances instances of any cluster, because the event cannot be filtered by tag
   * @throws dev.apiarist.cluster.DependencyException when DynamoDB or the managers do not answer
   */
  public void recordWarnings(Collection<InstanceId> instances) {
    try {
      ControllerMemory memory = clients.memory();
      instances.forEach(id -> memory.age(SPOT_INTERRUPTION, id.value()));
    } finally {
      cordon(instances);
    }
  }

  private void cordon(Collection<InstanceId> instances) {
    SwarmClient swarm = clients.directory().stored();
    for (Node node : swarm.nodes()) {
      if (node.availability() == Node.Availability.ACTIVE
          && node.instance().filter(instances::contains).isPresent()) {
        swarm.changeNode(node.id(), GroupScaleDown.cordon(clients.now()));
      }
    }
  }

  /**
   * Terminates the instances that will be interrupted. Their termination hooks drain them. Desired
   * capacity stays, so the groups launch replacements at once
   * (https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_TerminateInstanceInAutoScalingGroup.html).
   */
  public void terminate(ClusterState state, Guard guard) {
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        String id = member.instance().value();
        if (member.countsInDesiredCapacity()
            && isInterrupted(state, id)
            && !state.memory().has(SPOT_TERMINATED, id)) {
          guard.run(
              Subject.of(member.instance()), () -> terminate(state, group, member.instance()));
        }
      }
    }
  }

  private void terminate(ClusterState state, Group group, InstanceId instance) {
    try {
      clients.terminate(
          instance,
          "it is terminated: EC2 interrupts this Spot instance",
          Subject.inputs(group, Map.of()));
    } catch (DependencyException failed) {
      // Auto Scaling reacts to the interruption too, and may have been faster.
      if (isStillWanted(instance)) {
        throw failed;
      }
    }
    state.memory().put(SPOT_TERMINATED, instance.value(), true);
  }

  private boolean isStillWanted(InstanceId instance) {
    return clients.groups().groups().stream()
        .flatMap(group -> group.members().stream())
        .anyMatch(it -> it.instance().equals(instance) && it.countsInDesiredCapacity());
  }

  /** Returns when EC2 interrupts an instance at the latest; empty without a warning. */
  public static Optional<Instant> deadline(ClusterState state, String instance) {
    return state.memory().get(SPOT_INTERRUPTION, instance).map(it -> it.plus(NOTICE));
  }

  public static boolean isInterrupted(ClusterState state, String instance) {
    return state.memory().has(SPOT_INTERRUPTION, instance);
  }
}
