package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.infra.config.YamlSyntax;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The stack files as {@code docker stack config} has merged them. */
record StackModel(Map<String, @Nullable Object> json) {
  static StackModel parse(String yaml) {
    // Docker writes YAML 1.1, in which the separators of lines and paragraphs end a line.
    String lines = yaml.replaceAll("[\\p{Zl}\\p{Zp}]", "\n");
    return new StackModel(Json.objectAt(YamlSyntax.load("docker stack config", lines)));
  }

  /** Returns the version of the file format. */
  String format() {
    return String.valueOf(json.get("version"));
  }

  Set<String> services() {
    return Json.objectAt(json, "services").keySet();
  }

  List<String> dependenciesOf(String service) {
    return Json.textsAt(json, "services", service, "depends_on");
  }

  List<Declared> configsAndSecrets() {
    return Stored.KINDS.stream()
        .flatMap(
            kind ->
                Json.objectAt(json, kind).keySet().stream()
                    .map(key -> new Declared(kind, key, Json.objectAt(json, kind, key))))
        .toList();
  }

  boolean uses(Declared declared) {
    return services().stream().anyMatch(it -> uses(it, declared.kind(), declared.key()));
  }

  /** Whether keys lead into a service, or into a volume, network, config or secret that it uses. */
  boolean isPartOf(String service, List<String> path) {
    if (path.size() < 2) {
      return false;
    }
    return path.getFirst().equals("services")
        ? path.get(1).equals(service)
        : uses(service, path.getFirst(), path.get(1));
  }

  private boolean uses(String service, String kind, String key) {
    Object used = Json.at(json, "services", service, kind);
    return switch (kind) {
      case "networks" ->
          Json.objectAt(used).isEmpty()
              ? key.equals("default")
              : Json.objectAt(used).containsKey(key);
      case "volumes", Stored.CONFIGS, Stored.SECRETS ->
          Json.listAt(used).stream().anyMatch(it -> key.equals(Json.at(it, "source")));
      default -> false;
    };
  }
}
