package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code apiarist-gossip}. {@code SwarmRestoreTest} shows its effect on real engines. */
@Tag("slow")
class GossipProgramTest {
  private static final String PROGRAM = "usr/local/sbin/apiarist-gossip";
  private static final String SETTINGS = "etc/docker/daemon.json";

  /** Takes two looks. Only 10.0.0.1 is a peer, and 10.0.0.3 has other keys. */
  private static final String ENGINE =
      """
      kill() { echo "$1" >>calls; }
      request_once() { echo "$*" >>calls; }
      curl() {
        case ${!#} in
        */networks) echo '[{"Id":"n1","Ingress":false},{"Id":"n2","Ingress":true},{"Id":"n3"}]' ;;
        */networks/n2) echo '{"Peers":[{"Name":"a","IP":"10.0.0.1"}]}' ;;
        */nodes) echo '[NODES]' ;;
        *=10.0.0.3) echo FAIL ;;
        *) grep -q diagnostic-port etc/docker/daemon.json && echo "${!#}" >>calls && echo OK ;;
        esac
      }
      echo none >run/docker.pid
      reconnect
      reconnect
      """;

  @TempDir Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine machine;

  @BeforeEach
  void boot() throws IOException {
    cluster = new BootTestCluster(directory);
    machine = cluster.launch("managers", Node.Role.MANAGER, 1, Map.of()).getFirst();
    assertThat(machine.boot().status()).isZero();
  }

  private static String worker(String state, String address) {
    return node("worker", state, address, "");
  }

  private static String node(String role, String state, String address, String more) {
    return """
        {"Spec":{"Labels":{"Role":"manager"},"Role":"%s","Availability":"active"},\
        "Status":{"State":"%s","Message":"m","Addr":"%s"}%s}"""
        .formatted(role, state, address, more);
  }

  private List<String> calls(String... nodes) throws IOException {
    String settings = machine.file(SETTINGS);
    String engine = ENGINE.replace("NODES", String.join(",", nodes));
    machine.write("test", machine.file(PROGRAM).replace("keep_connected\n", engine));
    assertThat(machine.run("test").status()).isZero();
    assertThat(machine.file(SETTINGS)).isEqualTo(settings);
    return machine.lines("calls");
  }

  @Test
  void leavesAConnectedEngineAlone() throws IOException {
    assertThat(
            calls(
                worker("ready", "10.0.0.1"),
                worker("down", "10.0.0.2"),
                worker("ready", "0.0.0.0")))
        .isEmpty();
    assertThat(Commands.run(machine.root, "shellcheck", PROGRAM).output()).isEmpty();
  }

  @Test
  void callsAMissingNodeOnce() throws IOException {
    assertThat(calls(worker("ready", "10.0.0.1"), worker("unknown", "10.0.0.11")))
        .containsExactly("-HUP", "http://127.0.0.1:7947/join?members=10.0.0.11", "-HUP");
  }

  @Test
  void doesNotCallAManagerThatARecoveryHasLeftOut() throws IOException {
    String leftOut = node("manager", "unknown", "10.0.0.4", "");
    String member = node("manager", "unknown", "10.0.0.5", ",\"ManagerStatus\":{}");

    assertThat(calls(leftOut, member))
        .containsExactly("-HUP", "http://127.0.0.1:7947/join?members=10.0.0.5", "-HUP");
  }

  @Test
  void keepsReportingANodeThatRefuses() throws IOException {
    assertThat(calls(worker("ready", "10.0.0.2"), worker("ready", "10.0.0.3")))
        .filteredOn(it -> it.startsWith("gossip"))
        .hasSize(2)
        .containsOnly("gossip ,\"unreached\":\"10.0.0.3\"");
  }
}
