package dev.apiarist.cli.bundled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.LastRouter;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces routers of version 0.5, which do not wait for each other. */
class RouterHandoverTest {
  private final BundledTestStack stack = new BundledTestStack(new RouterStack());
  private final FakeSwarm swarm = stack.engine.swarm;
  private int fewestRouters = Integer.MAX_VALUE;

  @BeforeEach
  void runEarlierRouters() {
    int launched = 0;
    for (Node node : swarm.nodes()) {
      String instance = "i-%017x".formatted(++launched);
      swarm.changeNode(node.id(), NodeChange.labels(Map.of(LabelKeys.INSTANCE, instance)));
    }
    stack.deploy();
    String spec = Json.write(stack.live("router").spec().json());
    stack.engine.services.put(Json.parseObject(spec.replace("ROUTERS=", "UNUSED=")));
    stack.engine.time.pause(Duration.ofMinutes(5));
    var _ = stack.engine.time.repeat(Duration.ofSeconds(10), this::releaseHeldNodes);
    var _ = stack.engine.time.repeat(Duration.ofSeconds(1), this::countRouters);
  }

  private void releaseHeldNodes() {
    for (Node node : swarm.nodes().stream().filter(Node::isHeld).toList()) {
      swarm.changeNode(node.id(), NodeChange.withoutLabel(LabelKeys.HELD));
      swarm.changeNode(node.id(), NodeChange.availability(Node.Availability.ACTIVE));
    }
  }

  private void countRouters() {
    fewestRouters = Math.min(fewestRouters, stack.running("router").size());
  }

  private void assertComplete() {
    assertThat(fewestRouters).isPositive();
    assertThat(stack.running("router")).hasSize(2).allMatch(stack.live("router")::isCurrent);
    assertThat(swarm.nodes()).allMatch(it -> it.isSchedulable() && LastRouter.on(it).isEmpty());
  }

  @Test
  void oneServesWhileEveryNodeChanges() {
    stack.afterWrite =
        () -> {
          swarm
              .nodes()
              .forEach(it -> swarm.changeNode(it.id(), NodeChange.labels(Map.of("rack", "1"))));
          countRouters();
        };

    String output = stack.deploy();

    assertComplete();
    assertThat(output).containsOnlyOnce("is paused until");
    assertThat(stack.deploy("MAXCONN=100")).doesNotContain("paused");
  }

  @Test
  void theNextCommandFinishesAnInterruptedOne() {
    Runnable kill =
        () -> {
          throw new IllegalStateException("killed");
        };
    stack.beforeWrite = kill;
    assertThatThrownBy(stack::deploy).hasMessage("killed");
    stack.beforeWrite = () -> {};
    stack.afterWrite = kill;
    assertThatThrownBy(stack::deploy).hasMessage("killed");
    assertThat(swarm.nodes()).filteredOn(LastRouter::awaitsActivation).hasSize(1);
    stack.afterWrite = () -> {};

    stack.deploy();

    assertComplete();
  }

  @Test
  void aFailedWriteEndsThePause() {
    stack.beforeWrite =
        () -> {
          throw new CommandException("no token");
        };

    assertThatThrownBy(stack::deploy).hasMessage("no token");
    stack.engine.time.pause(Duration.ofMinutes(1));

    assertComplete();
    assertThat(fewestRouters).isEqualTo(2);
  }

  @Test
  void aRefusedPauseChangesNothing() {
    long version = stack.live("router").service().version();
    swarm.failNextNodeChanges(1);

    assertThatThrownBy(stack::deploy).hasMessageContainingAll("cannot pause", "again");

    assertThat(stack.live("router").service().version()).isEqualTo(version);
  }

  @Test
  void oneKeepsServingIfNoOtherRouterStarts() {
    stack.beforeWrite = this::breakPulls;

    assertThatThrownBy(stack::deploy).hasMessageContaining("No such image");
    stack.engine.time.pause(Duration.ofMinutes(5));

    assertThat(fewestRouters).isOne();
  }

  private void breakPulls() {
    stack.engine.registry.fail("haproxy");
    stack.engine.containers.forgetImages();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void pausesNoNodeWhoseActivationCouldStopAnotherTask(int endangered) {
    stallARelease("node.hostname==edge" + endangered);

    assertThat(stack.deploy()).contains("edge" + (3 - endangered) + " is paused until");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void prefersANodeThatNoServiceNeeds(int needed) {
    run("db", "node.hostname==edge" + needed);

    assertThat(stack.deploy())
        .contains("edge" + (3 - needed) + " is paused until")
        .doesNotContain("although");
  }

  @Test
  void warnsIfEachNodeIsNeeded() {
    run("db1", "node.hostname==edge1");
    run("db2", "node.hostname==edge2");

    assertThat(stack.deploy())
        .containsPattern("edge(.) must be paused, although db\\1 can run only on it");
  }

  @Test
  void refusesIfEachActivationCouldStopAnotherTask() {
    stallARelease("node.labels.apiarist.group==edge");

    assertThatThrownBy(stack::deploy)
        .hasMessageContainingAll("on edge1: tasks of agent, whose release", "on edge2: ");

    assertComplete();
  }

  /** The new version can run nowhere, so Swarm would stop the tasks at a write to their nodes. */
  private void stallARelease(String constraint) {
    run("agent", constraint);
    run("agent", "node.hostname==none");
  }

  private void run(String service, String constraint) {
    String spec =
        """
        {"Name": "%s", "Mode": {"Replicated": {"Replicas": 4}},
         "UpdateConfig": {"Parallelism": 1},
         "TaskTemplate": {"ContainerSpec": {"Image": "app"}, "Placement": {"Constraints": ["%s"]}}}
        """
            .formatted(service, constraint);
    stack.engine.services.put(Json.parseObject(spec));
    stack.engine.time.pause(Duration.ofMinutes(1));
  }
}
