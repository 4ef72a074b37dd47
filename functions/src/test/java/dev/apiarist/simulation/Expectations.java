package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the lines {@code expect} of a story:
 *
 * <pre>
 * expect group=web nodes=2 types=2x4,4x8          its instances that do not terminate
 * expect service=app running=4 fewest=4           its tasks now, and the fewest during the history
 * expect launches=1 terminations=0 increases=1    of workers, during the history
 * expect managers=3 elections=0                   in Raft now, and during the history
 * expect outdated=0 foreign=0                     nodes
 * expect hot=0 restarts=2                         nodes now, and tasks that relief has restarted
 * expect disks=1                                  that have outlived their instances, now
 * expect upgrade=done takeover=stopped
 * expect at=600 journal="is not needed" once="cannot run" noJournal="is draining"
 * expect service=app minutesShort=..5 spread=2    below its replicas so far, and its nodes now
 * expect paused=0 sick=0                          workers that do not terminate
 * expect alarms=1.. about=m5 saying="is Down"     so far; about a service, a group or a machine
 * expect doctor="is Down" noDoctor="cannot run"   in its problems now
 * </pre>
 *
 * <p>Each count may be a {@link Range}.
 */
final class Expectations {
  private static final Set<String> SUBJECTS = Set.of("at", "group", "service", "about", "saying");

  private final World world;
  private final List<Line> lines;
  private final Map<ServiceId, Integer> fewest = new HashMap<>();
  private final Map<Line, Integer> secondsShort = new HashMap<>();
  private final List<Line> checked = new ArrayList<>();
  private final List<String> differences = new ArrayList<>();

  Expectations(World world) {
    this.world = world;
    lines = world.story.all(Kind.EXPECT).stream().distinct().toList();
  }

  boolean hasMore() {
    return lines.stream().anyMatch(line -> World.HISTORY + line.number("at", 0) > world.now);
  }

  void step() {
    for (Line line : lines) {
      if (line.has("fewest") && world.now >= World.HISTORY) {
        fewest.merge(workload(line).id, workload(line).running().size(), Math::min);
      }
      if (line.has("minutesShort")
          && world.now >= World.HISTORY
          && workload(line).serving().size() < workload(line).wanted) {
        secondsShort.merge(line, 1, Integer::sum);
      }
      if (line.has("at") && World.HISTORY + line.number("at", 0) == world.now) {
        check(line);
      }
    }
  }

  void checkAtEnd() {
    lines.stream().filter(line -> !line.has("at")).forEach(this::check);
  }

  /** Returns every difference, and the lines that the story has not reached. */
  Stream<String> unmet() {
    return Stream.concat(
        differences.stream(),
        lines.stream()
            .filter(it -> !checked.contains(it))
            .map(it -> it + ", but it is not reached"));
  }

  private void check(Line line) {
    checked.add(line);
    world.violations.arm(Invariant.EXPECTATION);
    line.values()
        .forEach(
            (key, expected) -> {
              Object actual = SUBJECTS.contains(key) ? expected : actual(line, key);
              if (!matches(expected, actual)) {
                differences.add(line + ", but " + key + " is " + actual);
                world.violations.report(Invariant.EXPECTATION, key, line + ", but it is " + actual);
              }
            });
  }

  private static boolean matches(String expected, Object actual) {
    return Range.parse(expected)
        .map(it -> it.contains(actual))
        .orElseGet(() -> expected.equalsIgnoreCase(actual.toString()));
  }

  private Object actual(Line line, String key) {
    Stream<Machine> workers = world.machines.launched.stream().filter(Machine::isOwnWorker);
    Instant history = MutableClock.START.plusSeconds(World.HISTORY);
    return switch (key) {
      case "nodes" -> world.machines.pool(line.text("group")).view().instancesInDesiredCapacity();
      case "types" ->
          workers
              .filter(it -> it.pool.name().equals(line.text("group")) && !it.isTerminating())
              .map(it -> it.size.name())
              .sorted()
              .collect(Collectors.joining(","));
      case "disks" -> world.disks.detached().size();
      case "hot" -> world.relief.hot().size();
      case "passes" -> world.functions.passes;
      case "restarts" -> world.relief.restarts;
      case "increases" -> world.capacity.increases;
      case "managers" -> world.machines.stream().filter(Machine::isRaftMember).count();
      case "elections" -> world.heartbeats.elections;
      case "running" -> workload(line).running().size();
      case "fewest" -> fewest.getOrDefault(workload(line).id, 0);
      case "minutesShort" -> Math.ceilDiv(secondsShort.getOrDefault(line, 0), 60);
      case "spread" -> workload(line).serving().stream().map(Task::node).distinct().count();
      case "paused" ->
          workers.filter(it -> it.isInService() && it.is(Node.Availability.PAUSE)).count();
      case "sick" -> workers.filter(it -> !it.isTerminating() && world.badDays.isSick(it)).count();
      case "alarms" -> alarms(line);
      case "doctor" -> problems(line.text(key), true);
      case "noDoctor" -> problems(line.text(key), false);
      case "launches" -> workers.filter(it -> !it.instance.launchedAt().isBefore(history)).count();
      case "terminations" ->
          workers.filter(it -> it.isTerminating() && it.terminatedAt >= World.HISTORY).count();
      case "outdated" -> world.machines.stream().filter(Machine::isOutOfDate).count();
      case "foreign" ->
          world.machines.stream().filter(it -> !it.isOwn() && it.node.isPresent()).count();
      case "upgrade" ->
          Upgrade.read(world.clients().memory()).map(it -> it.status().name()).orElse("none");
      case "takeover" ->
          Takeover.read(world.clients().memory()).map(it -> it.status().name()).orElse("none");
      case "journal" -> entries(line.text(key), count -> count > 0);
      case "once" -> entries(line.text(key), count -> count == 1);
      case "noJournal" -> entries(line.text(key), count -> count == 0);
      default -> throw new IllegalStateException("no expectation: " + key);
    };
  }

  /** Returns the words themselves if the right number of entries has them. */
  private String entries(String words, Predicate<Long> isRight) {
    long count =
        world.journal.decisions().stream().filter(it -> it.reason().contains(words)).count();
    return isRight.test(count) ? words : "in " + count + " entries";
  }

  private long alarms(Line line) {
    String about = line.text("about");
    List<String> names =
        world.machines.launched.stream()
            .map(Machine::names)
            .filter(it -> it.contains(about))
            .findFirst()
            .orElse(List.of(about));
    return world
        .alarms()
        .filter(it -> about.isEmpty() || names.stream().anyMatch(it::isAbout))
        .filter(it -> it.reason().contains(line.text("saying")))
        .count();
  }

  /**
   * Returns the words themselves if {@code doctor} is right about them, or else all that it says.
   */
  private String problems(String words, boolean areWanted) {
    List<String> all =
        world.functions.doctor().stream()
            .map(it -> "%s: %s: %s".formatted(it.subject(), it.what(), it.action()))
            .toList();
    return all.stream().anyMatch(it -> it.contains(words)) == areWanted ? words : all.toString();
  }

  private Workload workload(Line line) {
    return world.workloads.of(new ServiceId(line.text("service")));
  }
}
