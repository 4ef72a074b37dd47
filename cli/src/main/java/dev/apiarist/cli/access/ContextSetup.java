package dev.apiarist.cli.access;

import dev.apiarist.local.checkout.EndpointsFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster's Docker context. The script {@code connect.sh} makes it, which also runs alone in CI
 * and serves as ssh's proxy command.
 */
public final class ContextSetup {
  private ContextSetup() {}

  /** Makes the context, and returns the exit status. */
  public static int connect(Cluster cluster) {
    Optional<EndpointsFile> local = cluster.local();
    if (local.isEmpty()) {
      return run(cluster.name());
    }
    EndpointsFile.Manager manager =
        local.get().managers().stream()
            .findFirst()
            .orElseThrow(() -> new CommandException("no manager is in service yet"));
    return run(cluster.name(), manager.dockerHost(), manager.certPath());
  }

  /** Returns the address that the script has taught to ssh. */
  public static String host(String cluster, String region, String account) {
    return "ssh://%s.%s.%s.apiarist".formatted(cluster, region, account);
  }

  /** Runs the script; its messages go to the terminal, and its exit status is the result. */
  public static int run(String... arguments) {
    return run(Map.of(), arguments);
  }

  /** Runs the script with additional variables. */
  public static int run(Map<String, String> environment, String... arguments) {
    return ConnectScript.run(command -> run(environment, command), arguments);
  }

  /**
   * Runs a program whose messages go to the terminal.
   *
   * @param environment additional variables. Without {@code DOCKER_HOST}, docker uses its context
   * @return the exit status
   */
  public static int run(Map<String, String> environment, List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command).inheritIO();
    process.environment().remove("DOCKER_HOST");
    process.environment().putAll(environment);
    try {
      return process.start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + command.getFirst(), e);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", interrupted);
    }
  }
}
