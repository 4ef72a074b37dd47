package dev.apiarist.local.cloudwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CloudWatchLogsTest {
  private static final String PREFIX = "arn:aws:logs:us-east-1:000000000000:log-group";

  private final RolePolicies policies = new RolePolicies();
  private final Identities identities = new Identities("000000000000", policies);
  private final Credentials node = identities.assume("node", "i-1");
  private final MutableClock clock = new MutableClock();
  private final CloudWatchLogs logs = new CloudWatchLogs(PREFIX, identities, clock);

  @BeforeEach
  void createStream() {
    String arn = logs.add("/nodes", Duration.ofDays(7));
    logs.add("/other", Duration.ofDays(7));
    policies.attach(
        "node",
        Map.of(
            "Statement", List.of(Map.of("Effect", "Allow", "Action", "logs:*", "Resource", arn))));
    call("CreateLogStream", "/nodes", "i-1", List.of());
  }

  @Test
  void keepsEventsByStream() {
    put(List.of(event(0, "one"), event(0, "two")));

    assertThat(logs.messages("/nodes")).isEqualTo(Map.of("i-1", List.of("one", "two")));
  }

  @Test
  void rejectsOnlyTheEventsThatAreTooOldOrTooNew() {
    String answer =
        put(
            List.of(
                event(-Duration.ofDays(8).toMillis(), "expired"),
                event(0, "now"),
                event(Duration.ofHours(3).toMillis(), "future")));

    assertThat(answer)
        .contains("\"expiredLogEventEndIndex\":1", "\"tooNewLogEventStartIndex\":2")
        .doesNotContain("tooOld");
    assertThat(logs.messages("/nodes")).containsEntry("i-1", List.of("now"));
  }

  @Test
  void refusesInvalidBatches() {
    assertRefused("chronological", List.of(event(1, "late"), event(0, "early")));
    assertRefused("24 hours", List.of(event(-Duration.ofHours(25).toMillis(), "a"), event(0, "b")));
    assertRefused("1 to 10000 members", List.of());
    assertRefused("1 to 10000", Collections.nCopies(10_001, event(0, "x")));
    assertRefused(
        "too large", List.of(event(0, "x".repeat(600_000)), event(0, "x".repeat(600_000))));
    assertRefused("message", List.of(event(0, "")));
  }

  @Test
  void refusesMissingStreamsAndForeignGroups() {
    assertThatExceptionOfType(AwsException.class)
        .isThrownBy(() -> call("PutLogEvents", "/nodes", "i-2", List.of(event(0, "x"))))
        .withMessageContaining("stream does not exist");
    assertThatExceptionOfType(AwsException.class)
        .isThrownBy(() -> call("CreateLogStream", "/nodes", "i-1", List.of()))
        .withMessageContaining("already exists");
    assertThatExceptionOfType(AwsException.class)
        .isThrownBy(() -> call("CreateLogStream", "/other", "i-1", List.of()))
        .withMessageContaining("not authorized to perform: logs:CreateLogStream");
  }

  private void assertRefused(String reason, List<Map<String, Object>> events) {
    assertThatExceptionOfType(AwsException.class)
        .isThrownBy(() -> put(events))
        .withMessageContaining(reason)
        .satisfies(error -> assertThat(error.code()).isEqualTo("InvalidParameterException"));
  }

  private String put(List<Map<String, Object>> events) {
    return call("PutLogEvents", "/nodes", "i-1", events);
  }

  private Map<String, Object> event(long millis, String message) {
    return Map.of("timestamp", clock.millis() + millis, "message", message);
  }

  private String call(String operation, String group, String stream, List<?> events) {
    Map<String, Object> body =
        operation.equals("PutLogEvents")
            ? Map.of("logGroupName", group, "logStreamName", stream, "logEvents", events)
            : Map.of("logGroupName", group, "logStreamName", stream);
    HttpCall http =
        new HttpCall("POST", "/", "", Map.of(), Bytes.utf8(Json.write(body)), "127.0.0.1");
    AwsCaller caller =
        new AwsCaller(
            "000000000000", "arn:aws:sts::000000000000:assumed-role/node/i-1", node.accessKey());
    return logs.handle(new AwsRequest("logs", operation, http, caller)).body();
  }
}
