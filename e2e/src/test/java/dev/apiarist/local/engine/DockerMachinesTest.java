package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.apiarist.local.ec2.Disks;
import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.program.ProgramException;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DockerMachinesTest {
  private static final String BOOTED = "the user data ended with status 0";
  private static final String START_THE_ENGINE =
      """
      #!/bin/bash
      service docker start
      until docker version >/dev/null 2>&1; do sleep 0.1; done
      """;

  /** Stands for the link-local range: no test sends to that. */
  private static final String LINK_LOCAL = "198.51.100.0/24";

  /** A network namespace on the machine, with an address in that range and one outside of it. */
  private static final String NEIGHBOUR =
      """
      ip netns add neighbour
      ip link add to-neighbour type veth peer name eth0 netns neighbour
      for i in 198.51.100 203.0.113; do
        ip address add $i.1/24 dev to-neighbour
        ip -n neighbour address add $i.2/24 dev eth0
      done
      ip link set to-neighbour up
      ip -n neighbour link set eth0 up
      """;

  private EngineFixture engine;
  private MachineNetwork network;
  private ImageRegistry registry;
  private DockerMachines machines;

  @BeforeAll
  void start() {
    engine = EngineFixture.open();
    NodeImage.BOOKWORM.ensure(engine.docker(), System.out::println);
    network = MachineNetwork.open(engine.docker(), engine.installation());
    registry = ImageRegistry.start(engine.docker(), network, EngineFixture.freePort());
    machines =
        new DockerMachines(
            engine.docker(), network, registry.address(), NameResolution.NONE, LINK_LOCAL);
  }

  @AfterAll
  void stop() {
    engine.close();
  }

  private String boot(String instanceId, String imageId, UserDataServer metadata) {
    return boot(new MachineSpec(instanceId, imageId, metadata.uri()));
  }

  private String boot(MachineSpec spec) {
    String instanceId = spec.instanceId();
    String address = machines.start(spec);
    Wait.ENGINES
        .explainedBy(() -> machines.console(instanceId))
        .until(() -> machines.console(instanceId).contains(BOOTED));
    return address;
  }

  private String on(String instanceId, String script) {
    return engine
        .docker()
        .run("exec", engine.installation().nameOf(instanceId), "bash", "-c", script);
  }

  @Nested
  class ThreeMachinesOfTwoEngineVersions {

    @Test
    void formOneSwarmThatRunsAServiceOnEachAndResolvesItsName() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
        String first = boot("i-0000000a", "ami-trixie", metadata);
        String second = boot("i-0000000b", "ami-trixie", metadata);
        String third = boot("i-0000000c", "ami-bookworm", metadata);
        on("i-0000000a", "docker swarm init --advertise-addr " + first);
        String token = on("i-0000000a", "docker swarm join-token -q worker");
        on("i-0000000b", "docker swarm join --token " + token + " " + first);
        on("i-0000000c", "docker swarm join --token " + token + " " + first);

        String image = new DemoImages(engine.docker(), registry.address()).publishWhoami("1");
        on("i-0000000a", "docker network create --driver overlay back");
        on(
            "i-0000000a",
            "docker service create --quiet --name web --mode global --network back"
                + " --endpoint-mode dnsrr --publish mode=host,published=80,target=8080 "
                + image);

        for (String address : new String[] {first, second, third}) {
          URI service = URI.create("http://" + address + "/");
          Wait.ENGINES.until(address, () -> Http.answers(service));
        }
        Wait.ENGINES.until(
            () -> lookup("tasks.web").lines().filter(line -> line.contains("10.0.")).count() == 3);
        assertThat(on("i-0000000a", "docker node ls --format '{{.Hostname}} {{.EngineVersion}}'"))
            .contains(DockerMachines.hostname(first) + " 26.1.")
            .contains(DockerMachines.hostname(third) + " 20.10.");
      }
    }

    private String lookup(String name) {
      return on(
          "i-0000000c",
          "docker exec $(docker ps --quiet | head -n 1) nslookup " + name + " | grep ^Address");
    }
  }

  @Nested
  class WhileAMachineRuns {

    @Test
    void itSharesAFolderWithOtherMachines() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), "#!/bin/sh\n")) {
        boot("i-000000f1", "ami-trixie", metadata);
        on("i-000000f1", "echo honey >" + SharedFolder.PATH + "/note");
        machines.stop("i-000000f1");
        boot("i-000000f2", "ami-trixie", metadata);

        assertThat(on("i-000000f2", "cat " + SharedFolder.PATH + "/note")).isEqualTo("honey");
      }
    }

    @Test
    void itsUserDataRunsOnlyOnceAndItsOutputIsKept() throws IOException {
      String userData = START_THE_ENGINE + "echo \"hello from $(hostname)\"\n";
      try (UserDataServer metadata = new UserDataServer(network.gateway(), userData)) {
        String address = boot("i-000000a1", "ami-trixie", metadata);
        String hello = "hello from " + DockerMachines.hostname(address);
        assertThat(machines.console("i-000000a1")).contains(hello);
        assertThat(on("i-000000a1", "cat /var/log/cloud-init-output.log")).contains(hello);

        engine.docker().run("restart", engine.installation().nameOf("i-000000a1"));
        on("i-000000a1", "for i in {1..600}; do docker version && exit; sleep 0.1; done; exit 1");

        assertThat(metadata.readCount()).isEqualTo(1);
      }
    }

    @Test
    void neitherItsContainersNorItselfReachALinkLocalAddress() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
        boot("i-000000a2", "ami-trixie", metadata);
        String image = new DemoImages(engine.docker(), registry.address()).publishWhoami("1");
        on("i-000000a2", NEIGHBOUR);
        String inContainer = "docker run --rm --entrypoint busybox " + image + " ";

        for (String start : new String[] {"busybox ", inContainer}) {
          assertThat(engine.tryExec("i-000000a2", start + "ping -c 1 -W 2 203.0.113.2"))
              .contains(" 0% packet loss");
          assertThat(engine.tryExec("i-000000a2", start + "ping -c 1 -W 2 198.51.100.2"))
              .doesNotContain(" 0% packet loss");
        }
      }
    }

    @Test
    void itsEngineFailsAtOnceWithoutANameServer() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
        boot("i-000000a4", "ami-trixie", metadata);

        assertThat(engine.tryExec("i-000000a4", "docker pull registry.example/a:1"))
            .contains("lookup registry.example")
            .doesNotContain("i/o timeout");
      }
    }

    @Test
    void aSecondMachineWithTheSameIdIsRefused() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
        boot("i-000000a3", "ami-trixie", metadata);
        MachineSpec again = new MachineSpec("i-000000a3", "ami-trixie", metadata.uri());

        assertThatExceptionOfType(ProgramException.class)
            .isThrownBy(() -> machines.start(again))
            .withMessageContaining("already in use");
        assertThat(machines.isRunning("i-000000a3")).isTrue();
      }
    }
  }

  /** Needs loop devices, which some container hosts lack. */
  @Test
  void aDiskMovesWithWhatIsOnItAndItsOldMachineGetsErrors() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
    String mount =
        "disk=$(echo /dev/disk/by-id/*_vol0a); mkdir -p /data; %s; mount -t ext4 $disk /data";
    try (UserDataServer metadata = new UserDataServer(network.gateway(), "#!/bin/bash\n");
        Disks disks = machines.disks()) {
      boot("i-000000d1", "ami-trixie", metadata);
      boot("i-000000d2", "ami-trixie", metadata);
      disks.create("vol-0a", 1);
      disks.attach("vol-0a", "i-000000d1");
      on("i-000000d1", mount.formatted("mkfs.ext4 -q $disk") + "; echo old >/data/file; sync");

      assertThat(disks.detach("vol-0a", "i-000000d1", false)).isFalse();
      assertThat(disks.detach("vol-0a", "i-000000d1", true)).isTrue();
      disks.attach("vol-0a", "i-000000d2");

      assertThat(engine.tryExec("i-000000d1", "echo new >/data/file"))
          .contains("Input/output error");
      assertThat(on("i-000000d2", mount.formatted("e2fsck -p $disk >&2") + "; cat /data/file"))
          .isEqualTo("old");
      on("i-000000d2", "umount /data");
      assertThat(disks.detach("vol-0a", "i-000000d2", false)).isTrue();
    }
  }

  @Nested
  class StoppingAMachine {

    @Test
    void removesItsContainerAndDisksAndCanBeRepeated() throws IOException {
      try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
        boot("i-000000b1", "ami-trixie", metadata);
        String container = engine.installation().nameOf("i-000000b1");
        String disk =
            engine
                .docker()
                .inspect("container", container, "{{range .Mounts}}{{.Name}}{{end}}")
                .orElseThrow();

        machines.stop("i-000000b1");
        machines.stop("i-000000b1");

        assertThat(machines.isRunning("i-000000b1")).isFalse();
        assertThat(engine.docker().inspect("volume", disk, "{{.Name}}")).isEmpty();
      }
    }

    @Test
    void changesNothingForAnUnknownMachine() {
      assertThat(machines.isRunning("i-0000dead")).isFalse();
    }
  }

  @Test
  void letsAnEngineReportTheSizeOfItsMachineAndLimitsItsContainers() throws IOException {
    try (UserDataServer metadata = new UserDataServer(network.gateway(), START_THE_ENGINE)) {
      Optional<Machines.Size> size = Optional.of(new Machines.Size(1, 1000L << 30, ""));
      boot(
          new MachineSpec(
              "i-000000e1",
              "",
              "ami-trixie",
              Map.of(DockerMachines.CPU_SHARE_TAG, "5%"),
              metadata.uri(),
              metadata.uri(),
              size));

      assertThat(on("i-000000e1", "docker info --format '{{.NCPU}} {{.MemTotal}}'"))
          .isEqualTo("1 " + (950L << 30));
      assertThat(
              on(
                  "i-000000e1",
                  "cd /sys/fs/cgroup; cat docker/cpu.max || cat cpu/docker/cpu.cfs_quota_us"))
          .matches("5000( 100000)?");
    }
  }

  @Test
  void knowsTheSizeOfTheHost() {
    Machines.Size size = machines.size();

    assertThat(size.cpus()).isPositive();
    assertThat(size.memoryBytes()).isGreaterThan(1L << 29);
    assertThat(size.architecture()).isIn("x86_64", "aarch64");
  }

  @Test
  void refusesAMetadataServiceOnTheLoopbackAddress() {
    URI loopback = URI.create("http://127.0.0.1:4566");
    MachineSpec spec = new MachineSpec("i-000000c1", "ami-trixie", loopback);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> machines.start(spec))
        .withMessageContaining("gateway");
    assertThat(machines.isRunning("i-000000c1")).isFalse();
  }
}
