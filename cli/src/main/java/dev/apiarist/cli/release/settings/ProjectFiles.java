package dev.apiarist.cli.release.settings;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.Interpolation;
import dev.apiarist.cli.stack.files.StackFile;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What stack files say about their releases. Docker cannot read this for us, because {@code docker
 * stack config} drops some keys of a build without a word.
 *
 * @param files the stack files. The first has the settings
 * @param builds by the variable that gets the image's reference
 */
public record ProjectFiles(
    List<StackFile> files, ReleaseSettings settings, Map<String, Build> builds) {
  public static final String DEFAULT_FILE = "stack.yml";

  private static final String MAIN_IMAGE = "IMAGE";

  /** Reads and checks the files. A message names the line. */
  public static ProjectFiles read(List<String> paths) {
    List<StackFile> files = paths.stream().map(ProjectFiles::open).toList();
    Map<String, Build> builds = new TreeMap<>();
    Path first = Path.of(paths.getFirst());
    ReleaseSettings settings =
        files
            .getFirst()
            .readSettings(
                tree -> {
                  addBuilds(tree, first, builds);
                  return readSettings(tree, first);
                });
    for (StackFile file : files.subList(1, files.size())) {
      // As in Docker, the paths of all files are relative to the first one.
      var _ = file.readSettings(tree -> addLaterBuilds(tree, first, builds));
    }
    ProjectFiles project = new ProjectFiles(files, settings, builds);
    project.requireRepositories();
    return project;
  }

  /** Reads the default file; empty if this folder has none, or one without destinations. */
  public static Optional<ProjectFiles> inThisFolder() {
    boolean isProject =
        Files.isRegularFile(Path.of(DEFAULT_FILE))
            && open(DEFAULT_FILE).text().contains(ReleaseSettings.KEY);
    return isProject ? Optional.of(read(List.of(DEFAULT_FILE))) : Optional.empty();
  }

  private static StackFile open(String file) {
    if (!Files.isRegularFile(Path.of(file))) {
      throw new CommandException(
          "there is no file %s\n  Run the command in your project's folder, or name the stack file with -c. To start a project: ./apiarist init"
              .formatted(file));
    }
    return new StackFile(file);
  }

  private static ReleaseSettings readSettings(Map<String, @Nullable Object> tree, Path file) {
    if (!tree.containsKey(ReleaseSettings.KEY)) {
      throw new CommandException(
          "%s has no section %s with the destinations\n  If another file has it, name that file first. To add the section, see docs/releases.md"
              .formatted(file, ReleaseSettings.KEY));
    }
    return Section.of("", tree).section(ReleaseSettings.KEY, ReleaseSettings::read);
  }

  private static Map<String, Build> addLaterBuilds(
      Map<String, @Nullable Object> tree, Path first, Map<String, Build> builds) {
    if (tree.containsKey(ReleaseSettings.KEY)) {
      throw Section.of("", tree).refusal(ReleaseSettings.KEY, "counts only in the first file");
    }
    Section services = Section.of("", tree).section("services");
    for (String name : services.names()) {
      if (services.section(name).has("build") && !services.section(name).has("image")) {
        throw services
            .section(name)
            .refusal("build", "a later file cannot change a build: use a variable in the first");
      }
    }
    addBuilds(tree, first, builds);
    return builds;
  }

  private static void addBuilds(
      Map<String, @Nullable Object> tree, Path first, Map<String, Build> builds) {
    Section services = Section.of("", tree).section("services");
    for (String name : services.names()) {
      Section service = services.section(name);
      if (service.has("build")) {
        Map<String, @Nullable Object> args = Json.objectAt(tree, "services", name, "build", "args");
        List<String> nullArgs = args.keySet().stream().filter(it -> args.get(it) == null).toList();
        Build build = Build.read(service, nullArgs, folderOf(first));
        String variable = variableOf(service);
        if (!builds.computeIfAbsent(variable, _ -> build).equals(build)) {
          throw service.refusal(
              "image", "another service builds this image differently: use another variable");
        }
      }
    }
  }

  private static String variableOf(Section service) {
    return service
        .text("image")
        .flatMap(Interpolation::onlyVariable)
        .filter(it -> it.matches("([A-Z0-9]+_)*" + MAIN_IMAGE))
        .orElseThrow(
            () ->
                service.refusal(
                    service.has("image") ? "image" : "build",
                    "a service with build needs image: ${IMAGE:?}. A second image needs another variable, such as ${ASSETS_IMAGE:?}"));
  }

  private void requireRepositories() {
    if (!builds.isEmpty() && settings.repository().isEmpty()) {
      throw new CommandException(
          "%s: %s needs the name of the image's repository, such as repository: shop"
              .formatted(files.getFirst().name(), ReleaseSettings.KEY));
    }
  }

  private static Path folderOf(Path file) {
    return file.toAbsolutePath().resolveSibling("").normalize();
  }

  public Path folder() {
    return folderOf(Path.of(files.getFirst().name()));
  }

  /** Returns {@code shop} for {@code IMAGE}, and {@code shop/assets} for {@code ASSETS_IMAGE}. */
  public String repositoryOf(String variable) {
    String main = settings.repository().orElseThrow();
    return variable.equals(MAIN_IMAGE)
        ? main
        : main + "/" + variable.replaceFirst("_IMAGE$", "").toLowerCase(Locale.ROOT);
  }
}
