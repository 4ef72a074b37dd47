package dev.apiarist.controller.volume;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.BlockVolumes.Mount;
import dev.apiarist.cluster.BlockVolumes.Options;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.controller.volume.VolumeNote.Handling;
import dev.apiarist.controller.volume.VolumeStep.Action;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Attaches block volumes to the nodes whose tasks mount them. A node learns from the volume's note
 * that it has the volume. EC2 attaches a volume to one instance only, so two nodes never write to
 * it at once.
 */
public record VolumeReconciler(
    ParameterStore parameters,
    JournalWriter.Factory journals,
    InstantSource clock,
    BlockVolumes ec2) {

  /** How long EC2 may take until it shows a new volume or size. */
  private static final Duration SETTLING_TIME = Duration.ofMinutes(1);

  /** How long EC2's list may not show that a volume is being attached or detached. */
  private static final Duration STALE_TIME = Duration.ofSeconds(10);

  private static final Duration REPEAT_FORCE_AFTER = Duration.ofSeconds(30);

  /** How long a refused change waits for its next attempt. */
  private static final Duration BETWEEN_CHANGES = Duration.ofHours(6);

  /** From {@code /dev/xvdba} to {@code /dev/xvdcz}. */
  private static final int DEVICES = 2 * 26;

  /** How long a volume stays attached without a task. An instance has only some 27 attachments. */
  private static final Duration LONGEST_IDLE = Duration.ofMinutes(10);

  /** Since when an attached block volume has had no task. */
  private static final Kind<Instant> VOLUME_IDLE =
      Kind.since("VOLUME_IDLE", Duration.ofDays(1)).in("volumes");

  /** EC2 has failed to change a block volume. The next attempt is due when this fact expires. */
  private static final Kind<Boolean> VOLUME_BACKOFF =
      Kind.present("VOLUME_BACKOFF", Duration.ofSeconds(15)).in("volumes");

  /** Since when EC2 has been changing a block volume, or when it was last told to. */
  private static final Kind<Instant> VOLUME_CHANGE =
      Kind.since("VOLUME_CHANGE", Duration.ofHours(7)).in("volumes");

  public void reconcile(ClusterState state, Guard guard) {
    ControllerMemory memory = state.memory();
    VolumeHistory history = new VolumeHistory(parameters, memory);
    history.rememberLocalVolumes(state.services());
    Map<String, VolumeUse> uses = VolumeUse.ofServices(state);
    SnapshotAlarm snapshots = new SnapshotAlarm(ec2, journals, memory, clock.instant());
    if (uses.isEmpty()
        && memory.subjects(VolumeNote.VOLUME).isEmpty()
        && memory.subjects(VolumeHistory.VOLUME_RECORD).isEmpty()) {
      snapshots.check(List.of());
      return;
    }
    List<Volume> all = ec2.volumes();
    Map<String, List<Volume>> volumes =
        all.stream().collect(groupingBy(it -> VolumeNote.subject(it.zone(), it.name())));
    for (String subject : memory.subjects(VolumeNote.VOLUME)) {
      // A service may come back, as in a new deployment of its stack.
      if (volumes.getOrDefault(subject, List.of()).stream()
          .anyMatch(it -> it.instance().isPresent())) {
        uses.putIfAbsent(subject, VolumeUse.withoutService(subject));
      }
    }
    memory.retain(
        VolumeNote.VOLUME,
        subject ->
            uses.containsKey(subject) || (!volumes.containsKey(subject) && isNew(memory, subject)));
    for (Kind<?> kind : List.of(VolumeRequests.VOLUME_WRITTEN, VolumeRequests.VOLUME_PROOF)) {
      memory.retain(kind, subject -> memory.has(VolumeNote.VOLUME, subject));
    }
    Set<String> devices = new HashSet<>();
    all.forEach(it -> it.instance().ifPresent(instance -> devices.add(instance + it.device())));
    // Existing volumes come first: calls that fail are slow, and a failover is more urgent.
    uses.values().stream()
        .sorted(Comparator.comparing(use -> !volumes.containsKey(use.subject())))
        .forEach(
            use ->
                guard.run(
                    Subject.other(use.subject()),
                    () ->
                        new Reconciliation(state, use, all, devices)
                            .run(volumes.getOrDefault(use.subject(), List.of()))));
    guard.run(Subject.other("snapshots"), () -> snapshots.check(all));
    // This comes last, because Parameter Store throttles after a few writes a second.
    history.update(uses, all, guard);
  }

  /**
   * Returns the service of each volume by its subject, except for idle ones that await a detach.
   */
  public static Map<String, String> lastUsers(ControllerMemory memory) {
    return VolumeNote.all(memory).entrySet().stream()
        .filter(it -> !it.getValue().volume().isEmpty())
        .filter(it -> !memory.has(VOLUME_IDLE, it.getValue().volume()))
        .collect(toMap(Map.Entry::getKey, it -> it.getValue().service()));
  }

  /** Whether EC2 may not list a volume yet. */
  private static boolean isNew(ControllerMemory memory, String subject) {
    return memory
        .get(VolumeNote.VOLUME, subject)
        .map(VolumeNote::volume)
        .filter(id -> !id.isEmpty())
        .filter(id -> !memory.hasLasted(SETTLING_TIME, VOLUME_CHANGE, id))
        .isPresent();
  }

  private final class Reconciliation {
    private final ClusterState state;
    private final ControllerMemory memory;
    private final String subject;
    private final VolumeUse use;
    private final List<Volume> all;
    private final Set<String> devices;
    private final String service;

    /** The volume's ID; empty while none is known. */
    private String id;

    private int gibibytes;
    private Handling handling = Handling.PLAIN;

    /** {@code devices} are the names in use, each after its instance. */
    Reconciliation(ClusterState state, VolumeUse use, List<Volume> all, Set<String> devices) {
      this.state = state;
      this.memory = state.memory();
      this.subject = use.subject();
      this.use = use;
      this.all = all;
      this.devices = devices;
      Optional<VolumeNote> last = memory.get(VolumeNote.VOLUME, subject);
      this.service =
          use.service().map(Service::name).or(() -> last.map(VolumeNote::service)).orElse("");
      this.id = last.map(VolumeNote::volume).orElse("");
    }

    void run(List<Volume> volumes) {
      if (memory.has(VOLUME_BACKOFF, subject)) {
        follow("EC2 has failed to change it");
        return;
      }
      if (!volumes.isEmpty()) {
        id = volumes.getFirst().id();
        gibibytes = volumes.getFirst().options().gibibytes();
      }
      try {
        if (use.name().contains("{{")) {
          throw new IllegalArgumentException(
              "its name may have only the placeholders {{.Service.Name}} and {{.Task.Slot}}");
        }
        Options options = Options.of(use.mount().options());
        if (volumes.isEmpty()) {
          create(options);
        } else {
          requireUsable(volumes, options);
          Volume volume = current(volumes.getFirst());
          handling = new Handling(staysBlank(volume), use.mountsPerTask(), use.mount().folder());
          move(volume, options);
        }
      } catch (IllegalArgumentException refused) {
        String reason = String.valueOf(refused.getMessage());
        refuse(reason);
        journal().recordOnce(Subject.other(subject), Outcome.REFUSED, reason, Map.of());
      } catch (DependencyException failed) {
        handle(failed);
      }
    }

    /**
     * EC2 has listed the volumes, so an internal error concerns only this one. A zone can lack
     * capacity for hours: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2154
     */
    private void handle(DependencyException failed) {
      if (!failed.code().isRetryable()) {
        refuse(String.valueOf(failed.getMessage()));
        throw failed;
      }
      follow(failed.reason());
      if (failed.code() != ErrorCode.CLOUD_UNAVAILABLE) {
        throw failed;
      }
      note("", true, failed.reason());
      memory.put(VOLUME_BACKOFF, subject, true);
      journal().recordOnce(Subject.other(subject), Outcome.FAILED, failed.reason(), Map.of());
    }

    /** Never replaces a volume that has disappeared, because its data may still exist. */
    private void create(Options options) {
      Optional<Task> waiting =
          use.tasks().stream()
              .filter(task -> task.isActive() && task.node().isPresent())
              .findFirst();
      VolumeHistory history = new VolumeHistory(parameters, memory);
      if (id.isEmpty() && waiting.isPresent()) {
        id = history.earlierVolume(use).orElse("");
      }
      if (!id.isEmpty()) {
        if (memory.hasLasted(SETTLING_TIME, VOLUME_CHANGE, id)) {
          throw new IllegalArgumentException(
              id
                  + " is deleted or has lost its tags: to start with an empty volume, remove the"
                  + " service and create it again");
        }
        follow("EC2 is creating it");
      } else if (waiting.isPresent()) {
        if (options.snapshot().isEmpty()) {
          history.requireNoDataElsewhere(use, all);
        }
        // A killed function leaves no note, and EC2 may not list the volume yet.
        byte[] attempt = (waiting.get().id() + subject).getBytes(StandardCharsets.UTF_8);
        String token = UUID.nameUUIDFromBytes(attempt).toString();
        id = ec2.create(use.mount().zone(), use.name(), options, token);
        note("", true, "EC2 is creating it");
        record("it is created as " + id, Map.of("options", use.mount().options()));
        follow("EC2 is creating it");
      }
    }

    /** EC2 must know that a volume is used before its note lets a task have it. */
    private boolean staysBlank(Volume volume) {
      if (volume.isBlank() && memory.has(VolumeRequests.VOLUME_WANTED, id)) {
        ec2.markUsed(id);
        return false;
      }
      return volume.isBlank();
    }

    private void requireUsable(List<Volume> volumes, Options options) {
      if (volumes.size() > 1) {
        throw new IllegalArgumentException(
            "several volumes have this name: remove the tag apiarist:volume from all but one of "
                + volumes.stream().map(Volume::id).toList());
      }
      Volume volume = volumes.getFirst();
      if (volume.state() == State.FAILED) {
        throw new IllegalArgumentException(
            id + " has failed in EC2: restore one of its snapshots under another name");
      }
      if (!options.snapshot().isEmpty()
          && !options.snapshot().equals(volume.options().snapshot())) {
        throw new IllegalArgumentException(
            "%s was not created from %s: use another name for the restored volume"
                .formatted(volume.id(), options.snapshot()));
      }
    }

    private void move(Volume volume, Options options) {
      int present = volume.options().gibibytes();
      if (options.gibibytes() > 0 && options.gibibytes() < present) {
        String reason = "it keeps its %d GiB: volumes never shrink".formatted(present);
        journal().recordOnce(Subject.other(subject), Outcome.REFUSED, reason, Map.of());
      }
      if (isGrowing(volume, options)) {
        note("", true, "EC2 is changing its size or type");
        follow("EC2 is changing its size or type");
        return;
      }
      VolumeStep step = next(volume, use.tasks());
      if (step.action().detaches()) {
        // A node must not look for a disk that it is about to lose. Tasks that started before this
        // note are among those that are read now, as well as those of removed services.
        note("", true, step.reason());
        List<Task> tasks = new ArrayList<>(use.tasks());
        tasks.addAll(tasksOn(volume.instance().orElseThrow()));
        step = next(volume, tasks);
      }
      boolean isKept = volume.state() == State.ATTACHED && !step.action().detaches();
      String instance = isKept ? volume.instance().orElseThrow().value() : "";
      if (step.action() == Action.WRITE) {
        Instant _ = memory.since(VOLUME_CHANGE, volume.id(), clock.instant());
      } else if (volume.state() == State.ATTACHED) {
        memory.forget(VOLUME_CHANGE, volume.id());
      }
      note(instance, step.action() != Action.NONE, step.reason());
      act(volume, step);
    }

    private VolumeStep next(Volume volume, List<Task> tasks) {
      boolean isWritten =
          memory
              .get(VolumeRequests.VOLUME_WRITTEN, subject)
              .map(InstanceId::new)
              .equals(volume.instance());
      // A container outside Swarm may use a volume that is not written.
      if (volume.state() != State.ATTACHED
          || !isWritten
          || !tasks.stream().allMatch(Task::hasEnded)) {
        memory.forget(VOLUME_IDLE, id);
      } else if (memory.hasLasted(LONGEST_IDLE, VOLUME_IDLE, id)) {
        return new VolumeStep(
            Action.DETACH, Optional.empty(), "no task has used it for ten minutes");
      }
      VolumeStep step = VolumeStep.next(volume, age(volume), isWritten, state.nodes(), tasks);
      if (step.action() == Action.ATTACH && mayBeRejected()) {
        return VolumeStep.of(Action.NONE, "a node must accept its task first");
      }
      if (step.action() != Action.FORCE || isWritten || volume.state() != State.ATTACHED) {
        return step;
      }
      InstanceId holder = volume.instance().orElseThrow();
      if (memory.has(VolumeRequests.NODE_STOPPING, holder.value())) {
        return VolumeStep.of(Action.WAIT, "its node is still stopping its tasks");
      }
      return new ZoneReturn(state.nodes(), holder, clock.instant()).isExpected(tasks)
          ? VolumeStep.of(Action.WAIT, "its node may be about to return with its zone")
          : step;
    }

    /**
     * While nodes reject a task, as for a missing image or folder, Swarm tries another one every
     * few seconds. A volume that followed would keep the controller running. A node asks for the
     * volume only after it has checked the folders and pulled the image: see {@code Prepare} in
     * moby's daemon/cluster/executor/container/controller.go.
     */
    private boolean mayBeRejected() {
      return !memory.has(VolumeRequests.VOLUME_ASKED, id)
          && use.service()
              .flatMap(it -> Workload.lastEnded(state.swarm().tasksOf(it.id())))
              .filter(task -> task.state() == Task.State.REJECTED || task.cause().isOfPull())
              .isPresent();
    }

    /** EC2's list may be older than the last change. */
    private Volume current(Volume listed) {
      return listed.state() == State.ATTACHED && isRecent(leaving(listed))
          ? listed.with(State.DETACHING)
          : listed;
    }

    private boolean isRecent(String change) {
      return memory
          .get(VOLUME_CHANGE, change)
          .filter(since -> since.plus(STALE_TIME).isAfter(clock.instant()))
          .isPresent();
    }

    private static String leaving(Volume volume) {
      return volume.id() + "/" + volume.instance().map(InstanceId::value).orElse("");
    }

    /** Returns how long EC2 has been attaching or detaching a volume, or its node writing to it. */
    private Duration age(Volume volume) {
      return switch (volume.state()) {
        case ATTACHING, DETACHING -> memory.age(VOLUME_CHANGE, volume.id());
        case ATTACHED ->
            memory
                .get(VOLUME_CHANGE, volume.id())
                .map(since -> Duration.between(since, clock.instant()))
                .orElse(Duration.ZERO);
        case CREATING, AVAILABLE, FAILED -> {
          memory.forget(VOLUME_CHANGE, volume.id());
          yield Duration.ZERO;
        }
      };
    }

    private List<Task> tasksOn(InstanceId instance) {
      Map<ServiceId, String> services =
          state.services().stream().collect(toMap(Service::id, Service::name));
      return state.nodes().stream()
          .filter(node -> node.isReady() && node.instance().equals(Optional.of(instance)))
          .flatMap(node -> state.swarm().tasksOn(node.id()).stream())
          .filter(
              task ->
                  task.revision().template().blockMounts().stream()
                      .anyMatch(it -> isMeant(it, task, services.get(task.service()))))
          .toList();
    }

    private boolean isMeant(Mount mount, Task task, @Nullable String service) {
      return service == null
          ? mount.canMean(use.mount().zone(), use.name())
          : VolumeNote.subject(mount.zone(), mount.nameFor(task, service)).equals(subject);
    }

    private void act(Volume volume, VolumeStep step) {
      switch (step.action()) {
        case NONE -> {
          return;
        }
        case WAIT, WRITE -> {}
        case ATTACH -> attach(volume, step.node().orElseThrow(), step.reason());
        case DETACH -> {
          ec2.detach(volume.id(), volume.instance().orElseThrow(), false);
          memory.restart(VOLUME_CHANGE, leaving(volume));
          record("it is detached: " + step.reason(), Map.of("volume", volume.id()));
        }
        case FORCE -> detachByForce(volume, step.reason());
      }
      follow(step.reason());
    }

    private void attach(Volume volume, Node node, String reason) {
      InstanceId instance =
          node.instance()
              .orElseThrow(
                  () -> new IllegalArgumentException(node.hostname() + " is no EC2 instance"));
      String attachment = volume.id() + "/attach";
      if (isRecent(attachment)) {
        return;
      }
      memory.put(VolumeRequests.VOLUME_WRITTEN, subject, instance.value());
      ec2.attach(volume.id(), instance, freeDevice(instance));
      memory.restart(VOLUME_CHANGE, attachment);
      record(
          "it is attached to %s: %s".formatted(node.hostname(), reason),
          Map.of("volume", volume.id(), "instance", instance));
    }

    /** A name that was used before may stay unusable, so each time begins with another one. */
    private String freeDevice(InstanceId instance) {
      long first = clock.instant().getEpochSecond();
      return LongStream.range(first, first + DEVICES)
          .mapToObj(it -> "/dev/xvd" + (char) ('b' + it / 26 % 2) + (char) ('a' + it % 26))
          .filter(device -> devices.add(instance + device))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException(instance + " has too many volumes"));
    }

    private void detachByForce(Volume volume, String reason) {
      String forced = volume.id() + "/force";
      Optional<Instant> last = memory.get(VOLUME_CHANGE, forced);
      if (last.filter(at -> at.plus(REPEAT_FORCE_AFTER).isAfter(clock.instant())).isPresent()) {
        return;
      }
      InstanceId instance = volume.instance().orElseThrow();
      ec2.detach(volume.id(), instance, true);
      memory.restart(VOLUME_CHANGE, forced);
      memory.restart(VOLUME_CHANGE, leaving(volume));
      record(
          "it is detached by force: " + reason,
          Map.of("volume", volume.id(), "instance", instance));
    }

    /** Whether tasks must wait until EC2 has changed a volume. */
    private boolean isGrowing(Volume volume, Options options) {
      Optional<Options> change = options.change(volume.options());
      if (change.isEmpty()
          || (volume.state() != State.ATTACHED && volume.state() != State.AVAILABLE)) {
        return false;
      }
      String growth = volume.id() + "/" + change.get();
      Optional<Instant> last = memory.get(VOLUME_CHANGE, growth);
      if (last.filter(at -> at.plus(BETWEEN_CHANGES).isAfter(clock.instant())).isPresent()) {
        return last.get().plus(SETTLING_TIME).isAfter(clock.instant());
      }
      try {
        ec2.modify(volume.id(), change.get());
        memory.restart(VOLUME_CHANGE, growth);
        record("it is changed", Map.of("volume", volume.id(), "options", use.mount().options()));
        return true;
      } catch (DependencyException refused) {
        boolean isTemporary = refused.code() == ErrorCode.CLOUD_UNAVAILABLE;
        if (refused.code().isRetryable() && !isTemporary) {
          throw refused;
        }
        // The tasks start all the same, with the volume as it is. After an internal error of EC2,
        // the next attempt is due in a minute.
        Duration past = isTemporary ? BETWEEN_CHANGES.minusMinutes(1) : SETTLING_TIME;
        memory.put(VOLUME_CHANGE, growth, clock.instant().minus(past));
        journal()
            .recordOnce(
                Subject.other(subject),
                Outcome.FAILED,
                refused.reason(),
                Map.of("volume", volume.id()));
        return false;
      }
    }

    private void note(String instance, boolean isWaiting, String reason) {
      put(new VolumeNote(id, instance, reason, false, isWaiting, service, gibibytes, handling));
    }

    private void refuse(String reason) {
      put(new VolumeNote(id, "", reason, true, true, service, gibibytes));
    }

    private void put(VolumeNote note) {
      memory.put(VolumeNote.VOLUME, subject, note);
    }

    private void record(String what, Map<String, ?> inputs) {
      journal().record(Subject.other(subject), Outcome.DONE, what, inputs);
    }

    private JournalWriter journal() {
      return journals
          .writer(DecisionKind.VOLUME)
          .concerning(use.service().stream().map(Subject::of));
    }

    private void follow(String why) {
      state.inProgress().put(subject, why);
    }
  }
}
