package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.data.NodeData;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.status.BlockVolumeFault;
import dev.apiarist.status.checklist.Checklist;
import dev.apiarist.status.checklist.DataTrap;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the {@link DataTrap traps} that a new or changed service has not accepted.
 *
 * @param scaling knows the keys of the labels with the bounds
 * @param stack all services as they will be after the deployment
 * @param changed the names of the new and changed ones
 */
record DataTraps(
    StackState state, ServiceDefaults scaling, Collection<Spec> stack, Set<String> changed) {
  private static final Pattern OWN_CHOICE =
      Pattern.compile("^\\s*node\\.(id|hostname|labels\\.(?!apiarist\\.)[^!=]+)\\s*==");

  /** Returns why a service cannot work with its volumes, or would harm their files. */
  List<String> refusals(Service next) {
    return Stream.concat(
            BlockVolumeFault.of(next).stream()
                .filter(BlockVolumeFault::isCertain)
                .map(BlockVolumeFault::text),
            find(next).stream())
        .toList();
  }

  /** Returns a refusal with all traps of a service, and the one label that accepts them. */
  private Optional<String> find(Service next) {
    Map<DataTrap, String> traps = new EnumMap<>(DataTrap.class);
    for (DataTrap trap : DataTrap.values()) {
      if (!trap.isAcceptedBy(next)) {
        describe(trap, next).ifPresent(it -> traps.put(trap, it));
      }
    }
    if (traps.isEmpty()) {
      return Optional.empty();
    }
    String words =
        Stream.concat(Checklist.acceptedWords(next), traps.keySet().stream().map(DataTrap::id))
            .collect(Collectors.joining(","));
    return Optional.of(
        String.join(DataChecks.NEXT_LINE, traps.values())
            + DataChecks.NEXT_LINE
            + "If the application can bear that, add under deploy.labels: apiarist.accept: "
            + words);
  }

  private Optional<String> describe(DataTrap trap, Service next) {
    return switch (trap) {
      case SHARED_VOLUME -> sharedVolume(next);
      case TWO_WRITERS -> twoWriters(next);
      case SCALED_DATA -> scaledData(next);
      case SEPARATE_COPIES -> separateCopies(next);
    };
  }

  private static Optional<String> twoWriters(Service next) {
    if (!next.startsFirst() || next.runsToCompletion() || !NodeData.isWrittenBy(next)) {
      return Optional.empty();
    }
    return Optional.of(
        "with start-first, its old and its new task would both write to %s. Write under deploy: update_config: {order: stop-first}"
            .formatted(next.localData().getFirst().source()));
  }

  private Optional<String> scaledData(Service next) {
    if (next.mode() != Service.Mode.REPLICATED
        || !next.keepsFiles()
        || !next.isOn("autoscale", true)) {
      return Optional.empty();
    }
    ScalingLabels labels = scaling.labelsOf(next);
    int most = Math.max(labels.min().orElse(0), labels.max().orElse(0));
    if (most <= 1 || labels.min().equals(labels.max())) {
      return Optional.empty();
    }
    return Optional.of(
        "its labels scale it, but a replica on another node lacks the files in %s, and a removed replica leaves its files behind. Remove these labels, or use the file system: docs/data.md#the-file-system"
            .formatted(next.localData().getFirst().source()));
  }

  /** A volume that is named by its slot is meant to be a replica's own. */
  private Optional<String> separateCopies(Service next) {
    if (next.replicas().orElse(1) <= 1 || scaledData(next).isPresent() || hasOneNode(next)) {
      return Optional.empty();
    }
    return DataHomes.localVolumes(next).stream()
        .filter(it -> next.localData().stream().anyMatch(mount -> mount.source().equals(it)))
        .filter(it -> !it.contains("{{"))
        .findFirst()
        .map(
            it ->
                "its %d replicas would have a separate copy of the local volume %s on each node, so one would lack the files of another. Set replicas to 1, or use the file system: docs/data.md#the-file-system"
                    .formatted(next.replicas().getAsInt(), it));
  }

  /** A group may grow, unless the user's own constraint singles out a node. */
  private boolean hasOneNode(Service service) {
    return volumes().candidates(service).size() == 1
        && (!state.hasInstances()
            || service.constraints().stream().anyMatch(OWN_CHOICE.asPredicate()));
  }

  /** A global service is on each node, so it sees the files of the others there. */
  private Optional<String> sharedVolume(Service next) {
    if (next.isGlobal()) {
      return Optional.empty();
    }
    for (String volume : DataHomes.localVolumes(next)) {
      List<Service> users =
          stack.stream()
              .map(Spec::service)
              .filter(it -> !it.isGlobal() && DataHomes.localVolumes(it).contains(volume))
              .toList();
      boolean isWritten =
          users.stream()
              .flatMap(it -> it.localData().stream())
              .anyMatch(it -> it.source().equals(volume));
      if (users.size() > 1 && isWritten) {
        List<Node> nodes = users.stream().flatMap(it -> nodesOf(it).stream()).distinct().toList();
        if (nodes.size() > 1) {
          return Optional.of(describeSharing(next, volume, users, nodes));
        }
      }
    }
    return Optional.empty();
  }

  /** An unchanged single replica stays where it is. */
  private List<Node> nodesOf(Service service) {
    List<Node> used =
        changed.contains(service.name()) || !DataPin.isNeededBy(service)
            ? List.of()
            : state.find(service.name()).map(homes()::of).orElse(List.of());
    return used.isEmpty() ? volumes().candidates(service) : used;
  }

  private String describeSharing(
      Service next, String volume, List<Service> users, List<Node> nodes) {
    List<Node> homes = homes().of(next);
    String others =
        users.stream()
            .map(Service::name)
            .filter(it -> !it.equals(next.name()))
            .collect(Collectors.joining(", "));
    String remedy =
        homes.size() > 1
            ? "Its files are on %s already. Move them to the file system"
                .formatted(volumes().names(homes))
            : "Give all of them the constraint %s, or use the file system"
                .formatted(DataPin.to((homes.isEmpty() ? nodes : homes).getFirst()).constraint());
    return "it shares the local volume %s with %s, but they could run on different nodes, each with its own files. %s: docs/data.md#the-file-system"
        .formatted(volume, others, remedy);
  }

  private DataHomes homes() {
    return new DataHomes(state);
  }

  private LocalVolumes volumes() {
    return new LocalVolumes(state, false);
  }
}
