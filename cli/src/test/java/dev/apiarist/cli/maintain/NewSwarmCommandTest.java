package dev.apiarist.cli.maintain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.fake.EnrollTestCluster;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NewSwarmCommandTest {
  private final EnrollTestCluster cluster = new EnrollTestCluster();

  private InstanceId manager;

  @SuppressWarnings("NullAway.Init") // the manager is launched before each test
  NewSwarmCommandTest() {}

  @BeforeEach
  void createCluster() {
    cluster.asg.create("managers", Node.Role.MANAGER, 1, 3, Map.of());
    cluster.asg.create("web", Node.Role.WORKER, 0, 3, Map.of());
    manager = cluster.asg.tick().getFirst();
    cluster.asg.complete(
        cluster.asg.openHook(manager).orElseThrow(), Group.LifecycleHook.Result.CONTINUE);
    cluster.parameters.put(
        "managers", "[{\"instance\":\"" + manager + "\",\"address\":\"10.0.0.1\"}]");
    cluster.firstManager.close("the-old-swarm");
  }

  @Test
  void refusesWhileAManagerExists() {
    cluster.instances.state(manager, "stopped");

    assertThatThrownBy(() -> run("demo"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("may still have the swarm's state: " + manager);
    assertUnchanged();
  }

  @Test
  void changesNothingUntilTheClustersNameIsTyped() {
    cluster.asg.kill(manager);

    assertThatThrownBy(() -> run("yes")).hasMessageContaining("nothing was changed");
    assertThatThrownBy(() -> run("")).hasMessageContaining("nothing was changed");
    assertUnchanged();
  }

  @Test
  void letsTheNextManagerInitialiseANewSwarm() {
    cluster.asg.kill(manager);
    InstanceId launching = cluster.asg.tick().getFirst();
    assertThat(join(launching)).isInstanceOf(EnrollResponse.Wait.class);

    String output = run("demo");

    assertThat(cluster.instances.get(launching).isTerminating()).isTrue();
    assertThat(join(cluster.asg.tick().getFirst()))
        .isInstanceOfSatisfying(
            EnrollResponse.EngineCall.class,
            enter -> assertThat(enter.action()).isEqualTo(EnrollResponse.Action.INIT));
    assertThat(output)
        .contains("services, networks")
        .contains("start-instance-refresh --auto-scaling-group-name apiarist-demo-web")
        .contains("\"ScaleInProtectedInstances\": \"Refresh\"")
        .doesNotContain("apiarist-demo-managers");
  }

  private void assertUnchanged() {
    assertThat(cluster.firstManager.current().orElseThrow().swarmId()).contains("the-old-swarm");
    assertThat(cluster.parameters.get(List.of("managers"))).isNotEmpty();
  }

  private String run(String typed) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    NewSwarmCommand.run(
        "demo",
        new NewSwarmCommand.State(
            new LostManagers(cluster.asg, cluster.instances, cluster.parameters, cluster.leases),
            cluster.firstManager),
        new BufferedReader(new StringReader(typed + "\n")),
        new PrintStream(out, true, StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8);
  }

  private EnrollResponse join(InstanceId instance) {
    return cluster.ask(cluster.instances.get(instance), Node.Role.MANAGER, "join");
  }
}
