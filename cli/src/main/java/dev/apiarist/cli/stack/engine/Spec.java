package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.HostPort;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.docker.DataPinFields;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The specification of a service. It is immutable, and keeps every field of the engine's JSON. */
public final class Spec {
  /** See {@link #runsPlaceholder}. */
  public static final String PLACEHOLDER_SECONDS = "86400";

  /** The label by which a write differs that only resumes an update. */
  static final String RESUMED = "apiarist.resumed";

  private static final String TEMPLATE = "TaskTemplate";

  private final Map<String, @Nullable Object> json;
  private @Nullable Service service;

  /** The caller must not change the JSON afterwards. */
  public Spec(Map<String, @Nullable Object> json) {
    this.json = json;
  }

  /** Returns the JSON, to send or to save it. */
  public Map<String, @Nullable Object> json() {
    return Collections.unmodifiableMap(json);
  }

  /** Returns the service that it describes. */
  public Service service() {
    if (service == null) {
      service = SwarmReader.readService(Map.of("ID", "planned", "Spec", json));
    }
    return service;
  }

  public String name() {
    return Json.textAt(json, "", "Name");
  }

  public Image image() {
    return new Image(Json.textAt(json, "", TEMPLATE, "ContainerSpec", "Image"));
  }

  /** Returns the image as its stack file names it, before Docker has looked up a digest. */
  public Optional<Image> imageInFile() {
    return Optional.ofNullable(service().labels().get("com.docker.stack.image")).map(Image::new);
  }

  /** Returns the counter whose change makes Swarm replace all tasks. */
  public long forcedUpdates() {
    return Json.longAt(json, 0, TEMPLATE, "ForceUpdate");
  }

  /** Returns how many tasks of a replicated job must complete. */
  public long completions() {
    return Json.longAt(json, 1, "Mode", "ReplicatedJob", "TotalCompletions");
  }

  /** Returns the bytes of its {@code Limits} or {@code Reservations}; 0 if it has none. */
  public long memory(String kind) {
    return Json.longAt(json, 0, TEMPLATE, "Resources", kind, "MemoryBytes");
  }

  /** Returns how long a new task may fail its health check, as far as the service says that. */
  public Duration startPeriod() {
    return Duration.ofNanos(
        Json.longAt(json, 0, TEMPLATE, "ContainerSpec", "Healthcheck", "StartPeriod"));
  }

  public boolean hasUpdateConfig() {
    return json.get("UpdateConfig") != null;
  }

  public List<DeclaredMount> mounts() {
    return Json.listAt(json, TEMPLATE, "ContainerSpec", "Mounts").stream()
        .map(DeclaredMount::read)
        .toList();
  }

  public Optional<DeclaredMount> mountAt(String target) {
    return mounts().stream().filter(it -> it.isAt(target)).findFirst();
  }

  public List<String> mountTargets() {
    return mounts().stream().map(DeclaredMount::target).toList();
  }

  public boolean hasVirtualAddress() {
    return !Json.textAt(json, "vip", "EndpointSpec", "Mode").equals("dnsrr");
  }

  /** Returns the fixed ports that it publishes on the routing mesh. */
  public Set<HostPort> ingressPorts() {
    Set<HostPort> ports = new HashSet<>(service().publishedPorts());
    ports.removeAll(service().hostPorts());
    return ports;
  }

  public List<BlockVolumes.Mount> blockMounts() {
    return service().currentRevision().template().blockMounts();
  }

  /** Returns the named volumes and the paths on their nodes that its tasks may write to. */
  public List<String> storage() {
    Stream<String> volumes =
        Json.listAt(json, TEMPLATE, "ContainerSpec", "Mounts").stream()
            .filter(it -> Json.textAt(it, "", "Type").matches("volume|cluster"))
            .filter(it -> !Boolean.TRUE.equals(Json.at(it, "ReadOnly")))
            .map(it -> Json.textAt(it, "", "Source"))
            .filter(it -> !it.isEmpty());
    return Stream.concat(volumes, service().writableBinds().stream()).toList();
  }

  /** Returns the names of its configs and secrets, by their IDs. */
  public Map<String, String> configsAndSecrets() {
    Map<String, String> names = new TreeMap<>();
    for (String kind : List.of("Config", "Secret")) {
      for (Object it : Json.listAt(json, TEMPLATE, "ContainerSpec", kind + "s")) {
        names.put(Json.textAt(it, "", kind + "ID"), Json.textAt(it, "", kind + "Name"));
      }
    }
    return names;
  }

  /**
   * Whether it gets a port or a volume of another service.
   *
   * @param present its specification until now; empty if it is new
   */
  public boolean takesOver(Spec other, Optional<Spec> present) {
    Set<String> taken = claims();
    present.ifPresent(it -> taken.removeAll(it.claims()));
    return !Collections.disjoint(taken, other.claims());
  }

  private Set<String> claims() {
    Set<String> claims = new HashSet<>(storage());
    service().publishedPorts().forEach(it -> claims.add(it.toString()));
    return claims;
  }

  public Changes changesTo(Spec other) {
    return Changes.between(json, other.json);
  }

  public String describeChangesTo(Spec other) {
    return changesTo(other).describe(image(), other.image());
  }

  /** Compares its template with that of a task. */
  Changes changesToTask(Map<String, @Nullable Object> template) {
    return Changes.between(
        Map.of(TEMPLATE, Json.objectAt(json, TEMPLATE)), Map.of(TEMPLATE, template));
  }

  /** Has no effect in a mode without replicas. */
  public Spec withReplicas(int replicas) {
    return edit(it -> Json.objectAt(it, "Mode", "Replicated").put("Replicas", replicas));
  }

  /** Returns it as it was before its {@link Sleep}. Without replicas, it would be switched off. */
  public Spec awake() {
    if (!Sleep.isMarked(service())) {
      return this;
    }
    return Sleep.of(service())
        .map(it -> withReplicas(it.replicas()))
        .orElse(this)
        .edit(it -> Json.objectAt(it, "Labels").remove(Sleep.LABEL));
  }

  public Spec withImage(Image image) {
    return edit(it -> Json.objectAt(it, TEMPLATE, "ContainerSpec").put("Image", image.reference()));
  }

  /**
   * Returns it without the versions of those secrets that the other has under their plain names.
   */
  public Spec withPlainSecretsOf(Spec other) {
    return edit(it -> secrets(it).forEach(other::restorePlainName));
  }

  private void restorePlainName(Map<String, @Nullable Object> secret) {
    for (Map<String, @Nullable Object> own : secrets(json)) {
      if (Stored.isVersionOf(
          Json.textAt(own, "", "SecretName"), Json.textAt(secret, "", "SecretName"))) {
        secret.put("SecretName", own.get("SecretName"));
        secret.put("SecretID", own.get("SecretID"));
      }
    }
  }

  private static List<Map<String, @Nullable Object>> secrets(Map<String, @Nullable Object> spec) {
    List<Map<String, @Nullable Object>> secrets = new ArrayList<>();
    Json.listAt(spec, TEMPLATE, "ContainerSpec", "Secrets")
        .forEach(it -> secrets.add(Json.objectAt(it)));
    return secrets;
  }

  /** Whether it runs what {@code exec} advises in place of a program that crashes. */
  public boolean runsPlaceholder() {
    return Json.textsAt(json, TEMPLATE, "ContainerSpec", "Command").equals(List.of("sleep"))
        && Json.textsAt(json, TEMPLATE, "ContainerSpec", "Args")
            .equals(List.of(PLACEHOLDER_SECONDS));
  }

  public boolean isHealthCheckOff() {
    return service().traits().contains(Service.Trait.HEALTH_CHECK_OFF);
  }

  /**
   * Whether it declares a job that would get the health check of its image. A long restart delay
   * alone declares none, because a server can have one too.
   */
  public boolean isJobWithHealthCheckOfImage() {
    boolean isJob =
        switch (Workload.declaredKind(service()).orElse(Kind.SERVER_OR_JOB)) {
          case JOB, SCHEDULED_JOB -> true;
          case REPEATING_JOB -> !Workload.isKindUncertain(service());
          case SERVER, WORKER, SERVER_OR_JOB -> false;
        };
    return isJob && !service().hasHealthCheck() && !isHealthCheckOff();
  }

  /** Also switches that of the image off. */
  public Spec withoutHealthCheck() {
    return edit(
        it ->
            Json.objectAt(it, TEMPLATE, "ContainerSpec")
                .put("Healthcheck", Map.of("Test", List.of("NONE"))));
  }

  public Spec withForcedUpdates(long count) {
    return edit(it -> Json.objectAt(it, TEMPLATE).put("ForceUpdate", count));
  }

  public Spec withConstraints(List<String> constraints) {
    return edit(
        it -> {
          Map<String, @Nullable Object> placement = Json.objectAt(it, TEMPLATE, "Placement");
          placement.put("Constraints", constraints);
          Json.objectAt(it, TEMPLATE).put("Placement", placement);
        });
  }

  /**
   * Returns how many tasks an update replaces at a time; 0 for all
   * (https://docs.docker.com/reference/cli/docker/service/update/#options).
   */
  public long parallelism() {
    return Json.longAt(json, 1, "UpdateConfig", "Parallelism");
  }

  public Spec with(DataPin pin) {
    return edit(it -> new DataPinFields(it, service()).write(pin));
  }

  Spec withoutPinLimit() {
    return edit(it -> new DataPinFields(it, service()).removeLimit());
  }

  public Spec withoutPin() {
    if (!Json.objectAt(json, "Labels").containsKey(DataPin.LABEL)) {
      return this;
    }
    return edit(it -> new DataPinFields(it, service()).remove());
  }

  /**
   * Marks it as new, and notes the image that Swarm forgets with this write. Swarm ignores an equal
   * specification while the updater of a paused update still waits for its delay (moby/swarmkit
   * {@code orchestrator/update}: {@code Supervisor.Update}).
   */
  public Spec resuming(LiveService paused) {
    String version = Long.toString(paused.service().version());
    return edit(
        json -> {
          Map<String, @Nullable Object> labels = Json.objectAt(json, "Labels");
          labels.put(RESUMED, version);
          paused
              .service()
              .previousImageLabel()
              .ifPresent(it -> labels.put(Service.PREVIOUS_IMAGE, it));
        });
  }

  /** Notes that a rollback writes it, so that nothing recommends the image that it replaces. */
  public Spec asRestored() {
    String value = service().noPreviousImageLabel();
    return edit(it -> Json.objectAt(it, "Labels").put(Service.PREVIOUS_IMAGE, value));
  }

  /** Returns a changed copy. */
  public Spec edit(Consumer<Map<String, @Nullable Object>> change) {
    Map<String, @Nullable Object> copy = Json.parseObject(Json.write(json));
    change.accept(copy);
    return new Spec(copy);
  }
}
