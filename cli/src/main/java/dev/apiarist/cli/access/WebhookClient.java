package dev.apiarist.cli.access;

import dev.apiarist.cluster.Version;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.snapshot.UnknownKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Calls the webhook's HTTP API. */
public final class WebhookClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String URL = "WEBHOOK_URL";
  private static final String TOKEN = "WEBHOOK_TOKEN";

  private final HttpClient http;
  private final String url;
  private final String token;

  public WebhookClient(String url, String token) {
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    Optional.ofNullable(Authenticator.getDefault()).ifPresent(builder::authenticator);
    this.http = builder.build();
    this.url = url.replaceAll("/+$", "");
    this.token = token;
  }

  /** Whether the environment has {@code WEBHOOK_URL} and {@code WEBHOOK_TOKEN}. */
  static boolean isConfigured(Map<String, String> environment) {
    return environment.containsKey(URL) && environment.containsKey(TOKEN);
  }

  /**
   * A client for the webhook in the environment. Line breaks around its values are ignored.
   *
   * @throws CommandException when {@code WEBHOOK_URL} is no URL, or the token cannot be sent
   */
  public static WebhookClient of(Map<String, String> environment) {
    String url = environment.getOrDefault(URL, "").strip();
    if (!url.matches("https?://\\S+")) {
      throw new CommandException(URL + " must be the URL of a webhook, not '" + url + "'");
    }
    String token = environment.getOrDefault(TOKEN, "").strip();
    if (!token.matches("[ -~]*")) {
      throw new CommandException(
          TOKEN + " must be one line of ASCII characters, without typographic quotes");
    }
    return new WebhookClient(url, token);
  }

  /** Sends a POST without a body and returns the message of the response. */
  public String post(String pathAndQuery) {
    return Json.textAt(call("POST", pathAndQuery), "", "message");
  }

  /** The latest decisions as JSON, newest first. */
  public List<@Nullable Object> decisions(int limit) {
    return Json.listAt(call("GET", "/v1/decisions?limit=" + limit), "decisions");
  }

  /** The latest decisions about a service, group or instance. */
  List<@Nullable Object> decisions(int limit, String subject) {
    String encoded = URLEncoder.encode(subject, StandardCharsets.UTF_8);
    return Json.listAt(
        call("GET", "/v1/decisions?limit=%d&subject=%s".formatted(limit, encoded)), "decisions");
  }

  /** The last lines of a job's failed run. They may contain secrets. */
  Map<String, @Nullable Object> runLog(String service) {
    return call("GET", "/v1/run-log?service=" + URLEncoder.encode(service, StandardCharsets.UTF_8));
  }

  /** A page of the journal. The cursor is empty for the first. */
  public Map<String, @Nullable Object> journal(Instant since, String cursor) {
    String page =
        cursor.isEmpty() ? "" : "&cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return call("GET", "/v1/decisions?since=" + since + "&limit=500" + page);
  }

  /** A snapshot of the cluster as JSON. */
  public Map<String, @Nullable Object> snapshot() {
    return Json.objectAt(plan(), "snapshot");
  }

  /**
   * The plan of the cluster with the snapshot that it is for, as JSON that this version can read.
   */
  public Map<String, @Nullable Object> plan() {
    Map<String, @Nullable Object> answer = call("POST", "/v1/plan?snapshot=true");
    if (answer.get("snapshot") instanceof Map<?, ?> snapshot) {
      UnknownKeys.removeFrom(Json.asObject(snapshot));
    }
    return answer;
  }

  /** The status of the cluster as JSON. */
  public Map<String, @Nullable Object> status() {
    return call("GET", "/v1/status");
  }

  Map<String, @Nullable Object> checklist() {
    return call("GET", "/v1/checklist");
  }

  @Override
  public void close() {
    http.close();
  }

  private Map<String, @Nullable Object> call(String method, String pathAndQuery) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + pathAndQuery))
            .header("Authorization", "Bearer " + token)
            .header("User-Agent", "apiarist/" + Version.current())
            .header("Accept-Encoding", "gzip")
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<byte[]> answer = send(request);
      if (answer.statusCode() == 407) {
        throw new WebhookException(407, "the proxy needs a user and a password in HTTPS_PROXY");
      }
      String body = body(answer);
      // Lambda gives this answer for a function that did not return.
      if (answer.statusCode() == 502 && body.contains("Internal Server Error")) {
        throw new CommandException(
            "the webhook's function timed out or crashed (status 502 for %s %s). Try again. If it keeps failing, read the function's log"
                .formatted(method, request.uri().getPath()));
      }
      if (answer.statusCode() != 200) {
        throw new WebhookException(
            answer.statusCode(),
            "%s %s returned status %d%s"
                .formatted(
                    method,
                    request.uri().getPath(),
                    answer.statusCode(),
                    body.isBlank()
                        ? " without a message: check that "
                            + url
                            + " is the URL of a running webhook"
                        : ": " + message(body)));
      }
      return Json.parseObject(body);
    } catch (JsonException e) {
      throw new CommandException(
          "the answer of "
              + url
              + " is not JSON: check that it is the URL of the webhook, and that no proxy or login page is in between",
          e);
    } catch (IOException e) {
      throw new CommandException("the webhook at " + url + " does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted while calling the webhook", e);
    }
  }

  /** A request's own timeout ends with the headers, but a body can hang too. */
  private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    Future<HttpResponse<byte[]>> answer =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    try {
      return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    } finally {
      answer.cancel(true);
    }
  }

  /** The response's own message, or the whole body if it has none. */
  private static String message(String body) {
    if (body.stripLeading().startsWith("<")) {
      return "a web page, so a proxy or another server has answered";
    }
    return body.startsWith("{") ? Json.textAt(Json.parseObject(body), body, "message") : body;
  }

  private static String body(HttpResponse<byte[]> answer) throws IOException {
    boolean compressed = answer.headers().firstValue("Content-Encoding").orElse("").equals("gzip");
    try (InputStream bytes = new ByteArrayInputStream(answer.body());
        InputStream body = compressed ? new GZIPInputStream(bytes) : bytes) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
