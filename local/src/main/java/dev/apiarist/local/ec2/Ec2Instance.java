package dev.apiarist.local.ec2;

import dev.apiarist.local.autoscaling.GroupDefinition;
import dev.apiarist.local.iam.Credentials;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An EC2 instance.
 *
 * @param launched when it was last started
 * @param address completes with the private address when the machine has started
 * @param secondaryAddresses the other private addresses of its network interface
 * @param current the state, which only advances in the order of {@link State} until the instance is
 *     started again
 */
record Ec2Instance(
    String id,
    LaunchTemplate template,
    GroupDefinition.Placement placement,
    Map<String, String> tags,
    Credentials credentials,
    Instant created,
    Instant launched,
    CompletableFuture<String> address,
    List<String> secondaryAddresses,
    AtomicReference<State> current) {

  /** An instance's state. */
  enum State {
    PENDING,
    RUNNING,
    STOPPING,
    STOPPED,
    SHUTTING_DOWN,
    TERMINATED;

    /** The name in EC2's API. */
    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The ID of its only network interface. */
  String networkInterface() {
    return id.replaceFirst("^i-", "eni-");
  }

  boolean hasAddress(String wanted) {
    return address.getNow("").equals(wanted) || secondaryAddresses.contains(wanted);
  }

  State state() {
    return Objects.requireNonNull(current.get());
  }

  /** This instance when it is started after a stop. */
  Ec2Instance startedAgain(Instant now) {
    return new Ec2Instance(
        id,
        template,
        placement,
        tags,
        credentials,
        created,
        now,
        address,
        secondaryAddresses,
        new AtomicReference<>(State.PENDING));
  }

  /** Advances to a later state. Returns false when the instance is in this or a later state. */
  boolean advanceTo(State next) {
    return current.getAndUpdate(old -> next.compareTo(old) > 0 ? next : old).compareTo(next) < 0;
  }

  /**
   * Such an instance cannot start again:
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/ec2-instance-lifecycle.html
   */
  boolean isTerminating() {
    return state().compareTo(State.SHUTTING_DOWN) >= 0;
  }
}
