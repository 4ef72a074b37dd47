package dev.apiarist.handler;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.ingress.TargetReconciler;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.Journal;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the clients and stores of a function from its environment. Each is created on demand,
 * without any network call.
 */
record Wiring(EnvironmentVariables environment, InstantSource clock, AwsClients aws) {
  private static final String CA_CERTIFICATE = "ca-certificate";
  private static final String CLIENT_CERTIFICATE = "client-certificate";
  private static final String CLIENT_KEY = "client-key";

  Wiring(EnvironmentVariables environment) {
    InstantSource clock = Clock.systemUTC();
    this(environment, clock, AwsClients.of(environment.variables(), clock));
  }

  /** The store encrypts secrets with the KMS key whose ARN is {@code secretsKey}. */
  ParameterStore parameters(Optional<String> secretsKey) {
    return aws.parameters(environment.text("APIARIST_PARAMETERS"), secretsKey);
  }

  LeaseStore leases() {
    return aws.leases(table());
  }

  FirstManagerLease firstManagerLease() {
    return aws.firstManagerLease(table());
  }

  /**
   * Returns the clients for AWS and Docker. The credentials for the managers' Docker API are read
   * from the parameter store on first use.
   */
  ClusterClients cluster() {
    ParameterStore parameters = parameters(Optional.empty());
    Journal journal = aws.journal(table());
    LeaseStore leases = leases();
    return new ClusterClients(
        aws.autoScalingGroups(environment.cluster()),
        aws.instances(),
        aws.nodeDisks(environment.cluster()),
        environment.settings().section("storage", storage -> storage.isTrue("volumes", false))
            ? Optional.of(aws.blockVolumes(environment.cluster()))
            : Optional.empty(),
        environment.optional("APIARIST_USAGE_TABLE").map(aws::usageReports),
        aws.loadSources(
            environment.settings().section("services", LoadPermissions::read),
            () -> environment.text("APIARIST_EVENTS_QUEUE_URL")),
        new DockerSwarmClientFactory(() -> credentials(parameters)),
        parameters,
        aws.backups(),
        journal,
        leases,
        aws.locks(table()),
        clock,
        new JournalWriter.Factory(journal, leases, clock));
  }

  Optional<TargetReconciler.Ingress> ingress() {
    return environment
        .optional("APIARIST_INGRESS_LOAD_BALANCER")
        .map(
            arn ->
                new TargetReconciler.Ingress(
                    aws.loadBalancer(arn, environment.cluster()),
                    environment.text("APIARIST_INGRESS_GROUP"),
                    Duration.parse(environment.text("APIARIST_INGRESS_DEREGISTRATION_WAIT")),
                    environment.optional("APIARIST_INGRESS_PUBLISH").map(PortRange::parse),
                    environment.optional("APIARIST_INGRESS_HTTPS").isPresent()));
  }

  ClusterObserver observer(ClusterClients clients) {
    return new ClusterObserver(
        clients,
        environment.capacity(),
        environment.settings().section("labels", TagLabelMapping::read));
  }

  ControllerTrigger controllerTrigger() {
    return new ControllerTrigger(aws.controllerLease(table()), controllerQueue(), clock);
  }

  ControllerTrigger.Queue controllerQueue() {
    return aws.messages(environment.text("APIARIST_EVENTS_QUEUE_URL"));
  }

  private String table() {
    return environment.text("APIARIST_TABLE");
  }

  private static DockerSwarmClientFactory.Credentials credentials(ParameterStore parameters) {
    Map<String, String> found =
        parameters.get(List.of(CA_CERTIFICATE, CLIENT_CERTIFICATE, CLIENT_KEY));
    return new DockerSwarmClientFactory.Credentials(
        required(found, CA_CERTIFICATE),
        required(found, CLIENT_CERTIFICATE),
        required(found, CLIENT_KEY));
  }

  private static String required(Map<String, String> found, String name) {
    String value = found.get(name);
    if (value == null) {
      throw new IllegalStateException("parameter " + name + " is missing");
    }
    return value;
  }
}
