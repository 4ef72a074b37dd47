package dev.apiarist.e2e;

import dev.apiarist.local.sqs.Queue;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Writes up to four rows a second, and never repeats a request. A row gets a job if too few jobs
 * are waiting, so every worker is busy, and the backlog decides how many workers there are.
 */
final class ShopLoad implements AutoCloseable {
  /** Apiarist starts a worker for every five messages, including those in flight. */
  static final int BACKLOG_OF_ONE_WORKER = 2;

  static final int BACKLOG_OF_THREE_WORKERS = 11;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<Write> writes = new CopyOnWriteArrayList<>();
  private final HttpRequest request;
  private final Optional<Queue> queue;
  private volatile int backlog = BACKLOG_OF_ONE_WORKER;
  private volatile Duration longJob = Duration.ZERO;

  /**
   * One request.
   *
   * @param row its number. Empty if the write has failed
   * @param answer the release that has written the row, or the failure
   */
  record Write(Instant ended, String row, String answer, boolean hasJob) {
    boolean hasFailed() {
      return row.isEmpty();
    }
  }

  /** Without a queue, no row gets a job. */
  ShopLoad(URI site, Optional<Queue> queue) {
    this.queue = queue;
    this.request =
        HttpRequest.newBuilder(site.resolve("/write"))
            .timeout(Duration.ofSeconds(30))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    Future<?> _ = timer.scheduleWithFixedDelay(this::write, 0, 250, TimeUnit.MILLISECONDS);
  }

  void setBacklog(int jobs) {
    backlog = jobs;
  }

  /** Sets how long a worker goes on after its stop signal. Waiting jobs keep their length. */
  void setLongJob(Duration length) {
    longJob = length;
  }

  int count() {
    return writes.size();
  }

  /** The writes after an earlier {@link #count}. */
  List<Write> since(int count) {
    return writes.stream().skip(count).toList();
  }

  /** Whether the last writes have succeeded, and the jobs from before this count are taken. */
  boolean isSteadySince(int count) {
    List<Write> latest = since(count).reversed().stream().takeWhile(it -> !it.hasFailed()).toList();
    return latest.size() >= 8
        && (queue.isEmpty() || latest.stream().filter(Write::hasJob).count() > backlog);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    client.shutdownNow();
  }

  private void write() {
    try {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == 200) {
        String[] words = answer.body().split(" ", 2);
        writes.add(new Write(Instant.now(), words[0], words[1], offerJob(words[0])));
      } else {
        recordFailure("status " + answer.statusCode());
      }
    } catch (IOException | RuntimeException failed) {
      recordFailure(failed.toString());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void recordFailure(String why) {
    if (writes.isEmpty() || !writes.getLast().hasFailed()) {
      Progress.say("a write has failed: " + why);
    }
    writes.add(new Write(Instant.now(), "", why, false));
  }

  private boolean offerJob(String row) {
    Optional<Queue> needy = queue.filter(it -> it.depth().visible() < backlog);
    needy.ifPresent(it -> it.send(row + " " + longJob.toSeconds(), Map.of()));
    return needy.isPresent();
  }
}
