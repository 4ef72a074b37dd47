package dev.apiarist.status;

import dev.apiarist.autoscaling.forecast.MemoryReserves;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.controller.upgrade.UpgradeMemory;
import dev.apiarist.controller.upgrade.UpgradeMemory.Shortage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the workers that have no memory reserve, although a replacement would get one. They are no
 * problems: only the user data has {@code memoryReserve}, so it is unknown until a node shows it.
 */
record MissingReserves(UpgradeMemory memory) {
  /** Returns the workers under the key of the status, or nothing. */
  static Map<String, List<Map<String, Object>>> find(ClusterStatus cluster) {
    UpgradeMemory memory =
        new UpgradeMemory(
            cluster.swarm().nodes(), cluster.swarm().tasks(), cluster.usage(), cluster.outOfDate());
    List<Map<String, Object>> workers =
        Pool.of(cluster.groups()).stream()
            .filter(it -> it.role() == Node.Role.WORKER)
            .flatMap(new MissingReserves(memory)::findInPool)
            .toList();
    return workers.isEmpty() ? Map.of() : Map.of("withoutMemoryReserve", workers);
  }

  private Stream<Map<String, Object>> findInPool(Pool pool) {
    boolean isSwitchedOff =
        pool.sizes().stream().flatMap(memory::newNodes).anyMatch(MemoryReserves::isSwitchedOff);
    return pool.sizes().stream().flatMap(it -> findInGroup(it, isSwitchedOff));
  }

  private Stream<Map<String, Object>> findInGroup(Group group, boolean isSwitchedOff) {
    Stream<Node> workers =
        group.members().stream()
            .filter(Group.Member::isInService)
            .flatMap(it -> memory.withoutReserve(it).stream());
    Optional<Node> next = memory.newNodeWithReserve(group);
    if (next.isPresent()) {
      return workers.map(it -> write(it, memory.shortage(it, next.get())));
    }
    return workers
        .filter(it -> !isSwitchedOff && !MemoryReserves.isSwitchedOff(it))
        .map(it -> write(it, memory.shortageAtSameSize(it)));
  }

  private static Map<String, Object> write(Node worker, Optional<Shortage> shortage) {
    Map<String, Object> shown = new TreeMap<>();
    shown.put("node", worker.id().value());
    if (shortage.isPresent()) {
      shown.put("usedMib", shortage.get().usedMib());
      shown.put("usableMib", shortage.get().usableMib());
    }
    return shown;
  }
}
