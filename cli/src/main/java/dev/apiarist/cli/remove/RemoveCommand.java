package dev.apiarist.cli.remove;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.destination.DestinationOptions;
import dev.apiarist.cli.destination.EnvFileOption;
import dev.apiarist.cli.destination.ResolvedDestination;
import dev.apiarist.cli.destination.StackVariables;
import dev.apiarist.cli.stack.ShutdownHook;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.LocalVolumes;
import dev.apiarist.cli.stack.release.StackLock;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.DependencyException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes a destination's stack, and its data only if the user says so. */
@Command(
    name = "remove",
    header = "Remove a destination's services, and list what stays.",
    description = {
      "Also removes its networks, its saved releases, and the swarm's copies of its secrets. The cluster stays.",
      "See docs/releases.md#remove-a-destination."
    })
public final class RemoveCommand implements Callable<Integer> {
  /** A volume is detached ten minutes after its last task, and a worker may stop slowly. */
  private static final Duration TIMEOUT = Duration.ofMinutes(45);

  @Mixin private DestinationOptions options = new DestinationOptions();
  @Mixin private EnvFileOption envFiles = new EnvFileOption();

  @Option(
      names = "--delete-data",
      description =
          "Also delete its block volumes with their snapshots, its queues and its secrets.")
  private boolean deletesData;

  @Option(
      names = LocalVolumes.FLAG,
      description =
          "Go on even if a service has files on its node. They are lost with that node, and a later release starts empty.")
  private boolean allowsEmptyVolumes;

  @Option(names = "--dry-run", description = "Only show what would change.")
  private boolean isDryRun;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean isConfirmed;

  @Override
  public Integer call() {
    ResolvedDestination target = options.resolve();
    Terminal out = new Terminal(System.out, Time.REAL);
    out.line(target.describe());
    StackVariables variables = envFiles.variables(options.project(), target);
    try (DockerContext manager = target.openManager()) {
      Swarm swarm = Swarm.connect(manager, target.stack(), Time.REAL);
      StackRemoval stack = new StackRemoval(swarm);
      stack.requireNoOtherUser();
      DestinationData data = new DestinationData(target, variables, swarm);
      RemovalPlan plan = new RemovalPlan(stack.services(), data.find(), deletesData);
      out.plain(plan.text());
      if (!allowsEmptyVolumes) {
        plan.requireNoLoss();
      }
      if (isDryRun) {
        out.success("this was a dry run: nothing has changed");
        return 0;
      }
      if (!isConfirmed) {
        Prompt.standard().confirm(plan.question(target), Terminal.isAttached());
      }
      remove(swarm, plan, data, out);
      out.success(target.destination().name() + " is removed");
      plan.advice(target.destination(), variables.envFileOptions()).forEach(out::plain);
    }
    return 0;
  }

  /** Keeps the lock until the data is gone, so that no release begins to use it. */
  private static void remove(Swarm swarm, RemovalPlan plan, DestinationData data, Terminal out) {
    StackLock lock = StackLock.of(swarm, "a removal", System.getProperty("user.name"));
    Waiter waiter = new Waiter(Time.REAL, TIMEOUT, out::line);
    try (var _ = new ShutdownHook(lock::release)) {
      lock.hold(
          waiter,
          Time.REAL,
          guarded -> {
            new StackRemoval(guarded).run(waiter);
            plan.deleted().forEach(it -> it.awaitUnused().accept(waiter));
            plan.requireNoNewUser(data::find);
            for (Remnant next : plan.deleted()) {
              lock.require();
              out.line("deleting " + next.what());
              next.deletion().run();
            }
          });
    } catch (CommandException | DependencyException failed) {
      throw new CommandException(
          failed.getMessage() + "\n  The removal is incomplete. Run the command again", failed);
    }
  }
}
