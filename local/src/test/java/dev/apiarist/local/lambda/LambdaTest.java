package dev.apiarist.local.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests asynchronous invocations. */
class LambdaTest {
  private final MutableClock clock = new MutableClock();
  private final Path state;
  private final Lambda lambda;
  private final LambdaFunction function;

  LambdaTest(@TempDir Path state) {
    this.state = state;
    this.lambda = new Lambda(TestFunctions.host(state, TestFunctions.identities(), 1), clock);
    this.function = lambda.create(TestFunctions.settings(Map.of(), Wait.QUICK.limit()));
  }

  @AfterEach
  void close() {
    lambda.close();
  }

  @Test
  void dropsAnEventAfterThreeFailedAttempts() throws Exception {
    lambda.invokeAsync(function, Bytes.utf8("\"please fail\""));
    Wait.QUICK.until(() -> log().contains("ASYNC attempt 1 failed"));
    lambda.tick();
    assertThat(attempts()).isEqualTo(1);

    clock.advance(Duration.ofMinutes(1));
    lambda.tick();
    Wait.QUICK.until(() -> log().contains("ASYNC attempt 2 failed"));
    clock.advance(Duration.ofMinutes(2));
    lambda.tick();
    Wait.QUICK.until(() -> log().contains("ASYNC event dropped after 3 attempts"));

    assertThat(attempts()).isEqualTo(3);
  }

  @Test
  void sendsAFailedEventToTheFailureQueueOfItsFunction() throws Exception {
    Queue failureQueue =
        new Queue(
            "failures",
            "arn:aws:sqs:us-east-1:000000000000:failures",
            QueueSettings.DEFAULTS,
            clock);
    lambda.configureAsync(function, 0, Optional.of(failureQueue));

    lambda.invokeAsync(function, Bytes.utf8("\"please fail\""));
    Wait.QUICK.until(() -> failureQueue.depth().visible() == 1);

    String failure =
        failureQueue.receive(1, Duration.ofSeconds(1), Duration.ZERO).getFirst().body();
    assertThat(Json.at(Json.parse(failure), "requestPayload")).isEqualTo("please fail");
    assertThat(Json.textAt(Json.parse(failure), "", "requestContext", "condition"))
        .isEqualTo("RetriesExhausted");
    assertThat(Json.textAt(Json.parse(failure), "", "responsePayload", "errorMessage"))
        .isEqualTo("failed as requested");
  }

  private long attempts() {
    return log().lines().filter(line -> line.startsWith("START")).count();
  }

  private String log() {
    Path log = state.resolve("logs").resolve("test.log");
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
