package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import java.util.Locale;

/**
 * Translates error responses of the Docker Engine into error codes.
 *
 * <p>Moby reports unknown Raft and gRPC errors as HTTP 500 and real refusals as 4xx. So an unknown
 * 5xx is treated as temporary: another manager or a later call may succeed.
 */
public final class EngineErrors {
  private static final int MAX_MESSAGE_LENGTH = 500;

  private EngineErrors() {}

  static DependencyException of(int status, String body, String request) {
    // The engine's advice would create a second swarm.
    String message = message(body).replaceFirst(" Use \"docker swarm init\".*", "");
    return new DependencyException(code(status, message), request + ": " + status + " " + message);
  }

  public static ErrorCode code(int status, String text) {
    String message = text.toLowerCase(Locale.ROOT);
    if (message.contains("update out of sequence")) {
      return ErrorCode.STALE_VERSION;
    }
    if (message.contains("loss of quorum") || message.contains("last manager")) {
      return ErrorCode.QUORUM_AT_RISK;
    }
    // Only prefixes of IDs can be ambiguous, and no service is called by a prefix.
    if (status == 404 || message.contains("is ambiguous")) {
      return ErrorCode.NOT_FOUND;
    }
    return status >= 500 ? ErrorCode.SWARM_UNAVAILABLE : ErrorCode.REFUSED;
  }

  public static String message(String body) {
    String text = Json.textAt(Json.parseOrNull(body), body, "message");
    return Excerpt.of(text.strip().replaceAll("\\s+", " "), MAX_MESSAGE_LENGTH);
  }
}
