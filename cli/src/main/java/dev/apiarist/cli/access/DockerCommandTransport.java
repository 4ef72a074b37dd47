package dev.apiarist.cli.access;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.apiarist.docker.DockerSwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.json.Json;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.Command;
import dev.apiarist.program.ProgramException;
import dev.apiarist.program.ShellWord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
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
        name a destination in your project's folder, or start the local cloud: ./apiarist up\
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
        throw new CommandException(result.error() + "\n  " + choices());
      }
      return result.output().strip();
    } catch (ProgramException failed) {
      throw new CommandException(failed.getMessage() + "\n  " + choices(), failed);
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
    var http = new DefaultBHttpClientConnection(StreamSocket.DOCKER_HTTP);
    http.bind(new StreamSocket(process.getInputStream(), process.getOutputStream()));
    ClassicHttpRequest message = message(request);
    try (http) {
      http.sendRequestHeader(message);
      http.sendRequestEntity(message);
      http.flush();
      ClassicHttpResponse response = http.receiveResponseHeader();
      byte[] body = {};
      if (MessageSupport.canResponseHaveBody(request.method(), response)) {
        http.receiveResponseEntity(response);
        body = response.getEntity().getContent().readAllBytes();
      }
      return new DockerResponse(response, body);
    } catch (IOException | HttpException broken) {
      throw new IOException(dockerError(process), broken);
    }
  }

  private static ClassicHttpRequest message(Request request) {
    ClassicHttpRequest message = new BasicClassicHttpRequest(request.method(), request.path());
    message.setHeader("Host", "docker");
    request.headers().forEach(message::setHeader);
    byte[] body = request.bodyBytes();
    if (body != null && body.length > 0) {
      message.setHeader("Content-Length", body.length);
      message.setEntity(new ByteArrayEntity(body, null));
    }
    return message;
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

  /** Says how to reach a manager. */
  private static String choices() {
    Checkout checkout = Checkout.here();
    if (EndpointsFile.read(checkout).isEmpty()) {
      return CHOOSE;
    }
    return """
      The local cloud is running. In your project's folder, name a destination, as in: logs local web
        Or point this shell at the local cloud: . %s
        For another swarm, choose its manager: docker context use NAME\
      """
        .formatted(ShellWord.quoteIfNeeded(checkout.environmentFile().toString()));
  }

  /** The engine's own message suggests {@code docker swarm init}, which is wrong here. */
  private static Response checked(DockerResponse response) {
    String error =
        response.getStatusCode() >= 500 ? new String(response.body, StandardCharsets.UTF_8) : "";
    if (response.getStatusCode() == 503 && error.contains("not a swarm manager")) {
      throw new CommandException("docker is not connected to a swarm manager\n  " + choices());
    }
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

  private static final class DockerResponse implements Response {
    private final ClassicHttpResponse head;
    private final byte[] body;

    DockerResponse(ClassicHttpResponse head, byte[] body) {
      this.head = head;
      this.body = body;
    }

    @Override
    public int getStatusCode() {
      return head.getCode();
    }

    @Override
    public Map<String, List<String>> getHeaders() {
      Map<String, List<String>> lists = new TreeMap<>();
      for (Header header : head.getHeaders()) {
        lists.put(header.getName().toLowerCase(Locale.ROOT), List.of(header.getValue()));
      }
      return lists;
    }

    @Override
    public InputStream getBody() {
      return new ByteArrayInputStream(body);
    }

    @Override
    public void close() {}
  }
}
