package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Checks the requirements of a local cloud before it starts. */
public record HostCheck(Docker docker, long minimumFreeBytes) {
  private static final long GIBIBYTE = 1024L * 1024 * 1024;
  private static final long MINIMUM_FREE_BYTES = 5 * GIBIBYTE;

  /** Checks with a Docker client. */
  public HostCheck(Docker docker) {
    this(docker, MINIMUM_FREE_BYTES);
  }

  /**
   * Returns all problems. Without Docker, nothing else is checked. If an earlier run left
   * containers, the ports are not checked, because those containers may use them.
   *
   * @param loopbackPorts TCP ports that the local cloud needs
   */
  public List<Problem> check(Installation installation, Collection<Integer> loopbackPorts) {
    Optional<Problem> engine = engine();
    if (engine.isPresent()) {
      return List.of(engine.get());
    }
    List<Problem> problems = new ArrayList<>();
    Optional<Problem> leftovers = leftovers(installation);
    leftovers.ifPresentOrElse(
        problems::add, () -> loopbackPorts.forEach(port -> port(port).ifPresent(problems::add)));
    if (leftovers.isEmpty()) {
      new GatewayCheck(docker).checkEngine(installation).ifPresent(problems::add);
    }
    disk().ifPresent(problems::add);
    return List.copyOf(problems);
  }

  private Optional<Problem> engine() {
    Command.Result answer;
    try {
      answer = docker.attempt("version", "--format", "{{.Server.Version}}");
    } catch (ProgramException missing) {
      return Optional.of(
          new Problem(
              "Docker is not installed: the docker command cannot be run.",
              "https://docs.docker.com/engine/install/ (as root on Debian or Ubuntu, ./apiarist"
                  + " installs it)"));
    }
    if (answer.succeeded()) {
      return Optional.empty();
    }
    if (answer.error().contains("permission denied")) {
      return Optional.of(
          new Problem(
              "You have no permission to use the Docker engine: " + answer.error(),
              "sudo usermod -aG docker \"$USER\", then log in again"));
    }
    return Optional.of(
        new Problem(
            "No Docker engine answers: " + answer.error(),
            "Start Docker: sudo systemctl start docker"));
  }

  private Optional<Problem> leftovers(Installation installation) {
    ResourceCleanup found = ResourceCleanup.of(docker, installation);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "The local cloud '"
                + installation.id()
                + "' is running or has crashed: it has "
                + found.containers().size()
                + " containers and "
                + found.networks().size()
                + " networks.",
            "./apiarist down"));
  }

  private static Optional<Problem> port(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return Optional.empty();
    } catch (IOException taken) {
      String owner = PortOwner.of(port).map(process -> " by " + process).orElse("");
      return Optional.of(
          new Problem(
              "Port " + port + " on 127.0.0.1 is in use" + owner + ".",
              "Stop that program. The local cloud needs this port."));
    }
  }

  private Optional<Problem> disk() {
    String root = docker.run("info", "--format", "{{.DockerRootDir}}");
    Path folder = Path.of(root);
    while (!Files.isReadable(folder) && folder.getParent() != null) {
      folder = folder.getParent();
    }
    try {
      long free = Files.getFileStore(folder).getUsableSpace();
      if (free >= minimumFreeBytes) {
        return Optional.empty();
      }
      return Optional.of(
          new Problem(
              String.format(
                  Locale.ROOT,
                  "Docker has only %.1f GiB of free disk at %s; %.1f GiB are needed.",
                  (double) free / GIBIBYTE,
                  root,
                  (double) minimumFreeBytes / GIBIBYTE),
              "Free some space, for example with docker system prune"));
    } catch (IOException remoteEngine) {
      return Optional.empty();
    }
  }
}
