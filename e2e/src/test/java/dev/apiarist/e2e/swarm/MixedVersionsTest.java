package dev.apiarist.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.docker.DockerSwarmClientFactory.Limits;
import dev.apiarist.json.Json;
import dev.apiarist.local.engine.NodeImage;
import dev.apiarist.local.engine.TestSwarm;
import dev.apiarist.program.Wait;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader with Docker 26.1, which has subpaths of volumes, and a manager with Docker 20.10. */
@Tag("integration")
@Tag("daily")
class MixedVersionsTest {
  private static final String NEWER = "i-00000000000000001";
  private static final String OLDER = "i-00000000000000002";
  private static final String SERVICE =
      """
      {"Name": "db", "Mode": {"Replicated": {"Replicas": 0}}, "TaskTemplate": {
        "Placement": {"Constraints": ["node.labels.db==true"]},
        "ContainerSpec": {"Image": "db:1", "Mounts": [{"Type": "volume", "Source": "data",
          "Target": "/data", "VolumeOptions": {"Subpath": "shop"}}]}}}
      """;

  @Test
  void editsAServiceOnlyThroughTheManagerThatKnowsAllOfItsFields() {
    try (TestSwarm engines = TestSwarm.of(NodeImage.TRIXIE)) {
      String newer = engines.init(NEWER);
      engines.use(NodeImage.BOOKWORM);
      String older = engines.join(OLDER, "manager", NEWER, Map.of());
      SwarmClient onlyOlder = engines.at(Limits.STANDARD, older);
      SwarmClient leader = engines.at(Limits.STANDARD, newer);
      Wait.ENGINES.until(
          () ->
              leader.nodes().stream().filter(it -> it.isReachableManager() && it.isReady()).count()
                  == 2);
      String path = "/services/" + engines.create(NEWER, "/services/create", SERVICE);
      assertThat(Json.write(engines.api(OLDER, path))).contains("db:1").doesNotContain("Subpath");

      assertThatExceptionOfType(DependencyException.class)
          .isThrownBy(() -> onlyOlder.changeReplicas("db", _ -> OptionalInt.of(1)))
          .withMessageContaining("would drop settings");
      engines.at(Limits.STANDARD, older, newer).changeReplicas("db", _ -> OptionalInt.of(2));

      assertThat(Json.write(engines.api(NEWER, path).get("Spec")))
          .contains("\"Replicas\":2", "\"Subpath\":\"shop\"");
    }
  }
}
