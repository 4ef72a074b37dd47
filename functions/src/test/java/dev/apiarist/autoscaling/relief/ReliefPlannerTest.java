package dev.apiarist.autoscaling.relief;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.scheduler.SimulationRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Nodes have 2 CPUs. Tasks that want more than their node has get equal shares of their demand. */
class ReliefPlannerTest {
  private static final long CPUS = 1_000_000_000;

  private final TestCluster cluster = new TestCluster().policy("{\"relieve\": \"on\"}");
  private final Map<ServiceId, Double> demand = new HashMap<>();
  private Duration hotFor = Duration.ofMinutes(5);

  private void run(String name, double cpus, String... nodes) {
    run(name, cpus, it -> it, nodes);
  }

  private void run(String name, double cpus, UnaryOperator<ServiceDraft> how, String... nodes) {
    cluster.service(name, it -> how.apply(it.replicas(nodes.length))).running(name, nodes);
    demand.put(new ServiceId(name), cpus);
  }

  private UnaryOperator<ServiceDraft> moved(int minutesAgo, int count, Optional<Resources> got) {
    Instant at = cluster.clock.instant().minus(Duration.ofMinutes(minutesAgo));
    return it -> {
      Relief.Move move = new Relief.Move(it.service().id(), new NodeId("n1"), 1, got);
      return it.labels(Map.of(Relief.Last.LABEL, new Relief.Last(at, count, move).labelValue()));
    };
  }

  private CapacityPlan plan() {
    Map<NodeId, Usage.NodeUse> nodes = new HashMap<>();
    Map<String, Usage.TaskUse> tasks = new HashMap<>();
    Map<ServiceId, Usage.Peak> peaks = new HashMap<>();
    for (Node node : cluster.swarm.view().nodes()) {
      List<Task> on = cluster.swarm.servingOn(node.id());
      double wanted = on.stream().mapToDouble(it -> demand.getOrDefault(it.service(), 0.0)).sum();
      double size = (double) node.resources().nanoCpus() / CPUS;
      for (Task task : on) {
        Resources use = cpus(demand.getOrDefault(task.service(), 0.0) * Math.min(1, size / wanted));
        tasks.put(task.id(), new Usage.TaskUse(use, 0));
        peaks.put(task.service(), new Usage.Peak(use, true));
      }
      Optional<Instant> since =
          Optional.of(cluster.clock.instant().minus(hotFor)).filter(_ -> wanted > 0.9 * size);
      nodes.put(
          node.id(), new Usage.NodeUse(cpus(Math.min(wanted, size)), since, Optional.empty()));
    }
    Usage usage =
        new Usage(false, nodes, tasks, peaks, Map.of(), Map.of(), Map.of(), Usage.Curves.NONE);
    return CapacityPlanner.plan(cluster.snapshot().with(usage), SimulationRuns.DEFAULT);
  }

  private static Resources cpus(double cpus) {
    return new Resources(Math.round(cpus * CPUS), 1 << 20);
  }

  private List<String> moves() {
    return plan().relief().restarts().stream().map(it -> it.move().service().value()).toList();
  }

  private String cause() {
    ReliefPlan plan = plan().relief();
    assertThat(plan.restarts()).isEmpty();
    return plan.hot().getFirst().cause().orElseThrow() + " -> " + plan.hot().getFirst().action();
  }

  private String purchase() {
    return plan().relief().duePurchase().orElseThrow().what();
  }

  @Test
  void movesNoTaskToANodeThatCannotGiveItItsReservation() {
    cluster.nodes("n1", "n2").group("web", 2, 2, "n1", "n2");
    run("large", 1, it -> it.template(TestCluster.reserving(0, 3.5)), "n1");
    run("small", 0.9, "n1");
    assertThat(moves()).containsExactly("large");

    cluster.swarm.reserveMemory(new NodeId("n2"), 529);

    assertThat(moves()).containsExactly("small");
  }

  @Test
  void waitsForTheEndOfAnUpgrade() {
    cluster.nodes("n1", "n2").group("web", 2, 9, "n1", "n2");
    run("a", 0.95, "n1");
    run("b", 0.95, "n1");
    assertThat(plan().relief().isDue()).isTrue();

    cluster.policy("{\"relieve\": \"on\", \"running\": \"upgrade\"}");

    assertThat(plan().relief().waits()).contains("waits for the end of the upgrade");
  }

  @Nested
  class WithRoomOnAnotherNode {
    WithRoomOnAnotherNode() {
      cluster.nodes("n1", "n2").group("web", 0, 5, "n1", "n2");
      run("small", 0.2, "n1");
      run("medium", 0.7, "n1");
    }

    @Test
    void movesTheServiceThatTakesMostLoadAway() {
      run("large", 1, "n1");

      ReliefPlan plan = plan().relief();

      assertThat(moves()).containsExactly("large");
      assertThat(plan.isDue()).isTrue();
      assertThat(plan.paused()).containsExactly(new NodeId("n1"));
      assertThat(plan.restarts().getFirst().to()).containsExactly(new NodeId("n2"));
      assertThat(plan.hot().getFirst().what()).isEqualTo("it uses 95 % of its CPU");
    }

    @Test
    void ignoresAShortPeak() {
      run("large", 1, "n1");
      hotFor = Duration.ofMinutes(4);

      assertThat(plan().relief()).isEqualTo(ReliefPlan.NONE);
    }

    @Test
    void helpsAFullNodeSoonerUnlessATaskWarmsUp() {
      run("large", 1.2, "n1");
      hotFor = Duration.ofMinutes(2);
      assertThat(plan().relief()).isEqualTo(ReliefPlan.NONE);

      cluster.clock.advance(Duration.ofMinutes(5));
      assertThat(plan().relief().isDue()).isTrue();
    }

    @Test
    void prefersAServiceThatLosesNoReplica() {
      run("large", 0.6, ServiceDraft::startsFirst, "n1");
      run("other", 0.4, "n1");

      assertThat(moves()).containsExactly("large");
    }

    @Test
    void leavesOutAServiceWithData() {
      run("large", 1, ServiceDraft::localVolumes, "n1");

      assertThat(moves()).containsExactly("medium");
    }

    @Test
    void leavesOutAServiceThatIsBeingUpdated() {
      run("large", 1, it -> it.update(Service.UpdateStatus.PAUSED), "n1");

      assertThat(moves()).containsExactly("medium");
    }

    @Test
    void restartsASingleReplicaOnlyOnceAnHour() {
      run("large", 1, moved(59, 1, Optional.empty()), "n1");
      assertThat(moves()).containsExactly("medium");

      cluster.clock.advance(Duration.ofMinutes(1));
      assertThat(moves()).containsExactly("large");
    }

    @Test
    void waitsUntilReportsShowTheLastMove() {
      run("large", 1, moved(1, 1, Optional.empty()), "n1");

      assertThat(plan().relief().waits()).contains("waits for the result of the last moves");
      assertThat(moves()).isEmpty();
    }

    @Test
    void alsoWaitsAfterADeploymentHasRemovedTheLabelOfTheMove() {
      run("large", 1, "n1");
      cluster.policy(
          """
          {"relieve": "on", "relieved": {"large": "at=%s count=1 move=large:n1:1"}}
          """
              .formatted(cluster.clock.instant()));

      assertThat(plan().relief().waits()).contains("waits for the result of the last moves");
    }

    @Test
    void onlyAdvisesByDefault() {
      run("large", 1, "n1");
      cluster.policy("{\"scaleDown\": \"on\"}");

      assertThat(moves()).containsExactly("large");
      assertThat(plan().relief().isDue()).isFalse();
      assertThat(plan().scaleDown()).hasSize(1);
    }

    @Test
    void keepsTheEmptyNodeFromConsolidation() {
      run("large", 1, "n1");

      assertThat(plan().scaleDown()).isEmpty();
      assertThat(plan().rejections())
          .anyMatch(it -> it.why().equals("the relief of a hot node needs it"));
    }

    @Test
    void keepsANewEmptyNodeWhileAnotherHeatsUpButNotForEver() {
      cluster.node("n2", node -> node.joinedAt = cluster.clock.instant());
      run("large", 1, "n1");
      hotFor = Duration.ZERO;

      assertThat(plan().rejections())
          .anyMatch(it -> it.why().equals("the relief of a hot node may need it"));

      cluster.clock.advance(Duration.ofMinutes(30));
      assertThat(plan().scaleDown()).hasSize(1);
    }

    @Test
    void buysANodeRatherThanFillAnotherAboveMaxUse() {
      run("large", 1, "n1");
      run("other", 1.5, "n2");

      assertThat(purchase()).contains("from 2 to 3");
    }

    @Test
    void fillsAnotherNodeAboveMaxUseIfNoneCanBeBought() {
      cluster.policy("{\"relieve\": \"on\", \"scaleUp\": \"off\"}");
      run("large", 1, "n1");
      run("other", 1.5, "n2");

      assertThat(moves()).containsExactly("small");
    }

    @Test
    void keepsBothNodesOfAMoveUntilPeaksShowIt() {
      run("large", 0.1, moved(9, 1, Optional.empty()), "n2");

      assertThat(plan().scaleDown()).isEmpty();
      assertThat(plan().rejections())
          .filteredOn(it -> it.why().equals("large has just been moved off a hot node"))
          .hasSize(2);
    }

    @Test
    void alsoPausesABusyNodeThatSwarmWouldPrefer() {
      run("large", 1, "n1");
      cluster.nodes("n3").group("other", 0, 1, "n3");
      run("busy", 1.5, "n3");
      run("idle", 0.1, "n2", "n2");

      assertThat(plan().relief().paused()).containsExactly(new NodeId("n1"), new NodeId("n3"));
      assertThat(plan().relief().isDue()).isTrue();
    }

    @Test
    void namesTheTaskThatKeepsTheNodeHot() {
      run("db", 30, ServiceDraft::localVolumes, "n1");

      assertThat(cause())
          .isEqualTo(
              "db must stay on host-n1 (db has a local volume on it) -> move the data to a block"
                  + " volume or a network volume. If it is a cache, add the label apiarist.disposable=true");
    }
  }

  @Nested
  class WithoutRoom {
    private void twoServices() {
      run("a", 1, "n1");
      run("b", 0.9, "n1");
    }

    @Test
    void buysANodeFirst() {
      cluster.nodes("n1").group("web", 0, 5, "n1");
      twoServices();

      assertThat(purchase()).isEqualTo("group web from 1 to 2");
      assertThat(plan().relief().isDue()).isFalse();
      assertThat(CapacityPlanJson.write(plan()))
          .contains(
              """
          "relief":{"hot":[{"node":"n1","what":"it uses 95 % of its CPU"}],\
          "restarts":[{"service":"a","from":"n1","count":1,"to":["web+1"]}],\
          "paused":["n1"],"adviceOnly":false,"buy":{"group":"web","from":1,"to":2,\
          "why":"no room for tasks of the hot node host-n1"}}""");
    }

    @Test
    void findsThePurchaseAmongManyBusyNodes() {
      String[] nodes = IntStream.range(0, 400).mapToObj(it -> "n" + it).toArray(String[]::new);
      cluster.nodes(nodes).group("web", 0, 500, nodes);
      for (int node = 0; node < nodes.length; node++) {
        for (int task = 0; task < (node < 100 ? 5 : 1); task++) {
          run("s" + node + "-" + task, node < 100 ? 0.38 : 1.7, nodes[node]);
        }
      }

      // A new node with one task would tie with more busy nodes than can be paused.
      assertThat(purchase()).isEqualTo("group web from 400 to 410");
    }

    @Test
    void buysNoMoreWhileANodeJoins() {
      cluster.nodes("n1").group("web", 0, 5, "n1", "+");
      twoServices();

      assertThat(plan().relief().purchase()).isEmpty();
      assertThat(plan().relief().waits()).contains("waits until new nodes have joined");
    }

    @Test
    void namesTheMaximum() {
      cluster.nodes("n1").group("web", 0, 1, "n1");
      twoServices();

      assertThat(cause())
          .isEqualTo(
              "no other node has room for a; group web: it is at its maximum of 1 -> raise"
                  + " groups.web.max");
    }

    @Test
    void respectsScaleUp() {
      cluster.nodes("n1").group("web", 0, 5, "n1");
      cluster.policy("{\"relieve\": \"on\", \"scaleUp\": \"off\"}");
      twoServices();

      assertThat(cause()).contains("scaleUp is off");
    }

    @Test
    void buysTheCheapestSizeThatHelps() {
      cluster
          .size("web.1x2", 5, "tiny", 0.02)
          .size("web.2x4", 5, "small", 0.04, "n1")
          .size("web.4x8", 5, "medium", 0.08)
          .size("web.8x16", 5, "large", 0.16);
      run("a", 1.9, "n1");

      assertThat(purchase()).isEqualTo("group web: 1 node of 4x8 (medium)");
    }

    @Test
    void doesNotChaseATaskThatFillsAnyNode() {
      cluster.nodes("n1").group("web", 0, 5, "n1");
      run("a", 8, "n1");
      run("b", 0.3, "n1");

      assertThat(cause()).startsWith("a task of a would make a new node");
    }

    @Test
    void spreadsReplicasWithoutAPauseIfTheNodeMustKeepSome() {
      cluster.nodes("n1", "n2").group("web", 0, 2, "n1", "n2");
      run("a", 0.48, "n1", "n1", "n1", "n1");

      assertThat(moves()).containsExactly("a");
      assertThat(plan().relief().paused()).isEmpty();
    }

    @Test
    void doesNotPutAllReplicasOnOneNode() {
      cluster.nodes("n1", "n2").group("web", 0, 5, "n1", "n2");
      run("db", 1.5, ServiceDraft::localVolumes, "n1");
      run("a", 0.4, "n1", "n2");

      assertThat(purchase()).isEqualTo("group web from 2 to 3");
    }
  }

  @Nested
  class DuringAPause {
    DuringAPause() {
      cluster.policy("{\"relieve\": \"on\", \"pause\": {\"by\": \"alice\"}}");
    }

    @Test
    void namesThePauseAlthoughTheLargestServiceMustStay() {
      cluster.nodes("n1").group("web", 0, 5, "n1");
      run("db", 1.2, ServiceDraft::localVolumes, "n1");
      run("a", 0.7, "n1");

      assertThat(cause()).startsWith("the move of a waits while Apiarist is paused by alice");
      assertThat(plan().relief().purchase()).isEmpty();
    }

    @Test
    void doesNotNameThePauseIfNothingCouldMoveWithoutIt() {
      cluster.nodes("n1").group("web", 0, 1, "n1");
      run("a", 1, "n1");
      run("b", 0.9, "n1");

      assertThat(cause()).startsWith("no other node has room for a");
    }

    @Test
    void judgesEachNodeOnItsOwn() {
      cluster.nodes("n1", "n2").group("web", 0, 5, "n1", "n2");
      run("huge", 1.95, "n1");
      run("a", 1, "n2");
      run("b", 0.9, "n2");

      assertThat(plan().relief().hot())
          .extracting(it -> it.cause().orElseThrow().contains("paused"))
          .containsExactly(false, true);
    }
  }

  @Nested
  class OnAFullNode {
    OnAFullNode() {
      cluster.nodes("n1", "n2").group("web", 0, 20, "n1", "n2");
      for (int i = 0; i < 12; i++) {
        run("s" + i, 0.5, "n1");
      }
    }

    @Test
    void movesOneServiceToLearnTheDemand() {
      List<ReliefPlan.Restart> restarts = plan().relief().restarts();

      assertThat(restarts).hasSize(1);
      assertThat(restarts.getFirst().move().throttled()).contains(cpus(2.0 / 12));
    }

    @Test
    void thenBuysForTheWholeDemandAtOnce() {
      run("first", 0.5, moved(3, 1, Optional.of(cpus(2.0 / 13))), "n2");

      assertThat(moves()).hasSize(9);
      assertThat(purchase()).isEqualTo("group web from 2 to 5");
    }
  }
}
