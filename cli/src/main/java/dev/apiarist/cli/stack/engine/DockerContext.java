package dev.apiarist.cli.stack.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import dev.apiarist.cli.access.DockerCommandTransport;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The manager of a Docker context, by its API and by the {@code docker} command. */
public final class DockerContext implements Engine, AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private final String name;
  private final String host;
  private final String description;
  private final List<String> docker;
  private final DockerCommandTransport transport;

  /**
   * Connects to a context, or to the present one. A later {@code docker context use} has no effect.
   */
  public DockerContext(String context) {
    this(List.of("docker"), context);
  }

  /** Connects to the manager that Docker's variables choose. */
  public static DockerContext of(Map<String, String> variables) {
    List<String> program = new ArrayList<>(List.of("env"));
    variables.forEach((name, value) -> program.add(name + "=" + value));
    program.add("docker");
    return new DockerContext(program, variables.getOrDefault("DOCKER_CONTEXT", "default"));
  }

  private DockerContext(List<String> program, String context) {
    List<String> inspect = new ArrayList<>(program);
    inspect.addAll(List.of("context", "inspect"));
    Optional.of(context).filter(it -> !it.isEmpty()).ifPresent(inspect::add);
    String answer = Command.run(LIMIT, Map.of(), inspect).required("docker");
    Object found = Json.listAt(Json.parse(answer)).getFirst();
    name = Json.textAt(found, "", "Name");
    host = Json.textAt(found, "", "Endpoints", "docker", "Host");
    description = Json.textAt(found, "", "Metadata", "Description");
    docker = Stream.concat(program.stream(), Stream.of("--context", name)).toList();
    transport = DockerCommandTransport.writing(command("system", "dial-stdio"));
  }

  public String name() {
    return name;
  }

  public String host() {
    return host;
  }

  public String description() {
    return description;
  }

  @Override
  public Answer send(String method, String path, String login, byte[] body) {
    var request = Request.builder().method(method).path(path).bodyBytes(body);
    request.putHeader("Content-Type", "application/json");
    if (!login.isEmpty()) {
      request.putHeader("X-Registry-Auth", login);
    }
    try (Response it = transport.execute(request.build())) {
      String text = new String(it.getBody().readAllBytes(), UTF_8);
      return new Answer(it.getStatusCode(), text, it.getHeaders());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  @Override
  public String log(String task) {
    try {
      ProcessBuilder logs =
          new ProcessBuilder(command("service", "logs", "--raw", "--tail=2000", task));
      return Command.run(LIMIT, List.of(logs.redirectErrorStream(true))).output().strip();
    } catch (ProgramException hung) {
      // docker service logs can hang: https://github.com/moby/moby/issues/38640
      return String.valueOf(hung.getMessage());
    }
  }

  @Override
  public TaskLog openLog(TaskLog.Limits limits, PrintStream out, PrintStream err) {
    return new DockerLog(docker, Time.REAL, limits, out, err);
  }

  /** Returns the {@code docker} command for this context. */
  public List<String> command(String... arguments) {
    return Stream.concat(docker.stream(), Stream.of(arguments)).toList();
  }

  @Override
  public void close() {
    transport.close();
  }
}
