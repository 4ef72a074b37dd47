package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.ContextSetup;
import dev.apiarist.local.checkout.Checkout;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys a stack to a cluster. */
public abstract class StackCommand implements Callable<Integer> {
  private static final String SETTINGS =
      "Environment variables change the settings. A deployed setting stays unless you set it, and an empty value restores its default.";

  private final BundledStack stack;

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Option(names = "--remove", description = "Remove the stack. Its data stays on the nodes.")
  private boolean remove;

  StackCommand(BundledStack stack) {
    this.stack = stack;
  }

  @Override
  public Integer call() {
    if (remove) {
      options.requireName("--remove needs the cluster's name");
    }
    Cluster cluster = options.cluster();
    int status = ContextSetup.connect(cluster);
    if (status != 0) {
      return status;
    }
    Map<String, String> docker = Map.of("DOCKER_CONTEXT", cluster.name());
    StackInstaller installer = new StackInstaller(Checkout.here(), cluster, docker);
    if (remove) {
      installer.remove(stack);
    } else {
      installer.deploy(stack, System.getenv());
    }
    return 0;
  }

  /** Deploys {@code stacks/monitoring}. */
  @Command(
      name = "monitoring",
      header = "Deploy Prometheus, Alertmanager and Grafana.",
      description = {
        "These tools show metrics, and can scale services by your own alerts. The command creates a Docker context, as"
            + " `connect` does, and deploys `stacks/monitoring` with the webhook's URL and"
            + " token. It then prints how to open Grafana and log in. Run the command again after you"
            + " upgrade Apiarist.",
        SETTINGS,
        "See docs/monitoring.md."
      })
  public static final class Monitoring extends StackCommand {
    public Monitoring() {
      super(new MonitoringStack());
    }
  }

  /** Deploys {@code stacks/logging}. */
  @Command(
      name = "logging",
      header = "Deploy VictoriaLogs, which searches the logs of all containers.",
      description = {
        "Creates a Docker context, as `connect` does, deploys `stacks/logging`, and prints how"
            + " to open the search and log in. Run the"
            + " command again after you upgrade Apiarist.",
        SETTINGS,
        "See docs/monitoring.md#search-all-logs."
      })
  public static final class Logging extends StackCommand {
    public Logging() {
      super(new LoggingStack());
    }
  }

  /** Deploys {@code stacks/ingress}. */
  @Command(
      name = "router",
      header = "Deploy HAProxy, which routes requests by host and path.",
      description = {
        "Creates a Docker context, as `connect` does, deploys `stacks/ingress` on the"
            + " nodes behind the load balancer, and prints the router's address. Run the"
            + " command again after you upgrade Apiarist.",
        SETTINGS,
        "`--remove` also removes the network `proxy`, unless a service uses it.",
        "See docs/traffic.md#routing-by-host-and-path."
      })
  public static final class Router extends StackCommand {
    public Router() {
      super(new RouterStack());
    }
  }

  /** Deploys {@code stacks/demo}. */
  @Command(
      name = "example",
      header = "Deploy the example application.",
      description = {
        "The application's page shows what its replicas are doing. The command creates"
            + " a Docker context, as `connect` does, and deploys `stacks/demo` behind the"
            + " router. Run the command again after you change a file in that folder.",
        "See docs/local.md#the-example-application."
      })
  public static final class Example extends StackCommand {
    public Example() {
      super(new ExampleStack());
    }
  }
}
