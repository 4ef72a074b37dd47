package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.data.NodeData;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Refuses a service without a pin whose files are only on the disk of a former node. The swarm has
 * no trace of them, because the notes went with the node.
 *
 * @param disks asks the cluster for its kept disks; empty if it cannot be asked
 */
record KeptData(Situation situation, Supplier<Optional<List<KeptDisk>>> disks) {
  void check(List<Service> starting, Consumer<Failure> refused, Consumer<String> warned) {
    List<Service> homeless = starting.stream().filter(this::hasNoHome).toList();
    if (homeless.isEmpty() || situation.allowsEmptyVolumes() || !hasApiarist()) {
      return;
    }
    Optional<List<KeptDisk>> kept = disks.get();
    if (kept.isEmpty()) {
      warned.accept(
          "cannot list the cluster's kept disks, so %s may start without files that one of them has. To check, run ./apiarist volumes"
              .formatted(homeless.stream().map(Service::name).collect(Collectors.joining(", "))));
      return;
    }
    for (Service service : homeless) {
      String ids =
          kept.get().stream()
              .filter(it -> hasLostItsNode(it) && hasFilesOf(it.contents(), service))
              .map(KeptDisk::id)
              .sorted()
              .collect(Collectors.joining(" or "));
      if (!ids.isEmpty()) {
        String waysOut = situation.pins().waitsForLostNode(service) ? "" : ". " + DataPins.WAYS_OUT;
        String reason =
            "its data is on the kept disk %s, whose node is gone%s".formatted(ids, waysOut);
        refused.accept(new Failure(service.name(), reason));
      }
    }
  }

  private boolean hasNoHome(Service service) {
    DataHomes homes = new DataHomes(situation.state());
    return NodeData.isWrittenBy(service)
        && !DataPin.startsEmptyWithoutNode(service)
        && homes.owners(service).stream()
            .allMatch(it -> DataHomes.pinnedNode(it.service()).isEmpty())
        && homes.of(service).isEmpty()
        && homes.noted(service).isEmpty();
  }

  private boolean hasApiarist() {
    return situation.state().nodes().stream()
        .anyMatch(it -> it.nodeLabels().containsKey(LabelKeys.GROUP));
  }

  private boolean hasLostItsNode(KeptDisk disk) {
    return situation.state().nodes().stream()
        .noneMatch(it -> it.id().value().equals(disk.contents().node()));
  }

  /** The service's name also finds a volume that is renamed, or cut off from a long list. */
  private static boolean hasFilesOf(KeptDisk.Contents disk, Service service) {
    return disk.services().list().contains(service.name())
        || service.localData().stream().anyMatch(it -> disk.sources().list().contains(it.source()));
  }
}
