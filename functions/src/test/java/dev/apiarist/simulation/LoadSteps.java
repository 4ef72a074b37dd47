package dev.apiarist.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds a service that scales by CPU and reserves too little, with steps of load and lost wakes. */
final class LoadSteps {
  private final SplittableRandom random;

  private LoadSteps(long seed) {
    random = new SplittableRandom(Long.rotateLeft(seed, 20) ^ 0x57e95);
  }

  /** Foreign nodes do not report their use, so their stories stay as they are. */
  static Story add(Story story, long seed, int hours) {
    LoadSteps steps = new LoadSteps(seed);
    return steps.random.nextInt(100) < 15 && story.all(Kind.FOREIGN).isEmpty()
        ? steps.add(story, hours > 0 ? hours * 3600 : 1800)
        : story;
  }

  private Story add(Story story, int seconds) {
    List<Line> lines = new ArrayList<>();
    story.lines().forEach(line -> lines.add(line.kind() == Kind.CLUSTER ? cluster(line) : line));
    lines.add(
        Line.parse(
            "service name=busy scaleBy=cpu replicas=2 min=2 max=%d load=2 noise=%d%s%s"
                .formatted(
                    pick(6, 10, 30),
                    pick(0, 0, 5),
                    pick("", "", " cpu=250"),
                    pick("", " startFirst", " start=30"))));
    for (int at : random.ints(1 + random.nextInt(3), 0, seconds).sorted().toArray()) {
      lines.add(Line.parse("load at=%d service=busy to=%d".formatted(at, pick(1, 4, 8, 12, 20))));
    }
    return new Story(lines);
  }

  private Line cluster(Line line) {
    Line measured = line.with("measured", "").with("lostWakes", pick(0, 0, 50, 100));
    return random.nextInt(100) < 70 ? measured.with("relieve", "") : measured;
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
