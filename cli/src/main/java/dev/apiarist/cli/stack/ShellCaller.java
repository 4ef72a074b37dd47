package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.Image;
import dev.apiarist.cli.stack.files.RegistryLogins;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The caller of this process.
 *
 * @param variables for its commands, besides those of its shell
 */
record ShellCaller(String name, Map<String, String> variables) implements Caller {
  ShellCaller(String name) {
    this(name, Map.of());
  }

  ShellCaller with(Map<String, String> others) {
    return new ShellCaller(name, others);
  }

  /** Names the person who has started a CI job, or else the user and the machine. */
  static ShellCaller of(Map<String, String> shell) {
    return new ShellCaller(
        first(shell, "GITHUB_TRIGGERING_ACTOR", "GITHUB_ACTOR")
            .map(it -> it + "@github")
            .or(() -> first(shell, "GITLAB_USER_LOGIN").map(it -> it + "@gitlab"))
            .orElseGet(
                () -> first(shell, "USER").orElse(System.getProperty("user.name")) + "@" + host()));
  }

  private static Optional<String> first(Map<String, String> shell, String... names) {
    return Stream.of(names)
        .map(it -> shell.getOrDefault(it, ""))
        .filter(it -> !it.isBlank())
        .findFirst();
  }

  /** Java would look the name up in the DNS, which can be slow or fail. */
  private static String host() {
    try {
      return Command.run(Duration.ofSeconds(10), Map.of(), List.of("uname", "-n"))
          .required("uname");
    } catch (ProgramException failed) {
      return "unknown";
    }
  }

  @Override
  public String login(Image image) {
    return new RegistryLogins(Map.of()).of(image);
  }

  /** A registry on the nodes' loopback address is not the one on this machine's. */
  @Override
  public CompletableFuture<Optional<Set<String>>> volumesOf(Image image, String login) {
    return image.reference().matches("(localhost|127\\.[\\d.]+|\\[::1])(:\\d+)?/.*")
        ? CompletableFuture.completedFuture(Optional.empty())
        : RegistryClient.volumesOf(image, login);
  }

  @Override
  public OptionalInt run(String command, Duration limit) {
    return ShellCommand.run(command, variables, limit);
  }
}
