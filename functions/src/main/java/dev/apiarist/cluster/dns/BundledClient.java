package dev.apiarist.cluster.dns;

import dev.apiarist.cluster.StackDeployment.Bundled;

/** The services of the bundled stacks that look up the tasks of other services. */
public enum BundledClient {
  ROUTER(Bundled.ROUTER.service(), "proxy"),
  PROMETHEUS(Bundled.MONITORING.service(), "monitoring");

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
