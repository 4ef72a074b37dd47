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

/** Replaces routers of version 0.5, which do not wait for each other. */
class RouterHandoverTest {
  private final BundledTestStack stack = new BundledTestStack(new RouterStack());
  private final FakeSwarm swarm = stack.engine.swarm;
  private int fewestRouters = Integer.MAX_VALUE;

  @BeforeEach
  void runEarlierRouters() {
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
    assertThat(swarm.nodes()).filteredOn(LastRouter::awaitsTurn).hasSize(1);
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
  void oneStaysIfNoOtherRouterStarts() {
    stack.beforeWrite =
        () -> {
          stack.engine.registry.fail("haproxy");
          stack.engine.containers.forgetImages();
        };

    assertThatThrownBy(stack::deploy).hasMessageContaining("No such image");
    stack.engine.time.pause(Duration.ofMinutes(5));

    assertThat(fewestRouters).isOne();
    assertThat(swarm.nodes()).filteredOn(LastRouter::awaitsTurn).hasSize(1);
  }
}
