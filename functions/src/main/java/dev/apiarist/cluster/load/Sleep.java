package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sleep of a service. A label tells it from a service that its user has scaled to zero.
 *
 * @param replicas those before the sleep
 * @param spec the hash of what it ran, which a deployment changes
 */
public record Sleep(int replicas, String spec) {
  /** Its prefix is not {@code apiarist.}: older functions drop a route for such a label. */
  public static final String LABEL = "dev.apiarist.asleep";

  private static final Pattern VALUE = Pattern.compile("([1-9]\\d{0,8}) (\\S*)");

  /** Returns the sleep of a service; empty if it has replicas, or its user has stopped it. */
  public static Optional<Sleep> of(Service service) {
    Matcher value = VALUE.matcher(service.labels().getOrDefault(LABEL, ""));
    if (service.replicas().orElse(1) > 0 || !value.matches()) {
      return Optional.empty();
    }
    return Optional.of(new Sleep(Integer.parseInt(value.group(1)), value.group(2)));
  }

  /** Returns the sleep that a running service would begin now. */
  public static Sleep beginning(Service running) {
    return new Sleep(running.replicas().orElseThrow(), running.specs().current().hash());
  }

  /** Whether it has the label, which is outdated if somebody else has given it replicas. */
  public static boolean isMarked(Service service) {
    return service.labels().containsKey(LABEL);
  }

  public String labelValue() {
    return replicas + " " + spec;
  }

  /** Whether the service has been given another version since. */
  public boolean precedesDeployment(Service service) {
    return !spec.equals(service.specs().current().hash());
  }

  /** Returns the replicas of a wake: {@code scaleMin}, or else the former ones. */
  public int replicasAtWake(ScalingLabels labels) {
    int wanted = labels.min().map(it -> Math.max(it, 1)).orElse(replicas);
    return Math.min(wanted, labels.max().orElse(wanted));
  }
}
