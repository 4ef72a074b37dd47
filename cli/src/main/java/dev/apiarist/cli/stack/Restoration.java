package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.RollbackPlanner;
import dev.apiarist.cli.stack.plan.RollbackScope;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Workload.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Brings services back to an earlier release, for a failed deployment or for the user. */
final class Restoration {
  private final Session session;
  private final Situation situation;
  private final Release target;
  private final Plan plan;
  private final boolean risksData;
  private final List<Failure> faults = new ArrayList<>();

  /**
   * What runs after a rollback.
   *
   * @param exceptions the services that do not run as in the target
   */
  record Result(Release target, Set<String> exceptions, List<Failure> faults) {
    String describe(String subject) {
      return subject
          + " is rolled back to release "
          + target.number()
          + (exceptions.isEmpty() ? "" : ", except for " + String.join(", ", exceptions));
    }
  }

  /** Plans it, and prints the plan. */
  Restoration(Session session, Situation situation, Release target, RollbackScope scope) {
    this.session = session;
    this.situation = situation;
    this.target = target;
    RollbackPlanner planner =
        new RollbackPlanner(
            situation,
            target,
            scope,
            new CallerRegistries(session, target),
            session.swarm().storedIds());
    plan = planner.plan();
    risksData = planner.risksData();
    session.out().line("the target of the rollback is " + target.title());
    plan.lines().forEach(session.out()::line);
  }

  Plan plan() {
    return plan;
  }

  boolean risksData() {
    return risksData;
  }

  void run(UnaryOperator<String> redaction) {
    faults.addAll(plan.faults());
    List<Failure> failed = execute(plan, redaction);
    failed.stream().map(this::withNextCommand).forEach(faults::add);
    Plan retreat = retreat(failed);
    retreat.lines().forEach(session.out()::line);
    faults.addAll(execute(retreat, redaction));
  }

  private List<Failure> execute(Plan steps, UnaryOperator<String> redaction) {
    Executor executor = new Executor(session, situation.history(), redaction);
    Optional<Failure> last = executor.run(steps);
    List<Failure> failed =
        Stream.concat(executor.execution().faults.stream(), last.stream()).toList();
    failed.forEach(executor::printLog);
    return failed;
  }

  private Failure withNextCommand(Failure failure) {
    String command = RollbackPlanner.command(session.stack(), target, List.of(failure.subject()));
    return new Failure(
        failure.subject(),
        failure.reason() + "\n    Remove that cause, and then run: " + command,
        failure.task());
  }

  /** A version that works is better than one whose image the nodes cannot get. */
  private Plan retreat(List<Failure> failed) {
    List<Step> steps =
        failed.stream()
            .filter(it -> it.task().filter(task -> task.cause().isOfPull()).isPresent())
            .flatMap(it -> situation.state().find(it.subject()).stream())
            .filter(it -> situation.kindOf(it.spec()) != Kind.JOB && situation.works(it))
            .map(this::writeAgain)
            .toList();
    return new Plan(
        List.of(new Plan.Stage("The services", steps, Plan.End.WATCHED)), List.of(), List.of());
  }

  private Step writeAgain(LiveService live) {
    Expectation expected =
        new Expectation(situation.kindOf(live.spec()), Change.START, Set.of(), false);
    return new Step.Write(
        live.spec(),
        "",
        false,
        expected,
        "cannot get its earlier image, and will return to " + live.spec().image().brief());
  }

  /** Looks at the skipped services once more, because they may have failed meanwhile. */
  Result result() {
    Situation now = session.waiter().read(session::observe);
    List<Failure> all = new ArrayList<>(faults);
    Set<String> exceptions = new TreeSet<>(removedMeanwhile(now));
    for (Step skipped : plan.steps().filter(Step.Skip.class::isInstance).toList()) {
      Optional<LiveService> live = now.state().find(skipped.subject());
      if (live.isPresent() || target.find(skipped.subject()).isPresent()) {
        exceptions.add(skipped.subject());
      }
      live.flatMap(it -> fault(it, now)).ifPresent(all::add);
    }
    all.forEach(it -> exceptions.add(it.subject()));
    return new Result(target, exceptions, all);
  }

  /** A job of the target that fails during the rollback is removed, although no step names it. */
  private List<String> removedMeanwhile(Situation now) {
    return target.services().keySet().stream()
        .filter(it -> situation.state().find(it).isPresent() && now.state().find(it).isEmpty())
        .toList();
  }

  private static Optional<Failure> fault(LiveService live, Situation now) {
    Kind kind = now.kindOf(live.spec());
    if (kind == Kind.JOB) {
      return Optional.of(FailedJobs.warning(live.name())).filter(_ -> FailedJobs.hasFailed(live));
    }
    return Optional.of(
            new Failure(
                live.name(),
                "it is not working. See docker service ps --no-trunc "
                    + live.name()
                    + TaskTexts.ifMeantToEnd(live, kind)))
        .filter(_ -> now.isBroken(live));
  }
}
