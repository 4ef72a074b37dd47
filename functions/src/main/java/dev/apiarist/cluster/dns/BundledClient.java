package dev.apiarist.cluster.dns;

/** The services of the bundled stacks that look up the tasks of other services. */
public enum BundledClient {
  ROUTER("ingress_router", "proxy"),
  PROMETHEUS("monitoring_prometheus", "monitoring");

  private final String service;
  private final String network;

  BundledClient(String service, String network) {
    this.service = service;
    this.network = network;
  }

  public String service() {
    return service;
  }

  /** Returns the network in its stack file. Users can add others. */
  String network() {
    return network;
  }
}
