package dev.apiarist.cli.local;

import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cli.demo.Demo;
import dev.apiarist.cli.demo.ReliefSteps;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.Alertmanager;
import dev.apiarist.local.engine.Docker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the demo on this machine: scales a cluster up and down and replaces a killed node. */
@Command(
    name = "demo",
    header = "Start a cluster, scale it, break a node, and clean up.",
    description = {
      "The cluster runs on this machine. The exit status is 0 only if every step" + " succeeds.",
      "See docs/local.md."
    })
public final class DemoCommand implements Callable<Integer> {
  private static final int LOG_LINES = 40;

  @Option(
      names = "--keep",
      description =
          "Leave the cluster running. Inspect it with `status`, and remove it with" + " `down`.")
  private boolean keep;

  @Option(
      names = "--monitoring",
      description =
          "Show scaling by alerts instead. Prometheus, Alertmanager and node-exporter run"
              + " in the swarm. One alert adds a node under load, and another removes a node"
              + " when the load drops.")
  private boolean monitoring;

  @Override
  public Integer call() {
    Checkout checkout = Checkout.here();
    Terminal terminal = new Terminal(System.out, InstantSource.system());
    boolean finished = false;
    try {
      terminal.heading("1. Build the images, synthesise the stack and start the local cloud");
      List<Integer> ports = monitoring ? List.of() : List.of(Alertmanager.DEFAULT_PORT);
      ConfigurationFile configuration = ConfigurationFile.read(checkout.configuration());
      EndpointsFile local =
          new CloudStarter(checkout, terminal, ports)
              .run(monitoring ? configuration : ReliefSteps.prepare(configuration));
      ClusterProbe cluster = CloudStarter.connect(checkout, local);
      Demo demo = new Demo(checkout, terminal, new Docker(), InstantSource.system());
      if (monitoring) {
        demo.runMonitoring(local, cluster);
      } else {
        demo.run(local, cluster);
      }
      finished = true;
    } finally {
      conclude(checkout, terminal, finished);
    }
    terminal.plain("Next, start a project of your own: ./apiarist init my-app");
    return 0;
  }

  private void conclude(Checkout checkout, Terminal terminal, boolean finished) {
    if (keep) {
      terminal.plain(
          "The cluster is still running. ./apiarist status shows it, ./apiarist down removes it.");
      return;
    }
    if (!finished) {
      printLogs(checkout, terminal);
    }
    new Server(checkout).remove();
    terminal.line("the local cloud is removed");
  }

  /** Prints the last lines of every log, because the logs are deleted after a failed run. */
  private static void printLogs(Checkout checkout, Terminal terminal) {
    try (Stream<Path> files = Files.walk(checkout.state())) {
      for (Path log : files.filter(DemoCommand::isLog).sorted().toList()) {
        List<String> lines = Files.readAllLines(log);
        terminal.plain("---- last lines of " + log);
        lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()).forEach(terminal::plain);
      }
    } catch (IOException unreadable) {
      terminal.plain("(cannot read the logs: " + unreadable.getMessage() + ")");
    }
  }

  /** Crash reports of the JVM are excluded because they are long. */
  private static boolean isLog(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".log") && !name.startsWith("hs_err");
  }
}
