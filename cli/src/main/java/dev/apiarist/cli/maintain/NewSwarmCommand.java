package dev.apiarist.cli.maintain;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.FirstManagerLease;
import java.io.BufferedReader;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Abandons a swarm that has lost all managers, so that the next manager initialises a new one. It
 * refuses while an instance exists that may still have the state of the old swarm.
 */
@Command(
    name = "new-swarm",
    header = "Start over with an empty swarm after losing all managers.",
    description = {
      "Use this command if you have no backup. The next manager creates a new swarm."
          + " The old swarm's services, networks, secrets and configs are lost.",
      "The command refuses to run while any instance may still have the swarm's"
          + " state. It asks you to confirm with the cluster's name.",
      "See docs/runbook.md#recover-the-managers."
    })
public final class NewSwarmCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.RequiredName options = new ClusterOptions.RequiredName();

  @Override
  public Integer call() {
    Cluster cluster = options.unambiguousCluster();
    State state =
        new State(
            LostManagers.of(cluster), cluster.aws().firstManagerLease(cluster.names().table()));
    run(cluster.name(), state, Prompt.standard().in(), Advice.out());
    return 0;
  }

  /** The AWS resources of a cluster. */
  record State(LostManagers managers, FirstManagerLease lease) {}

  /**
   * Asks for the cluster's name and abandons its swarm.
   *
   * @throws CommandException with the reason when nothing was changed
   */
  static void run(String cluster, State state, BufferedReader in, PrintStream out) {
    LostManagers managers = state.managers();
    managers.requireNone(List.of(), List.of());
    out.println(
        """
        Cluster %s has no managers. A new swarm does not have the services, networks, secrets,
        configs and node labels of the old one. To keep them, restore a backup instead:
          ./apiarist restore %s\
        """
            .formatted(cluster, cluster));
    new Prompt(in, out).requireName(cluster, "abandon the old swarm");
    managers.launchInAllSubnets();
    // Their bootstrap may have stopped trying to join.
    managers.group().members().stream()
        .filter(Group.Member::isLaunching)
        .forEach(member -> managers.abandon(member.instance()));
    managers.parameters().delete(List.of(ManagerDirectory.PARAMETER));
    state.lease().reset();
    out.println(
        """

        Done. New managers are launched, and the first one initialises the swarm in about five minutes.
        Then deploy your stacks again.
        The old workers still run containers of the old swarm. Replace them:\
        """);
    managers.groups().groups().stream()
        .filter(group -> group.role() == Node.Role.WORKER)
        .forEach(group -> out.println(refreshCommand(group)));
  }

  private static String refreshCommand(Group group) {
    return """
    aws autoscaling start-instance-refresh --auto-scaling-group-name %s \\
      --preferences '{"ScaleInProtectedInstances": "Refresh", "MinHealthyPercentage": 100}'\
    """
        .formatted(group.name());
  }
}
