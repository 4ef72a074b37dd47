package dev.apiarist.simulation;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.ServiceSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** A service as its user wants it, and as its program really behaves. */
final class Workload {
  private static final int RESTART_DELAY = 5;
  private static final String UNMET = "node.labels.unmet==true";

  /** A task that has failed, and the time since it was created. */
  record Failure(long at, TaskSpecRevision revision, Duration lifetime) {}

  ServiceId id;
  final Line line;
  final Ties ties;

  /** Empty unless it scales by its labels. */
  final Optional<Demand> demand;

  /** Empty unless it is a scheduled job. */
  final Optional<ScheduledRuns> runs;

  /** How long a task runs before it fails, or before it ends with status 0. */
  final int crashesAfter;

  final int completesAfter;

  /** What one of its tasks would use on an empty node, by the second of the story. */
  LongFunction<Resources> use;

  /** The replicas that its user or its labels have set last. */
  int wanted;

  /** When its user, a crash or the loss of a node last changed its tasks. */
  long disturbedAt;

  /** When an update of it was last in progress. */
  long updatingAt = -1;

  /** The revisions whose tasks never become healthy. */
  final Set<TaskSpecRevision> broken = new HashSet<>();

  long unhealthyUntil;

  /** The only machines on which its tasks work; empty if they work on all. */
  Set<Machine> homes = Set.of();

  /** How long a task runs on another machine; 0 if it is rejected there. */
  int exitsAfter;

  boolean exitsGracefully;
  boolean hasLostVolumes;

  /** The IDs of tasks that fail at once. */
  final Set<String> crashing = new HashSet<>();

  /** When the youngest task that the story has crashed was created. */
  long crashedTaskCreatedAt = -1;

  /** Until when its nodes may stay, because the story has made one of its new tasks fail. */
  long keepsNodesUntil;

  /** When its tasks have ended by themselves. */
  final List<Long> endings = new ArrayList<>();

  /** When a user last lowered its replicas while no surge or update moved its tasks. */
  long loweredAt = Long.MIN_VALUE;

  final List<Failure> failures = new ArrayList<>();

  /** When a task last failed or was rejected. */
  long failedAt = -1;

  int rollbacks;
  boolean hadSurge;
  private long scaledAt;
  boolean isRemoved;

  private final World world;
  private final Resources limits;

  Workload(World world, Line line) {
    this.world = world;
    this.line = line;
    id = new ServiceId(line.text("name"));
    wanted = line.number("replicas", line.has("cron") ? 0 : 1);
    crashesAfter = line.number("crashes", Integer.MAX_VALUE);
    completesAfter = line.number("job", line.number("completes", Integer.MAX_VALUE));
    use = constant(line.number("useCpu", 0), line.number("useMemory", 0));
    limits =
        Resources.ofMilliAndMib(
            line.number("cpuLimit", Integer.MAX_VALUE),
            line.number("memoryLimit", Integer.MAX_VALUE));
    runs = line.has("cron") ? Optional.of(new ScheduledRuns(world, this)) : Optional.empty();
    ties = new Ties(world, this);
    demand = line.has("scaleBy") ? Optional.of(new Demand(world, this)) : Optional.empty();
  }

  static LongFunction<Resources> constant(long milliCpus, long memoryMib) {
    Resources use = Resources.ofMilliAndMib(milliCpus, memoryMib);
    return _ -> use;
  }

  void create() {
    demand.filter(Demand::isByUse).ifPresent(it -> use = _ -> it.useOfOneTask());
    ServiceDraft draft =
        new ServiceDraft(id, toString())
            .createdAt(world.clock.instant())
            .image("image")
            .updateConfig(
                new UpdateConfig(
                    1,
                    Duration.ofSeconds(line.number("delay", 0)),
                    Duration.ofSeconds(line.number("monitor", 5)),
                    0))
            .labels(labelsInStackFile())
            .template(template())
            .stopGracePeriod(Duration.ofSeconds(grace()))
            .repeatDelay(Duration.ofSeconds(line.has("onFailure") ? 0 : restartDelay()));
    if (line.has("maxAttempts")) {
      draft.restarts(
          line.has("window")
              ? Service.RestartPolicy.LIMITED_IN_WINDOW
              : Service.RestartPolicy.LIMITED);
    }
    if (runs.isPresent()) {
      draft.replicas(0).restarts(Service.RestartPolicy.NEVER);
    } else if (line.has("runUntil")) {
      draft.replicas(1).restarts(Service.RestartPolicy.NEVER);
    } else if (line.has("job")) {
      draft.mode(Service.Mode.REPLICATED_JOB);
    } else if (line.has("global")) {
      draft.mode(Service.Mode.GLOBAL);
    } else {
      draft.replicas(wanted);
    }
    if (line.has("port")) {
      draft.hostPort(new TaskTemplate.HostPort("tcp", line.number("port", 0)));
    }
    if (line.has("memoryLimit")) {
      draft.memoryLimit();
    }
    if (line.has("local")) {
      draft.localVolumes();
    }
    if (line.has("bind")) {
      draft.writableBind("/srv/" + this);
    }
    if (line.has("block")) {
      draft.slotUse(Service.SlotUse.DATA);
    }
    if (line.has("startFirst")) {
      draft.startsFirst();
    }
    world.swarm.put(draft.service());
    world.swarm.configure(
        id,
        new ServiceSettings(restartDelay(), line.number("monitor", 5), line.has("rollback"))
            .withRestarts(
                line.has("onFailure"), line.number("maxAttempts", 0), line.number("window", 0)));
    runIfJob();
  }

  /** The new service has the stack file's replicas, and none of the faults of its old versions. */
  void createAgain(ServiceId newId) {
    id = newId;
    isRemoved = false;
    wanted = line.number("replicas", line.has("cron") ? 0 : 1);
    rollbacks = 0;
    homes = Set.of();
    create();
  }

  int grace() {
    return line.number("grace", Math.max(10, line.number("stop", 0)));
  }

  int restartDelay() {
    return line.number("restartDelay", RESTART_DELAY);
  }

  private Map<String, String> labelsInStackFile() {
    Map<String, String> labels = new HashMap<>(demand.map(Demand::labels).orElse(Map.of()));
    runs.ifPresent(it -> labels.put("apiarist.cron", it.label()));
    if (line.has("runUntil")) {
      long second = World.HISTORY + (long) line.number("runUntil", 0);
      labels.put("apiarist.runUntil", MutableClock.START.plusSeconds(second).toString());
    }
    if (line.has("sleepAfter")) {
      labels.put("apiarist.sleepAfter", line.text("sleepAfter") + "s");
      labels.put("apiarist.port", "80");
      labels.put("apiarist.servicePath", "/" + this);
    }
    if (line.has("wrongLabel")) {
      labels.putAll(wrongLabels());
    }
    Stream.of("reschedule", "evacuate", "protect", "disposable")
        .filter(line::has)
        .forEach(it -> labels.put("apiarist." + it, "true"));
    return labels;
  }

  private Map<String, String> wrongLabels() {
    String label = line.text("wrongLabel");
    // A schedule cannot take replicas away, CPU lacks its percent sign, and a queue has no spaces.
    String value =
        switch (label) {
          case "schedule" -> "0 22:00-06:00 UTC";
          case "cpu" -> "70";
          case "queue" -> "my orders";
          default -> throw new IllegalArgumentException("no wrong value for " + label);
        };
    return Map.of("apiarist.scaleMin", "0", "apiarist.scaleMax", "8", "apiarist." + label, value);
  }

  private TaskTemplate template() {
    boolean hasVolume = line.has("block");
    return new TaskTemplate(
        new Resources(line.number("cpu", 0) * 1_000_000L, (long) line.number("memory", 0) << 20),
        requirements(ties.constrain()),
        Set.of(),
        line.number("perNode", 0),
        line.has("overZones")
            ? List.of(new TaskTemplate.SpreadPreference(false, LabelKeys.ZONE))
            : List.of(),
        List.of(),
        hasVolume
            ? List.of(
                new BlockVolumes.Mount(
                    Machines.VOLUME_ZONE, "{{.Service.Name}}-{{.Task.Slot}}", Map.of()))
            : List.of(),
        Resources.ofMilliAndMib(line.number("cpuLimit", 0), line.number("memoryLimit", 0)));
  }

  /** Returns what one of its tasks would use now on an empty node, within its limits. */
  Resources limitedUse() {
    return use.apply(world.now).min(limits);
  }

  /** Whether its tasks are at their limit of the resource that it scales by. */
  boolean isAtLimit() {
    String resource = line.text("scaleBy");
    if (!line.has(resource + "Limit") || running().isEmpty()) {
      return false;
    }
    Resources wanted = use.apply(world.now);
    return resource.equals("cpu")
        ? wanted.nanoCpus() >= limits.nanoCpus()
        : wanted.memoryBytes() >= limits.memoryBytes();
  }

  private TaskTemplate.NodeRequirements requirements(List<String> constraints) {
    return new TaskTemplate.NodeRequirements(
        List.copyOf(constraints),
        List.of(),
        line.has("block") ? Set.of(BlockVolumes.DRIVER + Machines.VOLUME_ZONE) : Set.of(),
        Set.of(),
        Optional.empty());
  }

  /** Whether no node meets the constraints of a revision. */
  static boolean isUnmet(TaskSpecRevision revision) {
    return revision.template().requirements().constraints().contains(UNMET);
  }

  void want(int replicas) {
    world.removals.beforeScaling(this);
    wanted = replicas;
  }

  void scale(int replicas) {
    if (isReplicated()) {
      noteIfLowered(replicas);
      scaledAt = world.now;
      want(replicas);
      world.swarm.scale(id, replicas);
    }
  }

  void deploy(int replicas) {
    if (isReplicated() || runs.isPresent()) {
      noteIfLowered(replicas);
      want(replicas);
      TaskTemplate unpinned =
          service()
              .currentRevision()
              .template()
              .withRequirements(requirements(DataPin.usersConstraints(service())));
      world.swarm.edit(
          id,
          it ->
              it.labels(labelsInStackFile())
                  .template(unpinned)
                  .surge(Optional.empty())
                  .replicas(replicas));
    }
  }

  /** An earlier change ends a move only when Apiarist has seen it, and may update the service. */
  private boolean isMoving() {
    return service().surge().isPresent() || service().isUpdating() || scaledAt > world.readAt;
  }

  private void noteIfLowered(int replicas) {
    loweredAt = !isMoving() && replicas < wanted ? world.now : loweredAt;
  }

  /** Starts a rolling update to a version whose program works on every node. */
  void release(Line event) {
    TaskTemplate template = service().currentRevision().template();
    Resources old = template.reservation();
    long cpus = event.number("cpu", (int) old.milliCpus()) * 1_000_000L;
    List<String> constraints = new ArrayList<>(service().constraints());
    constraints.remove(UNMET);
    if (event.has("unmet")) {
      constraints.add(UNMET);
    }
    homes = Set.of();
    keepsNodesUntil = 0;
    world.swarm.edit(
        id,
        it ->
            withNewImage(it)
                .template(
                    template
                        .withReservation(new Resources(cpus, old.memoryBytes()))
                        .withRequirements(requirements(constraints))));
    // After a rollback, the number of a broken revision is given out again.
    broken.remove(service().currentRevision());
    runIfJob();
  }

  /** The fake takes the image for the hash of the specification, which a sleep remembers. */
  private ServiceDraft withNewImage(ServiceDraft draft) {
    return (line.has("sleepAfter") ? draft.image("image:" + world.now) : draft).newRevision();
  }

  /**
   * A job runs again after every update (moby/swarmkit {@code manager/controlapi/service.go}:
   * {@code UpdateService}).
   */
  void rollBack() {
    world.swarm.rollBack(id);
    runIfJob();
  }

  private void runIfJob() {
    if (service().isJob()) {
      world.swarm.runJob(id, wanted);
    }
  }

  Service service() {
    return world.swarm.service(id);
  }

  boolean isReplicated() {
    return !line.has("global") && !line.has("job");
  }

  /** Whether a node with one of its tasks must stay. */
  boolean pinsNodes() {
    return ties.writesData() || line.has("job") || line.has("protect") || mayNotRestart();
  }

  /** Whether its task excuses that a machine stays. A short run only delays a removal. */
  boolean mayKeep(Machine machine) {
    boolean onlyDelays = runs.isPresent() && machine.isOwn() && !line.has("protect");
    return onlyDelays ? hasLongRunOn(machine) : pinsNodes();
  }

  boolean hasLongRunOn(Machine machine) {
    Instant hourAgo = world.clock.instant().minus(Duration.ofHours(1));
    return runs.isPresent()
        && tasks().stream().anyMatch(it -> machine.has(it) && it.created().isBefore(hourAgo));
  }

  /** Whether a drain would use up one of a few attempts, and no other task can take over first. */
  private boolean mayNotRestart() {
    return line.has("maxAttempts")
        && !line.has("window")
        && isReplicated()
        && !line.has("evacuate")
        && (wanted == 1 || line.has("block"));
  }

  /** Whether it has several replicas that get no surge, and none on another machine. */
  boolean wouldStopWith(Machine machine) {
    return wanted > 1
        && line.has("block")
        && tasks().stream()
            .filter(it -> it.isActive() && it.node().isPresent())
            .allMatch(machine::has);
  }

  /** Whether it is a server with at most one replica, and its labels allow no more. */
  boolean isSingle() {
    return isReplicated() && wanted <= 1 && demand.map(Demand::max).orElse(1) <= 1;
  }

  /** Whether it has this kind of mount, and its files are no cache. */
  boolean keepsFilesIn(String mount) {
    return line.has(mount) && !line.has("disposable");
  }

  boolean keepsFiles() {
    return keepsFilesIn("local") || keepsFilesIn("bind");
  }

  /** Whether its user lets two versions run at once, and no volume speaks against that. */
  boolean mayOverlap() {
    return line.has("startFirst") && !keepsFiles() && !line.has("block");
  }

  /** Whether it keeps files, and has no constraint that only one node can ever meet. */
  boolean hasUnpinnedVolume() {
    return keepsFiles()
        && ties.home().isEmpty()
        && !(ties.excludesGroups() && line.text("pin").equals("host"));
  }

  /** Whether its user has not accepted that a move stops a task with a local volume. */
  boolean staysWithItsData() {
    return keepsFiles() && !line.has("evacuate");
  }

  /** Whether its tasks end again and again, wherever they run. */
  boolean keepsEnding() {
    return line.has("crashes") || line.has("completes");
  }

  /** Whether it is a job that Swarm starts again and again, after a long restart delay. */
  boolean repeats() {
    return line.has("completes") && !line.has("onFailure") && restartDelay() >= 60;
  }

  /** Whether new tasks cannot run, on some or all nodes, for a reason that is not Apiarist's. */
  boolean isFaulty() {
    return !homes.isEmpty() || startsNowhere();
  }

  boolean startsNowhere() {
    return world.now < unhealthyUntil
        || hasLostVolumes
        || (!isRemoved && isUnmet(service().currentRevision()))
        || (!broken.isEmpty() && broken.contains(service().currentRevision()));
  }

  boolean newTasksFail() {
    TaskSpecRevision current = service().currentRevision();
    return isUnmet(current)
        || (startsNowhere() && !failures.isEmpty() && failures.getLast().revision.equals(current));
  }

  /** Whether two tasks like this one have failed within the hour, and it has not outlived them. */
  boolean isFailingLike(Task task) {
    List<Duration> lifetimes =
        failures.stream()
            .filter(it -> it.at > world.now - 3600 && it.revision.equals(task.revision()))
            .map(Failure::lifetime)
            .toList();
    Duration age = Duration.between(task.statusUpdatedAt().orElseThrow(), world.clock.instant());
    return lifetimes.size() > 1
        && (!task.isRunning() || age.compareTo(Collections.max(lifetimes).multipliedBy(2)) <= 0);
  }

  /**
   * Applies if it had failed twice before a node was paused, and only failed tasks are missing.
   *
   * @param wasFailing whether the tasks on that node were {@linkplain #isFailingLike failing}
   */
  Excuse.Claim failsRepeatedly(long pausedAt, boolean wasFailing, long missing) {
    boolean hasCrashed =
        line.has("crashes") && endings.stream().filter(at -> at <= pausedAt).count() > 1;
    return Excuse.FAILS_REPEATEDLY.when(
        (hasCrashed || wasFailing)
            && failures.stream().filter(it -> it.at >= pausedAt).count() >= missing);
  }

  Excuse.Claim completes(long pausedAt, long missing) {
    return Excuse.COMPLETES.when(
        line.has("completes") && endings.stream().filter(at -> at >= pausedAt).count() >= missing);
  }

  boolean isAway(Task task) {
    return !homes.isEmpty() && !homes.contains(world.machines.of(task.node().orElseThrow()));
  }

  /** Returns its tasks that have not ended. */
  List<Task> tasks() {
    return world.swarm.tasks().stream()
        .filter(task -> task.service().equals(id) && !task.hasEnded())
        .toList();
  }

  /** Returns how many slots it has beyond those of its specification. */
  int surplus() {
    long slots = tasks().stream().filter(Task::isActive).map(Task::slot).distinct().count();
    return isReplicated() ? (int) Math.max(0, slots - service().tasks().orElseThrow()) : 0;
  }

  List<Task> running() {
    return tasks().stream().filter(Task::isRunning).toList();
  }

  /** Returns its running tasks on machines that can be reached. */
  List<Task> serving() {
    return running().stream()
        .filter(it -> world.machines.of(it.node().orElseThrow()).isUp(world.now))
        .toList();
  }

  /** Returns its tasks for a person, such as {@code app.2@m4:RUNNING>SHUTDOWN}. */
  String describe() {
    return tasks().stream().map(this::describe).toList().toString();
  }

  String describe(Task task) {
    return "%s.%d@%s:%s%s"
        .formatted(
            this,
            task.slot(),
            task.node().map(it -> world.machines.of(it).toString()).orElse("-"),
            task.state(),
            task.desiredState() == Task.State.RUNNING ? "" : ">" + task.desiredState());
  }

  @Override
  public String toString() {
    return line.text("name");
  }
}
