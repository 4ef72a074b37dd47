package dev.apiarist.local.ec2;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sizes and prices of the common instance types: the families c, m and r from generation 5 on,
 * and t from generation 3 on. They follow from a type's name
 * (https://docs.aws.amazon.com/ec2/latest/instancetypes/instance-type-names.html).
 */
public final class InstanceTypes {
  private static final Pattern NAME =
      Pattern.compile(
          "(?<family>([cmr][5-9]|t[3-9])[a-z-]*)\\."
              + "(?<size>nano|micro|small|medium|large|(?<times>\\d{0,2})xlarge)");

  /** The memory of the size {@code large}, which has two processors. */
  private static final Map<Character, Integer> GIB_OF_LARGE =
      Map.of('c', 4, 'm', 8, 'r', 16, 't', 8);

  /**
   * An hour of the size {@code large}, On-Demand in us-east-1 (aws/karpenter-provider-aws {@code
   * pkg/providers/pricing/zz_generated.pricing_aws.go}).
   */
  private static final Map<String, Double> DOLLARS_OF_LARGE =
      Map.of(
          "t4g",
          0.0672,
          "c7g",
          0.0725,
          "m7g",
          0.0816,
          "r7g",
          0.1071,
          "t3",
          0.0832,
          "t3a",
          0.0752,
          "m7i-flex",
          0.09576,
          "c6i",
          0.085,
          "m6i",
          0.096,
          "r6i",
          0.126);

  private InstanceTypes() {}

  /**
   * Returns the size of a type on a host. It has the host's architecture and at most its
   * processors, because an engine counts the real ones. Other types have the size of the host.
   */
  public static Machines.Size size(String type, Machines.Size host) {
    Matcher name = NAME.matcher(type);
    if (!name.matches()) {
      return host;
    }
    int cpus = Math.max(type.startsWith("t") ? 2 : 1, (int) (2 * timesLarge(name)));
    return new Machines.Size(
        Math.min(cpus, host.cpus()),
        (long) (GIB_OF_LARGE.getOrDefault(type.charAt(0), 0) * timesLarge(name) * (1L << 30)),
        host.architecture());
  }

  /** Returns the On-Demand price of an hour in dollars; empty for families without a known one. */
  public static Optional<Double> price(String type) {
    Matcher name = NAME.matcher(type);
    return name.matches()
        ? Optional.ofNullable(DOLLARS_OF_LARGE.get(name.group("family")))
            .map(dollars -> dollars * timesLarge(name))
        : Optional.empty();
  }

  private static double timesLarge(Matcher name) {
    return switch (name.group("size")) {
      case "nano" -> 1 / 16.0;
      case "micro" -> 1 / 8.0;
      case "small" -> 1 / 4.0;
      case "medium" -> 1 / 2.0;
      case "large" -> 1;
      case "xlarge" -> 2;
      default -> 2 * Integer.parseInt(name.group("times"));
    };
  }
}
