package dev.apiarist.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.Main;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which Docker engine the launcher uses, and when it starts and stops one. */
@Tag("slow")
class LauncherEngineTest extends LauncherCheckout {
  @Test
  void benchAndStatusNeedNoDockerEngine() throws IOException {
    fakeProgram("bin/docker", "echo \"$*\" >>\"$CHECKOUT/docker.log\"");
    Files.writeString(checkout.resolve("benchmarks/target/classpath"), "jmh.jar");

    assertThat(launch("bench", "--runs", "3").output()).contains("ColdStart --runs 3");
    assertThat(launch("bench", "warm").output())
        .contains("/benchmarks/target/classes:jmh.jar dev.apiarist.benchmarks.Warm")
        .doesNotContain("Main");
    assertThat(launch("bench", "plan").output())
        .contains("/benchmarks/target/classes:jmh.jar dev.apiarist.benchmarks.Plans")
        .doesNotContain("Main");
    assertThat(launch("bench", "fleet").output())
        .contains("/benchmarks/target/classes:jmh.jar dev.apiarist.benchmarks.Fleets")
        .doesNotContain("Main");
    assertThat(launch("status").output()).contains("Main status");
    assertThat(checkout.resolve("docker.log")).doesNotExist();
  }

  @Test
  void upNeverUsesTheContextOfAClusterOnAws() throws IOException {
    fakeProgram(
        "bin/docker",
        "[ \"$1\" = context ] && echo ssh://swarm@i-1.apiarist;"
            + " echo \"$1 ${DOCKER_CONTEXT:-}\" >>\"$CHECKOUT/docker.log\"");

    launch(Map.of("DOCKER_CONTEXT", "my-cluster"), "up");

    assertThat(Files.readString(checkout.resolve("docker.log")).lines())
        .contains("version default")
        .doesNotContain("version my-cluster");
  }

  @Test
  void reportsAnUnreachableDockerEngine() throws IOException {
    fakeProgram("bin/docker", "exit 1");
    String missingSocket = "unix://" + checkout.resolve("no.sock");

    assertThat(launch(Map.of("DOCKER_HOST", missingSocket), "up").error())
        .contains("DOCKER_HOST is " + missingSocket);
  }

  @Test
  void downRemovesNothingWhenAnOptionIsUnknown() throws IOException {
    fakeProgram("bin/docker", "[ \"$1\" = context ] || echo \"$*\" >>\"$CHECKOUT/docker.log\"");
    fakeProgram("jdk/bin/java", "exit 2");

    assertThat(launch("down", "--bogus").status()).isEqualTo(2);
    assertThat(checkout.resolve("docker.log")).content().isEqualTo("version\n");
    assertThat(Main.commands().execute("down", "--bogus")).isEqualTo(2);
  }

  @Test
  void downKeepsNodeImagesUnlessTheyArePurged() throws IOException {
    fakeProgram(
        "bin/docker",
        "[ \"$1\" = images ] && echo sha256:1; echo \"$*\" >>\"$CHECKOUT/docker.log\"");
    Path tarball = checkout.resolve("cache/node-trixie-1234.tar");
    Files.createDirectories(tarball.resolveSibling("."));
    Files.writeString(tarball, "");

    assertThat(launch("down").error()).contains("kept").contains("./apiarist down --purge");
    assertThat(tarball).exists();
    Command.Result purge = launch("down", "--purge");

    assertThat(purge.output()).as(purge.error()).endsWith("Main down --purge");
    assertThat(purge.error()).doesNotContain("kept");
    assertThat(tarball.getParent()).doesNotExist();
    assertThat(Files.readString(checkout.resolve("docker.log"))).contains("rmi --force sha256:1");
  }

  @Nested
  class AsRootWithoutARunningEngine {
    private static final String ANSWERS_WHILE_THE_ENGINE_RUNS =
        "[ \"$1\" = ps ] || kill -0 \"$(cat \"$CHECKOUT/state/dockerd.pid\")\" 2>/dev/null";
    private static final List<String> TOOLS =
        List.of(
            "bash",
            "cat",
            "cp",
            "dirname",
            "find",
            "flock",
            "grep",
            "head",
            "mkdir",
            "readlink",
            "rm",
            "sed",
            "seq",
            "setsid",
            "sleep",
            "sort",
            "mv",
            "tail",
            "touch");
    private static final String RUNS_FOR_A_MINUTE =
        "echo $$ >\"$2\"; for i in $(seq 600); do sleep 0.1; done";
    private static final String STARTS_THE_ENGINE =
        """
        setsid dockerd --pidfile "$CHECKOUT/state/dockerd.pid" >/dev/null 2>&1 &
        until [ -s "$CHECKOUT/state/dockerd.pid" ]; do sleep 0.1; done\
        """;

    @BeforeEach
    void installAFakeEngine() throws IOException {
      setUserId(0);
      Files.createDirectories(checkout.resolve("state"));
      fakeProgram("bin/docker", ANSWERS_WHILE_THE_ENGINE_RUNS);
      fakeProgram("bin/dockerd", RUNS_FOR_A_MINUTE);
      fakeProgram("bin/pidof", "cat \"$CHECKOUT/state/dockerd.pid\" 2>/dev/null");
      fakeProgram("bin/systemctl", STARTS_THE_ENGINE);
    }

    @Test
    void upStartsAnEngineAndDownStopsIt() throws IOException {
      Command.Result up = launch("up");
      assertThat(up.output()).as(up.error()).contains("Main up");
      long engine = enginePid();
      assertThat(isRunning(engine)).isTrue();

      Command.Result down = launch("down");

      assertThat(down.output()).as(down.error()).contains("Main down");
      assertThat(isRunning(engine)).isFalse();
    }

    @Test
    void downStopsTheEngineOnlyWhenNoOtherCheckoutUsesIt() throws IOException {
      fakeProgram(
          "bin/mvn",
          "echo 'Apache Maven 3.10.3'; [ \"$4\" != verify ] || \"$CHECKOUT/apiarist\" down --purge"
              + " >\"$CHECKOUT/down.log\" 2>&1");

      Command.Result test = launch("test", "-pl", "e2e");

      assertThat(test.succeeded()).as(test.error()).isTrue();
      assertThat(checkout.resolve("down.log"))
          .content()
          .contains("Main down")
          .contains("another checkout uses this Docker engine: it stays up");
      long engine = enginePid();
      assertThat(isRunning(engine)).isTrue();

      launch("down");

      assertThat(isRunning(engine)).isFalse();
      assertThat(checkout.resolve("state")).doesNotExist();
    }

    @Test
    void downStopsTheEngineAfterAnotherCommandWasKilled() throws IOException {
      fakeProgram(
          "bin/mvn", "echo 'Apache Maven 3.10.3'; [ \"$4\" != verify ] || kill -KILL \"$PPID\"");
      assertThat(launch("test", "-pl", "e2e").succeeded()).isFalse();
      long engine = enginePid();

      launch("down");

      assertThat(isRunning(engine)).isFalse();
    }

    @Test
    void downKeepsAnEngineThatRunsOtherContainers() throws IOException {
      launch("up");
      fakeProgram("bin/docker", "[ \"$1\" != ps ] || echo 0123456789ab");

      Command.Result down = launch("down");

      assertThat(down.error()).contains("other containers run on this Docker engine");
      long engine = enginePid();
      assertThat(isRunning(engine)).isTrue();
      ProcessHandle.of(engine).ifPresent(ProcessHandle::destroy);
    }

    @Test
    void statusStartsNoEngine() throws IOException {
      assertThat(launch("status").output()).endsWith("Main status");
      assertThat(checkout.resolve("state")).isEmptyDirectory();
    }

    private long enginePid() throws IOException {
      return Long.parseLong(Files.readString(checkout.resolve("state/dockerd.pid")).strip());
    }

    private static boolean isRunning(long process) {
      return ProcessHandle.of(process).filter(ProcessHandle::isAlive).isPresent();
    }

    @Test
    void upInstallsTheDockerClientWhereItIsASeparatePackage() throws IOException {
      Map<String, String> environment = withoutDockerClient();
      fakeProgram("bin/dpkg-query", "[ \"$3\" = docker-cli ] || echo installed");
      fakeProgram("bin/apt-cache", "echo Package: docker-cli");
      fakeProgram(
          "bin/apt-get",
          "case \"$*\" in *docker-cli*) cp \"$CHECKOUT/client\" \"$CHECKOUT/bin/docker\";; esac");

      assertThat(launch(environment, "up").output()).contains("Main up");
    }

    @Test
    void upReportsAMissingDockerClient() throws IOException {
      Map<String, String> environment = withoutDockerClient();
      // As for a name that other packages only mention.
      fakeProgram("bin/apt-cache", "exit 0");
      fakeProgram("bin/dpkg-query", "[ \"$3\" = docker-cli ] || echo installed");
      fakeProgram("bin/apt-get", "exit 100");

      assertThat(launch(environment, "up").error())
          .contains("The docker command is not on the PATH.");
    }

    /**
     * Returns an environment whose PATH has the programs that the launcher needs, but no Docker
     * client.
     */
    private Map<String, String> withoutDockerClient() throws IOException {
      Assumptions.assumeTrue(Files.isReadable(Path.of("/etc/debian_version")), "Debian only");
      Files.move(checkout.resolve("bin/docker"), checkout.resolve("client"));
      for (String tool : TOOLS) {
        fakeProgram("tools/" + tool, "exec /usr/bin/" + tool + " \"$@\"");
      }
      return Map.of("PATH", checkout.resolve("bin") + ":" + checkout.resolve("tools"));
    }

    @Test
    void upReportsTheErrorOfAnEngineThatStopsAtOnce() throws IOException {
      fakeProgram("bin/dockerd", "echo 'no space left on device' >&2; exit 1");
      fakeProgram("bin/systemctl", "exit 1");

      Command.Result up = launch("up");

      assertThat(up.succeeded()).isFalse();
      assertThat(up.error()).containsAnyOf("no space left on device", "journalctl -u docker");
    }
  }
}
