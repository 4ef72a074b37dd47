package dev.apiarist.cluster.port;

import dev.apiarist.cluster.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds engine versions that do not work together in one swarm. */
public final class EngineCompatibility {
  /**
   * The versions whose encrypted overlay networks reach only each other
   * (https://docs.docker.com/engine/release-notes/29/#2921,
   * https://github.com/moby/moby/issues/51798).
   */
  private static final Pattern OTHER_ENCRYPTION =
      Pattern.compile("(25\\.0\\.1[34]|28\\.2\\.2|29\\.[01]\\.\\d+|29\\.2\\.0)(\\D.*)?");

  private EngineCompatibility() {}

  /**
   * Returns why an edit through these managers could drop settings of a service.
   *
   * <p>An engine leaves out the fields that it does not know, and a manager passes each call on to
   * the leader. So both must know all fields. Swarm would otherwise replace the service's tasks
   * with tasks that lack, for example, the subpath of their volume.
   */
  public static Optional<String> whyNoEditsThrough(Stream<Node> managers, Collection<Node> nodes) {
    return findOlder(Stream.concat(managers, nodes.stream().filter(Node::isLeader)), nodes);
  }

  /** Returns why none of the cluster's managers may edit services. */
  public static Optional<String> whyNoEdits(Collection<Node> nodes) {
    List<Optional<String>> reasons =
        ownManagers(nodes).map(it -> whyNoEditsThrough(Stream.of(it), nodes)).toList();
    return reasons.isEmpty() || reasons.contains(Optional.<String>empty())
        ? Optional.empty()
        : reasons.getFirst();
  }

  /** Describes a manager of the cluster that would drop settings, also by becoming the leader. */
  public static Optional<String> olderManager(Collection<Node> nodes) {
    return findOlder(ownManagers(nodes), nodes);
  }

  private static Stream<Node> ownManagers(Collection<Node> nodes) {
    return nodes.stream().filter(it -> it.isReachableManager() && it.instance().isPresent());
  }

  /**
   * Services can have the fields of the leader and of the managers of an adopted swarm. A new
   * manager of an upgrade adds none before it leads, so it does not stop the others.
   */
  private static Optional<String> findOlder(Stream<Node> managers, Collection<Node> nodes) {
    Optional<EngineVersion> newest =
        nodes.stream()
            .filter(it -> it.isLeader() || (it.manager().isPresent() && it.instance().isEmpty()))
            .flatMap(it -> EngineVersion.of(it).stream())
            .max(Comparator.naturalOrder());
    return newest.flatMap(
        needed ->
            managers
                .filter(
                    it -> EngineVersion.of(it).filter(own -> own.lacksFieldsOf(needed)).isPresent())
                .findFirst()
                .map(
                    it ->
                        "the %s %s has Docker %s, and would drop settings of services that Docker %s has stored"
                            .formatted(
                                it.isLeader() ? "leader" : "manager",
                                it.hostname(),
                                it.engineVersion(),
                                needed)));
  }

  /** Whether the encrypted networks of this engine version do not reach most other versions. */
  public static boolean hasOtherEncryption(String version) {
    return OTHER_ENCRYPTION.matcher(version).matches();
  }

  /** Reads the networks only if the answer depends on them. */
  public static Optional<String> conflict(
      Collection<Node> nodes, Supplier<List<SwarmClient.Network>> networks) {
    Map<Boolean, TreeSet<String>> versions =
        nodes.stream()
            .filter(Node::isReady)
            .map(Node::engineVersion)
            .collect(
                Collectors.partitioningBy(
                    EngineCompatibility::hasOtherEncryption,
                    Collectors.toCollection(TreeSet::new)));
    if (versions.values().stream().anyMatch(TreeSet::isEmpty)) {
      return Optional.empty();
    }
    return networks.get().stream()
        .filter(SwarmClient.Network::encrypted)
        .findFirst()
        .map(
            network ->
                "containers on Docker %s and %s cannot reach each other through encrypted networks such as %s (moby/moby#51798)"
                    .formatted(versions.get(true), versions.get(false), network.name()));
  }
}
