package dev.apiarist.e2e;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends requests at a fixed rate until it is closed, however long the responses take. */
final class SteadyRequests implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final Set<String> bodies = ConcurrentHashMap.newKeySet();
  private final HttpClient client;
  private final HttpRequest request;

  SteadyRequests(HttpClient client, URI url) {
    this.client = client;
    this.request = HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(10)).build();
  }

  /** Adds to the rate, which begins at zero. */
  void add(int perSecond) {
    var _ = timer.scheduleAtFixedRate(this::send, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
  }

  /** Returns how many different bodies have come with status 200. */
  int differentBodies() {
    return bodies.size();
  }

  private void send() {
    var _ = client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenAccept(this::note);
  }

  private void note(HttpResponse<String> response) {
    if (response.statusCode() == 200) {
      bodies.add(response.body());
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
