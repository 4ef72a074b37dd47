package dev.apiarist.docker;

import static dev.apiarist.cluster.Failures.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ManagerPoolTest {
  private final FakeSwarmApi swarm = new FakeSwarmApi();
  private final FakeEngineApi first = swarm.engine("10.0.0.1");
  private final FakeEngineApi leader = swarm.engine("10.0.0.2");
  private final FakeEngineApi third = swarm.engine("10.0.0.3");

  @Nested
  class WhenAllAnswer {
    @Test
    void findsTheLeaderOnce() {
      DockerSwarmClient manager = swarm.manager();

      manager.services();
      manager.history();

      assertThat(first.calls()).containsExactly("GET /v1.44/nodes");
      assertThat(leader.calls())
          .containsExactly(
              "GET /v1.44/services", "GET /v1.44/nodes", "GET /v1.44/services", "GET /v1.44/tasks");
      assertThat(third.requests).isEmpty();
    }

    @Test
    void readsNodesWithOneRequest() {
      swarm.manager().nodes();

      assertThat(first.calls()).containsExactly("GET /v1.44/nodes");
    }

    @Test
    void connectsOnlyWhenNeeded() {
      swarm.manager();

      assertThat(swarm.engines.values())
          .allSatisfy(engine -> assertThat(engine.requests).isEmpty());
    }

    @Test
    void doesNotContactALeaderAtAnUnknownAddress() {
      DockerSwarmClient manager = swarm.manager(List.of("10.0.0.3"));

      manager.services();

      assertThat(third.calls()).containsExactly("GET /v1.44/nodes", "GET /v1.44/services");
    }
  }

  @Nested
  class WhenSomeManagersFail {
    @Test
    void triesADeadManagerOnlyOnce() {
      first.hangs = true;
      DockerSwarmClient manager = swarm.manager();

      manager.services();
      manager.services();

      assertThat(first.requests).hasSize(1);
      assertThat(leader.calls()).hasSize(3);
    }

    @Test
    void skipsAWorker() {
      first.refusal =
          Optional.of(new FakeEngineApi.Refusal(503, "This node is not a swarm manager."));

      assertThat(swarm.manager().services()).hasSize(1);
      assertThat(leader.calls()).contains("GET /v1.44/services");
    }

    @Test
    void passesOnNoAdviceToCreateASwarm() {
      String refusal =
          "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\".";

      assertThat(EngineErrors.of(503, refusal, "GET /nodes"))
          .hasMessageEndingWith("not a swarm manager.");
    }

    @Test
    void doesNotCallADeadLeaderAgain() {
      DockerSwarmClient manager = swarm.manager();
      manager.services();
      leader.hangs = true;
      int before = leader.requests.size();

      manager.services();
      manager.nodes();
      manager.services();

      assertThat(leader.requests).hasSize(before + 1);
    }

    @Test
    void completesAChangeWhenTheLeaderDies() {
      DockerSwarmClient manager = swarm.manager();
      manager.services();
      leader.answersToLose = 1;

      manager.changeNode(
          new NodeId(FakeSwarmApi.WORKER), NodeChange.availability(Node.Availability.DRAIN));

      assertThat(leader.requests).filteredOn(call -> call.startsWith("POST")).hasSize(1);
      assertThat(first.requests).noneMatch(call -> call.startsWith("POST"));
      assertThat(manager.nodes())
          .anyMatch(node -> node.availability() == Node.Availability.DRAIN && node.version() == 8);
    }

    @Test
    void skipsAnUnsupportedEngineVersion() {
      first.apiVersion = Optional.of("1.39");
      leader.apiVersion = Optional.of("1.41");

      assertThat(swarm.manager().services()).hasSize(1);
      assertThat(leader.calls()).contains("GET /v1.41/services");
    }

    @Test
    void skipsAServerThatIsNoDockerEngine() {
      first.apiVersion = Optional.empty();

      assertThat(swarm.manager().services()).hasSize(1);
    }
  }

  @Nested
  class WhenNoManagerSucceeds {
    @Test
    void reportsThatTheSwarmIsUnreachable() {
      swarm.engines.values().forEach(engine -> engine.hangs = true);

      assertThat(codeOf(() -> swarm.manager().nodes())).isEqualTo(ErrorCode.SWARM_UNREACHABLE);
    }

    @Test
    void reportsThatTheSwarmIsUnreachableWithoutAddresses() {
      assertThat(codeOf(() -> swarm.manager(List.of()).services()))
          .isEqualTo(ErrorCode.SWARM_UNREACHABLE);
    }

    @Test
    void prefersTheErrorOfAManagerWithoutALeader() {
      first.refusal =
          Optional.of(new FakeEngineApi.Refusal(500, "The swarm does not have a leader"));
      leader.hangs = true;
      third.hangs = true;

      assertThat(codeOf(() -> swarm.manager().services())).isEqualTo(ErrorCode.SWARM_UNAVAILABLE);
    }

    @Test
    void stopsAfterTheTotalTimeout() {
      swarm.engines.values().forEach(engine -> engine.hangs = true);
      AtomicLong clock = new AtomicLong();
      List<EngineClient> engines =
          FakeSwarmApi.ADDRESSES.stream()
              .map(address -> new EngineClient(address, _ -> swarm.engine(address)))
              .toList();
      ManagerPool pool =
          new ManagerPool(
              engines,
              Duration.ofSeconds(8),
              () -> clock.getAndAdd(Duration.ofSeconds(5).toNanos()));

      assertThat(codeOf(pool::nodes)).isEqualTo(ErrorCode.SWARM_UNREACHABLE);

      assertThat(leader.requests).hasSize(1);
      assertThat(third.requests).isEmpty();
    }

    @Test
    void doesNotRepeatARefusedRequest() {
      leader.refusal = Optional.of(new FakeEngineApi.Refusal(400, "no such thing"));
      DockerSwarmClient manager = swarm.manager();

      assertThat(codeOf(manager::services)).isEqualTo(ErrorCode.REFUSED);

      assertThat(third.requests).isEmpty();
    }
  }
}
