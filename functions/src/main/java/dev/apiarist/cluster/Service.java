package dev.apiarist.cluster;

import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The parts of a service that Apiarist needs for its decisions. To change a service, use {@link
 * SwarmClient}, which edits the engine's own JSON.
 *
 * @param createdAt when it was created; the epoch when the engine does not report it
 * @param deployedAt when it was created or last updated; empty if that is unknown, or if the update
 *     only changed the number of tasks
 * @param replicas the desired replicas; empty for other modes or when the engine does not report
 *     them
 * @param containerLabels the keys of its containers' labels. A snapshot has none
 * @param image the image of its next task, as written; empty for a plugin
 * @param previousImage the image before the last release; empty when it is unknown, or has been
 *     rolled back
 * @param startsFirst whether an update starts a new task before it stops the old one
 * @param hasMemoryLimit whether its tasks may use only so much memory
 * @param hasHealthCheck whether it defines a health check itself; its image may have another
 * @param previousLocalVolumes the names of its volumes on nodes before the last update
 * @param publishedPorts the fixed ports that it publishes, in ingress or host mode
 * @param currentRevision the revision of its next task
 * @param templateHash differs between task templates. Unlike a revision, it is the same in each
 *     read
 * @param losesIdleConnections whether it is a database whose virtual address drops idle
 *     connections. A snapshot lacks the settings that prevent this
 * @param awsRole the path at which its containers ask for an AWS role. A snapshot has none
 * @param misspeltRoleVariable a variable that seems meant to choose that role. A snapshot has none
 * @param traits a snapshot lacks the settings behind most of them
 */
public record Service(
    ServiceId id,
    String name,
    Instant createdAt,
    Optional<Instant> deployedAt,
    long version,
    Mode mode,
    OptionalInt replicas,
    Optional<Surge> surge,
    Map<String, String> labels,
    Set<String> containerLabels,
    String image,
    Optional<String> previousImage,
    UpdateStatus updateStatus,
    Optional<Instant> updateStartedAt,
    SpecHistory specs,
    boolean startsFirst,
    RestartPolicy restartPolicy,
    boolean restartsOnlyOnFailure,
    boolean hasMemoryLimit,
    boolean hasHealthCheck,
    List<Mount> mounts,
    Set<String> previousLocalVolumes,
    SlotUse slotUse,
    Set<TaskTemplate.HostPort> publishedPorts,
    TaskSpecRevision currentRevision,
    String templateHash,
    UpdateConfig updateConfig,
    boolean losesIdleConnections,
    Optional<String> awsRole,
    Optional<String> misspeltRoleVariable,
    Set<Trait> traits) {
  public Service {
    labels = Map.copyOf(labels);
    containerLabels = Set.copyOf(containerLabels);
    previousLocalVolumes = Set.copyOf(previousLocalVolumes);
    mounts = List.copyOf(mounts);
    publishedPorts = Set.copyOf(publishedPorts);
    traits = Set.copyOf(traits);
    if (!currentRevision.service().equals(id)) {
      throw new IllegalArgumentException("the revision belongs to another service");
    }
  }

  /** The label that keeps the previous image. A value looks like {@code web:1 before web:2}. */
  public static final String PREVIOUS_IMAGE = LabelKeys.PREFIX + "previousImage";

  /** Returns the value of {@link #PREVIOUS_IMAGE} for a write that keeps the image. */
  public Optional<String> previousImageLabel() {
    return previousImage.map(it -> it + " before " + image);
  }

  /** Returns the value of {@link #PREVIOUS_IMAGE} for a rollback: there is nothing to return to. */
  public String noPreviousImageLabel() {
    return image + " before " + image;
  }

  public Service with(TaskSpecRevision next) {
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
        updateStatus,
        updateStartedAt,
        specs,
        startsFirst,
        restartPolicy,
        restartsOnlyOnFailure,
        hasMemoryLimit,
        hasHealthCheck,
        mounts,
        previousLocalVolumes,
        slotUse,
        publishedPorts,
        next,
        templateHash,
        updateConfig,
        losesIdleConnections,
        awsRole,
        misspeltRoleVariable,
        traits);
  }

  public List<String> constraints() {
    return currentRevision.template().requirements().constraints();
  }

  /** Returns the ports that it publishes in host mode: only nodes that run its tasks answer. */
  public Set<TaskTemplate.HostPort> hostPorts() {
    return currentRevision.template().hostPorts();
  }

  /** Swarm applies preferences when it starts tasks, but not when it removes tasks. */
  public boolean hasPlacementPreferences() {
    return !currentRevision.template().preferences().isEmpty();
  }

  /** Returns the mounts of any kind to which its tasks can write, without caches. */
  public List<Mount> dataMounts() {
    return mounts.stream()
        .filter(it -> !it.isReadOnly() && !Disposable.covers(this, it.target()))
        .toList();
  }

  /** Whether it mounts this volume or folder, and declares the files {@link Disposable}. */
  public boolean usesAsCache(String source) {
    return mounts.stream()
        .anyMatch(it -> it.source().equals(source) && Disposable.covers(this, it.target()));
  }

  /** Returns the mounts through which its tasks write to their nodes, without caches. */
  public List<Mount> localData() {
    return dataMounts().stream().filter(Mount::writesToNode).toList();
  }

  /** Whether it has {@link #localData}. */
  public boolean keepsFiles() {
    return !mounts.isEmpty() && !localData().isEmpty();
  }

  /** Returns the paths in its containers whose files each new task loses, without caches. */
  public List<String> anonymousData() {
    return dataMounts().stream()
        .filter(it -> it.kind() == Mount.Kind.ANONYMOUS_VOLUME)
        .map(Mount::target)
        .toList();
  }

  /** Whether a part of its {@link #localData} is in a named volume. */
  public boolean hasLocalVolumes() {
    return localData().stream().anyMatch(it -> it.kind() == Mount.Kind.LOCAL_VOLUME);
  }

  /** Returns the paths on their nodes at which its tasks keep {@link #localData}. */
  public List<String> writableBinds() {
    return localData().stream()
        .filter(it -> it.kind() == Mount.Kind.FOLDER)
        .map(Mount::source)
        .distinct()
        .toList();
  }

  /**
   * Whether a task is known to have started with the registry login that the service has now,
   * because no write came after the one that created the task. Otherwise a change of constraints
   * may restart the task (moby/swarmkit {@code manager/orchestrator/task.go}). Engines do not show
   * the login, and an update that replaces no task resets the time of the last update.
   */
  public boolean hasPresentLogin(Task task) {
    boolean isAsCreated = specs.previous().isEmpty() && !specs.isRollback();
    Optional<Instant> lastWrite = updateStartedAt.or(specs::writtenAt);
    return isAsCreated || lastWrite.filter(it -> !it.isAfter(task.created())).isPresent();
  }

  public Duration stopGracePeriod() {
    return currentRevision.stopGracePeriod();
  }

  /** Whether its tasks may be meant to end by themselves. */
  public boolean mayFinish() {
    return !Workload.isDeclaredAs(Workload.Kind.SERVER, this);
  }

  /** Whether it can run on a schedule: it ends by itself, and then waits in its restart delay. */
  public boolean mayRepeat() {
    return currentRevision.repeats() && Workload.isDeclaredAs(Workload.Kind.REPEATING_JOB, this);
  }

  /**
   * Whether it runs on a schedule, and all is well: its last run completed, and the next has room.
   *
   * @param history also its tasks that have ended
   */
  public boolean isRepeatingJob(List<Task> history) {
    return mayRepeat()
        && history.stream().noneMatch(task -> task.isActive() && task.hasNoSuitableNode())
        && history.stream()
            .filter(task -> task.hasFailed() || task.state() == Task.State.COMPLETE)
            .max(Comparator.comparing(task -> task.statusUpdatedAt().orElse(Instant.EPOCH)))
            .filter(task -> task.state() == Task.State.COMPLETE)
            .isPresent();
  }

  /**
   * Whether its update is paused, and so none of its tasks can be spared: it lacks replicas, or
   * would need a surge. A surge would resume the update.
   */
  public boolean needsAllTasks(long running) {
    return updateStatus == UpdateStatus.PAUSED
        && (running < replicas.orElse(0) || allowsAdditionalTasks());
  }

  /** Whether Swarm may give up restarting a task after some attempts. */
  public boolean limitsRestarts() {
    return restartPolicy == RestartPolicy.LIMITED
        || restartPolicy == RestartPolicy.LIMITED_IN_WINDOW;
  }

  public boolean restartsTasks() {
    return restartPolicy != RestartPolicy.NEVER;
  }

  public boolean restartsCompletedTasks() {
    return restartsTasks() && !restartsOnlyOnFailure && !isJob();
  }

  /**
   * Returns whether additional tasks may run for a moment, so that others can stop. A single
   * replica must opt in: with a label, or with start-first and no volume. Other services can opt
   * out.
   */
  public boolean allowsAdditionalTasks() {
    boolean overlapsAnyway = startsFirst && dataMounts().isEmpty();
    return mode == Mode.REPLICATED
        && surgeRefusal().isEmpty()
        && isOn("evacuate", replicas.orElse(0) > 1 || overlapsAnyway);
  }

  /**
   * Returns why a {@link Surge} would harm the service. The additional tasks get new slots, and
   * Swarm may keep these in place of the old ones (moby/swarmkit {@code
   * manager/orchestrator/replicated/services.go}).
   */
  public Optional<String> surgeRefusal() {
    if (isOneOff()) {
      return Optional.of("another task would repeat its command");
    }
    if (slotUse == SlotUse.DATA) {
      return Optional.of("a task in another slot would not have its data");
    }
    if (!currentRevision.template().blockMounts().isEmpty()) {
      return Optional.of("a block volume can have only one task");
    }
    boolean isPinned = replicas.orElse(0) <= 1 && labels.containsKey(LabelKeys.DATA_PIN_LIMIT);
    if (isOn("evacuate", false) && !isPinned) {
      return Optional.empty();
    }
    if (keepsFiles()) {
      return Optional.of("additional tasks could share or replace its local volumes");
    }
    return slotUse == SlotUse.NAME
        ? Optional.of("its tasks are named by their slots")
        : Optional.empty();
  }

  public boolean isJob() {
    return mode == Mode.REPLICATED_JOB || mode == Mode.GLOBAL_JOB;
  }

  /**
   * Whether it has the label {@code cron}, and the form of a scheduled job. It then has one replica
   * during a run, and none between runs.
   */
  public boolean isScheduled() {
    return !restartsTasks()
        && replicas.orElse(2) <= 1
        && !label("cron").orElse("").isBlank()
        && label("scaleMin").or(() -> label("scaleMax")).isEmpty();
  }

  public boolean hasScheduledRun() {
    return isScheduled() && replicas.orElse(0) > 0;
  }

  /** Whether {@code ./apiarist run} has created it. Any update could repeat its command. */
  public boolean isOneOff() {
    return runUntil().isPresent();
  }

  /** Returns the time limit of a one-off command. The label alone must not remove a service. */
  public Optional<Instant> runUntil() {
    if (restartsTasks()
        || mode != Mode.REPLICATED
        || isScheduled()
        || labels.containsKey(StackDeployment.NAMESPACE)) {
      return Optional.empty();
    }
    return Times.read(labels.get(LabelKeys.RUN_UNTIL));
  }

  /** Whether it is a job, a scheduled job or a one-off command. Their tasks cannot move. */
  public boolean runsToCompletion() {
    return isJob() || isScheduled() || isOneOff();
  }

  public boolean isGlobal() {
    return mode == Mode.GLOBAL || mode == Mode.GLOBAL_JOB;
  }

  public boolean isUpdating() {
    return updateStatus != UpdateStatus.COMPLETED;
  }

  /** Returns the value of the label {@code apiarist.<key>}, or else of {@code com.df.<key>}. */
  public Optional<String> label(String key) {
    return Optional.ofNullable(labels.get(LabelKeys.PREFIX + key))
        .or(() -> Optional.ofNullable(labels.get("com.df." + key)));
  }

  public String labelKey(String key) {
    return (labels.containsKey("com.df." + key) && !labels.containsKey(LabelKeys.PREFIX + key)
            ? "com.df."
            : LabelKeys.PREFIX)
        + key;
  }

  public boolean isOn(String key, boolean byDefault) {
    return label(key).flatMap(Quantities::readSwitch).orElse(byDefault);
  }

  /** Returns whether it has the surge label. The label may be outdated: see {@link Surge#of}. */
  public boolean hasSurge() {
    return labels.containsKey(Surge.LABEL);
  }

  public boolean isImageInEcr() {
    return isInEcr(image);
  }

  public static boolean isInEcr(String image) {
    return image.contains(".dkr.ecr.");
  }

  /** Returns how many tasks Swarm should run: the replicas and the extra tasks of a surge. */
  public OptionalInt tasks() {
    return surge.isPresent() ? OptionalInt.of(surge.get().tasks()) : replicas;
  }

  /**
   * What Swarm keeps about the last write of a service.
   *
   * @param previous empty for a new service, and after Swarm's automatic rollback (moby/swarmkit
   *     {@code manager/orchestrator/update/updater.go}: {@code rollbackUpdate})
   * @param isRollback whether Swarm's update status is that of a rollback. The next write resets it
   * @param writtenAt when the service last changed. Swarm's own change of the update status counts
   */
  public record SpecHistory(
      Spec current, Optional<Spec> previous, boolean isRollback, Optional<Instant> writtenAt) {
    /**
     * What a service runs.
     *
     * @param hash covers the tasks and ports, but nothing that the controller writes: replicas, the
     *     service's labels, constraints and forced updates
     */
    public record Spec(String image, String hash) {}
  }

  /** What the placeholder {@code .Task.Slot} in the settings of its containers stands for. */
  public enum SlotUse {
    NONE,
    /** A name or a number. The label {@link LabelKeys#EVACUATE} says that any other would do. */
    NAME,
    /** Files: the slot is in a mount, or a task could use it to select its files in a mount. */
    DATA
  }

  /** Facts about its settings that few decisions need. */
  public enum Trait {
    DATABASE,
    DROPS_NET_RAW,
    HEALTH_CHECK_OFF,
    /**
     * Its networks are in {@code Spec.Networks}, so its revisions lack them. That field is
     * deprecated (moby/moby {@code api/docs/v1.44.yaml}: {@code ServiceSpec}).
     */
    OLD_NETWORKS_FIELD,
    PASSWORD_IN_VARIABLE,
    ROLLBACK_STARTS_FIRST,
    /** It writes to a volume of any driver that is not known to be shared. */
    OWN_VOLUME
  }

  public enum RestartPolicy {
    ALWAYS,
    /** A limited number of times. Restarts after a drain count towards the limit. */
    LIMITED,
    /**
     * The limit counts only recent restarts. But a slot that has reached it stays empty, also after
     * the window (moby/swarmkit {@code manager/orchestrator/restart/restart.go}).
     */
    LIMITED_IN_WINDOW,
    NEVER
  }

  public enum UpdateStatus {
    /** Completed, or there never was an update. */
    COMPLETED,
    /** In progress. A task that ends in the meantime counts as a failure of the update. */
    IN_PROGRESS,
    /** Paused after a failure. Only another update continues it. */
    PAUSED;

    /** Returns why Apiarist must not update the service now; empty when it may. */
    public Optional<String> unfinishedReason() {
      return switch (this) {
        case COMPLETED -> Optional.empty();
        case IN_PROGRESS -> Optional.of("an update or rollback of it is in progress");
        case PAUSED -> Optional.of("an update or rollback of it is paused half-way");
      };
    }
  }

  public enum Mode {
    REPLICATED,
    GLOBAL,
    REPLICATED_JOB,
    GLOBAL_JOB
  }
}
