package dev.apiarist.simulation;

import static dev.apiarist.fake.TaskTemplates.limited;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.fake.FakeNodeDisks;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.Locks;
import dev.apiarist.store.PauseParameter;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fault that is planted between the functions and their ports, with a story in which it breaks a
 * promise. It shows that the check of this promise can fail.
 */
record PlantedBug(Invariant invariant, String name, Story story, Supplier<Call.Interceptor> bug) {
  private static final String TERMINATION =
      "group name=web min=2; service name=app replicas=2 start=45; terminate at=0";
  private static final String HEADROOM =
      "group name=web min=1 headroom=1; service name=app cpu=1000";
  private static final String GROWTH = "group name=web; service name=app replicas=2 cpu=1500";
  private static final String LOST_DATABASE =
      "cluster managers=1; group name=web min=1; service name=db local; crash at=0; end at=600";
  private static final String QUEUE = "group name=web min=1; service name=app scaleBy=queue load=4";
  private static final String SLEEPER =
      "cluster managers=1; group name=web min=1; service name=ingress_router; service name=shop_app sleepAfter=600; call at=0 service=shop_app; call at=400 service=shop_app; scale at=1300 service=shop_app to=1; scale at=1400 service=shop_app to=0; call at=1500 service=shop_app; end at=1600";

  static List<PlantedBug> all() {
    return List.of(
        plant(
            Invariant.EARLY_SLEEP,
            "the time without requests is read too short",
            SLEEPER,
            misread(Service.class, it -> withLabel(it, "apiarist.sleepAfter", "2m"))),
        plant(
            Invariant.NOT_WOKEN,
            "a wake is not written",
            SLEEPER,
            on("changeSleep", call -> call.argument(Integer.class) > 0 ? false : call.proceed())),
        plant(
            Invariant.STOP_UNDONE,
            "every service without replicas seems asleep",
            SLEEPER,
            misread(
                Service.class,
                it -> it.replicas().orElse(1) > 0 ? it : withLabel(it, Sleep.LABEL, "1 image"))),
        plant(
            Invariant.SLEEP_RELOADS,
            "a sleeping service has another route",
            SLEEPER,
            misread(
                Service.class,
                it -> Sleep.isMarked(it) ? withLabel(it, "apiarist.port", "81") : it)),
        plant(
            Invariant.QUORUM,
            "a hook is completed instead of prolonged",
            "cluster managers=1; group name=web; terminate-manager at=0",
            PlantedBug::completeEarly),
        plant(
            Invariant.UNSAFE_CALL,
            "a dead manager seems reachable",
            "group name=web; hang at=0; managers at=0 to=5",
            misread(
                Node.class,
                it -> with(it, "manager", it.manager().map(one -> with(one, "reachable", true))))),
        plant(
            Invariant.SILENT_HARM,
            "alarms are not recorded",
            "cluster managers=1; group name=web min=1 max=1; service name=app replicas=2 cpu=1500; end at=900",
            dropAlarms()),
        plant(
            Invariant.SILENT_HARM,
            "failed runs seem complete",
            "cluster managers=1; group name=web min=1; service name=job job=50 crashes=5 cron=10 endless; end at=1500",
            misread(
                Task.class, it -> it.hasFailed() ? with(it, "state", Task.State.COMPLETE) : it)),
        plant(
            Invariant.SILENT_HARM,
            "the alarm for a hung run is not recorded",
            "cluster managers=1; group name=web min=1; service name=job job=99999 cron=5 endless; end at=5100",
            dropAlarms()),
        plant(
            Invariant.SILENT_HARM,
            "Down nodes seem ready",
            "cluster managers=1; group name=web min=1; hang at=0; end at=2000",
            misread(
                Node.class,
                it -> it.state() == Node.State.DOWN ? with(it, "state", Node.State.READY) : it)),
        plant(
            Invariant.ALARM_UNDONE,
            "requests for more nodes are not stored",
            "cluster managers=1 consolidateAfter=60; group name=web min=1 max=2; alarm at=0 group=web by=1",
            forget("LASTING_REQUEST")),
        plant(
            Invariant.GIVEN_AWAY,
            "a doubt is not stored",
            "cluster managers=1 consolidateAfter=60; "
                + GROWTH
                + "; shortage at=0 group=web; scale at=0 service=app to=3; scale at=1800 service=app to=1; end at=2400",
            forget("DOUBT")),
        plant(
            Invariant.NEEDLESS_REPAIR,
            "a repair is not stored",
            "cluster managers=1; group name=web min=3; service name=app replicas=3 cpu=1500; sick at=0 exits=10; sick at=0 node=1 exits=10; end at=900",
            both(
                forget("REPAIR"),
                misread(
                    Node.class,
                    it ->
                        it.nodeLabels().containsKey(LabelKeys.FAILING)
                            ? it.withLabel(LabelKeys.FAILING, "")
                            : it))),
        plant(
            Invariant.JOB_CUT_SHORT,
            "stopping tasks count as ended",
            "cluster managers=1; group name=web min=1; service name=worker stop=200; upgrade at=0",
            misread(Task.class, it -> it.isActive() ? it : with(it, "state", Task.State.SHUTDOWN))),
        plant(
            Invariant.RUN_MISSED,
            "restart delays are not read",
            "cluster managers=1; group name=web min=1; service name=job completes=900 restartDelay=60; upgrade at=0",
            both(
                misread(Task.class, it -> with(it, "revision", awake(it.revision()))),
                misread(
                    Service.class,
                    it -> with(it, "currentRevision", awake(it.currentRevision()))))),
        plant(
            Invariant.RUN_MISSED,
            "tasks in their restart delay count as ended",
            "cluster managers=1; group name=web min=1; service name=job completes=20 restartDelay=2400; upgrade at=0",
            misread(
                Task.class,
                it ->
                    it.awaitsNextRun()
                        ? with(
                            with(it, "state", Task.State.SHUTDOWN),
                            "desiredState",
                            Task.State.SHUTDOWN)
                        : it)),
        plant(
            Invariant.SCHEDULED_RUN,
            "a schedule is due every minute",
            "cluster managers=1; group name=web min=1; service name=job job=200 cron=5; deploy at=350 service=job",
            misread(Service.class, it -> with(it, "labels", Map.of("apiarist.cron", "* * * * *")))),
        plant(
            Invariant.LAST_REPLICA,
            "starting tasks count as running",
            "cluster managers=1; group name=web min=1; service name=app replicas=2 start=200; upgrade at=0",
            misread(Task.class, PlantedBug::asRunning)),
        plant(
            Invariant.DOWN_WITHOUT_DATA,
            "a queue that cannot be read counts as empty",
            QUEUE + "; no-data at=0 service=app for=900",
            misreadLoads(it -> it instanceof LoadReading.Missing ? new LoadReading.Value(0) : it)),
        plant(
            Invariant.DEMAND,
            "a queue's first value is kept",
            QUEUE + "; load at=0 service=app to=6",
            misreadLoads(_ -> new LoadReading.Value(19))),
        plant(
            Invariant.REQUEST_UNDONE,
            "requests leave no note for the controller",
            QUEUE + "; load at=0 service=app to=1; request-service at=200 service=app by=-2",
            on("putNote", call -> call.caller() == Call.Caller.WEBHOOK ? null : call.proceed())),
        plant(
            Invariant.OVERLOADED,
            "reports of a tenth of the use are believed",
            "cluster measured; group name=web min=2; service name=a useCpu=1000; service name=b"
                + " useCpu=1000; bounds at=3000 group=web min=1; expect at=4500 service=a"
                + " running=1",
            on("read", PlantedBug::understateUse)),
        plant(
            Invariant.PEAK_FORGOTTEN,
            "the memory of tasks is not read",
            "cluster managers=1 measured; group name=web min=2; service name=a useMemory=1800;"
                + " service name=b useMemory=1800; use at=600 service=a memory=100; use at=600"
                + " service=b memory=100; bounds at=3000 group=web min=1",
            on("read", PlantedBug::understateUse)),
        plant(
            Invariant.DOWN_AT_LIMIT,
            "limits are not read",
            "cluster managers=1; group name=web min=2; service name=app replicas=4 scaleBy=cpu"
                + " cpuTarget=70 cpuLimit=250 load=8",
            both(
                misread(Task.class, it -> with(it, "revision", unlimited(it.revision()))),
                misread(
                    Service.class,
                    it -> with(it, "currentRevision", unlimited(it.currentRevision()))))),
        plant(
            Invariant.IDLE_MEMORY,
            "the effect of a step is not stored",
            "cluster managers=1; group name=web min=1; service name=app replicas=2 min=2 max=12"
                + " scaleBy=memory memory=100 useMemory=85",
            on(
                "putNote",
                call ->
                    call.arguments().stream()
                            .anyMatch(it -> it.toString().startsWith("MEMORY_EFFECT"))
                        ? null
                        : call.proceed())),
        plant(
            Invariant.ZERO_WITH_DATA,
            "local volumes are ignored",
            "cluster managers=1; group name=web min=1; service name=db local scaleBy=queue min=0"
                + " load=1; load at=0 service=db to=0",
            both(
                misread(Service.class, it -> with(it, "mounts", List.of())),
                on("changeReplicas", PlantedBug::chooseWithoutVolumes))),
        plant(
            Invariant.RELIEF_REPEATS,
            "a relief is dated an hour back",
            "cluster measured relieve; group name=web sizes; service name=app useMemory=500;"
                + " use at=0 service=app memory=3200; use at=1500 service=app memory=14200",
            on("relieve", PlantedBug::backdateRelief)),
        plant(
            Invariant.SECOND_SWARM,
            "every manager is taken for the first",
            "group name=web",
            PlantedBug::alwaysFirst),
        plant(
            Invariant.EXCEPTION,
            "a surge fails unexpectedly",
            TERMINATION,
            on(
                "beginSurge",
                _ -> {
                  throw new IllegalStateException("planted");
                })),
        plant(
            Invariant.ABOVE_MAX,
            "the maximum is off by one",
            "group name=web max=1; service name=app replicas=2 cpu=1500",
            misread(
                Group.class,
                it -> it.role() == Node.Role.WORKER ? with(it, "max", it.max() + 1) : it)),
        plant(
            Invariant.ABOVE_CEILING,
            "the ceiling is not read",
            "group name=web ceiling=60; service name=app replicas=2 cpu=1500",
            misread(Group.class, it -> with(it, "tags", Map.of()))),
        plant(
            Invariant.GATE,
            "the pause is not read",
            "cluster managers=1; group name=web; pause at=0 for=300; upgrade at=60",
            on("get", PlantedBug::hidePause)),
        plant(
            Invariant.GATE,
            "a relief does not read the pause",
            "cluster managers=1 measured relieve; group name=web min=1; service name=a; service"
                + " name=b; pause at=0 for=900; use at=0 service=a cpu=1000; use at=0 service=b"
                + " cpu=850",
            on("get", PlantedBug::hidePause)),
        plant(
            Invariant.GATE,
            "a group's window is looked up under another name",
            "cluster managers=1; group name=web min=2 advise closedAt=0 closedFor=1200; service"
                + " name=app replicas=4; bounds at=60 group=web min=1; desired at=90 group=web"
                + " by=-1",
            misread(Group.class, it -> with(it, "shortName", it.shortName() + "2"))),
        new PlantedBug(
            Invariant.UNFINISHED,
            "a pause stops all work on tasks",
            story(
                "cluster managers=1; group name=web min=1; service name=app replicas=2; upgrade"
                    + " at=0; pause at=0 when=surge for=3600"),
            PlantedBug::freezeDuringPause),
        plant(
            Invariant.UPGRADE,
            "automatic upgrades are not requested",
            "cluster managers=1 autoUpgrade; group name=web; new-image at=0",
            on(
                "putNote",
                call -> call.arguments().contains("UPGRADE#request") ? null : call.proceed())),
        plant(
            Invariant.PINNED,
            "local volumes are ignored",
            "group name=web min=1; service name=db local; upgrade at=0",
            misread(Service.class, it -> with(it, "mounts", List.of()))),
        plant(
            Invariant.PINNED,
            "the volume of a stopped service is ignored",
            "group name=web; service name=db local; scale at=0 service=db to=0",
            misread(Service.class, it -> with(it, "mounts", List.of()))),
        plant(
            Invariant.PINNED,
            "bind mounts are ignored",
            "foreign workers=1; group name=web; service name=files bind; takeover at=0",
            misread(Service.class, it -> with(it, "mounts", List.of()))),
        plant(
            Invariant.PINNED,
            "the notes of a node are not read",
            "cluster managers=1; group name=web; service name=db local; remove-service at=0"
                + " service=db; end at=1200",
            misread(Node.class, it -> it.withLabel(LabelKeys.DATA, "[]"))),
        plant(
            Invariant.DATA_DESTROYED,
            "a disk is marked, but not kept",
            LOST_DATABASE,
            on("setDeleteOnTermination", _ -> null)),
        plant(
            Invariant.DATA_DESTROYED,
            "a disk is deleted as soon as it is detached",
            LOST_DATABASE,
            PlantedBug::deleteDetachedDisks),
        plant(
            Invariant.EMPTY_START,
            "a pin is not written",
            "cluster managers=1; group name=web min=2; service name=db local; crash at=0;"
                + " crash at=0 node=3; end at=600",
            on("changeDataPin", _ -> false)),
        plant(
            Invariant.VOLUME_TAKEN,
            "a drained node is taken for dead",
            "group name=data min=2 zonal; service name=db block replicas=2 stop=50; terminate at=0",
            both(
                both(on("removeNode", _ -> null), on("complete", PlantedBug::keepTerminating)),
                misread(
                    Node.class,
                    it -> isDrainedWorker(it) ? with(it, "state", Node.State.DOWN) : it))),
        plant(
            Invariant.NOT_DRAINED,
            "a hook is completed instead of prolonged",
            TERMINATION,
            PlantedBug::completeEarly),
        plant(
            Invariant.TERMINATED_FIRST,
            "another instance is terminated than the chosen one",
            "cluster managers=1; group name=web min=1; service name=app; upgrade at=0",
            on("terminateAndDecrement", PlantedBug::terminateNewestWorker)),
        plant(
            Invariant.CONNECTIONS_CUT,
            "the targets of the load balancer are not read",
            "cluster ingress=web; group name=web min=2; terminate at=0",
            on("targets", _ -> Map.of())),
        plant(
            Invariant.CONNECTIONS_CUT,
            "the deregistration delay of a group's own target group is ignored",
            "cluster managers=1 targetGroups=300; group name=web min=1; service name=app; upgrade"
                + " at=0",
            on(
                "deregisterTargets",
                call -> {
                  Object _ = call.proceed();
                  return AutoScalingGroups.Deregistration.DONE;
                })),
        plant(
            Invariant.TARGET_MISSING,
            "a node that comes back is not registered at its group's own target group",
            "cluster managers=1 targetGroups=300; group name=web min=1; service name=app;"
                + " only-here at=0 service=app; upgrade at=0",
            on("registerTargets", _ -> null)),
        plant(
            Invariant.DIP,
            "starting tasks count as running",
            TERMINATION,
            misread(Task.class, PlantedBug::asRunning)),
        plant(
            Invariant.NEEDLESS_RESTART,
            "tasks are moved by a rolling update",
            TERMINATION,
            on(
                "beginSurge",
                call -> {
                  call.instead("forceUpdate", call.argument(Service.class).id());
                  return true;
                })),
        plant(
            Invariant.WORK_LOST,
            "starting tasks count as running",
            "group name=web min=1; service name=app start=200; upgrade at=0",
            misread(Task.class, PlantedBug::asRunning)),
        plant(
            Invariant.WORK_LOST,
            "new tasks are not watched",
            "group name=web min=1; service name=app; only-here at=0 service=app exits=40; upgrade"
                + " at=0",
            misread(Task.class, it -> with(it, "statusUpdatedAt", Optional.of(Instant.EPOCH)))),
        plant(
            Invariant.BOUGHT_BACK,
            "a single worker seems smaller than it is",
            HEADROOM,
            PlantedBug::shrinkSingleWorker),
        plant(
            Invariant.BOUGHT_TOO_MANY,
            "each purchase has ten nodes too many",
            "cluster consolidateAfter=60; " + GROWTH,
            on(
                "setDesiredCapacity",
                call ->
                    call.instead(
                        "setDesiredCapacity",
                        call.argument(GroupName.class),
                        call.argument(Integer.class) + 10))),
        plant(
            Invariant.NOT_RUNNING,
            "groups do not grow",
            GROWTH,
            on("setDesiredCapacity", _ -> null)),
        plant(
            Invariant.NEVER_QUIET,
            "a single worker seems smaller than it is",
            "cluster managers=1 consolidateAfter=2000; " + HEADROOM,
            PlantedBug::shrinkSingleWorker),
        new PlantedBug(
            Invariant.BUSY,
            "each run wakes itself once",
            story("group name=web"),
            PlantedBug::wakeItself),
        plant(
            Invariant.REPLICAS,
            "a surge leaves one task behind",
            TERMINATION,
            on("endSurge", PlantedBug::keepOneTask)),
        plant(Invariant.SURGE_LEFT, "surges do not end", TERMINATION, on("endSurge", _ -> false)),
        plant(
            Invariant.LEFT_PAUSED,
            "a node whose termination fails is not given back",
            "group name=web; service name=app replicas=0; request-nodes at=0 group=web by=1",
            both(
                on("terminateAndDecrement", _ -> null),
                on("changeNode", PlantedBug::keepCordoned))),
        plant(
            Invariant.DEAD_NODE,
            "nodes are not removed",
            "group name=web min=1; crash at=0",
            on("removeNode", _ -> null)),
        plant(
            Invariant.HOOK_LEFT,
            "terminations are not completed",
            TERMINATION,
            on("complete", PlantedBug::keepTerminating)),
        plant(
            Invariant.LOCK_LEFT,
            "locks neither expire nor are released",
            GROWTH,
            PlantedBug::keepLocks),
        plant(
            Invariant.MANAGERS,
            "surplus managers are not terminated",
            "group name=web; managers at=0 to=1",
            on("terminate", _ -> null)),
        plant(
            Invariant.TARGET_MISSING,
            "nodes are not registered",
            "cluster ingress=web; group name=web min=1",
            on("register", _ -> null)),
        plant(
            Invariant.UPGRADE,
            "no instance seems out of date",
            "cluster managers=1; group name=web; upgrade at=0",
            misread(
                Group.class,
                it ->
                    with(
                        it,
                        "members",
                        it.members().stream()
                            .map(one -> with(one, "oldTemplate", Optional.empty()))
                            .toList()))),
        plant(
            Invariant.TAKEOVER,
            "nodes are not removed",
            "group name=web; foreign workers=1; takeover at=0",
            on("removeNode", _ -> null)),
        plant(
            Invariant.COST,
            "the desired capacity is taken for the minimum",
            "group name=web; service name=app replicas=6 perNode=1; scale at=0 service=app to=1",
            misread(Group.class, it -> with(it, "min", it.desired()))),
        plant(
            Invariant.EXPECTATION,
            "groups do not grow",
            GROWTH + "; expect at=0 group=web nodes=2",
            on("setDesiredCapacity", _ -> null)));
  }

  private static PlantedBug plant(
      Invariant invariant, String name, String story, Call.Interceptor bug) {
    return new PlantedBug(invariant, name, story(story), () -> bug);
  }

  private static Story story(String lines) {
    return Story.parse(
        (lines.startsWith("cluster") ? lines : "cluster; " + lines).replace("; ", "\n"));
  }

  @Override
  public String toString() {
    return invariant.word() + ": " + name;
  }

  // ---- The bugs that need more than a line

  private static @Nullable Object completeEarly(Call call) {
    return call.name().equals("heartbeat") && isTermination(call)
        ? call.instead(
            "complete",
            call.argument(Group.LifecycleHook.class),
            Group.LifecycleHook.Result.CONTINUE)
        : call.proceed();
  }

  private static @Nullable Object deleteDetachedDisks(Call call) {
    if (call.target() instanceof FakeNodeDisks disks) {
      disks.detached().forEach(disks::delete);
    }
    return call.proceed();
  }

  private static @Nullable Object hidePause(Call call) {
    return call.port() == ParameterStore.class
        ? call.instead(
            "get",
            ((Collection<?>) call.argument(Collection.class))
                .stream().filter(it -> !it.equals(Pause.PARAMETER)).toList())
        : call.proceed();
  }

  private static Call.Interceptor freezeDuringPause() {
    AtomicBoolean isPaused = new AtomicBoolean();
    return both(
        on(
            "get",
            call -> {
              if (call.target() instanceof ParameterStore parameters) {
                isPaused.set(PauseParameter.read(parameters).isPresent());
              }
              return call.proceed();
            }),
        on(
            "state",
            call -> {
              if (isPaused.get()) {
                throw new DependencyException(ErrorCode.SWARM_UNAVAILABLE, "planted");
              }
              return call.proceed();
            }));
  }

  private static @Nullable Object keepTerminating(Call call) {
    return isTermination(call)
        ? call.instead("heartbeat", call.argument(Group.LifecycleHook.class))
        : call.proceed();
  }

  private static boolean isTermination(Call call) {
    return call.argument(Group.LifecycleHook.class).name().equals(Group.LifecycleHook.TERMINATE);
  }

  private static @Nullable Object alwaysFirst(Call call) {
    if (call.port() == SwarmClient.class) {
      throw new DependencyException(ErrorCode.SWARM_UNREACHABLE, "planted");
    }
    return switch (call.port() == FirstManagerLease.class ? call.name() : "") {
      case "current" -> Optional.empty();
      case "acquire" -> true;
      default -> call.proceed();
    };
  }

  private static @Nullable Object terminateNewestWorker(Call call) {
    Group workers = ((AutoScalingGroups) call.target()).groups().getLast();
    return workers.member(call.argument(InstanceId.class)).isPresent()
        ? call.instead(call.name(), workers.members().getLast().instance())
        : call.proceed();
  }

  private static boolean isDrainedWorker(Node node) {
    return node.role() == Node.Role.WORKER && node.availability() == Node.Availability.DRAIN;
  }

  private static TaskSpecRevision awake(TaskSpecRevision revision) {
    return with(revision, "repeatDelay", Duration.ZERO);
  }

  private static TaskSpecRevision unlimited(TaskSpecRevision revision) {
    return with(revision, "template", limited(revision.template(), Resources.NONE));
  }

  private static Task asRunning(Task task) {
    return task.isDesired() && task.holdsResources()
        ? with(with(task, "state", Task.State.RUNNING), "desiredState", Task.State.RUNNING)
        : task;
  }

  private static @Nullable Object shrinkSingleWorker(Call call) {
    Object result = call.proceed();
    return result instanceof SwarmState state
            && state.nodes().stream().filter(it -> it.role() == Node.Role.WORKER).count() == 1
        ? rewrite(state, Node.class, it -> with(it, "resources", new Size(1, 4).resources()))
        : result;
  }

  private static Call.Interceptor wakeItself() {
    AtomicInteger calls = new AtomicInteger();
    return on("finish", call -> calls.incrementAndGet() % 2 == 0 ? call.proceed() : false);
  }

  private static @Nullable Object keepOneTask(Call call) {
    Object result = call.proceed();
    SwarmClient.ReplicaChoice oneMore = now -> OptionalInt.of(now.replicas().orElseThrow() + 1);
    call.instead("changeReplicas", call.argument(Service.class).name(), oneMore);
    return result;
  }

  private static @Nullable Object chooseWithoutVolumes(Call call) {
    SwarmClient.ReplicaChoice choice = call.argument(SwarmClient.ReplicaChoice.class);
    SwarmClient.ReplicaChoice blind = now -> choice.replicas(with(now, "mounts", List.of()));
    return call.instead("changeReplicas", call.argument(String.class), blind);
  }

  private static @Nullable Object keepCordoned(Call call) {
    NodeChange change = call.argument(NodeChange.class);
    boolean reopens =
        change.availability().equals(Optional.of(Node.Availability.ACTIVE))
            && !change.removeLabels().isEmpty();
    return call.instead(
        "changeNode",
        call.argument(NodeId.class),
        reopens ? with(change, "availability", Optional.empty()) : change);
  }

  private static @Nullable Object keepLocks(Call call) {
    return switch (call.port() == Locks.class ? call.name() : "") {
      case "take" ->
          call.instead(
              "take",
              call.argument(String.class),
              call.argument(Instant.class),
              Duration.ofDays(1),
              Duration.ZERO);
      case "release" -> null;
      default -> call.proceed();
    };
  }

  // ---- How bugs are planted

  /** Handles the calls of one method. */
  private static @Nullable Object understateUse(Call call) {
    if (!(call.target() instanceof UsageReports reports)) {
      return call.proceed();
    }
    Map<InstanceId, UsageReports.Report> all = new HashMap<>(reports.read());
    all.replaceAll(
        (_, report) -> {
          Map<String, UsageReports.Container> containers = new HashMap<>(report.containers());
          containers.replaceAll(
              (_, it) -> new UsageReports.Container(new Resources(it.use().nanoCpus() / 10, 0), 0));
          return new UsageReports.Report(report.at(), Uses.IDLE, containers, report.killed());
        });
    return all;
  }

  private static @Nullable Object backdateRelief(Call call) {
    Relief.Last last = call.argument(Relief.Last.class);
    return call.instead(
        "relieve", call.argument(Service.class), with(last, "at", last.at().minusSeconds(3600)));
  }

  private static Call.Interceptor on(String method, Call.Interceptor handler) {
    return call -> call.name().equals(method) ? handler.intercept(call) : call.proceed();
  }

  /** Drops the writes of one kind of the controller's facts. */
  private static Call.Interceptor forget(String kind) {
    return call ->
        call.name().startsWith("put") && call.arguments().toString().contains(kind)
            ? null
            : call.proceed();
  }

  private static Call.Interceptor both(Call.Interceptor first, Call.Interceptor second) {
    return call -> first.intercept(call.through(second));
  }

  private static Call.Interceptor misreadLoads(UnaryOperator<LoadReading> change) {
    return call -> {
      Object result = call.proceed();
      return call.port() == LoadSources.class && result instanceof Map<?, ?> readings
          ? readings.keySet().stream()
              .collect(
                  Collectors.toMap(
                      it -> it,
                      it -> change.apply((LoadReading) Objects.requireNonNull(readings.get(it)))))
          : result;
    };
  }

  /** Changes all objects of a type in what the functions read. */
  private static <T> Call.Interceptor misread(Class<T> type, UnaryOperator<T> change) {
    return call -> {
      Object result = call.proceed();
      return result == null ? null : rewrite(result, type, change);
    };
  }

  private static <T> Object rewrite(Object value, Class<T> type, UnaryOperator<T> change) {
    return switch (value) {
      case List<?> list -> rewriteAll(list, type, change);
      case Optional<?> optional -> optional.map(it -> rewrite(it, type, change));
      case SwarmState state ->
          new SwarmState(
              rewriteAll(state.nodes(), type, change),
              rewriteAll(state.services(), type, change),
              rewriteAll(state.tasks(), type, change),
              rewriteAll(state.volumes(), type, change),
              state.unreadable(),
              rewriteAll(state.networks(), type, change));
      default -> type.isInstance(value) ? change.apply(type.cast(value)) : value;
    };
  }

  @SuppressWarnings("unchecked") // A change keeps the type.
  private static <E, T> List<E> rewriteAll(List<E> list, Class<T> type, UnaryOperator<T> change) {
    return list.stream().map(it -> (E) rewrite(it, type, change)).toList();
  }

  /** Copies any record, so that the bugs need no change when it gets another component. */
  private static <T extends Record> T with(T record, String name, Object value) {
    @SuppressWarnings("unchecked") // Records are final.
    Class<T> type = (Class<T>) record.getClass();
    try {
      List<Class<?>> types = new ArrayList<>();
      List<Object> values = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        types.add(component.getType());
        values.add(
            component.getName().equals(name) ? value : component.getAccessor().invoke(record));
      }
      return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
    } catch (ReflectiveOperationException failed) {
      throw new LinkageError("cannot copy " + type, failed);
    }
  }

  private static Service withLabel(Service service, String key, String value) {
    Map<String, String> labels = new HashMap<>(service.labels());
    labels.put(key, value);
    return with(service, "labels", labels);
  }

  private static Call.Interceptor dropAlarms() {
    return on(
        "record",
        call -> call.argument(Decision.class).is(DecisionKind.ALARM) ? null : call.proceed());
  }
}
