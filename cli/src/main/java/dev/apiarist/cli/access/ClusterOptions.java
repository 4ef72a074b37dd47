package dev.apiarist.cli.access;

import dev.apiarist.cli.access.Cluster.Place;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * A mixin that chooses a command's {@link Cluster}, and prints the choice to standard error. It
 * reads the arguments, the shell's variables and the local cloud's files. Only {@link #ofContext}
 * calls Docker and AWS.
 */
public abstract sealed class ClusterOptions {
  private final Map<String, String> shell = System.getenv();
  private final Checkout checkout = Checkout.here();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--aws",
      description = "Use the cluster on AWS, with the credentials and the region of your shell.")
  private boolean aws;

  @Option(names = "--local", description = "Use the cluster in the local cloud.")
  private boolean local;

  @Mixin private AwsOptions awsOptions = new AwsOptions();

  private @Nullable Cluster ofContext;
  private String chosenName = "";
  private boolean isContextChosen;
  private boolean hasAnnouncedAws;

  /** The region of the Docker context's cluster, if the shell would choose another. */
  private Optional<String> otherRegion = Optional.empty();

  /** For commands that destroy something. */
  public static final class RequiredName extends ClusterOptions {
    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's name.")
    private String name = "";

    @Override
    public String name() {
      return name;
    }
  }

  /** For all other commands. */
  public static final class OptionalName extends ClusterOptions {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "CLUSTER",
        description =
            "The cluster's name. The command uses the local cloud if it runs a cluster of"
                + " this name, and AWS otherwise (default: the local cloud).")
    private String name = "";

    @Override
    public String name() {
      return name;
    }
  }

  /** What the user typed as the name. Empty if nothing. */
  public abstract String name();

  /** Returns the name of the cluster that was chosen last; empty if there is none. */
  public String chosenName() {
    return chosenName;
  }

  /** Returns the options that a remedy needs to reach the chosen cluster, each after a space. */
  public String remedyOptions() {
    return awsOptions.forRemedies(isContextChosen ? otherRegion : Optional.empty());
  }

  /** Chooses a cluster of Apiarist, which has a name and AWS resources. */
  public Cluster cluster() {
    if (name().isEmpty() && !meansLocalCloudWithoutName()) {
      requireName("name a cluster on AWS, or start the local cloud: ./apiarist up");
    }
    return byName(name());
  }

  /** Like {@link #cluster}, but refuses to guess between the local cloud and AWS. */
  public Cluster unambiguousCluster() {
    if (!aws && !local && isLocalName() && !shellUsesLocalCloud()) {
      throw new CommandException(
          "%s may mean the running local cloud or a cluster on AWS: add --local or --aws"
              .formatted(name()));
    }
    return cluster();
  }

  /** Chooses a cluster for reading. Without a name, it may be any swarm. */
  public Cluster swarm() {
    return ofContext(byName(name()));
  }

  /** Like {@link #swarm()}, but {@code --stats-from} takes every Docker context for a swarm. */
  public Cluster swarm(StatsOption stats) {
    return stats.isGiven() ? byName(name()) : swarm();
  }

  /**
   * Replaces the swarm of a Docker context from {@code connect} with its cluster. Returns any other
   * choice as it is.
   */
  public Cluster ofContext(Cluster chosen) {
    if (!chosen.isForeign()) {
      return chosen;
    }
    if (ofContext == null) {
      ofContext = findClusterOfContext().orElse(chosen);
      ofContext.unchecked().ifPresent(it -> say(it.text()));
    }
    // After a denial, the name might lead a pasted remedy to another account's cluster.
    chosenName =
        ofContext
            .unchecked()
            .filter(UncheckedCluster::isProblem)
            .map(UncheckedCluster::name)
            .orElse(ofContext.name());
    isContextChosen = true;
    return ofContext;
  }

  private Optional<Cluster> findClusterOfContext() {
    ClusterContext context = ClusterContext.current(shell);
    Optional<String> region = context.region();
    if (region.isEmpty()) {
      return context.swarmOfUnknownCloud();
    }
    context.requireRegion(awsOptions);
    if (!region.equals(new AwsLogin(shell, Optional.empty()).knownRegion())) {
      otherRegion = region;
    }
    Cluster found = context.clusterOrSwarm();
    if (found.unchecked().isEmpty()) {
      say(
          "using the cluster %s of your Docker context, on AWS in %s"
              .formatted(found.name(), region.get()));
    }
    return Optional.of(found);
  }

  /** Chooses by a name. Without one, a Docker context stands for its swarm alone. */
  public Cluster byName(String name) {
    chosenName = name;
    isContextChosen = false;
    if (aws && (local || name.isEmpty())) {
      throw wrong(local ? "use either --aws or --local" : "--aws needs the cluster's name");
    }
    Optional<String> running = aws ? Optional.empty() : new Server(checkout).cluster();
    if (name.isEmpty() && !meansLocalCloudWithoutName()) {
      if (!WebhookClient.isConfigured(shell)) {
        // DockerCommandTransport names the context.
        return new Cluster(Place.DOCKER, "", shell);
      }
      if (awsOptions.isGiven()) {
        throw wrong("--profile and --region are not for WEBHOOK_URL: add the cluster's name");
      }
      say("using the cluster at WEBHOOK_URL");
      return new Cluster(Place.WEBHOOK, "", shell);
    }
    if (running.filter(it -> name.isEmpty() || it.equals(name)).isPresent()) {
      awsOptions.refuseForLocalCloud("for a cluster on AWS, add its name and --aws");
      say("using the cluster " + running.get() + " in the local cloud");
      chosenName = running.get();
      return new Cluster(Place.LOCAL, running.get(), shell);
    }
    if (local || name.isEmpty()) {
      throw new UnknownNameException(
          running
              .map(it -> "the local cluster is called %s, not %s".formatted(it, name))
              .orElse(Server.NOT_RUNNING),
          null);
    }
    return onAws(name, running);
  }

  /** Runs a command with the arguments {@code [CLUSTER] [NAME]}, and returns its exit code. */
  public int withPart(String part, ToIntBiFunction<Cluster, String> show) {
    String word = name();
    if (word.isEmpty() || !part.isEmpty()) {
      return show.applyAsInt(byName(word), part);
    }
    if (mayNameForeignPart()) {
      try {
        return show.applyAsInt(byName(""), word);
      } catch (CommandException | DependencyException noSuchPart) {
        // Only now may the metadata service be asked for credentials.
      }
    }
    // One word names a cluster, or else a part of the present one. In the local cloud it is the
    // other way round, so that nobody asks AWS about its parts.
    boolean isPart = mayNameLocalPart();
    try {
      return isPart ? show.applyAsInt(byName(""), word) : show.applyAsInt(byName(word), "");
    } catch (UnknownNameException unknown) {
      if (hasPlace() || (awsOptions.isGiven() && meansLocalCloudWithoutName())) {
        throw unknown;
      }
      try {
        return isPart ? show.applyAsInt(byName(word), "") : showAsPart(word, unknown, show);
      } catch (CommandException | DependencyException failed) {
        if (failed instanceof UnknownNameException) {
          throw new CommandException(unknown.getMessage() + "\n  " + failed.getMessage(), failed);
        }
        // What AWS answers matters more than that there is no Docker swarm.
        boolean hasCluster = ofContext != null && !ofContext.isForeign();
        throw isPart || hasCluster ? failed : unknown;
      }
    }
  }

  /**
   * Shows a word as a part after all, and says why, because a stack may have its cluster's name.
   */
  private int showAsPart(
      String word, UnknownNameException noCluster, ToIntBiFunction<Cluster, String> show) {
    int status = show.applyAsInt(byName(""), word);
    if (hasAnnouncedAws) {
      say("this shows only a part of a swarm: " + noCluster.getMessage());
    }
    return status;
  }

  private Cluster onAws(String name, Optional<String> running) {
    Cluster cluster = Cluster.onAws(name, shell);
    if (shellUsesLocalCloud()) {
      // With --aws, the launcher removes the variables of .apiarist/env.
      say("AWS_ENDPOINT_URL is the local cloud. For AWS, " + (aws ? "unset it" : "add --aws"));
      throw new UnknownNameException("cannot look for a cluster " + name + " on AWS", null);
    }
    say(
        "using the cluster %s on AWS%s%s%s"
            .formatted(
                name,
                new AwsLogin(shell, Optional.empty())
                    .knownRegion()
                    .map(it -> " in " + it)
                    .orElse(""),
                variable("AWS_ENDPOINT_URL").map(url -> " at " + url).orElse(""),
                running.map(it -> ". The local cluster is called " + it).orElse("")));
    hasAnnouncedAws = true;
    return cluster;
  }

  /** Refuses to go on without a name, as wrong arguments. */
  public void requireName(String message) {
    if (name().isEmpty()) {
      throw wrong(message);
    }
  }

  /**
   * Whether the name means a cluster that exists, or {@code --aws} says so. Prints nothing.
   *
   * @param mayAskAws is ignored if only the metadata service could have credentials
   */
  public boolean namesKnownCluster(boolean mayAskAws) {
    if (aws || isLocalName()) {
      return true;
    }
    if (!mayAskAws
        || local
        || shellUsesLocalCloud()
        || new AwsLogin(shell, Optional.empty()).needsMetadataService()) {
      return false;
    }
    try {
      var _ = Cluster.onAws(name(), shell).stack().outputs();
      return true;
    } catch (CommandException | DependencyException unknown) {
      return false;
    }
  }

  /** Returns the choice without a name, unless that is the Docker context. Prints nothing. */
  public Optional<Cluster> clusterWithoutName() {
    if (meansLocalCloudWithoutName()) {
      return new Server(checkout).cluster().map(Cluster::inLocalCloud);
    }
    return WebhookClient.isConfigured(shell)
        ? Optional.of(new Cluster(Place.WEBHOOK, "", shell))
        : Optional.empty();
  }

  public boolean asksForLocalCloud() {
    return local;
  }

  public AwsOptions awsOptions() {
    return awsOptions;
  }

  /** Whether {@code --aws} or {@code --local} is given. */
  public boolean hasPlace() {
    return aws || local;
  }

  /** Whether the local cloud is in use and has another name, so the word may name a part of it. */
  public boolean mayNameLocalPart() {
    return !aws && !awsOptions.isGiven() && meansLocalCloudWithoutName() && !isLocalName();
  }

  /** Whether the word may name a part of a foreign swarm, and no AWS login is set up. */
  public boolean mayNameForeignPart() {
    return !hasPlace()
        && !awsOptions.isGiven()
        && !meansLocalCloudWithoutName()
        && !isLocalName()
        && new AwsLogin(shell, Optional.empty()).needsMetadataService();
  }

  private boolean isLocalName() {
    return new Server(checkout).cluster().equals(Optional.of(name()));
  }

  private boolean meansLocalCloudWithoutName() {
    return local
        || (variable("WEBHOOK_URL").isPresent()
            ? variable("WEBHOOK_URL")
                .equals(EndpointsFile.read(checkout).map(EndpointsFile::webhookUrl))
            : new Server(checkout).cluster().isPresent());
  }

  private boolean shellUsesLocalCloud() {
    return new Server(checkout).isUsedBy(shell);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(shell.get(name));
  }

  private ParameterException wrong(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  private static void say(String choice) {
    System.err.println("apiarist: " + choice);
  }
}
