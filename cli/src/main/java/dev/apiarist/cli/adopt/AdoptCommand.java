package dev.apiarist.cli.adopt;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.DockerCommandTransport;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClient;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.pass.Quorum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prepares a cluster that joins the swarm that docker is connected to. */
@Command(
    name = "adopt",
    header = "Prepare a cluster that joins your existing swarm.",
    description = {
      "Writes CLUSTER.yaml for `deploy`, and stores the swarm's manager join token in"
          + " AWS as an encrypted parameter. The cluster's first manager deletes the"
          + " parameter. The command changes nothing in the swarm. You can run it again: an"
          + " existing file is kept.",
      "You need a Docker context for one of your managers, and AWS credentials for"
          + " the swarm's account.",
      "See docs/moving.md."
    })
public final class AdoptCommand implements Callable<Integer> {
  private static final String ADDRESS = "(10|172\\.(1[6-9]|2\\d|3[01])|192\\.168|100)(\\.\\d+)+";

  @Parameters(paramLabel = "CLUSTER", description = "A name for the cluster.")
  private String cluster = "";

  @Mixin AwsOptions awsOptions = new AwsOptions();

  @Override
  public Integer call() {
    DockerSwarmClient swarm = DockerCommandTransport.connect();
    AwsAccess aws = new AwsAccess(System.getenv());
    ParameterStore parameters = aws.clients().parameters("/apiarist/" + cluster);
    Path file = Path.of(cluster + ".yaml");
    Advice.out().print(prepare(swarm, swarm.dataPort(), aws, parameters, file));
    return 0;
  }

  /**
   * Writes the configuration unless it exists, and stores the token.
   *
   * @return the next steps, and what the configuration lacks
   * @throws CommandException when the cluster could not join this swarm, with what to do
   */
  String prepare(
      SwarmClient swarm, int dataPort, AwsAccess aws, ParameterStore parameters, Path file) {
    if (!cluster.matches(AdoptedGroups.NAME)) {
      throw new CommandException(
          "a cluster's name has 1 to 24 lower-case letters, digits and single hyphens, first a letter,"
              + " last no hyphen");
    }
    SwarmState state = swarm.state();
    List<String> managers = AdoptedConfiguration.managersToJoin(state.nodes());
    requireJoinable(swarm, state.nodes(), managers);
    String remarks = "";
    if (!Files.exists(file)) {
      AdoptedConfiguration configuration = AdoptedConfiguration.of(cluster, state, dataPort, aws);
      write(file, configuration.yaml());
      remarks = configuration.remarks();
    } else if (!managers.stream().allMatch(InputFile.CONFIGURATION.text(file)::contains)) {
      remarks = "Your managers have changed. Write in %s: join: %s%n".formatted(file, managers);
    }
    parameters.putSecret(ExistingSwarm.TOKEN, swarm.joinToken(Node.Role.MANAGER));
    return """
        The join token is stored until the cluster's first manager has joined. Read %1$s, then:
          ./apiarist deploy --config %1$s%2$s
        A failed first deployment deletes the token: run this command again before the next one.
        If you give up instead, invalidate the token: docker swarm join-token --rotate manager
        """
            .formatted(file, awsOptions.forRemedies(Optional.empty()))
        + (remarks.isEmpty() ? "" : "\n" + remarks);
  }

  private static void requireJoinable(SwarmClient swarm, List<Node> nodes, List<String> managers) {
    if (nodes.stream().anyMatch(it -> it.isReachableManager() && it.instance().isPresent())) {
      throw new CommandException(
          "an Apiarist cluster has already joined this swarm, so it needs no token");
    }
    // The functions cannot check this for the first manager, which they cannot call yet.
    Optional<String> unsafe = Quorum.of(nodes).whyNotAdd();
    if (unsafe.isPresent()) {
      throw new CommandException(
          "%s%n%s"
              .formatted(
                  unsafe.get(),
                  nodes.stream()
                      .filter(node -> node.manager().isPresent() && !node.isReachableManager())
                      .map(
                          node ->
                              "  docker node demote %1$s && docker node rm --force %1$s"
                                  .formatted(node.id()))
                      .collect(Collectors.joining("\n"))));
    }
    if (swarm.isAutolocked()) {
      throw new CommandException(
          """
          the swarm's managers are locked: Apiarist's would wait for a key after each restart
            docker swarm update --autolock=false\
          """);
    }
    for (String manager : managers) {
      if (!manager.matches(ADDRESS)) {
        throw new CommandException(
            """
            a manager is known to the swarm as %s, which is not a private address in a VPC
              Replace it with a manager that joins with --advertise-addr and its private address.\
            """
                .formatted(manager));
      }
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write " + file, unwritable);
    }
  }
}
