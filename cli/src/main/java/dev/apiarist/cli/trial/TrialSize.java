package dev.apiarist.cli.trial;

import java.util.List;

/** Which cluster a trial creates, and which checks it has room for. */
enum TrialSize {
  WHOLE,
  /** One manager and one worker, for an account with 5 vCPUs and AWS's Free plan. */
  SMALL;

  /** The checks, in the order in which they start. */
  List<Check> checks() {
    return this == SMALL ? Checks.small() : Checks.all();
  }

  /** The cluster's {@code apiarist.yaml} for some of its checks. */
  String configuration(String cluster, boolean isLocal, List<Check> checks) {
    return this == SMALL
        ? Checks.smallConfiguration(cluster, checks)
        : Checks.configuration(cluster, isLocal, checks);
  }
}
