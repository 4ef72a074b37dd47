package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.destination.ProjectOptions;
import dev.apiarist.cli.destination.ResolvedDestination;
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
          + " are pending, why a node stays, and what has happened, as in `status shop"
          + " shop_web`. In a project's folder, `status production` explains a destination, and"
          + " `status production web` one of its services. The command changes nothing.",
      "Without a cluster name or a running local cloud, the command uses the cluster or swarm of"
          + " your Docker context."
    })
public final class StatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();
  @Mixin private ProjectOptions files = new ProjectOptions();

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
    if (json && (watch || !part.isEmpty())) {
      throw new ParameterException(
          spec.commandLine(), "--json prints the whole status once: leave out NAME and --watch");
    }
    // With --json, a word is never a part.
    Optional<ResolvedDestination> destination =
        new StatusTarget(options, files).destination(part.isEmpty() && !json);
    if (json) {
      Cluster cluster = destination.map(ResolvedDestination::cluster).orElseGet(options::swarm);
      System.out.println(Json.write(cluster.reports().status()));
      return 0;
    }
    if (destination.isPresent()) {
      return show(destination.get());
    }
    return options.withPart(part, (cluster, name) -> show(options.ofContext(cluster), name));
  }

  private int show(ResolvedDestination target) {
    ClusterReports reports = target.cluster().reports();
    Map<String, @Nullable Object> answers = reports.read();
    Overview overview = new Overview(answers);
    // A group may have the stack's name.
    String stack = "stack " + target.stack();
    if (!overview.has(stack)) {
      throw new CommandException(
          "the stack %s has no services. To deploy it: ./apiarist release DESTINATION"
              .formatted(target.stack()));
    }
    String name = part.isEmpty() ? stack : target.fullName(part);
    if (!overview.has(name)) {
      throw new CommandException(
          "the stack %s has no service %s. Leave out the name to list its services"
              .formatted(target.stack(), part));
    }
    if (watch) {
      StatusWatch.run(reports, name);
      return 0;
    }
    System.out.print(DetailsText.of(reports, answers, name, ClusterReports.DECISIONS));
    if (part.isEmpty()) {
      Advice.out().print(LastReleaseText.of(target, overview.nodeIds()));
    }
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
