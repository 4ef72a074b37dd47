package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.exec.Laptop;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./apiarist exec} reaches a task on a worker. */
abstract class ExecTest {
  private static final String PIPE =
      """
      head -c 5000000 /dev/urandom >in
      apiarist exec entered.2 -- sh -c 'cat; echo "slot $SLOT: $0" >&2; exit 3' '@in "a  b" $c' <in >out
      """;

  /** The input stays open, or {@code script} would type Ctrl-D. */
  private static final String TERMINAL =
      """
      mkfifo keys
      script -qec "apiarist exec entered -- sh -c '[ -t 0 ] && [ -t 1 ] && exit 4'" /dev/null <>keys
      """;

  /** The command fills every buffer, notes how many blocks it has written, and ends. */
  private static final String SLOW_READER =
      """
      apiarist exec entered -- sh -c 'while printf %4096s ""; do echo >&3; done 3>/dev/shm/blocks & \
      sleep 2; until [ $(wc -l </dev/shm/blocks) -gt 250 ]; do sleep 1; done; sleep 1; kill $!' |
        { dd bs=1 count=1; sleep 7; cat; } >out
      apiarist exec entered -- sh -c 'wc -l </dev/shm/blocks'
      """;

  private static SmallCloud cloud;

  @TempDir private Path home;

  @BeforeAll
  static void start() {
    cloud = SharedCloudTest.withoutServices();
    cloud.deploy("entered", 2, "--constraint node.role==worker --env 'SLOT={{.Task.Slot}}'");
    cloud.awaitReplicas("entered", 2);
  }

  @Test
  void inTheLocalCloud() throws IOException {
    Files.writeString(home.resolve("ca.pem"), cloud.parameter("ca-certificate"));
    Files.writeString(home.resolve("cert.pem"), cloud.parameter("client-certificate"));
    Files.writeString(home.resolve("key.pem"), cloud.parameter("client-key"));
    try (Laptop laptop = new Laptop(home)) {
      assertRunsCommands(
          laptop,
          "export DOCKER_HOST=tcp://%s:2376 DOCKER_TLS_VERIFY=1 DOCKER_CERT_PATH=\"$HOME\"\n"
              .formatted(cloud.address(cloud.manager())));
    }
  }

  @Test
  void throughSshAsOnAws() throws IOException {
    try (Laptop laptop = new Laptop(home)) {
      for (String instance : List.of(cloud.manager(), cloud.workers().getFirst())) {
        String machine = cloud.engine().installation().nameOf(instance);
        laptop.addInstance(instance, "docker exec -i " + machine + " docker");
      }
      laptop.connect(cloud.manager());

      assertRunsCommands(laptop, "");
      long blocks = Long.parseLong(laptop.output(SLOW_READER));
      assertThat(Files.size(home.resolve("out")) / 4096)
          .isGreaterThan(250)
          .isBetween(blocks, blocks + 1);
    }
  }

  private void assertRunsCommands(Laptop laptop, String variables) {
    Command.Result piped = laptop.run(variables + PIPE);
    assertThat(piped.error()).contains("slot 2: @in \"a  b\" $c");
    assertThat(piped.status()).isEqualTo(3);
    assertThat(home.resolve("out")).hasSameBinaryContentAs(home.resolve("in"));

    Command.Result typed = laptop.run(variables + TERMINAL);
    assertThat(typed.status()).as(typed.toString()).isEqualTo(4);

    assertThat(laptop.run(variables + "apiarist exec entered -- missing").status()).isIn(126, 127);
  }
}
