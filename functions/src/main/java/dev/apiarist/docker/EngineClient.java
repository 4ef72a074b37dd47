package dev.apiarist.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Calls the Docker API of one manager and returns JSON trees. It learns the engine's API version
 * from the first response.
 *
 * <p>Failures are {@link DependencyException}s:
 *
 * <ul>
 *   <li>{@code SWARM_UNREACHABLE}: no complete response. The engine may still have made the change.
 *   <li>{@code SWARM_UNAVAILABLE}: the engine cannot answer for the swarm now, because it is a
 *       worker, has no leader or is too old.
 *   <li>Otherwise the code from {@link EngineErrors}.
 * </ul>
 */
final class EngineClient {
  /** API version 1.44: tested, and the oldest that Docker 29.0 to 29.2 accept. */
  private static final int PINNED = 44;

  /** API version 1.40, Docker 19.03: the oldest supported version. */
  private static final int OLDEST = 40;

  private static final Pattern VERSION = Pattern.compile("1\\.(\\d{1,4})");

  private final String address;
  private final Function<String, DockerHttpClient> transport;

  /** The engine's minor API version; 0 until it has answered. */
  private int engineVersion;

  /**
   * @param address {@code host} or {@code host:port}
   * @param transport returns the HTTP client for each request
   */
  EngineClient(String address, Function<String, DockerHttpClient> transport) {
    this.address = address.contains(":") ? address : address + ":2376";
    this.transport = transport;
  }

  boolean isAt(String host) {
    return address.startsWith(host + ":");
  }

  /** Reads a list at the pinned API version. After a failure, some elements may have arrived. */
  void each(String path, Consumer<@Nullable Object> elements) {
    stream(path, answer -> Json.readList(answer, elements));
  }

  /** Reads a list that is a member of the response. A missing member counts as an empty list. */
  void each(String path, String member, Consumer<@Nullable Object> elements) {
    stream(path, answer -> Json.readMembers(answer, Map.of(member, elements), other -> null));
  }

  private void stream(String path, Consumer<InputStream> reader) {
    String versioned = pinned(path);
    send(
        "GET",
        versioned,
        null,
        Map.of(),
        answer -> {
          try {
            reader.accept(answer);
          } catch (JsonException cutShort) {
            throw unreachable("GET " + versioned, cutShort);
          }
          return "";
        });
  }

  /** At the engine's own API version: an older one would omit newer fields. */
  Map<String, @Nullable Object> whole(String path) {
    Object tree = exchange("GET", path, null, Map.of());
    if (tree instanceof Map<?, ?>) {
      return Json.asObject(tree);
    }
    throw new DependencyException(
        ErrorCode.SWARM_UNAVAILABLE, "GET " + path + " at " + address + ": not a JSON object");
  }

  Optional<Map<String, @Nullable Object>> find(String path) {
    try {
      return Optional.of(whole(path));
    } catch (DependencyException failed) {
      if (failed.code() == ErrorCode.NOT_FOUND) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /** Sends a new or edited object, at the engine's own API version, and returns the response. */
  Map<String, @Nullable Object> post(
      String path, Map<String, @Nullable Object> tree, Map<String, String> headers) {
    return Json.objectAt(exchange("POST", path, tree, headers));
  }

  void ping() {
    send("GET", "/_ping", null, Map.of(), EngineClient::text);
  }

  String log(String path) {
    return send("GET", pinned(path), null, Map.of(), LogStream::read);
  }

  void delete(String path) {
    send("DELETE", pinned(path), null, Map.of(), EngineClient::text);
  }

  static String segment(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Whether a change may have been made in spite of this failure. */
  static boolean inDoubt(DependencyException failed) {
    return failed.code().managersUnreachable();
  }

  /** The first request has no version in its path. Its response contains the version. */
  private @Nullable Object exchange(
      String method,
      String path,
      @Nullable Map<String, @Nullable Object> body,
      Map<String, String> headers) {
    String text =
        send(
            method,
            engineVersion == 0 ? path : "/v1." + engineVersion + path,
            body,
            headers,
            EngineClient::text);
    try {
      return text.isBlank() ? null : Json.parse(text);
    } catch (JsonException malformed) {
      throw new DependencyException(
          ErrorCode.SWARM_UNAVAILABLE, method + " " + path + " at " + address + ": not JSON");
    }
  }

  private String pinned(String path) {
    if (engineVersion == 0) {
      ping();
    }
    return "/v1." + Math.min(PINNED, engineVersion) + path;
  }

  private String send(
      String method,
      String path,
      @Nullable Map<String, @Nullable Object> body,
      Map<String, String> headers,
      Function<InputStream, String> reader) {
    DockerHttpClient.Request.Builder request =
        DockerHttpClient.Request.builder().method(method).path(path).putAllHeaders(headers);
    if (body != null) {
      request.putHeader("Content-Type", "application/json");
      request.bodyBytes(Json.write(body).getBytes(StandardCharsets.UTF_8));
    }
    try (DockerHttpClient.Response answer = transport.apply(address).execute(request.build())) {
      if (engineVersion == 0) {
        engineVersion = parseVersion(answer.getHeader("Api-Version"));
      }
      if (answer.getStatusCode() >= 300) {
        throw EngineErrors.of(
            answer.getStatusCode(), text(answer.getBody()), method + " " + path + " at " + address);
      }
      return reader.apply(answer.getBody());
    } catch (UncheckedIOException broken) {
      throw unreachable(method + " " + path, broken);
    }
  }

  private static String text(InputStream answer) {
    try {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private int parseVersion(@Nullable String header) {
    Matcher version = VERSION.matcher(header == null ? "none" : header);
    if (!version.matches()) {
      throw new DependencyException(
          ErrorCode.SWARM_UNAVAILABLE, address + " does not answer like a Docker engine");
    }
    int minor = Integer.parseInt(version.group(1));
    if (minor < OLDEST) {
      throw new DependencyException(
          ErrorCode.SWARM_UNAVAILABLE,
          "%s speaks Docker API 1.%d; 1.%d is the oldest".formatted(address, minor, OLDEST));
    }
    return minor;
  }

  private DependencyException unreachable(String request, Exception broken) {
    Throwable cause = broken instanceof UncheckedIOException ? broken.getCause() : broken;
    return new DependencyException(
        ErrorCode.SWARM_UNREACHABLE, request + " at " + address + ": " + cause, broken);
  }
}
