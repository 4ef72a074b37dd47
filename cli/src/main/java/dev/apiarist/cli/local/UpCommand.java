package dev.apiarist.cli.local;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the local cloud and leaves it running. */
@Command(
    name = "up",
    header = "Start a cluster on this machine and leave it running.",
    description = {
      "The cluster runs in the local cloud, a simulation of AWS. The command prints"
          + " the cluster's endpoints, and how to point `docker` and the AWS tools at them."
          + " In a clone, `.apiarist/local.json` lists the endpoints too.",
      "See docs/local.md."
    })
public final class UpCommand implements Callable<Integer> {
  @Option(
      names = "--existing",
      description =
          "Start another swarm first, and let the cluster join it, to rehearse a"
              + " migration (docs/moving.md#rehearse-it). Cannot be combined with `--config`.")
  private boolean existing;

  @Option(names = "--config", paramLabel = "FILE", description = ConfigurationFile.HELP)
  private @Nullable Path config;

  @Override
  public Integer call() {
    if (existing && config != null) {
      throw new CommandException("--existing writes its own configuration: leave out --config");
    }
    Checkout checkout = Checkout.here();
    Path here = Path.of("").toAbsolutePath();
    Terminal terminal = new Terminal(System.out, InstantSource.system());
    terminal.heading("Starting the local cloud");
    CloudStarter starter = new CloudStarter(checkout, terminal, List.of());
    Thread interrupted =
        new Thread(
            () ->
                Advice.err().println("\nInterrupted. To remove what has started: ./apiarist down"));
    Runtime.getRuntime().addShutdownHook(interrupted);
    EndpointsFile local;
    Optional<IngressConfig> ingress = Optional.empty();
    try {
      if (existing) {
        local = starter.runBesideExistingSwarm();
      } else {
        ConfigurationFile chosen =
            ConfigurationFile.choose(Optional.ofNullable(config), here, checkout);
        ingress = chosen.config().ingress();
        local = starter.run(chosen);
      }
    } finally {
      removeHook(interrupted);
    }
    terminal.plain("");
    terminal.plain(
        existing
            ? "The cluster has joined the swarm (./apiarist takeover demo). To use it:"
            : "The swarm is ready. Workers join within seconds (./apiarist status). To use it:");
    Path file = checkout.environmentFile();
    terminal.plain(
        "  . " + (file.startsWith(here) ? here.relativize(file) : file) + " && docker node ls");
    terminal.plain("  console   " + Endpoints.read(checkout).console() + " (in your browser)");
    site(ingress, local.loadBalancerPorts()).ifPresent(terminal::plain);
    terminal.plain("  webhook   " + local.webhookUrl());
    terminal.plain("  AWS       " + local.awsEndpoint());
    terminal.plain("  registry  " + local.registry());
    terminal.plain("To remove it: ./apiarist down");
    return 0;
  }

  /**
   * Returns the line with the load balancer's address. With a certificate, port 80 redirects to an
   * address that does not exist on this machine.
   */
  static Optional<String> site(Optional<IngressConfig> ingress, Map<Integer, Integer> ports) {
    if (ingress.filter(it -> it.terminatesTls(IngressConfig.HTTPS)).isPresent()) {
      return Optional.ofNullable(ports.get(IngressConfig.HTTPS.number()))
          .map(
              it ->
                  "  port 443  http://127.0.0.1:"
                      + it
                      + " (through the load balancer, without TLS)");
    }
    return Optional.ofNullable(ports.get(IngressConfig.HTTP.number()))
        .map(it -> "  port 80   http://127.0.0.1:" + it + " (through the load balancer)");
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // Ctrl+C has also ended a command of the start. The hook says what to do.
    }
  }
}
