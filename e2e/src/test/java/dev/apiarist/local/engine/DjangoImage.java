package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Django, gunicorn, RQ, boto3, PostgreSQL and Redis from Debian's packages, in one image. */
public final class DjangoImage {
  /** The folder of an application for this image. Its {@code build.sh} builds the releases. */
  public static final Path SHOP =
      Path.of("src/test/resources/dev/apiarist/e2e/swarm/shop").toAbsolutePath();

  private static final List<String> RECIPE = List.of("django-image.sh", "program-image.sh");
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /**
   * A pipe would leave an empty image after a failure. With the label, {@code node-image.sh}
   * removes the image when it is not used for a week.
   */
  private static final String MAKE =
      """
      trap 'rm -f "$FOLDER/root.tar"' EXIT
      docker run --rm --pull=never --network host --log-driver none --volume "$FOLDER:/recipe:ro" \
        --entrypoint bash "$BASE" /recipe/django-image.sh >"$FOLDER/root.tar"
      docker import --change "LABEL dev.apiarist.recipe=${IMAGE#*:}" "$FOLDER/root.tar" "$IMAGE"
      """;

  private static final String PUBLISH_SHOP =
      """
      trap 'docker images --format "{{.Repository}}:{{.Tag}}" "$REPOSITORY" | xargs -r docker rmi || true' EXIT
      sh "$SHOP/build.sh" "$BASE" "$REPOSITORY"
      docker push --quiet --all-tags "$REPOSITORY"
      """;

  private DjangoImage() {}

  /**
   * Loads the image into an engine, and returns its name. It is made once, with Debian's mirror.
   *
   * @param engine the variables that lead Docker's command to that engine
   */
  public static String loadInto(Map<String, String> engine) {
    String image = onThisHost();
    ProcessBuilder load = new ProcessBuilder("docker", "load", "--quiet");
    load.environment().putAll(engine);
    Command.run(LIMIT, List.of(new ProcessBuilder("docker", "save", image), load))
        .required("cannot load " + image);
    return image;
  }

  /** Publishes the image, and returns its name for services in the swarm. */
  public static String publish(Docker docker, ImageRegistry.Address registry) {
    String pushed = registry.forThisHost() + "/django:1";
    docker.run("tag", onThisHost(), pushed);
    docker.run("push", "--quiet", pushed);
    docker.attempt("rmi", pushed);
    return registry.forMachines() + "/django:1";
  }

  /** Publishes the releases of the {@link #SHOP}, and returns their repository for services. */
  public static String publishShop(ImageRegistry.Address registry) {
    String repository = registry.forThisHost() + "/shop";
    Map<String, String> names =
        Map.of("SHOP", SHOP.toString(), "BASE", onThisHost(), "REPOSITORY", repository);
    Command.run(LIMIT, names, List.of("bash", "-euc", PUBLISH_SHOP))
        .required("cannot publish " + repository);
    return registry.forMachines() + "/shop";
  }

  /** Returns the image's name in this machine's engine. */
  public static String onThisHost() {
    int recipe = Arrays.deepHashCode(RECIPE.stream().map(ResourceFolder::read).toArray());
    String image = "apiarist-django:" + Integer.toHexString(recipe);
    if (!new Docker().attempt("tag", image, image).succeeded()) {
      make(image);
    }
    return image;
  }

  private static void make(String image) {
    try (ResourceFolder folder = ResourceFolder.of(RECIPE)) {
      Map<String, String> names =
          Map.of(
              "FOLDER", folder.path().toString(), "BASE", NodeImage.TRIXIE.tag(), "IMAGE", image);
      Command.run(LIMIT, names, List.of("bash", "-euc", MAKE)).required("cannot build " + image);
    }
  }
}
