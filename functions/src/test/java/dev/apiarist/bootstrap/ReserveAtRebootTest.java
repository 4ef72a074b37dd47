package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.ManualPage;
import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A worker's first boot decides whether it has a memory reserve. Only its operator changes that.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ReserveAtRebootTest {
  private static final String SETTINGS = "etc/docker/daemon.json";
  private static final String SLICE = "etc/systemd/system/apps.slice";
  private static final String HOOKS = "etc/systemd/system/docker.service.d/15-apiarist-node.conf";
  private static final String LIMIT = "sys/fs/cgroup/memory/apps.slice/memory.limit_in_bytes";
  private static final String PREPARED = "run/apiarist-prepare";

  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine worker;

  @BeforeEach
  void launch() throws IOException {
    cluster = new BootTestCluster(directory);
    assertSuccess(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst().boot());
    worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
    worker.systemd("amazon-linux-2023");
    worker.write("proc/meminfo", "MemTotal:  1996800 kB\n");
  }

  @Test
  void aWorkerOfVersion04GetsEverythingButTheReserve() throws IOException {
    joinAsVersion04();

    reboot();
    reboot();

    assertNoReserve();
  }

  @Test
  void aWorkerOfVersion05KeepsItsReserveEvenIfItCannotWriteANewLimit() throws IOException {
    Object saved = SavedFormats.V5.json("node-files.json");
    String settings = Json.textAt(saved, "", SETTINGS);
    worker.write(SETTINGS, settings.replace("i-000000000000002a1", worker.instance.id().value()));
    worker.write(SLICE, Json.textAt(saved, "", SLICE));
    worker.write("proc/meminfo", "MemTotal:  1996804 kB\n");
    Files.createDirectory(worker.root.resolve(SLICE + ".new"));

    assertSuccess(worker.boot());

    assertReserve();
  }

  @Test
  void anImageOfAWorkerWithoutAReserveDecidesNothing() throws IOException {
    worker.write(SETTINGS, settingsOfVersion04("i-0123456789abcdef0"));

    assertSuccess(worker.boot());

    assertReserve();
  }

  @Test
  void aFirstBootThatIsRepeatedAddsTheReserve() throws IOException {
    worker.program(
        "mv",
        "[[ $* != *daemon.json ]] || { kill -KILL $PPID; exit 1; }\nexec %s \"$@\""
            .formatted(Machine.find("mv")));
    assertThat(worker.boot().status()).isNotZero();
    worker.program("mv", "exec " + Machine.find("mv") + " \"$@\"");

    assertSuccess(worker.boot());

    assertReserve();
  }

  @Test
  void theRecipeAddsTheReserve() throws IOException {
    joinAsVersion04();

    assertSuccess(runRecipe("on"));
    assertThat(worker.lines("calls.log")).endsWith("reboot ");
    reboot();

    assertReserve();
  }

  @Test
  void theRecipeRemovesTheReserve() throws IOException {
    assertSuccess(worker.boot());

    assertSuccess(runRecipe("off"));
    reboot();

    assertNoReserve();
  }

  @Test
  void theRecipeRefusesAnotherValue() throws IOException {
    assertSuccess(worker.boot());

    assertThat(runRecipe("false").output()).contains("must be on or off");

    assertThat(worker.lines("calls.log")).doesNotContain("reboot ");
    assertReserve();
  }

  private void joinAsVersion04() throws IOException {
    assertSuccess(worker.boot());
    for (String file : List.of(SLICE, HOOKS, LIMIT, PREPARED)) {
      Files.delete(worker.root.resolve(file));
    }
    worker.write(SETTINGS, settingsOfVersion04(worker.instance.id().value()));
  }

  private static String settingsOfVersion04(String instance) {
    return "{\"labels\":[\"apiarist.instance=%s\",\"apiarist.node-script=2\"]}".formatted(instance);
  }

  /** The engine starts before the loader, with the files of the previous boot. */
  private void reboot() throws IOException {
    Files.deleteIfExists(worker.root.resolve(LIMIT));
    Files.deleteIfExists(worker.root.resolve(PREPARED));
    worker.write("start", "systemctl start docker.service && usr/local/sbin/apiarist-loader");
    assertSuccess(worker.run("start"));
  }

  private Commands.Result runRecipe(String value) throws IOException {
    worker.program("sudo", "exec \"${@/#\\//$APIARIST_ROOT/}\"");
    worker.program("env", "exec " + Machine.find("env") + " \"$@\"");
    worker.program("reboot", Machine.call("reboot"));
    worker.write(
        "recipe", new ManualPage("runbook.md").file("on the worker").replace("=on", "=" + value));
    return worker.run("recipe");
  }

  private void assertReserve() throws IOException {
    assertThat(worker.file(SETTINGS)).contains("apps.slice", "node-script=5", "memory-reserve=487");
    assertThat(worker.file("run/started")).contains("apps.slice");
    assertThat(worker.file(LIMIT)).isEqualTo("1498112K\n");
  }

  private void assertNoReserve() throws IOException {
    assertThat(worker.file(SETTINGS))
        .contains("node-script=5", "memory-reserve=0")
        .doesNotContain("apps.slice");
    assertThat(worker.file("run/started")).doesNotContain("apps.slice");
    assertThat(worker.root.resolve(LIMIT)).doesNotExist();
  }

  private static void assertSuccess(Commands.Result result) {
    assertThat(result.status()).as(result.output()).isZero();
  }
}
