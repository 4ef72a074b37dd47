package dev.apiarist.notification;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client on {@link HttpURLConnection}, which starts faster than {@code java.net.http}. */
public record UrlConnectionJsonClient(Duration connect, Duration read) implements JsonHttpClient {
  private static final int LONGEST_BODY = 500;

  @Override
  public Reply post(URI url, String json, Map<String, String> headers) {
    try {
      return send(url, json.getBytes(StandardCharsets.UTF_8), headers);
    } catch (IOException | IllegalArgumentException broken) {
      // The JDK's messages may contain the secret URL, so the cause is dropped.
      throw new DependencyException(
          ErrorCode.CLOUD_UNAVAILABLE,
          url.getHost() + " did not answer: " + broken.getClass().getSimpleName());
    }
  }

  private Reply send(URI url, byte[] body, Map<String, String> headers) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    connection.setConnectTimeout(Math.toIntExact(connect.toMillis()));
    connection.setReadTimeout(Math.toIntExact(read.toMillis()));
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestMethod("POST");
    connection.setRequestProperty("Content-Type", "application/json");
    headers.forEach(connection::setRequestProperty);
    connection.setDoOutput(true);
    // Without a fixed length, the JDK silently repeats a POST when the connection breaks.
    connection.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body);
    }
    return reply(connection);
  }

  private static Reply reply(HttpURLConnection connection) throws IOException {
    int status = status(connection);
    return new Reply(
        status, retryAfter(connection.getHeaderField("Retry-After")), body(connection, status));
  }

  private static int status(HttpURLConnection connection) throws IOException {
    try {
      return connection.getResponseCode();
    } catch (HttpRetryException challenged) {
      // The JDK tries to authenticate after a 401, which streaming mode does not allow.
      return challenged.responseCode();
    }
  }

  private static String body(HttpURLConnection connection, int status) throws IOException {
    @Nullable InputStream in =
        status >= 400 ? connection.getErrorStream() : connection.getInputStream();
    if (in == null) {
      return "";
    }
    try (in) {
      return new String(in.readNBytes(LONGEST_BODY), StandardCharsets.UTF_8);
    }
  }

  /** Reads the number of seconds. The header's other form, a date, is ignored. */
  private static Optional<Duration> retryAfter(@Nullable String header) {
    return header != null && header.matches("\\d{1,5}")
        ? Optional.of(Duration.ofSeconds(Long.parseLong(header)))
        : Optional.empty();
  }
}
