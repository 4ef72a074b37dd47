package dev.apiarist.local.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A QEMU process that speaks <a href="https://www.qemu.org/docs/master/interop/qmp-spec.html">QMP
 * </a> on its standard input and output.
 */
final class Qemu {
  private final Process process;
  private final Path log;
  private final Path schedulerStatistics;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile CompletableFuture<String> nextAnswer = new CompletableFuture<>();
  private volatile boolean shuttingDown;
  private volatile boolean killed;

  /**
   * Starts the process.
   *
   * @param onFailure gets the reason and the log if QEMU ends unexpectedly or pauses the guest. A
   *     paused guest is killed
   */
  Qemu(ProcessBuilder command, Path log, Consumer<String> onFailure) {
    this.log = log;
    try {
      process = command.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Thread.ofPlatform().daemon().name("QEMU").start(() -> watch(onFailure));
    Object cpu = Json.listAt(execute("query-cpus-fast", Map.of()), "return").getFirst();
    schedulerStatistics =
        Path.of(
            "/proc/%d/task/%d/schedstat"
                .formatted(process.pid(), Json.longAt(cpu, 0, "thread-id")));
  }

  /** Software emulation unless the user asks for KVM: some hosts have a broken /dev/kvm. */
  static String accelerator(Properties properties) {
    return Boolean.parseBoolean(properties.getProperty("machines.kvm")) ? "kvm" : "tcg";
  }

  /**
   * Runs a command, and returns the whole answer.
   *
   * @throws ProgramException when QEMU refuses it, or has ended
   */
  synchronized @Nullable Object execute(String command, Map<String, ?> arguments) {
    String request = Json.write(Map.of("execute", command, "arguments", arguments, "id", command));
    CompletableFuture<String> pending = new CompletableFuture<>();
    nextAnswer = pending;
    try {
      process.outputWriter(UTF_8).append(request).append('\n').flush();
    } catch (IOException closed) {
      throw new ProgramException(withLog("QEMU has ended"), closed);
    }
    CompletableFuture.anyOf(pending, ended).join();
    if (!pending.isDone()) {
      throw new ProgramException(withLog("QEMU has ended"));
    }
    Object answer = Json.parse(pending.join());
    if (Json.at(answer, "error") != null) {
      throw new ProgramException("QEMU refuses " + request + ": " + pending.join());
    }
    return answer;
  }

  private void watch(Consumer<String> onFailure) {
    try {
      Optional<String> failure = readUntilStop();
      process.destroyForcibly().onExit().join();
      if (!killed) {
        failure.map(this::withLog).ifPresent(onFailure);
      }
    } finally {
      ended.complete(true);
    }
  }

  /** Passes answers to {@link #execute}. Returns why the guest stopped, unless it was asked to. */
  private Optional<String> readUntilStop() {
    try {
      for (String line; (line = process.inputReader(UTF_8).readLine()) != null; ) {
        Object message = Json.parse(line);
        // After an internal error of KVM, or when the host's disk is full, QEMU stays alive.
        if (Json.textAt(message, "", "event").equals("STOP")) {
          return Optional.of("QEMU has paused the guest");
        } else if (Json.at(message, "id") != null || Json.at(message, "error") != null) {
          nextAnswer.complete(line);
        }
      }
    } catch (IOException | JsonException unreadable) {
      return Optional.of("QEMU's output is unreadable (" + unreadable + ")");
    }
    int status = process.onExit().join().exitValue();
    return shuttingDown && status == 0
        ? Optional.empty()
        : Optional.of("QEMU has ended with status " + status);
  }

  private String withLog(String what) {
    try {
      return what + ". " + log + ":\n" + Files.readString(log, ISO_8859_1);
    } catch (IOException unreadable) {
      return what + ". Its log is unreadable: " + unreadable;
    }
  }

  /** Asks the guest to shut down. A clean exit is then no failure. */
  void pressPowerButton() {
    shuttingDown = true;
    monitor("system_powerdown");
  }

  /** Runs a command of the monitor for humans, and returns its output. */
  String monitor(String line) {
    return Json.textAt(
        execute("human-monitor-command", Map.of("command-line", line)), "", "return");
  }

  boolean isRunning() {
    return !ended.isDone();
  }

  /**
   * How long the guest's CPU has <a
   * href="https://docs.kernel.org/scheduler/sched-stats.html#proc-pid-schedstat">waited</a> for a
   * CPU of the host. Zero when QEMU has ended.
   */
  Duration stolenTime() {
    try {
      return Duration.ofNanos(
          Long.parseLong(Files.readString(schedulerStatistics).split(" ", -1)[1]));
    } catch (IOException missing) {
      return Duration.ZERO;
    }
  }

  void kill() {
    killed = true;
    process.destroyForcibly();
    ended.join();
  }
}
