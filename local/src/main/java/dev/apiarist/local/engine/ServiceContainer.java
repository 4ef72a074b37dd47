package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import dev.apiarist.program.Polling;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A container that runs an HTTP server from the node image. */
record ServiceContainer(Docker docker, String name) implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Starts a program and waits until it answers.
   *
   * @param options the options of {@code docker run}
   * @param command the arguments after the image
   * @param probe a URL that returns 200 when the program is ready
   * @throws ProgramException with the log when the program ends or does not answer within a minute.
   *     The container is removed then
   */
  static ServiceContainer start(
      Docker docker,
      Installation installation,
      String program,
      List<String> options,
      List<String> command,
      URI probe) {
    String name = installation.nameOf(program);
    Stream<String> label = Stream.of("--label", installation.label());
    Stream<String> image = Stream.of(NodeImage.TRIXIE.tag());
    docker.start(
        name,
        Stream.of(label, options.stream(), image, command.stream()).flatMap(part -> part).toList());
    ServiceContainer container = new ServiceContainer(docker, name);
    Polling.until(START_TIMEOUT, () -> !docker.isRunning(name) || Http.answers(probe));
    if (!docker.isRunning(name) || !Http.answers(probe)) {
      String log = container.log();
      container.close();
      throw new ProgramException(program + " does not start: " + log);
    }
    return container;
  }

  /** The container's output. */
  String log() {
    Command.Result logs = docker.attempt("logs", name);
    return (logs.output() + "\n" + logs.error()).strip();
  }

  @Override
  public void close() {
    docker.removeContainers(List.of(name));
  }
}
