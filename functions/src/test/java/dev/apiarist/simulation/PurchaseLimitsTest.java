package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.pass.Purchases;
import dev.apiarist.pass.Shortage;
import dev.apiarist.store.Decision;
import dev.apiarist.store.LeaseKeys;
import java.time.Duration;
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

  private static final String FAILED_HAND_OVER =
      """
      cluster seed=1 managers=1 balanceZones
      group name=web min=0 max=10 spot priority=10
      group name=demand min=0 max=10
      service name=web replicas=6 cpu=900 start=30
      bad-boot at=0 group=demand
      spot-storm at=0 life=300 for=1200
      """;

  @Test
  void aRepairDoesNotWaitAfterASaving() {
    World world = start(REPAIR);
    world.clients().memory().put(Purchases.REPLACEMENT, "web", true);

    assertThat(journalAt(world, 900)).anyMatch(it -> it.startsWith("it grows from 2 to 3"));
  }

  @Test
  void aRepairWaitsForTheCoolDown() {
    World world = start(REPAIR);
    coolDown(world, 600);

    assertThat(journalAt(world, 540)).noneMatch(it -> it.startsWith("it grows from 2 to 3"));
    assertThat(journalAt(world, 900)).anyMatch(it -> it.startsWith("it grows from 2 to 3"));
  }

  @Test
  void anAutomaticUpgradeWaitsForTheCoolDown() {
    World world = start("cluster managers=1 autoUpgrade\ngroup name=web min=1\nnew-image at=1");
    coolDown(world, 3000);

    assertThat(journalAt(world, 2900)).doesNotContain("all nodes are up to date");
    assertThat(journalAt(world, 3600)).contains("all nodes are up to date");
  }

  @Test
  void anOperatorsUpgradeIgnoresTheCoolDown() {
    World world = start("cluster managers=1\ngroup name=web min=1\nupgrade at=1");
    coolDown(world, 3000);

    assertThat(journalAt(world, 900)).contains("all nodes are up to date");
  }

  @Test
  void aHandOverIsNotUndoneDuringAnInstanceRefresh() {
    World world = start(FAILED_HAND_OVER);
    world.asg.setRefreshing(web(world), true);
    assertThat(isUndoneAt(world, 1200)).isFalse();

    world.asg.setRefreshing(web(world), false);
    assertThat(isUndoneAt(world, 1320)).isTrue();
  }

  @Test
  void aHandOverIsNotUndoneDuringTheCoolDown() {
    World world = start(FAILED_HAND_OVER);
    coolDown(world, 3000);
    assertThat(isUndoneAt(world, 1200)).isFalse();

    world.leases.forget(LeaseKeys.coolDown(web(world)));
    assertThat(isUndoneAt(world, 1320)).isTrue();
  }

  @Test
  void aHandOverIsNotUndoneDuringAShortage() {
    World world = start(FAILED_HAND_OVER);
    List<String> types = world.machines.pool("web").view().own().instanceTypes();
    Shortage shortage = new Shortage(world.clock.instant().plusSeconds(3000), 1, types);
    world.everySecond =
        () -> {
          if (world.journal.decisions().stream()
              .anyMatch(it -> it.reason().contains("another group gets the work"))) {
            world.clients().memory().put(Shortage.KIND, "web", shortage);
          }
        };
    assertThat(isUndoneAt(world, 1200)).isFalse();

    world.everySecond = () -> {};
    world.clients().memory().forget(Shortage.KIND, "web");
    assertThat(isUndoneAt(world, 1320)).isTrue();
  }

  private static boolean isUndoneAt(World world, int second) {
    return journalAt(world, second).stream().anyMatch(it -> it.contains("again: the launches"));
  }

  private static void coolDown(World world, int seconds) {
    world.leases.claim(
        LeaseKeys.coolDown(web(world)), world.clock.instant(), Duration.ofSeconds(seconds));
  }

  private static GroupName web(World world) {
    return world.machines.pool("web").view().own().name();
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
