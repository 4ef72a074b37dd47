package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the node script prepares for {@code ./apiarist connect} and {@code exec}. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class DockerAccessTest {
  private static final String ADD_USER = "useradd --create-home --groups docker swarm";

  @TempDir private Path directory;
  @AutoClose private BootTestCluster cluster;
  private Machine manager;

  @BeforeEach
  void launchAManager() throws IOException {
    cluster = new BootTestCluster(directory);
    manager = launch("managers", Node.Role.MANAGER);
    manager.program("amazon-ssm-agent", "exit 0");
  }

  /** A machine on which the user of EC2 Instance Connect exists, as its package makes it. */
  private Machine launch(String group, Node.Role role) throws IOException {
    Machine machine = cluster.launch(group, role, 1, Map.of()).getFirst();
    machine.program("id", "[[ $1 == ec2-instance-connect || -e $APIARIST_ROOT/user-$1 ]]");
    machine.program("useradd", Machine.call("useradd") + ": >\"$APIARIST_ROOT/user-${*: -1}\"");
    return machine;
  }

  @Test
  void addsAUserWithAccessToDockerOnce() throws IOException {
    boot(manager);
    boot(manager);

    assertThat(manager.lines("calls.log")).containsOnlyOnce(ADD_USER);
  }

  @Test
  void findsTheAgentThatUbuntuInstallsAsASnap() throws IOException {
    manager.remove("amazon-ssm-agent");
    Files.createDirectories(manager.root.resolve("snap/amazon-ssm-agent"));

    boot(manager);

    assertThat(manager.lines("calls.log")).contains(ADD_USER);
  }

  @Test
  void installsInstanceConnectWhereItIsMissing() throws IOException {
    manager.program("id", "exit 1");
    manager.program("dnf", Machine.call("dnf"));

    boot(manager);

    assertThat(manager.lines("calls.log"))
        .endsWith(ADD_USER, "dnf -q -y install ec2-instance-connect");
  }

  @Test
  void triesAgainWhenThePackageManagerIsLocked() throws IOException {
    manager.program("id", "exit 1");
    manager.program(
        "dnf", Machine.call("dnf") + "(($(grep -c ^dnf $APIARIST_ROOT/calls.log) > 1))");

    assertThat(boot(manager).output()).doesNotContain("cannot reach this manager");
  }

  @Test
  void joinsEvenIfInstanceConnectCannotBeInstalled() throws IOException {
    manager.program("id", "exit 1");
    manager.program("apt-get", "exit 100");

    assertThat(boot(manager).output())
        .contains(
            "./apiarist connect and exec cannot reach this manager", "has joined as a manager");
  }

  @Test
  void skipsMachinesWithoutASessionManagerAgent() throws IOException {
    manager.remove("amazon-ssm-agent");

    boot(manager);

    assertThat(manager.lines("calls.log")).doesNotContain(ADD_USER);
  }

  @Test
  void addsTheUserButNoPackageOnWorkers() throws IOException {
    boot(manager);
    Machine worker = launch("web", Node.Role.WORKER);
    worker.program("amazon-ssm-agent", "exit 0");
    worker.program("id", "exit 1");
    worker.program("dnf", Machine.call("dnf"));

    boot(worker);

    assertThat(worker.lines("calls.log"))
        .contains(ADD_USER)
        .noneMatch(it -> it.contains("ec2-instance-connect"));
  }

  private static Commands.Result boot(Machine machine) throws IOException {
    Commands.Result result = machine.boot();
    assertThat(result.status()).as(result.output()).isZero();
    return result;
  }
}
