package dev.apiarist.cluster.dns;

import static java.util.stream.Collectors.toSet;

import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The domains under which a client, such as the router, finds the tasks of services.
 *
 * <p>Docker's DNS server knows {@code tasks.SERVICE} only while the service has a task in one of
 * the client's networks. Otherwise it asks public DNS (moby/moby {@code
 * daemon/libnetwork/resolver.go}: {@code serveDNS}), where a stranger can own {@code tasks.app}. So
 * such a domain gets the client's network at its end, as in {@code tasks.app.proxy}. Docker then
 * looks only in that network ({@code daemon/libnetwork/sandbox.go}: {@code ResolveName}).
 */
public final class TasksDomains {
  private static final Pattern LIKE_TOP_LEVEL_DOMAIN = Pattern.compile("(?i)[a-z]+|xn--.*");

  private final SwarmState swarm;
  private final String network;
  private final Set<String> ownNetwork;
  private final Set<String> otherNetworks;

  /**
   * Reads which networks the client has.
   *
   * @param client the name of its service. Without such a service, users may run their own client
   *     in any network
   * @param network the name of its usual network, which must not be a top-level domain
   */
  public TasksDomains(SwarmState swarm, String client, String network) {
    this.swarm = swarm;
    this.network = network;
    List<OverlayNetwork> all = networksOf(client, swarm);
    this.ownNetwork = ids(all.stream().filter(it -> it.name().equals(network)));
    this.otherNetworks = ids(all.stream().filter(it -> !it.name().equals(network)));
  }

  private static List<OverlayNetwork> networksOf(String client, SwarmState swarm) {
    return swarm.services().stream()
        .filter(it -> it.name().equals(client))
        .findFirst()
        .map(it -> it.currentRevision().networks())
        .map(ids -> swarm.networks().stream().filter(it -> ids.contains(it.id())).toList())
        .orElse(swarm.networks());
  }

  private static Set<String> ids(Stream<OverlayNetwork> networks) {
    return networks.map(OverlayNetwork::id).collect(toSet());
  }

  public String of(Service service) {
    String domain = "tasks." + service.name();
    return isLikeTopLevelDomain(service) && !needsOtherNetwork(service)
        ? domain + "." + network
        : domain;
  }

  /** Returns whether a stranger could own its domain, because it must stay without the network. */
  public boolean couldBePublic(Service service) {
    return isLikeTopLevelDomain(service) && needsOtherNetwork(service);
  }

  private static boolean isLikeTopLevelDomain(Service service) {
    return LIKE_TOP_LEVEL_DOMAIN.matcher(service.name()).matches();
  }

  /** While a service moves to the client's own network, its old tasks must stay in reach. */
  private boolean needsOtherNetwork(Service service) {
    Stream<Task> running = swarm.tasksOf(service.id()).stream().filter(Task::isRunning);
    return Stream.concat(Stream.of(service.currentRevision()), running.map(Task::revision))
        .anyMatch(
            it ->
                Collections.disjoint(it.networks(), ownNetwork)
                    && !Collections.disjoint(it.networks(), otherNetworks));
  }
}
