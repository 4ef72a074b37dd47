package dev.apiarist.snapshot;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the used addresses of overlay networks as Swarm gives them out (moby/swarmkit {@code
 * manager/allocator/network.go}): one for each gateway, virtual IP and task that has not ended, and
 * one for each node with such a task. Every node has an address in the ingress network.
 *
 * <p>Tasks describe their networks, so this needs no call of its own. It misses networks without
 * tasks, and the addresses of plain containers. Snapshots have no addresses.
 */
final class OverlayNetworkReader {
  private static final Pattern IPV4_BLOCK = Pattern.compile("[\\d.]+/([12]?\\d|30)");

  private record Network(String name, boolean isIngress, long addresses, long gateways) {}

  private final Map<String, Network> networks = new HashMap<>();
  private final Map<String, Long> virtualIps = new HashMap<>();

  /** The IDs of the networks in which a task has got an address, by the task's ID. */
  private final Map<String, List<String>> attachments = new HashMap<>();

  void addService(@Nullable Object service) {
    for (Object virtualIp : Json.listAt(service, "Endpoint", "VirtualIPs")) {
      if (!Json.textAt(virtualIp, "", "Addr").isEmpty()) {
        virtualIps.merge(Json.textAt(virtualIp, "", "NetworkID"), 1L, Long::sum);
      }
    }
  }

  void addTask(@Nullable Object task) {
    List<String> attached = new ArrayList<>();
    for (Object attachment : Json.listAt(task, "NetworksAttachments")) {
      Object network = Json.objectAt(attachment, "Network");
      if (Json.textAt(network, "", "DriverState", "Name").equals("overlay")
          && !Json.listAt(attachment, "Addresses").isEmpty()) {
        String id = Json.textAt(network, "", "ID");
        networks.computeIfAbsent(id, _ -> read(network));
        attached.add(id);
      }
    }
    attachments.put(Json.textAt(task, "", "ID"), attached);
  }

  private static Network read(Object network) {
    long addresses = 0;
    long gateways = 0;
    for (Object subnet : Json.listAt(network, "IPAMOptions", "Configs")) {
      // Docker 29 writes an empty range where earlier versions write none.
      String range = Json.textAt(subnet, "", "Range");
      Matcher block =
          IPV4_BLOCK.matcher(range.isEmpty() ? Json.textAt(subnet, "", "Subnet") : range);
      if (block.matches()) {
        addresses += (1L << (32 - Integer.parseInt(block.group(1)))) - 2;
        gateways++;
      }
    }
    return new Network(
        Json.textAt(network, "", "Spec", "Name"),
        Boolean.TRUE.equals(Json.at(network, "Spec", "Ingress")),
        addresses,
        gateways);
  }

  List<OverlayNetwork> build(List<Task> tasks, int allNodes) {
    Map<String, Long> used = new HashMap<>(virtualIps);
    Map<String, Set<NodeId>> nodes = new HashMap<>();
    for (Task task : tasks) {
      if (!task.hasEnded()) {
        for (String id : attachments.getOrDefault(task.id(), List.of())) {
          used.merge(id, 1L, Long::sum);
          task.node().ifPresent(nodes.computeIfAbsent(id, _ -> new HashSet<>())::add);
        }
      }
    }
    List<OverlayNetwork> all = new ArrayList<>();
    networks.forEach(
        (id, network) -> {
          long ofNodes = network.isIngress() ? allNodes : nodes.getOrDefault(id, Set.of()).size();
          long total = network.gateways() + ofNodes + used.getOrDefault(id, 0L);
          all.add(new OverlayNetwork(id, network.name(), network.addresses(), total));
        });
    return all.stream()
        .filter(network -> network.addresses() > 0)
        .sorted(Comparator.comparing(OverlayNetwork::name))
        .toList();
  }
}
