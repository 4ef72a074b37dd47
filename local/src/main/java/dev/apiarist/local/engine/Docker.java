package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the {@code docker} command. It respects {@code DOCKER_HOST} and Docker contexts.
 * Thread-safe.
 */
public record Docker(String client) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Uses the {@code docker} command on the path. */
  public Docker() {
    this("docker");
  }

  /**
   * Runs a Docker command and returns its output.
   *
   * @throws ProgramException with Docker's message when it fails
   */
  String run(List<String> arguments) {
    return attempt(arguments).required("docker " + arguments.getFirst());
  }

  /** As {@link #run(List)}. */
  String run(String... arguments) {
    return run(List.of(arguments));
  }

  /** Runs a Docker command that may fail. */
  Command.Result attempt(List<String> arguments) {
    return Command.run(TIMEOUT, List.of(command(arguments)));
  }

  /** As {@link #attempt(List)}. */
  Command.Result attempt(String... arguments) {
    return attempt(List.of(arguments));
  }

  /** Runs two Docker commands. The second one reads the output of the first. */
  String pipe(List<String> from, List<String> into) {
    return Command.run(TIMEOUT, List.of(command(from), command(into)))
        .required("docker " + into.getFirst());
  }

  /** Inspects an object. Empty when it does not exist. */
  Optional<String> inspect(String kind, String name, String format) {
    Command.Result result = attempt(kind, "inspect", "--format", format, name);
    if (result.succeeded()) {
      return Optional.of(result.output());
    }
    if (isNotFound(result.error())) {
      return Optional.empty();
    }
    throw new ProgramException(result.error());
  }

  boolean isRunning(String container) {
    return inspect("container", container, "{{.State.Running}}").equals(Optional.of("true"));
  }

  /**
   * Starts a container in the background.
   *
   * @param name a name that no other container has
   * @param arguments the arguments of {@code docker run}: options, image and command
   * @throws ProgramException when the container cannot be started. It is removed then
   */
  void start(String name, List<String> arguments) {
    List<String> all = new ArrayList<>(List.of("run", "--detach", "--name", name));
    all.addAll(arguments);
    try {
      run(all);
    } catch (ProgramException failed) {
      if (!String.valueOf(failed.getMessage()).contains("is already in use by container")) {
        removeContainers(List.of(name));
      }
      throw failed;
    }
  }

  /** Kills and removes containers with their anonymous volumes. Missing containers are ignored. */
  void removeContainers(List<String> containers) {
    if (containers.isEmpty()) {
      return;
    }
    List<String> arguments =
        Stream.concat(Stream.of("rm", "--force", "--volumes"), containers.stream()).toList();
    Command.Result result = attempt(arguments);
    boolean alreadyRemoved =
        result
            .error()
            .lines()
            .allMatch(line -> isNotFound(line) || line.contains("is already in progress"));
    if (!result.succeeded() && !alreadyRemoved) {
      throw new ProgramException(result.error());
    }
  }

  private static boolean isNotFound(String error) {
    return error.toLowerCase(Locale.ROOT).contains("no such") || error.contains("not found");
  }

  private ProcessBuilder command(List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    all.addFirst(client);
    return new ProcessBuilder(all);
  }
}
