package dev.apiarist.local.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;

/** PostgreSQL from Debian's package, in an image that starts like Docker's official one. */
public final class PostgresImage {
  private static final String SCRIPT = "postgres-image.sh";

  private PostgresImage() {}

  /**
   * Publishes the image. It is made once, with Debian's mirror.
   *
   * @return the image name for services in the swarm
   */
  public static String publish(Docker docker, ImageRegistry.Address registry) {
    String recipe =
        Integer.toHexString(Arrays.hashCode(ResourceFolder.read(SCRIPT).getBytes(UTF_8)));
    String made = "apiarist-postgres:" + recipe;
    if (docker.inspect("image", made, "{{.Id}}").isEmpty()) {
      make(docker, made, recipe);
    }
    String pushed = registry.forThisHost() + "/postgres:17";
    docker.run("tag", made, pushed);
    docker.run("push", "--quiet", pushed);
    docker.attempt("rmi", pushed);
    return registry.forMachines() + "/postgres:17";
  }

  /** With this label, {@code node-image.sh} removes the image when it is not used for a week. */
  private static void make(Docker docker, String image, String recipe) {
    try (ResourceFolder folder = ResourceFolder.of(List.of(SCRIPT, "program-image.sh"))) {
      docker.pipe(
          List.of(
              "run",
              "--rm",
              "--network",
              "host",
              "--volume",
              folder.path() + ":/recipe:ro",
              "--entrypoint",
              "bash",
              NodeImage.TRIXIE.tag(),
              "/recipe/" + SCRIPT),
          List.of(
              "import",
              "--change",
              "LABEL dev.apiarist.recipe=" + recipe,
              "--change",
              "ENV PATH=/usr/lib/postgresql/17/bin:/usr/bin",
              "--change",
              "USER postgres",
              "--change",
              "ENTRYPOINT [\"start\"]",
              "-",
              image));
    }
  }
}
