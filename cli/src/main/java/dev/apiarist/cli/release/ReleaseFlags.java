package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.stack.DeployFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code release}. */
final class ReleaseFlags {
  @Mixin DeployFlags deploy = new DeployFlags();

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "Release this image, and do not build: a tag from `stack releases`, or a full reference. With several images, write VARIABLE=IMAGE. Can be repeated.")
  private List<String> images = new ArrayList<>();

  @Option(
      names = "--resolve-image",
      paramLabel = "WHEN",
      description = "Ask the registry for digests: `always`, `changed` (default) or `never`.")
  String resolveImage = "changed";

  @Option(names = "--create-only", description = "Create what is missing, and release nothing.")
  boolean createsOnly;

  void requireValidResolveImage() {
    if (!resolveImage.matches("always|changed|never")) {
      throw new CommandException("--resolve-image must be always, changed or never");
    }
  }

  /** Returns the images of {@code --image}, by their variables. */
  Map<String, String> images(ProjectFiles project) {
    Set<String> variables = project.builds().keySet();
    Map<String, String> named = new TreeMap<>();
    for (String image : images) {
      String[] parts = image.split("=", 2);
      if (parts.length == 1 && variables.size() == 1) {
        named.put(variables.iterator().next(), image);
      } else if (parts.length == 2 && variables.contains(parts[0])) {
        named.put(parts[0], parts[1]);
      } else {
        throw new CommandException(
            variables.isEmpty()
                ? "--image replaces a build, but no service has the key build"
                : "--image %s: write VARIABLE=IMAGE, with one of %s".formatted(image, variables));
      }
    }
    if (named.containsValue("")) {
      throw new CommandException("--image is empty. Is a variable unset?");
    }
    return named;
  }
}
