package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.capacity.MemoryUse;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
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
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the node script on machines with different distributions and init systems. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class NodeScriptTest {
  @TempDir Path directory;
  private static final EnrollSettings SETTINGS =
      EnrollSettings.read("demo", Section.of("", Map.of()));

  @AutoClose private BootTestCluster cluster;

  @BeforeEach
  void open() throws IOException {
    cluster = new BootTestCluster(directory);
  }

  /** Tag values that AWS allows and that are hard to quote. */
  static List<String> values() {
    return List.of(
        "plain",
        "",
        " two  words ",
        "it's \"quoted\" `here`",
        "$HOME ${HOME} $(id) !! %s \\n \\",
        "a:b=c,d;e&f|g>h<i#j~k*l?m[n]{o}(p)",
        "#comment",
        "@ROLE@ @DAEMON_JSON@",
        "tab\there",
        "Ruche n\u00ba 1 \u2014 \u871c\u8702 \uD83D\uDC1D \u2019quoted\u2019",
        "\u00fc".repeat(256),
        "\uD83D\uDC1D".repeat(256),
        "'".repeat(256),
        "EOF\\");
  }

  @Nested
  class Values {
    @ParameterizedTest
    @MethodSource("dev.apiarist.bootstrap.NodeScriptTest#values")
    void arePreservedInLabelsAndEnvironmentVariables(String value) throws IOException {
      cluster.settings(
          new EnvironmentMapping(
              List.of(new EnvironmentMapping.Variable("example.v", "V", Optional.empty()))),
          Duration.ofMinutes(10));
      Machine machine =
          cluster
              .launch(
                  "managers", Node.Role.MANAGER, 1, Map.of("docker.v", value, "example.v", value))
              .getFirst();

      assertBoots(machine);

      assertThat(machine.engine.labels()).containsEntry("docker.v", value);
      assertThat(machine.file("etc/apiarist/node.env")).isEqualTo("V=" + value + "\n");
      for (String shell : List.of("bash", "sh")) {
        String read =
            Commands.run(
                    machine.root,
                    Map.of("LC_ALL", "C"),
                    List.of(shell, "-c", ". ./etc/apiarist/environment; printf %s \"$V\""))
                .output();
        assertThat(read).as(shell).isEqualTo(value);
      }
      assertThat(SystemdEnvironment.parse(machine.file("etc/apiarist/environment")))
          .isEqualTo(Map.of("V", value));
    }

    @Test
    void withALineBreakAreAllowedInLabelsButNotInTheEnvironment() throws IOException {
      assertThat(
              Json.listAt(
                  Json.parse(
                      new EngineConfiguration(
                              Node.Role.WORKER, "10.0.0.1", Map.of("k", "a\nb"), SETTINGS)
                          .json()),
                  "labels"))
          .isEqualTo(List.of("apiarist.node-script=5", "apiarist.usage=true", "k=a\nb"));
      EnvironmentMapping mapping =
          new EnvironmentMapping(
              List.of(new EnvironmentMapping.Variable("example.v", "V", Optional.empty())));
      assertThat(mapping.resolve(Map.of("example.v", "a\nb")).faults())
          .singleElement()
          .asString()
          .contains("example.v", "line break");
    }

    @Test
    void passShellcheck() throws IOException {
      String allValues = String.join(" ", values());
      for (Node.Role role : Node.Role.values()) {
        NodeScript script =
            new NodeScript(
                cluster.instances.launch("eu-west-1a"),
                new EngineConfiguration(role, "10.0.0.1", Map.of("docker.v", allValues), SETTINGS),
                Map.of("V", allValues),
                cluster.authority.certificatePem(),
                "demo",
                "sts.eu-west-1.amazonaws.com",
                Duration.ofMinutes(9),
                true,
                true,
                "{}",
                "arn:aws:iam::123456789012:role/apiarist.demo.");
        assertShellcheck(script.text());
        assertThat(StandardCharsets.US_ASCII.newEncoder().canEncode(script.text())).isTrue();
      }
    }
  }

  @Nested
  class TheLoader {
    private final String loader =
        ScriptFiles.read("loader.sh")
            .replace(
                "@ENROLL_URL@", "https://" + "x".repeat(32) + ".lambda-url.ap-southeast-1.on.aws/")
            .replace("@REGION@", "ap-southeast-1")
            .replace("@LOG_GROUP@", "/apiarist/twenty-three-characters/nodes")
            .replace("@CONTAINER_LOG_GROUP@", "/apiarist/twenty-three-characters/containers");

    @Test
    void passesShellcheck() throws IOException {
      assertShellcheck(loader);
    }

    @Test
    void isAsciiAndShorterThanSixKilobytes() {
      assertThat(loader.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(6 * 1024);
      assertThat(StandardCharsets.US_ASCII.newEncoder().canEncode(loader)).isTrue();
      assertThat(loader).doesNotContainPattern("@[A-Z_]+@");
    }

    /** A node keeps its loader, and gets today's script at each boot. */
    @Test
    void ofAnEarlierVersionRunsTheScriptAndItsPrograms() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.useEarlierLoader();
      machine.logContainersToCloudWatch();
      machine.throttledLogCalls.set(1);
      assertBoots(machine);

      Commands.Result reboot = machine.run("usr/local/sbin/apiarist-loader");
      assertThat(reboot.status()).as(reboot.output()).isZero();
      cluster.responses.clear();
      assertThat(machine.run("usr/local/sbin/apiarist-events").output()).isEmpty();

      assertThat(cluster.responses).containsOnly("wake 200");
      assertThat(machine.file("etc/docker/daemon.json")).contains("/apiarist/demo/containers");
      assertThat(machine.logs).containsKey("/apiarist/demo/nodes " + machine.instance.id());
    }
  }

  @Nested
  class WithSystemd {
    private static final String AMAZON = "amazon-linux-2023";

    @ParameterizedTest
    @CsvSource({
      AMAZON + ", /usr/bin/dockerd, $OPTIONS $DOCKER_STORAGE_OPTIONS $DOCKER_ADD_RUNTIMES",
      "debian-13, /usr/sbin/dockerd, $DOCKER_OPTS"
    })
    void startsTheEngineOnceWithoutTheUnitsHostFlag(
        String distribution, String engine, String options) throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd(distribution);

      assertBoots(machine);

      assertThat(machine.lines("starts.log")).hasSize(1);
      assertThat(machine.file("etc/systemd/system/docker.service.d/10-apiarist.conf"))
          .isEqualTo(
              "[Service]\nEnvironment=GRPC_ENFORCE_ALPN_ENABLED=false\n"
                  + "ExecStart=\nExecStart=%s --containerd=/run/containerd/containerd.sock %s\n"
                      .formatted(engine, options));
      assertThat(machine.lines("calls.log"))
          .containsSubsequence(
              "systemctl daemon-reload",
              "systemctl -q enable docker.service",
              "systemctl start docker.service",
              "systemctl -q enable apiarist.service");
    }

    @Test
    void reservesMemoryForAManagersOwnProcesses() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd(AMAZON);

      assertBoots(machine);

      assertThat(machine.file("etc/docker/daemon.json"))
          .contains("\"cgroup-parent\":\"apps.slice\"");
      assertThat(machine.file("etc/systemd/system/apps.slice")).containsPattern("MemoryMax=\\d+K");
    }

    @Test
    void letsWorkersJoinManagersThatRenewedTheirCertificates() throws IOException {
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());
      Machine machine = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
      machine.systemd(AMAZON);

      assertBoots(machine);

      assertThat(machine.file("etc/systemd/system/docker.service.d/10-apiarist.conf"))
          .isEqualTo("[Service]\nEnvironment=GRPC_ENFORCE_ALPN_ENABLED=false\n");
    }

    @Test
    void runsTheSameLoaderAtEveryLaterBoot() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd(AMAZON);

      assertBoots(machine);

      assertThat(machine.file("etc/systemd/system/apiarist.service"))
          .contains(
              "After=network-online.target docker.service",
              "KillMode=process",
              "ExecStart=/usr/local/sbin/apiarist-loader");
      assertThat(machine.file("usr/local/sbin/apiarist-loader"))
          .isEqualTo(machine.userData().strip());
      assertThat(machine.root.resolve("usr/local/sbin/apiarist-loader")).isExecutable();
    }

    @Test
    void startsTheProgramForRolesBeforeTheEngineAndOnlyWithRoles() throws IOException {
      cluster.settings("{\"roles\": {\"orders\": {}, \"tools\": {\"groups\": [\"managers\"]}}}");
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd("debian-13");
      machine.program("nft", "");
      machine.program("python3", "");

      assertBoots(machine);
      assertBoots(machine);

      assertThat(machine.file("etc/apiarist/roles.json"))
          .contains("role/apiarist.demo.tools")
          .doesNotContain("orders");
      assertThat(machine.file("usr/local/sbin/apiarist-roles"))
          .containsPattern(" 'arn:aws:iam::\\d{12}:role/apiarist.demo.'");
      assertThat(machine.file("etc/systemd/system/apiarist-roles.service"))
          .contains("Before=docker.service", "ExecStartPost=", ":51679");
      assertThat(machine.lines("calls.log"))
          .containsSubsequence(
              "systemctl restart apiarist-roles.service", "systemctl start docker.service")
          .containsOnlyOnce("systemctl restart apiarist-roles.service");

      cluster.settings("{}");
      assertBoots(machine);
      assertThat(machine.lines("calls.log"))
          .contains("systemctl -q disable --now apiarist-roles.service");
    }

    @Test
    void restartsAnEngineThatTheImageHasStarted() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd(AMAZON);
      Files.writeString(machine.root.resolve("run/started"), "{}");

      assertThat(assertBoots(machine).output())
          .contains("the image has already started the engine");

      assertThat(machine.lines("calls.log")).contains("systemctl restart docker.service");
      assertThat(machine.lines("starts.log")).hasSize(1);
      assertThat(machine.engine.labels()).containsKey("apiarist.instance");
    }
  }

  @Nested
  class AnImageWithEngineSettings {
    private static final String OWN =
        """
        {
          "data-root": "/data",
          "firewall-backend": "nftables",
          "hosts": ["tcp://0.0.0.0:2375"],
          "labels": ["disk=ssd", "apiarist.group=other"],
          "log-opts": {"max-size": "50m", "labels": "app"},
          "node-generic-resources": ["NVIDIA-GPU=GPU-1"],
          "registry-mirrors": ["http://mirror.example"]
        }
        """;

    private Machine machine;

    @BeforeEach
    void launch() throws IOException {
      cluster.settings("{\"registryMirror\": \"http://127.0.0.1:5001\"}");
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.program("python3", "exec " + Machine.find("python3") + " \"$@\"");
      prepare(OWN);
    }

    private void prepare(String settings) throws IOException {
      Files.createDirectories(machine.root.resolve("etc/docker"));
      Files.writeString(machine.root.resolve("etc/docker/daemon.json"), settings);
    }

    @Test
    void keepsThoseThatApiaristDoesNotNeed() throws IOException {
      for (int boot = 0; boot < 2; boot++) {
        assertBoots(machine);

        Map<String, ?> settings = Json.parseObject(machine.file("etc/docker/daemon.json"));
        assertThat(settings.get("node-generic-resources")).isEqualTo(List.of("NVIDIA-GPU=GPU-1"));
        assertThat(settings.get("registry-mirrors"))
            .isEqualTo(List.of("http://127.0.0.1:5001", "http://mirror.example"));
        assertThat(settings.get("log-opts"))
            .isEqualTo(Map.of("max-size", "50m", "max-file", "3", "labels", "app"));
        assertThat(Json.textsAt(settings, "labels"))
            .contains("disk=ssd", "apiarist.group=managers")
            .doesNotContain("apiarist.group=other");
        assertThat(Json.textsAt(settings, "hosts")).doesNotContain("tcp://0.0.0.0:2375");
        // Backups would not find the swarm's state.
        assertThat(settings).doesNotContainKeys("data-root", "firewall-backend");
      }
      assertThat(machine.lines("starts.log")).hasSize(1);
    }

    @Test
    void keepsItsLogDriver() throws IOException {
      prepare("{\"log-driver\": \"local\"}");

      assertBoots(machine);

      assertThat(Json.parseObject(machine.file("etc/docker/daemon.json")))
          .containsEntry("log-driver", "local")
          .containsEntry("log-opts", Map.of());
    }

    @Test
    void joinsWithoutThemIfTheirFileIsInvalid() throws IOException {
      prepare("{\"runtimes\": }");

      assertBoots(machine);

      String problem = "its image's /etc/docker/daemon.json are lost: json.decoder.JSONDecodeError";
      assertThat(machine.file("var/log/cloud-init-output.log")).contains(problem);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains(problem);
    }

    @Test
    void joinsWithoutThemIfTheEngineRefusesThem() throws IOException {
      machine.program("dockerd", "echo 'no such option: runtims' >&2; exit 1");

      assertBoots(machine);

      assertThat(machine.file("etc/docker/daemon.json")).doesNotContain("NVIDIA-GPU");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("no such option: runtims");
    }
  }

  @Nested
  class Gpus {
    private Machine machine;

    @BeforeEach
    void launch() throws IOException {
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.program("python3", "exec " + Machine.find("python3") + " \"$@\"");
      device("0000:00:03.0", "0x1d0f", "0x030000");
      device("0000:00:1d.0", "0x10de", "0x068000");
      device("0000:00:1e.0", "0x10de", "0x030200");
    }

    private void device(String address, String vendor, String type) throws IOException {
      Path device =
          Files.createDirectories(machine.root.resolve("sys/bus/pci/devices").resolve(address));
      Files.writeString(device.resolve("vendor"), vendor + "\n");
      Files.writeString(device.resolve("class"), type + "\n");
    }

    private Map<String, @Nullable Object> settings() throws IOException {
      return Json.parseObject(machine.file("etc/docker/daemon.json"));
    }

    @Test
    void areGenericResourcesThatTasksDoNotShare() throws IOException {
      Path runtime = machine.root.resolve("etc/nvidia-container-runtime/config.toml");
      Files.createDirectories(runtime.getParent());
      Files.writeString(runtime, "#swarm-resource = \"DOCKER_RESOURCE_GPU\"\n");
      machine.program("nvidia-smi", "echo GPU-1; echo GPU-2");

      assertBoots(machine);

      assertThat(settings())
          .containsEntry("node-generic-resources", List.of("NVIDIA-GPU=GPU-1", "NVIDIA-GPU=GPU-2"))
          .containsEntry("runtimes", Map.of("nvidia", Map.of("path", "nvidia-container-runtime")))
          .containsEntry("default-runtime", "nvidia");
      assertThat(runtime).hasContent("swarm-resource = \"DOCKER_RESOURCE_NVIDIA-GPU\"");
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        value = {
          "{\"node-generic-resources\": [\"gpu=1\"]} | gpu=1",
          "{\"labels\": [\"disk=ssd\"]} | NVIDIA-GPU=0000:00:1e.0",
          "invalid | NVIDIA-GPU=0000:00:1e.0"
        })
    void areOfferedUnlessTheImageOffersThem(String image, String resource) throws IOException {
      Files.createDirectories(machine.root.resolve("etc/docker"));
      Files.writeString(machine.root.resolve("etc/docker/daemon.json"), image);

      assertBoots(machine);

      assertThat(settings()).containsEntry("node-generic-resources", List.of(resource));
    }

    @Test
    void areReportedWithoutPython() throws IOException {
      machine.program("nvidia-smi", "echo GPU-1");
      machine.remove("python3");

      assertBoots(machine);

      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("it cannot offer its GPUs", "python3: command not found");
    }

    @Test
    void areReportedWithoutADriver() throws IOException {
      assertBoots(machine);

      assertThat(settings())
          .containsEntry("node-generic-resources", List.of("NVIDIA-GPU=0000:00:1e.0"))
          .doesNotContainKey("default-runtime");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("no working driver for its NVIDIA GPU");
    }
  }

  @Test
  void trustsPrivateRegistries() throws IOException {
    String certificate = cluster.authority.certificatePem();
    cluster.settings(
        Json.write(
            Map.of(
                "registries",
                Map.of("a.example:5000", "insecure", "b.example", certificate + certificate))));
    Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();

    assertBoots(machine);

    assertThat(Json.parseObject(machine.file("etc/docker/daemon.json")))
        .containsEntry("insecure-registries", List.of("a.example:5000"));
    assertThat(machine.root.resolve("etc/docker/certs.d/b.example/ca.crt"))
        .hasContent(certificate + certificate);
    assertThat(machine.root.resolve("etc/docker/certs.d/a.example:5000")).doesNotExist();
  }

  @Nested
  class SwarmChanges {
    private static final String SCRIPT = "usr/local/sbin/apiarist-events";

    @Test
    void wakeTheControllerAtMostThreeTimesForAThousandEvents() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      assertBoots(machine);
      cluster.responses.clear();

      Commands.Result result = machine.run(SCRIPT);

      assertThat(result.output()).isEmpty();
      assertThat(cluster.responses)
          .as("one request at the start, and one or two for the events")
          .hasSizeBetween(2, 3)
          .containsOnly("wake 200");
      assertShellcheck(machine.file(SCRIPT));
    }

    @Test
    void areWatchedByASystemdServiceThatRestarts() throws IOException {
      Machine machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd("debian-13");

      assertBoots(machine);

      assertThat(machine.file("etc/systemd/system/apiarist-events.service"))
          .contains("ExecStart=/" + SCRIPT, "Restart=always");
      assertThat(machine.lines("calls.log"))
          .containsSubsequence(
              "systemctl -q enable apiarist-events.service",
              "systemctl restart apiarist-events.service");
    }

    @Test
    void areNotWatchedByWorkers() throws IOException {
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());
      Machine worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();

      assertBoots(worker);

      assertThat(worker.root.resolve(SCRIPT)).doesNotExist();
    }
  }

  @Nested
  class BackupsOfTheSwarmsState {
    private static final String SCRIPT = "usr/local/sbin/apiarist-backup";
    private static final String STATE = "var/lib/docker/swarm/";

    private Machine manager;

    @BeforeEach
    void createASwarm() throws IOException {
      manager = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      assertBoots(manager);
      cluster.swarm.changeNode(
          cluster.swarm.nodes().getFirst().id(),
          NodeChange.labels(Map.of(LabelKeys.INSTANCE, manager.instance.id().value())));
      cluster.swarm.createService("web", 0, Map.of(), List.of());
      Files.createDirectories(manager.root.resolve(STATE + "certificates"));
      Files.writeString(manager.root.resolve(STATE + "certificates/swarm-node.key"), "a key");
      Files.createDirectories(manager.root.resolve(STATE + "raft/snap-v3-encrypted"));
      manager.write(STATE + "raft/wal-v3-encrypted/0-0.wal", "a log");
      manager.write(STATE + "raft/wal-v3-encrypted/0.tmp", "a spare");
    }

    private String backUp() throws IOException, InterruptedException {
      Process engine = new ProcessBuilder("sleep", "60").start();
      try {
        Files.writeString(manager.root.resolve("run/docker.pid"), engine.pid() + "\n");
        manager.program("sleep", "(($1 < 120)) || kill -TERM $PPID"); // ends after one round
        String output = manager.run(SCRIPT).output();
        assertThat(Files.readString(Path.of("/proc/" + engine.pid() + "/stat")))
            .as("the engine runs")
            .contains(" S ");
        return output;
      } finally {
        engine.destroyForcibly().waitFor();
      }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "20261224T110317Z_subnet-eu-west-1a_10.0.0.1.tgz"})
    void areRestoredOnANewManagerWithBothAddresses(String saved)
        throws IOException, InterruptedException {
      String old = manager.instance.privateAddress();
      if (saved.isEmpty()) {
        assertThat(backUp()).isEmpty();
      } else {
        cluster.storeBackup(SavedFormats.V1.path(saved));
      }
      assertShellcheck(manager.file(SCRIPT));
      cluster.swarm.kill(cluster.swarm.nodes().getFirst().id());
      Machine restored = cluster.launch("new", Node.Role.MANAGER, 1, Map.of()).getFirst();
      restored.program(
          "ip",
          Machine.call("ip")
              + "[[ $* != *"
              + restored.instance.privateAddress()
              + " ]] || echo 2: eth0 inet");
      restored.program(
          "docker", Machine.call("docker") + "[[ $1 == info ]] && echo 5000000000 || echo active");
      restored.program("mount", "echo mount >>calls.log");
      restored.program("umount", "echo umount >>calls.log");
      Files.createDirectories(restored.root.resolve(STATE));
      cluster.instances.terminate(manager.instance.id());
      cluster.instances.assignAddress(restored.instance.network(), old);
      cluster.instances.assignAddress(restored.instance.network(), "10.0.9.9");
      new ControllerMemory(cluster.leases, cluster.clock.instant())
          .put(
              SwarmJoiner.RESTORE,
              restored.instance.id().value(),
              cluster.backups.list("").getFirst().name());

      assertBoots(restored);

      assertThat(restored.file(STATE + "certificates/swarm-node.key")).isEqualTo("a key");
      if (saved.isEmpty()) {
        Path raft = restored.root.resolve(STATE + "raft");
        assertThat(raft.resolve("snap-v3-encrypted")).isEmptyDirectory();
        assertThat(raft.resolve("wal-v3-encrypted/0-0.wal")).hasContent("a log");
        assertThat(raft.resolve("wal-v3-encrypted/0.tmp")).doesNotExist();
      }
      assertThat(restored.lines("calls.log"))
          .contains("ip address add " + old + "/32 dev eth0", "ip address add 10.0.9.9/32 dev eth0")
          .map(it -> it.replaceFirst("(--availability \\w+).*", "$1"))
          .containsSubsequence(
              "mount",
              "docker node update --availability pause",
              "umount",
              "docker swarm update --dispatcher-heartbeat 30s",
              "service docker restart",
              "service docker restart",
              "docker swarm update --dispatcher-heartbeat 5000000000ns",
              "docker node update --availability active");
      assertThat(restored.file(STATE + "docker-state.json")).contains("0.0.0.0:2377");
      Map<String, Object> start =
          Map.of(
              "AdvertiseAddr",
              old + ":2377",
              "DataPathAddr",
              restored.instance.privateAddress(),
              "ForceNewCluster",
              true);
      assertThat(restored.engine.entries)
          .allSatisfy(it -> assertThat(it).hasSize(start.size() + 2).containsAllEntriesOf(start))
          .map(it -> it.get("ListenAddr"))
          .containsExactly("0.0.0.0:2378");
    }

    @Test
    void reportTheMemoryThatTheManagerUses() throws IOException, InterruptedException {
      backUp();

      assertThat(
              new ControllerMemory(cluster.leases, cluster.clock.instant())
                  .get(MemoryUse.MEMORY_USED, manager.instance.id().value()))
          .hasValueSatisfying(used -> assertThat(used.percent()).isBetween(1L, 100L));
    }

    @ParameterizedTest
    @CsvSource({
      "exit 124, could not be copied: it took over 5 seconds",
      "echo cp: No space left >&2; exit 1, could not be copied: cp: No space left",
      "(($(grep -c timeout $APIARIST_ROOT/calls.log) == 3)) && ${@:2}, it backed up"
    })
    void areCopiedInThreeTriesOrNameTheCause(String copy, String reason)
        throws IOException, InterruptedException {
      manager.program("timeout", Machine.call("timeout") + copy);

      backUp();

      assertThat(cluster.journal.decisions(DecisionKind.BACKUP))
          .extracting(Decision::reason)
          .singleElement()
          .asString()
          .contains(reason);
    }

    @Test
    void areRefusedForALockedSwarm() throws IOException, InterruptedException {
      Files.writeString(
          manager.root.resolve(STATE + "certificates/swarm-node.key"),
          "-----BEGIN ENCRYPTED PRIVATE KEY-----");

      backUp();

      assertThat(cluster.journal.decisions(DecisionKind.ALARM))
          .extracting(Decision::reason)
          .singleElement()
          .asString()
          .contains("nobody can restore a locked swarm");
    }
  }

  @Nested
  class ContainerLogs {
    private Machine machine;

    @BeforeEach
    void launch() throws IOException {
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    }

    @Test
    void areWrittenToCloudWatchWithoutBlockingContainers() throws IOException {
      machine.logContainersToCloudWatch();

      assertBoots(machine);

      assertThat(machine.logs).containsKey("/apiarist/demo/containers " + machine.instance.id());
      assertThat(configuration("log-driver")).isEqualTo("awslogs");
      assertThat(Json.asObject(configuration("log-opts")))
          .containsEntry("awslogs-group", "/apiarist/demo/containers")
          .containsEntry("awslogs-region", "eu-west-1")
          .containsEntry("mode", "non-blocking");
      machine.denyLogs(true);
      assertBoots(machine);
      assertThat(configuration("log-driver")).as("after a reboot").isEqualTo("awslogs");
    }

    @Test
    void changeTheConfigurationOfARunningEngine() throws IOException, InterruptedException {
      assertBoots(machine);
      // Under nohup, the process would inherit that SIGHUP is ignored.
      Process engine = new ProcessBuilder("env", "--default-signal=HUP", "sleep", "60").start();
      Files.writeString(machine.root.resolve("run/docker.pid"), engine.pid() + "\n");
      machine.logContainersToCloudWatch();

      assertBoots(machine);

      assertThat(engine.waitFor()).as("ended by SIGHUP").isEqualTo(129);
    }

    @Test
    void stayOnTheNodeIfItCannotWriteToCloudWatch() throws IOException {
      machine.logContainersToCloudWatch();
      machine.denyLogs(true);

      assertBoots(machine);

      assertThat(configuration("log-driver")).isEqualTo("json-file");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .isEqualTo(
              "it joined, but it cannot write to CloudWatch Logs (AccessDeniedException), so it"
                  + " keeps the logs of its containers.");
    }

    private Object configuration(String key) throws IOException {
      return Objects.requireNonNull(
          Json.parseObject(machine.file("etc/docker/daemon.json")).get(key));
    }
  }

  @Nested
  class KernelAndEngineFeatures {
    private Machine machine;

    @BeforeEach
    void launch() throws IOException {
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    }

    @Test
    void areLoadedBeforeTheEngineStarts() throws IOException {
      machine.program("modprobe", Machine.call("modprobe"));

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "modprobe ip_vs", "modprobe xt_ipvs", "modprobe vxlan", "service docker start");
      assertThat(warnings()).isEmpty();
    }

    @Test
    void areReportedOnceIfTheKernelLacksThem() throws IOException {
      machine.program("modprobe", "exit 1");
      Files.createDirectories(machine.root.resolve("sys/module/vxlan"));

      assertBoots(machine);
      assertBoots(machine);

      assertThat(warnings())
          .singleElement()
          .asString()
          .contains("its kernel lacks ip_vs xt_ipvs: published ports");
    }

    /** Amazon Linux names the packages of newer kernels by their version. */
    @Test
    void areInstalledOnAmazonLinux() throws IOException {
      Files.createDirectories(machine.root.resolve("proc/sys/kernel"));
      String kernel = "6.12.94-1.amzn2023.aarch64";
      Files.writeString(machine.root.resolve("proc/sys/kernel/osrelease"), kernel + "\n");
      machine.program("modprobe", "[[ -e $APIARIST_ROOT/extra || $1 != xt_ipvs ]]");
      machine.program(
          "dnf", Machine.call("dnf") + "[[ $* == *kernel6.12* ]] && echo >$APIARIST_ROOT/extra");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "dnf -q -y install kernel-modules-extra-" + kernel,
              "dnf -q -y install kernel6.12-modules-extra-" + kernel,
              "service docker start");
      assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void areInstalledInThreeTriesOrReported(int failures, boolean installed) throws IOException {
      Files.createDirectories(machine.root.resolve("proc/sys/kernel"));
      Files.writeString(machine.root.resolve("proc/sys/kernel/osrelease"), "6.1.1\n");
      machine.program("modprobe", "[[ -e $APIARIST_ROOT/extra || $1 != xt_ipvs ]]");
      machine.program(
          "dnf",
          Machine.call("dnf")
              + "(($(grep -c kernel-modules $APIARIST_ROOT/calls.log) > %d)) &&".formatted(failures)
              + " echo >$APIARIST_ROOT/extra");

      assertBoots(machine);

      assertThat(warnings()).hasSize(installed ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"28.2.2, moby#50129", "29.7.2, moby#53141"})
    void areReportedForAFaultyDockerVersion(String version, String issue) throws IOException {
      machine.engine.version(version);

      assertBoots(machine);

      assertThat(warnings()).singleElement().asString().contains("Docker " + version, issue);
    }

    @ParameterizedTest
    @CsvSource({
      "1024, 524288, 32768:524288",
      "1024, 4096, 32768:65536",
      "1024, infinity, 32768:infinity",
      "1048576, 1048576, ''",
      "infinity, infinity, ''"
    })
    void includeEnoughOpenFilesAndLowerNoLimit(String soft, String hard, String raised)
        throws IOException {
      String unit = "etc/systemd/system/containerd.service.d/10-apiarist.conf";
      machine.systemd("debian-13");
      machine.write("run/LimitNOFILESoft", soft);
      machine.write("run/LimitNOFILE", hard);

      assertBoots(machine);

      assertThat(warnings()).isEmpty();
      if (raised.isEmpty()) {
        assertThat(machine.root.resolve(unit)).doesNotExist();
        assertThat(machine.file("calls.log")).doesNotContain("try-restart");
      } else {
        assertThat(machine.lines(unit)).containsExactly("[Service]", "LimitNOFILE=" + raised);
        assertThat(machine.lines("calls.log"))
            .containsSubsequence(
                "systemctl try-restart containerd.service", "systemctl start docker.service");
      }
    }

    /** Such packets would look like the node's own. */
    @Test
    void includeAFirewallThatDropsVxlanPacketsOfContainers() throws IOException {
      machine.program(
          "iptables", Machine.call("iptables") + "[[ $* != *' -C PREROUTING -i docker+ '* ]]");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "iptables -w -t raw -C PREROUTING -i docker+ -p udp --dport 4789 -j DROP",
              "iptables -w -t raw -A PREROUTING -i docker+ -p udp --dport 4789 -j DROP",
              "iptables -w -t raw -C PREROUTING -i br-+ -p udp --dport 4789 -j DROP",
              "service docker start");
    }

    @Test
    void includeAFirewallForTheConfiguredDataPort() throws IOException {
      cluster.settings("{\"swarm\": {\"dataPort\": 4790}}");
      machine.program("iptables", Machine.call("iptables"));

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "iptables -w -t raw -C PREROUTING -i docker+ -p udp --dport 4790 -j DROP",
              "iptables -w -t raw -C PREROUTING -i br-+ -p udp --dport 4790 -j DROP",
              "service docker start");
    }

    private List<String> warnings() {
      return cluster.journal.decisions(DecisionKind.ENROLL).stream()
          .map(Decision::reason)
          .filter(reason -> reason.startsWith("it joined, but"))
          .toList();
    }
  }

  @Nested
  class OnAnImageForEcs {
    private static final String SOCKET = "run/docker/plugins/amazon-ecs-volume-plugin.sock";
    private static final List<String> UNITS =
        List.of(
            "ecs.service", "amazon-ecs-volume-plugin.socket", "amazon-ecs-volume-plugin.service");

    private Machine machine;

    @BeforeEach
    void launchAManager() throws IOException {
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.systemd("amazon-linux-2023");
      for (String unit : UNITS) {
        machine.write("usr/lib/systemd/system/" + unit, "[Unit]\n");
      }
      machine.write(SOCKET, "");
    }

    @Test
    void startsTheEngineWithoutTheAgentAndItsPlugin() throws IOException {
      assertBoots(machine);

      for (String unit : UNITS) {
        assertThat(machine.lines("calls.log"))
            .containsSubsequence(
                "systemctl stop " + unit,
                "systemctl -q mask " + unit,
                "systemctl stop docker.socket docker.service",
                "systemctl start docker.service");
      }
      assertThat(machine.root.resolve(SOCKET)).doesNotExist();
    }

    @Test
    void masksTheAgentEvenIfTheBootFails() throws IOException {
      machine.remove("dockerd");

      assertThat(machine.boot().status()).isOne();

      assertThat(machine.lines("calls.log")).contains("systemctl -q mask ecs.service");
    }

    @Test
    void leavesTheEngineOfANodeRunning() throws IOException {
      assertBoots(machine);
      machine.write("calls.log", "");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .contains("systemctl -q mask ecs.service")
          .doesNotContain("systemctl stop docker.socket docker.service");
    }
  }

  @Nested
  class Images {
    private static final String API = Machine.REGISTRY + "/api:1";
    private static final String PULL_API =
        "pull " + API + " {\"username\":\"AWS\",\"password\":\"pass???word\"}";
    private static final String URGENT = Machine.REGISTRY + "/urgent:1";
    private static final String PULL_URGENT = PULL_API.replace(API, URGENT);
    private static final String JOIN = "POST /swarm/join";

    private Machine worker;

    @BeforeEach
    void launchAWorker() throws IOException {
      assertBoots(cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst());
      worker = cluster.launch("web", Node.Role.WORKER, 1, Map.of()).getFirst();
      addService("api", API);
    }

    @Test
    void arePulledWhileTheNodeJoins() throws IOException {
      addService("proxy", "haproxy");
      worker.engine.slowPulls.put(API, worker.engine.entered);

      Commands.Result result = assertBoots(worker);

      assertThat(worker.engine.calls).containsExactly(JOIN, PULL_API);
      assertThat(problems()).isEmpty();
      assertThat(result.output() + worker.file("curl.log"))
          .doesNotContain("pass???word", "eyJ1c2Vy");
    }

    @Test
    void doNotKeepTheNodeFromJoiningWithoutALogin() throws IOException {
      worker.denyRegistryLogin();

      assertBoots(worker);

      assertThat(worker.engine.calls).containsExactlyInAnyOrder("pull " + API, JOIN);
      assertThat(problems())
          .containsExactly("it joined, but it got no login to Amazon ECR: AccessDeniedException.");
    }

    @Test
    void doNotKeepTheNodeFromJoiningIfTheyAreUnknown() throws IOException {
      addService("old", Machine.REGISTRY + "/old:1");

      assertBoots(worker);

      assertThat(worker.engine.calls).hasSize(3).contains(PULL_API, JOIN);
      assertThat(problems())
          .singleElement()
          .asString()
          .contains("it could not pull " + Machine.REGISTRY + "/old:1", "manifest unknown", "404");
    }

    @Test
    void arePulledInTheBackgroundIfTheyTakeTooLong() throws Exception {
      CompletableFuture<Boolean> pull = delayApi();
      worker.shortTimeout();

      assertBoots(worker);

      assertThat(worker.engine.calls).containsExactly(JOIN);
      assertPullsApiLater(pull);
    }

    @Test
    void arePulledInTheBackgroundOnceThePendingTasksHaveTheirs() throws Exception {
      addPendingService(URGENT);
      CompletableFuture<Boolean> pull = delayApi();

      assertBoots(worker);

      assertThat(worker.engine.calls).containsExactlyInAnyOrder(PULL_URGENT, JOIN);
      assertThat(problems()).singleElement().asString().contains("could not pull " + URGENT);
      assertPullsApiLater(pull);
    }

    @Test
    void doNotDelayPendingTasksWithAPublicImage() throws Exception {
      addPendingService("haproxy");
      CompletableFuture<Boolean> pull = delayApi();

      assertBoots(worker);

      assertThat(worker.engine.calls).containsExactly(JOIN);
      assertPullsApiLater(pull);
    }

    private CompletableFuture<Boolean> delayApi() {
      return worker.engine.slowPulls.computeIfAbsent(API, _ -> new CompletableFuture<>());
    }

    private void assertPullsApiLater(CompletableFuture<Boolean> pull) throws InterruptedException {
      int calls = worker.engine.calls.size();
      pull.complete(true);
      for (int i = 0;
          i < 20 * Commands.TIMEOUT_SECONDS && worker.engine.calls.size() == calls;
          i++) {
        Thread.sleep(50);
      }
      assertThat(worker.engine.calls).contains(JOIN).endsWith(PULL_API);
    }

    private void addService(String name, String image) {
      ServiceId id = cluster.swarm.createService(name, 0, Map.of(), List.of());
      cluster.swarm.change(id, it -> it.image(image));
    }

    private void addPendingService(String image) {
      ServiceId id =
          cluster.swarm.createService("urgent", 1, Map.of(), List.of("node.role==worker"));
      cluster.swarm.change(id, it -> it.image(image));
      cluster.swarm.tick();
    }

    private List<String> problems() {
      return cluster.journal.decisions(DecisionKind.ENROLL).stream()
          .map(Decision::reason)
          .filter(reason -> reason.startsWith("it joined, but"))
          .toList();
    }
  }

  @Nested
  class DockerInstallation {
    private Machine machine;

    @BeforeEach
    void removeDocker() throws IOException {
      machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
      machine.remove("dockerd");
    }

    @Test
    void usesDnfOnAmazonLinux() throws IOException {
      machine.program("dnf", Machine.call("dnf"));

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly("dnf -q -y install docker", "service docker start");
    }

    @Test
    void isSkippedInAnImageThatContainsDocker() throws IOException {
      machine.program("dnf", Machine.call("dnf") + "mv $APIARIST_ROOT/path/{dnf,dockerd}");
      machine.program("systemctl", Machine.call("systemctl"));
      Path state = Files.createDirectories(machine.root.resolve("var/lib/docker/swarm"));
      Files.writeString(
          machine.root.resolve("build"),
          ScriptFiles.read("packages.sh") + ScriptFiles.read("image.sh"));

      assertThat(machine.run("build").status()).isZero();
      assertThat(state).doesNotExist();
      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "dnf -q -y install docker nftables",
              "systemctl disable --now docker.socket docker.service",
              "service docker start");
    }

    /** Ubuntu's daily updates restart the engine. */
    @ParameterizedTest(name = "installed by the image: {0}")
    @ValueSource(booleans = {true, false})
    void isExcludedFromAutomaticUpdates(boolean byTheImage) throws IOException {
      aptGet("exit 1");
      machine.program("apt-mark", Machine.call("apt-mark"));
      machine.program(
          "dpkg-query",
          "printf '%s\\n' 'installed docker.io' 'not-installed docker-ce' 'installed containerd'");
      if (byTheImage) {
        machine.program("dockerd", "exit 0");
      }

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsSubsequence("apt-mark -qq hold docker.io containerd", "service docker start");
    }

    @Test
    void installsEngineAndClientOnDebian13WithoutStartingServices() throws IOException {
      aptGet("exit 0");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .containsExactly(
              "apt-get -q -y -o DPkg::Lock::Timeout=300 update",
              "apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends install docker.io"
                  + " docker-cli",
              "policy 101",
              "service docker start");
      assertThat(machine.root.resolve("usr/sbin/policy-rc.d")).doesNotExist();
    }

    @Test
    void installsOnePackageOnDebian12AndUbuntu() throws IOException {
      aptGet("exit 1");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .anyMatch(line -> line.endsWith("install docker.io"))
          .noneMatch(line -> line.contains("docker-cli"));
    }

    @ParameterizedTest
    @CsvSource({"28.5, 5:28.5.*", "28.5.2, 5:28.5.2-*"})
    void installsTheConfiguredVersionFromDocker(String version, String wanted) throws IOException {
      cluster.settings("{\"image\": {\"docker\": \"%s\"}}".formatted(version));
      aptGet("exit 1");
      machine.program(
          "curl",
          "case \"$*\" in *docker.com*) echo \"$*\" >\"$5\" ;; *) exec %s \"$@\" ;; esac"
              .formatted(Machine.find("curl")));
      Path sources = Files.createDirectories(machine.root.resolve("etc/apt/sources.list.d"));
      Files.writeString(
          machine.root.resolve("etc/os-release"), "ID=debian\nVERSION_CODENAME=trixie\n");

      assertBoots(machine);

      assertThat(machine.lines("calls.log"))
          .anyMatch(
              line ->
                  line.endsWith(
                      "install docker-ce=%s docker-ce-cli=%s containerd.io"
                          .formatted(wanted, wanted)));
      assertThat(sources.resolve("docker.list"))
          .hasContent(
              "deb [signed-by=/etc/apt/keyrings/docker.asc]"
                  + " https://download.docker.com/linux/debian trixie stable");
      assertThat(machine.file("etc/apt/keyrings/docker.asc"))
          .contains("https://download.docker.com/linux/debian/gpg");
    }

    @Test
    void restoresTheImagesServicePolicyAfterAFailure() throws IOException {
      Path policy = machine.root.resolve("usr/sbin/policy-rc.d");
      Files.writeString(policy, "the image's own");
      machine.program("apt-cache", "exit 1");
      machine.program("apt-get", "case \"$*\" in *install*) exit 100 ;; esac");

      assertThat(machine.boot().status()).isOne();

      assertThat(policy).hasContent("the image's own");
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("failed three times: apt-get");
      assertThat(machine.lines("starts.log")).isEmpty();
    }

    @Test
    void retriesWhenAMirrorIsBusy() throws IOException {
      machine.program(
          "dnf",
          Machine.call("dnf")
              + "[[ -e $APIARIST_ROOT/busy ]] && exit 0\n"
              + "touch=$APIARIST_ROOT/busy; : >\"$touch\"; exit 1");

      assertBoots(machine);

      assertThat(machine.lines("calls.log")).filteredOn(line -> line.startsWith("dnf")).hasSize(2);
    }

    @Test
    void reportsAFailureOnAnUnknownDistribution() throws IOException {
      assertThat(machine.boot().status()).isOne();

      assertThat(cluster.journal.decisions(DecisionKind.ENROLL).getLast().reason())
          .contains("cannot install Docker: the image has neither dnf nor apt-get")
          .contains("the bootstrap failed");
    }

    private void aptGet(String dockerCli) throws IOException {
      machine.program("apt-cache", dockerCli);
      machine.program(
          "apt-get",
          Machine.call("apt-get")
              + "case \"$*\" in *install*) status=0; \"$APIARIST_ROOT/usr/sbin/policy-rc.d\" ||"
              + " status=$?\n"
              + "echo \"policy $status\" >>\"$APIARIST_ROOT/calls.log\" ;; esac");
    }
  }

  private static Commands.Result assertBoots(Machine machine) throws IOException {
    Commands.Result result = machine.boot();
    assertThat(result.status()).as(result.output()).isZero();
    return result;
  }

  private void assertShellcheck(String script) throws IOException {
    Path file = Files.writeString(directory.resolve("script.sh"), script);
    assertThat(Commands.run(directory, "shellcheck", "-S", "style", file.toString()).output())
        .isEmpty();
  }
}
