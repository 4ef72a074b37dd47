package dev.apiarist.bootstrap;

import dev.apiarist.bootstrap.EnrollResponse.Refusal;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Decides whether an instance may join, based only on information from AWS. */
final class InstanceAuthorizer {
  /** How long AWS may take to list a new instance in its group. */
  static final Duration VISIBLE_WITHIN = Duration.ofMinutes(1);

  private static final Duration RETRY = Duration.ofSeconds(3);
  private static final Duration FIRST_SEEN_KEPT = Duration.ofHours(1);

  /**
   * How long workers are admitted from one reading of the groups. Each sends several requests, and
   * Auto Scaling throttles the whole account, the controller included.
   */
  private static final Duration GROUPS_KEPT = Duration.ofSeconds(5);

  private record Reading(List<Group> groups, Instant at) {}

  private final AutoScalingGroups autoScaling;
  private final Instances instances;
  private final LeaseStore leases;
  private final InstantSource clock;
  private volatile Reading last = new Reading(List.of(), Instant.EPOCH);

  InstanceAuthorizer(
      AutoScalingGroups autoScaling, Instances instances, LeaseStore leases, InstantSource clock) {
    this.autoScaling = autoScaling;
    this.instances = instances;
    this.leases = leases;
    this.clock = clock;
  }

  /**
   * Answers a request if the instance may join. Anyone who may invoke the function may send it for
   * an instance of the cluster: see {@link IdentityCheck}.
   */
  EnrollResponse ifListed(CallerIdentity caller, Function<JoiningInstance, EnrollResponse> action) {
    return ifMember(caller, (group, member) -> ifInService(caller, group, member, action));
  }

  /** Answers a request if the instance is in a group, also while it is being terminated. */
  EnrollResponse ifMember(
      CallerIdentity caller, BiFunction<Group, Group.Member, EnrollResponse> action) {
    InstanceId id = caller.instance();
    for (Group group : groups(caller)) {
      Optional<Group.Member> member =
          group.allInstances().filter(it -> it.instance().equals(id)).findFirst();
      if (member.isPresent()) {
        return caller.role() == group.role()
            ? action.apply(group, member.get())
            : wrongRole(caller, group);
      }
    }
    return answerUnlisted(id);
  }

  private static EnrollResponse wrongRole(CallerIdentity caller, Group group) {
    return new EnrollResponse.Refused(
        Refusal.WRONG_ROLE,
        "it has the IAM role of a %s, but group %s is for %ss"
            .formatted(caller.role().word(), group.shortName(), group.role().word()));
  }

  /** Managers change the quorum, and new or warm instances wait for a change: they read again. */
  private List<Group> groups(CallerIdentity caller) {
    Instant now = clock.instant();
    Reading reading = last;
    if (caller.role() == Node.Role.MANAGER
        || !reading.at().plus(GROUPS_KEPT).isAfter(now)
        || reading.groups().stream().noneMatch(it -> it.member(caller.instance()).isPresent())) {
      reading = new Reading(autoScaling.groups(), now);
      last = reading;
    }
    return reading.groups();
  }

  private EnrollResponse ifInService(
      CallerIdentity caller,
      Group group,
      Group.Member member,
      Function<JoiningInstance, EnrollResponse> action) {
    if (member.isTerminating()) {
      return new EnrollResponse.Refused(
          Refusal.LEAVING, "it is " + member.lifecycleState() + " in its group");
    }
    Optional<Instance> instance = describe(caller.instance());
    if (instance.isEmpty() || instance.get().privateAddress().isEmpty()) {
      return new EnrollResponse.Wait(
          RETRY, "EC2 does not return this instance and its address yet");
    }
    if (instance.get().isTerminating()) {
      return new EnrollResponse.Refused(
          Refusal.LEAVING, "its state in EC2 is " + instance.get().state());
    }
    return action.apply(new JoiningInstance(group, instance.get(), member.isWarm()));
  }

  /** It is very new, or was launched by hand with a role of this cluster. */
  private EnrollResponse answerUnlisted(InstanceId id) {
    Instant now = clock.instant();
    Instant since = leases.firstSeen("stranger#" + id, now, FIRST_SEEN_KEPT);
    if (Duration.between(since, now).compareTo(VISIBLE_WITHIN) < 0) {
      return new EnrollResponse.Wait(
          RETRY, "no Auto Scaling group of this cluster lists this instance yet");
    }
    return new EnrollResponse.Refused(
        Refusal.FOREIGN, "it does not belong to an Auto Scaling group of this cluster");
  }

  private Optional<Instance> describe(InstanceId id) {
    return Optional.ofNullable(instances.describe(List.of(id)).get(id));
  }
}
