package dev.apiarist.cluster.group;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An Auto Scaling group of this cluster. What users call a group is a {@link Pool}.
 *
 * @param shortName the name of its {@link Pool}, followed by its size if that is not the pool's own
 *     (tag {@code apiarist:group}). Plans and stored facts use it
 * @param max the configured maximum. The Auto Scaling group allows at least {@link #REPLACEMENTS}
 *     more
 * @param warmPool the prepared instances of its warm pool. They have no nodes and are not in {@code
 *     members}
 * @param instanceTypes the possible types of its next instance, in order of preference; empty when
 *     the group does not define them
 * @param zones the Availability Zones of its next instances; empty when they are unknown
 * @param template the expected next node; empty when it is unknown, for example when the group
 *     never had a node and its tags do not describe one
 * @param launchVersion the version of the launch template for new instances; empty when it is
 *     unknown
 */
public record Group(
    GroupName name,
    String shortName,
    Node.Role role,
    int min,
    int max,
    int desired,
    Map<String, String> tags,
    List<Member> members,
    List<Member> warmPool,
    Set<String> suspendedProcesses,
    List<String> instanceTypes,
    List<String> zones,
    Optional<NodeTemplate> template,
    String launchVersion)
    implements Fleet {
  /**
   * The tag with the name in {@code apiarist.yaml} of a group that has several sizes of nodes. Each
   * size is an Auto Scaling group, with a short name such as {@code web.4x16}.
   */
  public static final String POOL_TAG = "apiarist:pool";

  /**
   * Marks a group that is no Auto Scaling group, but similar nodes that Apiarist did not launch.
   * The value is the hostname of one of them.
   */
  public static final String LIKE_TAG = "apiarist:like";

  /** The name of the first such group of workers in a snapshot. Users see its {@link #title}. */
  public static final String FOREIGN = "existing";

  /** The maximum of such a group. */
  public static final int FOREIGN_MAX = 1000;

  /** The tag with the configured maximum. Managers, and groups of earlier versions, have none. */
  public static final String MAX_TAG = "apiarist:max";

  /** How many instances a group may have beyond its maximum while nodes are replaced. */
  public static final int REPLACEMENTS = 1;

  public Group {
    tags = Map.copyOf(tags);
    members = List.copyOf(members);
    warmPool = List.copyOf(warmPool);
    suspendedProcesses = Set.copyOf(suspendedProcesses);
    instanceTypes = List.copyOf(instanceTypes);
    zones = List.copyOf(zones);
  }

  /** Returns the name of its {@link Pool}, which users know. */
  public String pool() {
    return tags.getOrDefault(POOL_TAG, shortName);
  }

  /** Returns whether its pool has the key {@code sizes}. */
  public boolean hasSizes() {
    return tags.containsKey(POOL_TAG);
  }

  /** Returns whether Apiarist did not launch its nodes: see {@link #LIKE_TAG}. */
  public boolean isForeign() {
    return tags.containsKey(LIKE_TAG);
  }

  /** Returns whether a swarm has groups, and Apiarist runs none of them. */
  public static boolean isForeignSwarm(Collection<Group> groups) {
    return !groups.isEmpty() && groups.stream().allMatch(Group::isForeign);
  }

  /** Returns what messages call it: {@code group web}, or {@code workers like apps1}. */
  public String title() {
    if (!isForeign()) {
      return "group " + pool();
    }
    return role == Node.Role.MANAGER ? "managers" : "workers like " + tags.get(LIKE_TAG);
  }

  public Stream<Member> allInstances() {
    return Stream.concat(members.stream(), warmPool.stream());
  }

  /** Returns whether workers are launching, or are still to be launched. */
  public boolean awaitsWorkers() {
    return role == Node.Role.WORKER
        && (members.stream().anyMatch(Member::isLaunching)
            || instancesInDesiredCapacity() < desired);
  }

  public Group only(Predicate<Member> instances) {
    return with(members.stream().filter(instances).toList(), template, desired);
  }

  /** Returns the group after these instances have left it, and lowered its desired capacity. */
  public Group without(Set<InstanceId> gone) {
    Group rest = only(it -> !gone.contains(it.instance()));
    int fewer = instancesInDesiredCapacity() - rest.instancesInDesiredCapacity();
    return with(rest.members, template, Math.max(min, desired - fewer));
  }

  /** Adds the template, and the nodes whose engine labels name an instance of the group. */
  public Group with(Optional<NodeTemplate> nextNode, List<Node> swarm) {
    Map<InstanceId, NodeId> nodes = new HashMap<>();
    swarm.forEach(node -> node.instance().ifPresent(it -> nodes.put(it, node.id())));
    return with(members.stream().map(member -> member.with(nodes)).toList(), nextNode, desired);
  }

  private Group with(List<Member> newMembers, Optional<NodeTemplate> newTemplate, int newDesired) {
    return new Group(
        name,
        shortName,
        role,
        min,
        max,
        newDesired,
        tags,
        newMembers,
        warmPool,
        suspendedProcesses,
        instanceTypes,
        zones,
        newTemplate,
        launchVersion);
  }

  /**
   * An instance in a group.
   *
   * @param lifecycleState the state as AWS writes it, such as {@code InService} or {@code
   *     Pending:Wait}
   * @param oldTemplate the version of the launch template that it was launched from; empty if new
   *     instances get the same version
   * @param node its swarm node; known only in a {@link ClusterSnapshot}
   */
  public record Member(
      InstanceId instance,
      String lifecycleState,
      String zone,
      boolean healthy,
      Optional<String> oldTemplate,
      Optional<NodeId> node) {

    private Member with(Map<InstanceId, NodeId> nodes) {
      return new Member(
          instance,
          lifecycleState,
          zone,
          healthy,
          oldTemplate,
          node.or(() -> Optional.ofNullable(nodes.get(instance))));
    }

    /** Returns whether a new instance would differ, for example in its machine image. */
    public boolean isOutOfDate() {
      return oldTemplate.isPresent();
    }

    public boolean isLaunching() {
      return lifecycleState.startsWith("Pending");
    }

    /** Returns whether the instance was kept because its terminate hook timed out. */
    public boolean isRetained() {
      return lifecycleState.equals("Terminating:Retained");
    }

    /** Returns whether the instance is in the warm pool, on its way there, or terminates there. */
    public boolean isWarm() {
      return lifecycleState.startsWith("Warmed:");
    }

    public boolean isTerminating() {
      return lifecycleState.contains("Terminat") || lifecycleState.startsWith("Detach");
    }

    /**
     * Returns whether the instance counts towards the desired capacity. An instance on standby does
     * not: Auto Scaling launches another in its place
     * (https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_EnterStandby.html).
     */
    public boolean countsInDesiredCapacity() {
      return isLaunching() || isInService();
    }

    public boolean isInService() {
      return lifecycleState.equals("InService");
    }
  }

  /** A pending lifecycle action: a hook that keeps an instance in a {@code :Wait} state. */
  public record LifecycleHook(GroupName group, String name, InstanceId instance) {
    public static final String LAUNCH = "apiarist-launch";

    public static final String TERMINATE = "apiarist-terminate";

    /** An instance whose launch is abandoned is terminated and replaced. */
    public enum Result {
      CONTINUE,
      ABANDON
    }
  }
}
