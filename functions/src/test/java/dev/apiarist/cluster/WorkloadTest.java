package dev.apiarist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

  /** Traits are labels, a restart condition, or job, port, health and delay. */
  private static Service service(String traits) {
    List<String> words = List.of(traits.split(" "));
    Map<String, String> labels =
        words.stream()
            .filter(it -> it.contains("="))
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    String json =
        """
        {"ID": "s", "Spec": {"Name": "s", "Labels": %s, "Mode": {"%s": {"Replicas": 1}},
          "EndpointSpec": {"Ports": [{"PublishedPort": %d}]},
          "TaskTemplate": {"ContainerSpec": {"Healthcheck": {"Test": ["%s"]}},
            "RestartPolicy": {"Condition": "%s", "Delay": %d}}}}
        """
            .formatted(
                Json.write(labels),
                words.contains("job") ? "ReplicatedJob" : "Replicated",
                words.contains("port") ? 80 : 0,
                words.contains("health") ? "CMD" : "NONE",
                Stream.of("none", "on-failure").filter(words::contains).findFirst().orElse("any"),
                Duration.ofHours(words.contains("delay") ? 1 : 0).toNanos());
    return SwarmReader.readService(Json.parse(json));
  }

  /** One task, which has had its state since it was a minute old. */
  private static Workload workload(String traits, Task.State state) {
    Service service = service(traits);
    Task task =
        new Task(
            "t",
            1,
            service.currentRevision(),
            Optional.empty(),
            Optional.empty(),
            state,
            state == Task.State.RUNNING ? state : Task.State.SHUTDOWN,
            "",
            List.of(),
            Optional.of(NOW.minusSeconds(120)),
            Optional.of(NOW.minusSeconds(60)),
            Optional.empty());
    return new Workload(service, List.of(task));
  }

  @ParameterizedTest
  @CsvSource({
    "job port apiarist.kind=server,         JOB",
    "none port apiarist.cron=@daily,        SCHEDULED_JOB",
    "none port,                             SERVER",
    "none apiarist.port.1=80,               SERVER",
    "delay traefik.enable=true,             SERVER",
    "none traefik.enable=false,             JOB",
    "none health,                           JOB",
    "delay health,                          REPEATING_JOB",
    "on-failure health,                     SERVER",
    "none apiarist.kind=server,             SERVER",
    "on-failure health apiarist.kind=Job,   JOB",
    "on-failure apiarist.migration=true,    JOB",
    "port apiarist.kind=worker,             WORKER",
    "any apiarist.kind=job,                 WORKER"
  })
  void theSpecificationDecidesWhateverHasHappened(String traits, Kind kind) {
    for (Task.State state : Task.State.values()) {
      for (Kind seen : Kind.values()) {
        assertThat(workload(traits, state).kind(Optional.of(seen), NOW)).isEqualTo(kind);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "any,        '',     FAILED,   SERVER",
    "any,        '',     COMPLETE, WORKER",
    "any,        server, COMPLETE, SERVER",
    "on-failure, '',     FAILED,   SERVER_OR_JOB",
    "on-failure, '',     RUNNING,  SERVER",
    "on-failure, '',     COMPLETE, JOB",
    "on-failure, server, FAILED,   SERVER",
    "on-failure, server, COMPLETE, SERVER_OR_JOB",
    "on-failure, job,    RUNNING,  JOB"
  })
  void aGoodReleaseDecidesWhatTheSpecificationLeavesOpen(
      String traits, String seen, Task.State state, Kind kind) {
    assertThat(workload(traits, state).kind(Kind.read(seen), NOW)).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({
    "on-failure, true",
    "on-failure apiarist.kind=server, false",
    "on-failure port apiarist.kind=job, true"
  })
  void deploymentsMovesAndAlarmsAgreeAboutAnExitWithZero(String traits, boolean isUsual) {
    Workload workload = workload(traits, Task.State.COMPLETE);

    assertThat(workload.kind(Optional.empty(), NOW).isSuccess(workload.history().getFirst()))
        .isEqualTo(workload.completesAnyway(_ -> true, NOW))
        .isEqualTo(workload.hasFinished(0))
        .isEqualTo(isUsual);
  }
}
