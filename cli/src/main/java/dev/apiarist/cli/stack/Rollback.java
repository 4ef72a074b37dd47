package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.plan.RollbackScope;
import dev.apiarist.cli.stack.plan.RollbackTarget;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One run of {@code stack rollback}. */
record Rollback(Session session) {
  /**
   * What to restore.
   *
   * @param services the services to restore whatever the risk; empty for all that are safe
   * @param to the number of the target
   * @param confirmation takes a question, and throws unless the rollback may go on
   */
  record Request(List<String> services, Optional<Long> to, Consumer<String> confirmation) {}

  /**
   * Returns when the earlier release runs, apart from the jobs and the new or removed services that
   * the command has named.
   *
   * @throws CommandException when a changed server is skipped, or a service cannot be restored or
   *     does not work
   */
  static void run(Session unlocked, Request request) {
    unlocked.locked("a rollback", session -> new Rollback(session).planAndRun(request));
  }

  private void planAndRun(Request request) {
    Situation situation = session.decideKinds(session.observe());
    if (situation.state().services().isEmpty()) {
      throw new CommandException("this swarm has no stack " + session.stack());
    }
    List<LiveService> chosen =
        request.services().stream().map(it -> find(it, situation.state())).toList();
    Set<String> names = new TreeSet<>(chosen.stream().map(LiveService::name).toList());
    RollbackTarget targets = new RollbackTarget(situation);
    Release target =
        request
            .to()
            .map(targets::numbered)
            .orElseGet(() -> chosen.isEmpty() ? targets.ofStack() : targets.ofServices(chosen));
    if (request.to().isEmpty()) {
      targets.warning(target).ifPresent(it -> confirm(it, target, request));
    }
    RollbackScope scope =
        chosen.isEmpty() ? new RollbackScope.Stack() : new RollbackScope.Chosen(names);
    Restoration restoration = new Restoration(session, situation, target, scope);
    if (session.options().isDryRun()) {
      session.concludeDryRun(restoration.plan());
      return;
    }
    if (restoration.risksData() && !situation.allowsEmptyVolumes()) {
      request.confirmation().accept("Roll back although a service may lack its files?");
    }
    Restoration.Result result =
        session
            .interruption()
            .during(
                "Only some services may be restored. Run the command again",
                () ->
                    chosen.isEmpty()
                        ? restoreStack(restoration, target, situation.history())
                        : restore(restoration));
    session.conclude(
        result.describe(chosen.isEmpty() ? session.stack() : String.join(", ", names)),
        result.faults());
  }

  private void confirm(String warning, Release target, Request request) {
    session.out().line("warning: " + warning);
    if (!session.options().isDryRun()) {
      request.confirmation().accept("Roll back to release " + target.number() + "?");
    }
  }

  /** After a fault, the same command leads to the same release again. */
  private Restoration.Result restoreStack(
      Restoration restoration, Release target, History history) {
    Releases releases = session.releases();
    releases.begin(target.number());
    releases.save(target.as(Release.State.SUCCEEDED));
    history
        .successes()
        .filter(it -> it.number() > target.number())
        .forEach(it -> releases.save(it.as(Release.State.WITHDRAWN)));
    history.pending().ifPresent(it -> releases.save(it.as(Release.State.FAILED)));
    Restoration.Result result = restore(restoration);
    if (result.faults().isEmpty()) {
      releases.finish();
    }
    return result;
  }

  private static Restoration.Result restore(Restoration restoration) {
    restoration.run(UnaryOperator.identity());
    return restoration.result();
  }

  private LiveService find(String name, StackState state) {
    return state
        .find(name)
        .or(() -> state.find(session.stack() + "_" + name))
        .orElseThrow(
            () ->
                new CommandException(
                    "--service must be one of " + String.join(", ", state.services().keySet())));
  }
}
