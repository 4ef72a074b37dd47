package dev.apiarist.node;

import static dev.apiarist.fake.TaskTemplates.withHostPorts;
import static dev.apiarist.fake.TaskTemplates.withMaxReplicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.node.removal.WorkerChooser;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class GroupScaleDownTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.workers(3);

  @Nested
  class WhenTasksMustFitElsewhere {
    private static final TaskTemplate ONE_PER_NODE = withMaxReplicas(1);
    private static final TaskTemplate PORT = withHostPorts(new TaskTemplate.HostPort("tcp", 80));

    @Test
    void keepsNodesWhoseTasksFitNowhereElse() {
      service("web", 3, ONE_PER_NODE);

      GroupScaleDown.Result removal = shrinkWhereTasksFit();

      assertThat(removal.leaving()).isEmpty();
      assertThat(removal.shortfall())
          .get()
          .asString()
          .startsWith("web would lack room for 1 task: no suitable node");
      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(shrink(1).leaving()).hasSize(1);
    }

    @Test
    void holdsForACallWithoutForce() {
      service("web", 2, ONE_PER_NODE);
      service("api", 3, TaskTemplate.PLAIN);

      GroupScaleDown.Result removal =
          cluster.request(group -> cluster.scaleDown().removeWorkers(group, 2, Requester.CALL));

      assertThat(cluster.asg.terminations()).hasSize(1);
      assertThat(removal.shortfall())
          .get()
          .asString()
          .startsWith("1 of 2 leave: web would lack room for 1 task")
          .endsWith("To remove a node anyway, add force=true");
    }

    @Test
    void movesTasksToTheNodesOfASizeAtItsMinimum() {
      cluster.asg.resize(cluster.web, 3, 8);
      GroupName large = cluster.addSize(8, 1);
      InstanceId instance = cluster.asg.view(large).members().getFirst().instance();
      service("web", 4, TaskTemplate.PLAIN);

      assertThat(shrink(1).leaving()).containsExactly(instance);
    }

    @Test
    void keepsNodesWhosePortsAreTakenElsewhere() {
      service("web", 2, PORT);
      service("api", 1, PORT);

      assertThat(shrinkWhereTasksFit().leaving()).isEmpty();
    }

    @Test
    void removesANodeWhoseTasksFitElsewhere() {
      service("web", 2, ONE_PER_NODE);
      service("api", 3, TaskTemplate.PLAIN);

      GroupScaleDown.Result removal = shrinkWhereTasksFit(2);

      assertThat(removal.leaving()).hasSize(1);
      assertThat(removal.shortfall())
          .get()
          .asString()
          .startsWith("1 of 2 leave: web would lack room for 1 task: no suitable node");
    }

    @Test
    void doesNotUseTheSameRoomTwice() {
      service("web", 4, withMaxReplicas(2));
      assertThat(shrinkWhereTasksFit().leaving()).hasSize(1);
      cluster.runUntilIdle();

      assertThat(shrinkWhereTasksFit().leaving()).isEmpty();
    }

    @Test
    void reservesRoomForTasksOfLeavingNodes() {
      service("web", 3, withMaxReplicas(2));
      assertThat(shrinkWhereTasksFit().leaving()).hasSize(1);

      assertThat(shrinkWhereTasksFit().leaving()).isEmpty();
    }

    private void service(String name, int replicas, TaskTemplate template) {
      ServiceId id = cluster.swarm.createService(name, replicas, Map.of(), List.of());
      cluster.swarm.change(id, it -> it.template(template));
      cluster.swarm.settle();
    }

    private GroupScaleDown.Result shrinkWhereTasksFit() {
      return shrinkWhereTasksFit(1);
    }

    private GroupScaleDown.Result shrinkWhereTasksFit(int count) {
      return cluster.request(
          group -> cluster.scaleDown().removeWorkers(group, count, Requester.ALARM));
    }
  }

  @Nested
  class WhenChoosingNodes {
    @Test
    void prefersTheNodeWithTheFewestTasks() {
      cluster.swarm.createService("web", 5, Map.of(), List.of());
      cluster.swarm.settle();
      InstanceId least = workers.get(2);
      assertThat(cluster.swarm.servingOn(cluster.node(least).id())).hasSize(1);

      assertThat(shrink(1).leaving()).containsExactly(least);
    }

    @Test
    void doesNotPreferANodeThatIsPausedForARollback() {
      ServiceId web = cluster.swarm.createService("web", 5, Map.of(), List.of());
      cluster.swarm.settle();
      NodeId busy = cluster.node(workers.getFirst()).id();
      cluster.swarm.changeNode(busy, GroupScaleDown.cordon(cluster.clock.instant()));
      cluster.swarm.changeNode(busy, NodeChange.labels(Map.of(LabelKeys.PAUSED_FOR, web.value())));

      assertThat(shrink(1).leaving()).containsExactly(workers.get(2));
    }

    @Test
    void keepsOneOfTheTwoNodesThatAServiceCanUse() {
      List<InstanceId> labelled = workers.subList(0, 2);
      labelled.forEach(it -> label(it, "db"));
      cluster.swarm.createService("db", 1, Map.of(), List.of("node.labels.db==true"));
      cluster.swarm.settle();

      GroupScaleDown.Result removal = shrink(3);

      assertThat(removal.leaving()).hasSize(2).contains(workers.get(2));
      assertThat(removal.shortfall()).get().asString().contains("db can run only here");
    }

    @Test
    void prefersInstancesWithoutTasks() {
      cluster.swarm.createService("web", 6, Map.of(), List.of());
      cluster.swarm.settle();
      InstanceId unjoined = cluster.launch(1).getFirst();
      cluster.swarm.kill(cluster.node(workers.get(1)).id());
      cluster.swarm.changeNode(
          cluster.node(workers.get(2)).id(), NodeChange.availability(Node.Availability.PAUSE));

      assertThat(shrink(3).leaving())
          .containsExactlyInAnyOrder(workers.get(1), unjoined, workers.get(2));
    }

    @Test
    void avoidsANodeWithWhichTheManagersHaveNotSpokenYet() {
      cluster.swarm.state(cluster.node(workers.getFirst()).id(), Node.State.UNKNOWN);

      assertThat(shrink(1).leaving()).containsExactly(workers.get(1));
    }

    @Test
    void avoidsANodeWhoseTaskFitsNowhereElse() {
      cluster.swarm.createService("web", 5, Map.of(), List.of());
      cluster.swarm.settle();
      cluster.swarm.createService(
          "pinned", 1, Map.of(), List.of("node.labels.apiarist.instance==" + workers.get(2)));
      cluster.swarm.createService(
          "more", 4, Map.of(), List.of("node.labels.apiarist.instance!=" + workers.get(2)));
      cluster.swarm.settle();
      assertThat(cluster.swarm.servingOn(cluster.node(workers.get(2)).id()).size())
          .isLessThan(cluster.swarm.servingOn(cluster.node(workers.get(0)).id()).size());

      assertThat(shrink(1).leaving()).doesNotContain(workers.get(2));
    }

    @Test
    void avoidsTheOnlyNodeThatAPendingTaskCouldUse() {
      TaskTemplate.HostPort port = new TaskTemplate.HostPort("tcp", 80);
      ServiceId web = cluster.swarm.createService("web", 3, Map.of(), List.of());
      ServiceId queue =
          cluster.swarm.createService("queue", 1, Map.of(), List.of("node.labels.queue==true"));
      List.of(web, queue).forEach(it -> cluster.swarm.change(it, draft -> draft.hostPort(port)));
      cluster.swarm.settle();
      label(workers.getFirst(), "queue");

      assertThat(shrink(1).leaving()).containsExactly(workers.get(1));
    }

    @Test
    void startsInTheZoneWithTheMostNodes() {
      InstanceId fourth = cluster.workers(1).getFirst();
      ServiceId web = cluster.swarm.createService("web", 4, Map.of(), List.of());
      cluster.swarm.change(web, it -> it.template(withMaxReplicas(1)));
      cluster.swarm.settle();
      cluster.swarm.createService(
          "more", 1, Map.of(), List.of("node.labels.apiarist.instance==" + workers.getFirst()));
      cluster.swarm.settle();

      assertThat(shrink(2).leaving()).startsWith(fourth).doesNotContain(workers.getFirst());
    }

    @Test
    void makesTheSameChoiceEveryTime() {
      assertThat(shrink(1).leaving()).containsExactly(workers.getFirst());
    }

    @Test
    void neverChoosesManagers() {
      NodeId manager =
          cluster.node(cluster.asg.view(cluster.managers).members().getFirst().instance()).id();
      new WorkerChooser(cluster.cluster())
          .removeUnneeded(
              new ClusterState(cluster.cluster(), new HashMap<>(), true),
              cluster.asg.view(cluster.managers),
              List.of(
                  new CapacityPlan.NodeRemoval(
                      manager,
                      cluster.asg.view(cluster.managers),
                      false,
                      List.of(),
                      "idle",
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty())),
              Set.of());

      assertThat(cluster.journal.decisions(DecisionKind.SCALE_DOWN))
          .extracting(Decision::reason)
          .containsExactly("managers are never chosen for scale-down");
      assertThat(cluster.asg.terminations()).isEmpty();
    }
  }

  @Nested
  class ANodeThatMustStay {
    private final InstanceId home = workers.getFirst();

    @Test
    void isKeptForItsLocalVolumeThoughOthersAreBusier() {
      serviceOn(home, "db", 1);
      cluster.swarm.mountVolume(new ServiceId("service-db"));
      serviceOn(workers.get(1), "web", 2);
      serviceOn(workers.get(2), "api", 3);

      assertThat(shrink(1).leaving()).containsExactly(workers.get(1));
    }

    @Test
    void isKeptForItsLocalVolumeThoughItIsDown() {
      serviceOn(home, "db", 1);
      cluster.swarm.mountVolume(new ServiceId("service-db"));
      setAvailability(workers.get(1), Node.Availability.PAUSE);
      cluster.swarm.kill(cluster.node(home).id());
      cluster.swarm.settle();

      assertThat(shrink(1).leaving()).containsExactly(workers.get(1));
    }

    @Test
    void isKeptWhenItIsDownForSoLongThatItsVolumesAreUnknown() {
      cluster.swarm.kill(cluster.node(home).id());
      cluster.clock.advance(Duration.ofHours(24));

      assertThat(shrink(1).leaving()).containsExactly(workers.get(1));
    }

    @Test
    void isKeptForItsLabelThoughItIsEmpty() {
      protect(home);
      serviceOn(workers.get(1), "web", 1);
      serviceOn(workers.get(2), "api", 1);

      assertThat(shrink(3).leaving()).containsExactly(workers.get(1), workers.get(2));
    }

    @Test
    void isReportedWithTheReasonWhenNoOtherCanBeRemoved() {
      workers.forEach(GroupScaleDownTest.this::protect);

      GroupScaleDown.Result removal = shrink(1);

      assertThat(removal.leaving()).isEmpty();
      assertThat(removal.shortfall())
          .get()
          .asString()
          .contains(home + " must stay: it has the label apiarist.protect=true");
      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(3);
      assertThat(cluster.journal.decisions(DecisionKind.SCALE_DOWN)).hasSize(1);
      cluster
          .journal
          .assertDecisions(DecisionKind.SCALE_DOWN, Subject.group("web"), Decision.Outcome.REFUSED)
          .flatExtracting(Decision::concerns)
          .contains(Subject.of(home));
    }

    @Test
    void staysWhenDesiredCapacityIsLowered() {
      protect(home);
      cluster.asg.setDesiredCapacity(cluster.web, 0);
      cluster.run(Duration.ofMinutes(20));

      assertThat(cluster.state(home)).isEqualTo("InService");
      assertThat(cluster.asg.view(cluster.web).members()).hasSize(1);
    }

    @Test
    void isRemovedWhenItsInstanceIsTerminated() {
      protect(home);
      cluster.asg.terminate(home, true);
      cluster.runUntilIdle();

      assertThat(cluster.state(home)).isEqualTo("gone");
      assertThat(cluster.swarm.nodesOf(home)).isEmpty();
    }

    @Test
    void isRemovedWhenItsGroupIsDeleted() {
      protect(home);
      cluster.asg.delete(cluster.web);

      cluster.pass();

      assertThat(cluster.asg.terminations())
          .extracting(FakeAutoScalingGroups.Termination::instance)
          .containsExactlyInAnyOrderElementsOf(workers);
    }

    private void serviceOn(InstanceId instance, String name, int replicas) {
      List<InstanceId> others = workers.stream().filter(it -> !it.equals(instance)).toList();
      others.forEach(it -> setAvailability(it, Node.Availability.PAUSE));
      cluster.swarm.createService(name, replicas, Map.of(), List.of("node.role==worker"));
      cluster.swarm.settle();
      others.forEach(it -> setAvailability(it, Node.Availability.ACTIVE));
    }

    private void setAvailability(InstanceId instance, Node.Availability availability) {
      cluster.swarm.changeNode(
          cluster.node(instance).id(),
          new NodeChange(Optional.of(availability), Optional.empty(), Map.of(), Set.of()));
    }
  }

  @Nested
  class ANodeThatIsChosen {
    @Test
    void isCordonedAndTerminatedAndDesiredCapacityIsLowered() {
      InstanceId removed = shrink(1).leaving().getFirst();

      assertThat(cluster.node(removed).availability()).isEqualTo(Node.Availability.PAUSE);
      assertThat(cluster.asg.terminations())
          .containsExactly(new FakeAutoScalingGroups.Termination(removed, true));
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(2);
      assertThat(cluster.journal.decisions(DecisionKind.SCALE_DOWN))
          .singleElement()
          .satisfies(
              decision -> {
                assertThat(decision.subject().name()).isEqualTo(removed.value());
                assertThat(decision.inputs()).containsKeys("serving", "state");
              });
    }

    @Test
    void isRemovedWhileItsTasksRunElsewhere() {
      cluster.swarm.createService("web", 6, Map.of(), List.of());
      cluster.swarm.settle();
      InstanceId removed = shrink(1).leaving().getFirst();
      cluster.runUntilIdle();

      assertThat(cluster.state(removed)).isEqualTo("gone");
      assertThat(cluster.swarm.nodesOf(removed)).isEmpty();
      assertThat(cluster.asg.view(cluster.web).members()).hasSize(2);
    }

    @Test
    void staysActiveWhenItsInstanceCannotBeTerminated() {
      cluster.asg.failTerminations(ErrorCode.BUSY);

      assertThatThrownBy(() -> shrink(1))
          .isInstanceOfSatisfying(
              DependencyException.class,
              failed -> assertThat(failed.code()).isEqualTo(ErrorCode.BUSY));
      assertThat(cluster.node(workers.getFirst()).availability())
          .isEqualTo(Node.Availability.ACTIVE);
      assertThat(cluster.node(workers.getFirst()).nodeLabels())
          .doesNotContainKey(LabelKeys.CORDONED);
    }

    @Test
    void isUncordonedWhenNoTerminationFollows() {
      cluster.swarm.changeNode(
          cluster.node(workers.getFirst()).id(),
          new NodeChange(
              Optional.of(Node.Availability.PAUSE),
              Optional.empty(),
              Map.of(LabelKeys.CORDONED, cluster.clock.instant().toString()),
              Set.of()));
      cluster.pass();
      assertThat(cluster.node(workers.getFirst()).availability())
          .isEqualTo(Node.Availability.PAUSE);
      cluster.clock.advance(Duration.ofMinutes(4));
      cluster.pass();

      assertThat(cluster.node(workers.getFirst()).availability())
          .isEqualTo(Node.Availability.ACTIVE);
    }
  }

  @Nested
  class AGroupIsNotScaledDown {
    @Test
    void duringAnInstanceRefresh() {
      cluster.asg.setRefreshing(cluster.web, true);

      assertThat(shrink(1).shortfall().orElseThrow())
          .startsWith("an instance refresh is in progress. Cancel it");
      assertThat(cluster.asg.terminations()).isEmpty();
      assertThat(cluster.journal.decisions(DecisionKind.SCALE_DOWN))
          .singleElement()
          .extracting(Decision::outcome)
          .isEqualTo(Decision.Outcome.REFUSED);
    }

    @Test
    void whileItsTerminateProcessIsSuspended() {
      cluster.asg.suspend(cluster.web, "Terminate");

      assertThat(shrink(1).shortfall()).contains("its process Terminate is suspended");
      assertThat(cluster.asg.terminations()).isEmpty();
    }

    @Test
    void atItsMinimum() {
      shrink(3);

      assertThat(shrink(1).shortfall()).contains("the group is at its minimum of 0");
      assertThat(cluster.asg.terminations()).hasSize(3);
    }

    @Test
    void whileNoManagerAnswers() {
      cluster.swarm.setUnresponsive(true);

      assertThatThrownBy(() -> shrink(1)).isInstanceOf(DependencyException.class);
      assertThat(cluster.asg.terminations()).isEmpty();
    }
  }

  @Test
  void reportsWhyFewerNodesLeaveThanRequested() {
    GroupScaleDown.Result removal = shrink(5);

    assertThat(removal.leaving()).hasSize(3);
    assertThat(removal.shortfall()).contains("3 of 5 leave: the group's minimum is 0");
  }

  private void protect(InstanceId instance) {
    label(instance, LabelKeys.PROTECT);
  }

  private void label(InstanceId instance, String label) {
    cluster.swarm.changeNode(
        cluster.node(instance).id(),
        new NodeChange(Optional.empty(), Optional.empty(), Map.of(label, "true"), Set.of()));
  }

  private GroupScaleDown.Result shrink(int count) {
    return cluster.shrink(count);
  }
}
