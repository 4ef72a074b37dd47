package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class HostCheckTest {
  private static final Installation UNUSED = new Installation("test-preflight");

  @Nested
  class WithoutAnEngine {
    @TempDir private Path folder;

    @Test
    void reportsAMissingDockerCommandAndWhereToGetIt() {
      Docker missing = new Docker(folder.resolve("docker").toString());

      assertThat(new HostCheck(missing).check(UNUSED, List.of()))
          .singleElement()
          .satisfies(problem -> assertThat(problem.what()).contains("not installed"))
          .satisfies(problem -> assertThat(problem.remedy()).contains("docs.docker.com"));
    }

    @Test
    void reportsAStoppedEngineWithTheMessageOfDocker() throws IOException {
      Docker down =
          client(folder, "exec docker --host unix://" + folder.resolve("no.sock") + " \"$@\"");

      assertThat(new HostCheck(down).check(UNUSED, List.of()))
          .singleElement()
          .satisfies(problem -> assertThat(problem.what()).contains("No Docker engine answers"))
          .satisfies(problem -> assertThat(problem.what()).contains("no.sock"));
    }

    @Test
    void reportsMissingPermissionAndTheGroupToJoin() throws IOException {
      Docker refusing =
          client(
              folder,
              "echo 'permission denied while trying to connect to the Docker daemon socket' >&2;"
                  + " exit 1");

      assertThat(new HostCheck(refusing).check(UNUSED, List.of()))
          .singleElement()
          .satisfies(problem -> assertThat(problem.remedy()).contains("usermod -aG docker"));
    }
  }

  private static Docker client(Path folder, String script) throws IOException {
    Path client = Files.writeString(folder.resolve("docker"), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(client, PosixFilePermissions.fromString("rwx------"));
    return new Docker(client.toString());
  }

  @Nested
  class WithAnEngine {
    private final Docker docker = new Docker();

    @Test
    void findsNoProblem() {
      assertThat(new HostCheck(docker, 1).check(UNUSED, List.of(EngineFixture.freePort())))
          .isEmpty();
    }

    @Test
    void aContainerReachesTheGateway(@TempDir Path folder) throws IOException {
      // The check also accepts a probe that cannot run, so the client records what curl printed.
      Docker recording = client(folder, "exec docker \"$@\" >\"$0.output\"");
      try (EngineFixture engine = EngineFixture.open()) {
        MachineNetwork network = MachineNetwork.open(docker, engine.installation());

        assertThat(new GatewayCheck(recording).check(network)).isEmpty();
        assertThat(folder.resolve("docker.output")).hasContent("ok");
      }
    }

    @Test
    void theBridgeHasTheNameThatFirewallRulesMatch() throws IOException {
      try (EngineFixture engine = EngineFixture.open()) {
        String gateway = MachineNetwork.open(docker, engine.installation()).gateway();

        assertThat(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(gateway)).getName())
            .startsWith("br-api");
      }
    }

    @Test
    void reportsAPortInUseAndItsProcess() throws IOException {
      try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        int port = taken.getLocalPort();

        assertThat(new HostCheck(docker, 1).check(UNUSED, List.of(port)))
            .singleElement()
            .satisfies(
                problem ->
                    assertThat(problem.what())
                        .contains("Port " + port)
                        .contains("(process " + ProcessHandle.current().pid() + ")"));
      }
    }

    @Test
    void reportsTooLittleDiskSpace() {
      long moreThanAnyDisk = 1L << 60;

      assertThat(new HostCheck(docker, moreThanAnyDisk).check(UNUSED, List.of()))
          .singleElement()
          .satisfies(problem -> assertThat(problem.what()).contains("GiB are needed"));
    }

    @Test
    void reportsTheRemainsOfAnEarlierRunInsteadOfTheirPorts() {
      try (EngineFixture crashed = EngineFixture.open()) {
        MachineNetwork network = MachineNetwork.open(docker, crashed.installation());
        int port = EngineFixture.freePort();
        ImageRegistry.start(docker, network, port);

        assertThat(new HostCheck(docker, 1).check(crashed.installation(), List.of(port)))
            .singleElement()
            .satisfies(
                problem -> assertThat(problem.what()).contains("1 containers and 1 networks"))
            .satisfies(problem -> assertThat(problem.remedy()).isEqualTo("./apiarist down"));
      }
    }
  }
}
