package dev.apiarist.cluster.use;

import java.util.Map;

/**
 * What a node reports about the containers that it watches between its regular reports.
 *
 * @param key identifies the node's item in the table
 * @param thresholds the {@link CpuThreshold}s that the node has, or gets with its next report
 * @param rises the CPU of the last five or ten seconds, whichever is higher, in thousandths and by
 *     {@link UsageReports#shortId}. It has only the containers that have been above their threshold
 *     for three samples
 */
public record LoadWatch(String key, String thresholds, Map<String, Long> rises) {
  public LoadWatch {
    rises = Map.copyOf(rises);
  }
}
