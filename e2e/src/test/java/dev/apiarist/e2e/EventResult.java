package dev.apiarist.e2e;

import dev.apiarist.e2e.ShopLoad.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares what the client saw during an event with the database.
 *
 * @param all the writes of the whole week so far
 * @param first the index of this event's first write
 * @param rows what {@code orders.py} has noted in each row, by its number
 */
record EventResult(List<Write> all, int first, Map<String, String> rows) {
  static final String HEADER =
      """
      | event | result | writes | failed writes | longest pause | jobs | ended after SIGTERM | failed jobs | lost rows |
      | --- | --- | --- | --- | --- | --- | --- | --- | --- |""";

  List<Write> writes() {
    return all.subList(first, all.size());
  }

  List<Write> failedWrites() {
    return writes().stream().filter(Write::hasFailed).toList();
  }

  List<Write> unfinishedJobs() {
    return jobs("");
  }

  List<Write> retriedJobs() {
    return jobs("retry");
  }

  List<Write> jobsOfStoppingWorkers() {
    return jobs("stopping");
  }

  /** A database that has lost its last rows can give their numbers out again. */
  List<Write> lostRows() {
    Set<String> unclaimed = new HashSet<>(rows.keySet());
    return all.stream().filter(it -> !it.hasFailed() && !unclaimed.remove(it.row())).toList();
  }

  /** The longest time between two acknowledged writes. */
  Duration longestPause() {
    List<Instant> times =
        writes().stream().filter(it -> !it.hasFailed()).map(Write::ended).toList();
    return IntStream.range(1, times.size())
        .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /** The figures under the {@link #HEADER}. */
  String cells() {
    return "%d | %d | %d s | %d | %d | %d | %d"
        .formatted(
            writes().size(),
            failedWrites().size(),
            longestPause().toSeconds(),
            writes().stream().filter(Write::hasJob).count(),
            jobsOfStoppingWorkers().size(),
            unfinishedJobs().size() + retriedJobs().size(),
            lostRows().size());
  }

  private List<Write> jobs(String note) {
    return writes().stream()
        .filter(it -> it.hasJob() && rows.getOrDefault(it.row(), "").equals(note))
        .toList();
  }
}
