package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.fake.FunctionKilledError;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A relief keeps all its state in Swarm, so only its writes to Swarm divide it into steps. */
@Tag("simulation")
class ReliefInterruptionTest {
  private static final Story STORY =
      Story.parse(
          """
          cluster measured relieve managers=1
          group name=web min=2 max=2
          group name=spare min=1 max=1
          service name=a group=web replicas=2 local useCpu=1400
          service name=b useCpu=10
          service name=c useCpu=10
          service name=d useCpu=10
          service name=e useCpu=10
          service name=f useCpu=10
          service name=g useCpu=10
          service name=h useCpu=10
          use at=0 service=a cpu=1500
          use at=0 service=b cpu=200
          use at=0 service=c cpu=200
          use at=0 service=d cpu=200
          use at=0 service=e cpu=200
          use at=0 service=f cpu=200
          use at=0 service=g cpu=200
          use at=0 service=h cpu=200
          """);

  @Test
  void leavesNoNodePausedOrHotWhereverTheControllerIsKilled() {
    int write = 0;
    while (isKilledBefore(write)) {
      write++;
    }
    assertThat(write).as("the writes of a relief with two nodes and two waves").isGreaterThan(8);
  }

  @Test
  void activatesItsNodesWhenEveryStepFails() {
    AtomicInteger failures = new AtomicInteger();
    World world =
        new World(
            STORY,
            call -> {
              if (call.name().equals("tasksOf")) {
                failures.incrementAndGet();
                throw new DependencyException(ErrorCode.REFUSED, "too many tasks");
              }
              return call.proceed();
            });
    while (world.swarm.view().nodes().stream().noneMatch(Relief::hasPaused)
        && world.now < World.HISTORY + 900) {
      world.runUntil(world.now + 10);
    }
    List<Node> paused = world.swarm.view().nodes().stream().filter(Relief::hasPaused).toList();
    assertThat(paused).isNotEmpty();
    Instant began = world.clock.instant();
    failures.set(0);

    world.runUntil(world.now + 600);

    assertThat(failures).hasPositiveValue();
    assertThat(paused)
        .extracting(it -> world.swarm.node(it.id()))
        .allMatch(it -> it.isSchedulable() || Relief.of(it).orElseThrow().since().isAfter(began));
  }

  private static boolean isKilledBefore(int write) {
    AtomicInteger writes = new AtomicInteger();
    World world =
        new World(
            STORY,
            call -> {
              if (call.caller() == Call.Caller.CONTROLLER
                  && isOfRelief(call)
                  && writes.getAndIncrement() == write) {
                throw new FunctionKilledError(call.name());
              }
              return call.proceed();
            });

    world.runUntil(World.HISTORY + 1500);

    assertThat(world.violations.list()).as("%s", world.trace).isEmpty();
    assertThat(world.relief.hot()).as("%s", world.trace).isEmpty();
    assertThat(Relief.isUnderWay(world.swarm.view().nodes())).isFalse();
    assertThat(world.machines.stream().filter(Machine::isOwnWorker))
        .allMatch(it -> it.is(Node.Availability.ACTIVE));
    return writes.get() > write;
  }

  private static boolean isOfRelief(Call call) {
    return call.name().equals("relieve")
        || (call.name().equals("changeNode")
            && call.argument(NodeChange.class).toString().contains(Relief.LABEL));
  }
}
