package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.pass.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The losses from which a cluster recovers without a backup (docs/runbook.md#recover-the-managers).
 */
class ReconcilerRecoveryTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private ServiceId service;

  @BeforeEach
  void startService() {
    cluster.workers(3);
    service = cluster.swarm.createService("shop", 6, Map.of(), List.of("node.role==worker"));
    cluster.swarm.settle();
  }

  @AfterEach
  void isComplete() {
    assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
    assertThat(cluster.swarm.nodes()).hasSize(6).allMatch(Node::isReady);
    assertThat(cluster.asg.view())
        .flatExtracting(Group::members)
        .hasSize(6)
        .allMatch(Group.Member::isInService);
    assertThat(cluster.swarm.serving(service)).isEqualTo(6);
  }

  @ParameterizedTest(name = "whose instances EC2 describes: {0}")
  @ValueSource(booleans = {true, false})
  void ofAZone(boolean described) {
    String zone = members().getFirst().zone();
    if (!described) {
      cluster.instances.disrupt(zone);
    }
    members().stream().filter(member -> member.zone().equals(zone)).forEach(this::lose);

    cluster.run(Duration.ofMinutes(10));
  }

  @Test
  void ofMostManagers() {
    List<Node> lost =
        cluster.swarm.nodes().stream()
            .filter(node -> node.manager().filter(it -> !it.leader()).isPresent())
            .toList();
    members().stream()
        .filter(member -> lost.contains(cluster.node(member.instance())))
        .forEach(this::lose);
    cluster.run(Duration.ofMinutes(10));
    assertThat(cluster.swarm.everJoined()).as("nodes that joined without a quorum").isEqualTo(6);

    // docker swarm init --force-new-cluster
    lost.forEach(node -> cluster.swarm.setRaftMember(node.id(), false));
    cluster.run(Duration.ofMinutes(10));
  }

  @Test
  void ofTheTable() {
    cluster.leases.clear();
    cluster.run(Duration.ofMinutes(10));

    assertThat(cluster.asg.terminations()).isEmpty();
    lose(members().getFirst());
    cluster.run(Duration.ofMinutes(10));
  }

  @Test
  void ofTheFunctionsForAnHour() {
    cluster.controllerIsDown = true;
    cluster.nothingBoots = true;
    lose(members().getFirst());
    lose(members().getLast());
    cluster.run(Duration.ofHours(1));

    cluster.controllerIsDown = false;
    cluster.nothingBoots = false;
    cluster.run(Duration.ofMinutes(10));
  }

  private List<Group.Member> members() {
    return cluster.asg.view().stream().flatMap(group -> group.members().stream()).toList();
  }

  private void lose(Group.Member member) {
    cluster.swarm.kill(cluster.node(member.instance()).id());
    cluster.asg.kill(member.instance());
  }
}
