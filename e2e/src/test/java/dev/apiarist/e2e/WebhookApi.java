package dev.apiarist.e2e;

import dev.apiarist.json.Json;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** A client of a local cloud's webhook that sends one bearer token. */
record WebhookApi(String url, String token) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** A client with the owner's token, which allows everything. */
  static WebhookApi of(SmallCloud cloud) {
    String url =
        cloud.cloud().functionUrl("apiarist-" + SmallCloud.CLUSTER + "-webhook").orElseThrow() + "";
    return new WebhookApi(url.replaceAll("/+$", ""), cloud.parameter("webhook-token"));
  }

  WebhookApi with(String otherToken) {
    return new WebhookApi(url, otherToken);
  }

  HttpResponse<String> post(String target) {
    return send("POST", target, "");
  }

  HttpResponse<String> send(String method, String target, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + target))
            .timeout(Wait.QUICK.limit())
            .header("Authorization", "Bearer " + token)
            // Java's own name would get a snapshot with only the keys of 0.3.
            .header("User-Agent", "apiarist-tests")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError("no answer from " + url, failed);
    }
  }

  /** The status and the message of an answer, as {@code status: message}. */
  static String messageOf(HttpResponse<String> answer) {
    Object tree = Json.parse(answer.body());
    return Json.textAt(tree, "?", "status") + ": " + Json.textAt(tree, "?", "message");
  }
}
