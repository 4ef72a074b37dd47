package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.request.AlertLabels;
import dev.apiarist.request.ScaleRequest;
import dev.apiarist.request.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** CloudWatch and Alertmanager. A repeated request is no new event, so the cluster can rest. */
final class LastingAlarms {
  static final Duration ALARM_REPEAT = Duration.ofMinutes(5);

  private static final int SHARE_OF_STORIES = 20;

  private static final class Raised {
    final Pool pool;
    final Line event;
    final long since;
    final long until;
    long repeatsAt;

    Raised(Pool pool, Line event, long since, long until) {
      this.pool = pool;
      this.since = since;
      this.event = event;
      this.until = until;
    }
  }

  private final World world;
  private final List<Raised> raised = new ArrayList<>();

  LastingAlarms(World world) {
    this.world = world;
  }

  /** Gives one group of some stories an alarm or alert for more nodes, for fewer, or for both. */
  static Story add(Story story, long seed, int hours) {
    SplittableRandom random = new SplittableRandom(Long.rotateLeft(seed, 52) ^ 0xa1a2);
    if (random.nextInt(100) >= SHARE_OF_STORIES) {
      return story;
    }
    List<Line> groups = story.all(Kind.GROUP);
    Line group = groups.get(random.nextInt(groups.size()));
    List<Line> lines = new ArrayList<>(story.lines());
    List<Integer> steps =
        List.of(List.of(1), List.of(-1), List.of(-2), List.of(1, -1), List.of(2, -1))
            .get(random.nextInt(5));
    for (int by : steps) {
      lines.add(
          Line.parse(
              "%s at=%d group=%s by=%d%s"
                  .formatted(
                      random.nextBoolean() ? "alarm" : "alert",
                      random.nextInt(Math.max(1800, hours * 3600)),
                      group.text("name"),
                      by,
                      random.nextInt(3) == 0 ? " for=" + random.nextInt(400, 4000) : "")));
    }
    if (steps.getFirst() > 0 && !group.has("max")) {
      // Otherwise the story would mostly simulate the way to the default maximum.
      lines.set(lines.indexOf(group), group.with("max", 10));
    }
    return new Story(lines);
  }

  void raise(Pool pool, Line event, long until) {
    raised.add(new Raised(pool, event, world.now, event.has("for") ? until : World.NEVER));
  }

  boolean endLater() {
    return raised.stream().anyMatch(it -> it.until != World.NEVER);
  }

  boolean concern(Pool pool) {
    return raised.stream().anyMatch(it -> it.pool == pool);
  }

  boolean askForMore(Pool pool) {
    return raised.stream().anyMatch(it -> it.pool == pool && it.event.number("by", 1) > 0);
  }

  /** A request takes time, in which this is called again. */
  void step() {
    for (Raised alarm : List.copyOf(raised)) {
      if (world.now >= alarm.until && raised.remove(alarm)) {
        world.disturb("end of " + alarm.event.without("at"));
      } else if (world.now >= alarm.repeatsAt) {
        alarm.repeatsAt =
            world.now + (alarm.event.kind() == Kind.ALARM ? ALARM_REPEAT.toSeconds() : 900);
        world.functions.request(request(alarm));
      }
    }
  }

  private ScaleRequest request(Raised alarm) {
    ScaleRequest.Direction direction = Events.direction(alarm.event);
    String name = alarm.pool.name() + "-" + direction.word();
    ScaleRequest.Origin origin =
        new ScaleRequest.Origin(
            alarm.event.kind() == Kind.ALARM
                ? ScaleRequest.Source.ALARM
                : ScaleRequest.Source.ALERTMANAGER,
            name,
            // Alertmanager repeats the same notification. Apiarist numbers the repeats of an alarm.
            Optional.of(name + "@" + (alarm.event.kind() == Kind.ALARM ? world.now : alarm.since)),
            "",
            Optional.empty(),
            Sender.named(alarm.event.kind().word() + " " + name));
    return new ScaleRequest.Nodes(
            origin, Node.Role.WORKER, direction, Events.by(alarm.event), alarm.pool.name(), "", "")
        .withAlerts(
            alarm.event.has("about")
                ? List.of(new AlertLabels("", "", alarm.event.text("about")))
                : List.of());
  }
}
