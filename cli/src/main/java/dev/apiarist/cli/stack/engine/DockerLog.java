package dev.apiarist.cli.stack.engine;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.program.Command;
import dev.apiarist.program.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shows a task's output with {@code docker service logs}. With {@code --follow}, that never ends,
 * and may lag behind. So the log is read again at the end.
 */
final class DockerLog implements TaskLog {
  private static final Duration BACKOFF = Duration.ofSeconds(5);

  private final List<String> docker;
  private final Time time;
  private final Limits limits;
  private final LogPrinter out;
  private final LogPrinter err;
  private volatile @Nullable Client client;
  private Instant nextStart = Instant.MIN;
  private boolean isClosed;

  /**
   * @param docker the command and its options
   */
  DockerLog(List<String> docker, Time time, Limits limits, PrintStream out, PrintStream err) {
    this.docker = List.copyOf(docker);
    this.time = time;
    this.limits = limits;
    this.out = new LogPrinter(out);
    this.err = new LogPrinter(err);
  }

  @Override
  public void follow(String task) {
    Client last = client;
    if ((last == null || last.ended.isDone()) && !time.instant().isBefore(nextStart)) {
      nextStart = time.instant().plus(BACKOFF);
      var _ = start("--follow", task);
    }
  }

  @Override
  public Optional<String> finish(String task) {
    return new Retry(limits.attempts(), BACKOFF, time::pause)
        .until(Optional::isEmpty, () -> read(task));
  }

  private Optional<String> read(String task) {
    Optional.ofNullable(client).ifPresent(Client::stop);
    return start(task).awaitEnd();
  }

  private synchronized Client start(String... arguments) {
    if (isClosed) {
      throw new CommandException("interrupted");
    }
    List<String> command = new ArrayList<>(docker);
    command.addAll(List.of("service", "logs", "--raw", "--timestamps"));
    command.addAll(List.of(arguments));
    try {
      Client started = new Client(new ProcessBuilder(command).start());
      client = started;
      return started;
    } catch (IOException impossible) {
      throw new CommandException("cannot run docker: " + impossible.getMessage(), impossible);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    Optional.ofNullable(client).ifPresent(Client::kill);
  }

  private static CompletableFuture<Void> copy(InputStream from, OutputStream to) {
    return CompletableFuture.runAsync(
        () -> {
          try (from) {
            from.transferTo(to);
          } catch (IOException killed) {
            // Its exit status shows that the reading is incomplete.
          }
        },
        Thread.ofPlatform().daemon().name("docker log")::start);
  }

  /** One process of Docker's client. */
  private final class Client {
    private final LogPrinter.Reading output = out.begin();
    private final LogPrinter.Reading error = err.begin();
    private final Process process;
    private final CompletableFuture<Void> ended;

    Client(Process process) {
      this.process = process;
      ended =
          CompletableFuture.allOf(
              process.onExit(),
              copy(process.getInputStream(), output),
              copy(process.getErrorStream(), error));
    }

    /** Returns why it has not read the whole log. */
    Optional<String> awaitEnd() {
      for (long before = bytes(); !endsWithin(limits.idleTimeout()); before = bytes()) {
        if (bytes() == before) {
          return Optional.of("docker service logs does not answer");
        }
      }
      if (process.exitValue() != 0) {
        return Optional.of(("docker service logs has failed. " + error.errors()).strip());
      }
      output.complete();
      error.complete();
      return Optional.empty();
    }

    private long bytes() {
      return output.bytes() + error.bytes();
    }

    private boolean endsWithin(Duration limit) {
      return ended
          .thenApply(_ -> true)
          .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }

    void stop() {
      kill();
      ended.join();
    }

    void kill() {
      Command.kill(process);
    }
  }
}
