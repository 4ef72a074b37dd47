package dev.apiarist.local.checkout;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ShellWord;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code .apiarist/local.json}: the endpoints of the running local cloud. The file contains the
 * webhook's tokens and the administrator's credentials, so only its owner can read it.
 *
 * @param accessKey the administrator's access key
 * @param secretKey the administrator's secret key, which is new at each start
 * @param webhookUrl scheme and host, without a path such as {@code /v1/status}
 * @param webhookToken the owner's token, which allows every request
 * @param alertToken the token for alerts and metrics
 * @param registry {@code host:port} of the registry that nodes pull images from
 * @param stack the CloudFormation stack's name
 * @param loadBalancer the URL of the load balancer's port 80. Empty without this port
 * @param loadBalancerPorts the port on 127.0.0.1 of each port of the load balancer
 */
public record EndpointsFile(
    String awsEndpoint,
    String accessKey,
    String secretKey,
    String webhookUrl,
    String webhookToken,
    String alertToken,
    String registry,
    List<Manager> managers,
    String stack,
    String loadBalancer,
    Map<Integer, Integer> loadBalancerPorts) {
  public static final String REGION = "us-east-1";
  private static final Duration DOCKER_LIMIT = Duration.ofMinutes(2);

  public EndpointsFile {
    managers = List.copyOf(managers);
    loadBalancerPorts = Map.copyOf(loadBalancerPorts);
  }

  /**
   * A manager's Docker API.
   *
   * @param dockerHost the value of {@code DOCKER_HOST}
   * @param certPath the value of {@code DOCKER_CERT_PATH}
   */
  public record Manager(String instanceId, String dockerHost, String certPath) {
    /** The variables that connect docker to this manager. */
    public Map<String, String> environment() {
      return Map.of(
          "DOCKER_HOST", dockerHost, "DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", certPath);
    }
  }

  /**
   * Runs docker against the first manager.
   *
   * @param variables environment variables for the stack file
   */
  public void docker(Map<String, String> variables, String... arguments) {
    Map<String, String> environment = new LinkedHashMap<>(variables);
    environment.putAll(managers.getFirst().environment());
    List<String> command = new ArrayList<>(List.of("docker"));
    command.addAll(List.of(arguments));
    Command.run(DOCKER_LIMIT, environment, command)
        .required("docker " + arguments[0] + " " + arguments[1]);
  }

  /** Reads the file. Empty when the local cloud is not running. */
  public static Optional<EndpointsFile> read(Checkout checkout) {
    if (!Files.exists(checkout.localFile())) {
      return Optional.empty();
    }
    Object file = Json.parse(Checkout.read(checkout.localFile()));
    return Optional.of(
        new EndpointsFile(
            Json.textAt(file, "", "awsEndpoint"),
            Json.textAt(file, "", "accessKey"),
            Json.textAt(file, "", "secretKey"),
            Json.textAt(file, "", "webhookUrl"),
            Json.textAt(file, "", "webhookToken"),
            Json.textAt(file, "", "alertToken"),
            Json.textAt(file, "", "registry"),
            Json.listAt(file, "managers").stream()
                .map(
                    it ->
                        new Manager(
                            Json.textAt(it, "", "instanceId"),
                            Json.textAt(it, "", "dockerHost"),
                            Json.textAt(it, "", "certPath")))
                .toList(),
            Json.textAt(file, "", "stack"),
            Json.textAt(file, "", "loadBalancer"),
            ports(file)));
  }

  /** Reads the member {@code loadBalancerPorts} of a file. */
  public static Map<Integer, Integer> ports(@Nullable Object file) {
    Map<String, @Nullable Object> ports = Json.objectAt(file, "loadBalancerPorts");
    return ports.keySet().stream()
        .collect(toMap(Integer::valueOf, it -> (int) Json.longAt(ports, 0, it)));
  }

  /** Whether an answer of {@code /v1/status} has other managers in service than this file. */
  public boolean isOutdated(Map<String, @Nullable Object> status) {
    List<String> inService =
        Json.listAt(status, "groups").stream()
            .filter(group -> "manager".equals(Json.at(group, "role")))
            .flatMap(group -> Json.listAt(group, "instances").stream())
            .filter(instance -> "InService".equals(Json.at(instance, "state")))
            .map(instance -> Json.textAt(instance, "", "instance"))
            .sorted()
            .toList();
    return !inService.isEmpty()
        && !inService.equals(managers.stream().map(Manager::instanceId).sorted().toList());
  }

  /** Writes the file, and {@code .apiarist/env} with the same endpoints for a shell. */
  public void write(Checkout checkout) {
    Checkout.writeJson(checkout.localFile(), this);
    String exports =
        environment().entrySet().stream()
            .map(it -> "export %s=%s\n".formatted(it.getKey(), ShellWord.quote(it.getValue())))
            .collect(joining());
    Checkout.writePrivately(checkout.environmentFile(), exports);
  }

  /** The variables for commands that use the local cloud. */
  public Map<String, String> environment() {
    Map<String, String> variables = new TreeMap<>(managers.getFirst().environment());
    variables.put("AWS_ENDPOINT_URL", awsEndpoint);
    variables.put("AWS_REGION", REGION);
    variables.put("AWS_DEFAULT_REGION", REGION);
    variables.put("AWS_ACCESS_KEY_ID", accessKey);
    variables.put("AWS_SECRET_ACCESS_KEY", secretKey);
    variables.put("WEBHOOK_URL", webhookUrl);
    variables.put("WEBHOOK_TOKEN", webhookToken);
    variables.put("ALERT_TOKEN", alertToken);
    variables.put("REGISTRY", registry);
    variables.put("LOAD_BALANCER", loadBalancer);
    return variables;
  }
}
