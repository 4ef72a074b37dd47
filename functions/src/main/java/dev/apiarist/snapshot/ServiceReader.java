package dev.apiarist.snapshot;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.Mode;
import dev.apiarist.cluster.Service.RestartPolicy;
import dev.apiarist.cluster.Service.SpecHistory;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.json.Json;
import dev.apiarist.settings.ServiceRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A service from {@code GET /services} whose networks are not yet known.
 *
 * <p>Unknown values of newer engines get safe defaults. An unknown mode becomes {@code GLOBAL_JOB},
 * which Apiarist never scales or moves. An unknown update state counts as an update in progress.
 *
 * @param spec the number of the specification of new tasks
 * @param previousSpec the number of the specification before the last update
 * @param updatedAt when Swarm began to replace tasks for the last update, or else when the service
 *     last changed
 */
record ServiceReader(
    ServiceId id,
    int spec,
    int previousSpec,
    HostPortReader hostPorts,
    Optional<Instant> updatedAt,
    Function<TaskSpecRevision, Service> factory) {
  static ServiceReader read(@Nullable Object tree, RevisionReader revisions) {
    ServiceId id = new ServiceId(Json.textAt(tree, "", "ID"));
    Object spec = Json.objectAt(tree, "Spec");
    Map<String, @Nullable Object> template = Json.objectAt(spec, "TaskTemplate");
    String name = Json.textAt(spec, "", "Name");
    Instant createdAt = NodeReader.readInstant(tree, "CreatedAt").orElse(Instant.EPOCH);
    long version = Json.longAt(tree, 0, "Version", "Index");
    Mode mode = readMode(Json.objectAt(spec, "Mode"));
    OptionalInt tasks = readTaskCount(spec, mode);
    int number = revisions.numberOf(template);
    int previousNumber = revisions.numberOf(Json.objectAt(tree, "PreviousSpec", "TaskTemplate"));
    OptionalInt previousTasks = readTaskCount(Json.objectAt(tree, "PreviousSpec"), mode);
    boolean isOnlyScaled = number == previousNumber && !tasks.equals(previousTasks);
    Optional<Instant> changedAt = NodeReader.readInstant(tree, "UpdatedAt");
    Map<String, String> labels = Json.texts(Json.objectAt(spec, "Labels"));
    Set<String> containerLabels = Json.objectAt(template, "ContainerSpec", "Labels").keySet();
    // A user who scales to the tasks of a surge changes nothing, or the number but not its label.
    boolean isUsersNumber =
        spec.equals(Json.at(tree, "PreviousSpec"))
            || (!tasks.equals(previousTasks)
                && Json.textAt(tree, "", "PreviousSpec", "Labels", Surge.LABEL)
                    .equals(labels.get(Surge.LABEL)));
    Optional<Surge> surge =
        tasks.isPresent() && !isUsersNumber ? Surge.of(labels, tasks.getAsInt()) : Optional.empty();
    String image = Json.textAt(template, "", "ContainerSpec", "Image");
    Optional<String> previousImage = readPreviousImage(tree, image, labels);
    Service.UpdateStatus update = readUpdateStatus(Json.textAt(tree, "", "UpdateStatus", "State"));
    Optional<Instant> updateStartedAt = NodeReader.readInstant(tree, "UpdateStatus", "StartedAt");
    SpecHistory specs = readSpecs(tree);
    RestartPolicy restarts = readRestartPolicy(Json.objectAt(template, "RestartPolicy"));
    List<String> healthCheck = Json.textsAt(template, "ContainerSpec", "Healthcheck", "Test");
    boolean startsFirst = Json.textAt(spec, "", "UpdateConfig", "Order").equals("start-first");
    List<Mount> mounts = MountReader.read(template);
    Set<String> previousLocalVolumes =
        MountReader.localVolumes(Json.at(tree, "PreviousSpec", "TaskTemplate"));
    Service.SlotUse slotUse = SlotUseReader.read(template.get("ContainerSpec"));
    Set<TaskTemplate.HostPort> publishedPorts =
        HostPortReader.readFixedPorts(Json.listAt(spec, "EndpointSpec", "Ports"));
    String templateHash = templateHash(tree);
    UpdateConfig updateConfig = readUpdateConfig(Json.objectAt(spec, "UpdateConfig"));
    boolean losesIdleConnections = IdleConnectionReader.losesIdleConnections(tree);
    Set<Service.Trait> traits = TraitReader.read(spec);
    List<String> environment = Json.textsAt(template, "ContainerSpec", "Env");
    Optional<String> misspeltRoleVariable = ServiceRole.misspeltVariable(environment);
    Optional<String> awsRole =
        environment.stream()
            .filter(it -> it.startsWith(ServiceRole.VARIABLE + "="))
            .map(it -> it.substring(it.indexOf('=') + 1))
            .reduce((_, last) -> last)
            // Only the engine knows the value of a template.
            .filter(it -> !it.isEmpty() && !it.contains("{{"));
    return new ServiceReader(
        id,
        number,
        previousNumber,
        HostPortReader.read(tree),
        updateStartedAt.or(() -> changedAt),
        current ->
            new Service(
                id,
                name,
                createdAt,
                isOnlyScaled ? Optional.empty() : changedAt,
                version,
                mode,
                surge.isPresent() ? OptionalInt.of(surge.get().replicas()) : tasks,
                surge,
                labels,
                containerLabels,
                image,
                previousImage,
                update,
                updateStartedAt,
                specs,
                startsFirst,
                restarts,
                Json.textAt(template, "", "RestartPolicy", "Condition").equals("on-failure"),
                Json.longAt(template, 0, "Resources", "Limits", "MemoryBytes") > 0,
                !healthCheck.isEmpty() && !healthCheck.getFirst().equals("NONE"),
                mounts,
                previousLocalVolumes,
                slotUse,
                publishedPorts,
                current,
                templateHash,
                updateConfig,
                losesIdleConnections,
                awsRole,
                misspeltRoleVariable,
                traits));
  }

  static String templateHash(@Nullable Object service) {
    return hash(Json.objectAt(service, "Spec", "TaskTemplate"));
  }

  private static String hash(Object tree) {
    return HexFormat.of().formatHex(Hash.sha256(Json.write(tree)), 0, 4);
  }

  private static SpecHistory readSpecs(@Nullable Object service) {
    return new SpecHistory(
        readSpec(Json.objectAt(service, "Spec")),
        Optional.ofNullable(Json.at(service, "PreviousSpec")).map(ServiceReader::readSpec),
        isRollback(service),
        NodeReader.readInstant(service, "UpdatedAt"));
  }

  private static SpecHistory.Spec readSpec(Object spec) {
    Map<String, @Nullable Object> settings = new TreeMap<>(Json.objectAt(spec, "TaskTemplate"));
    settings.keySet().removeAll(Set.of("ForceUpdate", "Placement"));
    settings.put("Ports", Json.listAt(spec, "EndpointSpec", "Ports"));
    return new SpecHistory.Spec(
        Json.textAt(settings, "", "ContainerSpec", "Image"), hash(settings));
  }

  Service build(RevisionReader revisions) {
    return factory.apply(revisions.revision(id, spec, hostPorts.current()));
  }

  boolean wasUpdatedAfter(Optional<Instant> time) {
    return time.isPresent() && updatedAt.filter(at -> !at.isBefore(time.get())).isPresent();
  }

  /**
   * Reads the image before the last release. Swarm keeps only one earlier specification, so after
   * later updates a label has to tell.
   */
  private static Optional<String> readPreviousImage(
      @Nullable Object tree, String image, Map<String, String> labels) {
    String previous =
        Json.textAt(tree, image, "PreviousSpec", "TaskTemplate", "ContainerSpec", "Image");
    String[] label = labels.getOrDefault(Service.PREVIOUS_IMAGE, "").split(" before ", 2);
    Optional<String> kept =
        label.length == 2 && label[1].equals(image) ? Optional.of(label[0]) : Optional.empty();
    boolean isRolledBack = isRollback(tree) || kept.equals(Optional.of(image));
    return previous.equals(image) || isRolledBack
        ? kept.filter(it -> !it.equals(image))
        : Optional.of(previous);
  }

  private static boolean isRollback(@Nullable Object service) {
    return Json.textAt(service, "", "UpdateStatus", "State").startsWith("rollback");
  }

  private static Mode readMode(Map<String, @Nullable Object> tree) {
    if (tree.get("Replicated") != null) {
      return Mode.REPLICATED;
    }
    if (tree.get("Global") != null) {
      return Mode.GLOBAL;
    }
    return tree.get("ReplicatedJob") != null ? Mode.REPLICATED_JOB : Mode.GLOBAL_JOB;
  }

  private static OptionalInt readTaskCount(Object spec, Mode mode) {
    return mode == Mode.REPLICATED
            && Json.at(spec, "Mode", "Replicated", "Replicas") instanceof Number number
        ? OptionalInt.of(Math.clamp(number.longValue(), 0, Integer.MAX_VALUE))
        : OptionalInt.empty();
  }

  private static Service.UpdateStatus readUpdateStatus(String state) {
    return switch (state) {
      case "", "completed", "rollback_completed" -> Service.UpdateStatus.COMPLETED;
      case "paused", "rollback_paused" -> Service.UpdateStatus.PAUSED;
      default -> Service.UpdateStatus.IN_PROGRESS;
    };
  }

  private static UpdateConfig readUpdateConfig(Object config) {
    float ratio = Json.at(config, "MaxFailureRatio") instanceof Number it ? it.floatValue() : 0;
    return new UpdateConfig(
        Math.clamp(Json.longAt(config, 1, "Parallelism"), 0, Integer.MAX_VALUE),
        Duration.ofNanos(Json.longAt(config, 0, "Delay")),
        Duration.ofNanos(Json.longAt(config, 0, "Monitor")),
        Json.textAt(config, "", "FailureAction").equals("continue") ? 1 : ratio);
  }

  private static RestartPolicy readRestartPolicy(Object policy) {
    if (Json.textAt(policy, "any", "Condition").equals("none")) {
      return RestartPolicy.NEVER;
    }
    if (Json.longAt(policy, 0, "MaxAttempts") <= 0) {
      return RestartPolicy.ALWAYS;
    }
    return Json.longAt(policy, 0, "Window") == 0
        ? RestartPolicy.LIMITED
        : RestartPolicy.LIMITED_IN_WINDOW;
  }
}
