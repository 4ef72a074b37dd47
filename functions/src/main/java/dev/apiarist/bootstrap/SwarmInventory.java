package dev.apiarist.bootstrap;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.pass.SwarmKeySettings;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a backup must contain to be current. Replicas, scheduled runs and one-off commands do not
 * count. A config or a network counts through the services that use it.
 *
 * @param hashes by a name for people, such as {@code service shop_web}. The journal stores these
 *     names, and commands read them
 * @param isDeploying whether further changes are about to follow
 */
public record SwarmInventory(
    Map<String, String> hashes, boolean isDeploying, SwarmKeySettings keySettings) {
  public static final String STACK = "stack ";
  public static final String AUTHORITY = "the swarm's CA";

  static SwarmInventory read(SwarmView swarm, Instant now) {
    List<Service> services =
        swarm.api().services().stream()
            .filter(it -> !it.isOneOff())
            .sorted(Comparator.comparing(Service::name))
            .toList();
    Map<String, String> hashes = new TreeMap<>();
    Map<ServiceId, String> specs = swarm.api().specHashes();
    for (Service service : services) {
      String hash = hash(service.id() + specs.getOrDefault(service.id(), ""));
      hashes.put("service " + service.name(), hash);
      Optional.ofNullable(service.labels().get(StackDeployment.NAMESPACE))
          .ifPresent(it -> hashes.merge(STACK + it, hash, (some, next) -> hash(some + next)));
    }
    SwarmClient.Keys keys = swarm.api().keys();
    keys.secrets().forEach((name, id) -> hashes.put("secret " + name, hash(id)));
    hashes.put(AUTHORITY, hash(keys.authority()));
    for (Node node :
        swarm.nodes().stream().sorted(Comparator.comparing(it -> it.id().value())).toList()) {
      hashes.merge("node " + Subject.of(node).name(), hash(settingsOf(node)), String::concat);
    }
    boolean isLocked = swarm.api().stackLocks().values().stream().anyMatch(now::isBefore);
    return new SwarmInventory(
        hashes,
        isLocked || areChanging(services, now),
        new SwarmKeySettings(keys.rotations(), swarm.api().isAutolocked()));
  }

  /** A backup from the middle of a deployment is out of date when that ends. */
  String hash() {
    return hash(List.of(hashes, isDeploying));
  }

  private static String hash(Object value) {
    return HexFormat.of().formatHex(Hash.sha256(value.toString()), 0, 6);
  }

  /** Returns the names of all that was added, changed or removed. */
  List<String> changesSince(Map<String, String> earlier) {
    return Stream.concat(hashes.keySet().stream(), earlier.keySet().stream())
        .filter(it -> !Objects.equals(hashes.get(it), earlier.get(it)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Apiarist's other labels are notes, or follow from the instance. */
  private static String settingsOf(Node node) {
    Map<String, String> labels = new TreeMap<>(node.nodeLabels());
    Set<String> kept = Set.of(LabelKeys.INSTANCE, LabelKeys.PROTECT);
    labels.keySet().removeIf(it -> it.startsWith(LabelKeys.PREFIX) && !kept.contains(it));
    return List.of(node.id(), node.role(), labels).toString();
  }

  private static boolean areChanging(List<Service> services, Instant now) {
    List<Service> unscheduled = services.stream().filter(it -> !it.isScheduled()).toList();
    return unscheduled.stream()
        .anyMatch(
            it ->
                it.updateStatus() == Service.UpdateStatus.IN_PROGRESS
                    || StackDeployment.isInProgress(it, unscheduled, now));
  }
}
