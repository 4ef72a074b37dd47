package dev.apiarist.cli.local;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ConfigurationFile;
import dev.apiarist.cli.access.Endpoints;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cli.demo.ClusterWatcher;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cli.deploy.Synth;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.DemoImages;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ExistingNodes;
import dev.apiarist.local.engine.GatewayCheck;
import dev.apiarist.local.engine.HostCheck;
import dev.apiarist.local.engine.ImageRegistry;
import dev.apiarist.local.engine.MachineNetwork;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.Problem;
import dev.apiarist.node.ExistingSwarm;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts a local cloud and waits until its managers are in service. */
public final class CloudStarter {
  static final int AWS_PORT = 4566;
  private static final Duration MANAGERS_LIMIT = Duration.ofMinutes(5);

  private final Checkout checkout;
  private final Terminal terminal;
  private final List<Integer> ports;
  private final Docker docker = new Docker();

  /**
   * @param additionalPorts other loopback ports that must be free
   */
  public CloudStarter(Checkout checkout, Terminal terminal, List<Integer> additionalPorts) {
    this.checkout = checkout;
    this.terminal = terminal;
    this.ports = new ArrayList<>(List.of(AWS_PORT, ImageRegistry.DEFAULT_PORT));
    this.ports.addAll(additionalPorts);
  }

  /**
   * Builds the images, starts the local cloud and waits until all managers are in service.
   *
   * @throws CommandException with the problem and what to do. Containers and logs remain for
   *     inspection until {@code down} removes them
   */
  public EndpointsFile run(ConfigurationFile configuration) {
    return runInAccount(configuration, Set.of());
  }

  /** Like {@link #run(ConfigurationFile)}, with the limits of such an account. */
  public EndpointsFile runInAccount(ConfigurationFile configuration, Set<Trait> account) {
    return run(Optional.of(configuration), account);
  }

  /** Like {@link #run(ConfigurationFile)}, with a cluster that joins a swarm that starts first. */
  public EndpointsFile runBesideExistingSwarm() {
    return run(Optional.empty(), Set.of());
  }

  private EndpointsFile run(Optional<ConfigurationFile> chosen, Set<Trait> account) {
    checkPrerequisites();
    checkout.createState();
    new AccountFile(checkout).write(account);
    NodeImage.TRIXIE.ensure(docker, terminal::line);
    terminal.line("starting the machines' network and an image registry");
    MachineNetwork network = MachineNetwork.open(docker, checkout.installation());
    requireNone(new GatewayCheck(docker).check(network).stream().toList());
    ImageRegistry registry = ImageRegistry.start(docker, network, ImageRegistry.DEFAULT_PORT);
    if (chosen.isPresent()) {
      DemoImages images = new DemoImages(docker, registry.address());
      images.publishWhoami("1");
      images.publishWorker();
    }
    Optional<UntidySwarm> existing =
        chosen.isEmpty() ? Optional.of(startExistingSwarm(network, registry)) : Optional.empty();
    ConfigurationFile configuration = chosen.orElseGet(() -> adopt(existing.orElseThrow()));
    terminal.line("synthesising the " + configuration.describe());
    terminal.line(
        "left out here: %s (docs/local.md#how-it-differs-from-aws)"
            .formatted(String.join(", ", LeftOut.of(configuration.config()))));
    Checkout.writePrivately(checkout.startedConfiguration(), configuration.text());
    Synth.run(checkout, checkout.startedConfiguration());
    terminal.line("starting the local cloud from the template");
    new Server(checkout).start();
    Endpoints endpoints = Endpoints.read(checkout);
    existing.ifPresent(
        swarm ->
            endpoints
                .aws()
                .parameters(endpoints.output("ParameterPrefix"))
                .putSecret(ExistingSwarm.TOKEN, swarm.token("manager")));
    terminal.success("the stack is created: the AWS endpoint is " + endpoints.awsEndpoint());
    terminal.success("watch it in your browser: " + endpoints.console());
    writeCertificates(endpoints);
    awaitManagers(endpoints);
    return endpoints.refresh(checkout, registry.address().forMachines());
  }

  private UntidySwarm startExistingSwarm(MachineNetwork network, ImageRegistry registry) {
    terminal.line("starting an existing swarm: three managers, three workers and ten services");
    return UntidySwarm.start(
        new ExistingNodes(docker, network, registry.address()), _ -> NodeImage.TRIXIE);
  }

  /** Returns the configuration of a cluster that joins the swarm. */
  private ConfigurationFile adopt(UntidySwarm swarm) {
    Path file = checkout.state().resolve("existing.yaml");
    Checkout.writePrivately(file, swarm.adopt("demo"));
    return ConfigurationFile.read(file);
  }

  private void checkPrerequisites() {
    if (new Server(checkout).running().isPresent()) {
      throw new CommandException(
          "the local cloud is already running: ./apiarist status shows it, ./apiarist down removes"
              + " it");
    }
    requireNone(new HostCheck(docker).check(checkout.installation(), ports));
  }

  private static void requireNone(List<Problem> problems) {
    if (!problems.isEmpty()) {
      StringBuilder text = new StringBuilder("cannot start the local cloud:");
      problems.forEach(problem -> text.append("\n  ").append(problem));
      throw new CommandException(text.toString());
    }
  }

  private void awaitManagers(Endpoints endpoints) {
    new ClusterWatcher(terminal, InstantSource.system())
        .until(
            "all managers are in service",
            MANAGERS_LIMIT,
            () -> {
              Group group = endpoints.managers();
              List<String> states =
                  group.members().stream().map(Group.Member::lifecycleState).toList();
              boolean ready =
                  states.size() == group.desired() && states.stream().allMatch("InService"::equals);
              return Observation.of(ready, "managers " + states);
            });
  }

  private void writeCertificates(Endpoints endpoints) {
    Map<String, String> files =
        Map.of(
            "ca-certificate", "ca.pem", "client-certificate", "cert.pem", "client-key", "key.pem");
    endpoints
        .parameters(files.keySet().toArray(String[]::new))
        .forEach(
            (name, text) ->
                Checkout.writePrivately(
                    checkout.certificates().resolve(files.getOrDefault(name, name)), text));
  }

  /** Connects to the running cluster: its Auto Scaling groups, its swarm and its journal. */
  static ClusterProbe connect(Checkout checkout, EndpointsFile local) {
    Endpoints endpoints = Endpoints.read(checkout);
    List<String> addresses =
        local.managers().stream().map(manager -> host(manager.dockerHost())).toList();
    DockerSwarmClientFactory.Credentials credentials =
        new DockerSwarmClientFactory.Credentials(
            Checkout.read(checkout.certificates().resolve("ca.pem")),
            Checkout.read(checkout.certificates().resolve("cert.pem")),
            Checkout.read(checkout.certificates().resolve("key.pem")));
    DockerSwarmClientFactory managers = new DockerSwarmClientFactory(() -> credentials);
    return new ClusterProbe(
        endpoints.aws().autoScalingGroups(endpoints.cluster()),
        () -> managers.connect(addresses),
        endpoints.aws().journal(endpoints.output("TableName")));
  }

  private static String host(String dockerHost) {
    return URI.create(dockerHost).getHost();
  }
}
