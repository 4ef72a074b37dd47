package dev.apiarist.local.cloudwatch;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.iam.Identities;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * CloudWatch Logs over AWS JSON 1.1: CreateLogStream, FilterLogEvents and PutLogEvents, with the
 * limits of <a
 * href="https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_PutLogEvents.html">
 * PutLogEvents</a>. The stack creates the groups.
 */
public final class CloudWatchLogs implements AwsService {
  private static final int MAX_EVENTS = 10_000;
  private static final int MAX_BATCH_BYTES = 1_048_576;
  private static final int BYTES_PER_EVENT = 26;
  private static final Duration MAX_AGE = Duration.ofDays(14);
  private static final Duration MAX_FUTURE = Duration.ofHours(2);
  private static final Duration MAX_SPAN = Duration.ofHours(24);
  private static final Instant EARLIEST_BACKWARDS = Instant.parse("2024-01-01T00:00:00Z");

  private final String arnPrefix;
  private final Identities identities;
  private final InstantSource clock;
  private final Map<String, Group> groups = new ConcurrentHashMap<>();

  private record Group(Duration retention, Map<String, List<Event>> streams) {
    List<FoundEvent> find(String prefix, Instant start) {
      List<FoundEvent> found = new ArrayList<>();
      streams.forEach(
          (stream, events) -> {
            for (int i = 0; i < events.size(); i++) {
              if (stream.startsWith(prefix) && !events.get(i).time().isBefore(start)) {
                found.add(new FoundEvent(stream + "-" + i, stream, events.get(i)));
              }
            }
          });
      found.sort(Comparator.comparing(it -> it.event().time()));
      return found;
    }
  }

  private record FoundEvent(String id, String stream, Event event) {
    Map<String, Object> json() {
      return Map.of(
          "eventId",
          id,
          "logStreamName",
          stream,
          "timestamp",
          event.time().toEpochMilli(),
          "message",
          event.message());
    }
  }

  private record Event(Instant time, String message) {}

  /**
   * Creates CloudWatch Logs without groups.
   *
   * @param arnPrefix {@code arn:aws:logs:<region>:<account>:log-group}
   */
  public CloudWatchLogs(String arnPrefix, Identities identities, InstantSource clock) {
    this.arnPrefix = arnPrefix;
    this.identities = identities;
    this.clock = clock;
  }

  /** Creates a group and returns its ARN, as in {@code Fn::GetAtt}. */
  public String add(String name, Duration retention) {
    groups.put(name, new Group(retention, new ConcurrentSkipListMap<>()));
    return arnPrefix + ":" + name + ":*";
  }

  /** The messages of a group by stream, in the order of their arrival. */
  public Map<String, List<String>> messages(String group) {
    Map<String, List<String>> messages = new TreeMap<>();
    group(group)
        .streams()
        .forEach(
            (name, events) -> messages.put(name, events.stream().map(Event::message).toList()));
    return messages;
  }

  @Override
  public String signingName() {
    return "logs";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "CreateLogStream" -> createLogStream(request);
      case "PutLogEvents" -> putLogEvents(request);
      case "FilterLogEvents" -> filterLogEvents(request);
      default -> throw request.unsupported();
    };
  }

  /**
   * Sorts by time, as <a
   * href="https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_FilterLogEvents.html">
   * FilterLogEvents</a> does. The first page is empty, as it can be on AWS. A token is the number
   * of events on earlier pages.
   */
  private AwsResponse filterLogEvents(AwsRequest request) {
    Map<String, @Nullable Object> body =
        request.json(
            Set.of(
                "logGroupName",
                "logStreamNamePrefix",
                "startTime",
                "startFromHead",
                "limit",
                "nextToken"));
    Instant start = Instant.ofEpochMilli(Json.longAt(body, 0, "startTime"));
    List<FoundEvent> found =
        group(text(body, "logGroupName")).find(Json.textAt(body, "", "logStreamNamePrefix"), start);
    if (Boolean.FALSE.equals(body.get("startFromHead"))) {
      if (start.isBefore(EARLIEST_BACKWARDS)) {
        throw invalid("startFromHead=false needs a startTime on or after " + EARLIEST_BACKWARDS);
      }
      found = found.reversed();
    }
    if (!body.containsKey("nextToken")) {
      return AwsResponse.json(Map.of("events", List.of(), "nextToken", "0"));
    }
    long skipped = Long.parseLong(text(body, "nextToken"));
    long limit = Json.longAt(body, MAX_EVENTS, "limit");
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("events", found.stream().skip(skipped).limit(limit).map(FoundEvent::json).toList());
    if (skipped + limit < found.size()) {
      page.put("nextToken", Long.toString(skipped + limit));
    }
    return AwsResponse.json(page);
  }

  private AwsResponse createLogStream(AwsRequest request) {
    Map<String, @Nullable Object> body = request.json(Set.of("logGroupName", "logStreamName"));
    String stream = streamName(request, body);
    if (!stream.matches("[^:*]{1,512}")) {
      throw invalid("Value '" + stream + "' at 'logStreamName' must match [^:*]*");
    }
    Map<String, List<Event>> streams = group(text(body, "logGroupName")).streams();
    if (streams.putIfAbsent(stream, new CopyOnWriteArrayList<>()) != null) {
      throw new AwsException(
          400, "ResourceAlreadyExistsException", "The specified log stream already exists");
    }
    return new AwsResponse(200, "", Map.of());
  }

  /** Events that are too old or too new are rejected alone. All other faults reject the batch. */
  private AwsResponse putLogEvents(AwsRequest request) {
    Map<String, @Nullable Object> body =
        request.json(Set.of("logGroupName", "logStreamName", "logEvents", "sequenceToken"));
    String stream = streamName(request, body);
    Group group = group(text(body, "logGroupName"));
    List<Event> stored = group.streams().get(stream);
    if (stored == null) {
      throw new AwsException(
          400, "ResourceNotFoundException", "The specified log stream does not exist.");
    }
    List<Event> events = events(body);
    Instant now = clock.instant();
    int expired = countBefore(events, now.minus(group.retention()));
    int tooOld = countBefore(events, now.minus(MAX_AGE));
    int end = countBefore(events, now.plus(MAX_FUTURE).plusMillis(1));
    List<Event> valid = events.subList(Math.max(expired, tooOld), end);
    if (!valid.isEmpty()
        && Duration.between(valid.getFirst().time(), valid.getLast().time()).compareTo(MAX_SPAN)
            > 0) {
      throw invalid(
          "The batch of log events in a single PutLogEvents request cannot span 24 hours.");
    }
    stored.addAll(valid);
    Map<String, Object> rejected = new LinkedHashMap<>();
    if (end < events.size()) {
      rejected.put("tooNewLogEventStartIndex", end);
    }
    if (tooOld > 0) {
      rejected.put("tooOldLogEventEndIndex", tooOld);
    }
    if (expired > 0) {
      rejected.put("expiredLogEventEndIndex", expired);
    }
    return AwsResponse.json(
        rejected.isEmpty() ? Map.of() : Map.of("rejectedLogEventsInfo", rejected));
  }

  private static List<Event> events(Map<String, @Nullable Object> body) {
    List<Event> events = new ArrayList<>();
    int bytes = 0;
    for (Object each : Json.listAt(body, "logEvents")) {
      Event event =
          new Event(
              Instant.ofEpochMilli(Json.longAt(each, -1, "timestamp")),
              Json.textAt(each, "", "message"));
      if (event.message().isEmpty() || event.time().isBefore(Instant.EPOCH)) {
        throw invalid("each event needs a timestamp and a message");
      }
      if (!events.isEmpty() && event.time().isBefore(events.getLast().time())) {
        throw invalid(
            "Log events in a single PutLogEvents request must be in chronological order.");
      }
      events.add(event);
      bytes += event.message().getBytes(StandardCharsets.UTF_8).length + BYTES_PER_EVENT;
    }
    if (events.isEmpty() || events.size() > MAX_EVENTS) {
      throw invalid("logEvents must have 1 to " + MAX_EVENTS + " members, not " + events.size());
    }
    if (bytes > MAX_BATCH_BYTES) {
      throw invalid("Upload too large: " + bytes + " bytes exceeds limit of " + MAX_BATCH_BYTES);
    }
    return events;
  }

  private static int countBefore(List<Event> events, Instant time) {
    return (int) events.stream().takeWhile(event -> event.time().isBefore(time)).count();
  }

  /** Returns the stream's name after checking the caller's permission for it. */
  private String streamName(AwsRequest request, Map<String, @Nullable Object> body) {
    String stream = text(body, "logStreamName");
    identities.authorize(
        request.caller(),
        "logs:" + request.operation(),
        arnPrefix + ":" + text(body, "logGroupName") + ":log-stream:" + stream);
    return stream;
  }

  private Group group(String name) {
    Group group = groups.get(name);
    if (group == null) {
      throw new AwsException(
          400, "ResourceNotFoundException", "The specified log group does not exist.");
    }
    return group;
  }

  private static String text(Map<String, @Nullable Object> body, String name) {
    String text = Json.textAt(body, "", name);
    if (text.isEmpty()) {
      throw invalid(name + " is required");
    }
    return text;
  }

  private static AwsException invalid(String message) {
    return new AwsException(400, "InvalidParameterException", message);
  }
}
