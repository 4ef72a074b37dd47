package dev.apiarist.fake;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.SpecHistory;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.UpdateConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Builds a service from scratch or from another one. */
public final class ServiceDraft {
  private final ServiceId id;
  private final String name;
  private Instant createdAt = Instant.EPOCH;
  private Optional<String> awsRole = Optional.empty();
  private Optional<Instant> deployedAt = Optional.empty();
  private long version = 1;
  private Service.Mode mode = Service.Mode.REPLICATED;
  private OptionalInt replicas = OptionalInt.empty();
  private Optional<Surge> surge = Optional.empty();
  private Map<String, String> labels = Map.of();
  private Set<String> containerLabels = Set.of();
  private String image = "";
  private Optional<String> previousImage = Optional.empty();
  private Service.UpdateStatus update = Service.UpdateStatus.COMPLETED;
  private Optional<Instant> updateStartedAt = Optional.empty();
  private Service.RestartPolicy restarts = Service.RestartPolicy.ALWAYS;
  private boolean startsFirst;
  private Duration stopGracePeriod = TaskSpecRevision.STOP_GRACE_PERIOD;
  private Duration repeatDelay = Duration.ZERO;
  private Set<String> networks = Set.of();
  private Set<String> previousLocalVolumes = Set.of();
  private boolean memoryLimit;
  private boolean healthCheck;
  private Optional<Instant> writtenAt = Optional.empty();
  private List<Mount> mounts = List.of();
  private Optional<SpecHistory.Spec> previousSpec = Optional.empty();
  private Service.SlotUse slotUse = Service.SlotUse.NONE;
  private Set<TaskTemplate.HostPort> published = Set.of();
  private TaskTemplate template = TaskTemplate.PLAIN;

  /** Tells revisions apart that have the same template. */
  private long releases;

  private UpdateConfig updateConfig = new UpdateConfig(1, Duration.ZERO, Duration.ZERO, 0);

  /** Starts with a replicated service without a number of replicas. */
  public ServiceDraft(ServiceId id, String name) {
    this.id = id;
    this.name = name;
  }

  /** Starts with the next version of a service. */
  public ServiceDraft(Service old) {
    this(old.id(), old.name());
    createdAt = old.createdAt();
    deployedAt = old.deployedAt();
    awsRole = old.awsRole();
    version = old.version() + 1;
    mode = old.mode();
    replicas = old.replicas();
    surge = old.surge();
    labels = old.labels();
    containerLabels = old.containerLabels();
    image = old.image();
    previousImage = old.previousImage();
    update = old.updateStatus();
    updateStartedAt = old.updateStartedAt();
    restarts = old.restartPolicy();
    startsFirst = old.startsFirst();
    stopGracePeriod = old.stopGracePeriod();
    repeatDelay = old.currentRevision().repeatDelay();
    networks = old.currentRevision().networks();
    updateConfig = old.updateConfig();
    previousLocalVolumes = old.previousLocalVolumes();
    memoryLimit = old.hasMemoryLimit();
    healthCheck = old.hasHealthCheck();
    mounts = old.mounts();
    previousSpec = old.specs().previous();
    writtenAt = old.specs().writtenAt();
    slotUse = old.slotUse();
    published = old.publishedPorts();
    template = old.currentRevision().template();
    releases = old.currentRevision().number() - template.hashCode();
  }

  public ServiceDraft createdAt(Instant value) {
    createdAt = value;
    return this;
  }

  public ServiceDraft deployedAt(Instant value) {
    deployedAt = Optional.of(value);
    return this;
  }

  public ServiceDraft version(long value) {
    version = value;
    return this;
  }

  public ServiceDraft mode(Service.Mode value) {
    mode = value;
    return this;
  }

  public ServiceDraft replicas(OptionalInt value) {
    replicas = value;
    return this;
  }

  public ServiceDraft replicas(int value) {
    return replicas(OptionalInt.of(value));
  }

  public ServiceDraft surge(Optional<Surge> value) {
    surge = value;
    return this;
  }

  public ServiceDraft labels(Map<String, String> value) {
    labels = value;
    return this;
  }

  public ServiceDraft awsRole(String path) {
    awsRole = Optional.of(path);
    return this;
  }

  public ServiceDraft image(String value) {
    previousImage = Optional.of(image).filter(old -> !old.isEmpty());
    image = value;
    return this;
  }

  /** Forgets the status of the last update, as each write through the API does. */
  ServiceDraft writtenAt(Instant value) {
    writtenAt = Optional.of(value);
    updateStartedAt = Optional.empty();
    return update(Service.UpdateStatus.COMPLETED);
  }

  public ServiceDraft updateStartedAt(Instant value) {
    updateStartedAt = Optional.of(value);
    return this;
  }

  public ServiceDraft update(Service.UpdateStatus value) {
    update = value;
    return this;
  }

  public ServiceDraft restarts(Service.RestartPolicy value) {
    restarts = value;
    return this;
  }

  public ServiceDraft startsFirst() {
    startsFirst = true;
    return this;
  }

  public ServiceDraft stopGracePeriod(Duration value) {
    stopGracePeriod = value;
    return this;
  }

  /** Sets the restart delay after an exit with status 0, as Apiarist reads it. */
  public ServiceDraft repeatDelay(Duration value) {
    repeatDelay = value;
    return this;
  }

  public ServiceDraft networks(String... ids) {
    networks = Set.of(ids);
    return this;
  }

  public ServiceDraft previousLocalVolumes(String... names) {
    previousLocalVolumes = Set.of(names);
    return this;
  }

  public ServiceDraft updateConfig(UpdateConfig value) {
    updateConfig = value;
    return this;
  }

  public ServiceDraft memoryLimit() {
    memoryLimit = true;
    return this;
  }

  public ServiceDraft healthCheck() {
    healthCheck = true;
    return this;
  }

  /** Adds a local named volume. */
  public ServiceDraft localVolumes() {
    return mount(new Mount(Mount.Kind.LOCAL_VOLUME, name + "_data", "/data", false));
  }

  public ServiceDraft writableBind(String path) {
    return mount(new Mount(Mount.Kind.FOLDER, path, "/files", false));
  }

  /** Adds a mount, in place of any other at its target. */
  public ServiceDraft mount(Mount mount) {
    Stream<Mount> others = mounts.stream().filter(it -> !it.target().equals(mount.target()));
    return mounts(Stream.concat(others, Stream.of(mount)).toList());
  }

  public ServiceDraft mounts(List<Mount> value) {
    mounts = value;
    return this;
  }

  public ServiceDraft slotNamed() {
    return slotUse(Service.SlotUse.NAME);
  }

  public ServiceDraft slotUse(Service.SlotUse value) {
    slotUse = value;
    return this;
  }

  /** Publishes a port in ingress mode. */
  public ServiceDraft ingressPort(TaskTemplate.HostPort port) {
    published = Set.of(port);
    return this;
  }

  /** Publishes a port in host mode. */
  public ServiceDraft hostPort(TaskTemplate.HostPort port) {
    return ingressPort(port)
        .template(
            new TaskTemplate(
                template.reservation(),
                template.requirements(),
                Set.of(port),
                template.maxReplicas(),
                template.preferences(),
                template.clusterMounts(),
                template.blockMounts(),
                template.limit()));
  }

  public ServiceDraft maxReplicas(long limit) {
    return template(withMaxReplicas(template, limit));
  }

  private static TaskTemplate withMaxReplicas(TaskTemplate template, long limit) {
    return new TaskTemplate(
        template.reservation(),
        template.requirements(),
        template.hostPorts(),
        limit,
        template.preferences(),
        template.clusterMounts(),
        template.blockMounts(),
        template.limit());
  }

  public ServiceDraft template(TaskTemplate value) {
    template = value;
    return this;
  }

  /** Changes its tasks in a way that the scheduler does not see, as a new image does. */
  public ServiceDraft newRevision() {
    releases++;
    return this;
  }

  /** Tasks with the same number and template are up to date. */
  ServiceDraft revision(long number) {
    releases = number;
    return this;
  }

  public ServiceDraft constraints(List<String> value) {
    return template(
        template.withRequirements(
            TaskTemplate.NodeRequirements.constraints(value.toArray(String[]::new))));
  }

  /**
   * Returns the service as Apiarist reads it after it has replaced another. The surge follows from
   * the label, unless the number is the user's: see {@code ServiceReader}.
   */
  Service writtenOver(Service old) {
    previousSpec = Optional.of(old.specs().current());
    boolean isScaled = surge.isEmpty() || replicas.orElse(0) != surge.get().replicas();
    OptionalInt tasks = isScaled ? replicas : OptionalInt.of(surge.orElseThrow().tasks());
    Service plain = replicas(tasks).surge(Optional.empty()).service();
    boolean keepsLabel = Objects.equals(labels.get(Surge.LABEL), old.labels().get(Surge.LABEL));
    Optional<Surge> read =
        tasks.isEmpty()
                || (keepsLabel && !tasks.equals(old.tasks()))
                || specification(plain).equals(specification(old))
            ? Optional.empty()
            : Surge.of(labels, tasks.getAsInt());
    return read.map(it -> replicas(it.replicas()).surge(read).service()).orElse(plain);
  }

  private static Service specification(Service service) {
    ServiceDraft draft = new ServiceDraft(service);
    draft.previousSpec = Optional.empty();
    draft.writtenAt = Optional.empty();
    return draft
        .version(0)
        .image(service.image())
        .deployedAt(Instant.EPOCH)
        .update(Service.UpdateStatus.COMPLETED)
        .updateStartedAt(Instant.EPOCH)
        .replicas(service.tasks())
        .surge(Optional.empty())
        .service();
  }

  /** Whether two revisions differ in nothing but the nodes that they allow. */
  static boolean differOnlyInPlacement(TaskSpecRevision one, TaskSpecRevision other) {
    TaskTemplate template = one.template();
    return one.number() - template.hashCode() == other.number() - other.template().hashCode()
        && !template.equals(other.template())
        && withMaxReplicas(template, other.template().maxReplicas())
            .withRequirements(other.template().requirements())
            .equals(other.template());
  }

  public Service service() {
    return new Service(
        id,
        name,
        createdAt,
        deployedAt,
        version,
        mode,
        replicas,
        surge,
        labels,
        containerLabels,
        image,
        previousImage,
        update,
        updateStartedAt,
        new SpecHistory(new SpecHistory.Spec(image, image), previousSpec, false, writtenAt),
        startsFirst,
        restarts,
        /* restartsOnlyOnFailure= */ false,
        memoryLimit,
        healthCheck,
        mounts,
        previousLocalVolumes,
        slotUse,
        published,
        new TaskSpecRevision(
            id,
            template.hashCode() + releases,
            template,
            stopGracePeriod,
            repeatDelay,
            networks,
            ""),
        Long.toHexString(template.hashCode() + releases),
        updateConfig,
        false,
        awsRole,
        Optional.empty(),
        Set.of());
  }
}
