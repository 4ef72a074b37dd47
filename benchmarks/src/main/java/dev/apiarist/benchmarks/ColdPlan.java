package dev.apiarist.benchmarks;

import dev.apiarist.benchmarks.function.Median;
import dev.apiarist.cli.Main;
import dev.apiarist.program.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures {@code ./apiarist plan} for a snapshot, in a new JVM with 512 MB of heap. */
final class ColdPlan {
  private static final List<String> FLAGS =
      List.of(
          "-Xmx512m",
          "-XX:TieredStopAtLevel=1",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private ColdPlan() {}

  /**
   * The median time from the start of the process to its end, in milliseconds. A run before the
   * measured ones loads all files into the page cache.
   *
   * @throws IllegalStateException when a run prints no plan
   */
  static double medianMillis(int nodes, int runs) throws IOException {
    Path snapshot = Files.createTempFile("apiarist-bench", ".json");
    try {
      Files.write(snapshot, LargeSwarm.snapshot(nodes));
      run(snapshot);
      double[] millis = new double[runs];
      for (int run = 0; run < runs; run++) {
        long start = System.nanoTime();
        run(snapshot);
        millis[run] = (System.nanoTime() - start) / 1e6;
      }
      return Median.of(millis);
    } finally {
      Files.delete(snapshot);
    }
  }

  private static void run(Path snapshot) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("plan", "--snapshot", snapshot.toString(), "--format", "json"));
    Command.Result plan = Command.run(Duration.ofMinutes(10), Map.of(), command);
    if (!plan.succeeded() || !plan.output().startsWith("{\"simulation\":")) {
      throw new IllegalStateException(
          "this command printed no plan: " + command + "\n" + plan.error());
    }
  }
}
