package dev.apiarist.cli.access;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoints that the server process writes to {@code .apiarist/endpoints.json}.
 *
 * @param accessKey the administrator's access key
 * @param secretKey the administrator's secret key
 * @param stack the stack's name
 * @param outputs the stack's outputs
 * @param loadBalancerPorts the port on 127.0.0.1 of each port of the load balancer
 * @param console the address of the console's page
 */
public record Endpoints(
    String awsEndpoint,
    String accessKey,
    String secretKey,
    String stack,
    Map<String, String> outputs,
    Map<Integer, Integer> loadBalancerPorts,
    String console) {
  private static final String CLUSTER_PREFIX = "/apiarist/";
  private static final String MANAGERS = "managers";

  public Endpoints {
    outputs = Map.copyOf(outputs);
    loadBalancerPorts = Map.copyOf(loadBalancerPorts);
  }

  public static Endpoints read(Checkout checkout) {
    Object file = Json.parse(Checkout.read(checkout.endpointsFile()));
    return new Endpoints(
        Json.textAt(file, "", "awsEndpoint"),
        Json.textAt(file, "", "accessKey"),
        Json.textAt(file, "", "secretKey"),
        Json.textAt(file, "", "stack"),
        Json.texts(Json.objectAt(file, "outputs")),
        EndpointsFile.ports(file),
        Json.textAt(file, "", "console"));
  }

  public String output(String name) {
    String value = outputs.get(name);
    if (value == null) {
      throw new CommandException("the stack has no output " + name);
    }
    return value;
  }

  public String cluster() {
    return output("ParameterPrefix").substring(CLUSTER_PREFIX.length());
  }

  /** A client with the current token. */
  public WebhookClient webhook() {
    String token = parameters("webhook-token").getOrDefault("webhook-token", "");
    return new WebhookClient(output("WebhookUrl"), token);
  }

  public Group managers() {
    return aws().autoScalingGroups(cluster()).groups().stream()
        .filter(group -> group.shortName().equals(MANAGERS))
        .findFirst()
        .orElseThrow(
            () -> new CommandException("the stack has no Auto Scaling group '" + MANAGERS + "'"));
  }

  /**
   * Returns the endpoints of the cloud and its current managers. Updates the file when they
   * changed.
   */
  public EndpointsFile refresh(Checkout checkout, String registry) {
    Map<String, String> tokens = parameters("webhook-token", "alert-token");
    EndpointsFile local =
        new EndpointsFile(
            awsEndpoint,
            accessKey,
            secretKey,
            output("WebhookUrl"),
            tokens.getOrDefault("webhook-token", ""),
            tokens.getOrDefault("alert-token", ""),
            registry,
            inService(checkout),
            stack,
            Optional.ofNullable(loadBalancerPorts.get(80))
                .map(port -> "http://127.0.0.1:" + port)
                .orElse(""),
            loadBalancerPorts);
    if (!local.managers().isEmpty() && !EndpointsFile.read(checkout).equals(Optional.of(local))) {
      local.write(checkout);
    }
    return local;
  }

  private List<EndpointsFile.Manager> inService(Checkout checkout) {
    List<Group.Member> members =
        managers().members().stream().filter(Group.Member::isInService).toList();
    List<EndpointsFile.Manager> managers = new ArrayList<>();
    for (Instance instance :
        InstanceDescriptions.read(aws().instances(), members).found().values()) {
      managers.add(
          new EndpointsFile.Manager(
              instance.id().value(),
              "tcp://" + instance.privateAddress() + ":2376",
              checkout.certificates().toString()));
    }
    managers.sort(Comparator.comparing(EndpointsFile.Manager::instanceId));
    return managers;
  }

  public Endpoints withConsole(String url) {
    return new Endpoints(awsEndpoint, accessKey, secretKey, stack, outputs, loadBalancerPorts, url);
  }

  /** The values of the cluster's parameters, by name. Missing parameters are left out. */
  public Map<String, String> parameters(String... names) {
    return aws().parameters(output("ParameterPrefix")).get(List.of(names));
  }

  /** AWS clients with the administrator's credentials. */
  public AwsClients aws() {
    return AwsClients.of(
        Map.of(
            "AWS_REGION", EndpointsFile.REGION,
            "AWS_ACCESS_KEY_ID", accessKey,
            "AWS_SECRET_ACCESS_KEY", secretKey,
            "AWS_ENDPOINT_URL", awsEndpoint),
        InstantSource.system());
  }
}
