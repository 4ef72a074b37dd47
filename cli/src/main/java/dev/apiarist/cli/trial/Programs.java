package dev.apiarist.cli.trial;

import static java.util.stream.Collectors.toSet;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.Command;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The programs that a trial starts. */
final class Programs {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** The launcher may have started a Docker engine. */
  private final Set<ProcessHandle> earlier = ProcessHandle.current().children().collect(toSet());

  static boolean isInstalled(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }

  /** Returns the output of a program that must succeed. */
  static String output(List<String> command) {
    return Command.run(LIMIT, Map.of(), command).required(command.getFirst());
  }

  /** Runs {@code ./apiarist} as a user does, in a folder that also gets its temporary files. */
  static void apiarist(Path folder, Consumer<String> lines, String... arguments) {
    require(apiarist(folder, List.of(arguments)), "./apiarist " + arguments[0], lines);
  }

  /** Runs a program that must succeed. */
  static void require(ProcessBuilder program, String name, Consumer<String> lines) {
    try {
      int status = run(program, lines);
      if (status != 0) {
        throw new CommandException(name + " ended with status " + status);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot run " + name, failed);
    }
  }

  static ProcessBuilder apiarist(Path folder, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Djava.io.tmpdir=" + folder, "--enable-native-access=ALL-UNNAMED"));
    // Short commands start faster without the optimising compiler.
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.apiarist.cli.Main"));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("APIARIST_HOME", Checkout.here().root().toString());
    return builder;
  }

  /** Returns the exit status. An interruption ends the program and all that it has started. */
  static int run(ProcessBuilder program, Consumer<String> lines) throws IOException {
    Process process = program.redirectErrorStream(true).start();
    Thread reader =
        Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(lines));
    try {
      process.getOutputStream().close();
      int status = process.waitFor();
      // A shared connection of ssh can keep the pipe open.
      var _ = reader.join(Duration.ofSeconds(5));
      return status;
    } catch (InterruptedException interrupted) {
      Command.kill(process);
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", interrupted);
    }
  }

  /** Removes a cluster's Docker context, if it has one. */
  static void disconnect(String cluster, Path folder) {
    if (isInstalled("docker")
        && output(List.of("docker", "context", "ls", "--quiet"))
            .lines()
            .anyMatch(cluster::equals)) {
      apiarist(folder, _ -> {}, "connect", "--remove", "--aws", cluster);
    }
  }

  /** The programs that were started since this object was made, with their descendants. */
  List<ProcessHandle> running() {
    return ProcessHandle.current()
        .children()
        .filter(child -> !earlier.contains(child))
        .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
        .toList();
  }
}
