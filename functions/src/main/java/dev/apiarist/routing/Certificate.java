package dev.apiarist.routing;

/** Whether the cluster's load balancer terminates TLS on port 443. */
public enum Certificate {
  PRESENT,
  ABSENT,
  /** Only for questions about routes, and never for a router: the labels count as they are. */
  UNKNOWN;

  public static Certificate of(boolean isPresent) {
    return isPresent ? PRESENT : ABSENT;
  }
}
