package dev.apiarist.pass;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An instance that waits for a lifecycle hook to be completed.
 *
 * @param since when the controller first saw the pending hook
 * @param answer the result, if it is known: it was already sent, and Auto Scaling may still show
 *     the hook as pending; or the instance is in a warm pool, so it has no node
 */
public record PendingLifecycleAction(
    Group.LifecycleHook hook,
    Group group,
    Group.Member member,
    Instant since,
    Optional<Group.LifecycleHook.Result> answer) {
  /** The bootstrap of an instance failed. */
  public static final Kind<String> BOOTSTRAP_FAILED =
      Kind.text("BOOTSTRAP_FAILED", Duration.ofHours(2), "reason");

  /** Since when the launch of a manager has counted as failed. It must not join any more. */
  public static final Kind<Instant> GIVEN_UP = Kind.since("GIVEN_UP", Duration.ofDays(1));

  /** An instance of a warm pool is prepared, and can be stopped until it is needed. */
  public static final Kind<Boolean> PREPARED = Kind.present("PREPARED", Duration.ofHours(2));

  /** A new worker pulls the images of its first tasks. It stays paused for at most this long. */
  public static final Kind<Boolean> PULLING = Kind.present("PULLING", Duration.ofMinutes(1));

  public InstanceId instance() {
    return hook.instance();
  }

  public boolean isLaunch() {
    return hook.name().equals(Group.LifecycleHook.LAUNCH);
  }

  public boolean isManager() {
    return group.role() == Node.Role.MANAGER;
  }

  public Duration age(Instant now) {
    return Duration.between(since, now);
  }

  /** The journal inputs of all decisions about this action. The caller may add more. */
  public Map<String, Object> inputs() {
    return Subject.inputs(group, Map.of("since", since));
  }
}
