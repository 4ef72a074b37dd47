package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A separate installation for one test on this machine's Docker engine. Without an engine, tests
 * fail with Docker's message.
 */
public record EngineFixture(Docker docker, Installation installation) implements AutoCloseable {
  /** Linux gives ports from 32768 to connections, even while a test is about to listen on one. */
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(20_000, 32_000));

  public static EngineFixture open() {
    Docker docker = new Docker();
    NodeImage.TRIXIE.ensure(docker, System.out::println);
    String id = "test-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    return new EngineFixture(docker, new Installation(id));
  }

  /** Returns a free port, and none twice. */
  public static int freePort() {
    while (true) {
      int port = NEXT_PORT.getAndIncrement();
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getByAddress(new byte[4]))) {
        return port;
      } catch (IOException taken) {
        // Try the next one.
      }
    }
  }

  /**
   * Runs a script on a machine and returns its output. If the script fails, this throws Docker's
   * message.
   */
  public String exec(String instanceId, String script) {
    return docker.run("exec", installation.nameOf(instanceId), "bash", "-c", script);
  }

  /** Copies a folder of this host to a machine. */
  public void copy(Path folder, String instanceId, String target) {
    docker.run("cp", folder.toString(), installation.nameOf(instanceId) + ":" + target);
  }

  /**
   * Runs a script in a container of the node image and returns its output. The folders of this host
   * are mounted read-only at the given paths.
   */
  public String inNodeImage(Map<Path, String> folders, String script) {
    List<String> arguments = new ArrayList<>(List.of("run", "--rm", "--network", "none"));
    folders.forEach(
        (source, target) -> arguments.addAll(List.of("--volume", source + ":" + target + ":ro")));
    arguments.addAll(
        List.of("--entrypoint", "bash", NodeImage.TRIXIE.tag(), "-euo", "pipefail", "-c", script));
    return docker.run(arguments);
  }

  /** Runs a script that may fail on a machine, and returns its output and its errors. */
  public String tryExec(String instanceId, String script) {
    Command.Result result =
        docker.attempt("exec", installation.nameOf(instanceId), "bash", "-c", script);
    return result.output() + result.error();
  }

  /** The time of a machine's last start, in Docker's format. */
  public String startedAt(String instanceId) {
    return docker
        .inspect("container", installation.nameOf(instanceId), "{{.State.StartedAt}}")
        .orElseThrow();
  }

  @Override
  public void close() {
    ResourceCleanup.remove(docker, installation);
  }
}
