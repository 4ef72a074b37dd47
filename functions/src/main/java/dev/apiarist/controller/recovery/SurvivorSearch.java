package dev.apiarist.controller.recovery;

import static java.util.Comparator.comparing;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.cluster.port.ManagerEngine.Membership;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.FormerManagers;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.pass.SwarmKeySettings;
import dev.apiarist.store.ControllerMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the one manager that is left. Any other that runs could lead a second swarm, even if it is
 * unreachable.
 *
 * @param lost as in {@link FormerManagers}
 * @param mayHaveForeign whether the swarm may have managers that Apiarist did not launch
 */
record SurvivorSearch(
    ClusterClients clients, ClusterState state, List<String> lost, boolean mayHaveForeign) {
  private static final String COMMAND = "./apiarist restore CLUSTER --from-survivor";

  sealed interface Result {}

  record Found(Survivor survivor, StoppedManagers stopped) implements Result {}

  record Refused(String why) implements Result {}

  record NotYet(String why) implements Result {}

  Result run() {
    Set<InstanceId> candidates = FormerManagers.candidates(clients.parameters(), state.groups());
    FormerManagers former = FormerManagers.describe(clients.instances(), candidates, lost);
    Optional<String> doubt = former.doubt(COMMAND);
    if (doubt.isPresent()) {
      return new Refused(doubt.get());
    }
    List<Instance> notLost =
        possibleSurvivors(former).stream().filter(it -> lost.contains(it.id().value())).toList();
    if (!notLost.isEmpty()) {
      return new Refused(
          "--lost does not apply to managers that EC2 shows as running: %s. Leave them out, and run this command again"
              .formatted(ids(notLost)));
    }
    Result refusal = new Refused(noSurvivor(former.existing()));
    for (Instance instance : possibleSurvivors(former)) {
      Optional<Membership> membership;
      try {
        membership = askAsSurvivor(instance);
      } catch (DependencyException failed) {
        if (failed.code().managersUnreachable()) {
          continue;
        }
        throw failed;
      }
      if (membership.isPresent()) {
        return check(instance, membership.get(), former);
      }
      refusal =
          new Refused(
              instance.id()
                  + " answers, but not as a manager. Reboot it, and run this command again. If that does not help, see docs/runbook.md#a-node-by-hand");
    }
    return refusal;
  }

  /** Those that an earlier recovery has left out come last, because their state is older. */
  private List<Instance> possibleSurvivors(FormerManagers former) {
    return former.existing().stream()
        .filter(Instance::isRunning)
        .sorted(comparing(this::isLeftOut))
        .toList();
  }

  private boolean isLeftOut(Instance instance) {
    return new LeftOutManagers(state.memory()).contains(instance.id());
  }

  /** A start that has failed leaves the engine outside the swarm, but with its state. */
  private Optional<Membership> askAsSurvivor(Instance instance) {
    return clients
        .managers()
        .engine(instance.privateAddress())
        .membership()
        .filter(it -> it.isManager() || saved(instance).isPresent());
  }

  private Optional<Survivor> saved(Instance instance) {
    return state
        .memory()
        .get(Survivor.SAVED, ControllerMemory.CLUSTER)
        .filter(it -> it.instance().equals(instance.id()));
  }

  private Result check(Instance survivor, Membership membership, FormerManagers former) {
    if (isLeftOut(survivor) && former.existing().stream().filter(Instance::isRunning).count() > 1) {
      return new Refused(
          """
          an earlier recovery has left %1$s out, so it lacks all later changes, and may be part of a second swarm
          A stopped manager is replaced, and its state and local volumes are lost. Stop the others only to go on with that old state.
          Otherwise stop this one, and run this command again:
            aws ec2 stop-instances --instance-ids %1$s\
          """
              .formatted(survivor.id()));
    }
    if (membership.hasLeader()) {
      return new Refused(
          survivor.id() + " has a leader, so the swarm has its quorum. See ./apiarist doctor");
    }
    if (SwarmKeySettings.lastKnown(state.memory()).isAutolocked()) {
      return new Refused(
          "the swarm has --autolock, so Docker would lock "
              + survivor.id()
              + " out. Bring another manager back instead");
    }
    List<Instance> others =
        Stream.concat(former.existing().stream(), instancesAt(membership.peers()))
            .filter(it -> !it.id().equals(survivor.id()))
            .distinct()
            .toList();
    List<Instance> running = others.stream().filter(it -> !it.isStopped()).toList();
    if (!running.isEmpty()) {
      return stillRunning(survivor, running);
    }
    List<String> unknown = unknownPeers(membership, others);
    if (!lost.contains(FormerManagers.FOREIGN) && mayRun(unknown)) {
      return mayStillRun(unknown);
    }
    boolean keepsOne = isOneAMinority(survivor, former);
    StoppedManagers stopped = StoppedManagers.of(state, others, lost, keepsOne, clients.now());
    return stopped
        .refusal()
        .<Result>map(Refused::new)
        .orElseGet(() -> new Found(describe(survivor, membership), stopped));
  }

  /**
   * The survivor of an earlier recovery may be the only member of its Raft group. And a manager in
   * a disrupted zone may return, and vote with a stopped one.
   */
  private boolean isOneAMinority(Instance survivor, FormerManagers former) {
    boolean hadAnotherSurvivor =
        isLeftOut(survivor)
            || (state.memory().has(Survivor.SAVED, ControllerMemory.CLUSTER)
                && saved(survivor).isEmpty());
    return !hadAnotherSurvivor && !former.hasLost();
  }

  private Survivor describe(Instance survivor, Membership membership) {
    return saved(survivor)
        .orElse(
            new Survivor(
                survivor.id(), survivor.privateAddress(), membership.address(), Optional.empty()));
  }

  /** Returns the addresses of the managers that are not known to be stopped, terminated or lost. */
  private List<String> unknownPeers(Membership membership, List<Instance> stopped) {
    List<String> unknown = new ArrayList<>(membership.peers());
    unknown.removeAll(ManagerDirectory.lastKnownAddresses(clients.parameters()));
    stopped.forEach(it -> unknown.removeAll(it.network().addresses()));
    unknown.removeIf(it -> state.memory().has(StoppedManagers.TERMINATED, it));
    return unknown;
  }

  /** A terminated instance has no address. One that has it may be in another VPC, or detached. */
  private boolean mayRun(List<String> addresses) {
    try {
      return !addresses.isEmpty()
          && (mayHaveForeign || !clients.instances().at(addresses).isEmpty());
    } catch (DependencyException failed) {
      // EC2 searches no address while any zone is disrupted:
      // https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstances.html
      if (failed.code() == ErrorCode.CLOUD_UNAVAILABLE) {
        return true;
      }
      throw failed;
    }
  }

  private Result mayStillRun(List<String> addresses) {
    List<String> all = Stream.concat(lost.stream(), Stream.of(FormerManagers.FOREIGN)).toList();
    return new Refused(
        """
        Apiarist cannot tell whether the managers at %s run: it may not have launched them, or a zone is disrupted
        Make sure that they never run again, and then run:
          %s --lost %s\
        """
            .formatted(String.join(", ", addresses), COMMAND, String.join(",", all)));
  }

  /** Finds a manager that is still launching, or a worker that someone has promoted. */
  private Stream<Instance> instancesAt(List<String> addresses) {
    List<Group.Member> members =
        state.groups().stream().flatMap(it -> it.members().stream()).toList();
    return InstanceDescriptions.read(clients.instances(), members).found().values().stream()
        .filter(
            it ->
                !it.isTerminating() && !Collections.disjoint(it.network().addresses(), addresses));
  }

  private static Result stillRunning(Instance survivor, List<Instance> running) {
    if (running.stream().allMatch(it -> it.state().equals("stopping"))) {
      return new NotYet(
          "waiting for "
              + ids(running)
              + " to stop. If that hangs, repeat stop-instances with --force");
    }
    return new Refused(
        """
        the swarm can go on with %s, but other managers still run, and could form a second swarm
        Stop them, and run this command again. Their group then replaces them, and their local volumes are lost:
          aws ec2 stop-instances --instance-ids %s\
        """
            .formatted(survivor.id(), ids(running)));
  }

  private static String noSurvivor(List<Instance> silent) {
    if (silent.isEmpty()) {
      return "none of the cluster's managers is left. Restore a backup: ./apiarist restore CLUSTER";
    }
    return """
        no manager answers. Start or reboot %1$s, and run this command again
        Only if none of them comes back, give up their state and local volumes, and restore a backup:
          aws ec2 terminate-instances --instance-ids %1$s
          ./apiarist restore CLUSTER\
        """
        .formatted(ids(silent));
  }

  private static String ids(List<Instance> instances) {
    return InstanceId.join(instances.stream().map(Instance::id), " ");
  }
}
