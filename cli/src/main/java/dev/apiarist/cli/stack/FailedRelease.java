package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.OvertakenException;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.RollbackPlanner;
import dev.apiarist.cli.stack.plan.RollbackScope;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Failure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Undoes a deployment that has failed, as far as that is safe.
 *
 * @param before what the deployment started from
 * @param deployer has run the deployment's plan
 */
record FailedRelease(Session session, Situation before, Executor deployer) {
  /** Returns the sentences that say what runs now. */
  String handle(boolean rollsBack) {
    Optional<Release> target = before.history().lastSuccess();
    String advice =
        target
            .map(
                it -> "To roll it back: " + RollbackPlanner.command(session.stack(), it, List.of()))
            .orElse(
                "There is no earlier release, so its services stay. To remove them: docker stack rm "
                    + session.stack());
    session.interruption().advise("The release has failed. " + advice);
    FailedJobs jobs = new FailedJobs(session, before.history(), deployer.execution(), target);
    try {
      if (!rollsBack) {
        return Failure.list(advice + migrations(), jobs.leave());
      }
      jobs.removeIdle();
      return target
              .map(it -> rollBack(it, jobs))
              .orElseGet(() -> Failure.list(advice, jobs.removeAll()))
          + migrations();
    } catch (CommandException failed) {
      String next = failed instanceof OvertakenException ? "" : "\n  " + advice;
      return "The rollback has not succeeded either: " + failed.getMessage() + next + migrations();
    }
  }

  private String rollBack(Release target, FailedJobs jobs) {
    RollbackScope scope =
        new RollbackScope.Deployed(
            deployer.execution().reached, before.state(), before.history().unfinished().isEmpty());
    Restoration restoration =
        session.waiter().read(() -> new Restoration(session, session.observe(), target, scope));
    List<Failure> leftJobs;
    try {
      restoration.run(deployer::redact);
    } finally {
      leftJobs = jobs.removeAll();
    }
    Restoration.Result result = restoration.result();
    if (result.exceptions().isEmpty()) {
      session.releases().finish();
    }
    String summary =
        result.exceptions().isEmpty() && !hasChangedServers(restoration.plan())
            ? "No server has changed, and " + target.title() + " still runs"
            : result.describe("It");
    return Failure.list(
        summary, Stream.concat(result.faults().stream(), leftJobs.stream()).distinct().toList());
  }

  private boolean hasChangedServers(Plan rollback) {
    return rollback
        .steps()
        .anyMatch(
            it ->
                !(it instanceof Step.Keep) || deployer.execution().written.contains(it.subject()));
  }

  private String migrations() {
    Set<String> completed = deployer.execution().completedMigrations;
    return completed.isEmpty()
        ? ""
        : "\n  The migration " + String.join(", ", completed) + " has run, and is not undone";
  }
}
