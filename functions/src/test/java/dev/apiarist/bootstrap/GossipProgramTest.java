package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code apiarist-gossip} with Docker's client. The fake engine's JSON has another order than
 * Docker's. {@code SwarmRestoreTest} shows the program's effect on real engines.
 */
@Tag("slow")
class GossipProgramTest {
  private static final String PROGRAM = "usr/local/sbin/apiarist-gossip";
  private static final String SETTINGS = "etc/docker/daemon.json";

  /** Takes two looks. 10.0.0.3 has other keys. */
  private static final String LOOKS =
      """
      kill() { echo "$1" >>calls; }
      request_once() { echo "$*" >>calls; }
      curl() {
        case ${!#} in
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
    machine.program("docker", "exec " + Machine.find("docker") + " \"$@\"");
    networks(
        """
        {"Peers":[{"IP":"10.0.0.1","Name":"a"},{"IP":"10.0.0.111"}],"Ingress":true,"Id":"n2"}""");
  }

  private void networks(String second) {
    String first = "{\"Peers\":[{\"IP\":\"10.0.0.11\"}],\"Ingress\":false,\"Id\":\"n1\"}";
    machine.engine.documents.putAll(
        Map.of(
            "/networks", "[" + first + "," + second + "]",
            "/networks/n1", first,
            "/networks/n2", second));
  }

  private static String worker(String state, String address) {
    return node("worker", state, address, "");
  }

  private static String node(String role, String state, String address, String more) {
    return """
        {"Status":{"Addr":"%1$s","Message":"m","State":"%2$s"}%3$s,"ID":"%1$s",\
        "Spec":{"Availability":"active","Role":"%4$s","Labels":{"Role":"manager"}}}"""
        .formatted(address, state, more, role);
  }

  private List<String> calls(String... nodes) throws IOException {
    String settings = machine.file(SETTINGS);
    machine.engine.documents.put("/nodes", "[" + String.join(",", nodes) + "]");
    for (String node : nodes) {
      machine.engine.documents.put("/nodes/" + Json.textAt(Json.parse(node), "", "ID"), node);
    }
    machine.write("test", machine.file(PROGRAM).replace("keep_connected\n", LOOKS));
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
  void callsNobodyWithoutAnIngressNetwork() throws IOException {
    networks("{\"Id\":\"n2\"}");

    assertThat(calls(worker("ready", "10.0.0.2"))).isEmpty();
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
