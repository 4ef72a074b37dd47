package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The base images of real applications. Each is made once, with Debian's mirror or npm. */
public final class ApplicationImages {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** The empty template fetches no fonts. */
  private static final String MAKE_NEXT =
      """
      cd "$(mktemp -d)"
      container=$(docker create --pull=never "$BASE" sh)
      trap 'rm -rf "$PWD"; docker rm "$container"' EXIT
      export NEXT_TELEMETRY_DISABLED=1
      npx --yes create-next-app@16.4.3 store --yes --js --app --empty --no-tailwind --no-linter \
        --no-agents-md --no-agent-feedback --use-npm --skip-install --disable-git
      npm install --prefix store --ignore-scripts --save-exact pg@8.23.1
      docker cp store "$container:/app"
      docker commit "$container" "$IMAGE"
      """;

  private ApplicationImages() {}

  /** Provides {@code apiarist-NAME}, for {@code rails} or the name of a package of Debian. */
  public static void provide(String name) {
    new Docker().run("tag", fromDebian(name), "apiarist-" + name);
  }

  /**
   * Provides {@code apiarist-nodejs}, and {@code apiarist-next}, which has a new Next.js project
   * with its packages in {@code /app}.
   */
  public static void provideNext() {
    provide("nodejs");
    Docker docker = new Docker();
    docker.run("tag", next(docker), "apiarist-next");
  }

  /** Provides {@code wordpress:apiarist}, which has the settings of the official image. */
  public static void provideWordPress() {
    buildLikeOfficial(
        "wordpress",
        "wordpress:apiarist",
        """
        WORKDIR /var/www/html
        VOLUME /var/www/html
        EXPOSE 80
        STOPSIGNAL SIGWINCH
        CMD ["apache2-foreground"]
        """);
  }

  /** Publishes MariaDB with the settings of the official image, and returns its name for nodes. */
  public static String publishMariaDb(ImageRegistry.Address registry) {
    String pushed = registry.forThisHost() + "/mariadb:11";
    buildLikeOfficial("mariadb", pushed, "VOLUME /var/lib/mysql\nCMD [\"mariadbd\"]");
    new Docker().run("push", "--quiet", pushed);
    new Docker().run("rmi", pushed);
    return registry.forMachines() + "/mariadb:11";
  }

  private static void buildLikeOfficial(String name, String image, String instructions) {
    String base =
        new RecipeImage(name, List.of(name + "-image.sh", "application-image.sh")).onThisHost();
    String dockerfile =
        "FROM %s\nENTRYPOINT [\"docker-entrypoint.sh\"]\n%s".formatted(base, instructions);
    String build = "docker build --quiet --tag \"$IMAGE\" - <<<\"$DOCKERFILE\"";
    Command.run(
            LIMIT, Map.of("IMAGE", image, "DOCKERFILE", dockerfile), List.of("bash", "-euc", build))
        .required("cannot build " + image);
  }

  private static String fromDebian(String name) {
    return new RecipeImage(name, List.of("application-image.sh")).onThisHost();
  }

  private static String next(Docker docker) {
    String base = fromDebian("nodejs");
    String image = "apiarist-next:" + Integer.toHexString((base + MAKE_NEXT).hashCode());
    if (!docker.attempt("tag", image, image).succeeded()) {
      Command.run(LIMIT, Map.of("BASE", base, "IMAGE", image), List.of("bash", "-euc", MAKE_NEXT))
          .required("cannot build " + image);
    }
    return image;
  }
}
