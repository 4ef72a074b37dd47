package dev.apiarist.cli.bundled;

import static java.util.Comparator.comparing;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.LastRouter;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Optional;

/** Keeps a {@link LastRouter} while routers are replaced that do not wait for each other. */
record RouterHandover(Swarm swarm, Terminal out) {
  /** Comes before the write of the stack. */
  void begin(StackState state) {
    DeployedService deployed = DeployedService.in(state, ServiceRoutes.ROUTER);
    boolean waitForEachOther = deployed.variable("ROUTERS").isPresent(); // since version 0.6
    deployed
        .live()
        .filter(_ -> !waitForEachOther && deployed.runningTasks() > 1)
        .flatMap(RouterHandover::choose)
        .ifPresent(this::pause);
  }

  /** Takes the node of an interrupted command, or else that of the oldest router. */
  private static Optional<Node> choose(LiveService routers) {
    List<Node> nodes =
        routers.tasks().stream()
            .filter(Task::isRunning)
            .sorted(comparing(Task::created))
            .flatMap(it -> routers.nodeOf(it).stream())
            .toList();
    List<Node> active =
        nodes.stream().filter(it -> it.availability() == Node.Availability.ACTIVE).toList();
    return nodes.stream()
        .filter(LastRouter::awaitsTurn)
        .findFirst()
        .or(() -> active.stream().findFirst().filter(_ -> active.size() > 1));
  }

  private void pause(Node node) {
    out.line(
        node.name()
            + " is paused until the other routers are updated, so that its router keeps serving. Its tasks keep running");
    swarm.change(node.id(), LastRouter.begin(swarm.now()));
  }

  /** Ends the pause when that is safe. Returns what a paused router still waits for. */
  Optional<String> step(LiveService live) {
    if (!live.name().equals(ServiceRoutes.ROUTER)) {
      return Optional.empty();
    }
    return live.nodes().stream()
        .flatMap(it -> LastRouter.on(it).stream())
        .filter(it -> LastRouter.awaitsTurn(it.node()))
        .findFirst()
        .map(it -> step(it, live))
        .or(
            () ->
                live.pausedOutdatedNodes()
                    .filter(Node::isHeld)
                    .findFirst()
                    .map(RouterHandover::describeHold));
  }

  private String step(LastRouter last, LiveService live) {
    Optional<String> why = last.whyWait(live.service(), live.tasks(), live.nodes(), swarm.now());
    if (why.isPresent()) {
      return last.node().name() + " stays paused, because " + why.get();
    }
    try {
      swarm.change(last.node().id(), LastRouter.end(swarm.now()));
      return describeHold(last.node());
    } catch (SwarmException failed) {
      return "cannot end the pause of " + last.node().name() + ": " + failed.reason();
    }
  }

  private static String describeHold(Node node) {
    return "the controller activates " + node.name() + " when that is safe. See ./apiarist status";
  }

  /** Comes after a failure. The controller ends a pause that cannot end now. */
  void abandon() {
    try {
      swarm.state().find(ServiceRoutes.ROUTER).flatMap(this::step).ifPresent(out::line);
    } catch (SwarmException _) {
      // The failure of the command says more.
    }
  }
}
