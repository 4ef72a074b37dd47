package dev.apiarist.cli.logs;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.json.Json;
import dev.apiarist.program.Retry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service's lines in CloudWatch Logs. Nodes name each stream {@code SERVICE.SLOT.TASK/CONTAINER}.
 * A page is fetched only when its lines are needed. See
 * https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_FilterLogEvents.html
 */
record ServiceLog(AwsClients aws, String group, String service, Time time) {
  /** AWS refuses to read backwards to an earlier time. The retention is at most a year. */
  private static final Instant EARLIEST = Instant.parse("2024-01-01T00:00:00Z");

  /** An account may make only a few of these calls a second. */
  private static final int ATTEMPTS = 10;

  private static final Duration BACKOFF = Duration.ofSeconds(2);

  record Line(String id, Instant time, String stream, String message) {
    /** Returns the task's name as Docker prints it, with 12 characters of its ID. */
    String task() {
      return stream.replaceFirst("(\\.\\w{12})\\w*/.*|/.*", "$1");
    }
  }

  boolean isEmpty() {
    return read(EARLIEST, Map.of("startFromHead", false, "limit", 1)).findFirst().isEmpty();
  }

  Stream<Line> oldestFirst(Instant since) {
    return read(since, Map.of());
  }

  Stream<Line> newestFirst(Instant since) {
    return read(since, Map.of("startFromHead", false));
  }

  private Stream<Line> read(Instant since, Map<String, Object> options) {
    Map<String, Object> request = new HashMap<>(options);
    request.put("logGroupName", group);
    request.put("logStreamNamePrefix", service + ".");
    request.put("startTime", Math.max(since.toEpochMilli(), EARLIEST.toEpochMilli()));
    return Stream.iterate(page(request), Objects::nonNull, last -> pageAfter(last, request))
        .flatMap(page -> Json.listAt(page, "events").stream())
        .map(ServiceLog::line);
  }

  /** Only a missing token marks the last page: any page may be empty. */
  private @Nullable Object pageAfter(Object last, Map<String, Object> request) {
    String token = Json.textAt(last, "", "nextToken");
    if (token.isEmpty()) {
      return null;
    }
    if (token.equals(request.put("nextToken", token))) {
      throw new CommandException("CloudWatch Logs has returned the same page twice");
    }
    return page(request);
  }

  private Object page(Map<String, Object> request) {
    return new Retry(ATTEMPTS, BACKOFF, time::pause)
        .despite(
            it -> it instanceof DependencyException failed && failed.code() == ErrorCode.THROTTLED,
            () ->
                aws.forSlowCalls()
                    .aws()
                    .json("logs", "1.1", "Logs_20140328", "FilterLogEvents", request));
  }

  private static Line line(@Nullable Object event) {
    return new Line(
        Json.textAt(event, "", "eventId"),
        Instant.ofEpochMilli(Json.longAt(event, 0, "timestamp")),
        Json.textAt(event, "", "logStreamName"),
        Json.textAt(event, "", "message"));
  }
}
