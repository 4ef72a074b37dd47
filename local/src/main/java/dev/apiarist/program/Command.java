package dev.apiarist.program;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs programs and waits until they end. */
public final class Command {
  private static final Executor READERS =
      reader -> Thread.ofVirtual().name("program output").start(reader);

  private Command() {}

  /**
   * The exit status and output of a program.
   *
   * @param output standard output without trailing white space
   * @param error standard error without trailing white space
   */
  public record Result(int status, String output, String error) {
    public boolean succeeded() {
      return status == 0;
    }

    /**
     * Returns the output of a successful program.
     *
     * @param what the attempted action, for the message
     * @throws ProgramException with the program's error output when it failed
     */
    public String required(String what) {
      if (!succeeded()) {
        throw new ProgramException(what + ": " + (error.isEmpty() ? output : error));
      }
      return output;
    }
  }

  /**
   * Runs one program.
   *
   * @param environment additional variables. Pass secrets here or in files, never in {@code
   *     command}
   * @throws ProgramException when the program cannot be started or exceeds the limit. It is killed
   *     then
   */
  public static Result run(Duration limit, Map<String, String> environment, List<String> command) {
    ProcessBuilder program = new ProcessBuilder(command);
    program.environment().putAll(environment);
    return run(limit, List.of(program));
  }

  /**
   * Runs a pipeline: each program reads the output of the previous one.
   *
   * @return the output of the last program, the status of the first failed one, and the error
   *     output of all
   * @throws ProgramException when a program cannot be started or the limit is exceeded. All are
   *     killed then
   */
  public static Result run(Duration limit, List<ProcessBuilder> pipeline) {
    return finish(limit, start(pipeline), pipeline);
  }

  /** Runs one program with this standard input, and otherwise like a pipeline. */
  public static Result run(Duration limit, ProcessBuilder program, byte[] input) {
    List<Process> processes = start(List.of(program));
    Thread.ofPlatform().daemon().start(() -> write(processes.getFirst(), input));
    return finish(limit, processes, List.of(program));
  }

  private static void write(Process process, byte[] input) {
    try (var stream = process.getOutputStream()) {
      stream.write(input);
    } catch (IOException endedEarly) {
      // Its exit status and its errors say why.
    }
  }

  private static List<Process> start(List<ProcessBuilder> pipeline) {
    try {
      return ProcessBuilder.startPipeline(pipeline);
    } catch (IOException impossible) {
      // The outer message only repeats the program's name.
      Throwable cause = Objects.requireNonNullElse(impossible.getCause(), impossible);
      throw new ProgramException(
          "cannot run %s: %s"
              .formatted(pipeline.getFirst().command().getFirst(), cause.getMessage())
              .strip(),
          impossible);
    }
  }

  private static Result finish(
      Duration limit, List<Process> processes, List<ProcessBuilder> pipeline) {
    CompletableFuture<String> output = read(processes.getLast().getInputStream());
    List<CompletableFuture<String>> errors =
        processes.stream().map(process -> read(process.getErrorStream())).toList();
    int status = 0;
    long deadline = System.nanoTime() + limit.toNanos();
    for (Process process : processes) {
      int ended = await(process, deadline, processes, pipeline);
      status = status == 0 ? ended : status;
    }
    String error = String.join("\n", errors.stream().map(CompletableFuture::join).toList());
    return new Result(status, output.join().stripTrailing(), error.strip());
  }

  private static int await(
      Process process, long deadline, List<Process> all, List<ProcessBuilder> pipeline) {
    String program = pipeline.getFirst().command().getFirst();
    try {
      if (process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        return process.exitValue();
      }
    } catch (InterruptedException interrupted) {
      all.forEach(Process::destroyForcibly);
      Thread.currentThread().interrupt();
      throw new ProgramException("interrupted while " + program + " ran", interrupted);
    }
    all.forEach(Process::destroyForcibly);
    throw new ProgramException(program + " did not finish in time");
  }

  /** Ends a program and those that it has started, such as {@code ssh}. Its pipes stay open. */
  public static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  private static CompletableFuture<String> read(InputStream stream) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
          } catch (IOException closed) {
            return "";
          }
        },
        READERS);
  }
}
