package dev.apiarist.status.checklist;

import java.util.Locale;

/** What a point of the checklist says about a service or the cluster. */
public enum Verdict {
  /** Also if the point does not apply. */
  PASSED,
  FAILED,
  UNKNOWN,
  ACCEPTED;

  public static Verdict failedIf(boolean hasFault) {
    return hasFault ? FAILED : PASSED;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
