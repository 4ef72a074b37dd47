package dev.apiarist.cli.access;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A mixin with which a command also reads the use of a swarm that Apiarist does not run. */
public final class StatsOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private @Nullable DockerStats stats;

  @Option(
      names = "--stats-from",
      paramLabel = "HOST",
      description =
          "For the swarm of your Docker context: run `docker stats` on each node. HOST is a Docker"
              + " host or context with {address} or {name}, such as 'ssh://admin@{address}'.")
  void target(String target) {
    try {
      stats = new DockerStats(target);
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
  }

  boolean isGiven() {
    return stats != null;
  }

  /** Returns the cluster, whose snapshots and reports have the use if the option is given. */
  public Cluster applyTo(Cluster cluster) {
    return stats == null
        ? cluster
        : cluster.with(new MomentaryUsage(stats, note -> System.err.println("apiarist: " + note)));
  }

  /** Refuses the option for a command that reads a file. */
  public void refuseForFile() {
    if (stats != null) {
      throw new ParameterException(
          command.commandLine(),
          "a snapshot has no nodes to ask: add --stats-from when you take the snapshot");
    }
  }
}
