package dev.apiarist.snapshot;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines the revisions of services by comparing task specifications, because the engine's API
 * does not show which version a task has. Equal specifications are stored once.
 */
final class RevisionReader {
  private final Map<Map<String, @Nullable Object>, Integer> specNumbers = new HashMap<>();
  private final List<Map<String, @Nullable Object>> specs = new ArrayList<>();

  /** The drivers of networks by network ID. Only tasks contain them. */
  private final Map<String, String> networkDrivers = new HashMap<>();

  private final Map<Key, TaskSpecRevision> revisions = new HashMap<>();
  private final Map<ServiceId, Long> nextNumbers = new HashMap<>();

  private record Key(ServiceId service, int spec, Set<TaskTemplate.HostPort> ports) {}

  /** Ignores the default runtime, because engines only write it in services. */
  int numberOf(Map<String, @Nullable Object> template) {
    Map<String, @Nullable Object> spec = new HashMap<>(template);
    spec.remove("Runtime", "container");
    return specNumbers.computeIfAbsent(
        spec,
        added -> {
          specs.add(added);
          return specs.size() - 1;
        });
  }

  void addNetworkDrivers(@Nullable Object task) {
    for (Object attachment : Json.listAt(task, "NetworksAttachments")) {
      networkDrivers.put(
          Json.textAt(attachment, "", "Network", "ID"),
          Json.textAt(attachment, "", "Network", "DriverState", "Name"));
    }
  }

  /** Removes all revisions, which may lack networks that have become known since. */
  void reset() {
    revisions.clear();
    nextNumbers.clear();
  }

  TaskSpecRevision revision(ServiceId service, int spec, Set<TaskTemplate.HostPort> ports) {
    return revisions.computeIfAbsent(
        new Key(service, spec, ports),
        added ->
            new TaskSpecRevision(
                service,
                nextNumbers.merge(service, 1L, Long::sum),
                TaskTemplateReader.read(specs.get(spec), ports, networkDrivers),
                stopGracePeriod(specs.get(spec)),
                repeatDelay(Json.objectAt(specs.get(spec), "RestartPolicy")),
                Json.listAt(specs.get(spec), "Networks").stream()
                    .map(network -> Json.textAt(network, "", "Target"))
                    .collect(Collectors.toSet()),
                Json.textAt(specs.get(spec), "", "ContainerSpec", "Image")));
  }

  private static Duration stopGracePeriod(Object spec) {
    long byDefault = TaskSpecRevision.STOP_GRACE_PERIOD.toNanos();
    return Duration.ofNanos(Json.longAt(spec, byDefault, "ContainerSpec", "StopGracePeriod"));
  }

  private static Duration repeatDelay(Object restartPolicy) {
    return Set.of("none", "on-failure").contains(Json.textAt(restartPolicy, "", "Condition"))
        ? Duration.ZERO
        : Duration.ofNanos(Json.longAt(restartPolicy, 0, "Delay"));
  }
}
