package dev.apiarist.cluster.dns;

import static java.util.stream.Collectors.toSet;

import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
  private final Optional<Service> client;
  private final Set<String> ownNetwork;
  private final Set<String> otherNetworks;
  private final Set<String> aliases;

  /**
   * Reads which networks the client has.
   *
   * @param clientName the name of its service. Without such a service, users may run their own
   *     client in any network
   * @param network the name of its usual network, which must not be a top-level domain
   */
  public TasksDomains(SwarmState swarm, String clientName, String network) {
    this.swarm = swarm;
    this.network = network;
    this.client = swarm.services().stream().filter(it -> it.name().equals(clientName)).findFirst();
    List<OverlayNetwork> all =
        swarm.networks().stream().filter(it -> mayHaveClient(it.id())).toList();
    this.ownNetwork = ids(all.stream().filter(it -> it.name().equals(network)));
    this.otherNetworks = ids(all.stream().filter(it -> !it.name().equals(network)));
    this.aliases =
        swarm.services().stream()
            .filter(this::sharesNetwork)
            .flatMap(TasksDomains::aliasOf)
            .collect(toSet());
  }

  private boolean mayHaveClient(String networkId) {
    return client.map(it -> it.currentRevision().networks().contains(networkId)).orElse(true);
  }

  private static Set<String> ids(Stream<OverlayNetwork> networks) {
    return networks.map(OverlayNetwork::id).collect(toSet());
  }

  public boolean hasClient() {
    return client.isPresent();
  }

  /** Returns the name that the client looks up. */
  public String of(Service service) {
    String domain = "tasks." + service.name();
    return isLikeTopLevelDomain(service) && !needsOtherNetwork(service)
        ? domain + "." + network
        : domain;
  }

  /** Returns whether a stranger could own its domain, which then lacks the network's name. */
  public boolean couldBePublic(Service service) {
    return isLikeTopLevelDomain(service) && needsOtherNetwork(service);
  }

  /** Returns whether the client is known to share no network with the service. */
  public boolean isOutOfReach(Service service) {
    return hasClient() && !hasUnknownNetworks(service) && !sharesNetwork(service);
  }

  /**
   * Returns whether its domain also has the tasks of another service. A stack's {@code shop_web}
   * has the alias {@code web} in all its networks (https://github.com/moby/moby/issues/41532).
   */
  public boolean isAmbiguous(Service service) {
    return aliases.contains(service.name().toLowerCase(Locale.ROOT));
  }

  private static Stream<String> aliasOf(Service service) {
    return Stream.ofNullable(service.labels().get(StackDeployment.NAMESPACE))
        .filter(stack -> service.name().startsWith(stack + "_"))
        .map(stack -> service.name().substring(stack.length() + 1).toLowerCase(Locale.ROOT));
  }

  private boolean sharesNetwork(Service service) {
    return service.currentRevision().networks().stream().anyMatch(this::mayHaveClient);
  }

  private static boolean isLikeTopLevelDomain(Service service) {
    return LIKE_TOP_LEVEL_DOMAIN.matcher(service.name()).matches();
  }

  private static boolean hasUnknownNetworks(Service service) {
    return service.traits().contains(Service.Trait.OLD_NETWORKS_FIELD);
  }

  /**
   * Returns whether the client may reach the service only through another network. Running tasks
   * count too, so that they stay in reach while the service moves.
   */
  private boolean needsOtherNetwork(Service service) {
    if (hasUnknownNetworks(service)) {
      return !otherNetworks.isEmpty();
    }
    Stream<Task> running = swarm.tasksOf(service.id()).stream().filter(Task::isRunning);
    return Stream.concat(Stream.of(service.currentRevision()), running.map(Task::revision))
        .anyMatch(
            it ->
                Collections.disjoint(it.networks(), ownNetwork)
                    && !Collections.disjoint(it.networks(), otherNetworks));
  }
}
