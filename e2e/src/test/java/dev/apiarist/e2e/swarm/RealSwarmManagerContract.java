package dev.apiarist.e2e.swarm;

import static dev.apiarist.cluster.Failures.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.port.ContainerInspection;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.port.SwarmClientContract;
import dev.apiarist.convert.ContainerConverter;
import dev.apiarist.convert.HostAccessCheck;
import dev.apiarist.docker.DockerSwarmClientFactory;
import dev.apiarist.fake.FakeInspections;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.TestSwarm;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the contract of the Docker API client against real engines of one version, with more tests
 * of what only a real engine does.
 */
@Tag("integration")
abstract class RealSwarmManagerContract extends SwarmClientContract {
  private static final String MANAGER = "i-00000000000000001";

  private final NodeImage image;
  private TestSwarm engines;
  private String managerAddress = "";
  private String maximalSpec = "";

  @SuppressWarnings("NullAway.Init") // engines are started before the first test
  RealSwarmManagerContract(NodeImage image) {
    this.image = image;
  }

  @BeforeAll
  void start() {
    engines = TestSwarm.of(image);
    managerAddress = engines.init(MANAGER);
    Map<String, String> labels = new HashMap<>(WORKER_LABELS);
    labels.put(LabelKeys.INSTANCE, WORKER_INSTANCE.value());
    engines.join(WORKER_INSTANCE.value(), "worker", MANAGER, labels);
  }

  @AfterAll
  void stop() {
    engines.close();
  }

  @Override
  protected SwarmClient swarm() {
    return swarmAt(List.of(managerAddress));
  }

  @Override
  protected SwarmClient swarmAt(List<String> addresses) {
    return engines.at(DockerSwarmClientFactory.Limits.STANDARD, addresses.toArray(String[]::new));
  }

  @Override
  protected String managerAddress() {
    return managerAddress;
  }

  /** The machine runs, but nothing listens on this port. */
  @Override
  protected String deadAddress() {
    return managerAddress + ":2399";
  }

  @Override
  protected String createNetwork(String name) {
    return engines
        .on(MANAGER, "docker network create --driver overlay --attachable --opt encrypted " + name)
        .strip();
  }

  @Override
  protected ServiceId createService(
      String name, int replicas, Map<String, String> labels, List<String> constraints) {
    Map<String, Object> spec =
        Map.of(
            "Name",
            name,
            "Labels",
            labels,
            "TaskTemplate",
            Map.of(
                "ContainerSpec",
                Map.of("Image", "localhost/none:1"),
                "Placement",
                Map.of("Constraints", constraints)),
            "Mode",
            Map.of("Replicated", Map.of("Replicas", replicas)));
    return new ServiceId(engines.create(MANAGER, "/services/create", Json.write(spec)));
  }

  /** The engine ignores the letter case of JSON keys, and the last one wins. */
  @Nested
  class MountsWithAKeyInAnotherLetterCase {
    private static final String TMPFS = "{'Type':'tmpfs','Source':'/','Target':'/h','type':'bind'}";
    private static final String VOLUME =
        "{'Type':'volume','Source':'v','Target':'/h','VolumeOptions':{'DriverConfig':"
            + "{'Name':'local','options':{'type':'none','o':'bind','device':'/'}}}}";

    @Test
    void reachTheHostWhenTheyAreSentUnchanged() {
      assertThat(mountSentUnchanged("sent-tmpfs", TMPFS))
          .containsEntry("Type", "bind")
          .containsEntry("Source", "/");
      assertThat(
              Json.objectAt(
                  mountSentUnchanged("sent-volume", VOLUME),
                  "VolumeOptions",
                  "DriverConfig",
                  "Options"))
          .containsEntry("o", "bind")
          .containsEntry("device", "/");
    }

    @ParameterizedTest
    @ValueSource(strings = {TMPFS, VOLUME})
    void doNotReachTheHostWhenTheirContainerIsPromoted(String mount) {
      ContainerInspection container = FakeInspections.of("0123456789abcdef".repeat(4), "plain");
      Json.objectAt(container.container(), "HostConfig")
          .put("Mounts", List.of(Json.parseObject(mount.replace('\'', '"'))));
      ContainerConverter converter = ContainerConverter.of(container, "promoted", List.of());

      SwarmClient.CreatedService created = swarm().createService(converter.spec());

      assertThat(HostAccessCheck.of(converter.spec())).isEmpty();
      assertThat(HostAccessCheck.of(created.spec())).as("what the engine keeps").isEmpty();
      engines.on(MANAGER, "docker service rm " + created.id());
    }

    private Map<String, @Nullable Object> mountSentUnchanged(String name, String mount) {
      String id =
          engines.create(
              MANAGER,
              "/services/create",
              """
              {"Name": "%s", "TaskTemplate": {"ContainerSpec": {"Image": "localhost/none:1",
                "Mounts": [%s]}}, "Mode": {"Replicated": {"Replicas": 0}}}
              """
                  .formatted(name, mount.replace('\'', '"')));
      return Json.objectAt(
          Json.listAt(
                  engines.api(MANAGER, "/services/" + id),
                  "Spec",
                  "TaskTemplate",
                  "ContainerSpec",
                  "Mounts")
              .getFirst());
    }
  }

  /**
   * Swarm never schedules some pending tasks, even when there is room again (moby #53722). A surge
   * replaces them.
   */
  @Nested
  class StuckTasks {
    private static final String ROOM = "node.labels.room==yes";

    @Test
    void stayPendingWhileTheTasksOfASurgeGetANode() {
      NodeId worker = workerNode();
      label(worker, "room", "no");
      ServiceId id = createService("stuck", 1, Map.of(), List.of(ROOM));
      awaitError(id);
      engines.on(MANAGER, "docker service update --quiet --detach --label-add changed=yes " + id);
      awaitScheduling();

      label(worker, "room", "yes");
      awaitScheduling();
      assertThat(scheduledTasks(id))
          .as("Swarm scheduled the task by itself, so the workaround is no longer needed")
          .isZero();

      Service stuck = swarm().service(id.value());
      assertThat(swarm().beginSurge(stuck, 1, Instant.now().plusSeconds(60))).isTrue();
      Wait.ENGINES.until(() -> scheduledTasks(id) > 0);
      engines.on(MANAGER, "docker service rm " + id);
    }

    private NodeId workerNode() {
      return swarm().nodes().stream()
          .filter(node -> node.instance().equals(Optional.of(WORKER_INSTANCE)))
          .map(Node::id)
          .findFirst()
          .orElseThrow();
    }

    private void label(NodeId node, String key, String value) {
      swarm()
          .changeNode(
              node,
              new NodeChange(Optional.empty(), Optional.empty(), Map.of(key, value), Set.of()));
    }

    /** Waits until the scheduler has tried all pending tasks, with one that fits on no node. */
    private void awaitScheduling() {
      ServiceId last = createService("last", 1, Map.of(), List.of("node.id==x"));
      awaitError(last);
      engines.on(MANAGER, "docker service rm " + last);
    }

    private void awaitError(ServiceId id) {
      Wait.ENGINES.until(
          () ->
              swarm().history().tasks().stream()
                  .anyMatch(task -> task.service().equals(id) && !task.error().isEmpty()));
    }

    /**
     * The number of tasks that got a node. Their image does not exist, so that they do not keep
     * running.
     */
    private long scheduledTasks(ServiceId id) {
      return swarm().history().tasks().stream()
          .filter(task -> task.service().equals(id) && task.node().isPresent())
          .count();
    }
  }

  /** A change to one field of a spec leaves all other fields as the engine had them. */
  @Nested
  class ChangesToASpec {
    @Test
    void aForcedUpdateChangesOnlyTheUpdateCounter() throws IOException {
      String id = maximalService();
      Map<String, Object> before = spec("/services/" + id);
      assertThat(text(before))
          .contains("net.core.somaxconn", "CAP_NET_ADMIN", "nofile", "audio", "SpreadDescriptor")
          .contains("GPU", "com.example.option", "SELinuxContext", "config-1", "9007199254740993");

      swarm().forceUpdate(new ServiceId(id));

      Map<String, Object> after = spec("/services/" + id);
      assertThat(Json.objectAt(after, "TaskTemplate").put("ForceUpdate", 41)).isEqualTo(42);
      assertThat(text(after)).isEqualTo(text(before));
    }

    @Test
    void scalingChangesOnlyTheReplicas() throws IOException {
      String id = maximalService();
      Map<String, Object> before = spec("/services/" + id);

      swarm().changeReplicas(id, now -> OptionalInt.of(now.replicas().orElseThrow() + 3));

      Map<String, Object> after = spec("/services/" + id);
      Map<String, Object> replicated = object(after, "Mode", "Replicated");
      long was = Json.longAt(before, -1, "Mode", "Replicated", "Replicas");
      assertThat(String.valueOf(replicated.put("Replicas", was)))
          .isEqualTo(String.valueOf(was + 3));
      assertThat(text(after)).isEqualTo(text(before));
    }

    @Test
    void thePreviousImageIsKeptWhenAServiceIsScaled() {
      String id =
          engines.create(
              MANAGER,
              "/services/create",
              """
              {"Name": "released", "TaskTemplate": {"ContainerSpec": {"Image": "localhost/none:1"}},
                "Mode": {"Replicated": {"Replicas": 0}}}
              """);
      engines.on(
          MANAGER,
          "docker service update --quiet --detach --no-resolve-image --image localhost/none:2 "
              + id);

      swarm().changeReplicas(id, now -> OptionalInt.of(1));
      swarm().changeReplicas(id, now -> OptionalInt.of(0));

      assertThat(swarm().service(id).previousImage()).contains("localhost/none:1");
      assertThat(swarm().service(id).labels())
          .containsExactly(
              Map.entry("apiarist.previousImage", "localhost/none:1 before localhost/none:2"));
    }

    @Test
    void aServiceCreatedWithoutANumberOfReplicasHasOne() {
      String id =
          engines.create(
              MANAGER,
              "/services/create",
              """
              {"Name": "unset", "TaskTemplate": {"ContainerSpec": {"Image": "localhost/none:1"},
                "Placement": {"Constraints": ["node.id==x"]}}, "Mode": {"Replicated": {}}}
              """);

      assertThat(swarm().service(id).replicas()).hasValue(1);
    }

    @Test
    void aJobCannotBeScaled() {
      String id =
          engines.create(
              MANAGER,
              "/services/create",
              """
              {"Name": "unscaled-job", "TaskTemplate": {"ContainerSpec": {"Image":
                "localhost/none:1"}, "RestartPolicy": {"Condition": "none"}, "Placement":
                {"Constraints": ["node.id==x"]}}, "Mode": {"ReplicatedJob": {}}}
              """);

      assertThat(codeOf(() -> swarm().changeReplicas(id, now -> OptionalInt.of(2))))
          .isEqualTo(ErrorCode.REFUSED);
      assertThat(swarm().service(id).mode()).isEqualTo(Service.Mode.REPLICATED_JOB);
    }

    @Test
    void anIdPrefixOfSeveralServicesFindsNone() {
      Map<Character, ServiceId> byFirst = new HashMap<>();
      String shared = "";
      for (int i = 0; shared.isEmpty(); i++) {
        ServiceId id = createService("shared-" + i, 0, Map.of(), List.of("node.id==x"));
        shared = byFirst.put(id.value().charAt(0), id) == null ? "" : id.value().substring(0, 1);
      }
      String prefix = shared;

      assertThat(codeOf(() -> swarm().service(prefix))).isEqualTo(ErrorCode.NOT_FOUND);
      assertThat(codeOf(() -> swarm().changeReplicas(prefix, now -> OptionalInt.of(2))))
          .isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void aJobKeepsItsMode() {
      String id =
          engines.create(
              MANAGER,
              "/services/create",
              """
              {"Name": "job", "TaskTemplate": {"ContainerSpec": {"Image": "localhost/none:1"},
                "RestartPolicy": {"Condition": "none"},
                "Placement": {"Constraints": ["node.labels.nowhere==true"]}},
               "Mode": {"ReplicatedJob": {"MaxConcurrent": 2, "TotalCompletions": 7}}}
              """);
      Map<String, Object> before = spec("/services/" + id);

      swarm().forceUpdate(new ServiceId(id));

      Map<String, Object> after = spec("/services/" + id);
      Json.objectAt(after, "TaskTemplate").put("ForceUpdate", 0);
      assertThat(text(after)).isEqualTo(text(before)).contains("\"TotalCompletions\":7");
    }

    @Test
    void aNodeKeepsItsNameAndLabels() {
      NodeId node = managerNode();
      engines.on(MANAGER, "docker node update --label-add 'a=x y' --label-add b= " + node);
      Map<String, Object> before = spec("/nodes/" + node);

      swarm().changeNode(node, NodeChange.availability(Node.Availability.DRAIN));

      Map<String, Object> after = spec("/nodes/" + node);
      assertThat(after.put("Availability", "active")).isEqualTo("drain");
      assertThat(text(after)).isEqualTo(text(before));
      swarm().changeNode(node, NodeChange.availability(Node.Availability.ACTIVE));
    }

    @Test
    void aSwarmKeepsItsSettingsWhenATokenIsRotated() {
      engines.on(
          MANAGER,
          "docker swarm update --autolock=true --task-history-limit 3 --cert-expiry 48h"
              + " --dispatcher-heartbeat 7s");
      Map<String, Object> before = spec("/swarm");

      swarm().rotateJoinToken(Node.Role.WORKER);
      swarm().rotateJoinToken(Node.Role.MANAGER);

      assertThat(text(spec("/swarm")))
          .isEqualTo(text(before))
          .contains("\"AutoLockManagers\":true");
    }

    /** Creates the service. A test needs a new one, because an update by another is in progress. */
    private String maximalService() throws IOException {
      if (maximalSpec.isEmpty()) {
        maximalSpec = readMaximalSpec();
      } else {
        engines.on(MANAGER, "docker service rm maximal");
      }
      return engines.create(MANAGER, "/services/create", maximalSpec);
    }

    private String readMaximalSpec() throws IOException {
      String network =
          engines.on(MANAGER, "docker network create --driver overlay --attachable back").strip();
      String secret = engines.on(MANAGER, "echo x | docker secret create secret-1 -").strip();
      String config = engines.on(MANAGER, "echo x | docker config create config-1 -").strip();
      try (InputStream json =
          Objects.requireNonNull(getClass().getResourceAsStream("maximal-service.json"))) {
        return new String(json.readAllBytes(), StandardCharsets.UTF_8)
            .replace("@NETWORK@", network)
            .replace("@SECRET@", secret)
            .replace("@CONFIG@", config);
      }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Map<String, Object> tree, String... path) {
      return (Map<String, Object>) Objects.requireNonNull(Json.at(tree, path));
    }

    private NodeId managerNode() {
      return swarm().nodes().stream()
          .filter(node -> node.role() == Node.Role.MANAGER)
          .map(Node::id)
          .findFirst()
          .orElseThrow();
    }

    /** The spec in the newest API version of the engine. */
    @SuppressWarnings("unchecked")
    private Map<String, Object> spec(String path) {
      return (Map<String, Object>) Objects.requireNonNull(engines.api(MANAGER, path).get("Spec"));
    }

    private static String text(Map<String, Object> tree) {
      return Json.write(tree);
    }
  }
}
