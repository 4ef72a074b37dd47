package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.forecast.MemoryReserves;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.volume.VolumeRequests;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a worker with systemd does about its memory, its kernel and the engine's stop. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class NodeProtectionTest {
  private static final String SLICE = "etc/systemd/system/apps.slice";
  private static final String SETTINGS = "etc/docker/daemon.json";
  private static final String HOOKS = "etc/systemd/system/docker.service.d/15-apiarist-node.conf";
  private static final String PREPARE = "usr/local/sbin/apiarist-prepare";
  private static final String RULE =
      " OUTPUT -p tcp --dport 2377 -j REJECT --reject-with tcp-reset";

  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine manager;
  private Machine worker;

  @BeforeEach
  void launch() throws IOException {
    cluster = new BootTestCluster(directory);
    manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    manager.systemd("amazon-linux-2023");
    boot(manager);
    worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
    worker.systemd("amazon-linux-2023");
    worker.program("python3", "exec " + Machine.find("python3") + " \"$@\"");
  }

  @Nested
  class TheMemoryReserve {
    @ParameterizedTest
    @CsvSource({"420, 210", "1950, 487", "63000, 1708"})
    void growsWithTheNode(int mebibytes, int reserve) throws IOException {
      worker.write("proc/meminfo", "MemTotal:  " + mebibytes * 1024 + " kB\n");

      boot(worker);

      assertThat(MemoryReserves.workerReserve((long) mebibytes << 20) >> 20).isEqualTo(reserve);
      String limit = (mebibytes - reserve) * 1024 + "K\n";
      assertThat(worker.file(SLICE))
          .isEqualTo("[Unit]\nDefaultDependencies=no\n[Slice]\nMemoryMax=" + limit);
      assertThat(Json.parseObject(worker.file("run/started")))
          .containsEntry("cgroup-parent", "apps.slice");
      assertThat(worker.engine.labels()).containsEntry("apiarist.memory-reserve", "" + reserve);
      assertThat(worker.file("sys/fs/cgroup/memory/apps.slice/memory.limit_in_bytes"))
          .isEqualTo(limit);
      worker.write("sys/fs/cgroup/cgroup.controllers", "memory");
      worker.run(PREPARE);
      assertThat(worker.file("sys/fs/cgroup/apps.slice/memory.max")).isEqualTo(limit);
      assertThat(warnings()).isEmpty();
    }

    @Test
    void canBeSwitchedOff() throws IOException {
      worker.settings = new MachineSettings(false, "");

      boot(worker);

      assertThat(worker.file(SETTINGS)).doesNotContain("apps.slice", "memory-reserve");
      assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
      SETTINGS + ", {\"cgroup-parent\": \"own.slice\"}",
      "etc/sysconfig/docker, OPTIONS=--cgroup-parent=own.slice"
    })
    void yieldsToTheCgroupOfTheImage(String file, String content) throws IOException {
      worker.write(file, content);

      boot(worker);

      assertThat(worker.file(SETTINGS)).doesNotContain("apps.slice", "memory-reserve");
      assertThat(warnings()).singleElement().asString().contains("its image sets cgroup-parent");
    }
  }

  @Test
  void aNodeOfAnEarlierVersionIsOutOfDateUntilItsEngineHasStartedAgain() throws IOException {
    boot(worker);
    Files.delete(worker.root.resolve("run/apiarist-prepare"));

    boot(worker);

    assertThat(worker.lines("starts.log")).hasSize(1);
    assertThat(worker.file(SETTINGS))
        .contains("apps.slice", "node-script=2")
        .doesNotContain("memory-reserve");

    worker.run(PREPARE);
    boot(worker);

    assertThat(worker.file(SETTINGS)).contains("node-script=5", "memory-reserve");
  }

  @Test
  void aNodeWithTheSecondNodeScriptIsOutOfDate() {
    var instance = worker.instance.id();
    cluster.swarm.changeNode(
        cluster.swarm.join(
            instance, "10.0.0.2", Node.Role.WORKER, Map.of(LabelKeys.NODE_SCRIPT, "2")),
        NodeChange.labels(Map.of(LabelKeys.INSTANCE, instance.value())));

    OutOfDateNodes nodes = OutOfDateNodes.of(List.of(), cluster.swarm.nodes(), true);

    assertThat(cluster.asg.groups().stream().flatMap(group -> group.member(instance).stream()))
        .flatExtracting(nodes::reasons)
        .singleElement()
        .asString()
        .contains("the node script is too old");
  }

  @Test
  void stepsThatFailAreWarnings() throws IOException {
    for (String file : List.of(SLICE + ".new", HOOKS + ".new", "proc/sys/vm/locked")) {
      Files.createDirectories(worker.root.resolve(file));
    }
    worker.settings = new MachineSettings(true, "vm.locked 1\nvm.typo 1\n");

    boot(worker);

    assertThat(worker.file(SETTINGS)).doesNotContain("apps.slice", "memory-reserve");
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("cannot keep memory", "not prepared for reboots")
        .contains("refuses the sysctl vm.locked=1", "has no sysctl vm.typo");
  }

  @Test
  void eachStartOfTheEngineGetsTheSameKernelWithoutEnroll() throws IOException {
    worker.settings = new MachineSettings(true, "fs.aio-max-nr 7\n");
    boot(worker);
    worker.write("proc/sys/vm/max_map_count", "65530\n");
    worker.write("proc/sys/fs/inotify/max_user_watches", "900000\n");
    worker.write("proc/sys/fs/aio-max-nr", "65536\n");
    worker.program("modprobe", Machine.call("modprobe"));
    worker.program("iptables", Machine.call("iptables") + "[[ $* != *'-C PREROUTING'* ]]");
    worker.remove("curl");

    assertThat(worker.run(PREPARE).output()).isEmpty();

    assertThat(worker.lines("calls.log"))
        .contains(
            "iptables -w -D" + RULE,
            "modprobe ip_vs",
            "iptables -w -t raw -A PREROUTING -i docker+ -p udp --dport 4789 -j DROP");
    assertThat(worker.file("proc/sys/vm/max_map_count")).isEqualTo("1048576\n");
    assertThat(worker.file("proc/sys/fs/inotify/max_user_watches")).isEqualTo("900000\n");
    assertThat(worker.file("proc/sys/fs/aio-max-nr")).isEqualTo("7\n");
  }

  @Test
  void aContainerLeavesTheKernelOfItsHostAlone() throws IOException {
    worker.write(".dockerenv", "");
    worker.write("proc/sys/vm/max_map_count", "65530\n");
    worker.settings = new MachineSettings(true, "vm.max_map_count 7\n");

    boot(worker);

    assertThat(worker.file("proc/sys/vm/max_map_count")).isEqualTo("65530\n");
  }

  @Nested
  class WhenTheEngineStops {
    private static final int RUNNING = 512;
    private static final int COMPLETE = 576;
    private static final int SHUTDOWN = 640;

    @Test
    void eachTaskGetsItsGracePeriodAndOneSignal() throws IOException {
      boot(worker);
      String database =
          task("db", RUNNING, period(130)).substring(0, 9)
              + "\0".repeat(40)
              + task("db", RUNNING, period(130))
              + task("web", RUNNING, "")
              + task("job", COMPLETE, field(9, ""))
              + task("slow", RUNNING, period(3600))
              + task("old", SHUTDOWN, period(60))
              + task("old", RUNNING, period(60));
      store(worker, database);

      List<String> calls = stop(worker, "MAINPID=1", "db web job slow old unknown");

      assertThat(calls)
          .map(call -> call.replaceFirst("=(1[4-9]\\d|200)$", "=longest"))
          .containsExactlyInAnyOrder(
              "db.1/stop?t=130",
              "web.1/stop?t=10",
              "job.1/stop?t=0",
              "slow.1/stop?t=longest",
              "old.1/wait",
              "unknown.1/stop?t=longest");
      assertThat(worker.lines("calls.log")).containsSubsequence("listed", "iptables -w -I" + RULE);
      assertThat(worker.file("stop.log")).contains("the tasks have stopped");
      assertThat(worker.file(HOOKS))
          .contains("ExecStop=-/usr/local/sbin/apiarist-stop\n", "=215\n");
      assertThat(isKnownToStop()).isFalse();
      assertThat(worker.lines("sleep.log")).doesNotContain("20");
    }

    @Test
    void swarmHearsOfNoCleanExitThatWouldEndAServiceForGood() throws IOException {
      boot(worker);
      manager.program("python3", "exec " + Machine.find("python3") + " \"$@\"");
      String onFailure = field(4, varint(1 << 3) + varint(1));
      String database = task("web", RUNNING, "", onFailure) + task("job", COMPLETE, "", onFailure);
      store(worker, database);
      store(manager, database);

      assertThat(stop(worker, "MAINPID=1", "web")).containsExactly("web.1/stop?t=10");
      assertThat(worker.lines("sleep.log")).contains("20");
      assertThat(stop(manager, "MAINPID=1", "web job")).containsExactly("job.1/stop?t=10");
    }

    @Test
    void aWriterOfSharedFilesEndsBeforeItsReplacementStarts() throws IOException {
      boot(worker);
      store(worker, task("db", RUNNING, period(130)) + task("reader", RUNNING, period(130)));
      shareFiles("db.1", "rw");
      shareFiles("reader.1", "ro");

      assertThat(stop(worker, "MAINPID=1", "db reader"))
          .map(call -> call.replaceFirst("=[0-8]$", "=short"))
          .containsExactlyInAnyOrder("db.1/stop?t=short", "reader.1/stop?t=130");
      assertThat(worker.file("stop.log")).containsOnlyOnce("it can write to a network file system");
    }

    @Test
    void aWriterThatIsFoundLateHasNoTimeLeft() throws IOException {
      boot(worker);
      store(worker, task("new", RUNNING, period(130)) + task("old", SHUTDOWN, period(130)));
      shareFiles("new.1", "rw");
      shareFiles("old.1", "rw");
      String late =
          "mkdir late 2>/dev/null && "
              + Machine.find("sleep")
              + " 8; echo new new.1 id-new.1; echo old old.1 id-old.1";

      assertThat(stop(worker, "MAINPID=1", "", late))
          .containsExactlyInAnyOrder("new.1/stop?t=0", "old.1/kill");
    }

    @ParameterizedTest
    @CsvSource({
      "echo db db.1 id-db.1, these tasks still run",
      "false, the engine does not list its tasks"
    })
    void itReportsOnlyAStopThatItHasSeen(String laterListing, String result) throws IOException {
      boot(worker);

      assertThat(stop(worker, "MAINPID=1", "db", laterListing)).hasSize(1);

      assertThat(worker.file("stop.log")).contains(result).doesNotContain("have stopped");
    }

    private void shareFiles(String container, String mode) throws IOException {
      worker.write("proc/" + container + "/mounts", ":/ /data nfs4 " + mode + ",hard 0 0\n");
      worker.write("proc/" + container + "/cgroup", "0::/docker-id-" + container + ".scope\n");
    }

    @Test
    void aWorkerAsksToKeepItsBlockVolumes() throws IOException {
      boot(worker);
      worker.write("run/apiarist-volumes/data.mounts", "id\n");
      assertThat(cluster.enrollHandler().handle(worker.arn(), "{\"phase\":\"stopping\"}"))
          .as("without a proof")
          .isInstanceOf(EnrollResponse.Refused.class);

      stop(worker, "MAINPID=1", "db");

      assertThat(isKnownToStop()).isTrue();
    }

    @Test
    void aManagerKeepsItsVoteAndACrashedEngineIsNotAsked() throws IOException {
      assertThat(stop(manager, "MAINPID=", "db")).isEmpty();
      assertThat(stop(manager, "MAINPID=1", "db"))
          .singleElement()
          .asString()
          .startsWith("db.1/stop");
      assertThat(manager.file("calls.log")).doesNotContain("iptables");
    }

    private boolean isKnownToStop() {
      return new ControllerMemory(cluster.leases, cluster.clock.instant())
          .has(VolumeRequests.NODE_STOPPING, worker.instance.id().value());
    }

    /** Returns the calls for the containers of these tasks. */
    private static List<String> stop(Machine machine, String variable, String tasks)
        throws IOException {
      return stop(machine, variable, tasks, "true");
    }

    private static List<String> stop(
        Machine machine, String variable, String tasks, String laterListing) throws IOException {
      machine.program("iptables", Machine.call("iptables"));
      machine.program(
          "docker",
          """
          [[ $1 == ps ]] || exit 1
          grep -q listed calls.log && { %s; exit; }
          echo listed >>calls.log
          for task in %s; do echo "$task $task.1 id-$task.1"; done
          """
              .formatted(laterListing, tasks));
      machine.write("stop", variable + " usr/local/sbin/apiarist-stop >stop.log 2>&1");
      machine.run("stop");
      return machine.lines("curl.log").stream()
          .filter(line -> line.contains("engine/containers/"))
          .map(line -> line.replaceFirst(".*engine/containers/", ""))
          .toList();
    }

    private static void store(Machine machine, String tasks) throws IOException {
      Path folder = Files.createDirectories(machine.root.resolve("var/lib/docker/swarm/worker"));
      Files.writeString(folder.resolve("tasks.db"), tasks, StandardCharsets.ISO_8859_1);
    }

    private static String task(String id, int desiredState, String period) {
      return task(id, desiredState, period, "");
    }

    /** Returns swarmkit's message Task, with a character for each byte. */
    private static String task(String id, int desiredState, String period, String restart) {
      String container = field(1, "image") + field(5, "A=" + "a".repeat(300)) + period;
      return field(1, id)
          + field(2, "")
          + field(3, field(1, container) + restart)
          + field(4, "service")
          + varint(10 << 3)
          + varint(desiredState);
    }

    private static String period(int seconds) {
      return field(9, varint(1 << 3) + varint(seconds));
    }

    private static String field(int number, String bytes) {
      return varint((number << 3) | 2) + varint(bytes.length()) + bytes;
    }

    private static String varint(int value) {
      return value < 128
          ? Character.toString(value)
          : Character.toString(128 + value % 128) + varint(value / 128);
    }
  }

  private List<String> warnings() {
    return cluster.journal.decisions(DecisionKind.ENROLL).stream()
        .map(Decision::reason)
        .filter(reason -> reason.startsWith("it joined, but"))
        .toList();
  }

  private static void boot(Machine machine) throws IOException {
    Commands.Result result = machine.boot();
    assertThat(result.status()).as(result.output()).isZero();
  }
}
