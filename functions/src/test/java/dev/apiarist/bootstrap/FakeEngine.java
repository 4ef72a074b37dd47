package dev.apiarist.bootstrap;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fake engine API on a Unix socket. It responds after the engine was started and has the labels
 * from its configuration at that time. It joins the test cluster's swarm.
 */
final class FakeEngine implements AutoCloseable {
  /** Shell commands with which fake service managers start the engine. */
  static final String START =
      """
      cat "$APIARIST_ROOT/etc/docker/daemon.json" >"$APIARIST_ROOT/run/started"
      echo started >>"$APIARIST_ROOT/starts.log"
      """;

  private static final int EVENTS = 1000;

  private final BootTestCluster cluster;
  private final Instance instance;
  private final Path root;
  private final ServerSocketChannel socket;
  private final Deque<String> joinFailures = new ArrayDeque<>();
  private String state = "inactive";
  private int requestsUntilJoined = -1;
  private String version = "25.0.8";

  /** Complete when the engine has been told to enter a swarm. */
  final CompletableFuture<Boolean> entered = new CompletableFuture<>();

  /** The pull of each of these images ends when its future is complete. */
  final Map<String, CompletableFuture<Boolean>> slowPulls = new ConcurrentHashMap<>();

  /** The JSON that the engine returns for further paths, which have no API version. */
  final Map<String, String> documents = new ConcurrentHashMap<>();

  /**
   * The calls that change the swarm, as {@code POST /path}, and those that pull images, as {@code
   * pull image login}.
   */
  final List<String> calls = new ArrayList<>();

  /** The bodies of the init and join calls. */
  final List<Map<String, @Nullable Object>> entries = new ArrayList<>();

  FakeEngine(BootTestCluster cluster, Instance instance, Path root) throws IOException {
    this.cluster = cluster;
    this.instance = instance;
    this.root = root;
    socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    socket.bind(UnixDomainSocketAddress.of(root.resolve("run/docker.sock")));
    Thread.ofVirtual().start(this::serve);
  }

  /** Sets the engine's swarm state. */
  void state(String state) {
    this.state = state;
  }

  /** Sets the Docker version. */
  void version(String version) {
    this.version = version;
  }

  /** Makes the next join fail and leave the engine in this state. */
  void failNextJoin(String stateAfter) {
    joinFailures.add(stateAfter);
  }

  /** Makes the next join return a timeout and complete after this number of state requests. */
  void joinSlowly(int stateRequests) {
    requestsUntilJoined = stateRequests;
  }

  private void serve() {
    while (socket.isOpen()) {
      try {
        SocketChannel accepted = socket.accept();
        Thread.ofVirtual().start(() -> answer(accepted));
      } catch (IOException closed) {
        // The test has ended.
      }
    }
  }

  private void answer(SocketChannel accepted) {
    try (SocketChannel connection = accepted) {
      if (Files.exists(root.resolve("run/started"))) {
        String request = read(connection);
        if (!request.isEmpty()) {
          connection.write(ByteBuffer.wrap(answer(request).getBytes(StandardCharsets.UTF_8)));
        }
      }
    } catch (IOException closed) {
      // The client has closed the connection.
    }
  }

  private String answer(String request) {
    int end = request.indexOf("\r\n\r\n");
    String[] line = request.substring(0, request.indexOf("\r\n")).split(" ", -1);
    String body = request.substring(end + 4);
    if (line[1].startsWith("/events?")) {
      return response(200, "{\"Type\":\"service\"}\n".repeat(EVENTS));
    }
    if (line[1].startsWith("/images/create?fromImage=")) {
      return pull(URLDecoder.decode(line[1].substring(25), StandardCharsets.UTF_8), request);
    }
    String document = documents.get(line[1].replaceFirst("^/v[0-9.]+", ""));
    if (document != null) {
      return response(200, document);
    }
    synchronized (cluster) {
      return switch (line[0] + " " + line[1]) {
        case "GET /_ping" -> response(200, "OK");
        case "GET /info" -> response(200, info());
        case "POST /swarm/init", "POST /swarm/join", "POST /swarm/leave?force=1" -> {
          calls.add(line[0] + " " + line[1]);
          yield enter(line[1], body);
        }
        default -> response(404, "{\"message\":\"page not found\"}");
      };
    }
  }

  /** Pulls an image. The account's registry requires a login and has only {@code api:1}. */
  private String pull(String image, String request) {
    Matcher header = Pattern.compile("(?i)x-registry-auth: (\\S+)").matcher(request);
    String login =
        header.find()
            ? new String(Base64.getUrlDecoder().decode(header.group(1)), StandardCharsets.UTF_8)
            : "";
    slowPulls.getOrDefault(image, CompletableFuture.completedFuture(true)).join();
    synchronized (cluster) {
      calls.add(("pull " + image + " " + login).strip());
    }
    if (!image.startsWith(Machine.REGISTRY) || (image.endsWith("/api:1") && !login.isEmpty())) {
      return response(200, "{\"status\":\"Pulling\"}\r\n{\"status\":\"Downloaded\"}\r\n");
    }
    return login.isEmpty()
        ? response(500, "{\"message\":\"no basic auth credentials\"}\n")
        : response(404, "{\"message\":\"manifest unknown\"}\n");
  }

  private String enter(String path, String body) {
    if (path.startsWith("/swarm/leave")) {
      state = "inactive";
      cluster.swarm.nodesOf(instance.id()).forEach(node -> cluster.swarm.kill(node.id()));
      return response(200, "");
    }
    entered.complete(true);
    Map<String, @Nullable Object> requested = Json.parseObject(body);
    if (!state.equals("inactive") && !requested.containsKey("ForceNewCluster")) {
      return response(503, "{\"message\":\"This node is already part of a swarm.\"}");
    }
    entries.add(requested);
    if (path.equals("/swarm/init")) {
      if (requested.containsKey("ForceNewCluster")) {
        cluster.swarm.restore(instance.id());
        saveSettings(body);
      } else {
        cluster.swarm.init(instance.id(), instance.privateAddress(), labels());
      }
      state = "active";
      return response(200, "\"node\"");
    }
    if (!joinFailures.isEmpty()) {
      state = joinFailures.remove();
      return response(
          503,
          "{\"message\":\"Timeout was reached before node joined, with \\\""
              + requested.get("JoinToken")
              + "\\\"\"}");
    }
    for (Node.Role role : Node.Role.values()) {
      if (cluster.swarm.joinToken(role).equals(requested.get("JoinToken"))) {
        cluster.swarm.join(instance.id(), instance.privateAddress(), role, labels());
        if (requestsUntilJoined > 0) {
          state = "pending";
          return response(503, "{\"message\":\"Timeout was reached before node joined.\"}");
        }
        state = "active";
        return response(200, "");
      }
    }
    return response(400, "{\"message\":\"invalid join token\"}");
  }

  private void saveSettings(String call) {
    try {
      Files.writeString(root.resolve("var/lib/docker/swarm/docker-state.json"), call);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private String info() {
    if (state.equals("pending") && --requestsUntilJoined <= 0) {
      state = "active";
    }
    return "{\"ID\":\"x\",\"Labels\":[\"a=\\\"LocalNodeState\\\":\\\"active\\\"\"],\"Swarm\":{\"NodeID\":\"\",\"LocalNodeState\":\""
        + state
        + "\",\"ControlAvailable\":false},\"ServerVersion\":\""
        + version
        + "\",\"Warnings\":null}\n";
  }

  /** The labels from the configuration at the engine's start. */
  Map<String, String> labels() {
    try {
      Map<String, String> labels = new HashMap<>();
      String configuration = Files.readString(root.resolve("run/started"));
      for (Object label : Json.listAt(Json.parse(configuration), "labels")) {
        String[] parts = String.valueOf(label).split("=", 2);
        labels.put(parts[0], parts[1]);
      }
      return labels;
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static String response(int status, String body) {
    return "HTTP/1.1 %d X\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
        .formatted(status, body.getBytes(StandardCharsets.UTF_8).length, body);
  }

  private static String read(SocketChannel connection) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    while (connection.read(buffer) >= 0) {
      String sofar = new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8);
      int end = sofar.indexOf("\r\n\r\n");
      if (end >= 0) {
        Matcher length = Pattern.compile("(?i)content-length: (\\d+)").matcher(sofar);
        int wanted = length.find() ? Integer.parseInt(length.group(1)) : 0;
        if (buffer.position() >= end + 4 + wanted) {
          return sofar;
        }
      }
    }
    return "";
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
