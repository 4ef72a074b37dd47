package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Waits until services work, all at the same time. */
public final class Watch {
  private final Swarm swarm;
  private final Waiter waiter;
  private final Duration length;
  private final Owner owner;
  private final Map<String, WatchedService> watched = new TreeMap<>();
  private final Map<String, WatchedService> bystanders = new TreeMap<>();
  private Optional<EarlyCheck> earlyCheck = Optional.empty();

  /** The run that has written the services. */
  public interface Owner {
    /** Called with each look, before any service passes or fails at it. */
    default void observe(StackState state) {}

    /** Called once for a service that has failed, which is then no longer watched. */
    void failed(Failure failure, Expectation expected);

    /** Called after each look at which a service works. */
    void passed(LiveService live, Kind seen);

    /** Writes a service again, so that Swarm continues with it. */
    void resume(LiveService live, Spec spec, Expectation expected);

    /** Hides secrets in the error of a task. */
    String redact(String error);

    /** Whether a node is known to be on its way. */
    boolean isNodeLaunching();
  }

  /**
   * @param length how long a task must run at least
   */
  public Watch(Swarm swarm, Waiter waiter, Duration length, Owner owner) {
    this.swarm = swarm;
    this.waiter = waiter;
    this.length = length;
    this.owner = owner;
  }

  /**
   * Watches a service from now on.
   *
   * @param before the service before it was written
   */
  public void add(Spec spec, Expectation expected, Optional<LiveService> before) {
    watched.put(spec.name(), new WatchedService(spec, expected, before, length));
  }

  /** Expects nothing of a service, but lets its start excuse the failures of others. */
  public void addBystander(LiveService live) {
    Expectation nothing =
        new Expectation(
            Workload.declaredKind(live.service()).orElse(Kind.SERVER_OR_JOB),
            Change.NONE,
            Set.of(),
            false);
    bystanders.put(
        live.name(), new WatchedService(live.spec(), nothing, Optional.of(live), length));
  }

  /** Runs a check once, as soon as the new version of a service can answer it. */
  public void whenServing(String service, Runnable check) {
    earlyCheck = Optional.of(new EarlyCheck(service, check));
  }

  public void remove(String name) {
    watched.remove(name);
  }

  /**
   * Returns the look at which each service has passed, apart from those that have failed.
   *
   * @throws CommandException after the timeout, or when someone else has changed a service
   */
  public StackState await() {
    return await((_, _) -> false);
  }

  /** Returns as soon as only new versions serve. The next {@link #await} finishes their watch. */
  public void awaitNewVersions() {
    var _ = await(WatchedService::servesOnlyNewVersion);
  }

  private StackState await(BiPredicate<WatchedService, StackState> isEnough) {
    JointStart jointStart = new JointStart(waiter);
    while (true) {
      waiter.pause();
      StackState state = waiter.read(swarm::state);
      owner.observe(state);
      Map<String, WatchedService> all = withBystanders(state);
      Dependencies dependencies = new Dependencies(all, state);
      jointStart.observe(all.values(), state);
      boolean isOver = true;
      boolean mayGoOn = true;
      for (WatchedService service : List.copyOf(watched.values())) {
        Optional<String> needed = dependencies.startingFor(service.spec().name());
        needed.ifPresent(_ -> service.excuseTasks(state));
        Optional<String> guessed = jointStart.tolerate(service, state);
        boolean isDone = look(service, state, needed.or(() -> guessed));
        isOver &= isDone;
        mayGoOn &= isDone || isEnough.test(service, state);
      }
      if (isOver) {
        earlyCheck = Optional.empty();
        failServicesWithoutNode(state);
        return state;
      }
      if (mayGoOn) {
        return state;
      }
      if (earlyCheck.isPresent() && earlyCheck.get().isDue(watched, dependencies, state)) {
        earlyCheck.get().request().run();
        earlyCheck = Optional.empty();
      }
    }
  }

  private Map<String, WatchedService> withBystanders(StackState state) {
    bystanders
        .values()
        .removeIf(it -> it.find(state).isEmpty() || !it.takeNewFailures(state).isEmpty());
    Map<String, WatchedService> all = new TreeMap<>(bystanders);
    all.putAll(watched);
    return all;
  }

  /** Returns whether the service needs no more waiting. */
  private boolean look(WatchedService service, StackState state, Optional<String> starting) {
    service.ignoreRestoredTasks(state);
    showFailures(service, state);
    ProgressCheck check = service.check(state);
    Progress progress = check.progress();
    LiveService live = check.live();

    if (progress.isDone()) {
      if (check.change() != Change.NONE || service.hasHadFailures()) {
        waiter.show(live.name(), progress.text());
      }
      owner.passed(live, check.seenKind());
      return true;
    }
    if (progress.state() == Progress.State.WAITING) {
      waiter.waitFor(
          live.name(),
          owner.redact(progress.text())
              + aboutRoom(live, state)
              + aboutOldFault(service, live, state));
      return service.staysWithoutNode(state) && !owner.isNodeLaunching();
    }
    if (progress.state() == Progress.State.STALLED && service.mayBeResumed(live)) {
      resumeIfSafe(service, live, progress, starting);
      return false;
    }
    fail(service, progress, state);
    return true;
  }

  /** They are watched to the end, because the other services may make room for them. */
  private void failServicesWithoutNode(StackState state) {
    for (WatchedService service : List.copyOf(watched.values())) {
      Progress progress = service.check(state).progress();
      if (!progress.isDone()) {
        fail(service, progress, state);
      }
    }
  }

  private void fail(WatchedService service, Progress progress, StackState state) {
    String name = service.spec().name();
    remove(name);
    String others = service.expected().failsRelease() ? otherFailures(state) : "";
    owner.failed(
        new Failure(name, owner.redact(progress.text() + others), progress.failed()),
        service.expected());
  }

  /** The first service whose failure counts may only be the client of the one that is broken. */
  private String otherFailures(StackState state) {
    return watched.values().stream()
        .filter(it -> it.expected().failsRelease())
        .flatMap(
            it ->
                it
                    .openFailure(state)
                    .map(task -> ". Also " + it.spec().name() + ": " + TaskTexts.failure(task))
                    .stream())
        .collect(Collectors.joining());
  }

  private void showFailures(WatchedService service, StackState state) {
    for (Task task : service.takeNewFailures(state)) {
      String remark =
          service.counts(task)
              ? TaskTexts.ifMeantToEnd(task, service.spec().service())
              : ". That does not count, because a service that it may need was starting";
      waiter.show(
          service.spec().name(),
          owner.redact(TaskTexts.failure(task)) + remark + TaskTexts.ifSlow(task, service.spec()));
      if (!service.counts(task) && service.spreadsFailure(state)) {
        waiter.show(
            service.spec().name(),
            "warning: Swarm has not paused the update, and may replace more old tasks. It pauses only for a failure within update_config.monitor");
      }
    }
  }

  private void resumeIfSafe(
      WatchedService service, LiveService live, Progress progress, Optional<String> starting) {
    boolean isSafe =
        live.isReverted()
            ? !live.isUpdateInProgress()
            : progress.isSafeToResume(live) || service.hasHealthyRestoredTask(live);
    if (starting.isEmpty() && isSafe) {
      waiter.waitFor(live.name(), "is resumed");
      service.resumed();
      owner.resume(live, service.spec(), service.expected());
    } else {
      waiter.waitFor(
          live.name(),
          "Swarm has stopped its update, which is resumed when "
              + starting.map(it -> it + " has started").orElse("a task works"));
    }
  }

  private static String aboutOldFault(WatchedService service, LiveService live, StackState state) {
    boolean mayGetNode =
        !service.expected().failsRelease() && live.hasNoNode() && !live.expectsNoNode(state);
    return mayGetNode
        ? "; it is awaited until it has had no node for "
            + LiveService.LAUNCH.toMinutes()
            + " minutes"
        : "";
  }

  private String aboutRoom(LiveService live, StackState state) {
    // An old task that is stopping will free its port and its room.
    if (!live.lacksNode() || live.tasks().stream().anyMatch(it -> it.graceEndsAt().isPresent())) {
      return "";
    }
    String outage = live.hasContainerAtWork() ? "" : "; none of its tasks runs meanwhile";
    if (!state.hasInstances()) {
      return outage + "; Apiarist adds no nodes to this swarm";
    }
    return outage
        + (owner.isNodeLaunching()
            ? "; a node is launching"
            : "; ./apiarist plan says whether a node will be added");
  }
}
