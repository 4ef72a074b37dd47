package dev.apiarist.cluster;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a task has failed, or does not start. Docker reports only a text, and no other class reads
 * it. The first constant that matches counts.
 *
 * <p>Unless noted, the texts are from moby/moby {@code daemon/cluster/executor/container}.
 */
public enum TaskError {
  /** From moby/swarmkit {@code manager/scheduler/scheduler.go}. */
  NO_NODE("^" + Task.NO_SUITABLE_NODE),

  /** An update has stopped the task while it started. */
  CANCELLED("context canceled$"),

  /**
   * The mount has only timed out, usually while EC2 moved the volume. From {@code
   * apiarist-volumes.sh}, or the engine's call to it ({@code daemon/volume/drivers/proxy.go}).
   */
  VOLUME_WAIT(
      "VolumeDriver\\.Mount.*(it is not available yet|its mount took too long|the engine has restarted|deadline exceeded)"),

  /** The kernel's ENOSPC and EIO. The engine reports these, whereas a program only exits. */
  DISK("(?i)no space left on device|input/output error"),

  /** Its program has run. */
  EXIT("non-zero exit"),

  /**
   * The node has the image. These texts quote paths and the errors of drivers, so any word may
   * follow.
   */
  CANNOT_START("^starting container failed|^invalid mount config|VolumeDriver\\."),

  /**
   * A login to the registry may help. Since Docker 29.7, this is the error of the pull
   * (https://github.com/moby/moby/pull/53212). Earlier engines say "No such image", whatever the
   * cause is.
   */
  PULL_REFUSED(
      "(?i)no such image|pull access denied|authentication required|error from registry: .*denied|authoriz(e|ed|ation)\\b|basic auth|403 forbidden"),

  /**
   * From containerd's {@code core/remotes/docker}, the engine's {@code distribution} and {@code
   * daemon/containerd/registry_errors.go}, and the registry's API.
   */
  PULL_UNAVAILABLE(
      "failed to resolve reference|httpReadSeeker|error pulling image|received unexpected HTTP status|"
          + "error from registry|toomanyrequests|manifest unknown|no matching manifest|https?://\\S+/v2/"),

  OTHER("");

  private static final Pattern EXIT_STATUS =
      Pattern.compile("task: non-zero exit \\((\\d{1,3})\\)");

  /** Docker repeats that no container started, in other words in each version, before the cause. */
  private static final Pattern PREAMBLE =
      Pattern.compile(
          "^starting container failed: .*(OCI runtime create failed|runc create failed"
              + "|starting container process caused|unable to start container process"
              + "|error during container init): "
              + "|^.*VolumeDriver\\.Mount: ");

  private static final Pattern EXIT_PREFIX = Pattern.compile("task: (?=non-zero exit)");

  private final Pattern pattern;

  TaskError(String pattern) {
    this.pattern = Pattern.compile(pattern);
  }

  public static TaskError of(String error) {
    for (TaskError cause : values()) {
      if (cause.matches(error)) {
        return cause;
      }
    }
    return OTHER;
  }

  boolean matches(String error) {
    return pattern.matcher(error).find();
  }

  /** Whether the image is missing or refused, or its registry does not answer. */
  public boolean isOfPull() {
    return this == PULL_REFUSED || this == PULL_UNAVAILABLE;
  }

  /** Returns the status with which the task's own program has failed. */
  public static OptionalInt exitStatus(String error) {
    Matcher exit = EXIT_STATUS.matcher(error);
    return exit.lookingAt() ? OptionalInt.of(Integer.parseInt(exit.group(1))) : OptionalInt.empty();
  }

  /** Whether its health check has stopped a task whose program has then failed. */
  public static boolean isUnhealthy(String error) {
    return error.contains("unhealthy container");
  }

  /** Returns the error of a task whose own program has failed with this status. */
  public static String ofExit(long status) {
    return "task: non-zero exit (" + status + ")";
  }

  public static String withoutPreamble(String error) {
    return PREAMBLE.matcher(error).replaceFirst("");
  }

  /** Returns errors for a sentence that names their tasks already. */
  public static String withoutSubject(String errors) {
    return EXIT_PREFIX.matcher(errors).replaceAll("");
  }
}
