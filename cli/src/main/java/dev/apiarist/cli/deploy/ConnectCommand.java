package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.ContextSetup;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a Docker context for a cluster. */
@Command(
    name = "connect",
    header = "Create a Docker context for a cluster.",
    description = {
      "With this context, `docker` reaches a manager through AWS Session Manager,"
          + " without an open port. This gives you root access to the whole swarm.",
      "For a cluster on AWS, the command adds one line to `~/.ssh/config`.",
      "See docs/access.md#docker-on-your-machine."
    })
public final class ConnectCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Option(names = "--remove", description = "Remove the context.")
  private boolean remove;

  @Override
  public Integer call() {
    if (remove) {
      options.requireName("--remove needs the cluster's name");
      // The cluster may be gone, and the context is on this machine.
      return ContextSetup.run(options.name(), "remove");
    }
    Cluster cluster = options.cluster();
    int status = ContextSetup.connect(cluster);
    if (status == 0) {
      System.out.println("Try it: docker --context " + cluster.name() + " node ls");
    }
    return status;
  }
}
