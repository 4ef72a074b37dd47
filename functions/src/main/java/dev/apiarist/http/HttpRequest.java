package dev.apiarist.http;

import dev.apiarist.json.Json;
import dev.apiarist.request.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request to the HTTP API, read from the event of a Function URL. */
public record HttpRequest(Map<String, @Nullable Object> event) {
  public boolean isValid() {
    return !method().isEmpty() && !path().isEmpty();
  }

  public String method() {
    return Json.textAt(event, "", "requestContext", "http", "method");
  }

  /** Returns the path as sent, neither decoded nor normalized. */
  public String path() {
    return Json.textAt(event, "", "rawPath");
  }

  public QueryString query() {
    return QueryString.parse(Json.textAt(event, "", "rawQueryString"));
  }

  public Optional<String> header(String name) {
    return Json.texts(Json.objectAt(event, "headers")).entrySet().stream()
        .filter(header -> header.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the body as text, whatever its content type; empty if there is none. */
  public String body(int maxBytes) {
    String encoding = header("content-encoding").orElse("");
    if (!encoding.isBlank() && !encoding.equalsIgnoreCase("identity")) {
      throw new InvalidRequestException(
          415, "Content-Encoding is not supported: send the body uncompressed");
    }
    String text = Json.textAt(event, "", "body");
    if (Boolean.TRUE.equals(Json.at(event, "isBase64Encoded"))) {
      try {
        text = new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException malformed) {
        throw new InvalidRequestException(
            "Unable to recognize POST body: isBase64Encoded is true, but it is not valid Base64");
      }
    }
    if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
      throw new InvalidRequestException(
          413,
          "The body is larger than "
              + maxBytes
              + " bytes: for Alertmanager's webhook set max_alerts, which limits the alerts in it");
    }
    return text;
  }

  /** Omits headers, query and body, which may contain secrets. */
  @Override
  public String toString() {
    return method() + " " + path();
  }
}
