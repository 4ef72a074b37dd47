package dev.apiarist.cli.init;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.YamlSettings;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file of Docker Compose in a project's folder. {@code init} copies nothing from it, because it
 * usually has a developer's passwords, ports and folders.
 *
 * @param services empty if the file cannot be read
 */
record ComposeFile(String name, Map<String, @Nullable Object> services) {
  static Optional<ComposeFile> in(ProjectFolder folder) {
    return Stream.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
        .filter(folder::has)
        .findFirst()
        .map(it -> new ComposeFile(it, servicesOf(it, folder.read(it))));
  }

  private static Map<String, @Nullable Object> servicesOf(String name, String text) {
    try {
      return Json.objectAt(YamlSettings.tree(name, text), "services");
    } catch (ConfigException unreadable) {
      return Map.of();
    }
  }

  /** Returns the images of its services, one in each line. */
  String images() {
    return services.keySet().stream().map(this::imageOf).collect(Collectors.joining("\n"));
  }

  /** Says what a project's stack file needs from it. */
  List<String> advice(Project project) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "A release reads stack.yml, and not %s. Keep that file for development.".formatted(name));
    lines.add(
        "  Copy the application's variables to `environment` in stack.yml. For passwords, see docs/secrets.md.");
    String others =
        services.keySet().stream()
            .filter(it -> !isReplaced(it, project))
            .sorted()
            .collect(Collectors.joining(", "));
    if (!others.isEmpty()) {
      lines.add(
          "  Copy those of these services that production needs: " + Excerpt.printable(others));
      lines.add(
          "  Give each `networks: [back]` and no `ports`. For their data, see docs/data.md#add-a-volume.");
    }
    lines.add("  " + asItIs());
    return lines;
  }

  /** Says how to deploy it without a project. */
  String asItIs() {
    return "To deploy %s itself, see docs/without-init.md#deploy-your-own-stack-files."
        .formatted(name);
  }

  /** Whether it is the application itself or its database, which stack.yml has too. */
  private boolean isReplaced(String service, Project project) {
    String image = imageOf(service).replaceAll(".*/|[:@].*", "");
    // A service with the application's image, its own command and no port is a worker.
    Map<String, ?> keys = Json.objectAt(services, service);
    boolean isApplication =
        keys.containsKey("build") && (keys.containsKey("ports") || !keys.containsKey("command"));
    return isApplication
        || (project.has(Question.POSTGRES) && image.equals("postgres"))
        || (project.has(Question.MARIADB) && image.matches("mariadb|mysql"));
  }

  private String imageOf(String service) {
    return Json.textAt(services, "", service, "image");
  }
}
