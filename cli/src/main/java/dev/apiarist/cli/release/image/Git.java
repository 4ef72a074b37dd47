package dev.apiarist.cli.release.image;

import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks Git about a folder. */
final class Git {
  private Git() {}

  /** Returns the output; empty after an error, without Git, and outside a repository. */
  static Optional<String> ask(Path folder, String... arguments) {
    List<String> command =
        Stream.concat(Stream.of("git", "-C", folder.toString()), Stream.of(arguments)).toList();
    try {
      Command.Result result = Command.run(Duration.ofMinutes(1), Map.of(), command);
      return result.succeeded() ? Optional.of(result.output()) : Optional.empty();
    } catch (ProgramException noGit) {
      return Optional.empty();
    }
  }
}
