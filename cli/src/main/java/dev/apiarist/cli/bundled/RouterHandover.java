package dev.apiarist.cli.bundled;

import static java.util.Comparator.comparing;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.LastRouter;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.scheduler.NodeRecheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps a {@link LastRouter} while routers are replaced that do not wait for each other. */
record RouterHandover(Swarm swarm, Terminal out) {
  /**
   * Comes before the write of the stack.
   *
   * @throws CommandException if no node can be paused safely
   */
  void begin(StackState state) {
    DeployedService deployed = DeployedService.in(state, ServiceRoutes.ROUTER);
    boolean waitForEachOther = deployed.variable("ROUTERS").isPresent(); // since version 0.6
    if (!waitForEachOther && deployed.runningTasks() > 1) {
      deployed.live().flatMap(this::choose).ifPresent(this::pause);
    }
  }

  /** Takes the node of an interrupted command, or else prefers that of the oldest router. */
  private Optional<Node> choose(LiveService routers) {
    List<Node> nodes =
        routers.tasks().stream()
            .filter(Task::isRunning)
            .sorted(comparing(Task::created))
            .flatMap(it -> routers.nodeOf(it).stream())
            .toList();
    Optional<Node> paused = nodes.stream().filter(LastRouter::awaitsActivation).findFirst();
    // Not only Ready ones: after a change of the leader, all nodes are unknown.
    List<Node> active =
        nodes.stream().filter(it -> it.availability() == Node.Availability.ACTIVE).toList();
    if (paused.isPresent() || active.size() < 2) {
      return paused;
    }
    return Optional.of(safest(active, routers.service().id()));
  }

  /** Prefers a node that no service needs, because no task can start on a paused node. */
  private Node safest(List<Node> nodes, ServiceId routers) {
    SwarmState all = swarm.stateOfAllStacks();
    NodeRecheck recheck = new NodeRecheck(all.only(it -> !it.service().equals(routers)));
    RemovalCheck needs = new RemovalCheck(all, swarm.now());
    List<String> risks = new ArrayList<>();
    for (Node node :
        nodes.stream().sorted(comparing(it -> needs.whyStayActive(it).isPresent())).toList()) {
      Optional<String> risk = recheck.risk(node);
      if (risk.isEmpty()) {
        needs
            .whyStayActive(node)
            .ifPresent(
                it -> out.line("warning: " + node.name() + " must be paused, although " + it));
        return node;
      }
      risks.add("on " + node.name() + ": " + risk.get());
    }
    throw new CommandException(
        "this update must pause the node of one router, and Swarm could stop other tasks when that pause ends. Fix one of these, or add a node to their group:\n  "
            + String.join("\n  ", risks));
  }

  private void pause(Node node) {
    try {
      swarm.change(node.id(), LastRouter.begin(swarm.now()));
    } catch (SwarmException failed) {
      throw new CommandException(
          "cannot pause " + node.name() + ": " + failed.reason() + ". Run the command again",
          failed);
    }
    out.line(
        node.name()
            + " is paused until the other routers are updated, so that its router keeps serving. Its tasks keep running, but none can start there meanwhile");
    out.line("If this command ends early, the controller activates the node when that is safe");
  }

  /** Ends the pause when that is safe. Returns what a paused router still waits for. */
  Optional<String> step(LiveService live) {
    if (!live.name().equals(ServiceRoutes.ROUTER)) {
      return Optional.empty();
    }
    Optional<LastRouter> last =
        live.nodes().stream()
            .filter(LastRouter::awaitsActivation)
            .flatMap(it -> LastRouter.on(it).stream())
            .findFirst();
    if (last.isPresent()) {
      return Optional.of(endIfSafe(last.get(), live));
    }
    return live.pausedOutdatedNodes()
        .filter(Node::isHeld)
        .findFirst()
        .map(RouterHandover::describeHold);
  }

  private String endIfSafe(LastRouter last, LiveService live) {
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
