package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows a cluster, or one of its services, nodes and groups. */
@Command(
    name = "status",
    header = "Show problems, groups, nodes, services and recent decisions.",
    description = {
      "With NAME, the command explains one service, stack, node or group: why tasks"
          + " are pending, why a node stays, and what has happened. For example, run `status"
          + " shop_web`, or `status shop shop_web` for a cluster on AWS. The command"
          + " changes nothing.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context."
    })
public final class StatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "A service, a stack, a group, or a node's hostname or ID. Write `'group web'`"
              + " if a service has the same name as the group.")
  private String part = "";

  @Option(
      names = "--watch",
      description =
          "Keep problems, groups, pending tasks and decisions up to date until you press"
              + " Ctrl+C.")
  private boolean watch;

  @Option(
      names = "--json",
      description = "Print the answer of `GET /v1/status` (docs/api.md#the-status).")
  private boolean json;

  @Override
  public Integer call() {
    if (json) {
      return showJson();
    }
    return options.withPart(part, (cluster, name) -> show(options.ofContext(cluster), name));
  }

  private int showJson() {
    if (watch || !part.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--json prints the whole status once: leave out NAME and --watch");
    }
    System.out.println(Json.write(options.swarm().reports().status()));
    return 0;
  }

  private int show(Cluster cluster, String name) {
    ClusterReports reports = cluster.reports();
    if (watch) {
      StatusWatch.run(reports, name);
    } else if (name.isEmpty()) {
      Advice.out().print(text(reports.read(), cluster.isLocal()));
    } else {
      showDetails(cluster, reports, name);
    }
    return 0;
  }

  private static void showDetails(Cluster cluster, ClusterReports reports, String name) {
    Map<String, @Nullable Object> answers = reports.read();
    System.out.print(DetailsText.of(reports, answers, name, ClusterReports.DECISIONS));
    Overview overview = new Overview(answers);
    // Last, because a connection through Session Manager takes seconds.
    if (overview.isStack(name)) {
      Advice.out().print(LastReleaseText.of(cluster, name, overview.nodeIds()));
    }
  }

  private static String text(Map<String, @Nullable Object> reports, boolean isLocal) {
    Checkout checkout = Checkout.here();
    return (isLocal ? EndpointsFile.read(checkout) : Optional.<EndpointsFile>empty())
        .map(
            local ->
                StatusText.of(
                    reports,
                    "CONTAINER",
                    checkout.installation()::nameOf,
                    address -> url(local, address)))
        .orElseGet(() -> StatusText.of(reports, "INSTANCE", id -> id, StatusText::url));
  }

  /**
   * Returns what to open on this machine for a port of the load balancer. Ports that services open
   * are not in the file, as they have the same number here.
   */
  private static String url(EndpointsFile local, String address) {
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    return port == 80
        ? local.loadBalancer()
        : "127.0.0.1:" + local.loadBalancerPorts().getOrDefault(port, port);
  }
}
