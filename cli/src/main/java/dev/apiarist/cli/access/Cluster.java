package dev.apiarist.cli.access;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.infra.config.Name;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.ShellWord;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.checklist.Checklist;
import dev.apiarist.store.LeaseStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a command works on, and the ways to reach it. {@link ClusterOptions} chooses it.
 * Nothing is called before a command needs it.
 */
public final class Cluster {
  /** Where a cluster runs. */
  enum Place {
    LOCAL,
    AWS,
    /** Known only by {@code WEBHOOK_URL} and {@code WEBHOOK_TOKEN}. */
    WEBHOOK,
    /** The swarm of the Docker context. It is only read. */
    DOCKER
  }

  private final Place place;
  private final String name;
  private final Map<String, String> shell;
  private final Checkout checkout = Checkout.here();
  private @Nullable AwsClients aws;
  private Snapshots.UsageSource usage = Snapshots.UsageSource.NONE;
  private Optional<UncheckedCluster> unchecked = Optional.empty();
  private boolean hasNamedAlertToken;
  private boolean isOfContext;

  Cluster(Place place, String name, Map<String, String> shell) {
    this.place = place;
    this.name = name;
    this.shell = shell;
  }

  /**
   * A cluster in the account and region of a shell.
   *
   * @throws UnknownNameException when no cluster can have this name
   */
  public static Cluster onAws(String name, Map<String, String> shell) {
    try {
      return new Cluster(Place.AWS, new Name(name).value(), shell);
    } catch (IllegalArgumentException invalid) {
      throw new UnknownNameException("not a valid cluster name: " + name, invalid);
    }
  }

  /** A cluster in the account that a command has chosen already, perhaps by {@code --profile}. */
  public static Cluster onAws(String name, AwsClients account) {
    Cluster cluster = onAws(name, Map.of());
    cluster.aws = account;
    return cluster;
  }

  /** The cluster of the local cloud, which need not run yet. */
  public static Cluster inLocalCloud(String name) {
    return new Cluster(Place.LOCAL, name, Map.of());
  }

  /** The swarm of the Docker context, in place of its cluster. */
  static Cluster swarmOf(UncheckedCluster cluster, Map<String, String> shell) {
    Cluster swarm = new Cluster(Place.DOCKER, "", shell);
    swarm.unchecked = Optional.of(cluster);
    return swarm;
  }

  /** Returns this cluster, whose swarm the Docker context reaches. */
  Cluster asClusterOfContext() {
    isOfContext = true;
    return this;
  }

  /** Present if this is only the swarm of a cluster. */
  public Optional<UncheckedCluster> unchecked() {
    return unchecked;
  }

  /** Returns this foreign swarm with a source for its use. */
  Cluster with(Snapshots.UsageSource source) {
    if (place != Place.DOCKER) {
      throw new CommandException(
          "--stats-from is for the swarm of a Docker context. Apiarist's nodes report their use"
              + " themselves: leave out the option");
    }
    Cluster measured = new Cluster(place, name, shell);
    measured.usage = source;
    return measured;
  }

  /** Empty for a cluster that only its webhook or the Docker context identifies. */
  public String name() {
    return name;
  }

  public ResourceNames names() {
    return new ResourceNames(new Name(name));
  }

  /** Whether this is the swarm of the Docker context, which has no webhook. */
  public boolean isForeign() {
    return place == Place.DOCKER;
  }

  public boolean isLocal() {
    return place == Place.LOCAL;
  }

  /**
   * The current endpoints of the local cloud. Empty if the cluster runs elsewhere.
   *
   * @throws CommandException when the local cloud has crashed, or is still starting
   */
  public Optional<EndpointsFile> local() {
    if (!isLocal()) {
      return Optional.empty();
    }
    String registry = new Server(checkout).ready().registry();
    return Optional.of(Endpoints.read(checkout).refresh(checkout, registry));
  }

  /**
   * Clients for the cluster's cloud.
   *
   * @throws UnknownNameException when the user has no AWS credentials or no region
   */
  public AwsClients aws() {
    if (isLocal()) {
      new Server(checkout).ready();
      return Endpoints.read(checkout).aws();
    }
    try {
      if (aws == null) {
        aws = new AwsAccess(shell).clients();
      }
      return aws;
    } catch (CommandException | IllegalArgumentException notLoggedIn) {
      throw new UnknownNameException(
          "cannot look for a cluster %s on AWS: %s".formatted(name, notLoggedIn.getMessage()),
          notLoggedIn);
    }
  }

  /** Returns the beginning of a command of the AWS CLI that the user can paste. */
  public String awsCommand() {
    if (isLocal()) {
      return ". %s && aws --endpoint-url %s"
          .formatted(
              ShellWord.quote(checkout.environmentFile().toString()),
              new Server(checkout).ready().awsEndpoint());
    }
    Optional<String> profile = Optional.ofNullable(shell.get("AWS_PROFILE"));
    return "aws" + AwsOptions.asText(Optional.of(aws().region()), profile);
  }

  public ClusterStack stack() {
    return new ClusterStack(aws(), name);
  }

  public AutoScalingGroups groups() {
    return aws().autoScalingGroups(name);
  }

  public LeaseStore leases() {
    return aws().leases(names().table());
  }

  public ParameterStore parameters() {
    return aws().parameters(names().parameters());
  }

  /** Encrypts new secrets with the cluster's key, which costs a call. */
  public ParameterStore secrets() {
    return aws()
        .parameters(
            names().parameters(), Optional.ofNullable(stack().outputs().get("SecretsKeyArn")));
  }

  /** A client with the current token. The caller closes it. */
  public WebhookClient webhook() {
    return local()
        .map(it -> new WebhookClient(it.webhookUrl(), it.webhookToken()))
        .orElseGet(() -> place == Place.AWS ? webhookOnAws() : WebhookClient.of(shell));
  }

  /** People on call may read only the alert token. */
  private WebhookClient webhookOnAws() {
    try {
      return WebhookClient.of(webhookVariables());
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.ACCESS_DENIED) {
        throw failed;
      }
      String token = parameters().get(List.of("alert-token")).getOrDefault("alert-token", "");
      WebhookClient lesser = new WebhookClient(webhookUrl(), token);
      if (!hasNamedAlertToken) {
        hasNamedAlertToken = true;
        System.err.println(
            "apiarist: using the alert token, because you may not read the webhook token. It shows all but the output of failed jobs");
      }
      return lesser;
    }
  }

  private String webhookUrl() {
    return stack().outputs().getOrDefault("WebhookUrl", "");
  }

  /**
   * Returns {@code WEBHOOK_URL}, {@code WEBHOOK_TOKEN} and {@code ALERT_TOKEN}.
   *
   * @throws UnknownNameException when the cluster does not exist, or AWS cannot tell
   */
  public Map<String, String> webhookVariables() {
    String url = webhookUrl();
    Map<String, String> tokens = parameters().get(List.of("webhook-token", "alert-token"));
    return Map.of(
        "WEBHOOK_URL", url,
        "WEBHOOK_TOKEN", tokens.getOrDefault("webhook-token", ""),
        "ALERT_TOKEN", tokens.getOrDefault("alert-token", ""));
  }

  /** Asks the webhook for the status alone. */
  public Map<String, @Nullable Object> status() {
    try (WebhookClient webhook = webhook()) {
      return webhook.status();
    }
  }

  /** The verdicts of {@link Checklist}. */
  public Map<String, @Nullable Object> checklist() {
    if (isForeign()) {
      return new Checklist(DockerCommandTransport.connect().state(), Optional.empty(), List.of())
          .report();
    }
    try (WebhookClient webhook = webhook()) {
      return webhook.checklist();
    }
  }

  /** The status, the decisions and the plan. */
  public ClusterReports reports() {
    if (isLocal()) {
      // The clients for AWS are slow to start, so they renew the file only when it is outdated.
      EndpointsFile file = new Server(checkout).ready();
      return new WebhookReports(
          new WebhookClient(file.webhookUrl(), file.webhookToken()),
          this::webhook,
          status ->
              EndpointsFile.read(checkout)
                  .filter(it -> it.isOutdated(status))
                  .ifPresent(_ -> local()));
    }
    if (place != Place.DOCKER) {
      return ClusterReports.of(this::webhook);
    }
    SwarmClient managers = DockerCommandTransport.connect();
    return () -> readSwarm(managers);
  }

  private Map<String, @Nullable Object> readSwarm(SwarmClient managers) {
    Map<String, @Nullable Object> reports =
        ClusterReports.read(managers, usage, Instant.now().truncatedTo(ChronoUnit.SECONDS));
    unchecked.ifPresent(it -> it.addTo(Json.objectAt(reports, "status")));
    return reports;
  }

  public ClusterSnapshot snapshot() {
    return Snapshots.parse(snapshotText());
  }

  /** A snapshot with one line for each node, service and task. */
  public String snapshotText() {
    if (place == Place.DOCKER) {
      return snapshotOfSwarm();
    }
    try (WebhookClient webhook = webhook()) {
      return Snapshots.take(webhook);
    } catch (WebhookException refused) {
      if (!isOfContext || !refused.isTooLarge()) {
        throw refused;
      }
      System.err.println(
          "apiarist: the snapshot is too large for the webhook. Reading only the swarm, without the groups' limits and settings");
      return snapshotOfSwarm();
    }
  }

  private String snapshotOfSwarm() {
    return Snapshots.take(
        DockerCommandTransport.connect(), usage, Instant.now().truncatedTo(ChronoUnit.SECONDS));
  }
}
