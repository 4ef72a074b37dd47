package dev.apiarist.cli.release.image;

import dev.apiarist.cli.access.ClusterContext;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.CallerEnvironment;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Docker's command with the engine of this machine. Images are never built on a manager. */
public final class LocalDocker {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String CONTEXT = "DOCKER_CONTEXT";

  private static final Set<String> ENGINE_VARIABLES =
      Set.of(CONTEXT, "DOCKER_HOST", "DOCKER_CERT_PATH", "DOCKER_TLS_VERIFY");

  /** The user's engine, then that without the variables, and then Docker's own. */
  private static final List<Consumer<Map<String, String>>> CHOICES =
      List.of(
          _ -> {},
          it -> it.keySet().removeAll(ENGINE_VARIABLES),
          it -> {
            it.keySet().removeAll(ENGINE_VARIABLES);
            it.put(CONTEXT, "default");
          });

  private final Consumer<Map<String, String>> choice;

  private LocalDocker(Consumer<Map<String, String>> choice) {
    this.choice = choice;
  }

  /**
   * Uses the first context that does not lead to a cluster.
   *
   * @throws CommandException when its engine does not answer
   */
  public static LocalDocker connect() {
    return connect(Map.of());
  }

  /** Connects as if the shell also had these variables. */
  public static LocalDocker connect(Map<String, String> variables) {
    Consumer<Map<String, String>> shell = it -> it.putAll(variables);
    LocalDocker docker =
        CHOICES.stream()
            .map(it -> new LocalDocker(shell.andThen(it)))
            .filter(it -> !it.leadsToCluster())
            .findFirst()
            .orElseThrow();
    Command.Result engine = docker.ask("version", "--format={{.Server.Version}}");
    if (!engine.succeeded()) {
      throw new CommandException(
          "the release needs a Docker engine on this machine for its images: " + engine.error());
    }
    return docker;
  }

  private boolean leadsToCluster() {
    Object context =
        Json.listAt(Json.parse(ask("context", "inspect").required("docker"))).getFirst();
    Optional<String> name =
        ClusterContext.clusterIn(Json.textAt(context, "", "Metadata", "Description"));
    String host = Json.textAt(context, "", "Endpoints", "docker", "Host");
    return new ClusterContext(name, host, Map.of()).anyCluster().isPresent();
  }

  Command.Result ask(String... arguments) {
    return Command.run(LIMIT, List.of(program(List.of(arguments))));
  }

  Command.Result ask(byte[] input, String... arguments) {
    return Command.run(LIMIT, program(List.of(arguments)), input);
  }

  /** Whether a command succeeds. Its output is discarded. */
  boolean succeeds(String... arguments) {
    ProcessBuilder silent = program(List.of(arguments)).redirectOutput(Redirect.DISCARD);
    return Command.run(LIMIT, List.of(silent)).succeeded();
  }

  /**
   * Runs a command that shows its own progress and errors. It takes as long as it needs.
   *
   * @param failure the message if it fails
   */
  void run(List<String> arguments, Map<String, String> variables, String failure) {
    ProcessBuilder program = program(arguments);
    program.environment().putAll(variables);
    try {
      if (program.inheritIO().start().waitFor() != 0) {
        throw new CommandException(failure);
      }
    } catch (IOException impossible) {
      throw new CommandException("cannot run docker: " + impossible.getMessage(), impossible);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", interrupted);
    }
  }

  private ProcessBuilder program(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("docker"));
    command.addAll(arguments);
    ProcessBuilder program = CallerEnvironment.program(command);
    choice.accept(program.environment());
    // With attestations, each build has a new digest, and a push can write a tag twice, which ECR
    // refuses.
    program.environment().put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
    return program;
  }
}
