package dev.apiarist.cli.bundled;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings from a service of any version. Each is empty if the service or the setting is
 * missing.
 */
record DeployedService(Optional<LiveService> live) {
  static DeployedService in(StackState state, String name) {
    return new DeployedService(state.find(name));
  }

  Optional<String> variable(String name) {
    return assignment("Env", name);
  }

  Optional<String> sysctl(String name) {
    return Optional.of(Json.textAt(spec(), "", "TaskTemplate", "ContainerSpec", "Sysctls", name))
        .filter(it -> !it.isEmpty());
  }

  Optional<String> flag(String name) {
    return assignment("Args", name);
  }

  private Optional<String> assignment(String list, String name) {
    return Json.textsAt(spec(), "TaskTemplate", "ContainerSpec", list).stream()
        .filter(it -> it.startsWith(name + "="))
        .map(it -> it.substring(name.length() + 1))
        .findFirst();
  }

  boolean mounts(String source) {
    return Json.listAt(spec(), "TaskTemplate", "ContainerSpec", "Mounts").stream()
        .anyMatch(it -> source.equals(Json.at(it, "Source")));
  }

  Optional<Image> image() {
    return live.map(it -> it.spec().image());
  }

  /** Whether the digest is the user's choice. Otherwise Docker has looked it up. */
  boolean isImagePinned() {
    return live.flatMap(it -> it.spec().imageInFile()).filter(Image::hasDigest).isPresent();
  }

  Optional<String> replicas() {
    return live.map(it -> Integer.toString(it.service().replicas().orElse(0)));
  }

  /** Leaves out the constraints that Apiarist has added. */
  List<String> constraints() {
    List<String> constraints = new ArrayList<>();
    live.map(LiveService::service)
        .ifPresent(
            service -> {
              constraints.addAll(DataPin.usersConstraints(service));
              constraints.remove(EvacuationConstraints.EVERYWHERE);
            });
    return constraints;
  }

  Optional<String> endpointMode() {
    return live.map(it -> it.spec().hasVirtualAddress() ? "vip" : "dnsrr");
  }

  Optional<String> portMode() {
    return ports().map(it -> Json.textAt(it, "ingress", "PublishMode")).findFirst();
  }

  /** The text is empty for a service that publishes no port. */
  Optional<String> publishedPort() {
    return live.map(
        _ ->
            ports()
                .map(it -> Long.toString(Json.longAt(it, 0, "PublishedPort")))
                .findFirst()
                .orElse(""));
  }

  long runningTasks() {
    return live.stream().flatMap(it -> it.tasks().stream()).filter(Task::isRunning).count();
  }

  private Stream<Map<String, @Nullable Object>> ports() {
    return Json.listAt(spec(), "EndpointSpec", "Ports").stream().map(it -> Json.objectAt(it));
  }

  private Map<String, @Nullable Object> spec() {
    return live.map(it -> it.spec().json()).orElse(Map.of());
  }
}
