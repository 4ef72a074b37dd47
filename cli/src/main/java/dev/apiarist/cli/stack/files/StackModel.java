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
    return services().stream()
        .flatMap(service -> Json.listAt(json, "services", service, declared.kind()).stream())
        .anyMatch(it -> declared.key().equals(Json.at(it, "source")));
  }
}
