package dev.apiarist.autoscaling.grow;

import static dev.apiarist.fake.TaskTemplates.withDrivers;
import static dev.apiarist.fake.TaskTemplates.withMounts;
import static dev.apiarist.fake.TaskTemplates.withPlatforms;
import static dev.apiarist.fake.TaskTemplates.withResource;
import static dev.apiarist.fake.TestCluster.machine;
import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.Schedulability;
import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.fake.FakeNode;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleUpTest {
  private final TestCluster cluster = new TestCluster();

  private static List<String> growth(CapacityPlan plan) {
    return plan.scaleUp().stream()
        .map(it -> it.group().shortName() + " " + it.from() + " " + it.to())
        .toList();
  }

  private static List<String> refused(CapacityPlan plan) {
    return plan.rejections().stream().map(it -> it.what() + ": " + it.why()).toList();
  }

  private static List<Schedulability> helps(CapacityPlan plan) {
    return plan.pending().stream()
        .map(CapacityPlan.PendingTask::schedulability)
        .distinct()
        .toList();
  }

  @Nested
  class NumberOfNodes {
    @Test
    void addsOneNodeForOneTaskToAnEmptyGroup() {
      CapacityPlan plan = cluster.service("web", 1, 1).pending("web", 1).group("w", 0, 10).plan();

      assertThat(growth(plan)).containsExactly("w 0 1");
      assertThat(helps(plan)).containsExactly(Schedulability.NEEDS_CAPACITY);
      assertThat(plan.pending().getFirst().reasons())
          .containsExactly("no suitable node", "group w grows from 0 to 1");
    }

    @ParameterizedTest(name = "{0} tasks of {1} CPUs on a full node: {2} nodes")
    @CsvSource({"1, 1, 1", "2, 1, 1", "3, 1, 2", "9, 1, 5", "100, 1, 50", "3, 0.5, 1", "3, 2, 3"})
    void addsExactlyTheNodesThatTheTasksNeed(int tasks, double cpus, int nodes) {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("full", 2, 1)
              .running("full", "n1")
              .service("web", cpus, 0)
              .pending("web", tasks)
              .group("w", 0, 100, "n1")
              .plan();

      assertThat(growth(plan)).containsExactly("w 1 " + (1 + nodes));
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void growsToTheMaximumWhenServicesCompeteForTooFewNodes(int max) {
      cluster.service("a", 1.5, 0).pending("a", 4).service("b", 1.5, 0).pending("b", 4);

      CapacityPlan plan = cluster.group("w", 0, max).plan();

      assertThat(growth(plan)).containsExactly("w 0 " + max);
      assertThat(plan.scaleUp().getFirst().why()).contains("4 tasks of a", "4 tasks of b");
      assertThat(refused(plan)).contains("4 tasks of a: group w: it is at its maximum of " + max);
    }

    @Test
    void countsCapacityThatSmallTasksFragment() {
      CapacityPlan plan =
          cluster
              .nodes("n1", "n2")
              .service("small", 0.5, 0)
              .service("large", 2, 0)
              .pending("small", 2)
              .pending("large", 2)
              .group("w", 0, 9, "n1", "n2")
              .plan();

      assertThat(growth(plan))
          .as("Swarm may place one small task on each node before the large ones")
          .containsExactly("w 2 4");
    }

    @Test
    void reservesRoomForGlobalServicesOnNewNodes() {
      CapacityPlan plan =
          cluster
              .global("agent", reserving(1, 0))
              .service("web", 1, 0)
              .pending("web", 2)
              .group("w", 0, 9)
              .plan();

      assertThat(growth(plan)).containsExactly("w 0 2");
    }

    @Test
    void namesAtMostFiveServicesInTheReason() {
      for (int i = 1; i <= 7; i++) {
        cluster.service("s" + i, 1, 1).pending("s" + i, 1);
      }

      assertThat(cluster.group("w", 0, 9).plan().scaleUp().getFirst().why())
          .isEqualTo(
              "no room for 1 task of s1, 1 task of s2, 1 task of s3, 1 task of s4, 1 task of s5"
                  + " and of 2 more services");
    }

    @Test
    void addsNothingForTasksThatFit() {
      CapacityPlan plan =
          cluster.nodes("n1").service("web", 1, 1).pending("web", 2).group("w", 0, 9, "n1").plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(helps(plan)).containsExactly(Schedulability.FITS);
      assertThat(plan.simulation().alwaysFits()).isTrue();
    }
  }

  @Nested
  class ExpectedCapacity {
    @ParameterizedTest(name = "members: {0}, desired: {1}")
    @CsvSource({
      "+, 1", // an instance that has not joined
      "'', 1", // not even an instance
      "+, 2", // both
      "+n1, 1", // a node that is not active yet
    })
    void countsInstancesThatAreJoining(String member, int desired) {
      cluster
          .unavailable("n1", Node.State.READY, Node.Availability.PAUSE)
          .service("web", 1, 1)
          .pending("web", 2);
      CapacityPlan plan =
          cluster
              .group("w", 0, 9, member.isEmpty() ? new String[0] : new String[] {member})
              .capacity("w", desired)
              .plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(helps(plan)).containsExactly(Schedulability.NEEDS_CAPACITY);
      assertThat(plan.pending().getFirst().reasons().getLast())
          .isEqualTo("the nodes that are joining are enough: " + desired + " of w");
    }

    @Test
    void countsTheReplacementThatAutoScalingIsAboutToLaunch() {
      cluster
          .nodes("n1")
          .service("web", 2, 1)
          .running("web", "n1")
          .pending("web", 1)
          .group("w", 0, 9, "n1", "lost");
      cluster.asg.setUnhealthy(cluster.instance("lost"));
      CapacityPlan plan = cluster.plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(plan.pending().getFirst().reasons().getLast())
          .isEqualTo("the nodes that are joining are enough: 1 of w");
    }

    @Test
    void makesRoomForTheTasksOfANodeThatIsTakenOver() {
      CapacityPlan plan =
          cluster
              .node(
                  "old",
                  node -> {
                    node.availability = Node.Availability.PAUSE;
                    node.nodeLabels.put(LabelKeys.CORDONED, "2026-12-24T09:00:00Z");
                  })
              .service("db", 1, 1)
              .running("db", "old")
              .group("w", 0, 9)
              .plan();

      assertThat(growth(plan)).containsExactly("w 0 1");
      assertThat(plan.scaleUp().getFirst().why()).isEqualTo("no room for 1 task of db");
    }

    @Test
    void addsOnlyTheMissingNodesBesideThoseThatAreJoining() {
      CapacityPlan plan =
          cluster
              .service("web", 2, 1)
              .pending("web", 3)
              .group("w", 0, 9, "+")
              .capacity("w", 2)
              .plan();

      assertThat(growth(plan)).containsExactly("w 2 3");
    }

    @ParameterizedTest(name = "stopping for {0} s: {1} new nodes")
    @CsvSource({"0, 0", "59, 0", "60, 1"})
    void countsResourcesOfStoppingTasksAsFreeForAMinute(int seconds, int more) {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 2, 1)
              .task(
                  "web",
                  "n1",
                  Task.State.RUNNING,
                  Task.State.SHUTDOWN,
                  MutableClock.START.minusSeconds(seconds))
              .pending("web", 1)
              .group("w", 0, 9, "n1")
              .plan();

      assertThat(plan.scaleUp()).hasSize(more);
      assertThat(helps(plan)).containsExactly(Schedulability.NEEDS_CAPACITY);
      assertThat(plan.pending().getFirst().reasons().getLast())
          .isEqualTo(
              more == 0
                  ? "no new node is needed: tasks are stopping or nodes are returning"
                  : "group w grows from 1 to 2");
    }

    @Test
    void ignoresStoppingTasksOnADownNode() {
      CapacityPlan plan =
          cluster
              .unavailable("n1", Node.State.DOWN, Node.Availability.ACTIVE)
              .service("web", 2, 1)
              .task("web", "n1", Task.State.RUNNING, Task.State.SHUTDOWN)
              .pending("web", 1)
              .group("w", 0, 9)
              .plan();

      assertThat(growth(plan)).containsExactly("w 0 1");
    }

    @Test
    void countsAnUnknownNodeAsReady() {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .unavailable("n2", Node.State.UNKNOWN, Node.Availability.ACTIVE)
              .service("web", 2, 1)
              .running("web", "n1")
              .pending("web", 1)
              .group("w", 0, 9, "n1", "n2")
              .plan();

      assertThat(plan.scaleUp()).isEmpty();
    }
  }

  @Nested
  class ChoiceOfTheGroup {
    @Test
    void selectsTheGroupWhoseNodesFit() {
      CapacityPlan plan =
          cluster
              .service("web", 0, 0, "node.labels.disk==ssd")
              .pending("web", 1)
              .group("a", 0, 9)
              .group("b", 0, 9, Optional.of(machine(2, 4, "disk", "ssd")))
              .plan();

      assertThat(growth(plan)).containsExactly("b 0 1");
    }

    @Test
    void selectsTheGroupWithTheLeastUnusedCapacity() {
      CapacityPlan plan =
          cluster
              .service("web", 1, 1)
              .pending("web", 2)
              .group("large", 0, 9, Optional.of(machine(16, 64)))
              .group("small", 0, 9, Optional.of(machine(2, 4)))
              .plan();

      assertThat(growth(plan)).containsExactly("small 0 1");
    }

    @Test
    void selectsTheHighestPriorityAmongEqualGroups() {
      CapacityPlan plan =
          cluster
              .service("web", 1, 1)
              .pending("web", 1)
              .group("a", 0, 9)
              .group("b", 0, 9)
              .policy("{\"groups\": {\"b\": {\"priority\": 1}}}")
              .plan();

      assertThat(growth(plan)).containsExactly("b 0 1");
    }

    @Test
    void usesSeveralGroupsIfNoneFitsAllTasks() {
      CapacityPlan plan =
          cluster
              .service("arm", 1, 1, "node.labels.kind==b")
              .service("web", 1, 1, "node.labels.kind==a")
              .pending("arm", 3)
              .pending("web", 1)
              .group("a", 0, 9, Optional.of(machine(2, 4, "kind", "a")))
              .group("b", 0, 9, Optional.of(machine(2, 4, "kind", "b")))
              .plan();

      assertThat(growth(plan)).containsExactly("a 0 1", "b 0 2");
    }

    @Test
    void selectsTheGroupThatCanRunAllTasksBelowItsMaximum() {
      CapacityPlan plan =
          cluster
              .service("web", 2, 1)
              .pending("web", 3)
              .group("a", 0, 1)
              .group("b", 0, 9)
              .policy("{\"groups\": {\"a\": {\"priority\": 9}}}")
              .plan();

      assertThat(growth(plan)).containsExactly("b 0 3");
    }

    @Test
    void usesBothGroupsIfTheirMaximumsRequireIt() {
      CapacityPlan plan =
          cluster.service("web", 2, 1).pending("web", 3).group("a", 0, 1).group("b", 0, 2).plan();

      assertThat(growth(plan)).containsExactly("a 0 1", "b 0 2");
    }

    @Test
    void usesTheRemainingRoomOnLargeNodes() {
      CapacityPlan plan =
          cluster
              .service("large", 12, 0)
              .service("small", 1, 0)
              .pending("small", 2)
              .pending("large", 1)
              .group("large", 0, 9, Optional.of(machine(16, 64)))
              .group("small", 0, 9, Optional.of(machine(2, 4)))
              .plan();

      assertThat(growth(plan)).containsExactly("large 0 1");
    }

    @Test
    void estimatesTheNextNodeFromTheCurrentNodes() {
      CapacityPlan plan =
          cluster
              .node("n1", it -> it.nodeLabels.putAll(Map.of("disk", "ssd", "apiarist.zone", "a")))
              .node("n2", it -> it.nodeLabels.putAll(Map.of("disk", "ssd", "apiarist.zone", "b")))
              .service("web", 2, 1, "node.labels.disk==ssd")
              .running("web", "n1", "n2")
              .pending("web", 1)
              .group("w", 0, 9, Optional.empty(), "n1", "n2")
              .plan();

      assertThat(growth(plan)).containsExactly("w 2 3");
    }
  }

  @Nested
  class Limits {
    @Test
    void staysWithinTheMaximum() {
      CapacityPlan plan = cluster.service("web", 2, 1).pending("web", 3).group("w", 0, 2).plan();

      assertThat(growth(plan)).containsExactly("w 0 2");
      assertThat(refused(plan)).contains("1 task of web: group w: it is at its maximum of 2");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
      "node.hostname==x, node.hostname==x matches no group",
      "node.labels.disk == ssd, node.labels.disk == ssd matches no group",
      "node.role==manager, node.role==manager matches no group",
      "node.platform.arch==aarch64, node.platform.arch==aarch64 matches no group",
      "node.labels.apiarist.zone==a, 'node.labels.apiarist.zone==a cannot be predicted for a new"
          + " node'",
    })
    void addsNothingForAConstraintThatNoNodeMeets(String constraint, String reason) {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 0, 0, constraint)
              .pending("web", 2)
              .group("w", 0, 9, "n1")
              .plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(helps(plan)).containsExactly(Schedulability.CANNOT);
      assertThat(plan.pending().getFirst().reasons())
          .containsExactly(
              "no suitable node (scheduling constraints not satisfied on 1 node)", reason);
      assertThat(refused(plan)).contains("2 tasks of web: " + reason);
    }

    @ParameterizedTest
    @CsvSource({
      "DRAIN, they run tasks with managers.availability: active",
      "ACTIVE, m: managers are not added for pending tasks"
    })
    void namesTheSettingWithWhichManagersRunTasks(Node.Availability availability, String reason) {
      CapacityPlan plan =
          cluster
              .unavailable("m1", Node.State.READY, availability)
              .service("portainer", 0, 0, "node.role == manager")
              .pending("portainer", 1)
              .group("w", 0, 9)
              .managers("m", 3, 3, "m1")
              .plan();

      assertThat(plan.pending().getFirst().reasons()).last().asString().endsWith(reason);
    }

    @Test
    void addsNothingForATaskThatExceedsANode() {
      CapacityPlan plan = cluster.service("web", 4, 1).pending("web", 1).group("w", 0, 9).plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(refused(plan))
          .contains("1 task of web: the task reserves 4 CPUs, but a new node of w has 2 CPUs");
    }

    @Test
    void saysOnceWhatATaskReservesThatExceedsTheNodesOfAllGroups() {
      CapacityPlan plan =
          cluster.service("web", 0, 500).pending("web", 1).group("v", 0, 9).group("w", 0, 9).plan();

      assertThat(refused(plan))
          .contains(
              "1 task of web: the task reserves 500 GiB, but a new node of v has 4 GiB; a new node"
                  + " of w has 4 GiB");
    }

    @ParameterizedTest(name = "nodes in {0} and {1}, volume in a: {2} more")
    @CsvSource({"b, c, 0", "b, b, 0", "a, b, 0", "a, a, 1"})
    void addsNodesForAVolumeOnlyIfTheyAreCertainToReachIt(String one, String two, int more) {
      CapacityPlan plan =
          cluster
              .node("n1", node -> node.topologies = Map.of("ebs", Map.of("zone", one)))
              .node("n2", node -> node.topologies = Map.of("ebs", Map.of("zone", two)))
              .volume(
                  new ClusterVolume(
                      "id",
                      "data",
                      "",
                      "ebs",
                      true,
                      true,
                      ClusterVolume.Sharing.ALL,
                      List.of(Map.of("zone", "a"))))
              .replicated(
                  "db",
                  withMounts(reserving(1, 0), new ClusterVolume.Mount("data", "/data", false)))
              .service("full", 2, 0)
              .running("full", "n1", "n2")
              .pending("db", 1)
              .group("w", 1, 9, "n1", "n2")
              .plan();

      assertThat(plan.scaleUp()).hasSize(more);
      if (more == 0) {
        assertThat(refused(plan))
            .contains(
                "1 task of db: w: no new node is certain to reach the task's cluster volumes");
      }
    }

    @ParameterizedTest(name = "nodes: {0}")
    @CsvSource({"spot spot, 1", "spot spot on-demand, 1", "spot spot spot, 0"})
    void stopsAddingNodesThatDoNotMeetAConstraint(String purchases, int more) {
      List<String> nodes = new ArrayList<>();
      for (String purchase : purchases.split(" ", -1)) {
        nodes.add("n" + nodes.size());
        cluster.labelled(nodes.getLast(), "apiarist.purchase", purchase);
      }
      CapacityPlan plan =
          cluster
              .service("db", 2, 1, "node.labels.apiarist.purchase!=spot")
              .running("db", nodes.getLast())
              .pending("db", 1)
              .group("w", 0, 9, nodes.toArray(String[]::new))
              .plan();

      assertThat(plan.scaleUp()).hasSize(more);
    }

    @Test
    void namesTheResourcesOfANewNode() {
      CapacityPlan plan =
          cluster
              .replicated("train", withResource("gpu", 1))
              .pending("train", 1)
              .group(
                  "w",
                  0,
                  9,
                  Optional.of(
                      new NodeTemplate(
                          new Resources(
                              8_000_000_000L,
                              32L << 30,
                              List.of(new Resources.Generic("NVIDIA-GPU", 2, true))),
                          Map.of(),
                          Map.of(),
                          FakeNode.LINUX,
                          FakeNode.PLUGINS)))
              .plan();

      assertThat(refused(plan))
          .contains(
              "1 task of train: the task reserves 1 gpu, but a new node of w has 8 CPUs and 32 GiB"
                  + " with 2 NVIDIA-GPU");
    }

    @Test
    void namesTheMissingPlugins() {
      CapacityPlan plan =
          cluster
              .replicated("web", withDrivers(Set.of("rexray/ebs"), Set.of(), "loki"))
              .pending("web", 1)
              .group("w", 0, 9)
              .plan();

      assertThat(refused(plan))
          .contains(
              "1 task of web: w: a new node lacks the log driver loki and the volume driver"
                  + " rexray/ebs");
    }

    @Test
    void saysHowNewNodesGetIntoTheZoneOfABlockVolume() {
      CapacityPlan plan =
          cluster
              .replicated("db", withDrivers(Set.of("ebs-eu-west-1a"), Set.of(), ""))
              .pending("db", 1)
              .size("w.8x64", 9, "r7g.2xlarge", 0)
              .plan();

      assertThat(refused(plan))
          .contains(
              "1 task of db: w: a new node lacks the volume driver ebs-eu-west-1a (set"
                  + " storage.volumes: true and groups.w.zone: eu-west-1a)");
    }

    @Test
    void saysThatAGroupIsInAnotherZoneThanABlockVolume() {
      NodeTemplate machine = machine(2, 4);
      NodeTemplate elsewhere =
          new NodeTemplate(
              machine.resources(),
              machine.engineLabels(),
              machine.nodeLabels(),
              machine.platform(),
              Set.of(new Node.Plugin(Node.Plugin.VOLUME, "ebs-eu-west-1b")));
      CapacityPlan plan =
          cluster
              .replicated("db", withDrivers(Set.of("ebs-eu-west-1a"), Set.of(), ""))
              .pending("db", 1)
              .group("w", 0, 9, Optional.of(elsewhere))
              .plan();

      assertThat(refused(plan))
          .contains(
              "1 task of db: no group is in eu-west-1a, the zone of its block volume: groups are in"
                  + " eu-west-1b");
    }

    @Test
    void namesTheValuesThatGroupsHaveForALabel() {
      CapacityPlan plan =
          cluster
              .service("web", 0, 0, "node.labels.docker.role==frontend")
              .pending("web", 1)
              .group("w", 0, 9, Optional.of(machine(2, 4, "docker.role", "front-end")))
              .plan();

      assertThat(refused(plan))
          .contains(
              "1 task of web: node.labels.docker.role==frontend matches no group: groups have"
                  + " docker.role front-end");
    }

    @Test
    void addsNothingForAnotherPlatform() {
      CapacityPlan plan =
          cluster
              .replicated("web", withPlatforms(new Platform("linux", "arm64")))
              .pending("web", 1)
              .group("w", 0, 9)
              .plan();

      assertThat(refused(plan))
          .contains("1 task of web: w: its platform is linux/x86_64, the image needs linux/arm64");
    }

    @Test
    void addsNoManagers() {
      CapacityPlan plan = cluster.service("web", 1, 1).pending("web", 1).managers("m", 3, 3).plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(refused(plan))
          .contains("1 task of web: m: managers are not added for pending tasks");
    }

    @Test
    void doesNotCountAnInstanceThatLeftTheSwarm() {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 1.5, 1)
              .running("web", "n1")
              .pending("web", 1)
              .group("w", 0, 9, "n1", "left-the-swarm")
              .plan();

      assertThat(plan.scaleUp()).singleElement().satisfies(it -> assertThat(it.to()).isEqualTo(3));
    }

    @Test
    void addsNothingWhileLaunchesFail() {
      cluster.service("web", 1, 1).pending("web", 1).group("w", 0, 9);

      assertThat(refused(cluster.policy("{\"backOff\": {\"w\": \"2026-11-21T08:05:00Z\"}}").plan()))
          .contains(
              "1 task of web: group w: it gets no more nodes for now, because its launches fail or"
                  + " are suspended");
      assertThat(growth(cluster.policy("{\"backOff\": {\"w\": \"2026-11-21T07:59:00Z\"}}").plan()))
          .containsExactly("w 0 1");
      assertThat(
              growth(
                  cluster.policy("{\"scaleUpBlocked\": {\"w\": \"2026-11-21T08:05:00Z\"}}").plan()))
          .isEmpty();
    }

    @Test
    void addsNothingToAGroupWithUnknownNodes() {
      CapacityPlan plan =
          cluster.service("web", 1, 1).pending("web", 1).group("w", 0, 9, Optional.empty()).plan();

      assertThat(refused(plan))
          .contains("1 task of web: w: the resources of its next node are unknown");
    }

    @Test
    void doesNothingWhileTheStateOfAllNodesIsUnknown() {
      CapacityPlan plan =
          cluster
              .unavailable("n1", Node.State.UNKNOWN, Node.Availability.ACTIVE)
              .service("web", 4, 1)
              .pending("web", 1)
              .group("w", 0, 9, "n1")
              .plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(plan.rejections())
          .extracting(CapacityPlan.Rejection::what)
          .containsExactly("changes");
    }
  }

  @Nested
  class Headroom {
    @Test
    void addsNodesToKeepHeadroomFree() {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 1, 1)
              .running("web", "n1")
              .group("w", 0, 9, "n1")
              .policy(
                  "{\"groups\": {\"w\": {\"headroom\": {\"tasks\": 3, \"NanoCPUs\": 1000000000}}}}")
              .plan();

      assertThat(growth(plan)).containsExactly("w 1 2");
      assertThat(plan.pending()).isEmpty();
    }

    @Test
    void reportsHeadroomThatExceedsTheMaximum() {
      CapacityPlan plan =
          cluster
              .group("w", 0, 0)
              .policy("{\"groups\": {\"w\": {\"headroom\": {\"tasks\": 1, \"NanoCPUs\": 1}}}}")
              .plan();

      assertThat(refused(plan))
          .contains("growth of group w for its headroom: it is at its maximum of 0");
    }
  }

  @Nested
  class PendingTasksByGroup {
    @Test
    void countsATaskForTheGroupThatFits() {
      CapacityPlan plan =
          cluster
              .service("web", 1, 1, "node.labels.disk==ssd")
              .pending("web", 2)
              .group("a", 0, 9)
              .group("b", 0, 9, Optional.of(machine(2, 4, "disk", "ssd")))
              .plan();

      assertThat(plan.pendingByGroup()).containsExactly(Map.entry("b", 2L));
    }

    @Test
    void countsATaskOnceForAGroupBelowItsMaximum() {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 2, 1)
              .running("web", "n1")
              .pending("web", 1)
              .group("a", 0, 1, "n1")
              .group("b", 0, 9)
              .group("c", 0, 9)
              .plan();

      assertThat(plan.pendingByGroup()).containsExactly(Map.entry("b", 1L));
    }

    @Test
    void prefersAGroupThatIsScaledByAnAlarm() {
      CapacityPlan plan =
          cluster
              .service("web", 2, 1)
              .pending("web", 1)
              .group("a", 0, 9)
              .group("b", 0, 9)
              .policy("{\"groups\": {\"b\": {\"scaleUp\": \"off\"}}}")
              .plan();

      assertThat(plan.pendingByGroup()).containsExactly(Map.entry("b", 1L));
    }

    @Test
    void ignoresTasksThatFitAlreadyOrNowhere() {
      CapacityPlan plan =
          cluster
              .nodes("n1")
              .service("web", 1, 1)
              .service("huge", 64, 1)
              .pending("web", 1)
              .pending("huge", 1)
              .group("a", 0, 9, "n1")
              .plan();

      assertThat(plan.pendingByGroup()).isEmpty();
    }
  }

  @Test
  void addsNothingForATaskOfAGlobalService() {
    CapacityPlan plan =
        cluster
            .nodes("n1")
            .service("web", 2, 1)
            .running("web", "n1")
            .global("agent", reserving(1, 0))
            .task("agent", "n1", Task.State.PENDING, Task.State.RUNNING)
            .group("w", 0, 9, "n1")
            .plan();

    assertThat(plan.scaleUp()).isEmpty();
    assertThat(plan.pending().getFirst().schedulability()).isEqualTo(Schedulability.CANNOT);
    assertThat(plan.pending().getFirst().reasons())
        .containsExactly(
            "insufficient resources on 1 node",
            "a task of a global service can only run on node n1");
    assertThat(refused(plan))
        .contains(
            "1 task of agent: insufficient resources on 1 node;"
                + " a task of a global service can only run on its own node");
  }
}
