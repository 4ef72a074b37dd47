package dev.apiarist.docker;

import static dev.apiarist.cluster.Failures.codeOf;
import static dev.apiarist.docker.FakeSwarmApi.WORKER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a swarm that stores more finished tasks than can be read. */
class SwarmStateReaderTest {
  private final FakeSwarmApi swarm = new FakeSwarmApi();

  @BeforeEach
  void createTasks() {
    task("runs", WORKER, "running", "running");
    task("waits", "", "running", "pending");
    task("stops", WORKER, "shutdown", "running");
    task("stops-on-a-manager", "m1", "shutdown", "running");
    for (int i = 0; i < FakeEngineApi.MAX_RESPONSE_BYTES / 100; i++) {
      task("ended" + i, WORKER, "shutdown", "shutdown");
    }
  }

  private void task(String id, String node, String desired, String state) {
    swarm.objects.put(
        "/tasks/" + id,
        Json.parseObject(
            """
            {"ID": "%s", "ServiceID": "%s", "NodeID": "%s", "DesiredState": "%s",
              "Status": {"State": "%s"}}
            """
                .formatted(id, FakeSwarmApi.SERVICE, node, desired, state)));
  }

  @Test
  void omitsFinishedTasks() {
    assertThat(swarm.manager().state().tasks())
        .extracting(Task::id)
        .containsExactlyInAnyOrder("runs", "waits");
  }

  @ParameterizedTest
  @CsvSource({
    WORKER + ", Availability, drain",
    WORKER + ", Availability, pause",
    "m1, Role, worker",
  })
  void includesStoppingTasksOfLeavingNodes(String node, String key, String value) {
    swarm.objects.keySet().removeIf(path -> path.startsWith("/tasks/ended"));
    Json.objectAt(swarm.object("/nodes/" + node), "Spec").put(key, value);

    assertThat(swarm.manager().state().tasks())
        .extracting(Task::id)
        .contains(node.equals(WORKER) ? "stops" : "stops-on-a-manager");
  }

  @ParameterizedTest(name = "replicas: {0}")
  @CsvSource({"1, true", "0, false"})
  void includesTheEndedRunOfAJobWithALocalVolume(int replicas, boolean isRead) {
    swarm.objects.keySet().removeIf(path -> path.startsWith("/tasks/"));
    swarm.objects.remove("/services/web");
    task("run", WORKER, "shutdown", "complete");
    String spec =
        """
        {"Name": "dump", "Labels": {"apiarist.cron": "@daily"},
          "Mode": {"Replicated": {"Replicas": %d}},
          "TaskTemplate": {"RestartPolicy": {"Condition": "none"}, "ContainerSpec": {
            "Image": "dump", "Mounts": [{"Type": "volume", "Source": "dumps", "Target": "/d"}]}}}
        """
            .formatted(replicas);
    swarm.object("/services/" + FakeSwarmApi.SERVICE).put("Spec", Json.parseObject(spec));

    assertThat(swarm.manager().state().tasks()).hasSize(isRead ? 1 : 0);
  }

  /**
   * Makes the same requests as a pass of the controller without changes, see {@code
   * ReconcilerInterruptionTest}.
   */
  @Test
  void readsFourListsWhenNoNodeLeaves() {
    DockerSwarmClient manager = swarm.manager(List.of("10.0.0.2"));

    manager.nodes();
    manager.state();

    assertThat(swarm.engine("10.0.0.2").calls())
        .satisfiesExactly(
            nodes -> assertThat(nodes).isEqualTo("GET /v1.44/nodes"),
            nodes -> assertThat(nodes).isEqualTo("GET /v1.44/nodes"),
            services -> assertThat(services).isEqualTo("GET /v1.44/services"),
            tasks -> assertThat(tasks).startsWith("GET /v1.44/tasks?filters="));
  }

  @Test
  void tellsTheCurrentRevisionInTheHistoryOfAService() {
    swarm.objects.keySet().removeIf(path -> path.startsWith("/tasks/"));
    task("earlier", WORKER, "shutdown", "failed");
    task("present", WORKER, "running", "running");
    Object spec =
        Json.at(swarm.object("/services/" + FakeSwarmApi.SERVICE), "Spec", "TaskTemplate");
    swarm.object("/tasks/present").put("Spec", spec);
    swarm.object("/tasks/earlier").put("Spec", Json.object("ForceUpdate", 1));
    Service service = swarm.manager().service(FakeSwarmApi.SERVICE);

    assertThat(swarm.manager().tasksOf(service.id()))
        .filteredOn(task -> task.revision().equals(service.currentRevision()))
        .extracting(Task::id)
        .containsExactly("present");
  }

  @Test
  void failsToReadTheWholeHistory() {
    assertThat(codeOf(() -> swarm.manager().history())).isEqualTo(ErrorCode.SWARM_UNREACHABLE);
  }
}
