package dev.apiarist.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a task's specification that decide where it can run.
 *
 * @param maxReplicas the maximum number of active tasks of the service on one node; 0 for no limit
 * @param preferences the spread preferences, from the first level to the last
 * @param limit the most that the task may use, which the scheduler ignores; 0 for no limit
 */
public record TaskTemplate(
    Resources reservation,
    NodeRequirements requirements,
    Set<HostPort> hostPorts,
    long maxReplicas,
    List<SpreadPreference> preferences,
    List<ClusterVolume.Mount> clusterMounts,
    List<BlockVolumes.Mount> blockMounts,
    Resources limit) {
  /** A task without requirements, which fits on every node. */
  public static final TaskTemplate PLAIN =
      new TaskTemplate(
          Resources.NONE,
          NodeRequirements.NONE,
          Set.of(),
          0,
          List.of(),
          List.of(),
          List.of(),
          Resources.NONE);

  public TaskTemplate {
    hostPorts = Set.copyOf(hostPorts);
    preferences = List.copyOf(preferences);
    clusterMounts = List.copyOf(clusterMounts);
    blockMounts = List.copyOf(blockMounts);
  }

  /** Counts the block volumes that EC2 attaches for a task, which may mount one several times. */
  public int attachments() {
    return blockMounts.size() < 2
        ? blockMounts.size()
        : (int) blockMounts.stream().map(BlockVolumes.Mount::name).distinct().count();
  }

  public TaskTemplate withReservation(Resources other) {
    return new TaskTemplate(
        other,
        requirements,
        hostPorts,
        maxReplicas,
        preferences,
        clusterMounts,
        blockMounts,
        limit);
  }

  public TaskTemplate withRequirements(NodeRequirements other) {
    return new TaskTemplate(
        reservation, other, hostPorts, maxReplicas, preferences, clusterMounts, blockMounts, limit);
  }

  /** A fixed port of the node. With {@code mode: host} only one task on a node can use it. */
  public record HostPort(String protocol, int port) {
    public HostPort {
      if (port == 0) {
        throw new IllegalArgumentException("a host port needs a fixed number, not 0");
      }
    }

    /** Returns the port as docker prints it, such as {@code 80/tcp}. */
    @Override
    public String toString() {
      return port + "/" + protocol;
    }
  }

  /** Spreads tasks evenly over the values of a node label or an engine label. */
  public record SpreadPreference(boolean engine, String label) {
    private static final Pattern DESCRIPTOR = Pattern.compile("(?is)(node|engine)\\.labels\\.(.+)");

    /** Empty for everything but {@code node.labels.X} and {@code engine.labels.X}, as in Swarm. */
    public static Optional<SpreadPreference> parse(String descriptor) {
      Matcher matcher = DESCRIPTOR.matcher(descriptor);
      return matcher.matches()
          ? Optional.of(
              new SpreadPreference(matcher.group(1).equalsIgnoreCase("engine"), matcher.group(2)))
          : Optional.empty();
    }

    /** Returns the node's value of the label. Nodes without the label have the empty value. */
    public String value(Node node) {
      Map<String, String> labels = engine ? node.engineLabels() : node.nodeLabels();
      return labels.getOrDefault(label, "");
    }
  }

  /**
   * The requirements on a node that do not depend on its other tasks.
   *
   * @param platforms the platforms that the image supports; empty when unknown
   * @param volumeDrivers the drivers of its volume mounts, except {@code local}
   * @param logDriver the log driver that it names, except {@code none}
   */
  public record NodeRequirements(
      List<String> constraints,
      List<Platform> platforms,
      Set<String> volumeDrivers,
      Set<String> networkDrivers,
      Optional<String> logDriver) {
    public static final NodeRequirements NONE = constraints(new String[0]);

    public NodeRequirements {
      constraints = List.copyOf(constraints);
      platforms = List.copyOf(platforms);
      volumeDrivers = Set.copyOf(volumeDrivers);
      networkDrivers = Set.copyOf(networkDrivers);
    }

    /** Fast, because simulations look up requirements all the time. */
    @Override
    public int hashCode() {
      return constraints.hashCode();
    }

    /** Old engines list no log drivers, so an engine without any in its list has all of them. */
    public List<Node.Plugin> missingPlugins(Set<Node.Plugin> engine) {
      List<Node.Plugin> needed = new ArrayList<>();
      volumeDrivers.forEach(it -> needed.add(new Node.Plugin(Node.Plugin.VOLUME, it)));
      networkDrivers.forEach(it -> needed.add(new Node.Plugin(Node.Plugin.NETWORK, it)));
      logDriver
          .filter(it -> engine.stream().anyMatch(own -> own.type().equals(Node.Plugin.LOG)))
          .ifPresent(it -> needed.add(new Node.Plugin(Node.Plugin.LOG, it)));
      needed.removeIf(it -> Node.Plugin.has(engine, it.type(), it.name()));
      return needed;
    }

    NodeRequirements withMoreConstraints(List<String> more) {
      List<String> all = new ArrayList<>(constraints);
      all.addAll(more);
      return new NodeRequirements(all, platforms, volumeDrivers, networkDrivers, logDriver);
    }

    public static NodeRequirements constraints(String... constraints) {
      return new NodeRequirements(
          List.of(constraints), List.of(), Set.of(), Set.of(), Optional.empty());
    }
  }

  /**
   * A volume or a folder of the node in a service's containers. Sockets and system folders are not
   * listed as mounts.
   *
   * @param source the volume's name, or the folder's path on the node; empty for an anonymous
   *     volume
   * @param target the path in the container
   */
  public record Mount(Kind kind, String source, String target, boolean isReadOnly) {
    /** Where the files are stored. */
    public enum Kind {
      /** A volume on the node's disk. */
      LOCAL_VOLUME,
      /** A block volume, a network volume, or a volume of any other driver. */
      OTHER_VOLUME,
      /** A volume without a name. Each task gets an empty one. */
      ANONYMOUS_VOLUME,
      /** A bind mount. */
      FOLDER
    }

    /** Returns a path without the slashes at its end, which Docker ignores. */
    public static String plainPath(String path) {
      return path.replaceFirst("(?<=.)/+$", "");
    }

    /** Whether a task can store files on its node's disk that outlive the task. */
    public boolean writesToNode() {
      return (kind == Kind.LOCAL_VOLUME || kind == Kind.FOLDER) && !isReadOnly;
    }
  }
}
