package dev.apiarist.cluster;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ID of an EC2 instance, such as {@code i-0123456789abcdef0}. AWS never reuses an ID. */
public record InstanceId(String value) {
  /** Precedes an ID in the command that drains and replaces the instance. */
  public static final String REPLACE_COMMAND =
      "aws autoscaling terminate-instance-in-auto-scaling-group"
          + " --no-should-decrement-desired-capacity --instance-id ";

  public InstanceId {
    if (!isWellFormed(value)) {
      throw new IllegalArgumentException(
          "an instance ID is i- and 8 to 17 hexadecimal digits, not '" + value + "'");
    }
  }

  /** A pattern would take a tenth of a pass, which asks each node for its instance many times. */
  private static boolean isWellFormed(String value) {
    boolean matches = value.startsWith("i-") && value.length() >= 10 && value.length() <= 19;
    for (int i = 2; matches && i < value.length(); i++) {
      char digit = value.charAt(i);
      matches = (digit >= '0' && digit <= '9') || (digit >= 'a' && digit <= 'f');
    }
    return matches;
  }

  @Override
  public String toString() {
    return value;
  }

  /** Lists instances in order, for a message. */
  public static String join(Stream<InstanceId> instances, String separator) {
    return instances.map(InstanceId::value).sorted().collect(Collectors.joining(separator));
  }
}
