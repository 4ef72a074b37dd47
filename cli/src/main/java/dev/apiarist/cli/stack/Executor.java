package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.plan.Page;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.plan.Step.Remove.Purpose;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cli.stack.watch.Watch;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.load.CronLabel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Carries out the plan of a deployment or a rollback, and records what it has done. */
final class Executor implements Watch.Owner {
  private static final int MOST_LOGS = 4;

  private final Session session;
  private final UnaryOperator<String> redaction;
  private final Waiter waiter;
  private final ServiceWriter writer;
  private final Watch watch;
  private final TaskOutput output;
  private final MigrationLogs migrationLogs;
  private final LogExcerpt excerpt = new LogExcerpt();
  private final Execution done = new Execution();
  private final Map<String, String> logins = new HashMap<>();

  /** A failure that ends the plan. */
  private static final class Stop extends RuntimeException {
    private final transient Failure failure;

    Stop(Failure failure) {
      this.failure = failure;
    }
  }

  /**
   * @param redaction hides secrets in logs and in Swarm's errors
   */
  Executor(Session session, History history, UnaryOperator<String> redaction) {
    this.session = session;
    this.redaction = redaction;
    waiter = session.waiter();
    writer = new ServiceWriter(session.swarm(), session.merger(), history, waiter, session.out());
    watch = new Watch(session.swarm(), waiter, session.options().watch(), this);
    output = new TaskOutput(session.out(), redaction);
    migrationLogs = new MigrationLogs(session.swarm(), output);
  }

  Execution execution() {
    return done;
  }

  /**
   * Runs the plan, and returns the failure that has ended it early.
   *
   * @throws CommandException after the timeout, or when someone else changes the stack
   */
  Optional<Failure> run(Plan plan) {
    try (migrationLogs) {
      plan.stages().forEach(this::runStage);
      return Optional.empty();
    } catch (Stop stop) {
      return Optional.of(stop.failure);
    }
  }

  private void runStage(Plan.Stage stage) {
    StackState state = awaitEndOfRuns(stage);
    stage.steps().forEach(it -> done.reached.add(it.subject()));
    for (Step step : stage.steps()) {
      Optional<LiveService> live = state.find(step.subject());
      switch (step) {
        case Step.Write write -> write(write, live);
        case Step.Keep keep -> keep(keep, live);
        case Step.Remove remove -> remove(remove);
        case Step.CheckVersion check -> checkVersion(check);
        case Step.EarlyProbe(Page page) ->
            watch.whenServing(page.service(), () -> probe(step, page, page.earlyRequest()));
        case Step.Probe(Page page) -> probe(step, page, page.request());
        case Step.Check check -> check(check);
        case Step.Skip _ -> live.ifPresent(watch::addBystander);
      }
    }
    switch (stage.end()) {
      case WRITTEN -> {}
      case SERVING -> watch.awaitNewVersions();
      case WATCHED -> finishMigrations(watch.await());
    }
  }

  /** A wait between two writes would leave the first service unwatched. */
  private StackState awaitEndOfRuns(Plan.Stage stage) {
    while (true) {
      StackState state = waiter.read(session.swarm()::state);
      if (stage.end() == Plan.End.WRITTEN
          || stage.steps().stream().noneMatch(it -> mustWait(it, state))) {
        return state;
      }
      waiter.pause();
    }
  }

  private boolean mustWait(Step step, StackState state) {
    Optional<LiveService> live = state.find(step.subject());
    return switch (step) {
      case Step.Write it ->
          it.expected().failsRelease() && writer.waitsForRun(live, it.expected().kind());
      case Step.Remove it ->
          it.purpose() == Purpose.MAKE_WAY && writer.waitsForRun(live, it.kind());
      case Step.Keep _, Step.Skip _, Step.OfPage _, Step.Check _ -> false;
    };
  }

  private void write(Step.Write step, Optional<LiveService> live) {
    done.written.add(step.subject());
    logins.put(step.subject(), step.login());
    attempt(
        step,
        step.expected().failsRelease(),
        () -> {
          watch(writer.write(step, live), step.expected(), live);
          CronLabel.read(step.spec().service())
              .flatMap(cron -> cron.after(session.swarm().now()).findFirst())
              .ifPresent(next -> session.out().line(step.subject() + " runs next at " + next));
        });
  }

  private void keep(Step.Keep step, Optional<LiveService> live) {
    watch(step.spec(), step.expected(), live);
    live.filter(it -> !step.login().isEmpty() && it.survivesNewLogin())
        .ifPresent(it -> renewLogin(it, step.login()));
  }

  /** One attempt only: after any other write, the new login could restart its tasks. */
  private void renewLogin(LiveService live, String login) {
    try {
      session.swarm().write(Optional.of(live), live.spec(), login).forEach(session.out()::line);
    } catch (SwarmException failed) {
      session
          .out()
          .line(
              "warning: "
                  + live.name()
                  + ": its registry login may not be renewed: "
                  + redact(failed.reason()));
    }
  }

  private void watch(Spec spec, Expectation expected, Optional<LiveService> before) {
    done.specs.put(spec.name(), spec);
    done.expectations.put(spec.name(), expected);
    watch.add(spec, expected, before);
  }

  private void remove(Step.Remove step) {
    // A pruned service may still do the work of one that has failed.
    if (step.purpose() == Purpose.PRUNE && !done.faults.isEmpty()) {
      session.out().line(step.subject() + " is not removed, because another service has failed");
      return;
    }
    attempt(
        step,
        step.purpose() == Purpose.MAKE_WAY,
        () -> {
          writer.remove(step.subject(), step.kind());
          done.removed.add(step.subject());
        });
  }

  private void checkVersion(Step.CheckVersion step) {
    String service = step.spec().name();
    Optional<String> reason;
    try {
      reason = step.check().test(step.spec(), step.login(), waiter, it -> printLog(service, it));
    } catch (SwarmException refused) {
      reason = Optional.of(refused.reason());
    }
    if (reason.isPresent()) {
      throw stop(
          step,
          "no user has reached the new version of %s: %s%s"
              .formatted(service, reason.get(), step.advice()));
    }
  }

  private void probe(Step step, Page page, Supplier<Optional<String>> request) {
    waiter.waitFor(step.subject(), "requests " + page.address());
    Optional<String> reason = request.get();
    if (reason.isPresent()) {
      newestRunningTasks(page.service()).forEach(it -> printLog(page.service(), it));
      throw stop(step, reason.get());
    }
  }

  private Stop stop(Step step, String reason) {
    return new Stop(new Failure(step.subject(), Excerpt.printable(redact(reason))));
  }

  /** Only the tasks that have got one of the requests have logged its error. */
  private List<Task> newestRunningTasks(String service) {
    return waiter.read(session.swarm()::state).find(service).stream()
        .flatMap(it -> it.tasks().stream())
        .filter(Task::isRunning)
        .sorted(Comparator.comparing(Task::created).reversed())
        .limit(MOST_LOGS)
        .toList();
  }

  private void check(Step.Check step) {
    waiter.waitFor(step.subject(), "is running");
    int status =
        session.caller().run(step.command(), waiter.remaining()).orElseThrow(waiter::timeout);
    if (status != 0) {
      throw new Stop(new Failure(step.subject(), "it has exited with status " + status));
    }
  }

  /** A migration is removed, so that nothing but the next deployment runs it again. */
  private void finishMigrations(StackState state) {
    for (LiveService live : state.services().values()) {
      if (done.completedMigrations.contains(live.name())) {
        watch.remove(live.name());
        remove(new Step.Remove(live.name(), Kind.JOB, Purpose.MAKE_WAY, "has completed"));
      }
    }
  }

  void printLog(Failure failure) {
    failure.task().ifPresent(it -> printLog(failure.subject(), it));
  }

  /** Prints an excerpt of a task's log, unless it has been printed as that of a migration. */
  private void printLog(String service, Task task) {
    if (!migrationLogs.isFinished(task)) {
      String log = redact(session.swarm().log(task));
      output.print(service, task, excerpt.of(log));
      output.end(service, task, Optional.empty());
      LogExcerpt.cause(log).ifPresent(it -> session.out().line(service + ": " + it));
    }
  }

  private void attempt(Step step, boolean failsRelease, Runnable request) {
    try {
      request.run();
    } catch (SwarmException refused) {
      watch.remove(step.subject());
      fail(new Failure(step.subject(), redact(refused.reason())), failsRelease);
    }
  }

  private void fail(Failure failure, boolean failsRelease) {
    if (failsRelease) {
      throw new Stop(failure);
    }
    done.faults.add(failure);
  }

  @Override
  public void observe(StackState state) {
    for (LiveService live : state.services().values()) {
      if (done.written.contains(live.name()) && Workload.isMigration(live.service())) {
        migrationLogs.update(live);
      }
    }
  }

  @Override
  public void failed(Failure failure, Expectation expected) {
    fail(failure, expected.failsRelease());
  }

  @Override
  public void passed(LiveService live, Kind seen) {
    done.seenKinds.put(live.name(), seen);
    if (Workload.isMigration(live.service())) {
      done.completedMigrations.add(live.name());
    }
  }

  @Override
  public void resume(LiveService live, Spec spec, Expectation expected) {
    // Swarm's own rollback has also restored the earlier login.
    String login = live.isReverted() ? logins.getOrDefault(live.name(), "") : "";
    Step.Write step =
        new Step.Write(
            spec, login, live.givenUp(expected.kind()).isPresent(), expected, "is resumed");
    attempt(
        step,
        expected.failsRelease(),
        () -> done.specs.put(live.name(), writer.write(step, Optional.of(live))));
  }

  @Override
  public String redact(String error) {
    return redaction.apply(error);
  }

  @Override
  public boolean isNodeLaunching() {
    return session.cluster().isNodeLaunching();
  }
}
