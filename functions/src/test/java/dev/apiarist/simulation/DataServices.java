package dev.apiarist.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds services with each kind of data, and the events that could separate them from it. */
final class DataServices {
  private final SplittableRandom random;
  private final List<Line> lines = new ArrayList<>();
  private final int seconds;

  private DataServices(long seed, int seconds) {
    this.random = new SplittableRandom(Long.rotateLeft(seed, 44) ^ 0xda7a);
    this.seconds = seconds;
  }

  /** The fixed seeds get none, because their figures have bounds. Nor do those with sleepers. */
  static boolean areIn(long seed) {
    return seed >= FixedSeeds.FIRST + FixedSeeds.COUNT && seed % 5 % 2 == 1;
  }

  static Story add(Story story, long seed, int hours) {
    return areIn(seed) ? new DataServices(seed, Math.max(1800, hours * 3600)).addTo(story) : story;
  }

  private Story addTo(Story story) {
    lines.addAll(story.lines());
    String group = story.all(Kind.GROUP).getFirst().text("name");
    if (random.nextBoolean()) {
      group = "store";
      line("group name=store min=%d max=4%s".formatted(pick(1, 2, 3), pick("", " spot")));
      if (random.nextBoolean()) {
        line("remove-group group=store" + at());
      }
    }
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      service("d" + i, group);
    }
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      String node = " node=" + random.nextInt(12);
      line(
          pick(
                  "upgrade",
                  "terminate" + node,
                  "crash" + node,
                  "spot" + node,
                  "partition for=300" + node,
                  "request-nodes by=-1 group=" + group)
              + at());
    }
    return new Story(lines);
  }

  private void service(String name, String group) {
    String service =
        "service name=%s %s%s"
            .formatted(name, pick("local", "local", "bind"), pick("", "", "", "", " disposable"));
    String placed = service + pick("", " cpu=500 memory=512") + pick("", " group=" + group);
    String event = " service=" + name + at();
    switch (random.nextInt(8)) {
      case 0 -> line(service + " global group=" + group);
      case 1 -> line(service + " global");
      case 2 -> {
        line(placed + " replicas=3");
        line("scale" + event + " to=" + pick(0, 1, 2));
      }
      case 3 -> {
        line(placed + " replicas=3 scaleBy=queue min=1 max=3 load=3");
        line("load" + event + " to=1");
        return;
      }
      default -> {
        line(placed);
        line(
            pick("crash-task", "release", "deploy", "rollback", "scale to=0", "scale to=2")
                + event);
      }
    }
    if (random.nextInt(3) == 0) {
      int removedAt = random.nextInt(seconds);
      line("remove-service service=%s at=%d".formatted(name, removedAt));
      if (random.nextBoolean()) {
        line("create-service service=%s at=%d".formatted(name, removedAt + pick(30, 1200)));
      }
    }
  }

  private String at() {
    return " at=" + random.nextInt(seconds);
  }

  private void line(String text) {
    lines.add(Line.parse(text));
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
