package dev.apiarist.local.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.sqs.Queue;
import dev.apiarist.local.sqs.QueueSettings;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueMappingTest {

  @TempDir private Path state;
  private final MutableClock clock = new MutableClock();
  private final Queue queue =
      new Queue("steps", "arn:aws:sqs:us-east-1:000000000000:steps", QueueSettings.DEFAULTS, clock);
  private @Nullable LambdaFunction function;
  private @Nullable QueueMapping mapping;

  @AfterEach
  void close() {
    if (mapping != null) {
      mapping.close();
    }
    if (function != null) {
      function.close();
    }
  }

  @Test
  void deliversAMessageAsAnSqsEventAndDeletesIt() throws Exception {
    start();

    queue.send("{\"step\":\"join\"}", Map.of());

    Wait.QUICK.until(() -> queue.depth().equals(new Queue.Depth(0, 0)));
    assertThat(log())
        .contains("\"body\":\"{\\\"step\\\":\\\"join\\\"}\"")
        .contains("\"eventSource\":\"aws:sqs\"")
        .contains("\"eventSourceARN\":\"arn:aws:sqs:us-east-1:000000000000:steps\"")
        .contains("\"ApproximateReceiveCount\":\"1\"")
        .contains("\"awsRegion\":\"us-east-1\"");
  }

  @Test
  void keepsAMessageWhoseFunctionFailed() throws Exception {
    start();

    queue.send("please fail", Map.of());

    Wait.QUICK.until(() -> reports() == 1);
    assertThat(queue.depth()).isEqualTo(new Queue.Depth(0, 1));
    clock.advance(Duration.ofSeconds(30));
    Wait.QUICK.until(() -> reports() == 2);
    assertThat(log()).contains("\"ApproximateReceiveCount\":\"2\"");
  }

  private void start() {
    LambdaFunction started =
        new LambdaFunction(
            TestFunctions.settings(Map.of(), Wait.QUICK.limit()),
            TestFunctions.host(state, TestFunctions.identities(), 1));
    function = started;
    mapping = new QueueMapping(queue, started, 1, 1, "us-east-1");
  }

  private long reports() {
    return log().lines().filter(line -> line.startsWith("REPORT")).count();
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
