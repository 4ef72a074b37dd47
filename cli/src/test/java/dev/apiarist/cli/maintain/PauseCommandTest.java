package dev.apiarist.cli.maintain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PauseCommandTest {
  private final TestCluster cluster = new TestCluster();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private Supplier<Map<String, String>> outputs = () -> Map.of("EventQueueUrl", "queue");
  private final PauseSwitch pauses =
      new PauseSwitch(
          cluster.parameters,
          cluster.journal,
          () -> outputs.get(),
          _ -> cluster.trigger(),
          cluster.clock,
          new PrintStream(out, true, StandardCharsets.UTF_8));

  PauseCommandTest() {
    cluster.parameters.put("managers", "[]");
  }

  private void pause(String... arguments) {
    pauses.pause(
        CommandLine.populateCommand(new PauseCommand(), arguments).pause(cluster.clock.instant()));
  }

  @Test
  void pausesUntilResumedAndRecordsBoth() {
    pause("--by", "alice", "--for", "2h");
    pause("--by", "bob");
    assertThat(PauseParameter.read(cluster.parameters)).map(Pause::by).contains("bob");

    pauses.resume("carol");
    pauses.resume("carol");

    assertThat(PauseParameter.read(cluster.parameters)).isEmpty();
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("This replaces a pause: Apiarist was paused by alice")
        .endsWith("Apiarist is not paused.\n");
    assertThat(cluster.journal.decisions(DecisionKind.PAUSE))
        .extracting(Decision::reason)
        .containsExactly(
            "Apiarist is paused by alice until 2026-11-21 10:00 UTC",
            "Apiarist is paused by bob until ./apiarist resume",
            "carol has ended the pause that bob began");
  }

  @Test
  void keepsTheLongerPause() {
    pause("--by", "alice", "--for", "2h");
    pause("--by", "ci", "--for", "10m");
    assertThat(PauseParameter.read(cluster.parameters)).map(Pause::by).contains("alice");

    pause("--by", "bob");
    pause("--by", "ci", "--for", "3h");
    assertThat(PauseParameter.read(cluster.parameters)).map(Pause::by).contains("bob");
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("stays paused by bob until ./apiarist resume, because that pause is longer");
  }

  @Test
  void resumeWakesTheController() {
    pause();

    pauses.resume("bob");

    assertThat(cluster.events.take()).hasSize(1);
  }

  @Test
  void worksWithoutAccessToTheStack() {
    outputs =
        () -> {
          throw new DependencyException(ErrorCode.ACCESS_DENIED, "denied");
        };

    pause();
    assertThat(PauseParameter.read(cluster.parameters)).isPresent();
    pauses.resume("bob");

    assertThat(PauseParameter.read(cluster.parameters)).isEmpty();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("continues within a minute");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "soon", "", "400d"})
  void refusesAWrongTime(String time) {
    assertThatThrownBy(() -> pause("--for", time))
        .isInstanceOf(CommandLine.ParameterException.class)
        .hasMessageContaining("such as 30m or 2h");
    assertThat(PauseParameter.read(cluster.parameters)).isEmpty();
  }

  @Test
  void refusesAClusterThatDoesNotExist() {
    cluster.parameters.delete(List.of("managers"));

    assertThatThrownBy(this::pause).hasMessageContaining("there is no running cluster");
    assertThat(PauseParameter.read(cluster.parameters)).isEmpty();
  }
}
