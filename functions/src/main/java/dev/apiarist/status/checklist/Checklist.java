package dev.apiarist.status.checklist;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.json.Json;
import dev.apiarist.settings.ServiceRole;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the points that a swarm shows. The CLI adds those that only AWS knows.
 *
 * @param roles those of the cluster; absent if Apiarist does not run the swarm
 * @param emptyGroups the next nodes of the groups that have none
 */
public record Checklist(
    SwarmState swarm, Optional<List<ServiceRole>> roles, List<NodeTemplate> emptyGroups) {
  /** The subject of a point that is about no service. No service can have this name. */
  public static final String CLUSTER = "the cluster";

  /** Under {@code points}, each point has the verdicts of the subjects that have not passed. */
  public Map<String, @Nullable Object> report() {
    List<Service> services = swarm.services().stream().filter(this::isChecked).toList();
    ServiceChecks checks = new ServiceChecks(swarm, roles, emptyGroups);
    Map<String, Object> points = new LinkedHashMap<>();
    for (Point point : EnumSet.complementOf(EnumSet.copyOf(Point.OUTSIDE_THE_SWARM))) {
      Map<String, String> verdicts = new TreeMap<>();
      if (point == Point.MANAGERS) {
        verdicts.put(CLUSTER, managers().word());
      }
      services.forEach(
          it -> verdicts.put(it.name(), unlessAccepted(checks.check(point, it), point, it).word()));
      verdicts.values().removeIf(Verdict.PASSED.word()::equals);
      points.put(point.id(), verdicts);
    }
    return Json.object(
        "status",
        "OK",
        "services",
        (long) services.size(),
        "points",
        points,
        "skippedStacks",
        swarm.services().stream()
            .map(Checklist::stackOf)
            .filter(this::isBundled)
            .distinct()
            .sorted()
            .toList(),
        "wrongLabels",
        services.stream()
            .filter(it -> acceptedWords(it).anyMatch(Checklist::isUnknown))
            .map(Service::name)
            .sorted()
            .toList());
  }

  private boolean isChecked(Service service) {
    return !service.isOneOff() && !isBundled(stackOf(service));
  }

  /** Its file is not the user's. */
  private boolean isBundled(String stack) {
    return roles.isPresent() && StackDeployment.Bundled.isDeployedAs(stack, swarm.services());
  }

  private static String stackOf(Service service) {
    return service.labels().getOrDefault(StackDeployment.NAMESPACE, "");
  }

  private Verdict managers() {
    List<String> zones =
        swarm.nodes().stream()
            .filter(it -> it.role() == Node.Role.MANAGER && it.state() != Node.State.DOWN)
            .map(Node::zone)
            .toList();
    return zones.size() >= 3 && zones.contains("")
        ? Verdict.UNKNOWN
        : Verdict.failedIf(Set.copyOf(zones).size() < 3);
  }

  private static Verdict unlessAccepted(Verdict verdict, Point point, Service service) {
    return verdict != Verdict.PASSED
            && acceptedWords(service).anyMatch(point.id()::equalsIgnoreCase)
        ? Verdict.ACCEPTED
        : verdict;
  }

  private static boolean isUnknown(String word) {
    return Point.read(word).isEmpty() && !DataTrap.exists(word);
  }

  /** Returns the points and {@link DataTrap traps} that the label {@code accept} names. */
  public static Stream<String> acceptedWords(Service service) {
    return Stream.of(service.label("accept").orElse("").split("[,\\s]+", -1))
        .filter(it -> !it.isEmpty());
  }
}
