package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.program.Command;
import dev.apiarist.program.Command.Result;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's stack files. Only Docker interprets them. */
final class StackFiles {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** How Java reports E2BIG. The words after the number depend on the user's language. */
  private static final Pattern TOO_LONG = Pattern.compile("error(=|: )7\\b");

  private final List<StackFile> files;
  private final Variables variables;
  private final List<String> options;
  private final Optional<byte[]> input;
  private final Optional<Path> folder;

  StackFiles(List<StackFile> files, Variables variables) {
    this.variables = variables;
    this.files = files;
    options = files.stream().map(StackFile::option).toList();
    List<byte[]> piped = files.stream().flatMap(it -> it.piped().stream()).toList();
    if (piped.size() > 1) {
      throw new CommandException("only one stack file can come from a pipe");
    }
    input = piped.stream().findFirst();
    folder = Optional.empty();
  }

  /**
   * Gives Docker copies in place of the files. The first is its standard input, because Docker then
   * resolves all paths in the folder in which it runs.
   */
  StackFiles(List<StackFile> files, Variables variables, String first, List<Path> others) {
    this.variables = variables;
    this.files = files;
    options =
        Stream.concat(Stream.of("-"), others.stream()).map(it -> "--compose-file=" + it).toList();
    input = Optional.of(first.getBytes(UTF_8));
    folder = Optional.of(files.getFirst().sibling("").toAbsolutePath());
  }

  /** Returns the merged files. They cannot be deployed, because {@code $$} has become {@code $}. */
  StackModel merge() throws IOException {
    Result merged = run(PrivateSocket.NO_ENGINE, List.of("config"), List.of(), LIMIT);
    if (!merged.succeeded()) {
      throw new CommandException(
          merged.error().contains("unknown flag")
              ? "this needs the docker command 23 or later"
              : Mistake.explain(String.join("\n  ", messages(merged)), files));
    }
    return StackModel.parse(merged.output());
  }

  /**
   * Runs {@code docker stack deploy}, and returns its warnings.
   *
   * @param services how many there are. Docker may wait for the registry of each
   */
  List<String> deploy(PrivateSocket.Handler engine, List<String> arguments, int services)
      throws IOException {
    Duration limit = LIMIT.plusMinutes(services);
    // Docker must not wait for services that were never written. Before version 26, it never waits.
    Result result = run(engine, List.of("deploy", "--detach=true"), arguments, limit);
    if (result.error().contains("unknown flag: --detach")) {
      result = run(engine, List.of("deploy"), arguments, limit);
    }
    if (!result.succeeded()) {
      throw new CommandException(String.join("\n  ", messages(result)));
    }
    return messages(result);
  }

  private static List<String> messages(Result result) {
    // What Docker says about the consequences is wrong here: the plan decides.
    return result
        .error()
        .replaceAll(
            "(?s)image (\\S+) could not be accessed on a registry.*?versions of the image\\.",
            "the image $1 could not be found in a registry")
        .lines()
        .filter(it -> !it.isBlank())
        .toList();
  }

  private Result run(
      PrivateSocket.Handler engine, List<String> command, List<String> arguments, Duration limit)
      throws IOException {
    List<String> all =
        Stream.of(List.of("docker", "stack"), command, options, arguments)
            .flatMap(List::stream)
            .toList();
    try (PrivateSocket socket = new PrivateSocket(engine)) {
      ProcessBuilder docker = socket.connect(variables.program(all));
      folder.ifPresent(it -> docker.directory(it.toFile()));
      return input.isPresent()
          ? Command.run(limit, docker, input.get())
          : Command.run(limit, List.of(docker.redirectInput(Redirect.INHERIT)));
    } catch (ProgramException failed) {
      if (TOO_LONG.matcher(String.valueOf(failed.getMessage())).find()) {
        throw new CommandException(
            failed.getMessage()
                + "\n  Docker gets all variables of your shell and of each --env-file, also unused ones. Remove large values: Linux allows 128 KiB for one, and usually 2 MiB for all",
            failed);
      }
      throw failed;
    }
  }
}
