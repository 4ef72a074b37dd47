package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.StatsOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves a page that shows the cluster, until the user stops it. */
@Command(
    name = "console",
    header = "Show the cluster in your browser.",
    description = {
      "The page shows problems, pending tasks, nodes and what happens next. The"
          + " command prints the page's address, and runs until you press Ctrl+C. Only"
          + " programs on this machine can open the page. The console changes nothing.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context.",
      "See docs/monitoring.md#the-console."
    })
public final class ConsoleCommand implements Callable<Integer> {
  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();
  @Mixin private StatsOption stats = new StatsOption();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "The page's port (default: 8700, or a free port if 8700 is taken).")
  private @Nullable Integer port;

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description = "Show a file written by `snapshot` instead of a running cluster.")
  private @Nullable Path snapshot;

  @Override
  public Integer call() throws InterruptedException {
    try (ConsoleServer server = start(reports())) {
      System.out.println("Open " + server.url() + " (Ctrl+C ends it)");
      new CountDownLatch(1).await();
      return 0;
    }
  }

  private ClusterReports reports() {
    if (snapshot != null) {
      stats.refuseForFile();
      if (!options.name().isEmpty()) {
        throw new CommandException(
            "--snapshot shows a file, not the cluster %s: leave out one of them"
                .formatted(options.name()));
      }
      Map<String, @Nullable Object> saved = ClusterReports.read(snapshot);
      return () -> saved;
    }
    Cluster cluster = stats.applyTo(options.swarm(stats));
    // A local cloud that does not answer ends the command, as an unknown cluster on AWS does.
    cluster.local();
    return cluster.reports();
  }

  private ConsoleServer start(ClusterReports reports) {
    try {
      return port == null ? ConsoleServer.start(reports) : new ConsoleServer(port, reports);
    } catch (IOException taken) {
      throw new CommandException(
          "cannot use port %d: %s".formatted(port, taken.getMessage()), taken);
    } catch (IllegalArgumentException wrong) {
      throw new CommandException("--port must be a number from 0 to 65535", wrong);
    }
  }
}
