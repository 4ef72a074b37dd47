package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a service's specification that say what it needs: its labels, image, program,
 * variables, mounts, secrets, ports, replicas and constraints. It is never written to a swarm.
 *
 * @param key the service's name in the files
 */
record ServiceOutline(StackModel model, String stack, String key) {
  Spec spec() {
    Map<String, String> labels = new TreeMap<>(Json.texts(Json.objectAt(at("deploy"), "labels")));
    labels.put(StackDeployment.NAMESPACE, stack);
    Map<String, ?> placement =
        Map.of("Constraints", Json.textsAt(at("deploy"), "placement", "constraints"));
    Map<String, @Nullable Object> spec = Json.object("Name", inStack(key), "Labels", labels);
    Map<String, ?> restarts =
        Map.of("Condition", Json.textAt(at("deploy"), "any", "restart_policy", "condition"));
    spec.put("Mode", Map.of(mode(), Map.of("Replicas", Json.longAt(at("deploy"), 1, "replicas"))));
    spec.put(
        "UpdateConfig", Map.of("Order", Json.textAt(at("deploy"), "", "update_config", "order")));
    spec.put(
        "TaskTemplate",
        Map.of("ContainerSpec", container(), "Placement", placement, "RestartPolicy", restarts));
    spec.put("EndpointSpec", Map.of("Ports", list("ports").stream().map(this::port).toList()));
    return new Spec(Json.parseObject(Json.write(spec)));
  }

  private String mode() {
    return switch (Json.textAt(at("deploy"), "", "mode")) {
      case "global" -> "Global";
      case "global-job" -> "GlobalJob";
      case "replicated-job" -> "ReplicatedJob";
      default -> "Replicated";
    };
  }

  private Map<String, @Nullable Object> container() {
    Map<String, @Nullable Object> container = Json.object("Image", at("image"));
    container.put("Command", list("entrypoint"));
    container.put(
        "Env",
        Json.texts(Json.objectAt(at("environment"))).entrySet().stream()
            .map(it -> it.getKey() + "=" + it.getValue())
            .toList());
    container.put("Healthcheck", Map.of("Test", healthTest()));
    container.put("Mounts", list("volumes").stream().map(this::mount).toList());
    container.put("Secrets", list("secrets").stream().map(this::secret).toList());
    Quantities.DURATION
        .read(Json.textAt(at("stop_grace_period"), ""))
        .map(Duration::toNanos)
        .ifPresent(it -> container.put("StopGracePeriod", it));
    return container;
  }

  private List<String> healthTest() {
    return Boolean.TRUE.equals(Json.at(at("healthcheck"), "disable"))
        ? List.of("NONE")
        : Json.textsAt(at("healthcheck"), "test");
  }

  private Object mount(@Nullable Object volume) {
    String type = Json.textAt(volume, "volume", "type");
    String source = Json.textAt(volume, "", "source");
    Map<String, @Nullable Object> mount = Json.object("Type", type, "Source", source);
    mount.put("Target", Json.at(volume, "target"));
    mount.put("ReadOnly", Boolean.TRUE.equals(Json.at(volume, "read_only")));
    if (type.equals("volume") && !source.isEmpty()) {
      Object declared = Json.at(model.json(), "volumes", source);
      mount.put("Source", nameOf("volumes", source));
      Map<String, ?> driver =
          Map.of(
              "Name", Json.textAt(declared, "", "driver"),
              "Options", Json.objectAt(declared, "driver_opts"));
      mount.put("VolumeOptions", Map.of("DriverConfig", driver));
    }
    return mount;
  }

  private Object secret(@Nullable Object reference) {
    return Map.of("SecretName", nameOf("secrets", Json.textAt(reference, "", "source")));
  }

  private Object port(@Nullable Object port) {
    return Map.of(
        "PublishedPort", Json.longAt(port, 0, "published"),
        "TargetPort", Json.longAt(port, 0, "target"),
        "Protocol", Json.textAt(port, "tcp", "protocol"),
        "PublishMode", Json.textAt(port, "ingress", "mode"));
  }

  /** Docker gives an external volume or secret its key as its name. */
  private String nameOf(String kind, String declared) {
    return Json.textAt(model.json(), inStack(declared), kind, declared, "name");
  }

  private String inStack(String name) {
    return stack + "_" + name;
  }

  private List<@Nullable Object> list(String name) {
    return Json.listAt(at(name));
  }

  private @Nullable Object at(String name) {
    return Json.at(model.json(), "services", key, name);
  }
}
