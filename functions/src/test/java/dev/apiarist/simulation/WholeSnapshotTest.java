package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.simulation.BusyCluster.Moment;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WholeSnapshotTest {
  @Test
  void aJavaClientGetsEveryKey() {
    Map<String, String> headers =
        Map.of("authorization", "Bearer " + TestWebhook.TOKEN, "user-agent", "Java-http-client/25");

    String answer =
        new BusyCluster(Moment.BUSY).send("POST", "/v1/plan?snapshot=true", headers).body();

    assertThat(Json.write(Json.at(Json.parse(answer), "snapshot")))
        .contains("\"days\"", "\"upgrading\"", "\"pause\"", "cpuHotSince", "hasReported");
  }
}
