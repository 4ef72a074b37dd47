package dev.apiarist.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cli.access.Snapshots.UsageSource;
import dev.apiarist.cli.report.PlanText;
import dev.apiarist.cli.report.StatusParts;
import dev.apiarist.cli.report.StatusText;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.json.Json;
import dev.apiarist.program.Command;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes snapshots from recorded responses of an engine. */
class DockerCommandTransportTest {
  private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");

  /** The prefix of all values that a snapshot must not contain. */
  private static final String SECRET = "hush";

  @TempDir private Path engine;

  @BeforeEach
  void recordResponses() throws IOException {
    respond("_ping", "OK");
    respond("swarm", "{\"ID\": \"swarm\"}");
    respond("networks", "[]");
    respond(
        "nodes",
        """
        [{"ID": "n1", "Spec": {"Role": "worker", "Availability": "active",
            "Labels": {"apiarist.group": "web", "apiarist.instance": "i-11111111"}},
          "Description": {"Hostname": "host", "Resources": {"NanoCPUs": 2, "MemoryBytes": 3},
            "Platform": {"OS": "linux", "Architecture": "x86_64"},
            "TLSInfo": {"TrustRoot": "hush"}}, "Status": {"State": "ready"}}]
        """);
    String template =
        """
        {"ContainerSpec": {"Image": "shop", "Env": ["PASSWORD=hush%s"], "Args": ["--key=hush"],
            "Secrets": [{"SecretName": "hush"}],
            "Mounts": [{"Type": "cluster", "Source": "data", "Target": "/data", "VolumeOptions":
              {"DriverConfig": {"Name": "local", "Options": {"type": "cifs", "o": "password=hush"}},
                "Labels": {"a": "hush"}}}]},
          "LogDriver": {"Name": "splunk", "Options": {"splunk-token": "hush"}},
          "Resources": {"Reservations": {"NanoCPUs": 7}}, "Runtime": "container"}\
        """;
    respond(
        "services",
        """
        [{"ID": "s1", "Spec": {"Name": "web", "TaskTemplate": %s, "Mode": {"Replicated": {}},
            "Labels": {"apiarist.protect": "true", "traefik.auth": "hush"}},
          "PreviousSpec": {"TaskTemplate": %s}}]
        """
            .formatted(template.formatted("2"), template.formatted("1")));
    respond(
        "tasks",
        """
        [{"ID": "t1", "ServiceID": "s1", "NodeID": "n1", "Labels": {"x": "hush"}, "Spec": %s,
            "Status": {"State": "running"}, "DesiredState": "running"},
          {"ID": "t2", "ServiceID": "s1", "Spec": %s,
            "NetworksAttachments": [{"Network": {"ID": "net", "DriverState": {"Name": "weave"},
              "Spec": {"Labels": {"y": "hush"}}}}],
            "Status": {"State": "pending"}, "DesiredState": "running"}]
        """
            .formatted(template.formatted("1"), template.formatted("2")));
    respond(
        "volumes",
        """
        {"Volumes": [{"Name": "local1", "Driver": "local", "Options": {"o": "hush"}},
          {"Name": "v", "Driver": "ebs", "ClusterVolume": {"ID": "v1", "Spec": {"Group": "fast",
              "Secrets": [{"Secret": "hush"}], "AccessMode": {"Scope": "multi", "Sharing": "all"}},
            "Info": {"VolumeID": "vol-1", "VolumeContext": {"k": "hush"}}}}], "Warnings": null}
        """);
  }

  private void respond(String path, String body) throws IOException {
    respond(path, "200 OK", body);
  }

  private void respond(String path, String status, String body) throws IOException {
    Files.writeString(
        engine.resolve(path), "HTTP/1.0 " + status + "\r\nApi-Version: 1.45\r\n\r\n" + body);
  }

  private void replace(String path, String old, String replacement) throws IOException {
    Path file = engine.resolve(path);
    Files.writeString(file, Files.readString(file).replace(old, replacement));
  }

  private SwarmClient managers() {
    String answer = "read -r method path rest; cat \"$0/$(basename \"${path%%[?]*}\")\"";
    return managers("sh", "-c", answer, engine.toString());
  }

  private static SwarmClient managers(String... docker) {
    return DockerSwarmClientFactory.connect(new DockerCommandTransport(List.of(docker)));
  }

  private String take() {
    return Snapshots.take(managers(), UsageSource.NONE, NOW);
  }

  private static ClusterSnapshot read(String text) {
    return SnapshotReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void containsNoSecrets() {
    assertThat(take()).doesNotContain(SECRET);
  }

  @Test
  void containsWhatPlansNeed() {
    ClusterSnapshot snapshot = read(take());

    assertThat(snapshot.takenAt()).isEqualTo(NOW);
    assertThat(snapshot.swarm().nodes()).hasSize(1);
    assertThat(snapshot.swarm().volumes()).hasSize(1);
    assertThat(snapshot.swarm().services().getFirst().name()).isEqualTo("web");
    assertThat(snapshot.swarm().tasks().getFirst().revision().template().reservation().nanoCpus())
        .isEqualTo(7);
    assertThat(snapshot.swarm().services().getFirst().labels())
        .containsOnlyKeys("apiarist.protect");
  }

  @Test
  void keepsSpecsDifferentWhenOnlySecretsDiffer() {
    ClusterSnapshot snapshot = read(take());
    var current = snapshot.swarm().services().getFirst().currentRevision();

    assertThat(snapshot.swarm().tasks())
        .extracting(task -> task.revision().equals(current))
        .containsExactly(false, true);
  }

  @Test
  void readsGroupsFromLabelsAsBeingAtTheirMaximum() {
    var group = read(take()).groups().getFirst();

    assertThat(group.shortName()).isEqualTo("web");
    assertThat(group.desired()).isEqualTo(1);
    assertThat(group.max()).isEqualTo(1);
    assertThat(group.members().getFirst().node()).isPresent();
  }

  @Test
  void showsHowManyMoreWorkersOfASwarmWouldRunItsPendingTasks() throws IOException {
    replace("nodes", "apiarist.", "shop.");
    replace("nodes", "\"NanoCPUs\": 2", "\"NanoCPUs\": 8");
    replace("services", "cluster", "volume");
    replace("tasks", "cluster", "volume");
    ClusterSnapshot snapshot = read(take());

    String plan = PlanText.of(snapshot, CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT));

    assertThat(plan).contains("1 more worker like ", ": no room for 1 task of web");
  }

  @Test
  void addsTheMeasuredUseToSnapshotsAndReports() {
    Snapshots.UsageSource idle =
        new MomentaryUsage(new DockerStats("{name}", _ -> new Command.Result(0, "", "")), _ -> {});

    assertThat(read(Snapshots.take(managers(), idle, NOW)).usage().nodes()).isNotEmpty();
    assertThat(
            Json.at(
                ClusterReports.read(managers(), idle, NOW),
                "plan",
                "snapshot",
                "usage",
                "momentary"))
        .isEqualTo(true);
    assertThat(Json.write(ClusterReports.read(managers(), idle, NOW).get("status")))
        .contains("\"momentary\":true");
    assertThat(take()).doesNotContain("\"usage\"");
  }

  @Test
  void readsWhatStatusAndTheConsoleShow() {
    Map<String, @Nullable Object> reports = ClusterReports.read(managers(), UsageSource.NONE, NOW);

    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    assertThat(StatusParts.problems(status)).contains("managers: ");
    assertThat(StatusText.services(status, url -> url)).contains("web ");
    assertThat(Json.listAt(reports, "plan", "snapshot", "nodes")).isNotEmpty();
    assertThat(Json.objectAt(reports, "plan", "plan")).containsKey("scaleUp");
  }

  @Test
  void doesNotTakeATimeoutForALostQuorum() throws IOException {
    String message = "rpc error: code = DeadlineExceeded desc = context deadline exceeded";
    respond("nodes", "500 Internal Server Error", Json.write(Map.of("message", message)));

    assertThatThrownBy(() -> ClusterReports.read(managers(), UsageSource.NONE, NOW))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("overloaded", "lost its quorum", "run the command again")
        .hasMessageNotContaining("#most-managers-are-lost");
  }

  @Test
  void explainsALostQuorum() throws IOException {
    String message = "rpc error: code = Unknown desc = The swarm does not have a leader.";
    respond("nodes", "500 Internal Server Error", Json.write(Map.of("message", message)));

    assertThatThrownBy(() -> ClusterReports.read(managers(), UsageSource.NONE, NOW))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(
            "finds no leader", "start the other managers", "#most-managers-are-lost");
  }

  @Test
  void writesOneLineForEachObject() {
    assertThat(take().lines().filter(line -> line.startsWith("{\"ID\""))).hasSize(4);
  }

  @Test
  void logsInOnceForAllRequests() throws IOException {
    String expected = take();
    SwarmClient managers = keptAlive(100);

    assertThat(Snapshots.take(managers, UsageSource.NONE, NOW)).isEqualTo(expected);
    assertThat(Snapshots.take(managers, UsageSource.NONE, NOW)).isEqualTo(expected);
    assertThat(Files.readAllLines(engine.resolve("logins"))).hasSize(1);
  }

  @Test
  void logsInAgainWhenTheConnectionHasEnded() throws IOException {
    assertThat(Snapshots.take(keptAlive(3), UsageSource.NONE, NOW)).isEqualTo(take());
    assertThat(Files.readAllLines(engine.resolve("logins"))).hasSizeGreaterThan(1);
  }

  /** Like the engine, it sends a short body with its length and a long one in chunks. */
  private SwarmClient keptAlive(int requests) {
    String answer =
        """
        echo >>"$0/logins"
        for _ in $(seq "$1"); do
          read -r method path version || exit
          while read -r header && [ ${#header} -gt 1 ]; do :; done
          file="$0/$(basename "${path%%[?]*}")"
          case $version in HTTP/1.0*) exec cat "$file" ;; esac
          body=$(tail -n +4 "$file")
          head -n 2 "$file"
          if [ ${#body} -lt 100 ]; then
            printf 'Content-Length: %d\\r\\n\\r\\n%s' ${#body} "$body"
          else
            printf 'Transfer-Encoding: chunked\\r\\n\\r\\n1\\r\\n \\r\\n%x\\r\\n%s\\r\\n0\\r\\n\\r\\n' ${#body} "$body"
          fi
        done
        """;
    return managers("sh", "-c", answer, engine.toString(), String.valueOf(requests));
  }

  @Test
  void suggestsConnectingToAManager() throws IOException {
    respond(
        "nodes", "503 Service Unavailable", "{\"message\": \"This node is not a swarm manager.\"}");

    assertThatThrownBy(() -> take())
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith("docker is not connected to a swarm manager")
        .hasMessageContaining("docker context use");
  }

  @Test
  void refusesAContextThatDoesNotExist() {
    assertThat(DockerCommandTransport.context("echo", "prod (ssh://pi)"))
        .isEqualTo("prod (ssh://pi)");
    assertThatThrownBy(
            () ->
                DockerCommandTransport.context(
                    "sh", "-c", "echo; echo 'context \"nope\": context not found' >&2; exit 1"))
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith("context \"nope\": context not found\n  Choose a manager");
  }

  @Test
  @Tag("slow")
  void replacesASilentConnection() {
    List<String> answersOnce =
        List.of("sh", "-c", "printf 'HTTP/1.1 204\\r\\n\\r\\n'; exec sleep 600");
    Request read = Request.builder().method("GET").path("/nodes").build();
    // It does not fit into a pipe, so that sending it blocks.
    Request write = Request.builder().method("POST").path("/").bodyBytes(new byte[1 << 21]).build();

    try (var transport = new DockerCommandTransport(answersOnce, Duration.ofSeconds(3), true)) {
      assertThat(transport.execute(read).getStatusCode()).isEqualTo(204);
      assertThat(transport.execute(read).getStatusCode()).isEqualTo(204);
      assertThatThrownBy(() -> transport.execute(write))
          .hasMessage("Docker has not answered within 3 seconds");
      assertThat(transport.execute(read).getStatusCode()).isEqualTo(204);
    }
  }

  @Test
  void reportsTheErrorOfTheDockerCommand() {
    SwarmClient managers = managers("sh", "-c", "echo no daemon >&2; exit 1");

    assertThatThrownBy(() -> Snapshots.take(managers, UsageSource.NONE, NOW))
        .isInstanceOf(CommandException.class)
        .hasMessage("no daemon");
  }
}
