package dev.apiarist.cluster.dns;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toSet;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the {@link TasksDomain} of each service for a client. A domain that could be public gets
 * a network at its end, but only one through which the client still finds every task.
 *
 * <p>Take {@code app} in {@code proxy} and {@code db}. The bundled router has one {@link Way} to
 * it, so it gets {@code tasks.app.proxy}. An unknown client may be in either network. These two
 * ways have no network in common, so without the bundled router there is no private name.
 */
public final class TasksDomains {
  private final SwarmState swarm;
  private final BundledClient client;
  private final Optional<Service> deployed;
  private final NetworkNames names;

  /** The IDs of the networks in which a stack's service has an alias, by that alias. */
  private final Map<String, Set<String>> aliases = new HashMap<>();

  /** The IDs of the networks that a task shares with a task of the client. It is not empty. */
  private record Way(Set<String> networks) {}

  public TasksDomains(SwarmState swarm, NetworkNames names, BundledClient client) {
    this.swarm = swarm;
    this.names = names;
    this.client = client;
    this.deployed =
        swarm.services().stream().filter(it -> it.name().equals(client.service())).findFirst();
    swarm.services().forEach(this::addAlias);
  }

  /** Returns the domains in a swarm whose managers cannot be asked, or need not be. */
  public static TasksDomains in(SwarmState swarm, BundledClient client) {
    return new TasksDomains(swarm, NetworkNames.in(swarm), client);
  }

  /**
   * Records the short name of a stack's service. Docker's DNS has {@code shop_web} as {@code web}
   * too: https://github.com/moby/moby/issues/41532.
   */
  private void addAlias(Service service) {
    String stack = service.labels().get(StackDeployment.NAMESPACE);
    if (stack != null && service.name().startsWith(stack + "_")) {
      aliases
          .computeIfAbsent(
              lowerCase(service.name().substring(stack.length() + 1)), _ -> new HashSet<>())
          .addAll(service.currentRevision().networks());
    }
  }

  /** Returns whether the bundled client is deployed. */
  public boolean hasClient() {
    return deployed.isPresent();
  }

  /** Returns the domain for a client whose networks are unknown, such as a user's own router. */
  TasksDomain forAnyClient(Service service) {
    TasksDomain plain = TasksDomain.inAnyNetwork(service.name());
    if (!plain.couldBePublic() || hasUnknownNetworks(service)) {
      return plain;
    }
    return domain(service, throughEachNetworkOf(service));
  }

  /** Returns the domain for the bundled client, or for any client if that is not deployed. */
  public TasksDomain of(Service service) {
    TasksDomain forAny = forAnyClient(service);
    return forAny.couldBePublic()
        ? deployed.map(it -> domain(service, ways(service, it))).orElse(forAny)
        : forAny;
  }

  /**
   * Returns the name of {@link #of} for a client's configuration.
   *
   * @throws IllegalArgumentException with the reason if a stranger could own that name
   */
  public String privateName(Service service) {
    TasksDomain domain = of(service);
    if (domain.couldBePublic()) {
      throw new IllegalArgumentException(
          "%s could be a public domain, whose owner would get its requests: keep it only in the network %s, %s"
              .formatted(domain.name(), client.network(), TasksDomain.REMEDY));
    }
    return domain.name();
  }

  /** Returns whether the bundled client is deployed, and shares no network with the service. */
  public boolean isOutOfReach(Service service) {
    return deployed.filter(it -> ways(service, it).isEmpty()).isPresent();
  }

  /** Returns whether the domain of {@link #of} also has the tasks of another service. */
  public boolean isAmbiguous(Service service) {
    return findsAlias(of(service), networksOf(deployed.orElse(service)));
  }

  /** Returns whether that could also be so for a client in any network of the service. */
  public boolean isAmbiguousForAnyClient(Service service) {
    return isAmbiguous(service) || findsAlias(of(service), networksOf(service));
  }

  private boolean findsAlias(TasksDomain domain, Stream<String> networks) {
    Set<String> withAlias = aliases.getOrDefault(lowerCase(domain.service()), Set.of());
    return networks.anyMatch(it -> withAlias.contains(it) && isSearched(it, domain));
  }

  private boolean isSearched(String network, TasksDomain domain) {
    return domain.network().isEmpty() || domain.network().equals(names.of(network));
  }

  /** Names a network that all ways have. Without a way, any name that is not public will do. */
  private TasksDomain domain(Service service, List<Way> ways) {
    Optional<String> ending =
        ways.isEmpty() ? Optional.of(client.network()) : endingFrom(networksOfAll(ways));
    return new TasksDomain(service.name(), ending);
  }

  /**
   * Returns the best name among these networks. If all their names are unknown, they have no tasks
   * to find, so the client's usual network stands in, and keeps the domain private.
   */
  private Optional<String> endingFrom(List<String> networks) {
    List<String> known = networks.stream().flatMap(it -> names.of(it).stream()).toList();
    if (known.isEmpty() && !networks.isEmpty()) {
      return Optional.of(client.network());
    }
    return known.stream()
        .filter(TasksDomain::canEndWith)
        .min(comparing((String it) -> !it.equals(client.network())).thenComparing(it -> it));
  }

  private static List<String> networksOfAll(List<Way> ways) {
    return ways.getFirst().networks().stream()
        .filter(network -> ways.stream().allMatch(it -> it.networks().contains(network)))
        .toList();
  }

  private List<Way> ways(Service service, Service caller) {
    if (hasUnknownNetworks(service)) {
      return throughEachNetworkOf(caller);
    }
    return networkSets(service)
        .flatMap(own -> networkSets(caller).map(other -> shared(own, other)))
        .filter(it -> !it.isEmpty())
        .map(Way::new)
        .toList();
  }

  /** Returns a way for each network, because the unknown other side may have only one of them. */
  private List<Way> throughEachNetworkOf(Service service) {
    return networksOf(service).map(it -> new Way(Set.of(it))).toList();
  }

  private Stream<String> networksOf(Service service) {
    return networkSets(service).flatMap(Set::stream);
  }

  /** Returns the networks of the spec and of each running task. They differ during an update. */
  private Stream<Set<String>> networkSets(Service service) {
    Stream<TaskSpecRevision> running =
        swarm.tasksOf(service.id()).stream().filter(Task::isRunning).map(Task::revision);
    return Stream.concat(Stream.of(service.currentRevision()), running)
        .map(TaskSpecRevision::networks)
        .distinct();
  }

  private static Set<String> shared(Set<String> one, Set<String> other) {
    return one.stream().filter(other::contains).collect(toSet());
  }

  private static boolean hasUnknownNetworks(Service service) {
    return service.traits().contains(Service.Trait.OLD_NETWORKS_FIELD);
  }

  private static String lowerCase(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
