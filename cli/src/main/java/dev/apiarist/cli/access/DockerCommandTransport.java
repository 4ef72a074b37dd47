package dev.apiarist.cli.access;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.apiarist.docker.DockerSwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the Docker Engine API with {@code docker system dial-stdio}, which respects {@code
 * DOCKER_HOST} and Docker contexts and returns the API's complete JSON. Requests other than {@code
 * GET} are refused, unless it is created by {@link #writing}.
 *
 * <p>All requests share one connection, because each new one over {@code ssh://} is a login, which
 * may ask for a password. An exchange that misses its deadline ends the connection.
 */
public final class DockerCommandTransport implements DockerHttpClient {
  private static final String CHOOSE =
      """
      Choose a manager (docker context use NAME, or DOCKER_HOST), name a cluster on AWS,
        or start the local cloud: ./apiarist up\
      """;

  private static final String NO_QUORUM =
      """
      the manager finds no leader, so the swarm cannot be read or changed. Tasks that run keep running
        A leader needs more than half of the managers: they must run, and reach each other on port 2377
        -> start the other managers. If they are gone, see docs/runbook.md#most-managers-are-lost\
      """;

  /** Any timeout of a manager looks like this, also its first wait for a leader that is gone. */
  private static final String TIMED_OUT =
      """
      the manager did not finish within 20 seconds: it is overloaded, or the swarm has lost its quorum
        -> run the command again. Without a quorum, the manager soon says that it finds no leader\
      """;

  private static final String CONTEXT = "{{.Name}} ({{.Endpoints.docker.Host}})";

  /** Longer than a manager's own limit of 20 seconds, and far shorter than a stack's lock lasts. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** A snapshot reads all tasks of a swarm in one exchange. */
  private static final Duration SNAPSHOT_LIMIT = Duration.ofSeconds(60);

  private final List<String> docker;
  private final Duration limit;
  private final boolean mayWrite;
  private @Nullable Process connection;

  DockerCommandTransport() {
    this(List.of("docker", "system", "dial-stdio"));
  }

  /**
   * @param docker the command that connects its standard input and output to the engine
   */
  public DockerCommandTransport(List<String> docker) {
    this(docker, SNAPSHOT_LIMIT, false);
  }

  DockerCommandTransport(List<String> docker, Duration limit, boolean mayWrite) {
    this.docker = List.copyOf(docker);
    this.limit = limit;
    this.mayWrite = mayWrite;
  }

  /** Returns a transport that also sends changes. */
  public static DockerCommandTransport writing(List<String> docker) {
    return new DockerCommandTransport(docker, LIMIT, true);
  }

  /** Connects to the swarm that docker is connected to, and says which it is. */
  public static DockerSwarmClient connect() {
    System.err.println(
        "apiarist: this is the swarm of the Docker context %s. It is only read"
            .formatted(context("docker", "context", "inspect", "--format", CONTEXT)));
    return DockerSwarmClientFactory.connect(new DockerCommandTransport());
  }

  /** Returns the JSON of the context that docker uses. */
  static Map<String, @Nullable Object> inspectContext() {
    return Json.parseObject(context("docker", "context", "inspect", "--format", "{{json .}}"));
  }

  /**
   * Such as {@code prod (ssh://admin@10.0.1.11)}. Docker's variables are part of it.
   *
   * @throws CommandException when the command fails, for example as the context does not exist
   */
  static String context(String... command) {
    try {
      Command.Result result = Command.run(LIMIT, Map.of(), List.of(command));
      if (!result.succeeded()) {
        throw new CommandException(result.error() + "\n  " + CHOOSE);
      }
      return result.output().strip();
    } catch (ProgramException failed) {
      throw new CommandException(failed.getMessage() + "\n  " + CHOOSE, failed);
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws CommandException when the docker command reaches no engine, or one that is no manager
   *     or has no quorum
   */
  @Override
  public synchronized Response execute(Request request) {
    if (!mayWrite && !request.method().equals("GET")) {
      throw new UnsupportedOperationException(request.method());
    }
    Process open = connection;
    try {
      return checked(
          open != null && open.isAlive()
              ? exchangeOrReconnect(open, request)
              : exchangeInTime(reconnect(), request));
    } catch (IOException failed) {
      close();
      throw new CommandException(String.valueOf(failed.getMessage()), failed);
    }
  }

  private DockerResponse exchangeOrReconnect(Process open, Request request) throws IOException {
    try {
      return exchangeInTime(open, request);
    } catch (IOException lost) {
      // A write may have taken effect, and a silent registry would hold up the next connection too.
      boolean isRegistrySilent =
          lost.getCause() instanceof TimeoutException && request.path().contains("/distribution/");
      if (!request.method().equals("GET") || isRegistrySilent) {
        throw lost;
      }
      return exchangeInTime(reconnect(), request);
    }
  }

  private Process reconnect() {
    close();
    try {
      connection = new ProcessBuilder(docker).start();
      return connection;
    } catch (IOException impossible) {
      throw new CommandException("cannot run docker: " + impossible.getMessage(), impossible);
    }
  }

  /** A pipe has no time limit of its own, so another thread uses it. */
  private DockerResponse exchangeInTime(Process process, Request request) throws IOException {
    FutureTask<DockerResponse> response = new FutureTask<>(() -> exchange(process, request));
    Thread.ofPlatform().daemon().name("docker exchange").start(response);
    try {
      return response.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof IOException ended ? ended : new IOException(failed);
    } catch (TimeoutException silent) {
      Command.kill(process);
      throw new IOException(
          "Docker has not answered within " + limit.toSeconds() + " seconds", silent);
    } catch (InterruptedException interrupted) {
      Command.kill(process);
      close();
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted while waiting for Docker", interrupted);
    }
  }

  /** Reads the whole response, so that the connection is free for the next request. */
  private static DockerResponse exchange(Process process, Request request) throws IOException {
    OutputStream out = process.getOutputStream();
    try {
      StringBuilder head = new StringBuilder(request.method() + " " + request.path());
      head.append(" HTTP/1.1\r\nHost: docker\r\n");
      request.headers().forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
      byte[] body = Objects.requireNonNullElse(request.bodyBytes(), new byte[0]);
      head.append(body.length == 0 ? "\r\n" : "Content-Length: " + body.length + "\r\n\r\n");
      out.write(head.toString().getBytes(StandardCharsets.US_ASCII));
      out.write(body);
      out.flush();
      return DockerResponse.read(process.getInputStream());
    } catch (IOException | NumberFormatException broken) {
      throw new IOException(dockerError(process), broken);
    }
  }

  /** Reads a line of an HTTP message. */
  public static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  /** Reads the headers of an HTTP message. Their names have no letter case. */
  public static Map<String, String> headers(InputStream in) throws IOException {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      String[] header = line.split(":", 2);
      headers.put(header[0], header.length > 1 ? header[1].strip() : "");
    }
    return headers;
  }

  /** Reads the body that the headers announce. */
  public static byte[] body(InputStream in, Map<String, String> headers) throws IOException {
    if (!headers.containsKey("Transfer-Encoding")) {
      return bytes(in, Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    int size;
    do {
      size = Integer.parseInt(line(in), 16);
      body.write(bytes(in, size));
      line(in);
    } while (size > 0);
    return body.toByteArray();
  }

  private static byte[] bytes(InputStream in, int count) throws IOException {
    byte[] bytes = new byte[count];
    new DataInputStream(in).readFully(bytes);
    return bytes;
  }

  private static String dockerError(Process process) throws IOException {
    try {
      // The command ends with its input, and so does its error text.
      process.getOutputStream().close();
    } catch (IOException ended) {
      // It has not read the whole request.
    }
    String error =
        new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return error.isEmpty() ? "the docker command returned nothing" : error;
  }

  /** The engine's own message suggests {@code docker swarm init}, which is wrong here. */
  private static Response checked(DockerResponse response) {
    if (response.status == 503
        && response.body.toString(StandardCharsets.UTF_8).contains("not a swarm manager")) {
      throw new CommandException("docker is not connected to a swarm manager\n  " + CHOOSE);
    }
    String error = response.status >= 500 ? response.body.toString(StandardCharsets.UTF_8) : "";
    if (error.contains("does not have a leader")) {
      throw new CommandException(NO_QUORUM);
    }
    if (error.contains("code = DeadlineExceeded")) {
      throw new CommandException(TIMED_OUT);
    }
    return response;
  }

  @Override
  public synchronized void close() {
    if (connection != null) {
      connection.destroy();
      connection = null;
    }
  }

  private record DockerResponse(int status, Map<String, String> headers, ByteArrayOutputStream body)
      implements Response {
    /** Finds the end of the body as in https://www.rfc-editor.org/rfc/rfc9112#section-6.3. */
    static DockerResponse read(InputStream in) throws IOException {
      int status = Integer.parseInt(line(in).replaceFirst("^HTTP/\\S+ (\\d{3}).*", "$1"));
      Map<String, String> headers = DockerCommandTransport.headers(in);
      boolean hasLength =
          status == 204
              || headers.containsKey("Transfer-Encoding")
              || headers.containsKey("Content-Length");
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      body.write(hasLength ? DockerCommandTransport.body(in, headers) : in.readAllBytes());
      return new DockerResponse(status, headers, body);
    }

    @Override
    public int getStatusCode() {
      return status;
    }

    @Override
    public Map<String, List<String>> getHeaders() {
      Map<String, List<String>> lists = new TreeMap<>();
      headers.forEach((name, value) -> lists.put(name.toLowerCase(Locale.ROOT), List.of(value)));
      return lists;
    }

    @Override
    public @Nullable String getHeader(String name) {
      return headers.get(name);
    }

    @Override
    public InputStream getBody() {
      return new ByteArrayInputStream(body.toByteArray());
    }

    @Override
    public void close() {}
  }
}
