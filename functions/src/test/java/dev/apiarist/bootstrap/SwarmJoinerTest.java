package dev.apiarist.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.fake.EnrollTestCluster;
import dev.apiarist.fake.InMemoryFirstManagerLease;
import dev.apiarist.json.Json;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.ManagerChange;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.LeaseKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests which instances create or join the swarm, and which must wait. */
class SwarmJoinerTest {
  private final EnrollTestCluster cluster = EnrollTestCluster.withSecrets();

  @Nested
  class TheFirstManager {
    @Test
    void isOneOfThreeThatSendRequestsAtTheSameTime() {
      List<Instance> managers = cluster.launch("managers", Node.Role.MANAGER, 3);

      List<EnrollResponse> answers =
          managers.stream()
              .map(manager -> cluster.ask(manager, Node.Role.MANAGER, "join"))
              .toList();

      assertThat(answers).filteredOn(EnrollTestCluster::createsSwarm).hasSize(1);
      assertThat(answers).filteredOn(EnrollResponse.Wait.class::isInstance).hasSize(2);
      assertThat(cluster.journal.decisions(DecisionKind.ENROLL))
          .filteredOn(it -> it.inputs().containsKey("firstManager"))
          .extracting(Decision::outcome)
          .containsExactly(Decision.Outcome.WAITING);
    }

    @Test
    void receivesTheSameResponseAgain() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      assertThat(EnrollTestCluster.createsSwarm(cluster.ask(manager, Node.Role.MANAGER, "join")))
          .isTrue();
      assertThat(EnrollTestCluster.createsSwarm(cluster.ask(manager, Node.Role.MANAGER, "join")))
          .isTrue();
    }

    @Test
    void isReplacedOnlyAfterItsLeaseHasExpiredAndItsInstanceIsTerminated() {
      List<Instance> managers = cluster.launch("managers", Node.Role.MANAGER, 2);
      cluster.ask(managers.get(0), Node.Role.MANAGER, "join");

      cluster.clock.advance(SwarmJoiner.TERM);
      assertThat(cluster.ask(managers.get(1), Node.Role.MANAGER, "join"))
          .as("lease expired, but instance running")
          .isInstanceOf(EnrollResponse.Wait.class);

      cluster.ask(managers.get(0), Node.Role.MANAGER, "join");
      cluster.instances.terminate(managers.get(0).id());
      assertThat(cluster.ask(managers.get(1), Node.Role.MANAGER, "join"))
          .as("instance terminated, but lease valid")
          .isInstanceOf(EnrollResponse.Wait.class);

      cluster.clock.advance(SwarmJoiner.TERM);
      assertThat(
              EnrollTestCluster.createsSwarm(
                  cluster.ask(managers.get(1), Node.Role.MANAGER, "join")))
          .isTrue();
      assertThat(cluster.firstManager.current().orElseThrow().owner())
          .isEqualTo(managers.get(1).id());
    }

    @Test
    void isConfirmedOnlyByItsOwnApi() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.ask(manager, Node.Role.MANAGER, "join");

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "initialised"))
          .isInstanceOf(EnrollResponse.Unavailable.class);
      assertThat(cluster.firstManager.current().orElseThrow().swarmId()).isEmpty();

      cluster.swarm.init(manager.id(), manager.privateAddress(), Map.of());
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "initialised"))
          .isEqualTo(new EnrollResponse.Accepted());
      assertThat(cluster.firstManager.current().orElseThrow().swarmId())
          .contains(cluster.swarm.swarmId());
    }

    @Test
    void isNotAskedOnceARecoveryHasLeftItOut() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      cluster.ask(manager, Node.Role.MANAGER, "join");
      cluster.swarm.init(manager.id(), manager.privateAddress(), Map.of());
      new LeftOutManagers(cluster.clients().memory()).add(manager.id());

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "joined"))
          .isInstanceOf(EnrollResponse.Wait.class);
      assertThat(ManagerDirectory.lastKnown(cluster.parameters)).isEmpty();
    }

    @Test
    void isNotConfirmedWithoutTheLease() {
      List<Instance> managers = cluster.launch("managers", Node.Role.MANAGER, 2);
      cluster.ask(managers.get(0), Node.Role.MANAGER, "join");
      cluster.swarm.init(managers.get(1).id(), managers.get(1).privateAddress(), Map.of());

      assertThat(cluster.ask(managers.get(1), Node.Role.MANAGER, "initialised"))
          .isInstanceOf(EnrollResponse.Unavailable.class);
      assertThat(cluster.firstManager.current().orElseThrow().swarmId()).isEmpty();
    }

    @Test
    void hasLargeOverlayNetworksOutsideTheVpc() {
      Instance manager = cluster.launch("managers", Node.Role.MANAGER, 1).getFirst();
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "join"))
          .isInstanceOfSatisfying(
              EnrollResponse.EngineCall.class,
              enter ->
                  assertThat(Json.parseObject(enter.body()))
                      .containsEntry("DefaultAddrPool", List.of("100.64.0.0/10"))
                      .containsEntry("SubnetSize", 20));
    }
  }

  @Nested
  class WithASwarm {
    private List<Instance> managers = List.of();

    @BeforeEach
    void createASwarm() {
      managers = cluster.launch("managers", Node.Role.MANAGER, 3);
      for (Instance manager : managers) {
        cluster.join(manager, Node.Role.MANAGER);
      }
    }

    @Test
    void theLeaseIsClosedAndTheManagersAreStored() {
      assertThat(cluster.firstManager.current().orElseThrow().swarmId()).isPresent();
      assertThat(new ManagerDirectory(cluster.clients()).candidates())
          .containsExactlyElementsOf(managers.stream().map(Instance::privateAddress).toList());
      assertThat(cluster.parameters.get(List.of("managers")).getOrDefault("managers", ""))
          .contains(managers.stream().map(manager -> manager.id().value()).toList());
      assertThat(cluster.parameters.writes()).filteredOn("managers"::equals).hasSize(3);
    }

    @Test
    void aWorkerReceivesOnlyTheWorkerToken() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      EnrollResponse response = cluster.ask(worker, Node.Role.WORKER, "join");
      assertThat(((EnrollResponse.EngineCall) response).body())
          .contains(cluster.swarm.joinToken(Node.Role.WORKER))
          .doesNotContain(cluster.swarm.joinToken(Node.Role.MANAGER));
      assertThat(response.toString()).doesNotContain("SWMTKN");
    }

    @Test
    void managersJoinOneAtATime() {
      cluster.asg.setDesiredCapacity(new GroupName("apiarist-demo-managers"), 5);
      List<Instance> more = cluster.asg.tick().stream().map(cluster.instances::get).toList();
      Instance first = more.get(0);
      Instance second = more.get(1);
      assertThat(cluster.ask(first, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
      assertThat(cluster.ask(first, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
      assertMustWaitFor(first, cluster.ask(second, Node.Role.MANAGER, "join"));

      NodeId node =
          cluster.swarm.join(first.id(), first.privateAddress(), Node.Role.MANAGER, Map.of());
      cluster.swarm.setReachable(node, false);
      cluster.clock.advance(Duration.ofSeconds(100));
      assertThat(cluster.ask(first, Node.Role.MANAGER, "joined"))
          .isInstanceOf(EnrollResponse.Wait.class);
      cluster.clock.advance(Duration.ofSeconds(100));
      assertMustWaitFor(first, cluster.ask(second, Node.Role.MANAGER, "join"));

      cluster.swarm.setReachable(node, true);
      assertThat(cluster.ask(first, Node.Role.MANAGER, "joined"))
          .isEqualTo(new EnrollResponse.Accepted());
      assertThat(cluster.ask(second, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
    }

    @Test
    void anInstanceWithAReadyNodeReceivesNoToken() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster.join(worker, Node.Role.WORKER);

      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);
      assertThat(cluster.ask(managers.get(1), Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);
    }

    @Test
    void anInstanceWithAReadyNodeReceivesNoTokenWhenItsEngineLabelHasChanged() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      NodeId node =
          cluster.swarm.join(
              "x", worker.privateAddress(), Node.Role.WORKER, Node.Availability.ACTIVE, Map.of());
      Map<String, String> bound = Map.of(LabelKeys.INSTANCE, worker.id().value());
      cluster.swarm.changeNode(
          node, new NodeChange(Optional.empty(), Optional.empty(), bound, Set.of()));

      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);
    }

    @Test
    void aWorkerThatLostItsStateJoinsAgainWhenItsOldNodeIsDown() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster.join(worker, Node.Role.WORKER);
      NodeId old = cluster.swarm.nodesOf(worker.id()).getFirst().id();
      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);

      cluster.swarm.state(old, Node.State.DOWN);

      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
      assertThat(cluster.swarm.nodesOf(worker.id())).isEmpty();
    }

    @Test
    void aManagerThatLostItsStateIsDemotedBeforeItJoinsAgain() {
      Instance manager = managers.get(1);
      cluster.swarm.kill(cluster.swarm.nodesOf(manager.id()).getFirst().id());
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.Wait.class);
      cluster.swarm.tick();
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(2, 2));

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
    }

    @Test
    void aManagerWaitsUntilAnUnreachableOneIsRemovedToProtectTheQuorum() {
      NodeId dead = cluster.swarm.nodesOf(managers.get(2).id()).getFirst().id();
      cluster.swarm.kill(dead);
      cluster.asg.setDesiredCapacity(new GroupName("apiarist-demo-managers"), 4);
      Instance fourth = cluster.instances.get(cluster.asg.tick().getFirst());

      assertThat(cluster.ask(fourth, Node.Role.MANAGER, "join"))
          .isInstanceOfSatisfying(
              EnrollResponse.Wait.class,
              wait -> assertThat(wait.reason()).startsWith("2 of 3 managers are reachable"));
      assertThat(cluster.clients().managerChange().begin(managers.get(2).id()))
          .as("the removal of the unreachable manager need not wait")
          .isEmpty();
      cluster.clients().managerChange().end(managers.get(2).id());

      cluster.swarm.changeNode(dead, NodeChange.role(Node.Role.WORKER));
      cluster.swarm.tick();
      assertThat(cluster.ask(fourth, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
    }

    @Test
    void aManagerThatNeverJoinsBlocksOthersOnlyForALimitedTime() {
      cluster.asg.setDesiredCapacity(new GroupName("apiarist-demo-managers"), 5);
      List<Instance> more = cluster.asg.tick().stream().map(cluster.instances::get).toList();
      cluster.ask(more.get(0), Node.Role.MANAGER, "join");
      cluster.clock.advance(ManagerChange.TERM);

      assertThat(cluster.ask(more.get(1), Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
      assertMustWaitFor(more.get(1), cluster.ask(more.get(0), Node.Role.MANAGER, "join"));
    }

    @Test
    void onlyManagersWaitWhileAManagerIsDemoted() {
      NodeId leaving = cluster.swarm.nodesOf(managers.get(2).id()).getFirst().id();
      cluster.swarm.changeNode(leaving, NodeChange.role(Node.Role.WORKER));
      cluster.asg.setDesiredCapacity(new GroupName("apiarist-demo-managers"), 4);
      Instance manager = cluster.instances.get(cluster.asg.tick().getFirst());
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();

      assertThat(cluster.ask(manager, Node.Role.MANAGER, "join"))
          .isInstanceOfSatisfying(
              EnrollResponse.Wait.class,
              wait -> assertThat(wait.reason()).contains("node " + leaving.value()));
      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
      cluster.swarm.tick();
      assertThat(cluster.ask(manager, Node.Role.MANAGER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
    }

    private void assertMustWaitFor(Instance first, EnrollResponse response) {
      assertThat(response)
          .isInstanceOfSatisfying(
              EnrollResponse.Wait.class,
              wait ->
                  assertThat(wait.reason())
                      .isEqualTo(
                          "managers change one at a time, and "
                              + first.id()
                              + " is joining or leaving"));
    }

    @Test
    void joinTokensAreNotCached() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster.ask(worker, Node.Role.WORKER, "join");
      cluster.swarm.rotateJoinToken(Node.Role.WORKER);
      assertThat(((EnrollResponse.EngineCall) cluster.ask(worker, Node.Role.WORKER, "join")).body())
          .contains(cluster.swarm.joinToken(Node.Role.WORKER));
    }

    @Test
    void aStoredManagerThatNoLongerExistsIsIgnored() {
      cluster.parameters.put(
          "managers", "[{\"instance\":\"i-00000000000000001\",\"address\":\"10.9.9.9\"}]");
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      assertThat(cluster.ask(worker, Node.Role.WORKER, "join"))
          .isInstanceOf(EnrollResponse.EngineCall.class);
    }

    @Test
    void theLeaseIsClosedByTheNextInstanceIfTheFirstManagerDidNotReport() {
      InMemoryFirstManagerLease open = new InMemoryFirstManagerLease();
      open.acquire(
          managers.get(0).id(), Optional.empty(), cluster.clock.instant(), SwarmJoiner.TERM);
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster
          .enrollHandler(open, EnvironmentMapping.NONE)
          .handle(EnrollTestCluster.arn(worker, Node.Role.WORKER), "{\"phase\":\"join\"}");
      assertThat(open.current().orElseThrow().swarmId()).isPresent();
    }

    @Test
    void noSecondSwarmIsCreatedAndAnAlarmIsRaisedWhenAllManagersAreLost() {
      for (Instance manager : managers) {
        cluster.swarm.nodesOf(manager.id()).forEach(node -> cluster.swarm.kill(node.id()));
        cluster.asg.kill(manager.id());
      }
      cluster.clock.advance(Duration.ofDays(1));
      cluster.asg.tick();
      List<InstanceId> launched = cluster.asg.tick();
      assertThat(launched).isEmpty();
      Instance replacement = replacement();

      for (int i = 0; i < 8; i++) {
        assertThat(cluster.ask(replacement, Node.Role.MANAGER, "join"))
            .isInstanceOf(EnrollResponse.Wait.class);
        cluster.clock.advance(Duration.ofSeconds(15));
      }

      assertThat(cluster.journal.decisions(DecisionKind.ALARM))
          .singleElement()
          .satisfies(
              alarm -> assertThat(alarm.reason()).contains("does not create a second swarm"));
    }

    @Test
    void noSecondSwarmIsCreatedWithoutTheLease() {
      managers.forEach(
          manager ->
              cluster.swarm.nodesOf(manager.id()).forEach(node -> cluster.swarm.kill(node.id())));
      assertThat(
              cluster
                  .enrollHandler(new InMemoryFirstManagerLease(), EnvironmentMapping.NONE)
                  .handle(
                      EnrollTestCluster.arn(managers.get(0), Node.Role.MANAGER),
                      "{\"phase\":\"join\"}"))
          .isInstanceOf(EnrollResponse.Wait.class);
    }

    @Test
    void restartingManagersRaiseNoAlarm() {
      cluster.swarm.setUnresponsive(true);
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      cluster.ask(worker, Node.Role.WORKER, "join");
      cluster.clock.advance(Duration.ofSeconds(15));
      cluster.ask(worker, Node.Role.WORKER, "join");
      cluster.swarm.setUnresponsive(false);
      cluster.ask(worker, Node.Role.WORKER, "join");
      cluster.swarm.setUnresponsive(true);
      cluster.clock.advance(SwarmJoiner.ALARM_AFTER);
      cluster.ask(worker, Node.Role.WORKER, "join");
      assertThat(cluster.journal.decisions(DecisionKind.ALARM)).isEmpty();
    }

    @Test
    void aWorkerIsConfirmedWhenTheManagersListItAsReady() {
      Instance worker = cluster.launch("web", Node.Role.WORKER, 1).getFirst();
      assertThat(cluster.ask(worker, Node.Role.WORKER, "joined"))
          .isInstanceOf(EnrollResponse.Wait.class);
      cluster.swarm.join(worker.id(), worker.privateAddress(), Node.Role.WORKER, Map.of());
      assertThat(cluster.ask(worker, Node.Role.WORKER, "joined"))
          .isEqualTo(new EnrollResponse.Accepted());
    }

    @Test
    void aChangeOfLeaderIsStoredForOtherFunctions() {
      cluster.swarm.changeLeader(cluster.swarm.nodesOf(managers.get(1).id()).getFirst().id());
      cluster.swarm.nodes().forEach(node -> cluster.swarm.state(node.id(), Node.State.READY));

      cluster.ask(managers.get(2), Node.Role.MANAGER, "joined");

      assertThat(cluster.leases.claimedUntil(LeaseKeys.LEADER_CHANGED, cluster.clock.instant()))
          .isPresent();
      assertThat(cluster.parameters.get(List.of("managers")).getOrDefault("managers", ""))
          .startsWith("[{\"instance\":\"" + managers.get(1).id());
    }

    private Instance replacement() {
      return cluster.asg.groups().stream()
          .flatMap(group -> group.members().stream())
          .map(member -> cluster.instances.get(member.instance()))
          .filter(instance -> !instance.isTerminating() && !managers.contains(instance))
          .findFirst()
          .orElseThrow();
    }
  }
}
