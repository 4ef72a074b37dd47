package dev.apiarist.local.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.local.dynamodb.DynamoDb;
import dev.apiarist.local.events.EventPattern;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delivers the filtered stream of a table to a function. */
class StreamMappingTest {
  private static final String STREAM =
      "arn:aws:dynamodb:us-east-1:000000000000:table/journal/stream/local";
  private static final Duration ANY_AGE = Duration.ofHours(6);
  private static final DynamoDb DYNAMO = DynamoDb.start();
  private static int tables;

  @TempDir private Path state;
  private final String table = "journal-" + tables++;
  private final Queue deadLetterQueue =
      new Queue("dead", "arn:dead", QueueSettings.DEFAULTS, InstantSource.system());
  private @Nullable LambdaFunction function;
  private @Nullable StreamMapping mapping;

  @BeforeEach
  void createTable() {
    DYNAMO.call(
        "CreateTable",
        Json.parseObject(
            """
            {"TableName": "%s", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}],
             "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_IMAGE"}}
            """
                .formatted(table)));
  }

  @AfterEach
  void close() {
    if (mapping != null) {
      mapping.close();
    }
    if (function != null) {
      function.close();
    }
  }

  @AfterAll
  static void stop() {
    DYNAMO.close();
  }

  @Test
  void deliversOnlyMatchingItemsInOrderAsADynamoDbEvent() throws Exception {
    put("claim#1", "not in the journal");
    put("journal#1", "first");
    put("journal#2", "second");
    put("journal#1", "changed");
    start(10);

    Wait.QUICK.until(() -> log().contains("second"));
    assertThat(log())
        .containsSubsequence("first", "second")
        .contains("\"eventName\":\"INSERT\"")
        .contains("\"eventSource\":\"aws:dynamodb\"")
        .contains("\"eventSourceARN\":\"" + STREAM + "\"")
        .contains("\"SequenceNumber\":\"")
        .doesNotContain("not in the journal", "changed");

    put("journal#3", "third");
    Wait.QUICK.until(() -> log().contains("third"));
    assertThat(log().lines().filter(line -> line.contains("second"))).hasSize(1);
  }

  @Test
  void repeatsABatchFromTheReportedFailureOn() throws Exception {
    put("journal#1", "first");
    put("journal#2", "please report the last");
    start(1);

    Wait.QUICK.until(() -> deliveryCount() == 2);
    List<String> deliveries = log().lines().filter(line -> line.startsWith("saw")).toList();
    assertThat(deliveries.getFirst()).contains("first").contains("please report");
    assertThat(deliveries.getLast()).doesNotContain("first").contains("please report");
    Wait.QUICK.until(() -> deadLetterCount() == 1);
    assertThat(deadLetterQueue.receive(1, Duration.ZERO, Duration.ZERO).getFirst().body())
        .contains("\"condition\":\"RetryAttemptsExhausted\"", "\"batchSize\":1");
  }

  @Test
  void halvesAFailingBatchUntilTheBadRecordIsAlone() throws Exception {
    put("journal#1", "first");
    put("journal#2", "please fail");
    start(0);
    Wait.QUICK.until(() -> deadLetterCount() == 1);
    put("journal#3", "third");

    Wait.QUICK.until(() -> log().contains("third"));
  }

  @Test
  void givesUpOldRecordsWithoutAnAttempt() throws Exception {
    put("journal#1", "first");
    Instant later = Instant.now().plusSeconds(3600);
    start(10, Duration.ofMinutes(30), () -> later);

    Wait.QUICK.until(() -> deadLetterCount() == 1);
    assertThat(log()).doesNotContain("first");
    assertThat(deadLetterQueue.receive(1, Duration.ZERO, Duration.ZERO).getFirst().body())
        .contains("\"condition\":\"RecordAgeExceeded\"");
  }

  private void put(String key, String text) {
    DYNAMO.call(
        "PutItem",
        Json.parseObject(
            "{\"TableName\":\"%s\",\"Item\":{\"pk\":{\"S\":\"%s\"},\"text\":{\"S\":\"%s\"}}}"
                .formatted(table, key, text)));
  }

  private void start(int retries) {
    start(retries, ANY_AGE, InstantSource.system());
  }

  private void start(int retries, Duration oldest, InstantSource clock) {
    LambdaFunction started =
        new LambdaFunction(
            TestFunctions.settings(Map.of(), Wait.QUICK.limit()),
            TestFunctions.host(state, TestFunctions.identities(), 1));
    function = started;
    EventPattern journalEntries =
        EventPattern.of(
            Json.parseObject(
                """
                {"eventName": ["INSERT"],
                 "dynamodb": {"Keys": {"pk": {"S": [{"prefix": "journal#"}]}}}}
                """));
    mapping =
        new StreamMapping(
            DYNAMO.stream(table),
            STREAM,
            started,
            new StreamMapping.Settings(List.of(journalEntries), 10, Duration.ZERO, retries, oldest),
            deadLetterQueue,
            clock);
  }

  private long deliveryCount() {
    return log().lines().filter(line -> line.startsWith("saw")).count();
  }

  private int deadLetterCount() {
    return deadLetterQueue.depth().visible();
  }

  private String log() {
    Path log = state.resolve("logs").resolve("test.log");
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException unreadable) {
      return "";
    }
  }
}
