package dev.apiarist.controller.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.BlockVolumes.Options;
import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import dev.apiarist.controller.volume.VolumeStep.Action;
import dev.apiarist.fake.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the rules in all combinations of two nodes, two tasks and the states of a volume. */
class VolumeStepTest {
  private static final Duration LONG = Duration.ofMinutes(7);
  private static final List<String> NODES = List.of("a", "b");
  private static final List<Node.State> STATES =
      List.of(Node.State.READY, Node.State.DOWN, Node.State.UNKNOWN);

  private record Case(
      Volume volume,
      Duration age,
      boolean isWritten,
      List<Node> nodes,
      List<Task> tasks,
      VolumeStep step) {
    Optional<Node> holder() {
      return nodes.stream().filter(it -> it.instance().equals(volume.instance())).findFirst();
    }

    boolean isHolder(Node.State state) {
      return holder().filter(it -> it.state() == state).isPresent();
    }

    boolean isUsed() {
      return !isHolder(Node.State.DOWN)
          && tasks.stream()
              .filter(task -> isOn(task, holder()))
              .anyMatch(
                  task ->
                      volume.state() == State.DETACHING
                          ? task.state() == Task.State.RUNNING
                          : !task.hasEnded());
    }

    List<Node> waiting() {
      return nodes.stream()
          .filter(Node::isReady)
          .filter(
              node -> tasks.stream().anyMatch(it -> it.isDesired() && isOn(it, Optional.of(node))))
          .toList();
    }

    private static boolean isOn(Task task, Optional<Node> node) {
      return node.isPresent() && task.node().equals(node.map(Node::id));
    }
  }

  @Test
  void nobodyLosesAVolumeThatATaskMayStillUse() {
    assertThat(cases())
        .filteredOn(it -> it.isUsed() || it.isHolder(Node.State.UNKNOWN))
        .filteredOn(it -> it.volume.state() != State.ATTACHING)
        .noneMatch(it -> it.step.action().detaches());
  }

  @Test
  void aNodeThatAnswersLosesItByForceOnlyAfterItHadTimeToGiveItBack() {
    assertThat(cases())
        .filteredOn(it -> it.isHolder(Node.State.READY) && it.age.isZero())
        .noneMatch(it -> it.step.action() == Action.FORCE);
  }

  @Test
  void noInstanceLosesItBeforeItsFilesAreWrittenUnlessItsNodeIsDown() {
    assertThat(cases())
        .filteredOn(it -> !it.isHolder(Node.State.DOWN) && it.volume.state() != State.ATTACHING)
        .filteredOn(it -> !it.isWritten && it.age.compareTo(LONG) < 0)
        .noneMatch(it -> it.step.action().detaches());
  }

  @Test
  void isAttachedWhileNobodyHasItToAReadyNodeWithATask() {
    assertThat(cases())
        .filteredOn(it -> it.step.action() == Action.ATTACH)
        .isNotEmpty()
        .allMatch(it -> it.volume.instance().isEmpty())
        .allMatch(it -> it.waiting().contains(it.step.node().orElseThrow()));
  }

  @Test
  void aTaskThatWaitsGetsItUnlessAnotherOneStillUsesIt() {
    assertThat(cases())
        .filteredOn(it -> !it.waiting().isEmpty() && !it.isUsed())
        .filteredOn(it -> !it.isHolder(Node.State.UNKNOWN))
        .filteredOn(it -> it.volume.state() != State.ATTACHING)
        .filteredOn(
            it ->
                it.volume.state() == State.AVAILABLE
                    || it.age.equals(LONG)
                    || (it.isWritten && !it.age.isZero()))
        .isNotEmpty()
        .allMatch(it -> it.step.action() == Action.ATTACH || it.step.action().detaches());
  }

  private static final List<Case> CASES = new ArrayList<>();

  private static List<Case> cases() {
    if (CASES.isEmpty()) {
      List<Optional<Task>> tasks =
          Stream.concat(Stream.of(Optional.<Task>empty()), tasks().stream().map(Optional::of))
              .toList();
      for (Optional<Node> a : states("a")) {
        for (Optional<Node> b : states("b")) {
          List<Node> nodes = Stream.of(a, b).flatMap(Optional::stream).toList();
          for (Optional<Task> first : tasks) {
            for (Optional<Task> second : tasks) {
              List<Task> both = Stream.of(first, second).flatMap(Optional::stream).toList();
              add(volume(State.AVAILABLE, Optional.empty()), Duration.ZERO, false, nodes, both);
              for (String holder : NODES) {
                for (State state : List.of(State.ATTACHING, State.ATTACHED, State.DETACHING)) {
                  Volume volume = volume(state, Optional.of(instance(holder)));
                  add(volume, Duration.ZERO, true, nodes, both);
                  add(volume, Duration.ofSeconds(99), true, nodes, both);
                  add(volume, Duration.ofSeconds(99), false, nodes, both);
                  add(volume, LONG, false, nodes, both);
                }
              }
            }
          }
        }
      }
      assertThat(CASES).hasSize(16 * 21 * 21 * 25);
    }
    return CASES;
  }

  private static void add(
      Volume volume, Duration age, boolean isWritten, List<Node> nodes, List<Task> tasks) {
    VolumeStep step = VolumeStep.next(volume, age, isWritten, nodes, tasks);
    CASES.add(new Case(volume, age, isWritten, nodes, tasks, step));
  }

  private static Volume volume(State state, Optional<InstanceId> instance) {
    Options options = new Options(20, "gp3", Optional.of(3000), "");
    return new Volume(
        "vol-1", "eu-west-1a", "data", options, state, instance, "", false, Instant.EPOCH);
  }

  private static InstanceId instance(String node) {
    return new InstanceId("i-0000000" + node);
  }

  /** Returns a node in each state, and none for a node that was removed. */
  private static List<Optional<Node>> states(String id) {
    List<Optional<Node>> nodes = new ArrayList<>();
    for (Node.State state : STATES) {
      TestCluster cluster = new TestCluster();
      cluster.node(
          id,
          node -> {
            node.state = state;
            node.nodeLabels.put(LabelKeys.INSTANCE, instance(id).value());
          });
      nodes.add(Optional.of(cluster.swarm.node(new NodeId(id))));
    }
    nodes.add(Optional.empty());
    return nodes;
  }

  private static List<Task> tasks() {
    TestCluster cluster = new TestCluster().service("db", 0, 0);
    for (String node : NODES) {
      for (Task.State desired : List.of(Task.State.RUNNING, Task.State.SHUTDOWN)) {
        for (Task.State state :
            List.of(
                Task.State.ASSIGNED,
                Task.State.PREPARING,
                Task.State.RUNNING,
                Task.State.FAILED,
                Task.State.SHUTDOWN)) {
          cluster.task("db", node, state, desired);
        }
      }
    }
    return cluster.swarm.tasks();
  }
}
