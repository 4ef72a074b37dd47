package dev.apiarist.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StackLockReadingTest {
  private static final String EXPIRY = "2026-12-31T12:00:00Z";

  private final FakeSwarmApi swarm = new FakeSwarmApi();

  private void config(String stack, String label, String value) {
    Map<String, String> labels = Map.of(StackDeployment.NAMESPACE, stack, label, value);
    swarm.objects.put("/configs/" + stack + label, Json.object("Spec", Map.of("Labels", labels)));
  }

  @Test
  void theLockOfVersionFiveCounts() {
    FakeEngineApi _ = swarm.engine("10.0.0.1");
    Json.listAt(SavedFormats.V5.json("releases.json"), "configs")
        .forEach(it -> swarm.objects.put("/configs/" + Json.at(it, "ID"), Json.objectAt(it)));

    assertThat(swarm.manager().stackLocks())
        .isEqualTo(Map.of("shop", Instant.parse("2026-11-21T08:04:16Z")));
  }

  @Test
  void onlyAReadableLockOfTheSameStackCounts() {
    FakeEngineApi _ = swarm.engine("10.0.0.1");
    config("shop", "purpose", "settings");
    config("shop", StackDeployment.LOCK_EXPIRY, EXPIRY);
    config("damaged", StackDeployment.LOCK_EXPIRY, "soon");
    DockerSwarmClient manager = swarm.manager();

    assertThat(manager.stackLocks()).isEqualTo(Map.of("shop", Instant.parse(EXPIRY)));
  }
}
