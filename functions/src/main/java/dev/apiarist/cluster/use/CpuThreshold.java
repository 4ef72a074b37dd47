package dev.apiarist.cluster.use;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The mean CPU above which a node reports some of its containers at once.
 *
 * @param containers those of one service, by {@link UsageReports#shortId}
 * @param wakes whether the node also wakes the controller
 */
public record CpuThreshold(List<String> containers, long milliCpus, boolean wakes) {
  public CpuThreshold {
    containers = containers.stream().sorted().toList();
  }

  /** Returns the text for a node, such as {@code 0123456789ab,ba9876543210 525 wake}. */
  public static String write(List<CpuThreshold> thresholds) {
    return thresholds.stream().map(CpuThreshold::write).sorted().collect(Collectors.joining(";"));
  }

  private String write() {
    return String.join(",", containers) + " " + milliCpus + (wakes ? " wake" : " report");
  }
}
