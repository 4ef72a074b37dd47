package dev.apiarist.pass;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.ParameterStore;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that may have the state of a swarm that does not answer: the last known managers,
 * and all of their group that have been in service.
 *
 * @param existing those that are not terminated, the last leader first
 * @param unreadable those that EC2 does not describe, unless the operator has declared them lost
 * @param hasLost whether the operator has declared one lost that EC2 does not describe
 */
public record FormerManagers(List<Instance> existing, Set<InstanceId> unreadable, boolean hasLost) {
  /** Among the lost managers, stands for those that Apiarist did not launch. */
  public static final String FOREIGN = "existing";

  public static final String ADVICE =
      "Start any manager that is only stopped, and terminate none that runs. If most managers are lost for good, ./apiarist restore CLUSTER --from-survivor recovers from one that is left";

  /** Returns the instances to ask EC2 about. */
  public static Set<InstanceId> candidates(ParameterStore parameters, List<Group> groups) {
    Set<InstanceId> managers = new LinkedHashSet<>(ManagerDirectory.lastKnown(parameters));
    groups.stream()
        .filter(it -> it.role() == Node.Role.MANAGER)
        .flatMap(it -> it.members().stream())
        .filter(it -> !it.isLaunching())
        .forEach(it -> managers.add(it.instance()));
    return managers;
  }

  /**
   * Asks EC2.
   *
   * @param lost instances that will never run again. They still count if EC2 describes them
   */
  public static FormerManagers describe(
      Instances ec2, Set<InstanceId> candidates, Collection<String> lost) {
    List<InstanceId> asked =
        candidates.stream()
            .filter(it -> !lost.contains(it.value()) || isDescribed(ec2, it))
            .toList();
    // Their zones are unknown, so each is described by itself.
    InstanceDescriptions described =
        InstanceDescriptions.read(
            ec2, asked.stream().collect(Collectors.toMap(it -> it, InstanceId::value)));
    return new FormerManagers(
        asked.stream()
            .flatMap(it -> Stream.ofNullable(described.found().get(it)))
            .filter(it -> !it.isTerminating())
            .toList(),
        described.unreadable(),
        asked.size() < candidates.size());
  }

  private static boolean isDescribed(Instances ec2, InstanceId instance) {
    try {
      ec2.describe(List.of(instance));
      return true;
    } catch (DependencyException failed) {
      if (failed.code() == ErrorCode.CLOUD_UNAVAILABLE) {
        return false;
      }
      throw failed;
    }
  }

  /** Returns why this command cannot go on without {@code --lost}. */
  public Optional<String> doubt(String command) {
    if (unreadable.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        """
        EC2 does not describe these instances, which may still have the swarm's state: %s
        Their Availability Zone may be disrupted. If you are sure that they will never run again:
          %s --lost %s\
        """
            .formatted(
                InstanceId.join(unreadable.stream(), " "),
                command,
                InstanceId.join(unreadable.stream(), ",")));
  }
}
