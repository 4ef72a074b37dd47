package dev.apiarist.infra.stack;

import static java.util.Comparator.comparingInt;

import dev.apiarist.cluster.group.TargetGroupSettings;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.json.Json;
import dev.apiarist.settings.CapacitySettings;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables of the functions: the names of resources, and the part of {@code
 * apiarist.yaml} that a function reads. They contain no secrets.
 */
record FunctionEnvironment(
    ClusterConfig config,
    ResourceNames resourceNames,
    String eventsQueueUrl,
    List<String> alarmActions,
    Optional<IngressLoadBalancer> loadBalancer) {
  private static final int LIMIT_BYTES = 4096;

  /**
   * The size of two variables that {@link Functions} adds for the webhook. Each contains the hashes
   * of the current and the previous token.
   */
  private static final int TOKEN_HASHES_BYTES = 326;

  /** The settings for requests and capacity, which the webhook and the controller share. */
  private static final String SCALING =
      "services webhook.coolDown webhook.stabiliseUp webhook.stabiliseDown webhook.alarmRepeat";

  private static final String CAPACITY =
      " labels capacity groups.*.capacity groups.*.scaling.pendingTasks groups.*.sizes";

  /**
   * Returns the variables of a function.
   *
   * @throws ConfigException when they exceed Lambda's limit
   */
  Map<String, String> of(FunctionKind kind) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("APIARIST_CLUSTER", config.cluster().value());
    variables.put("APIARIST_PARAMETERS", resourceNames.parameters());
    if (kind != FunctionKind.SETUP) {
      variables.put("APIARIST_TABLE", resourceNames.table());
    }
    String paths =
        switch (kind) {
          case WEBHOOK -> "webhook services storage.volumes" + CAPACITY;
          case ALARMS -> SCALING + CAPACITY + " storage.volumes";
          case ENROLL ->
              "registryMirror registries metrics.engine image.docker timeouts labels environment"
                  + " swarm storage.volumes metrics.usage capacity.useInterval";
          case CONTROLLER ->
              SCALING
                  + CAPACITY
                  + " timeouts managers.availability metrics swarm"
                  + " storage.volumes";
          case SETUP -> "";
          case NOTIFY -> "notify";
        };
    Map<String, @Nullable Object> settings = new LinkedHashMap<>();
    for (String path : paths.split(" ", -1)) {
      copy(config.settings(), path, settings);
    }
    // Not as scaleDown: on, which the code of 0.7 would follow in an update, without guarding data.
    if (paths.contains(CAPACITY) && Json.at(settings, "capacity", "scaleDown") == null) {
      settings.put(CapacitySettings.SHRINKS_BY_DEFAULT, "true");
    }
    if (kind == FunctionKind.ENROLL || kind == FunctionKind.WEBHOOK) {
      addRoles(
          kind == FunctionKind.ENROLL ? List.of("groups", "arn") : List.of("groups"), settings);
    }
    if (!settings.isEmpty()) {
      variables.put("APIARIST_SETTINGS", Json.write(settings));
    }
    if (paths.contains("services")) {
      variables.put("APIARIST_DEFAULT_WORKER_GROUP", config.defaultGroup().value());
    }
    if (List.of(FunctionKind.ENROLL, FunctionKind.CONTROLLER, FunctionKind.WEBHOOK)
        .contains(kind)) {
      variables.put("APIARIST_EVENTS_QUEUE_URL", eventsQueueUrl);
    }
    if (kind == FunctionKind.CONTROLLER) {
      variables.put("APIARIST_ALARM_ACTIONS", Json.write(alarmActions));
      if (!config.measuresAllGroups()) {
        variables.put(
            "APIARIST_MEASURED_GROUPS",
            Json.write(config.measuredGroups().stream().map(it -> it.name().value()).toList()));
      }
    }
    if (UsageTable.isReadBy(kind, config)) {
      variables.put("APIARIST_USAGE_TABLE", resourceNames.usageTable());
    }
    loadBalancer.ifPresent(balancer -> add(kind, variables, balancer));
    requireSize(kind, variables, settings);
    return variables;
  }

  /** Adds every role, also one that has none of these keys. */
  private void addRoles(List<String> keys, Map<String, @Nullable Object> settings) {
    Map<String, Object> roles = new LinkedHashMap<>();
    for (String name : Json.objectAt(config.settings(), "roles").keySet()) {
      var role = new LinkedHashMap<>(Json.objectAt(config.settings(), "roles", name));
      role.keySet().retainAll(keys);
      roles.put(name, role);
      settings.put("roles", roles);
    }
  }

  private static void add(
      FunctionKind kind, Map<String, String> variables, IngressLoadBalancer balancer) {
    if (kind == FunctionKind.WEBHOOK) {
      variables.put("APIARIST_INGRESS_ADDRESS", balancer.address());
      variables.put("APIARIST_INGRESS_PORTS", Json.write(balancer.ports()));
    } else if (kind == FunctionKind.CONTROLLER) {
      variables.put("APIARIST_INGRESS_GROUP", balancer.group());
      variables.put("APIARIST_INGRESS_LOAD_BALANCER", balancer.arn());
      variables.put(
          "APIARIST_INGRESS_DEREGISTRATION_WAIT",
          TargetGroupSettings.DEREGISTRATION_WAIT.toString());
      balancer
          .publish()
          .ifPresent(range -> variables.put("APIARIST_INGRESS_PUBLISH", range.toString()));
      if (balancer.hasCertificate()) {
        variables.put("APIARIST_INGRESS_HTTPS", "true");
      }
    }
  }

  /** Copies the keys and sections at a path, as the user wrote them. */
  private static void copy(
      Map<String, @Nullable Object> from, String path, Map<String, @Nullable Object> to) {
    String[] names = path.split("\\.", 2);
    for (String name : names[0].equals("*") ? from.keySet() : Set.of(names[0])) {
      if (names.length == 1 && from.containsKey(name)) {
        to.put(name, from.get(name));
      } else if (names.length == 2 && from.get(name) instanceof Map<?, ?> section) {
        Map<String, @Nullable Object> copy = Json.objectAt(to, name);
        copy(Json.asObject(section), names[1], copy);
        if (!copy.isEmpty()) {
          to.put(name, copy);
        }
      }
    }
  }

  /**
   * Checks Lambda's limit, which applies to the size of all variables as one JSON text:
   * https://github.com/github-aws-runners/terraform-aws-github-runner/issues/3594.
   */
  private static void requireSize(
      FunctionKind kind, Map<String, String> variables, Map<String, @Nullable Object> settings) {
    int added = kind == FunctionKind.WEBHOOK ? TOKEN_HASHES_BYTES : 0;
    int size = bytes(Json.write(variables)) + added;
    if (size > LIMIT_BYTES) {
      throw new ConfigException(
          "the environment variables of the function %s have about %d bytes, but Lambda allows %d: shorten %s"
              .formatted(
                  kind.shortName(),
                  size,
                  LIMIT_BYTES,
                  settings.keySet().stream()
                      .sorted(comparingInt(name -> -bytes(Json.write(settings.get(name)))))
                      .limit(2)
                      .map(name -> longestPart(name, Json.objectAt(settings, name)))
                      .collect(Collectors.joining(" or "))));
    }
  }

  /** Returns the name of a section, or that of the key that makes it long. */
  private static String longestPart(String name, Map<String, @Nullable Object> section) {
    int size = bytes(Json.write(section));
    return section.keySet().stream()
        .filter(key -> bytes(Json.write(section.get(key))) > size / 2)
        .findFirst()
        .map(key -> name + "." + key)
        .orElse(name);
  }

  /**
   * Estimates the length of a text after CloudFormation has replaced CDK's tokens. Partition,
   * region and account have at most 14 characters, URLs and ARNs about 100.
   */
  private static int bytes(String text) {
    return text.replaceAll("\\$\\{Token\\[AWS\\.[^]]*]}", "x".repeat(14))
        .replaceAll("\\$\\{Token\\[[^]]*]}", "x".repeat(100))
        .getBytes(StandardCharsets.UTF_8)
        .length;
  }
}
