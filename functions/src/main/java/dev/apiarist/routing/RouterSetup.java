package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import java.util.List;
import java.util.Optional;

/**
 * What routes depend on beside the labels of their services.
 *
 * @param networks the names under which routers find tasks; empty if the networks are unknown
 * @param leastSlots for how many tasks a backend has room at least
 */
public record RouterSetup(
    Optional<TasksDomains> networks, Certificate certificate, int leastSlots) {
  /** Refuses no route for the networks or the certificate. */
  public static final RouterSetup UNKNOWN = new RouterSetup(Optional.empty(), Certificate.UNKNOWN);

  private static final TasksDomains USUAL = TasksDomains.in(SwarmState.EMPTY, BundledClient.ROUTER);

  public RouterSetup(TasksDomains networks, Certificate certificate) {
    this(Optional.of(networks), certificate);
  }

  RouterSetup(Optional<TasksDomains> networks, Certificate certificate) {
    this(networks, certificate, ProcessSize.USUAL_SLOTS);
  }

  /** Returns the setup for a router with the routes of all these services. */
  RouterSetup sizedFor(List<Service> services) {
    int ports = services.stream().mapToInt(HttpRoute::countPorts).sum();
    return new RouterSetup(networks, certificate, ProcessSize.leastSlots(ports));
  }

  /**
   * Returns the name under which routers find the tasks of a service.
   *
   * @throws IllegalArgumentException with the reason if that name could be public
   */
  String tasksOf(Service service) {
    return networks.isPresent() ? networks.get().privateName(service) : USUAL.of(service).name();
  }
}
