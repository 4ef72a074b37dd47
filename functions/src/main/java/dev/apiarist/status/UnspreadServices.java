package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.scheduler.ReplicaSpread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the services whose replicas all share a node or a zone, although another has room. */
final class UnspreadServices {
  private UnspreadServices() {}

  /** Returns their names, by the key of the status. No list is empty, and no name is in both. */
  static Map<String, List<String>> find(SwarmState swarm, Instant now) {
    ReplicaSpread spread = new ReplicaSpread(swarm, now);
    Map<String, List<String>> found = new TreeMap<>();
    for (Service service : swarm.services()) {
      spread
          .roomOnOtherNode(service)
          .map(_ -> "onOneNode")
          .or(() -> spread.roomInOtherZone(service).map(_ -> "inOneZone"))
          .ifPresent(key -> found.computeIfAbsent(key, _ -> new ArrayList<>()).add(service.name()));
    }
    found.values().forEach(Collections::sort);
    return found;
  }
}
