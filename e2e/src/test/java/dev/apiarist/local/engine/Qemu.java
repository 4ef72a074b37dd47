package dev.apiarist.local.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.json.Json;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A QEMU process that speaks <a href="https://www.qemu.org/docs/master/interop/qmp-spec.html">QMP
 * </a> on its standard input and output.
 */
final class Qemu {
  private final Process process;
  private final Path log;
  private final Path schedulerStatistics;

  Qemu(ProcessBuilder command, Path log) {
    this.log = log;
    try {
      process = command.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Object cpu = Json.listAt(execute("query-cpus-fast", Map.of()), "return").getFirst();
    schedulerStatistics =
        Path.of(
            "/proc/%d/task/%d/schedstat"
                .formatted(process.pid(), Json.longAt(cpu, 0, "thread-id")));
  }

  /**
   * Runs a command, and returns the whole answer.
   *
   * @throws ProgramException when QEMU refuses it, or has ended
   */
  synchronized @Nullable Object execute(String command, Map<String, ?> arguments) {
    String request = Json.write(Map.of("execute", command, "arguments", arguments, "id", command));
    try {
      process.outputWriter(UTF_8).append(request).append('\n').flush();
      for (String line; (line = process.inputReader(UTF_8).readLine()) != null; ) {
        Object answer = Json.parse(line);
        if (Json.at(answer, "error") != null) {
          throw new ProgramException("QEMU refuses " + request + ": " + line);
        } else if (Json.at(answer, "id") != null) { // Events have none.
          return answer;
        }
      }
      throw new ProgramException("QEMU has ended: " + Files.readString(log));
    } catch (IOException ended) {
      throw new ProgramException("QEMU has ended, see " + log, ended);
    }
  }

  /** Runs a command of the monitor for humans, and returns its output. */
  String monitor(String line) {
    return Json.textAt(
        execute("human-monitor-command", Map.of("command-line", line)), "", "return");
  }

  boolean isRunning() {
    return process.isAlive();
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
    } catch (IOException ended) {
      return Duration.ZERO;
    }
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }
}
