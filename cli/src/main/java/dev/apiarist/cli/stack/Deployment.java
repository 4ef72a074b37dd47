package dev.apiarist.cli.stack;

import static java.util.Objects.requireNonNull;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.plan.AddedLabels;
import dev.apiarist.cli.stack.plan.DeploymentPlanner;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.RunningRelease;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** One run of {@code stack deploy}: plan, carry out, and then save the release or roll it back. */
final class Deployment {
  private final Session session;
  private final Situation situation;
  private final Plan plan;
  private final WantedStack wanted;
  private final ReleaseRecord record;
  private final Executor executor;

  /**
   * What to deploy, and how.
   *
   * @param files reads the stack files
   * @param rollsBack whether a failed release is rolled back
   */
  record Request(
      Function<Swarm, WantedStack> files, DeploymentPlanner.Options options, boolean rollsBack) {}

  private Deployment(Session session, Situation situation, Plan plan, WantedStack wanted) {
    this.session = session;
    this.situation = situation;
    this.plan = plan;
    this.wanted = wanted;
    record = new ReleaseRecord(session, situation, plan);
    executor = new Executor(session, situation.history(), wanted.redaction());
  }

  /**
   * Returns when every service of the files works in its new version.
   *
   * @throws CommandException otherwise
   */
  static void run(Session unlocked, Request request) {
    unlocked.locked("a deployment", session -> planAndRun(session, request));
  }

  private static void planAndRun(Session session, Request request) {
    WantedStack wanted = request.files().apply(session.swarm());
    Situation observed = session.decideKinds(session.observe());
    AddedLabels.requireCurrentCluster(
        wanted.services().values().stream().map(WantedService::spec).toList(),
        observed.allServices(),
        session.cluster()::version);
    Optional<Release> running =
        new RunningRelease(
                observed.history(), observed.state(), observed.merger(), observed.watch())
            .find(wanted);
    Situation situation =
        running.map(observed.history()::with).map(observed::with).orElse(observed);
    ImageReader images =
        new ImageReader(session, wanted.imageVolumes(), request.options().resolvesImages());
    Plan plan =
        DeploymentPlanner.plan(wanted, situation, request.options(), images, session.cluster());
    plan.lines().forEach(session.out()::line);
    if (session.options().isDryRun()) {
      session.concludeDryRun(plan);
      return;
    }
    running.ifPresent(it -> saveRunning(session, it));
    new Deployment(session, situation, plan, wanted).carryOut(request);
  }

  private static void saveRunning(Session session, Release running) {
    session.releases().save(running);
    session
        .out()
        .line(
            "the running services are saved as release %d, without a check. A rollback returns to them"
                .formatted(running.number()));
  }

  private void carryOut(Request request) {
    record.begin();
    Optional<Failure> failure = execute();
    Stream.concat(executor.execution().faults.stream(), failure.stream())
        .forEach(executor::printLog);
    if (failure.isPresent()) {
      record.fail(failure.get());
      String result = new FailedRelease(session, situation, executor).handle(request.rollsBack());
      throw new CommandException(
          "the release has failed: " + failure.get().text() + "\n  " + result);
    }
    List<Failure> faults = faults(request.rollsBack());
    if (!request.options().detaches()) {
      succeed(faults);
    } else if (!faults.isEmpty()) {
      session.conclude("the other services of " + session.stack() + " are written", faults);
    }
  }

  private Optional<Failure> execute() {
    String orRollBack =
        situation
            .history()
            .lastSuccess()
            .filter(_ -> record.isNew())
            .map(_ -> ", or run ./apiarist stack rollback " + session.stack())
            .orElse("");
    return session
        .interruption()
        .during(
            "Nothing is rolled back, and Swarm continues with what has been written. Deploy again to go on"
                + orRollBack,
            () -> executor.run(plan));
  }

  /** Returns what is wrong with a release that is not rolled back for it. */
  private List<Failure> faults(boolean removesJobs) {
    List<Failure> faults = new ArrayList<>(plan.faults());
    faults.addAll(executor.execution().faults);
    if (!executor.execution().faults.isEmpty()) {
      FailedJobs jobs =
          new FailedJobs(session, situation.history(), executor.execution(), Optional.empty());
      faults.addAll(removesJobs ? jobs.removeAll() : jobs.leave());
    }
    return faults;
  }

  private void succeed(List<Failure> faults) {
    printOpenKinds();
    long number =
        session
            .interruption()
            .during(
                "The services are deployed. Deploy again to save the release for a rollback",
                this::save);
    String summary = session.stack() + " is deployed as release " + number;
    if (!faults.isEmpty()) {
      summary +=
          ", except for "
              + Failure.subjects(faults)
              + ". The release is not the cause, so nothing is rolled back";
    }
    session.conclude(summary, faults);
  }

  private long save() {
    long number = record.succeed(executor.execution());
    session
        .releases()
        .removeUnusedVersions(wanted)
        .forEach(it -> session.out().line("removed " + it.name() + ", which is no longer used"));
    return number;
  }

  /** Says what the command saw of the services whose files leave their kind open. */
  private void printOpenKinds() {
    Execution done = executor.execution();
    done.seenKinds.forEach(
        (name, seen) -> {
          Kind expected = requireNonNull(done.expectations.get(name)).kind();
          boolean isOpen =
              (expected == Kind.SERVER_OR_JOB || expected == Kind.WORKER)
                  && Workload.declaredKind(requireNonNull(done.specs.get(name)).service())
                      .isEmpty();
          if (isOpen) {
            TaskTexts.countsAs(name, seen).ifPresent(session.out()::line);
          }
        });
  }
}
