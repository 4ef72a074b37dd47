package dev.apiarist.local.engine;

import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** Short HTTP calls to programs on this machine. */
public final class Http {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private Http() {}

  /** Whether a GET returns status 200. */
  static boolean answers(URI uri) {
    return get(uri).isPresent();
  }

  /** The body of the answer to a GET. Empty without an answer, or if its status is not 200. */
  public static Optional<String> get(URI uri) {
    return get(HttpRequest.newBuilder(uri));
  }

  /** Like {@link #get(URI)}, for a request with headers. */
  public static Optional<String> get(HttpRequest.Builder request) {
    try {
      HttpResponse<String> answer = exchange(request);
      return answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty();
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }

  /**
   * Posts JSON.
   *
   * @throws ProgramException when the status is not 2xx
   */
  static void post(URI uri, String json) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json));
    try {
      HttpResponse<String> response = exchange(request);
      if (response.statusCode() / 100 != 2) {
        throw new ProgramException(
            uri + " answered " + response.statusCode() + ": " + response.body());
      }
    } catch (IOException broken) {
      throw new ProgramException(uri + " does not answer: " + broken.getMessage(), broken);
    }
  }

  private static HttpResponse<String> exchange(HttpRequest.Builder request) throws IOException {
    try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
      return client.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException("interrupted", interrupted);
    }
  }
}
