package dev.apiarist.cli.adopt;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.Hostnames;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Takeover;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Gives an existing swarm back to its own managers, so that the cluster can be removed. */
@Command(
    name = "leave",
    header = "Hand the swarm back to your own managers.",
    description = {
      "Promotes the nodes that `takeover` demoted back to managers, unless they have"
          + " left the swarm. You can then remove the cluster with `destroy`. Its tasks move"
          + " to your nodes.",
      "See docs/moving.md."
    })
public final class LeaveCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Override
  public Integer call() {
    Cluster cluster = options.cluster();
    run(
        cluster.name(),
        cluster.snapshot().swarm().nodes(),
        cluster.leases(),
        InstantSource.system(),
        Terminal::pause,
        Advice.out());
    return 0;
  }

  static void run(
      String cluster,
      List<Node> nodes,
      LeaseStore leases,
      InstantSource clock,
      Runnable pause,
      PrintStream out) {
    if (nodes.stream().allMatch(node -> node.instance().isPresent())) {
      throw new CommandException(
          "all nodes belong to the cluster, so there are none of your own to give the swarm to");
    }
    List<String> former =
        nodes.stream()
            .filter(node -> node.isReady() && node.instance().isEmpty())
            .filter(node -> node.manager().isEmpty())
            .filter(node -> node.nodeLabels().containsKey(LabelKeys.FORMER_MANAGER))
            .map(node -> node.id().value())
            .toList();
    boolean hasManager =
        nodes.stream().anyMatch(node -> node.isReachableManager() && node.instance().isEmpty());
    if (former.isEmpty() && !hasManager) {
      throw new CommandException(
          """
          none of your own nodes is or was a manager, so the swarm would end with the cluster
            Promote one of them first: docker node promote NODE\
          """);
    }
    TakeoverProgress.follow(
        new Takeover.Request(
            clock.instant().toString(), List.of(), List.of(), former, false, "leave " + cluster),
        Hostnames.of(nodes),
        leases,
        clock,
        pause,
        out);
    List<Node> own =
        nodes.stream().filter(node -> node.isReady() && node.instance().isEmpty()).toList();
    int managers = former.size() + (int) own.stream().filter(Node::isReachableManager).count();
    out.printf(
        "You have %s and %s of your own in the swarm.%s%n",
        ResourceText.count(managers, "manager"),
        ResourceText.count(own.size() - managers, "worker"),
        managers < 3
            ? " Without the cluster, the swarm loses its quorum if one manager fails. Three managers are safer:"
                + " docker node promote NODE"
            : "");
    out.println("To remove the cluster: ./apiarist destroy --config FILE");
  }
}
