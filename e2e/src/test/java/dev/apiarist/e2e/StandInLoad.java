package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.UsageReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The clients of {@code stand-in.c}: short and long requests, on kept and new connections. */
final class StandInLoad implements AutoCloseable {
  private static final String ANSWERED = "answered ";

  private final Process clients;
  private final Path log;

  StandInLoad(ProcessBuilder command, Path log) throws IOException {
    this.log = log;
    this.clients = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** Whether each of these tasks has answered. A container's host name is its short ID. */
  boolean hasAnswersFrom(List<Task> tasks) {
    String lines = SmallCloud.read(log);
    return tasks.stream()
        .allMatch(
            it -> lines.contains(ANSWERED + UsageReports.shortId(it.container().orElseThrow())));
  }

  /** Waits for the open requests, and returns a line for each request that was lost. */
  List<String> finish() throws IOException {
    assertThat(clients.isAlive()).as("the clients of %s still run", log).isTrue();
    clients.getOutputStream().close();
    int status = clients.onExit().orTimeout(3, TimeUnit.MINUTES).join().exitValue();
    assertThat(status).as("the status of the clients of %s", log).isZero();
    List<String> all = SmallCloud.read(log).lines().toList();
    List<String> lost = all.stream().filter(it -> !it.startsWith(ANSWERED)).toList();
    Progress.say("%s: lost %d of %d".formatted(log.getFileName(), lost.size(), all.size()));
    return lost;
  }

  @Override
  public void close() {
    clients.destroyForcibly();
  }
}
