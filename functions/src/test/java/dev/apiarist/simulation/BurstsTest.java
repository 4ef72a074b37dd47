package dev.apiarist.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services on shared nodes, whose loads come in bursts. */
@Tag("simulation")
class BurstsTest {
  private static final int HOUR = 3600;
  private static final List<String> SERVICES = List.of("shop", "api", "search");

  private record Result(long overloadedSeconds, int launches) {}

  /** Each service needs three tasks, and about once an hour five to ten for some minutes. */
  private static String bursts(int hours, int maxNodes, String words) {
    StringBuilder story = new StringBuilder("cluster seed=1 managers=1 measured\n");
    story.append("group name=web min=2 boot=120 max=%d\n".formatted(maxNodes));
    Random random = new Random(1);
    for (String name : SERVICES) {
      story.append(
          "service name=%s scaleBy=cpu cpuTarget=70 cpu=450 memory=128 start=30 startFirst replicas=3 load=3 min=2 max=12 %s\n"
              .formatted(name, words));
      for (int at = random.nextInt(HOUR); at < hours * HOUR; at += random.nextInt(1200, 5400)) {
        story.append("load at=%d service=%s to=%d\n".formatted(at, name, random.nextInt(5, 11)));
        story.append("load at=%d service=%s to=3\n".formatted(at + random.nextInt(240, 600), name));
      }
    }
    return story.toString();
  }

  private static Result play(String story) {
    World world = new World(Story.parse(story));
    AtomicLong overloaded = new AtomicLong();
    world.everySecond =
        () -> {
          if (world.now >= World.HISTORY) {
            overloaded.addAndGet(
                world.workloads.list().stream()
                    .filter(it -> it.demand.filter(Demand::lacksCpu).isPresent())
                    .count());
          }
        };
    assertThat(world.play()).noneMatch(it -> it.invariant().isPromise());
    assertThat(world.workloads.list()).noneMatch(it -> it.service().isUpdating());
    return new Result(overloaded.get(), world.machines.launched.size());
  }

  @Test
  void theReserveLowersADaysOverloadWithFewMoreLaunches() {
    String end = "end at=" + 24 * HOUR;

    Result with = play(bursts(24, 12, "") + end);
    Result without = play(bursts(24, 12, "noReserve") + end);

    System.out.printf("with the reserve: %s, without: %s%n", with, without);
    assertThat(with.overloadedSeconds()).isLessThan(without.overloadedSeconds());
    assertThat((double) with.launches()).isLessThanOrEqualTo(1.4 * without.launches());
  }

  /** The group has room for 20 tasks, of which nine are needed between the bursts. */
  @Test
  void aReserveThatDoesNotFitStartsNoLoopOfPurchases() {
    String end = "end at=" + 24 * HOUR;

    Result with = play(bursts(24, 5, "") + end);
    Result without = play(bursts(24, 5, "noReserve") + end);

    System.out.printf("with the reserve: %s, without: %s%n", with, without);
    assertThat(with.launches()).isLessThan(2 * without.launches());
  }

  /** The batch fits beside the nine needed tasks, but not beside their reserve. */
  @Test
  void theReserveMakesWayInAGroupThatCannotGrow() {
    play(
        bursts(12, 12, "")
            + """
            service name=batch replicas=0 cpu=450 memory=128
            expect at=45500 service=shop running=4..
            bounds at=45500 group=web min=2 max=5
            scale at=46500 service=batch to=11
            expect at=46800 service=batch running=11
            expect at=46800 service=shop running=3
            expect at=52000 service=batch running=11
            expect at=52000 alarms=0
            end at=52000
            """);
  }

  /** The group has room for eight tasks, and the reserve would take all of it. */
  @Test
  void theReserveLeavesRoomForItsOwnRelease() {
    play(
        """
        cluster seed=1 managers=1 measured
        group name=web min=2 max=2
        service name=shop scaleBy=cpu cpuTarget=90 cpu=450 memory=128 startFirst replicas=3 load=3 min=2 max=8
        """
            + frequentBursts()
            + """
            expect at=24000 service=shop running=7
            release at=24000 service=shop
            end at=24600
            """);
  }

  /** No new node helps the database. It fits beside the needed tasks, but not beside a reserve. */
  @Test
  void theReserveMakesWayForAPinnedTask() {
    play(
        """
        cluster seed=1 managers=1 measured
        group name=web min=2 max=2
        service name=shop scaleBy=cpu cpuTarget=90 cpu=450 memory=128 replicas=3 load=3 min=2 max=8
        service name=db replicas=0 cpu=1000 memory=128 pin
        """
            + frequentBursts()
            + """
            expect at=24000 service=shop running=7
            bounds at=24000 group=web min=2 max=5
            scale at=24000 service=db to=1
            expect at=24300 service=db running=1
            end at=24300
            """);
  }

  /** The shop needs nine tasks for five minutes in every ten, for six hours. */
  private static String frequentBursts() {
    return IntStream.range(0, 36)
        .mapToObj(
            it ->
                "load at=%d service=shop to=9\nload at=%d service=shop to=3\n"
                    .formatted(600 * it, 600 * it + 300))
        .collect(Collectors.joining());
  }
}
