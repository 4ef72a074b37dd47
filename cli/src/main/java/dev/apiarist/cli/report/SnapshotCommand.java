package dev.apiarist.cli.report;

import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.StatsOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes a snapshot of the running cluster, for {@code plan}. */
@Command(
    name = "snapshot",
    header = "Write a snapshot of the cluster to standard output.",
    description = {
      "`plan` and `console` can read the snapshot. It contains names, images and node"
          + " properties. It omits containers' environment variables, arguments and secrets,"
          + " and all service labels except Apiarist's.",
      "A snapshot of an Apiarist cluster includes the groups' limits and settings.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context. In a plain swarm, it groups workers by their labels, size and"
          + " platform.",
      "See docs/api.md#the-snapshot."
    })
public final class SnapshotCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();
  @Mixin private StatsOption stats = new StatsOption();

  @Override
  public Integer call() {
    System.out.print(stats.applyTo(options.swarm(stats)).snapshotText());
    System.out.flush();
    return 0;
  }
}
