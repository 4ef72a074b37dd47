package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the outputs of a cluster's stack. */
@Command(
    name = "output",
    header = "Print an output of the cluster's stack, such as `WebhookUrl`.",
    description = {
      "For example, run `output shop WebhookUrl`, or `output WebhookUrl` for the local cloud.",
      "See docs/labels.md#stack-outputs."
    })
public final class OutputCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "The output (default: all, as lines of `NAME=VALUE`).")
  private String name = "";

  @Override
  public Integer call() {
    // An output's name starts with a capital letter, and a cluster's name has none.
    if (name.isEmpty() && options.name().matches("[A-Z].*")) {
      print(options.byName(""), options.name());
    } else {
      print(options.cluster(), name);
    }
    return 0;
  }

  private void print(Cluster cluster, String wanted) {
    Map<String, String> outputs = new TreeMap<>(outputs(cluster));
    PrintWriter out = spec.commandLine().getOut();
    if (wanted.isEmpty()) {
      outputs.forEach((key, value) -> out.println(key + "=" + value));
    } else if (outputs.containsKey(wanted)) {
      out.println(outputs.get(wanted));
    } else {
      throw new CommandException(
          "the cluster %s has no output %s. It has: %s"
              .formatted(cluster.name(), wanted, String.join(", ", outputs.keySet())));
    }
  }

  private Map<String, String> outputs(Cluster cluster) {
    if (cluster.name().isEmpty()) {
      throw new CommandException(
          "name a cluster on AWS before %s, or start the local cloud: ./apiarist up"
              .formatted(options.name()));
    }
    return cluster.stack().outputs();
  }
}
