package dev.apiarist.cli.access;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.local.engine.Docker;
import dev.apiarist.local.engine.ResourceCleanup;
import dev.apiarist.program.Polling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The background process of the local cloud. Each checkout has one. */
public record Server(Checkout checkout) {
  static final String NOT_RUNNING = "the local cloud is not running. To start it: ./apiarist up";

  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
  private static final int TAIL_LINES = 12;

  /** The process, if it is running. */
  public Optional<ProcessHandle> running() {
    try {
      if (!Files.exists(checkout.pidFile())) {
        return Optional.empty();
      }
      String[] identity = Files.readString(checkout.pidFile()).strip().split(" ", 2);
      return ProcessHandle.of(Long.parseLong(identity[0]))
          .filter(process -> identity(process).equals(String.join(" ", identity)));
    } catch (IOException | NumberFormatException unreadable) {
      return Optional.empty();
    }
  }

  /** Whether the process ended without {@link #stop}. */
  private boolean crashed() {
    return Files.exists(checkout.pidFile()) && running().isEmpty();
  }

  /** The name of the local cloud's cluster, also while it starts and after a crash. */
  public Optional<String> cluster() {
    if (Files.exists(checkout.endpointsFile())) {
      return Optional.of(Endpoints.read(checkout).cluster());
    }
    return Files.exists(checkout.pidFile())
        ? Optional.of(ConfigReader.read(checkout.runningConfiguration()).cluster().value())
        : Optional.empty();
  }

  /** Like {@link #cluster}, for a command that needs the local cloud. */
  public String requiredCluster() {
    return cluster().orElseThrow(() -> new CommandException(NOT_RUNNING));
  }

  /**
   * The endpoints of a local cloud that was started.
   *
   * @throws CommandException when it cannot be used, with the reason
   */
  public EndpointsFile ready() {
    if (crashed()) {
      throw new CommandException(
          "the local cloud has crashed: run ./apiarist down, then ./apiarist up. For a cluster on AWS, add --aws");
    }
    return EndpointsFile.read(checkout)
        .orElseThrow(
            () ->
                new CommandException(
                    "the local cloud "
                        + (running().isPresent() ? "is still starting" : "was removed")));
  }

  /**
   * Starts the process and waits until it has written its endpoints.
   *
   * @throws CommandException with the last lines of its log when it does not start
   */
  public void start() {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-Djava.io.tmpdir=" + checkout.temporary(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.apiarist.cli.Main",
            "serve");
    ProcessBuilder builder = new ProcessBuilder(command).directory(checkout.root().toFile());
    builder.environment().put("APIARIST_HOME", checkout.root().toString());
    try {
      Files.deleteIfExists(checkout.endpointsFile());
      Files.deleteIfExists(checkout.serverLog());
      Checkout.writePrivately(checkout.serverLog(), "");
      builder.redirectErrorStream(true);
      builder.redirectOutput(ProcessBuilder.Redirect.appendTo(checkout.serverLog().toFile()));
      Process process = builder.start();
      Checkout.writePrivately(checkout.pidFile(), identity(process.toHandle()));
      awaitEndpoints(process);
    } catch (IOException e) {
      throw new CommandException("cannot start the local cloud: " + e.getMessage(), e);
    }
  }

  /** Stops the process, and kills it after 30 seconds. Does nothing when it is not running. */
  private void stop() {
    running()
        .ifPresent(
            process -> {
              process.destroy();
              if (!Polling.until(STOP_LIMIT, () -> !process.isAlive())) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
              }
            });
  }

  /** Stops the server and removes all containers, networks and files. Idempotent. */
  public void remove() {
    stop();
    ResourceCleanup.remove(new Docker(), checkout.installation());
    deleteTree(checkout.state());
  }

  /** Deletes a folder, if it exists. */
  public static void deleteTree(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      List<Path> deepestFirst = tree.sorted(Comparator.reverseOrder()).toList();
      for (Path path : deepestFirst) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + folder, e);
    }
  }

  private void awaitEndpoints(Process process) {
    Path endpoints = checkout.endpointsFile();
    Polling.until(START_LIMIT, () -> Files.exists(endpoints) || !process.isAlive());
    if (!Files.exists(endpoints)) {
      String why = process.isAlive() ? "did not start in time" : "stopped";
      process.destroyForcibly();
      throw new CommandException("the local cloud " + why + ":\n" + tail());
    }
  }

  private String tail() {
    try {
      List<String> lines = Files.readAllLines(checkout.serverLog());
      return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    } catch (IOException unreadable) {
      return "(no log at " + checkout.serverLog() + ")";
    }
  }

  /** Process ID and start time, because the system reuses process IDs. */
  private static String identity(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant().map(Instant::toString).orElse("");
  }

  /** Whether a shell sends its calls to AWS here, as after {@code . .apiarist/env}. */
  public boolean isUsedBy(Map<String, String> shell) {
    String endpoint = shell.get("AWS_ENDPOINT_URL");
    return endpoint != null
        && EndpointsFile.read(checkout).filter(it -> it.awsEndpoint().equals(endpoint)).isPresent();
  }

  /** Returns the local cluster, if a {@code DOCKER_HOST} is one of its managers. */
  Optional<Cluster> clusterAt(String dockerHost) {
    boolean isManager =
        EndpointsFile.read(checkout).stream()
            .flatMap(it -> it.managers().stream())
            .anyMatch(it -> it.dockerHost().equals(dockerHost));
    return isManager ? cluster().map(Cluster::inLocalCloud) : Optional.empty();
  }
}
