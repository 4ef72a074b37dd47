package dev.apiarist.cli.maintain;

import dev.apiarist.bootstrap.LastPlacement;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.store.ControllerMemory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The running workers in service, as known without a manager.
 *
 * @param volumes the block volumes, by {@link VolumeNote#subject}
 * @param services as in {@link LastPlacement}
 */
record Workers(
    List<Instance> instances, Map<String, VolumeNote> volumes, Map<String, String> services) {
  /** What happens to the workers that a restored swarm does not know. */
  static final String REPLACEMENT =
      "Apiarist replaces them, unless it is paused. Their disks and block volumes stay: see docs/runbook.md#files-from-a-kept-disk";

  static Workers read(AutoScalingGroups groups, Instances ec2, ControllerMemory memory) {
    List<Group.Member> members =
        groups.groups().stream()
            .filter(it -> it.role() == Node.Role.WORKER)
            .flatMap(it -> it.members().stream())
            .filter(Group.Member::isInService)
            .toList();
    return new Workers(
        InstanceDescriptions.read(ec2, members).found().values().stream()
            .filter(Instance::isRunning)
            .sorted(Comparator.comparing(it -> it.id().value()))
            .toList(),
        VolumeNote.all(memory),
        new LastPlacement(memory).read());
  }

  Workers only(Predicate<Instance> which) {
    return new Workers(instances.stream().filter(which).toList(), volumes, services);
  }

  boolean isEmpty() {
    return instances.isEmpty();
  }

  /** Returns a line for each worker, with its block volumes and their services. */
  String describe() {
    return instances.stream().map(this::describe).collect(Collectors.joining("\n"));
  }

  private String describe(Instance worker) {
    return "  "
        + worker.id()
        + volumes.entrySet().stream()
            .filter(it -> it.getValue().instance().equals(worker.id().value()))
            .map(it -> ", with the volume %s of %s".formatted(it.getKey(), it.getValue().service()))
            .collect(Collectors.joining())
        + Optional.ofNullable(services.get(worker.id().value()))
            .map(", last seen running "::concat)
            .orElse("");
  }
}
