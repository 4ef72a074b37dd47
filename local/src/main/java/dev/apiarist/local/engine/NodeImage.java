package dev.apiarist.local.engine;

import dev.apiarist.cluster.Hash;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The machine images of the local cloud: Debian releases with their Docker engine. */
public enum NodeImage {
  /** Docker 26.1, API 1.45. The registry and Alertmanager also run from this image. */
  TRIXIE,
  /** Docker 28.5, API 1.51: the newest engine that Debian has. */
  FORKY,
  /** Docker 20.10, API 1.41: the oldest supported engine. */
  BOOKWORM;

  private static final String SCRIPT = "node-image.sh";
  private static final List<String> RECIPE = List.of(SCRIPT, "machine.sh", "node.Dockerfile");
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** The image whose name an AMI's ID contains, or else {@link #TRIXIE}. */
  public static NodeImage of(String imageId) {
    return Arrays.stream(values())
        .filter(image -> imageId.contains(image.suite()))
        .findFirst()
        .orElse(TRIXIE);
  }

  /** The Docker image name. It contains a hash of the build files. */
  public String tag() {
    return "apiarist-node:" + suite() + "-" + recipe();
  }

  /**
   * Builds the image if it does not exist. The first build takes minutes. It takes seconds when
   * only {@code machine.sh} changed. A build also removes images that have not been used for a
   * week.
   *
   * @param progress receives a line when a build starts
   * @throws ProgramException with the last lines of the build's log when the build fails
   */
  public void ensure(Docker docker, Consumer<String> progress) {
    if (docker.inspect("image", tag(), "{{.Id}}").isEmpty()) {
      progress.accept(
          "building the node image " + tag() + " (three to four minutes the first time)");
      build();
    }
    // Docker stores the time of the last tag, which node-image.sh uses as the time of the last use.
    docker.run("tag", tag(), tag());
  }

  private void build() {
    try (ResourceFolder folder = ResourceFolder.of(RECIPE)) {
      String script = folder.path().resolve(SCRIPT).toString();
      Command.run(LIMIT, Map.of(), List.of("bash", script, suite(), tag()))
          .required("cannot build " + tag());
    }
  }

  private String recipe() {
    String files = RECIPE.stream().map(ResourceFolder::read).collect(Collectors.joining());
    return HexFormat.of().formatHex(Hash.sha256(suite() + files), 0, 6);
  }

  public String suite() {
    return name().toLowerCase(Locale.ROOT);
  }
}
