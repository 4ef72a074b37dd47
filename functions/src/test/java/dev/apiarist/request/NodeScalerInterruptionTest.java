package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Kills the function before each of its calls to AWS and Docker, then retries the notification like
 * Alertmanager. The final state must be the same as without the interruption.
 */
class NodeScalerInterruptionTest {
  private static final String UP = "/v1/scale-nodes?type=worker&scale=up&by=2";
  private static final String DOWN = "/v1/scale-nodes?type=worker&scale=down&by=2";
  private static final String ONE_DOWN = "/v1/scale-nodes?type=worker&scale=down&by=1";
  private static final String ONE_UP = "/v1/scale-nodes?type=worker&scale=up&by=1";

  @TestFactory
  List<DynamicTest> scalingUpKilledAtAnyCall() {
    return atEveryCall(bench -> send(bench, UP, "a"), "web desired 6");
  }

  @TestFactory
  List<DynamicTest> takingBackSomeLeavingNodesKilledAtAnyCall() {
    return atEveryCall(() -> withLeavingNodes(3), bench -> send(bench, UP, "a"), "web desired 4");
  }

  @TestFactory
  List<DynamicTest> takingBackANodeAndAddingOneKilledAtAnyCall() {
    return atEveryCall(() -> withLeavingNodes(1), bench -> send(bench, UP, "a"), "web desired 5");
  }

  @TestFactory
  List<DynamicTest> scalingDownKilledAtAnyCall() {
    return atEveryCall(bench -> send(bench, DOWN, "a"), "web desired 2");
  }

  @TestFactory
  List<DynamicTest> handingBusyNodesToTheControllerKilledAtAnyCall() {
    return atEveryCall(
        NodeScalerInterruptionTest::busyCluster,
        bench -> {
          send(bench, DOWN, "a");
          assertThat(bench.swarm.nodes()).filteredOn(Removal::isLeaving).hasSize(2);
        },
        "web desired 4");
  }

  @TestFactory
  List<DynamicTest> scalingUpKilledAtAnyCallThenScaledByAnother() {
    return atEveryCall(bench -> sendBoth(bench, UP, ONE_UP), "web desired 7");
  }

  @TestFactory
  List<DynamicTest> scalingDownKilledAtAnyCallThenScaledByAnother() {
    return atEveryCall(bench -> sendBoth(bench, DOWN, ONE_DOWN), "web desired 1");
  }

  @Test
  void aRequestForMoreNodesFirstFinishesAnInterruptedRemoval() {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(
        uninterrupted(DOWN).lastIndexOf("AutoScalingGroups.terminateAndDecrement"));

    sendBoth(bench, DOWN, ONE_UP);

    assertThat(describeFinalState(bench)).contains("web desired 3");
  }

  @TestFactory
  List<DynamicTest> scalingUpKilledAtAnyCallAndAgainOnRetry() {
    return atEveryTwoCalls(UP);
  }

  @TestFactory
  @Tag("simulation")
  List<DynamicTest> scalingDownKilledAtAnyCallAndAgainOnRetry() {
    return atEveryTwoCalls(DOWN);
  }

  @Test
  void resumesAnInterruptedChangeOnlyForALimitedTime() {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(uninterrupted(UP).indexOf("Journal.record"));
    assertThat(attempt(bench, UP, "a")).isEqualTo("killed");
    bench.clock.advance(Duration.ofMinutes(15));

    assertThat(attempt(bench, UP, "a")).endsWith("from 6 to 8");
  }

  @Test
  void neverBlocksAManualRequest() {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(uninterrupted(UP).indexOf("Journal.record"));
    assertThat(attempt(bench, UP, "a")).isEqualTo("killed");
    bench.clock.advance(Duration.ofMinutes(1));

    bench.failing.revive();
    assertThat(bench.post(ONE_UP).summary()).endsWith("from 6 to 7");
    assertThat(attempt(bench, UP, "a")).startsWith("OK: Notification already handled");
  }

  @Test
  void holdsNoGroupWhileItWaitsToFinishAnInterruptedRemoval() {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(
        uninterrupted(DOWN).lastIndexOf("AutoScalingGroups.terminateAndDecrement"));
    assertThat(attempt(bench, DOWN, "a")).isEqualTo("killed");
    bench.clock.advance(Duration.ofMinutes(1));
    Locks.Lock removals = lock(bench, "capacity##removals");
    bench.locks.whileWaiting(
        () -> {
          Locks.Lock web = lock(bench, "capacity#web");
          bench.locks.release(web, web.note());
          bench.locks.release(removals, "");
        });

    assertThat(attempt(bench, ONE_UP, "b")).startsWith("OK: ");
  }

  private static Locks.Lock lock(TestWebhook bench, String key) {
    Instant now = bench.clock.instant();
    return bench.locks.take(key, now, Duration.ofSeconds(45), Duration.ZERO).orElseThrow();
  }

  @Test
  void doesNotMistakeAnotherChangeForItsOwn() {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(
        uninterrupted(UP).indexOf("AutoScalingGroups.setDesiredCapacity"));
    assertThat(attempt(bench, UP, "a")).isEqualTo("killed");
    bench.desired("web", 5);
    bench.clock.advance(Duration.ofMinutes(1));

    assertThat(attempt(bench, UP, "a")).endsWith("from 5 to 7");
  }

  private static List<DynamicTest> atEveryCall(Consumer<TestWebhook> scenario, String reached) {
    return atEveryCall(NodeScalerInterruptionTest::cluster, scenario, reached);
  }

  private static List<DynamicTest> atEveryCall(
      Supplier<TestWebhook> cluster, Consumer<TestWebhook> scenario, String reached) {
    TestWebhook uninterrupted = cluster.get();
    uninterrupted.interruptions.killBeforeCall(Interruptions.NEVER);
    scenario.accept(uninterrupted);
    String expected = describeFinalState(uninterrupted);
    List<String> calls = uninterrupted.interruptions.calls();
    assertThat(expected).contains(reached);
    assertThat(calls).hasSizeGreaterThan(7).contains("Locks.write");
    return Interruptions.testEach(
        calls,
        index -> {
          TestWebhook interrupted = cluster.get();
          interrupted.interruptions.killBeforeCall(index);
          scenario.accept(interrupted);
          assertThat(interrupted.failing.kills()).isEqualTo(1);
          assertThat(describeFinalState(interrupted)).isEqualTo(expected);
        });
  }

  private static List<DynamicTest> atEveryTwoCalls(String target) {
    List<String> calls = uninterrupted(target);
    TestWebhook complete = cluster();
    send(complete, target, "a");
    String expected = describeFinalState(complete);
    return Interruptions.testEach(
        calls,
        first -> {
          int second = 0;
          while (killedTwice(target, first, second, expected)) {
            second++;
          }
          assertThat(second).isGreaterThan(3);
        });
  }

  /** Returns whether the second attempt was killed, too. */
  private static boolean killedTwice(String target, int first, int second, String expected) {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(first);
    assertThat(attempt(bench, target, "a")).isEqualTo("killed");
    bench.clock.advance(Duration.ofMinutes(1));
    bench.interruptions.killBeforeCall(second);
    send(bench, target, "a");
    assertThat(describeFinalState(bench))
        .as("killed again before call %d", second)
        .isEqualTo(expected);
    return bench.failing.kills() == 2;
  }

  private static List<String> uninterrupted(String target) {
    TestWebhook bench = cluster();
    bench.interruptions.killBeforeCall(Interruptions.NEVER);
    assertThat(attempt(bench, target, "a")).startsWith("OK: Changing");
    return bench.interruptions.calls();
  }

  @Test
  void theJournalOfAGroupSaysThatARequestGetsANodeBack() {
    TestWebhook bench = withLeavingNodes(1);

    send(bench, "/v1/scale-nodes?type=worker&scale=up", "a");

    assertThat(bench.journal.decisions())
        .filteredOn(it -> it.isAbout("web"))
        .anyMatch(it -> it.reason().equals("it comes back: more nodes were requested"));
  }

  @Test
  void aRequestLaunchesANodeWhileAFailingOneLeaves() {
    TestWebhook bench = withLeavingNodes(0);
    Node worker =
        bench.swarm.nodes().stream()
            .filter(it -> it.role() == Node.Role.WORKER)
            .findFirst()
            .orElseThrow();
    FailingNode fault =
        new FailingNode(Optional.empty(), bench.clock.instant(), Set.of(), true, "full");
    Node paused = bench.swarm.changeNode(worker.id(), fault.pause());
    bench.swarm.changeNode(
        worker.id(),
        Removal.begin(paused, Removal.Cause.UNNEEDED, bench.clock.instant()).change(Map.of()));
    int before = bench.asg.view().stream().mapToInt(Group::desired).sum();

    send(bench, "/v1/scale-nodes?type=worker&scale=up", "a");

    assertThat(bench.asg.view().stream().mapToInt(Group::desired).sum()).isEqualTo(before + 1);
    assertThat(bench.swarm.node(worker.id())).matches(Removal::isLeaving);
  }

  /** Sends a notification until it succeeds, then repeats it once. */
  private static void send(TestWebhook bench, String target, String alert) {
    assertThat(sendUntilAccepted(bench, target, alert)).startsWith("OK: ");
    bench.clock.advance(Duration.ofSeconds(5));
    assertThat(sendUntilAccepted(bench, target, alert))
        .startsWith("OK: Notification already handled");
  }

  private static String sendUntilAccepted(TestWebhook bench, String target, String alert) {
    String answer = attempt(bench, target, alert);
    for (int second : List.of(1, 30, 31)) {
      if (!answer.startsWith("OK: ")) {
        bench.clock.advance(Duration.ofSeconds(second));
        answer = attempt(bench, target, alert);
      }
    }
    return answer;
  }

  /** Sends another notification before the interrupted one is retried. */
  private static void sendBoth(TestWebhook bench, String target, String other) {
    if (attempt(bench, target, "a").equals("killed")) {
      bench.clock.advance(Duration.ofMinutes(1));
    }
    send(bench, other, "b");
    send(bench, target, "a");
  }

  private static String attempt(TestWebhook bench, String target, String alert) {
    bench.failing.revive();
    try {
      Answer answer = bench.post(target, notification(alert));
      return answer.summary();
    } catch (FunctionKilledError killed) {
      return "killed";
    }
  }

  private static String notification(String alert) {
    return "{\"version\":\"4\",\"groupKey\":\"%s\",\"status\":\"firing\",\"groupLabels\":{}}"
        .formatted(alert);
  }

  private static TestWebhook cluster() {
    TestWebhook bench = new TestWebhook();
    bench.group("managers", Node.Role.MANAGER, 3, 3, 3);
    bench.group("web", Node.Role.WORKER, 0, 9, 4);
    bench.joinWorkers("web");
    bench.service("web", Map.of());
    bench.swarm.settle();
    return bench;
  }

  private static TestWebhook busyCluster() {
    TestWebhook bench = cluster();
    bench.swarm.createService("app", 4, Map.of(), List.of("node.role==worker"));
    bench.swarm.settle();
    return bench;
  }

  private static TestWebhook withLeavingNodes(int count) {
    TestWebhook bench = cluster();
    bench.clients().memory().restart(GroupScaleDown.SHRINKING, "web");
    bench.swarm.nodes().stream()
        .filter(node -> node.role() == Node.Role.WORKER)
        .limit(count)
        .forEach(
            node ->
                bench.swarm.changeNode(
                    node.id(),
                    Removal.begin(node, Removal.Cause.UNNEEDED, bench.clock.instant())
                        .change(Map.of())));
    return bench;
  }

  /** Describes the final state, but not the number of retries or their order. */
  private static String describeFinalState(TestWebhook bench) {
    List<String> lines = new ArrayList<>();
    for (Group group : bench.asg.view()) {
      lines.add(group.shortName() + " desired " + group.desired() + " " + group.members());
    }
    // Nodes that are not cordoned yet are cordoned by the next run of the controller.
    Set<InstanceId> leaving =
        bench.asg.terminations().stream()
            .map(FakeAutoScalingGroups.Termination::instance)
            .collect(Collectors.toSet());
    for (Node node : bench.swarm.nodes()) {
      if (node.instance().filter(leaving::contains).isEmpty()) {
        lines.add(node.id() + " " + node.availability() + " " + node.nodeLabels().keySet());
      }
    }
    lines.add("terminations " + bench.asg.terminations());
    lines.add(
        "done "
            + bench.journal.decisions().stream()
                .filter(decision -> decision.outcome() == Decision.Outcome.DONE)
                .map(decision -> decision.kind() + " " + decision.subject().name() + step(decision))
                .collect(Collectors.toCollection(TreeSet::new)));
    return String.join("\n", lines);
  }

  private static String step(Decision decision) {
    Map<String, String> inputs = decision.inputs();
    return inputs.containsKey("from")
        ? " by " + (Integer.parseInt(inputs.get("to")) - Integer.parseInt(inputs.get("from")))
        : "";
  }
}
