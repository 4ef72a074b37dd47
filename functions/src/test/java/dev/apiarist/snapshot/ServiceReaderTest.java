package dev.apiarist.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceReaderTest {
  @Test
  void readsHowTasksAreReplacedAlsoFromASnapshot() {
    Map<String, @Nullable Object> tree =
        Json.parseObject(
            """
            {"ID": "s",
             "Spec": {"UpdateConfig": {"Order": "start-first", "Parallelism": 2, "Delay": 9000000000,
                 "FailureAction": "pause", "MaxFailureRatio": 0.25},
               "TaskTemplate": {"ContainerSpec": {"StopGracePeriod": 120000000000}}},
             "PreviousSpec": {"TaskTemplate": {"ContainerSpec": {"Mounts": [
               {"Type": "volume", "Source": "data"}, {"Type": "bind", "Source": "/etc"}]}}}}
            """);

    Service service = SwarmReader.readService(tree);

    assertThat(service.startsFirst()).isTrue();
    assertThat(service.updateConfig())
        .isEqualTo(new UpdateConfig(2, Duration.ofSeconds(9), Duration.ZERO, 0.25f));
    assertThat(service.stopGracePeriod()).isEqualTo(Duration.ofMinutes(2));
    assertThat(service.previousLocalVolumes()).containsExactly("data");
    assertThat(SwarmReader.readService(new SnapshotRedactor().redactService(tree)))
        .usingRecursiveComparison()
        .ignoringFields("templateHash", "specs.current.hash", "specs.previous.value.hash")
        .isEqualTo(service);
  }

  @Test
  void readsWhatTheWatchOfARemovalNeeds() {
    BiFunction<Integer, String, Service> read =
        (replicas, variable) ->
            SwarmReader.readService(
                Json.parseObject(
                    """
        {"ID": "s", "Spec": {"UpdateConfig": {"Monitor": 90000000000},
          "Mode": {"Replicated": {"Replicas": %d}}, "TaskTemplate": {"ContainerSpec": {"Env": ["%s"]}}}}
        """
                        .formatted(replicas, variable)));

    Service service = read.apply(1, "A=1");

    assertThat(service.updateConfig().monitor()).isEqualTo(Duration.ofSeconds(90));
    assertThat(service.templateHash())
        .isEqualTo(read.apply(2, "A=1").templateHash())
        .isNotEqualTo(read.apply(1, "A=2").templateHash());
  }

  @ParameterizedTest
  @CsvSource({
    "2, '', web:1, 2",
    "3, 2+1 until 2026-01-01T00:00:00Z, web:0, 2",
    "3, 2+1 until 2026-01-01T00:00:00Z, web:1, 3",
    "5, 2+1 until 2026-01-01T00:00:00Z, web:1, 3"
  })
  void aUserWhoScalesToTheTasksOfASurgeKeepsThem(
      int tasksBefore, String labelBefore, String imageBefore, int replicas) {
    String spec =
        """
        {"Labels": {"apiarist.surge": "%s"}, "Mode": {"Replicated": {"Replicas": %d}},
         "TaskTemplate": {"ContainerSpec": {"Image": "%s"}}}
        """;
    Object now = Json.parse(spec.formatted("2+1 until 2026-01-01T00:00:00Z", 3, "web:1"));
    Object before = Json.parse(spec.formatted(labelBefore, tasksBefore, imageBefore));

    assertThat(
            SwarmReader.readService(Json.object("ID", "s", "Spec", now, "PreviousSpec", before))
                .replicas())
        .hasValue(replicas);
  }

  @Test
  void usesTheDefaultsOfSwarm() {
    Service service = SwarmReader.readService(Map.of("ID", "s"));

    assertThat(service.startsFirst()).isFalse();
    assertThat(service.updateConfig().parallelism()).isOne();
    assertThat(service.stopGracePeriod()).isEqualTo(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({"web:1, 2, true", "web:0, 2, true", "web:0, 3, true", "web:1, 3, false"})
  void takesEveryUpdateExceptScalingForADeployment(
      String oldImage, int oldReplicas, boolean isDeployment) {
    String spec =
        """
        {"TaskTemplate": {"ContainerSpec": {"Image": "%s"}}, "Mode": {"Replicated": {"Replicas": %d}}}
        """;
    Instant updatedAt = Instant.parse("2026-01-31T12:00:00Z");

    Object service =
        Json.object(
            "ID", "s",
            "UpdatedAt", updatedAt.toString(),
            "Spec", Json.parse(spec.formatted("web:1", 2)),
            "PreviousSpec", Json.parse(spec.formatted(oldImage, oldReplicas)));

    assertThat(SwarmReader.readScaledAt(service))
        .isEqualTo(isDeployment ? Optional.empty() : Optional.of(updatedAt));
    assertThat(SwarmReader.readService(service).deployedAt())
        .isEqualTo(isDeployment ? Optional.of(updatedAt) : Optional.empty());
  }
}
