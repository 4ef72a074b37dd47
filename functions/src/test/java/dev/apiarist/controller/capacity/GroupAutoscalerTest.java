package dev.apiarist.controller.capacity;

import static dev.apiarist.fake.TaskTemplates.withResource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.INSTANT;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.controller.CapacityTestCluster;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupAutoscalerTest {
  /** Each pass has a new controller, which has made no plan before the last step of a removal. */
  private static final Duration WAIT_FOR_PLAN = Duration.ofMinutes(1);

  private final CapacityTestCluster cluster = new CapacityTestCluster();

  @Test
  void addsExactlyTheNeededNodesOnce() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1);
    cluster.running("api", cluster.firstNode("web")).pending("api", 4);

    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(5);

    cluster.run(Duration.ofMinutes(2));
    assertThat(cluster.desired("web")).isEqualTo(5);
    assertThat(cluster.reasons())
        .containsExactly("web: it grows from 1 to 5: no room for 4 tasks of api");
    assertThat(cluster.swarm.surges()).isEmpty();
  }

  @Test
  void saysWhatNewNodesCost() {
    cluster.instances.addType(new Instances.InstanceType("big", 2, 4L << 30, "x86_64", 0));
    cluster.instances.price("big", 0.0168);
    cluster.launchGroup("web", 0, 10);
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of("big"));
    cluster.pass();
    cluster.service("api", 1.5, 1).pending("api", 2);

    cluster.pass();

    assertThat(cluster.reasons())
        .containsExactly("web: it grows from 0 to 2 for $25 a month: no room for 2 tasks of api");
  }

  @Test
  void addsANodeToAGroupThatHadNodesBefore() {
    cluster.launchGroup("web", 0, 3, Map.of("docker.role", "front"));
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 1);
    cluster.launchInstances();
    cluster.pass();
    removeNodes("web");

    cluster.service("api", 1, 1, "node.labels.docker.role==front").pending("api", 1);
    cluster.pass();

    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void reportsAGroupWithUnknownNodes() {
    cluster.launchGroup("web", 0, 3).service("api", 1, 1).pending("api", 1);
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of());
    cluster.pass();

    assertThat(cluster.desired("web")).isZero();
    assertThat(cluster.reasons())
        .containsExactly(
            "api: it has tasks that cannot run: web: the resources of its next node are unknown");
  }

  @Test
  void saysWhetherADecisionIsAboutAGroupOrAServiceOfTheSameName() {
    cluster.launchGroup("web", 0, 2).service("web", 1, 1).pending("web", 3);
    cluster.pass();

    assertThat(cluster.reasons()).hasSize(2);
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.group("web"), Decision.Outcome.DONE)
        .flatExtracting(Decision::concerns)
        .containsExactlyInAnyOrder(Subject.service("web"));
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.service("web"), Decision.Outcome.REFUSED)
        .flatExtracting(Decision::concerns)
        .containsExactlyInAnyOrder(Subject.group("web"));
  }

  @Test
  void reportsHeadroomThatAGroupCannotHave() {
    cluster.launchGroup("web", 0, 0);
    cluster.policy("{\"groups\": {\"web\": {\"headroom\": {\"tasks\": 1, \"NanoCPUs\": 1}}}}");
    cluster.pass();

    assertThat(cluster.reasons())
        .containsExactly("web: it cannot grow for its headroom: it is at its maximum of 0");
  }

  @Test
  void usesInstanceTypesForAGroupThatNeverHadANode() {
    cluster.instances.addType(new Instances.InstanceType("big", 2, 4L << 30, "x86_64", 0));
    cluster.launchGroup("web", 0, 9, Map.of("docker.role", "front"));
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of("big"));

    cluster.service("api", 1, 1.9, "engine.labels.docker.role==front").pending("api", 2);
    cluster.pass();

    assertThat(cluster.desired("web")).as("two would fit the nominal 4 GiB").isEqualTo(2);
  }

  @Test
  void addsANodeWithGpusToAnEmptyGroup() {
    cluster.instances.addType(
        new Instances.InstanceType("g6.12xlarge", 48, 192L << 30, "x86_64", 4));
    cluster.launchGroup("web", 0, 9).launchGroup("gpu", 0, 9);
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("gpu"), List.of("g6.12xlarge"));

    cluster.replicated("train", withResource("NVIDIA-GPU", 1)).pending("train", 5);
    cluster.pass();

    assertThat(cluster.desired("gpu")).as("four tasks fit on a node").isEqualTo(2);
    assertThat(cluster.desired("web")).isZero();
  }

  @Test
  void reportsTasksThatCannotRunOnce() {
    cluster.launchGroup("web", 1, 10).service("odd", 1, 1, "node.hostname==x").pending("odd", 2);

    cluster.run(Duration.ofMinutes(30));

    assertThat(cluster.desired("web")).isEqualTo(1);
    assertThat(cluster.reasons())
        .containsExactly("odd: it has tasks that cannot run: node.hostname==x matches no group");
    assertThat(cluster.inProgress).isEmpty();
  }

  @Test
  void staysInProgressUntilPendingTasksRun() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1).pending("api", 2);

    cluster.pass();
    assertThat(cluster.inProgress).containsKey("capacity");

    cluster.launchInstances();
    cluster.pass();
    assertThat(cluster.inProgress).containsKey("capacity");

    cluster.swarm.complete(new ServiceId("api"));
    cluster.pass();
    assertThat(cluster.inProgress).isEmpty();
  }

  @Test
  void changesNothingWhileAllNodesAreUnknown() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1).pending("api", 5);
    cluster.swarm.nodes().forEach(node -> cluster.swarm.state(node.id(), Node.State.UNKNOWN));

    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void retriesAfterAThrottledCall() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1).pending("api", 5);
    cluster.asg.failNext(1, ErrorCode.THROTTLED);

    cluster.pass();
    assertThat(cluster.inProgress).containsKey("cluster");
    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(5);
  }

  @Test
  void waitsForTheNextScheduleWhileManagersAreUnreachable() {
    cluster.swarm.setUnresponsive(true);

    cluster.pass();
    assertThat(cluster.inProgress).isEmpty();
  }

  @Test
  void failsWhenAccessIsDenied() {
    cluster.asg.failNext(1, ErrorCode.ACCESS_DENIED);

    assertThatThrownBy(cluster::pass).isInstanceOf(DependencyException.class);
  }

  @Test
  void addsNothingWhileLaunchesAreSuspended() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1);
    cluster.running("api", cluster.firstNode("web")).pending("api", 4);
    cluster.asg.suspend(CapacityTestCluster.name("web"), "Launch");

    cluster.run(Duration.ofMinutes(20));

    assertThat(cluster.desired("web")).isEqualTo(1);
    assertThat(cluster.reasons())
        .containsExactly(
            "web: it does not grow for pending tasks: its process Launch is suspended",
            "api: it has tasks that cannot run: group web: it gets no more nodes for now, because"
                + " its launches fail or are suspended");
  }

  @Test
  void usesAnotherGroupWhileAwsHasNoInstances() {
    cluster.launchGroup("cheap", 1, 10).launchGroup("expensive", 1, 10);
    cluster.policy("{\"groups\": {\"cheap\": {\"priority\": 1}}}");
    cluster
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("cheap"))
        .running("api", cluster.firstNode("expensive"))
        .pending("api", 2);
    cluster.pass();
    assertThat(cluster.desired("cheap")).isEqualTo(3);
    cluster.asg.startShortage(CapacityTestCluster.name("cheap"), "no t3.large in eu-west-1a");

    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.desired("cheap")).as("Auto Scaling has time to try").isEqualTo(3);
    cluster.run(Duration.ofMinutes(2));
    assertThat(cluster.desired("expensive")).isEqualTo(3);
    assertThat(cluster.desired("cheap")).isEqualTo(1);
    assertThat(cluster.reasons().get(1))
        .startsWith(
            "cheap: AWS has no instances for this group: desired capacity is lowered from 3 to 1")
        .endsWith("no t3.large in eu-west-1a");
  }

  @Test
  void keepsRequestedCapacityOfOthersButIgnoresMissingInstances() {
    cluster.launchGroup("cheap", 1, 10).launchGroup("expensive", 1, 10);
    cluster.policy("{\"groups\": {\"cheap\": {\"priority\": 1}}}");
    cluster
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("cheap"))
        .running("api", cluster.firstNode("expensive"))
        .pending("api", 1);
    cluster.asg.startShortage(CapacityTestCluster.name("cheap"), "no t3.large in eu-west-1a");
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("cheap"), 2);

    cluster.run(Duration.ofSeconds(90));
    assertThat(cluster.desired("expensive")).isEqualTo(1);
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.desired("cheap")).isEqualTo(2);
    assertThat(cluster.desired("expensive")).isEqualTo(2);
    assertThat(cluster.reasons().getFirst())
        .startsWith(
            "cheap: AWS has no instances for this group: planning ignores the missing instances")
        .endsWith("no t3.large in eu-west-1a");
    cluster.run(Duration.ofMinutes(20));
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.group("cheap"), Decision.Outcome.FAILED)
        .as("retried after 5 minutes, then 10")
        .hasSize(1);
  }

  @Test
  void revertsOnlyItsOwnIncrease() {
    cluster
        .launchGroup("web", 1, 10)
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("web"))
        .pending("api", 3);
    cluster.asg.startShortage(CapacityTestCluster.name("web"), "none");
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(4);

    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void revertsARepeatedIncrease() {
    cluster
        .launchGroup("web", 1, 10)
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("web"))
        .pending("api", 1);
    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(2);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 1);
    cluster.clock.advance(Duration.ofMinutes(59));
    cluster.asg.startShortage(CapacityTestCluster.name("web"), "none");
    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(2);

    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void reportsALastingProblemOnceADay() {
    cluster.launchGroup("web", 1, 10).service("odd", 1, 1, "node.hostname==x").pending("odd", 1);
    cluster.run(Duration.ofHours(3));
    assertThat(cluster.reasons()).hasSize(1);

    cluster.clock.advance(Duration.ofHours(21));
    cluster.run(Duration.ofMinutes(1));

    assertThat(cluster.reasons()).hasSize(2);
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.service("odd"), Decision.Outcome.REFUSED)
        .hasSize(2);
  }

  @Test
  void usesAnotherGroupDuringAnInstanceRefresh() {
    cluster.launchGroup("cheap", 1, 10).launchGroup("expensive", 1, 10);
    cluster.policy("{\"groups\": {\"cheap\": {\"priority\": 1}}}");
    cluster.asg.setRefreshing(CapacityTestCluster.name("cheap"), true);
    cluster
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("cheap"))
        .running("api", cluster.firstNode("expensive"))
        .pending("api", 1);

    cluster.run(Duration.ofSeconds(20));

    assertThat(cluster.desired("cheap")).isEqualTo(1);
    assertThat(cluster.desired("expensive")).isEqualTo(2);
    assertThat(cluster.reasons())
        .first()
        .asString()
        .contains("does not grow for pending tasks: an instance refresh is in progress. Cancel it")
        .endsWith("cancel-instance-refresh --auto-scaling-group-name apiarist-demo-cheap");
  }

  @Test
  void ignoresLabelsOfRemovedTags() {
    cluster.launchGroup("web", 1, 10, Map.of("docker.disk", "ssd"));
    cluster.pass();
    cluster.asg.setTags(CapacityTestCluster.name("web"), Map.of());

    cluster
        .service("api", 1.5, 1, "node.labels.docker.disk==ssd")
        .running("api", cluster.firstNode("web"))
        .pending("api", 1);
    cluster.pass();

    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void addsNothingDuringACooldown() {
    cluster
        .launchGroup("web", 1, 10)
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("web"))
        .pending("api", 1);
    cluster.leases.claim(
        LeaseKeys.coolDown(CapacityTestCluster.name("web")),
        cluster.clock.instant(),
        Duration.ofMinutes(15));

    cluster.run(Duration.ofMinutes(14));
    assertThat(cluster.desired("web")).isEqualTo(1);
    assertThat(cluster.reasons())
        .singleElement()
        .asString()
        .startsWith("api: it has tasks that cannot run: group web: it gets no more nodes for now");
    cluster.run(Duration.ofMinutes(2));
    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void retriesAPermanentShortageLessAndLessOften() {
    cluster
        .launchGroup("web", 1, 10)
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("web"))
        .pending("api", 1);
    cluster.asg.startShortage(CapacityTestCluster.name("web"), "none");

    cluster.run(Duration.ofMinutes(40));

    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.group("web"), Decision.Outcome.DONE)
        .hasSize(3);
    cluster.asg.endShortage(CapacityTestCluster.name("web"));
    cluster.run(Duration.ofMinutes(30));
    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void retriesAtOnceWithOtherInstanceTypes() {
    cluster
        .launchGroup("web", 1, 10)
        .service("api", 1.5, 1)
        .running("api", cluster.firstNode("web"))
        .pending("api", 1);
    cluster.asg.startShortage(CapacityTestCluster.name("web"), "none");
    cluster.run(Duration.ofMinutes(3));
    assertThat(cluster.desired("web")).isEqualTo(1);

    cluster.instances.addType(new Instances.InstanceType("big", 2, 8L << 30, "x86_64", 0));
    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of("big"));
    cluster.pass();

    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void plansWithTheCurrentInstanceType() {
    cluster.launchGroup("web", 1, 10, Map.of("docker.type", "x"));
    cluster.instances.addType(new Instances.InstanceType("huge", 16, 64L << 30, "x86_64", 0));
    cluster.service("api", 8, 32).pending("api", 1);
    cluster.pass();
    assertThat(cluster.desired("web")).isEqualTo(1);

    cluster.asg.setInstanceTypes(CapacityTestCluster.name("web"), List.of("huge"));
    cluster.pass();

    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void theCommandForAStuckTaskLeavesOtherReplicasWithTheirLocalVolumes() {
    cluster.launchGroup("web", 1, 10);
    cluster.service("db", it -> it.replicas(1).localVolumes()).pending("db", 1);

    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.swarm.surges()).isEmpty();
    assertThat(cluster.reasons())
        .singleElement()
        .asString()
        .endsWith("; run docker service update --constraint-add node.id!=0 db");
  }

  @Test
  void namesTheCommandForAStuckTaskWhoseSlotNamesItsData() {
    cluster.launchGroup("web", 1, 10);
    cluster.service("db", it -> it.replicas(1).slotUse(Service.SlotUse.DATA)).pending("db", 1);

    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.swarm.surges()).isEmpty();
    assertThat(cluster.reasons())
        .containsExactly(
            "db: its stuck tasks cannot be released: a task in another slot would not have its"
                + " data; run docker service update --force db");
    assertThat(cluster.inProgress).isEmpty();
  }

  @Test
  void releasesAStuckTaskAfterTheDeploymentOfItsStack() {
    Map<String, String> stack = Map.of(StackDeployment.NAMESPACE, "shop");
    cluster
        .launchGroup("web", 1, 10)
        .service("db", it -> it.replicas(1).labels(stack))
        .pending("db", 1);
    cluster.pass();
    cluster.clock.advance(Duration.ofMinutes(2));
    cluster.service("api", it -> it.labels(stack).deployedAt(cluster.clock.instant()));

    cluster.run(Duration.ofSeconds(20));
    assertThat(cluster.swarm.surges()).isEmpty();

    cluster.run(Duration.ofSeconds(20));
    assertThat(cluster.swarm.surges()).containsExactly(new ServiceId("db"));
  }

  @Test
  void continuesWithoutAFailureWhenAServiceIsRemoved() {
    cluster.launchGroup("one", 1, 10).launchGroup("two", 1, 10);
    cluster.service("gone", 0.1, 0.1).pending("gone", 1);
    cluster.interruptions.before(
        "SwarmClient.beginSurge", () -> cluster.swarm.removeService(new ServiceId("gone")));
    cluster.service("api", 1.5, 1, "engine.labels.apiarist.group==two").pending("api", 2);
    cluster.service("odd", 1, 1, "node.hostname==x").pending("odd", 1);

    cluster.run(Duration.ofSeconds(40));

    assertThat(cluster.desired("two")).isEqualTo(2);
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.service("gone"), Decision.Outcome.FAILED)
        .isEmpty();
    cluster
        .journal
        .assertDecisions(DecisionKind.CAPACITY, Subject.service("odd"), Decision.Outcome.REFUSED)
        .hasSize(1);
  }

  @Test
  void continuesAfterAnUnexpectedErrorForOneGroup() {
    cluster.launchGroup("one", 1, 10).launchGroup("two", 1, 10);
    cluster.service("first", 1.5, 1, "engine.labels.apiarist.group==one").pending("first", 2);
    cluster.service("second", 1.5, 1, "engine.labels.apiarist.group==two").pending("second", 2);
    cluster.interruptions.before(
        "AutoScalingGroups.setDesiredCapacity",
        () -> {
          throw new IllegalStateException("a bug");
        });

    cluster.pass();

    assertThat(List.of(cluster.desired("one"), cluster.desired("two")))
        .containsExactlyInAnyOrder(1, 2);
    cluster.pass();
    assertThat(cluster.desired("one") + cluster.desired("two")).isEqualTo(4);
  }

  @Test
  void recoversFromAKillDuringAShortage() {
    int calls = clusterWithShortage(Interruptions.NEVER).interruptions.count();
    for (int call = 0; call < calls; call++) {
      CapacityTestCluster other = clusterWithShortage(call);
      other.run(Duration.ofMinutes(2));

      assertThat(other.desired("web")).as("killed before call %d", call).isEqualTo(1);
      other
          .journal
          .assertDecisions(DecisionKind.CAPACITY, Subject.group("web"), Decision.Outcome.FAILED)
          .as("killed before call %d: %s", call, other.interruptions.calls())
          .hasSizeBetween(1, 2);
    }
  }

  /**
   * Simulates a group with a missing instance. The pass that detects the shortage is killed before
   * a call.
   */
  private static CapacityTestCluster clusterWithShortage(int call) {
    CapacityTestCluster other = new CapacityTestCluster();
    other.launchGroup("web", 1, 10).service("api", 1.5, 1);
    other.running("api", other.firstNode("web")).pending("api", 1);
    other.asg.startShortage(CapacityTestCluster.name("web"), "none");
    other.run(Duration.ofMinutes(2));
    other.clock.advance(Duration.ofSeconds(10));
    other.passKilledBefore(call);
    return other;
  }

  @Test
  void restartsTheUnneededTimeAfterAnUnknownState() {
    cluster.launchGroup("web", 1, 10);
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"5m\"}");
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    cluster.run(Duration.ofMinutes(4));
    cluster.swarm.setLeaderless(true);
    cluster.run(Duration.ofMinutes(2));
    cluster.swarm.setLeaderless(false);

    cluster.run(Duration.ofMinutes(4));
    assertThat(cluster.desired("web")).isEqualTo(2);
    cluster.run(Duration.ofMinutes(2).plus(WAIT_FOR_PLAN));
    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void supportsAnUnneededTimeOfDays() {
    cluster.launchGroup("web", 1, 10);
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"3d\"}");
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();

    for (int hour = 0; hour < 71; hour++) {
      cluster.clock.advance(Duration.ofHours(1));
      cluster.pass();
    }
    assertThat(cluster.desired("web")).isEqualTo(2);
    cluster.clock.advance(Duration.ofHours(1));
    cluster.pass();
    cluster.clock.advance(Duration.ofHours(1));
    cluster.run(Duration.ofMinutes(1).plus(WAIT_FOR_PLAN));
    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void removesANodeThatIsUnneededForLongEnough() {
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"5m\"}");
    cluster.launchGroup("web", 1, 10).service("api", 0.5, 0.5);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    String full = cluster.firstNode("web");
    cluster.running("api", full, full);

    cluster.run(Duration.ofMinutes(4));
    assertThat(cluster.desired("web")).isEqualTo(2);

    Instant now = cluster.clock.instant();
    assertThat(cluster.observer().observe(cluster.swarm).plan().scaleDown())
        .singleElement()
        .satisfies(
            it -> assertThat(it.leavesAt()).get(INSTANT).isBetween(now, now.plusSeconds(120)));

    cluster.run(Duration.ofMinutes(2).plus(WAIT_FOR_PLAN));
    assertThat(cluster.desired("web")).isEqualTo(1);
    assertThat(cluster.nodesOf("web")).extracting(node -> node.id().value()).containsExactly(full);
    cluster.run(Duration.ofMinutes(10));
    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void keepsAnUnneededRouterWhileTheRoutersAreUpdated() {
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"30s\"}");
    cluster.launchGroup("web", 1, 10);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    cluster.pass();
    ServiceId router = cluster.swarm.createGlobalService(ServiceRoutes.ROUTER, Map.of(), List.of());
    cluster.swarm.change(router, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)));
    cluster.swarm.settle();
    UpdateConfig slow = new UpdateConfig(1, Duration.ofMinutes(3), Duration.ZERO, 0);
    cluster.swarm.edit(router, it -> it.updateConfig(slow).newRevision());

    cluster.runWithSwarm(Duration.ofMinutes(1));
    assertThat(cluster.nodesOf("web")).hasSize(2).noneMatch(Removal::isLeaving);
    assertThat(cluster.observer().observe(cluster.swarm).plan().scaleDown())
        .singleElement()
        .satisfies(
            it ->
                assertThat(it.waits())
                    .contains("waits for the end of the update of ingress_router"));

    UpdateConfig quick = new UpdateConfig(1, Duration.ZERO, Duration.ZERO, 0);
    cluster.swarm.edit(router, it -> it.updateConfig(quick).newRevision());
    cluster.runWithSwarm(Duration.ofMinutes(8));
    assertThat(cluster.desired("web")).isEqualTo(1);
  }

  @Test
  void keepsANodeWhoseTaskTheOtherNodeHasRejected() {
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"1m\"}");
    cluster.launchGroup("web", 1, 10).service("api", 0.1, 0.1).service("blog", 0.1, 0.1);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    String full = cluster.firstNode("web");
    Node builder = cluster.nodesOf("web").getLast();
    cluster.running("api", full, full).running("blog", builder.id().value());
    cluster.task("blog", full, Task.State.REJECTED, Task.State.SHUTDOWN);

    cluster.run(Duration.ofSeconds(100));

    assertThat(cluster.nodesOf("web"))
        .filteredOn(Node::isSchedulable)
        .map(Node::id)
        .containsExactly(builder.id());
  }

  @Test
  void reportsAdviseNoRemovalOfANodeWhoseTaskTheOtherNodeHasRejected() {
    cluster.launchGroup("web", 1, 10).service("blog", 0.1, 0.1).service("large", 1, 1);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    String first = cluster.firstNode("web");
    String last = cluster.nodesOf("web").getLast().id().value();
    cluster.running("large", first).running("blog", last);
    assertThat(reportsAdvice()).containsExactly(true, true);

    cluster.task("blog", first, Task.State.REJECTED, Task.State.SHUTDOWN);
    cluster.task("large", last, Task.State.REJECTED, Task.State.SHUTDOWN);

    assertThat(reportsAdvice()).containsExactly(false, false);
  }

  /** Whether the plan names an unneeded node, and whether the status counts a saving. */
  private List<Boolean> reportsAdvice() {
    ClusterStatus status = ClusterStatus.read(cluster.clients(), cluster.observer(), List.of());
    return List.of(
        !cluster.observer().plan(cluster.swarm, 10).contains("\"scaleDown\":[]"),
        status.costs().values().stream().anyMatch(it -> it.unneeded() > 0));
  }

  @Test
  void restartsTheUnneededTimeWhenANodeIsNeeded() {
    cluster.policy("{\"scaleDown\": \"on\", \"consolidateAfter\": \"5m\"}");
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 0.5);
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();
    String one = cluster.firstNode("web");
    String other = cluster.nodesOf("web").getLast().id().value();
    cluster.running("api", one);
    cluster.run(Duration.ofMinutes(4));

    cluster.running("api", other);
    cluster.run(Duration.ofSeconds(10));
    cluster.swarm.complete(new ServiceId("api"));
    cluster.running("api", one);
    cluster.run(Duration.ofMinutes(4));

    assertThat(cluster.desired("web")).isEqualTo(2);
  }

  @Test
  void recommendsARemovalOnceWithoutRemovingTheNode() {
    cluster.launchGroup("web", 1, 10).policy("{\"consolidateAfter\": \"1m\"}");
    cluster.asg.setDesiredCapacity(CapacityTestCluster.name("web"), 2);
    cluster.launchInstances();

    cluster.run(Duration.ofMinutes(30));

    assertThat(cluster.desired("web")).isEqualTo(2);
    assertThat(cluster.reasons())
        .singleElement()
        .asString()
        .matches("i-[0-9a-f]+: .*")
        .contains("it has not been needed since")
        .endsWith("capacity.scaleDown only advises");
  }

  @Test
  void releasesStuckTasks() {
    cluster.launchGroup("web", 1, 10).service("api", 0.5, 0.5).pending("api", 1);
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.swarm.surges()).isEmpty();

    cluster.run(Duration.ofSeconds(30));

    assertThat(cluster.swarm.surges()).containsExactly(new ServiceId("api"));
    assertThat(cluster.reasons())
        .singleElement()
        .asString()
        .contains("Swarm no longer schedules it");
  }

  @Test
  void reportsStuckTasksThatCannotBeReleasedOnce() {
    cluster.launchGroup("web", 1, 10);
    cluster.service("api", it -> it.update(Service.UpdateStatus.IN_PROGRESS)).pending("api", 1);

    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.swarm.surges()).isEmpty();
    assertThat(cluster.reasons())
        .singleElement()
        .asString()
        .startsWith("api: its stuck tasks cannot be released: an update or rollback");
  }

  @Test
  void addsNodesOnceAndRecordsItWhenKilledAnywhere() {
    addNodes();
    int calls = cluster.interruptions.count();
    assertThat(calls).isGreaterThan(8);
    for (int call = 0; call < calls; call++) {
      CapacityTestCluster other = new CapacityTestCluster();
      other.launchGroup("web", 1, 10).service("api", 1.5, 1).pending("api", 5);
      other.interruptions.killBeforeCall(call);
      assertThatThrownBy(other::pass).isInstanceOf(FunctionKilledError.class);
      other.run(Duration.ofMinutes(3));

      assertThat(other.desired("web")).as("killed before call %d", call).isEqualTo(5);
      other
          .journal
          .assertDecisions(DecisionKind.CAPACITY, Subject.group("web"), Decision.Outcome.DONE)
          .filteredOn(
              it -> "1".equals(it.inputs().get("from")) && "5".equals(it.inputs().get("to")))
          .as("killed before call %d: %s", call, other.interruptions.calls())
          .hasSizeBetween(1, 2);
    }
  }

  private void addNodes() {
    cluster.launchGroup("web", 1, 10).service("api", 1.5, 1).pending("api", 5);
    cluster.interruptions.killBeforeCall(Interruptions.NEVER);
    cluster.pass();
  }

  /** Removes all nodes of a group. */
  private void removeNodes(String group) {
    cluster.view(group).members().forEach(member -> cluster.asg.vanish(member.instance()));
    for (Node node : cluster.nodesOf(group)) {
      cluster.swarm.kill(node.id());
      cluster.swarm.removeNode(node.id(), true);
    }
    assertThat(cluster.desired(group)).isZero();
  }
}
