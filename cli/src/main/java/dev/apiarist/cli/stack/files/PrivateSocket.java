package dev.apiarist.cli.stack.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.access.StreamSocket;
import dev.apiarist.cli.stack.engine.Engine.Answer;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.io.DefaultBHttpServerConnection;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;

/** A socket on which this process answers the {@code docker} command in place of an engine. */
final class PrivateSocket implements AutoCloseable {
  /** Accepts every request, and does nothing. */
  static final Handler NO_ENGINE =
      (_, _, _, _) -> new Answer(200, "{}", Map.of("api-version", List.of("1.44")));

  private final Path socket;
  private final ServerSocketChannel server;
  private final Handler handler;

  /** Answers a request. Several threads may call it. */
  interface Handler {
    Answer answer(String method, String path, String login, byte[] body);
  }

  PrivateSocket(Handler handler) throws IOException {
    this.handler = handler;
    // Only its owner can enter a temporary folder.
    Path folder = Files.createTempDirectory("apiarist");
    socket = folder.resolve("socket");
    Stream.of(folder, socket).forEach(it -> it.toFile().deleteOnExit());
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread.startVirtualThread(this::accept);
  }

  static Answer json(int status, Object tree) {
    return new Answer(
        status, Json.write(tree), Map.of("content-type", List.of("application/json")));
  }

  /** Makes a {@code docker} command use this socket. */
  ProcessBuilder connect(ProcessBuilder docker) {
    List<String> command = new ArrayList<>(docker.command());
    command.add(1, "--host=unix://" + socket);
    docker.environment().keySet().removeAll(Set.of("DOCKER_TLS", "DOCKER_TLS_VERIFY"));
    return docker.command(command);
  }

  /** Accepts one connection, while another thread accepts the next. */
  private void accept() {
    try (SocketChannel docker = server.accept();
        var http = new DefaultBHttpServerConnection("http", StreamSocket.DOCKER_HTTP)) {
      Thread.startVirtualThread(this::accept);
      http.bind(
          new StreamSocket(Channels.newInputStream(docker), Channels.newOutputStream(docker)));
      ClassicHttpRequest request = http.receiveRequestHeader();
      if (request != null) {
        http.receiveRequestEntity(request);
        ClassicHttpResponse response = respond(request);
        http.sendResponseHeader(response);
        http.sendResponseEntity(response);
      }
    } catch (IOException | HttpException closed) {
      // Docker has ended, or reports the broken connection itself.
    }
  }

  private ClassicHttpResponse respond(ClassicHttpRequest request) throws IOException {
    boolean isHead = request.getMethod().equals("HEAD");
    Header login = request.getFirstHeader("X-Registry-Auth");
    HttpEntity body = request.getEntity();
    Answer answer =
        handler.answer(
            isHead ? "GET" : request.getMethod(),
            request.getPath(),
            login == null ? "" : login.getValue(),
            body == null ? new byte[0] : body.getContent().readAllBytes());
    ClassicHttpResponse response = new BasicClassicHttpResponse(answer.status());
    answer.headers().forEach((name, values) -> response.setHeader(name, values.getFirst()));
    // The body ends with the connection.
    Stream.of("Content-Length", "Transfer-Encoding").forEach(response::removeHeaders);
    response.setHeader("Connection", "close");
    response.setEntity(new StringEntity(isHead ? "" : answer.body(), UTF_8));
    return response;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
