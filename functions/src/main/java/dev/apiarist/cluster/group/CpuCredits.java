package dev.apiarist.cluster.group;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import java.util.Map;

/**
 * What a burstable instance pays for the CPU above its baseline
 * (https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/burstable-credits-baseline-concepts.html,
 * https://aws.amazon.com/ec2/pricing/on-demand/). A T2 instance is throttled instead.
 */
public final class CpuCredits {
  /** For one vCPU and hour, by family. */
  private static final Map<String, Double> DOLLARS = Map.of("t3", 0.05, "t3a", 0.05, "t4g", 0.04);

  /** The vCPUs that an instance may use for free, by size. */
  private static final Map<String, Double> BASELINES =
      Map.of(
          "nano", 0.1, "micro", 0.2, "small", 0.4, "medium", 0.4, "large", 0.6, "xlarge", 1.6,
          "2xlarge", 3.2);

  private CpuCredits() {}

  /** Returns less than zero below the baseline, where the node earns credits for later. */
  public static double dollarsPerHour(Node node, Resources use) {
    String[] type = node.instanceType().split("\\.", 2);
    Double baseline = BASELINES.get(type[type.length - 1]);
    return baseline == null
        ? 0
        : (use.nanoCpus() / 1e9 - baseline) * DOLLARS.getOrDefault(type[0], 0.0);
  }
}
