package dev.apiarist.bootstrap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs programs. A missing or hanging program fails the test. */
public final class Commands {
  static final int TIMEOUT_SECONDS = 180;

  private Commands() {}

  public record Result(int status, String output) {}

  public static Result run(Path directory, String... command) {
    return run(directory, Map.of(), List.of(command));
  }

  static Result run(Path directory, Map<String, String> environment, List<String> command) {
    return run(directory, directory.resolve("output.txt"), environment, command);
  }

  /** Runs a command and writes its output and errors to a file. */
  static Result run(
      Path directory, Path output, Map<String, String> environment, List<String> command) {
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      builder.environment().put("LC_ALL", "C.UTF-8"); // as on the nodes' images
      builder.environment().putAll(environment);
      Process process = builder.start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw endHanging(process, output);
      }
      return new Result(
          process.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
    } catch (IOException missing) {
      throw new UncheckedIOException("these tests need " + command.getFirst(), missing);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", interrupted);
    }
  }

  /** Says first where the program waits, because reports cut long messages. */
  private static AssertionError endHanging(Process process, Path output) throws IOException {
    List<ProcessHandle> running =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    List<String> programs = running.stream().map(it -> it.info().commandLine().orElse("")).toList();
    running.forEach(ProcessHandle::destroyForcibly);
    return new AssertionError(
        "These programs hang: %s%nThe output, last line first:%n%s"
            .formatted(programs, String.join("\n", Files.readAllLines(output).reversed())));
  }
}
