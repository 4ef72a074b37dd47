package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node of a released version outlives an update, and gets the present node script. */
@Tag("slow")
class SavedNodeTest {
  private static final String SETTINGS = "etc/docker/daemon.json";
  private static final String SWAPPINESS = "proc/sys/vm/swappiness";

  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine manager;
  private Machine worker;

  @BeforeEach
  void launch() throws IOException {
    cluster = new BootTestCluster(directory);
    manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    manager.systemd("amazon-linux-2023");
    assertThat(manager.boot().status()).isZero();
    worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
    worker.systemd("amazon-linux-2023");
    worker.write(SWAPPINESS, "60\n");
  }

  @ParameterizedTest
  @EnumSource(from = "V5")
  void itsUserDataStillSetsTheKernelAndSwitchesTheReserveOff(SavedFormats version)
      throws IOException {
    worker.write(
        "user-data",
        version
            .text("user-data.txt")
            .replace("@ENROLL_URL@", cluster.enrollUrl())
            .replace("@REGION@", "eu-west-1")
            .replace("@LOG_GROUP@", "/apiarist/demo/nodes")
            .replace("@CONTAINER_LOG_GROUP@", ""));

    Commands.Result result = worker.run("user-data");

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(worker.file(SWAPPINESS)).isEqualTo("7\n");
    assertThat(worker.file(SETTINGS)).doesNotContain("apps.slice", "memory-reserve");
  }

  /** Under another name, a unit would run twice. */
  @Test
  void itsUnitsKeepTheirNames() {
    assertThat(Json.objectAt(SavedFormats.V6.json("manager-files.json")).keySet())
        .contains("etc/systemd/system/apiarist-gossip.service")
        .allSatisfy(it -> assertThat(manager.root.resolve(it)).isRegularFile());
  }

  @ParameterizedTest
  @EnumSource(from = "V5")
  void itsRunningEngineCountsAsPrepared(SavedFormats version) throws IOException {
    Object saved = version.json("node-files.json");
    for (String name : Json.objectAt(saved).keySet()) {
      if (Json.at(saved, name) instanceof String content) {
        worker.write(name, content);
      } else {
        Files.createDirectories(worker.root.resolve(name));
      }
    }
    worker.write("run/started", worker.file(SETTINGS));

    Commands.Result result = worker.boot();

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(worker.file(SETTINGS)).contains("apps.slice", "node-script=5", "memory-reserve");
  }
}
