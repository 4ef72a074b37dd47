package dev.apiarist.cluster.dns;

import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.port.SwarmClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The names of a swarm's networks. Tasks describe their overlay networks, so only the name of
 * another network, or of one without tasks, costs a call. That call is made once.
 */
public final class NetworkNames {
  private final Map<String, String> byId = new HashMap<>();
  private final Supplier<List<SwarmClient.Network>> managers;
  private boolean hasAsked;

  public NetworkNames(SwarmState swarm, Supplier<List<SwarmClient.Network>> managers) {
    this.managers = managers;
    swarm.networks().forEach(it -> byId.put(it.id(), it.name()));
  }

  /** Knows only the networks with tasks, and calls no manager. */
  public static NetworkNames in(SwarmState swarm) {
    return new NetworkNames(swarm, List::of);
  }

  /**
   * Returns a network's name, unless the managers leave the network out of their list. They always
   * leave out {@code host}, which has no DNS (moby/moby {@code daemon/cluster/networks.go}).
   * Without a leader, they leave out others too, and report no error ({@code
   * daemon/server/router/network/network_routes.go}: {@code getNetworksList}).
   */
  Optional<String> of(String id) {
    if (!byId.containsKey(id) && !hasAsked) {
      managers.get().forEach(it -> byId.put(it.id(), it.name()));
      hasAsked = true;
    }
    return Optional.ofNullable(byId.get(id));
  }
}
