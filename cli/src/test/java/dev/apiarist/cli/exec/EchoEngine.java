package dev.apiarist.cli.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.json.Json;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpServerConnection;

/**
 * A Docker API with fixed answers. Each command ends with the status 3. Without a terminal, it
 * first copies its input.
 */
final class EchoEngine implements Engine, AutoCloseable {
  private static final String UPGRADED =
      "HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n";
  private static final int STANDARD_OUTPUT = 1 << 24;

  /** The requests that have created commands. */
  final List<Object> commands = new CopyOnWriteArrayList<>();

  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final ServerSocket server;

  EchoEngine(String node) throws IOException {
    server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    on("/_ping", "");
    on("/version", "{'Version':'26.1.5'}");
    on("/info", "{'SystemTime':'2026-01-01T00:00:00Z','Swarm':{'NodeID':'" + node + "'}}");
    on("/exec/e/resize", "");
    on("/exec/e/json", "{'ExitCode':3}");
    Thread.startVirtualThread(this::serve);
  }

  String host() {
    return "tcp://127.0.0.1:" + server.getLocalPort();
  }

  /** Takes JSON with single quotes. */
  void on(String path, String json) {
    answers.put(path, json.replace('\'', '"'));
  }

  void start(String container) {
    on("/containers/" + container + "/json", "{'State':{'Running':true},'Config':{}}");
    on("/containers/" + container + "/exec", "{'Id':'e'}");
  }

  @Override
  public Answer send(String method, String path, String login, byte[] body) {
    if (path.endsWith("/exec")) {
      commands.add(Json.parseObject(new String(body, UTF_8)));
    }
    String answer = answers.get(path.replaceAll("^/v[\\d.]+|\\?.*", ""));
    return answer == null
        ? new Answer(404, "{\"message\":\"No such container\"}", Map.of())
        : new Answer(200, answer, Map.of());
  }

  @Override
  public String log(String task) {
    return "";
  }

  private void serve() {
    try (Socket client = server.accept()) {
      Thread.startVirtualThread(this::serve);
      answer(client);
    } catch (IOException | HttpException closed) {
      // The client or the test has ended.
    }
  }

  private void answer(Socket client) throws IOException, HttpException {
    var http = new DefaultBHttpServerConnection("http", Http1Config.DEFAULT);
    http.bind(client);
    DataOutputStream out = new DataOutputStream(client.getOutputStream());
    for (ClassicHttpRequest request = http.receiveRequestHeader();
        request != null;
        request = http.receiveRequestHeader()) {
      http.receiveRequestEntity(request);
      HttpEntity entity = request.getEntity();
      byte[] body = entity == null ? new byte[0] : entity.getContent().readAllBytes();
      if (request.getPath().endsWith("/start")) {
        out.writeBytes(UPGRADED);
        if (!hasTerminal()) {
          echo(client.getInputStream(), out);
        }
        return;
      }
      Answer answer = send(request.getMethod(), request.getPath(), "", body);
      out.writeBytes(
          "HTTP/1.1 %d Answer\r\nApi-Version: 1.44\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(answer.status(), answer.body().length(), answer.body()));
    }
  }

  /** Whether the last command has one. */
  boolean hasTerminal() {
    return Boolean.TRUE.equals(Json.at(commands.getLast(), "Tty"));
  }

  private static void echo(InputStream in, DataOutputStream out) throws IOException {
    byte[] part = new byte[1 << 15];
    for (int size = in.read(part); size >= 0; size = in.read(part)) {
      out.writeInt(STANDARD_OUTPUT);
      out.writeInt(size);
      out.write(part, 0, size);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
