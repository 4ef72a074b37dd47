package dev.apiarist.cli.adopt;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.Node;
import dev.apiarist.controller.takeover.TakeoverPlan;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Takeover;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Requests that nodes which Apiarist did not launch are demoted or leave the swarm. */
@Command(
    name = "takeover",
    header = "Replace your own nodes with the cluster's nodes.",
    description = {
      "Without a node or an option, the command lists your own nodes, why some must"
          + " stay, and how to fix that. It removes one node at a time, and never terminates"
          + " a machine.",
      "If a node's tasks do not run elsewhere, the node returns to service. The"
          + " takeover then continues with the other nodes, and exits with status 1.",
      "If you interrupt the command, the controller continues. Use `--stop` to stop"
          + " the takeover, and `leave` to hand the swarm back to your managers.",
      "See docs/moving.md."
    })
public final class TakeoverCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ClusterOptions.RequiredName options = new ClusterOptions.RequiredName();

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "NODE",
      description =
          "The nodes to remove. Give each by its hostname, its private address or the"
              + " start of its ID.")
  private List<String> chosen = new ArrayList<>();

  @Option(
      names = "--managers",
      description = "Demote your managers, except those whose tasks must run on a manager.")
  private boolean managers;

  @Option(
      names = "--all",
      description = "Demote your managers, and remove every node that can leave.")
  private boolean all;

  @Option(
      names = "--force",
      description = "Remove the named nodes even if they have data, jobs or pinned services.")
  private boolean force;

  @Option(
      names = "--stop",
      description = "Stop the takeover, and keep the nodes that have not left yet.")
  private boolean stop;

  @Override
  public Integer call() {
    Cluster cluster = options.cluster();
    run(
        cluster.snapshot(),
        cluster.leases(),
        InstantSource.system(),
        Terminal::pause,
        Advice.out());
    return 0;
  }

  void run(
      ClusterSnapshot snapshot,
      LeaseStore leases,
      InstantSource clock,
      Runnable pause,
      PrintStream out) {
    List<Node> own =
        snapshot.swarm().nodes().stream().filter(node -> node.instance().isEmpty()).toList();
    if (own.isEmpty()) {
      out.println(
          "All nodes belong to the cluster. If its configuration has swarm.join, remove swarm.join and"
              + " swarm.securityGroups, and deploy. If it has swarm.dataPort, keep it: overlay"
              + " networks use this port permanently.");
      return;
    }
    if (chosen.isEmpty() && !managers && !all && !stop) {
      out.print(TakeoverText.listing(snapshot, own));
      return;
    }
    if (stop && (managers || all || !chosen.isEmpty())) {
      throw new CommandException("--stop is for all nodes: use it alone");
    }
    Hostnames hostnames = Hostnames.of(snapshot.swarm().nodes());
    List<Node> named = chosen.stream().map(name -> find(name, own)).toList();
    Takeover.Request request =
        new Takeover.Request(
            clock.instant().toString(),
            ids(own.stream().filter(it -> (managers || all) && it.manager().isPresent())),
            ids((all ? own : named).stream()),
            List.of(),
            force && !all,
            String.join(" ", spec.commandLine().getParseResult().originalArgs()));
    TakeoverPlan plan = TakeoverPlan.ofNewRequest(snapshot, request);
    String reasons = hostnames.in(TakeoverText.reasons(plan, request));
    if (named.stream().anyMatch(node -> !plan.removes(node.id()))) {
      throw new CommandException("nothing has changed\n" + reasons.stripTrailing());
    }
    out.print(reasons);
    out.print(request.force() ? hostnames.in(TakeoverText.overridden(snapshot, named)) : "");
    if (all && own.stream().noneMatch(node -> plan.removes(node.id()))) {
      out.println("No node can leave.");
      // The request is still needed to demote managers, or to replace one that is running.
      if (plan.entries().stream().allMatch(it -> it.action() == TakeoverPlan.Action.KEEP)
          && Takeover.running(new ControllerMemory(leases, clock.instant())).isEmpty()) {
        return;
      }
    }
    TakeoverProgress.follow(request, hostnames, leases, clock, pause, out);
  }

  private Node find(String name, List<Node> own) {
    List<Node> called = Hostnames.find(name, own, Node::hostname);
    List<Node> found =
        own.stream()
            .filter(
                node ->
                    called.contains(node)
                        || node.address().equals(name)
                        || node.id().value().startsWith(name))
            .toList();
    if (found.size() != 1) {
      throw new CommandException(
          found.isEmpty()
              ? "you have no node " + name + " in this swarm: ./apiarist takeover " + options.name()
              : found.size() + " nodes are called " + name + ": use the address or the ID");
    }
    return found.getFirst();
  }

  private static List<String> ids(Stream<Node> nodes) {
    return nodes.map(node -> node.id().value()).toList();
  }
}
