package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.store.Decision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All services belong to a stack that is locked for the first 20 minutes. */
@Tag("simulation")
class LockedStackTest {
  private static final int LOCKED = 1200;

  private static final String HOT_NODE =
      """
      cluster measured relieve managers=1
      group name=web min=1 max=3
      service name=a useCpu=10
      service name=b useCpu=10
      use at=1 service=a cpu=1000
      use at=1 service=b cpu=1000
      """;

  @Test
  void aReliefWaitsWithoutPausingANode() {
    World world = locked(HOT_NODE);
    world.everySecond = () -> assertThat(world.swarm.view().nodes()).noneMatch(Relief::hasPaused);
    assertThat(journalAt(world, LOCKED - 60))
        .containsOnlyOnce("its relief waits: its stack is being deployed");

    world.everySecond = () -> {};
    assertThat(journalAt(world, LOCKED + 600))
        .anyMatch(it -> it.startsWith("its relief has ended"));
  }

  @Test
  void aReliefThatHasBegunRestartsNothing() {
    World world = start(HOT_NODE);
    world.everySecond =
        () -> {
          if (Relief.isUnderWay(world.swarm.view().nodes())) {
            lock(world);
          }
        };

    assertThat(journalAt(world, LOCKED))
        .containsOnlyOnce("its relief ends early: no update could begin");
  }

  @Test
  void labelsScaleUpButNotDown() {
    World world =
        locked(
            """
            cluster managers=1
            group name=web min=1
            service name=app scaleBy=queue min=1 max=4 load=1
            load at=1 service=app to=3
            load at=300 service=app to=1
            """);
    world.runUntil(World.HISTORY + LOCKED - 60);
    assertThat(world.swarm.service("app").replicas()).hasValue(3);

    world.runUntil(World.HISTORY + LOCKED + 180);
    assertThat(world.swarm.service("app").replicas()).hasValue(1);
  }

  @Test
  void anUnneededNodeStays() {
    World world =
        locked(
            """
            cluster managers=1 consolidateAfter=60
            group name=web min=1
            service name=app replicas=12 cpu=450 memory=128
            scale at=1 service=app to=8
            """);
    assertThat(journalAt(world, LOCKED - 60))
        .containsOnlyOnce("its unneeded nodes stay for now: its stack is being deployed");
    assertThat(world.asg.terminations()).isEmpty();

    world.runUntil(World.HISTORY + LOCKED + 600);
    assertThat(world.asg.terminations()).hasSize(1);
  }

  @Test
  void requestsTerminatingNodesAndTheEndOfASurgeDoNotWait() {
    World world =
        locked(
            """
            cluster managers=1
            group name=web min=2
            service name=app replicas=4
            request-service at=1 service=app by=-1
            terminate at=60
            """);
    world.runUntil(World.HISTORY + 200);

    assertThat(world.swarm.surges()).isNotEmpty();
    assertThat(world.swarm.service("app").hasSurge()).isFalse();
    assertThat(world.swarm.service("app").replicas()).hasValue(3);
  }

  private static World locked(String story) {
    World world = start(story);
    lock(world);
    return world;
  }

  private static void lock(World world) {
    world.swarm.lockStack("shop", world.clock.instant().plusSeconds(LOCKED));
  }

  private static World start(String story) {
    World world = new World(Story.parse(story));
    world.runUntil(World.HISTORY);
    for (Service service : world.swarm.services()) {
      Map<String, String> labels = new HashMap<>(service.labels());
      labels.put(StackDeployment.NAMESPACE, "shop");
      world.swarm.change(service.id(), it -> it.labels(labels));
    }
    return world;
  }

  private static List<String> journalAt(World world, int second) {
    world.runUntil(World.HISTORY + second);
    return world.journal.decisions().stream().map(Decision::reason).toList();
  }
}
