package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A config or a secret of the stack files.
 *
 * @param kind one of {@link Stored#KINDS}
 * @param key its name in the files
 */
record Declared(String kind, String key, Map<String, @Nullable Object> json) {
  boolean isSecret() {
    return kind.equals(Stored.SECRETS);
  }

  /** Whether the files choose its name in the swarm, or leave its value to someone else. */
  boolean hasFixedName() {
    return Stream.of("name", "external", "driver").anyMatch(it -> json.get(it) != null);
  }

  Map<String, String> labels() {
    return Json.texts(Json.objectAt(json, "labels"));
  }

  String templateDriver() {
    return Json.textAt(json, "", "template_driver");
  }

  /** Returns where AWS has its value. */
  Optional<String> source() {
    Optional<String> source =
        Optional.ofNullable(labels().get(SecretSource.LABEL)).filter(it -> !it.isBlank());
    if (source.isPresent() && (hasFixedName() || !isSecret())) {
      throw new CommandException(
          "%s: only a secret without name, external and driver can have %s"
              .formatted(place(), SecretSource.LABEL));
    }
    return source;
  }

  boolean hasRegularFile() {
    return Files.isRegularFile(file());
  }

  byte[] readFile() {
    // Without a file, Docker names the folder of the stack file.
    if (Files.isDirectory(file())) {
      throw new CommandException(
          place() + " needs a file. A secret may have apiarist.from instead");
    }
    try {
      return Files.readAllBytes(file());
    } catch (IOException unreadable) {
      throw new CommandException(place() + ": cannot read " + file(), unreadable);
    }
  }

  Path file() {
    return Path.of(Json.textAt(json, "", "file"));
  }

  private String place() {
    return kind + "." + key;
  }
}
