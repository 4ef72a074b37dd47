package dev.apiarist.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds routers and a service that sleeps, with bursts of requests, releases and lost wakes. */
final class Sleepers {
  private static final int EVERY = 5;

  private final SplittableRandom random;
  private final List<Line> lines = new ArrayList<>();

  private Sleepers(long seed) {
    random = new SplittableRandom(Long.rotateLeft(seed, 28) ^ 0x51ee9);
  }

  /** The fixed seeds get none, because their figures have bounds. */
  static boolean areIn(long seed) {
    return seed >= FixedSeeds.FIRST + FixedSeeds.COUNT && seed % EVERY == 0;
  }

  static Story add(Story story, long seed, int hours) {
    return areIn(seed) ? new Sleepers(seed).add(story, hours > 0 ? hours * 3600 : 3600) : story;
  }

  private Story add(Story story, int seconds) {
    lines.addAll(story.lines());
    Line cluster = story.cluster().with("lostReports", pick(0, 0, 30));
    lines.set(0, cluster.has("lostWakes") ? cluster : cluster.with("lostWakes", pick(0, 50, 100)));
    line("service name=ingress_router" + pick(" global", " replicas=2", " replicas=2 startFirst"));
    line(
        "service name=shop_sleeper sleepAfter=%d replicas=%d%s%s"
            .formatted(
                pick(300, 600),
                pick(1, 1, 2),
                pick("", " cpu=500 memory=256", " cpu=1500 memory=512"),
                pick("", " startFirst", " start=45")));
    for (int at : random.ints(seconds / 600, 0, seconds).sorted().toArray()) {
      event(at);
    }
    return new Story(lines);
  }

  private void event(int at) {
    String event = " at=" + at + " service=shop_sleeper";
    int later = at + random.nextInt(200);
    line("call" + event + pick("", "", " for=60", " for=400", " stream for=900"));
    switch (random.nextInt(12)) {
      case 0 -> line("release" + event);
      case 1 -> line("release at=%d service=shop_sleeper when=asleep".formatted(later));
      case 2 -> line("bad-release" + event + " for=300");
      case 3 -> line(pick("scale", "deploy") + event + " to=" + pick(0, 1, 3));
      case 4 -> line("reload at=" + later);
      case 5 -> line("old-router at=%d for=%d".formatted(later, pick(100, 900)));
      case 6 -> line("release service=ingress_router at=" + later);
      case 7 -> line("kill at=%d write=%d".formatted(at, random.nextInt(6)));
      case 8 -> line("lose-table at=%d for=30".formatted(at));
      default -> {}
    }
  }

  private void line(String text) {
    lines.add(Line.parse(text));
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
