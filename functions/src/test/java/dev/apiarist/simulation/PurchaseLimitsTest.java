package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.pass.Purchases;
import dev.apiarist.store.Decision;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds back the purchases that no plan makes. */
@Tag("simulation")
class PurchaseLimitsTest {
  private static final String REPAIR =
      """
      cluster seed=1 managers=1
      group name=web min=2 max=2
      service name=web replicas=4 cpu=900
      sick at=1 node=1 exits=10
      """;

  @Test
  void aRepairDoesNotWaitAfterASaving() {
    World world = start(REPAIR);
    world.clients().memory().put(Purchases.REPLACEMENT, "web", true);

    assertThat(journalAt(world, 900)).anyMatch(it -> it.startsWith("it grows from 2 to 3"));
  }

  private static World start(String story) {
    World world = new World(Story.parse(story));
    world.runUntil(World.HISTORY);
    return world;
  }

  private static List<String> journalAt(World world, int second) {
    world.runUntil(World.HISTORY + second);
    return world.journal.decisions().stream().map(Decision::reason).toList();
  }
}
