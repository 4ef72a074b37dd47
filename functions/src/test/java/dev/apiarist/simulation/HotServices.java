package dev.apiarist.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Gives some stories services without reservations whose load makes nodes hot. */
final class HotServices {
  private final SplittableRandom random;
  private final List<Line> lines = new ArrayList<>();

  private HotServices(long seed) {
    random = new SplittableRandom(Long.rotateLeft(seed, 52) ^ 0x407);
  }

  static Story add(Story story, long seed) {
    HotServices hot = new HotServices(seed);
    return hot.chance(12) ? hot.addTo(story) : story;
  }

  private Story addTo(Story story) {
    for (Line line : story.lines()) {
      lines.add(line.kind() == Kind.CLUSTER ? line.with("measured", "").with("relieve", "") : line);
    }
    String group = chance(60) ? " group=" + story.all(Kind.GROUP).getFirst().text("name") : "";
    int at = random.nextInt(600);
    int services = random.nextInt(2, 6);
    for (int i = 0; i < services; i++) {
      String name = "h" + i;
      line(
          "service name=%s useCpu=50 useMemory=100%s".formatted(name, group)
              + pick("", "", " replicas=2", " replicas=4")
              + pick("", "", " startFirst", " rollback", " local", " perNode=1")
              + pick("", " start=15", " start=100"));
      line(
          "use at=%d service=%s %s"
              .formatted(
                  at, name, pick("cpu=500", "cpu=800", "cpu=1200", "cpu=3000", "memory=1800")));
      if (chance(30)) {
        line("use at=%d service=%s cpu=50 memory=100".formatted(at + random.nextInt(2400), name));
      }
    }
    for (int i = random.nextInt(3); i > 0; i--) {
      String service = " service=h" + random.nextInt(services);
      String during = " at=%d when=paused after=%d".formatted(at, random.nextInt(30));
      line(
          pick(
              "only-here at="
                  + at
                  + service
                  + pick("", " exits=15")
                  + pick("", " for=3600", " for=3600"),
              "kill" + during + " write=" + random.nextInt(6),
              "lose-answer" + during + " write=" + random.nextInt(6),
              "lose-table" + during + " for=200",
              "release" + during + service,
              "scale" + during + service + " to=3",
              "terminate" + during + " node=" + random.nextInt(12),
              "upgrade" + during));
    }
    return new Story(lines);
  }

  private void line(String text) {
    lines.add(Line.parse(text));
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
