package dev.apiarist.bootstrap;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.IdentityProof;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The instance that sent a request, according to the event. EC2 sets the session name of an
 * instance's role to the instance ID, and no one else can set it.
 *
 * @param role the node role that the instance's IAM role allows
 * @param proof shows that the event is right; see {@link IdentityCheck}
 */
record CallerIdentity(
    String arn, InstanceId instance, Node.Role role, Optional<IdentityProof> proof) {
  private static final Pattern ASSUMED_ROLE =
      Pattern.compile("arn:aws[a-z-]*:sts::\\d{12}:assumed-role/([^/]+)/([^/]+)");

  /** Reads an ARN. Empty if it does not belong to an instance with an IAM role of this cluster. */
  static Optional<CallerIdentity> of(String userArn, String cluster) {
    Matcher arn = ASSUMED_ROLE.matcher(userArn);
    if (!arn.matches()) {
      return Optional.empty();
    }
    String name = arn.group(1);
    if (name.equals("apiarist-" + cluster + "-manager")) {
      return of(userArn, arn.group(2), Node.Role.MANAGER);
    }
    if (name.startsWith("apiarist-" + cluster + "-worker-")) {
      return of(userArn, arn.group(2), Node.Role.WORKER);
    }
    return Optional.empty();
  }

  private static Optional<CallerIdentity> of(String arn, String session, Node.Role role) {
    try {
      return Optional.of(new CallerIdentity(arn, new InstanceId(session), role, Optional.empty()));
    } catch (IllegalArgumentException notAnInstance) {
      return Optional.empty();
    }
  }

  /** Returns the start of the ARNs of its account's roles. */
  String iamPrefix() {
    return arn.replaceFirst(":sts::(\\d+):.*", ":iam::$1");
  }

  CallerIdentity with(Optional<IdentityProof> provided) {
    return new CallerIdentity(arn, instance, role, provided);
  }
}
