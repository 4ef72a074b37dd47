package dev.apiarist.benchmarks.use;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the benchmark plays.
 *
 * @param swarms for each swarm and service, thousandths of a CPU followed by MiB of memory
 * @param services the load of services that scale, in any unit
 * @param queues the messages that arrive in each interval
 */
record Loads(Map<String, List<Series>> swarms, List<Series> services, List<Series> queues) {
  private static final int SECONDS = 300;
  private static final int DAY = 86_400 / SECONDS;

  /** Reads {@code tasks-*.txt.gz}, {@code load.txt.gz} and {@code queue.txt.gz}. */
  static Loads read(Path folder) {
    Map<String, List<Series>> swarms = new LinkedHashMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("tasks-.*\\.txt\\.gz"))
          .sorted()
          .forEach(name -> swarms.put(name, Series.read(folder.resolve(name))));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(folder + " is not a readable folder", unreadable);
    }
    if (swarms.isEmpty()) {
      throw new IllegalArgumentException(folder + " has no file tasks-NAME.txt.gz");
    }
    return new Loads(
        swarms,
        Series.read(folder.resolve("load.txt.gz")),
        Series.read(folder.resolve("queue.txt.gz")));
  }

  /** Loads with a daily rhythm, noise and bursts. They are the same in every run. */
  static Loads seeded() {
    Random random = new Random(1);
    Map<String, List<Series>> swarms = new LinkedHashMap<>();
    swarms.put("office hours", swarm(random, 0.4, 0.08, 0.2));
    swarms.put("bursts", swarm(random, 0.15, 0.15, 2));
    List<Series> services =
        List.of(
            curve(random, 14, 100, 0.6, 0.05, 0.2),
            curve(random, 14, 100, 0.4, 0.15, 1),
            curve(random, 14, 100, 0.1, 0.3, 4));
    Series busy = curve(random, 14, 60, 0.5, 0.3, 1);
    Series sparse =
        new Series(
            "sparse", SECONDS, 14 * DAY, _ -> random.nextInt(6) == 0 ? 1 + random.nextInt(3) : 0);
    return new Loads(swarms, services, List.of(busy, sparse));
  }

  /** Most services are small and a few are large. Memory changes far less than CPU. */
  private static List<Series> swarm(Random random, double rhythm, double noise, double bursts) {
    List<Series> all = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      double cpu = Math.min(450, 120 * Math.exp(0.8 * random.nextGaussian()));
      double memory = Math.min(1500, 350 * Math.exp(0.7 * random.nextGaussian()));
      all.add(curve(random, 5, cpu, rhythm, noise, bursts));
      all.add(curve(random, 5, memory, rhythm / 4, noise / 3, 0));
    }
    return all;
  }

  /**
   * @param rhythm how far the daily peak is above the mean, as a share
   * @param noise the standard deviation, as a share. A deviation lasts about half an hour
   * @param bursts how often in a day the load doubles or triples for 10 to 60 minutes
   */
  private static Series curve(
      Random random, int days, double mean, double rhythm, double noise, double bursts) {
    double peakAt = 0.55 + 0.05 * random.nextGaussian();
    double[] values = new double[days * DAY + 1];
    double deviation = 0;
    for (int i = 0; i < values.length; i++) {
      deviation = 0.8 * deviation + 0.6 * noise * random.nextGaussian();
      double daily = 1 + rhythm * Math.cos(2 * Math.PI * ((double) i / DAY - peakAt));
      values[i] = mean * daily * Math.exp(deviation);
    }
    for (int i = 0; i < values.length; i++) {
      if (random.nextDouble() < bursts / DAY) {
        int end = Math.min(values.length, i + 2 + random.nextInt(11));
        double factor = 2 + random.nextDouble();
        IntStream.range(i, end).forEach(during -> values[during] *= factor);
        i = end;
      }
    }
    return new Series("busy", SECONDS, values.length, i -> values[i]);
  }
}
