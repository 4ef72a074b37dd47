package dev.apiarist.local.lambda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.program.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LambdaFunctionTest {
  private static final Duration TIMEOUT = Wait.QUICK.limit();

  @TempDir private Path state;
  private @Nullable LambdaFunction function;

  @AfterEach
  void close() {
    if (function != null) {
      function.close();
    }
  }

  @Nested
  class AnInvocation {
    @Test
    void returnsTheOutputOfTheHandler() throws Exception {
      InvocationResult result = start(TIMEOUT).invoke(Bytes.utf8("{\"grüße\":1}"));

      assertThat(result.failed()).isFalse();
      assertThat(result.payload().text()).isEqualTo("{\"grüße\":1}");
    }

    @Test
    void getsOnlyItsOwnVariablesAndThoseOfLambda() throws Exception {
      LambdaFunction configured = start(TestFunctions.settings(Map.of("OWN", "mine"), TIMEOUT));

      Object environment =
          Json.parse(configured.invoke(Bytes.utf8("\"please describe\"")).payload().text());

      assertThat(Json.textAt(environment, "", "own")).isEqualTo("mine");
      assertThat(Json.textAt(environment, "", "region")).isEqualTo("us-east-1");
      assertThat(Json.textAt(environment, "", "endpoint")).isEqualTo("http://127.0.0.1:4566");
      assertThat(Json.textAt(environment, "", "accessKey")).startsWith("ASIA");
      assertThat(Json.textAt(environment, "", "home")).isEqualTo("null");
      assertThat(Json.textAt(environment, "", "function")).isEqualTo("test");
      assertThat(Json.textAt(environment, "", "arn")).endsWith(":function:test");
      assertThat(Json.longAt(environment, 0, "memory")).isEqualTo(256);
      assertThat(Json.longAt(environment, 0, "remaining")).isBetween(1L, TIMEOUT.toMillis());
    }

    @Test
    void reusesTheProcessOfThePreviousOne() throws Exception {
      LambdaFunction warm = start(TIMEOUT);
      warm.invoke(Bytes.utf8("{}"));
      List<Long> processes = warm.processIds();

      Object environment =
          Json.parse(warm.invoke(Bytes.utf8("\"please describe\"")).payload().text());

      assertThat(Json.longAt(environment, 0, "invocations")).isEqualTo(2);
      assertThat(warm.processIds()).hasSize(1).isEqualTo(processes);
    }

    @Test
    void runsTheDeployedJar() throws Exception {
      Path jar = TestFunctions.jar(state.resolve("artifact.jar"));
      LambdaFunction deployed =
          start(TestFunctions.settings(jar, Map.of(), TIMEOUT, Optional.empty()));

      assertThat(deployed.invoke(Bytes.utf8("7")).payload().text()).isEqualTo("7");
    }

    @Test
    void writesItsOutputToTheLogOfTheFunction() throws Exception {
      InvocationResult result = start(TIMEOUT).invoke(Bytes.utf8("\"a word\""));

      assertThat(Files.readString(state.resolve("logs").resolve("test.log")))
          .contains("saw \"a word\"")
          .contains("START RequestId: " + result.requestId())
          .contains("REPORT RequestId: " + result.requestId())
          .contains("INIT_REPORT Duration:");
    }
  }

  @Nested
  class AFailedInvocation {
    @Test
    void returnsTypeAndMessageOfTheException() throws Exception {
      InvocationResult result = start(TIMEOUT).invoke(Bytes.utf8("\"please fail\""));

      assertThat(result.failed()).isTrue();
      assertThat(result.payload().text())
          .contains("failed as requested")
          .contains("java.lang.IllegalArgumentException");
    }

    @Test
    void happensEveryTimeWhenTheConstructorThrows() throws Exception {
      LambdaFunction broken = start(TestFunctions.settings(Map.of("BROKEN", "yes"), TIMEOUT));

      assertThat(broken.invoke(Bytes.utf8("{}")).payload().text()).contains("cannot be created");
      assertThat(broken.invoke(Bytes.utf8("{}")).failed()).isTrue();
    }

    @Test
    void returnsTheExitStatusAndTheNextOneGetsANewProcess() throws Exception {
      LambdaFunction crashing = start(TIMEOUT);

      InvocationResult crash = crashing.invoke(Bytes.utf8("\"please exit\""));

      assertThat(crash.failed()).isTrue();
      assertThat(crash.payload().text()).contains("Runtime.ExitError").contains("exit status 7");
      assertThat(crashing.invoke(Bytes.utf8("1")).payload().text()).isEqualTo("1");
    }

    @Test
    void isStoppedAtItsTimeoutAndTheNextOneGetsANewProcess() throws Exception {
      LambdaFunction slow = start(Duration.ofSeconds(5));

      InvocationResult late = slow.invoke(Bytes.utf8("\"please hang\""));

      assertThat(late.failed()).isTrue();
      assertThat(late.payload().text()).contains("Task timed out after 5.00 seconds");
      assertThat(slow.processIds()).isEmpty();
      assertThat(slow.invoke(Bytes.utf8("1")).payload().text()).isEqualTo("1");
    }

    @Test
    void namesAMissingArtifact() {
      LambdaFunction missing =
          start(
              TestFunctions.settings(
                  state.resolve("none.jar"), Map.of(), TIMEOUT, Optional.empty()));

      assertThatIllegalArgumentException()
          .isThrownBy(() -> missing.invoke(Bytes.utf8("{}")))
          .withMessageContaining("none.jar does not exist");
    }
  }

  @Nested
  class ReservedConcurrency {
    @Test
    void throttlesFurtherInvocations() throws Exception {
      LambdaFunction one =
          start(
              TestFunctions.settings(TestFunctions.directory(), Map.of(), TIMEOUT, Optional.of(1)));
      one.invoke(Bytes.utf8("1"));
      ProcessHandle process = ProcessHandle.of(one.processIds().getFirst()).orElseThrow();
      CompletableFuture<InvocationResult> busy =
          CompletableFuture.supplyAsync(() -> invokeUnchecked(one, "\"please hang\""));
      Wait.QUICK.until(() -> one.idle() == 0);

      assertThatExceptionOfType(AwsException.class)
          .isThrownBy(() -> one.invoke(Bytes.utf8("{}")))
          .satisfies(error -> assertThat(error.status()).isEqualTo(429));
      process.destroyForcibly();
      assertThat(busy.join().failed()).isTrue();
    }
  }

  @Test
  void stopsItsProcessesWhenItIsClosed() throws Exception {
    LambdaFunction closing = start(TIMEOUT);
    closing.invoke(Bytes.utf8("{}"));
    ProcessHandle process = ProcessHandle.of(closing.processIds().getFirst()).orElseThrow();

    closing.close();

    process.onExit().join();
    assertThat(process.isAlive()).isFalse();
  }

  private static InvocationResult invokeUnchecked(LambdaFunction function, String event) {
    try {
      return function.invoke(Bytes.utf8(event));
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }

  private LambdaFunction start(Duration timeout) {
    return start(TestFunctions.settings(Map.of(), timeout));
  }

  private LambdaFunction start(FunctionSettings settings) {
    LambdaFunction started =
        new LambdaFunction(settings, TestFunctions.host(state, TestFunctions.identities(), 2));
    function = started;
    return started;
  }
}
