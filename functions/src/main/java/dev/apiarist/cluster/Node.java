package dev.apiarist.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A swarm node as the managers report it.
 *
 * @param version the version index, which a change must send
 * @param role the desired role ({@code Spec.Role}); the node currently is a manager when {@link
 *     #manager} is present
 * @param engineVersion such as {@code 28.5.2}; empty when the node has not reported it
 * @param statusAddress the address that its heartbeats come from; the constraint {@code node.ip}
 *     compares it
 * @param resources all resources of the machine; Swarm reserves none for the operating system
 * @param engineLabels labels set in the engine's configuration
 * @param platform empty when the node has not reported it
 * @param plugins empty when the node has not reported its engine
 * @param topologies its topology segments by CSI plugin
 */
public record Node(
    NodeId id,
    long version,
    Role role,
    Availability availability,
    State state,
    String hostname,
    String engineVersion,
    String statusAddress,
    Resources resources,
    Map<String, String> nodeLabels,
    Map<String, String> engineLabels,
    Optional<ManagerStatus> manager,
    Optional<Platform> platform,
    Optional<Set<Plugin>> plugins,
    Map<String, Map<String, String>> topologies,
    Optional<Instant> joinedAt,
    Optional<Instant> updatedAt) {
  /**
   * After a day Swarm may delete the tasks of a Down node. Then it is unknown whether the node has
   * local data (moby/swarmkit {@code manager/dispatcher}, defaultNodeDownPeriod).
   */
  public static final Duration TASK_HISTORY_LIMIT = Duration.ofHours(23);

  private static final Pattern MIB = Pattern.compile("[0-9]{1,8}");
  private static final Pattern SCRIPT_VERSION = Pattern.compile("[0-9]{1,9}");

  public Node {
    nodeLabels = Map.copyOf(nodeLabels);
    engineLabels = Map.copyOf(engineLabels);
    plugins = plugins.map(Set::copyOf);
    topologies = Map.copyOf(topologies);
  }

  /** A manager's Raft address, as managers may report 0.0.0.0 or a loopback address. */
  public String address() {
    return manager.map(ManagerStatus::host).filter(it -> !it.isEmpty()).orElse(statusAddress);
  }

  /**
   * Returns its whole {@linkplain Hostnames hostname}, or its ID if its engine has not reported
   * one.
   */
  public String name() {
    return hostname.isEmpty() ? id.value() : hostname;
  }

  /** Returns the instance that the node is bound to or, if it is not bound, the one it claims. */
  public Optional<InstanceId> instance() {
    return instance(nodeLabels.containsKey(LabelKeys.INSTANCE) ? nodeLabels : engineLabels);
  }

  /** Returns the EC2 instance type that its engine names; empty if it names none. */
  public String instanceType() {
    return engineLabels.getOrDefault(LabelKeys.INSTANCE_TYPE, "");
  }

  /**
   * Returns the memory that it keeps from its containers; 0 if the label is missing or malformed.
   */
  public long memoryReserveBytes() {
    String mib = engineLabels.get(LabelKeys.MEMORY_RESERVE);
    return mib != null && MIB.matcher(mib).matches() ? Long.parseLong(mib) << 20 : 0;
  }

  /** The version of the script that has set it up. */
  public int scriptVersion() {
    String label = engineLabels.getOrDefault(LabelKeys.NODE_SCRIPT, "");
    return SCRIPT_VERSION.matcher(label).matches() ? Integer.parseInt(label) : 1;
  }

  /** Returns what all its containers together can use. The scheduler offers {@link #resources}. */
  public Resources usableResources() {
    return new Resources(
        resources.nanoCpus(),
        Math.max(0, resources.memoryBytes() - memoryReserveBytes()),
        resources.generic());
  }

  /** After a restore it differs from {@link #instance()}, until the node is bound again. */
  public Optional<InstanceId> claimedInstance() {
    return instance(engineLabels);
  }

  /** Whether Apiarist has checked the claim and bound the node to this instance. */
  public boolean isBoundTo(InstanceId instance) {
    return instance.value().equals(nodeLabels.get(LabelKeys.INSTANCE));
  }

  private static Optional<InstanceId> instance(Map<String, String> labels) {
    try {
      return Optional.ofNullable(labels.get(LabelKeys.INSTANCE)).map(InstanceId::new);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the node as it would be after a demotion. */
  public Node asWorker() {
    return with(Role.WORKER, Optional.empty(), availability, nodeLabels);
  }

  Node with(Availability other) {
    return with(role, manager, other, nodeLabels);
  }

  public Node withLabel(String key, String value) {
    Map<String, String> labels = new HashMap<>(nodeLabels);
    labels.put(key, value);
    return with(role, manager, availability, labels);
  }

  public Node withoutLabel(String key) {
    Map<String, String> labels = new HashMap<>(nodeLabels);
    labels.remove(key);
    return with(role, manager, availability, labels);
  }

  private Node with(
      Role role,
      Optional<ManagerStatus> manager,
      Availability availability,
      Map<String, String> nodeLabels) {
    return new Node(
        id,
        version,
        role,
        availability,
        state,
        hostname,
        engineVersion,
        statusAddress,
        resources,
        nodeLabels,
        engineLabels,
        manager,
        platform,
        plugins,
        topologies,
        joinedAt,
        updatedAt);
  }

  public boolean isLeader() {
    return manager.isPresent() && manager.get().leader();
  }

  /** Swarm knows this even of an engine that has never connected and reported its labels. */
  public boolean isManagerAt(String ip) {
    return manager.filter(it -> it.host().equals(ip)).isPresent();
  }

  /** Whether it is a manager that the leader can reach. */
  public boolean isReachableManager() {
    return manager.isPresent() && manager.get().reachable();
  }

  /** Whether it is a manager that has yet to join the quorum, or that a recovery has left out. */
  public boolean isManagerOutsideRaft() {
    return role == Role.MANAGER && manager.isEmpty();
  }

  public boolean isReady() {
    return state == State.READY;
  }

  /** Returns its Availability Zone; empty text if that is unknown. */
  public String zone() {
    return nodeLabels.getOrDefault(LabelKeys.ZONE, "");
  }

  public boolean isSchedulable() {
    return isReady() && availability == Availability.ACTIVE;
  }

  /** Whether Apiarist has cordoned it so that its tasks move away, for any kind of removal. */
  public boolean isBeingVacated() {
    return availability != Availability.ACTIVE
        && nodeLabels.containsKey(LabelKeys.CORDONED)
        && !isPausedForOthers();
  }

  /** Empty if Apiarist has not cordoned it, or if the label is malformed. */
  public Optional<Instant> cordonedAt() {
    return time(LabelKeys.CORDONED);
  }

  /** Returns the time in a label; empty if the label is missing or malformed. */
  public Optional<Instant> time(String label) {
    return Times.read(nodeLabels.get(label));
  }

  /** Whether it is paused only because Swarm could otherwise stop its tasks. */
  public boolean isHeld() {
    return availability == Availability.PAUSE && nodeLabels.containsKey(LabelKeys.HELD);
  }

  /** Such a node is cordoned too, but it keeps its tasks, and soon takes new ones again. */
  public boolean isPausedForOthers() {
    return availability == Availability.PAUSE
        && nodeLabels.containsKey(LabelKeys.CORDONED)
        && nodeLabels.containsKey(LabelKeys.PAUSED_FOR)
        && !nodeLabels.containsKey(LabelKeys.REMOVAL);
  }

  /**
   * Whether the scheduler may use a node. {@code PAUSE} cordons it: running tasks stay, but no new
   * ones arrive. {@code DRAIN} also stops all its tasks at once, before their replacements run.
   */
  public enum Availability {
    ACTIVE,
    PAUSE,
    DRAIN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A manager's state in the Raft group.
   *
   * @param reachable whether the leader can reach it; unreachable managers still count for the
   *     quorum
   * @param address where the other managers reach it, as {@code host:2377}
   */
  public record ManagerStatus(boolean leader, boolean reachable, String address) {
    public String host() {
      int colon = address.lastIndexOf(':');
      return colon < 0 ? address : address.substring(0, colon);
    }
  }

  /** After an election nodes are {@code UNKNOWN} for some seconds, after a restore for minutes. */
  public enum State {
    UNKNOWN,
    DOWN,
    READY,
    DISCONNECTED
  }

  /** The role of a node: managers belong to the Raft quorum, workers do not. */
  public enum Role {
    MANAGER,
    WORKER;

    /** The value in the Docker API, the tag {@code apiarist:role} and the HTTP API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Role of(String word) {
      return switch (word) {
        case "manager" -> MANAGER;
        case "worker" -> WORKER;
        default ->
            throw new IllegalArgumentException(
                "the node role must be manager or worker, not '" + word + "'");
      };
    }
  }

  /** An engine plugin of type {@code Volume}, {@code Network}, {@code Log} or another. */
  public record Plugin(String type, String name) {
    public static final String VOLUME = "Volume";
    public static final String NETWORK = "Network";
    public static final String LOG = "Log";
    private static final String LATEST = ":latest";

    /** The tag {@code latest} is optional. */
    public static boolean has(Set<Plugin> plugins, String type, String name) {
      return plugins.contains(new Plugin(type, name))
          || plugins.contains(new Plugin(type, name + LATEST));
    }
  }
}
