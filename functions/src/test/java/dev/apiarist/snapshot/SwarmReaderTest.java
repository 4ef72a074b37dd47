package dev.apiarist.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmReaderTest {
  @Nested
  class Nodes {
    @Test
    void haveNodeLabelsEngineLabelsAndAManagerStatus() {
      Node node =
          node(
              """
              {"ID": "n1", "Version": {"Index": 5}, "Spec": {"Role": "manager",
                "Availability": "pause", "Labels": {"a": "1"}},
               "Description": {"Hostname": "h", "Engine": {"Labels": {"b": "2"}},
                 "Resources": {"NanoCPUs": 2000000000, "MemoryBytes": 8000000000}},
               "Status": {"State": "disconnected", "Addr": "10.0.0.1"},
               "ManagerStatus": {"Reachability": "unreachable", "Addr": "10.0.0.1:2377"}}
              """);

      assertThat(node.role()).isEqualTo(Node.Role.MANAGER);
      assertThat(node.availability()).isEqualTo(Node.Availability.PAUSE);
      assertThat(node.state()).isEqualTo(Node.State.DISCONNECTED);
      assertThat(node.nodeLabels()).containsOnlyKeys("a");
      assertThat(node.engineLabels()).containsOnlyKeys("b");
      assertThat(node.manager()).contains(new Node.ManagerStatus(false, false, "10.0.0.1:2377"));
      assertThat(node.resources()).isEqualTo(new Resources(2_000_000_000L, 8_000_000_000L));
    }

    @Test
    void getSafeDefaultsForUnknownValues() {
      Node node =
          node(
              """
              {"ID": "n1", "Spec": {"Role": "witness", "Availability": "maintenance"},
               "Status": {"State": "hibernating"}}
              """);

      assertThat(node.state()).isEqualTo(Node.State.UNKNOWN);
      assertThat(node.availability()).isEqualTo(Node.Availability.PAUSE);
      assertThat(node.role()).isEqualTo(Node.Role.WORKER);
    }

    @Test
    void areManagersWhenTheyHaveAManagerStatus() {
      assertThat(node("{\"ID\":\"n\",\"ManagerStatus\":{\"Addr\":\"10.0.0.1:2377\"}}").role())
          .isEqualTo(Node.Role.MANAGER);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1", "0.0.0.0", "''"})
    void useTheirRaftAddressWhenTheirOwnIsUnusable(String address) {
      Node node =
          node(
              "{\"ID\":\"n\",\"Status\":{\"Addr\":\""
                  + address
                  + "\"},\"ManagerStatus\":{\"Addr\":\"10.0.0.1:2377\"}}");

      assertThat(node.address()).isEqualTo("10.0.0.1");
    }

    private Node node(String json) {
      return SwarmReader.readNode(Json.parse(json));
    }
  }

  @Nested
  class Tasks {
    @Test
    void useResourcesInUnknownStates() {
      Task task =
          task(
              "{\"ID\":\"t\",\"ServiceID\":\"s\",\"NodeID\":\"n\",\"Status\":{\"State\":\"frozen\"},"
                  + "\"DesiredState\":\"thawed\"}");

      assertThat(task.state()).isEqualTo(Task.State.STARTING);
      assertThat(task.hasEnded()).isFalse();
      assertThat(task.desiredState()).isEqualTo(Task.State.RUNNING);
      assertThat(task.isRunning()).isFalse();
    }

    @Test
    void haveAnErrorWhenTheyArePending() {
      Task task =
          task(
              "{\"ID\":\"t\",\"ServiceID\":\"s\",\"Status\":{\"State\":\"pending\",\"Err\":\"no"
                  + " suitable node\"},\"DesiredState\":\"running\"}");

      assertThat(task.node()).isEmpty();
      assertThat(task.error()).isEqualTo("no suitable node");
    }

    @Test
    void haveTheIdOfTheirContainer() {
      String json = "{\"ID\":\"t\",\"ServiceID\":\"s\",\"Status\":{\"ContainerStatus\":%s}}";

      assertThat(task(json.formatted("{\"ContainerID\":\"c0ffee\"}")).container())
          .contains("c0ffee");
      assertThat(task(json.formatted("{\"ContainerID\":\"\"}")).container()).isEmpty();
      assertThat(task(json.formatted("null")).container()).isEmpty();
    }

    @Test
    void mountBlockVolumesThatAreNamedAfterTheirSlot() {
      Task task =
          task(
              """
              {"ID": "t", "ServiceID": "s", "Slot": 2, "Spec": {"ContainerSpec": {"Mounts": [
                {"Type": "volume", "Source": "cache"},
                {"Type": "volume", "VolumeOptions": {"DriverConfig": {"Name": "ebs-eu-west-1a"}}},
                {"Type": "volume", "Source": "{{.Service.Name}}-{{.Task.Slot}}", "VolumeOptions": {
                  "DriverConfig": {"Name": "ebs-eu-west-1a", "Options": {"size": "40GiB"}}}}]}}}
              """);

      BlockVolumes.Mount mount =
          new BlockVolumes.Mount(
              "eu-west-1a", "{{.Service.Name}}-{{.Task.Slot}}", Map.of("size", "40GiB"));
      assertThat(task.revision().template().blockMounts()).containsExactly(mount);
      assertThat(mount.nameFor(task, "db")).isEqualTo("db-2");
      Task global = task("{\"ID\": \"t\", \"ServiceID\": \"s\", \"NodeID\": \"n\"}");
      assertThat(mount.nameFor(global, "db")).isEqualTo("db-n");
      assertThat(mount.canMean("eu-west-1a", "db-2")).isTrue();
      assertThat(mount.canMean("eu-west-1b", "db-2")).isFalse();
      assertThat(mount.canMean("eu-west-1a", "db")).isFalse();
      assertThat(mount.means("db", "eu-west-1a", "db-2")).isTrue();
      assertThat(mount.means("db", "eu-west-1a", "db-" + "n".repeat(25))).isTrue();
      assertThat(mount.means("db", "eu-west-1b", "db-2")).isFalse();
      assertThat(mount.means("db", "eu-west-1a", "db-staging-2")).isFalse();
    }

    @Test
    void haveReservationsButNoLimits() {
      Task task =
          task(
              """
              {"ID": "t", "ServiceID": "s", "Spec": {"Resources": {
                "Limits": {"NanoCPUs": 9, "MemoryBytes": 9},
                "Reservations": {"NanoCPUs": 500000000, "MemoryBytes": 67108864}}}}
              """);

      assertThat(task.reservation()).isEqualTo(new Resources(500_000_000, 67_108_864));
      assertThat(task("{\"ID\":\"t\",\"ServiceID\":\"s\"}").reservation())
          .isEqualTo(Resources.NONE);
    }

    @Test
    void areIgnoredWithoutAService() {
      assertThat(tasks("{\"ID\":\"attachment\"}")).isEmpty();
    }

    private Task task(String json) {
      return tasks(json).getFirst();
    }

    private static List<Task> tasks(String json) {
      SwarmReader reader = new SwarmReader();
      reader.accept("tasks", Json.parseObject(json));
      return reader.state().tasks();
    }
  }

  @Nested
  class Services {
    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        value = {
          "{\"Replicated\":{\"Replicas\":3}}|REPLICATED",
          "{\"Global\":{}}|GLOBAL",
          "{\"ReplicatedJob\":{\"MaxConcurrent\":1}}|REPLICATED_JOB",
          "{\"GlobalJob\":{}}|GLOBAL_JOB",
          "{\"Elastic\":{}}|GLOBAL_JOB"
        })
    void haveAMode(String json, Service.Mode mode) {
      assertThat(service("{\"Mode\":" + json + "}", "").mode()).isEqualTo(mode);
    }

    @Test
    void haveNoReplicasWhenTheEngineReportsNone() {
      assertThat(service("{\"Mode\":{\"Replicated\":{}}}", "").replicas()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
      "updating,true",
      "paused,true",
      "completed,false",
      "rollback_started,true",
      "rollback_paused,true",
      "rollback_completed,false",
      "meditating,true"
    })
    void areUpdatingUntilTheUpdateIsComplete(String state, boolean updating) {
      String status = ",\"UpdateStatus\":{\"State\":\"" + state + "\"}";

      assertThat(service("{}", status).isUpdating()).isEqualTo(updating);
    }

    @Test
    void haveTheTimeOfTheirCreation() {
      String created = ",\"CreatedAt\":\"2026-11-21T08:00:00.123456789Z\"";

      assertThat(service("{}", created).createdAt()).isEqualTo("2026-11-21T08:00:00.123456789Z");
    }

    @Test
    void keepTheirConstraintsAsWritten() {
      String spec =
          "{\"TaskTemplate\":{\"Placement\":{\"Constraints\":[\"node.role==worker\",\"a != b\"]}}}";

      assertThat(service(spec, "").constraints()).containsExactly("node.role==worker", "a != b");
    }

    @Test
    void haveFixedHostPortsAndAMaximumPerNode() {
      String spec =
          """
          {"TaskTemplate": {"Placement": {"MaxReplicas": 2}}, "EndpointSpec": {"Ports": [
            {"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "host"},
            {"Protocol": "udp", "TargetPort": 53, "PublishedPort": 53, "PublishMode": "host"},
            {"Protocol": "tcp", "TargetPort": 81, "PublishMode": "host"},
            {"Protocol": "tcp", "TargetPort": 82, "PublishedPort": 82, "PublishMode": "ingress"}]}}
          """;

      TaskTemplate template = service(spec, "").currentRevision().template();

      assertThat(template.hostPorts())
          .containsExactlyInAnyOrder(
              new TaskTemplate.HostPort("tcp", 8080), new TaskTemplate.HostPort("udp", 53));
      assertThat(service(spec, "").publishedPorts())
          .extracting(String::valueOf)
          .containsExactlyInAnyOrder("8080/tcp", "53/udp", "82/tcp");
      assertThat(template.maxReplicas()).isEqualTo(2);
      assertThat(service("{}", "").currentRevision().template()).isEqualTo(TaskTemplate.PLAIN);
    }

    private Service service(String spec, String more) {
      return SwarmReader.readService(Json.parse("{\"ID\":\"s\",\"Spec\":" + spec + more + "}"));
    }
  }

  @Test
  void reportsAndSkipsInvalidElements() {
    SwarmReader reader = new SwarmReader();
    reader.accept("services", Json.parse("{\"Spec\":{\"Name\":\"broken\"}}"));
    reader.accept("services", Json.parse("{\"ID\":\"s\",\"Spec\":{\"Name\":\"whole\"}}"));

    assertThat(reader.state().services()).extracting(Service::name).containsExactly("whole");
    assertThat(reader.state().unreadable())
        .containsExactly("services[0]: a service ID is never blank");
  }
}
