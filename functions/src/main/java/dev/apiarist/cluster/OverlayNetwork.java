package dev.apiarist.cluster;

/**
 * The IPv4 addresses of an overlay network.
 *
 * @param addresses how many its subnets can give out
 * @param used how many of these its gateways, services, tasks and nodes have
 */
public record OverlayNetwork(String id, String name, long addresses, long used) {
  /** The rest is needed for more replicas, and for updates that start new tasks first. */
  private static final int NEARLY_FULL_PERCENT = 80;

  public boolean isNearlyFull() {
    return used * 100 >= addresses * NEARLY_FULL_PERCENT;
  }
}
