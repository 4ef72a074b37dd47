package dev.apiarist.cli.trial;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.bundled.StackInstaller;
import dev.apiarist.cli.demo.ClusterWatcher.Observation;
import dev.apiarist.cli.release.image.LocalDocker;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.ProgramException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows docs/get-started.md with the sample of {@code init}. The project has the trial's name, by
 * which {@link Leftovers} finds what {@code release} has created.
 */
record GuideCheck(TrialCluster cluster) {
  private static final String POSTGRES_IMAGE = "POSTGRES_IMAGE";

  /**
   * Says why this machine cannot build an image. The check would show it only after the deployment.
   */
  static Optional<String> whyNoEngine() {
    try {
      var _ = LocalDocker.connect();
      return Optional.empty();
    } catch (CommandException | ProgramException missing) {
      return Optional.of(String.valueOf(missing.getMessage()));
    }
  }

  void run() {
    cluster.awaitNodes(Checks.WEB, 1);
    init();
    try {
      release("Hello");
      Path page = project().resolve("hello.py");
      Checkout.writePrivately(page, Checkout.read(page).replace("Hello", "Welcome"));
      release("Welcome");
    } finally {
      removeImages();
    }
    // Its route would hide that of the example application.
    cluster.services().docker("stack rm " + cluster.name());
  }

  /** The Free plan has no type for arm64 with room for the database. */
  private void init() {
    Programs.apiarist(
        cluster.trial().folder(),
        cluster.trial().log()::line,
        "init",
        "--size=small",
        "--worker=yes",
        "--architecture=amd64",
        "--region=" + cluster.aws().region(),
        cluster.name());
  }

  private Path project() {
    return cluster.trial().folder().resolve(cluster.name());
  }

  /**
   * The release requests the page through the load balancer. The page counts the visit in the
   * database, and sends its text to the worker.
   */
  private void release(String greeting) {
    List<String> arguments = List.of("release", cluster.isLocal() ? "local" : "production");
    ProcessBuilder release =
        Programs.apiarist(cluster.trial().folder(), arguments).directory(project().toFile());
    localDatabaseImage().ifPresent(it -> release.environment().put(POSTGRES_IMAGE, it));
    Programs.require(release, "./apiarist release", cluster.trial().log()::line);
    String job = "A job is done: %s from %s. This is visit ".formatted(greeting, cluster.name());
    cluster.until(
        "the worker has logged '%s'".formatted(job),
        () -> {
          String log =
              cluster.services().docker("service logs --raw " + cluster.name() + "_worker");
          return Observation.of(log.contains(job), "its log is '" + log + "'");
        });
  }

  /** Gives the nodes of the local cloud an image of this machine, in place of Docker Hub's. */
  private Optional<String> localDatabaseImage() {
    String image = System.getenv().getOrDefault(POSTGRES_IMAGE, "");
    Optional<EndpointsFile> local = cluster.trial().cluster().local();
    if (image.isEmpty() || local.isEmpty()) {
      return Optional.empty();
    }
    String pushed = StackInstaller.images(local.get()).registry().forThisHost() + "/postgres:1";
    docker("tag", image, pushed);
    docker("push", "--quiet", pushed);
    docker("rmi", pushed);
    return Optional.of(local.get().registry() + "/postgres:1");
  }

  /** Removes what the releases have built on this machine. A failure must not hide theirs. */
  private void removeImages() {
    try {
      docker("images", "--format={{.Repository}}:{{.Tag}}")
          .lines()
          .filter(image -> image.contains("/" + cluster.name() + ":"))
          .forEach(image -> docker("rmi", image));
    } catch (ProgramException failed) {
      cluster.trial().log().line("warning: images stay on this machine: " + failed.getMessage());
    }
  }

  private static String docker(String... arguments) {
    List<String> command = new ArrayList<>(List.of("docker"));
    command.addAll(List.of(arguments));
    return Programs.output(command);
  }
}
