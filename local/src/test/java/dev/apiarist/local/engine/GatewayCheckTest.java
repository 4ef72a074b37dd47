package dev.apiarist.local.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.apiarist.local.aws.HttpEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script answers in place of Docker, so no packet is sent. */
class GatewayCheckTest {
  private static final Installation INSTALLATION = new Installation("test");
  private static final String OWN_ADDRESS = "127.0.0.1";
  private static final String ORDINARY = "Ubuntu [name=seccomp]";
  private static final String ROOTLESS = "Ubuntu [name=seccomp name=rootless]";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({ROOTLESS + ", rootless Docker", "Docker Desktop [], Docker Desktop"})
  void namesAnIsolatedEngineWithoutAnImage(String info, String cause) throws IOException {
    HostCheck host = new HostCheck(docker(info, missingAddress(), 0), 0);

    assertThat(host.check(INSTALLATION, List.of()))
        .singleElement()
        .asString()
        .contains(cause, "DOCKER_CONTEXT=default");
    assertThat(calls()).contains("network rm").doesNotContain("run ");
  }

  @Test
  void acceptsAnyEngineThatWorks() throws IOException {
    Docker docker = docker(ROOTLESS, OWN_ADDRESS, 0);

    assertThat(new HostCheck(docker, 0).check(INSTALLATION, List.of())).isEmpty();
    assertThat(check(docker)).isEmpty();
  }

  @Test
  void namesRootlessDockerIfAnotherEngineHasTheSameGateway() throws IOException {
    assertThat(check(docker(ROOTLESS, OWN_ADDRESS, 7))).get().asString().contains("rootless");
  }

  @Test
  void namesARemoteEngineWithoutConnecting() throws IOException {
    assertThat(check(docker(ORDINARY, missingAddress(), 0)))
        .get()
        .asString()
        .contains("another machine");
    assertThat(calls()).doesNotContain("run ");
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 28})
  void namesAFirewallAndRemovesTheNetwork(int status) throws IOException {
    assertThat(check(docker(ORDINARY, OWN_ADDRESS, status)))
        .get()
        .asString()
        .contains("firewall", "sudo ufw allow in on br-api+");
    assertThat(calls()).contains("network rm");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 125, 127, 137})
  void aProbeThatCannotRunIsNoProblem(int status) throws IOException {
    assertThat(check(docker(ORDINARY, OWN_ADDRESS, status))).isEmpty();
    assertThat(calls()).doesNotContain("network rm");
  }

  private static String missingAddress() {
    String address = "203.0.113.77";
    assumeFalse(HttpEndpoint.canListenOn(address), "net.ipv4.ip_nonlocal_bind is set");
    return address;
  }

  private static Optional<Problem> check(Docker docker) {
    return new GatewayCheck(docker).check(MachineNetwork.open(docker, INSTALLATION));
  }

  private String calls() throws IOException {
    return Files.readString(folder.resolve("docker.calls"));
  }

  private Docker docker(String info, String gateway, int probeStatus) throws IOException {
    String script =
        """
        #!/bin/sh
        echo "$*" >>"$0.calls"
        case "$*" in
          *.OperatingSystem*) echo '%s' ;;
          *.Gateway*) echo %s ;;
          run*) exit %s ;;
        esac
        """
            .formatted(info, gateway, probeStatus);
    Path client = Files.writeString(folder.resolve("docker"), script);
    Files.setPosixFilePermissions(client, PosixFilePermissions.fromString("rwx------"));
    return new Docker(client.toString());
  }
}
