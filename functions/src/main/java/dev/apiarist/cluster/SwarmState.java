package dev.apiarist.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a swarm at one moment. It is immutable.
 *
 * <p>Use {@link #node}, {@link #service}, {@link #tasksOf} and {@link #tasksOn} instead of
 * searching the lists. Each builds its index at the first call, and keeps the order of the list.
 */
public final class SwarmState {
  public static final SwarmState EMPTY =
      new SwarmState(List.of(), List.of(), List.of(), List.of(), List.of());

  private final List<Node> nodes;
  private final List<Service> services;
  private final List<Task> tasks;
  private final List<ClusterVolume> volumes;
  private final List<String> unreadable;
  private final List<OverlayNetwork> networks;
  private final Index<NodeId, Node> nodesById;
  private final Index<ServiceId, Service> servicesById;
  private final Index<Service.Mode, Service> servicesByMode;
  private final Index<ServiceId, Task> tasksByService;
  private final Index<Optional<NodeId>, Task> tasksByNode;

  public SwarmState(
      List<Node> nodes,
      List<Service> services,
      List<Task> tasks,
      List<ClusterVolume> volumes,
      List<String> unreadable,
      List<OverlayNetwork> networks) {
    this.nodes = List.copyOf(nodes);
    this.services = List.copyOf(services);
    this.tasks = List.copyOf(tasks);
    this.volumes = List.copyOf(volumes);
    this.unreadable = List.copyOf(unreadable);
    this.networks = List.copyOf(networks);
    this.nodesById = new Index<>(this.nodes, Node::id);
    this.servicesById = new Index<>(this.services, Service::id);
    this.servicesByMode = new Index<>(this.services, Service::mode);
    this.tasksByService = new Index<>(this.tasks, Task::service);
    this.tasksByNode = new Index<>(this.tasks, Task::node);
  }

  /** Creates a state whose networks are unknown. */
  public SwarmState(
      List<Node> nodes,
      List<Service> services,
      List<Task> tasks,
      List<ClusterVolume> volumes,
      List<String> unreadable) {
    this(nodes, services, tasks, volumes, unreadable, List.of());
  }

  public List<Node> nodes() {
    return nodes;
  }

  public List<Service> services() {
    return services;
  }

  public List<Service> services(Service.Mode mode) {
    return servicesByMode.all(mode);
  }

  /** Returns the requested tasks. Some may have ended. */
  public List<Task> tasks() {
    return tasks;
  }

  /** Returns the cluster volumes, when a service mounts any. */
  public List<ClusterVolume> volumes() {
    return volumes;
  }

  /**
   * Returns the elements that could not be read and were left out, such as {@code services[3]: a
   * service ID is never blank}.
   */
  public List<String> unreadable() {
    return unreadable;
  }

  /** Returns the overlay networks that have tasks; empty in a snapshot. */
  public List<OverlayNetwork> networks() {
    return networks;
  }

  public Optional<Node> node(NodeId id) {
    return nodesById.first(id);
  }

  public Optional<Service> service(ServiceId id) {
    return servicesById.first(id);
  }

  public List<Task> tasksOf(ServiceId service) {
    return tasksByService.all(service);
  }

  public List<Task> tasksOn(NodeId node) {
    return tasksByNode.all(Optional.of(node));
  }

  /** Returns the swarm as it would be if these nodes had this availability. */
  public SwarmState with(Node.Availability availability, Predicate<Node> which) {
    List<Node> changed =
        nodes.stream().map(it -> which.test(it) ? it.with(availability) : it).toList();
    return new SwarmState(changed, services, tasks, volumes, unreadable, networks);
  }

  public SwarmState only(Predicate<Task> kept) {
    return new SwarmState(
        nodes, services, tasks.stream().filter(kept).toList(), volumes, unreadable, networks);
  }

  private List<List<?>> lists() {
    return List.of(nodes, services, tasks, volumes, unreadable, networks);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SwarmState state && lists().equals(state.lists());
  }

  @Override
  public int hashCode() {
    return lists().hashCode();
  }

  @Override
  public String toString() {
    return "SwarmState" + lists();
  }

  /** The elements of an immutable list by a key, in their order. It is built at its first use. */
  private static final class Index<K, V> {
    private final List<V> elements;
    private final Function<V, K> key;

    /** Two threads may both build it, with the same result. */
    private volatile @Nullable Map<K, List<V>> byKey;

    Index(List<V> elements, Function<V, K> key) {
      this.elements = elements;
      this.key = key;
    }

    List<V> all(K wanted) {
      Map<K, List<V>> built = byKey;
      if (built == null) {
        built = elements.stream().collect(Collectors.groupingBy(key));
        byKey = built;
      }
      return Collections.unmodifiableList(built.getOrDefault(wanted, List.of()));
    }

    Optional<V> first(K wanted) {
      List<V> found = all(wanted);
      return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }
  }
}
