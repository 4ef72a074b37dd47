package dev.apiarist.benchmarks.function;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Reserves processor 0 for the measured functions. Lambda gives a function about one processor at
 * 1,769 MB. The benchmark itself uses the other processors.
 */
final class CpuPinning {
  /** A command prefix that runs a program on the functions' processor. */
  static final List<String> FUNCTION = List.of("taskset", "--cpu-list", "0");

  private CpuPinning() {}

  /**
   * Moves this process off the functions' processor.
   *
   * @throws IllegalStateException when there is only one processor, or no taskset
   */
  static void excludeThisProcess() {
    int count = Runtime.getRuntime().availableProcessors();
    if (count < 2) {
      throw new IllegalStateException("measuring cold starts needs at least two processors");
    }
    String own = Long.toString(ProcessHandle.current().pid());
    List<String> command =
        List.of("taskset", "--all-tasks", "--cpu-list", "--pid", "1-" + (count - 1), own);
    Command.Result result;
    try {
      result = Command.run(Duration.ofMinutes(1), Map.of(), command);
    } catch (ProgramException missing) {
      throw new IllegalStateException(
          "measuring cold starts needs Linux and taskset (package util-linux)", missing);
    }
    result.required("taskset");
  }

  /** The processor time of a process's running threads. No thread ends while a JVM starts. */
  static Duration timeOf(long process) throws IOException {
    long nanos = 0;
    Path threads = Path.of("/proc/" + process + "/task");
    try (DirectoryStream<Path> each = Files.newDirectoryStream(threads)) {
      for (Path thread : each) {
        nanos += nanosOf(thread);
      }
    }
    return Duration.ofNanos(nanos);
  }

  private static long nanosOf(Path thread) {
    try {
      return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
    } catch (IOException ended) {
      return 0;
    }
  }
}
