package dev.apiarist.local.ports;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An AWS emulator: the one at {@code AWS_ENDPOINT_URL}, or LocalStack in a new container.
 *
 * @param container the container to remove on close
 */
record Emulator(URI endpoint, Optional<String> container) implements AutoCloseable {
  private static final String IMAGE = "localstack/localstack:4.14.0";
  private static final Duration PULL_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

  static Emulator open() {
    @Nullable String configured = System.getenv("AWS_ENDPOINT_URL");
    return configured == null || configured.isBlank()
        ? localStack()
        : new Emulator(URI.create(configured), Optional.empty());
  }

  private static Emulator localStack() {
    String container;
    try {
      container =
          docker(
                  PULL_TIMEOUT,
                  "run",
                  "--detach",
                  "--rm",
                  "--env",
                  "DISABLE_EVENTS=1",
                  "--publish",
                  "127.0.0.1::4566",
                  IMAGE)
              .required("docker run " + IMAGE);
    } catch (ProgramException failed) {
      throw new AssertionError(
          "These tests need an AWS emulator: AWS_ENDPOINT_URL is not set, and LocalStack does not"
              + " start. "
              + failed.getMessage(),
          failed);
    }
    Emulator started = new Emulator(URI.create("http://127.0.0.1"), Optional.of(container));
    try {
      String port = docker(COMMAND_TIMEOUT, "port", container, "4566/tcp").required("docker port");
      return new Emulator(
          URI.create("http://" + port.lines().findFirst().orElseThrow()), started.container);
    } catch (RuntimeException failed) {
      started.close();
      throw failed;
    }
  }

  @Override
  public void close() {
    container.ifPresent(
        name -> docker(COMMAND_TIMEOUT, "rm", "--force", "--volumes", name).required("docker rm"));
  }

  private static Command.Result docker(Duration limit, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst("docker");
    return Command.run(limit, Map.of(), command);
  }
}
