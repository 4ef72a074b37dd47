package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.release.ObservedKind;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cli.stack.release.StackLock;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.port.EngineCompatibility;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What one deployment or rollback works with. */
record Session(
    Swarm swarm,
    Time time,
    Caller caller,
    ClusterFacts cluster,
    Terminal out,
    Options options,
    Interruption interruption) {
  /**
   * The flags of both commands.
   *
   * @param timeout for each of these: the lock, the deployment, and the rollback
   * @param sendsLogin empty unless the user has said whether to send the registry login
   */
  record Options(
      boolean isDryRun,
      boolean isQuiet,
      Duration watch,
      Duration timeout,
      boolean allowsEmptyVolumes,
      Optional<Boolean> sendsLogin) {}

  String stack() {
    return swarm.stack();
  }

  Releases releases() {
    return new Releases(swarm);
  }

  SpecMerger merger() {
    return new SpecMerger(cluster.scaling());
  }

  /** Returns a waiter whose timeout begins now. */
  Waiter waiter() {
    return new Waiter(time, options.timeout(), options.isQuiet() ? _ -> {} : out::line);
  }

  /**
   * Runs a command with the stack's lock. A dry run needs none.
   *
   * @param what such as {@code a deployment}
   */
  void locked(String what, Consumer<Session> command) {
    if (options.isDryRun()) {
      command.accept(this);
      return;
    }
    StackLock lock = StackLock.of(swarm, what, caller.name());
    interruption.cleanUpWith(lock::release);
    lock.hold(
        new Waiter(time, options.timeout(), out::line),
        time,
        guarded -> command.accept(withSwarm(guarded)));
  }

  private Session withSwarm(Swarm other) {
    return new Session(other, time, caller, cluster, out, options, interruption);
  }

  /** Reads what a plan needs. An older manager would leave fields out of it. */
  Situation observe() {
    StackState state = swarm.state();
    Optional<String> loss =
        EngineCompatibility.whyNoEditsThrough(
            state.nodes().stream().filter(swarm::isConnectedTo), state.nodes());
    if (loss.isPresent()) {
      throw new CommandException(loss.get() + "\n  Upgrade that manager, or use a newer one");
    }
    return new Situation(
        stack(),
        state,
        swarm.allServices(),
        releases().read(),
        merger(),
        options.watch(),
        options.allowsEmptyVolumes());
  }

  /**
   * Saves the kinds that the releases of format 4 lack, before a write replaces the tasks that show
   * them. A rollback to such a release needs them.
   */
  Situation decideKinds(Situation situation) {
    Map<String, ObservedKind> kinds = ObservedKind.findNew(situation.history(), situation.state());
    if (!options.isDryRun()) {
      releases().saveKinds(kinds);
    }
    return situation.with(situation.history().withKinds(kinds));
  }

  /** Ends a command: with a success, or with exit status 1 and the faults. */
  void conclude(String summary, List<Failure> faults) {
    if (!faults.isEmpty()) {
      throw new CommandException(Failure.list(summary, faults));
    }
    out.success(Excerpt.printable(summary));
  }

  void concludeDryRun(Plan plan) {
    conclude("this was a dry run: nothing has changed", plan.faults());
  }
}
